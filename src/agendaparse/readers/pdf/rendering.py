"""Pictures of PDF pages. Every function is safe to call from any thread."""

from __future__ import annotations

from contextlib import closing
from math import sqrt
from typing import TYPE_CHECKING

import pypdfium2

from agendaparse.document import Box
from agendaparse.readers.pdf.lock import using_pdfium

if TYPE_CHECKING:
    from PIL.Image import Image


def render_page(document: pypdfium2.PdfDocument, number: int, scale: float, region: Box | None = None) -> Image:
    """Render a PDF page (from 1), or a region of it, in RGB at `scale` pixels a point.

    Raises:
        PdfiumError: PDFium cannot load the page.
    """
    with using_pdfium(), closing(document[number - 1]) as page:
        width, height = page.get_size()
        x0, top, x1, bottom = region or (0, 0, width, height)
        with closing(page.render(scale=scale, crop=(x0, height - bottom, width - x1, top))) as bitmap:
            picture: Image = bitmap.to_pil().convert("RGB")  # a copy, which outlives the bitmap
    return picture


def scale_within(scale: float, width: float, height: float, max_pixels: int) -> float:
    """Reduce a scale as far as is needed for an area of `width` by `height` points to fit in `max_pixels`."""
    return min(scale, sqrt(max_pixels / max(width * height, 1.0)))


def count_pages(document: pypdfium2.PdfDocument) -> int:
    """The number of pages."""
    with using_pdfium():
        return len(document)


def has_text(document: pypdfium2.PdfDocument, number: int) -> bool:
    """Whether a PDF page (from 1) has any characters."""
    with using_pdfium(), closing(document[number - 1]) as page, closing(page.get_textpage()) as characters:
        return bool(characters.count_chars())
