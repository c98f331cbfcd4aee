"""Pictures of PDF pages. Every function is safe to call from any thread; `Raster` needs the lock to be held."""

from __future__ import annotations

import ctypes
from collections.abc import Iterator
from contextlib import closing
from math import ceil, floor, sqrt
from typing import TYPE_CHECKING, Literal

import pypdfium2
import pypdfium2.raw as c

from agendaparse.document import Box, Page
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.substitute_fonts import reset_substitute_fonts

if TYPE_CHECKING:
    from PIL.Image import Image

MAX_SIDE_PX = 2000
PIXELS_PER_POINT = 1.5


def render_page(document: pypdfium2.PdfDocument, number: int, scale: float, region: Box | None = None) -> Image:
    """Render a PDF page (from 1), or a region of it, in RGB at `scale` pixels a point.

    Raises:
        PdfiumError: PDFium cannot load the page.
    """
    with pdfium_lock():
        reset_substitute_fonts()
        with closing(document[number - 1]) as page:
            return render_region(page, scale, region, "RGB")


def render_region(page: pypdfium2.PdfPage, scale: float, region: Box | None, mode: Literal["RGB", "L"]) -> Image:
    """Render an open page, or a region of it, in colour or in grey."""
    with pdfium_lock():
        width, height = page.get_size()
        x0, top, x1, bottom = region or (0, 0, width, height)
        crop = (x0, height - bottom, width - x1, top)
        # Pillow can use four bytes in the order RGBX as they are, so the only copy is the conversion.
        with closing(page.render(scale=scale, crop=crop, rev_byteorder=True, prefer_bgrx=True)) as bitmap:
            picture: Image = bitmap.to_pil().convert(mode)  # a copy, which outlives the bitmap
    return picture


def scale_within(scale: float, width: float, height: float, max_pixels: int) -> float:
    """Reduce a scale as far as is needed for an area of `width` by `height` points to fit in `max_pixels`."""
    return min(scale, sqrt(max_pixels / max(width * height, 1.0)))


def count_pages(document: pypdfium2.PdfDocument) -> int:
    """The number of pages."""
    with pdfium_lock():
        return len(document)


def has_text(document: pypdfium2.PdfDocument, number: int) -> bool:
    """Whether a PDF page (from 1) has any characters."""
    with pdfium_lock(), closing(document[number - 1]) as page, closing(page.get_textpage()) as characters:
        return bool(characters.count_chars())


class Raster:
    """A region of an open page, rendered to test what a reader sees.

    Attributes:
        region: The region, in points.
        scale: The pixels in a point.
        width: In pixels, as is `height`.
        pixels: Blue, green, red and an unused byte for each pixel; empty if PDFium cannot allocate them.
    """

    def __init__(
        self, handle: c.FPDF_PAGE, page: Page, forms: c.FPDF_FORMHANDLE | None, region: Box, *, annotations: bool
    ) -> None:
        """Render the region. Fields are among its `annotations` only if the document has `forms`."""
        self.region = region
        self._forms = forms if annotations else None
        self._flags = c.FPDF_ANNOT if annotations else 0
        self.scale = min(PIXELS_PER_POINT, MAX_SIDE_PX / max(page.width, page.height, 1.0))
        self._page_size = ceil(page.width * self.scale), ceil(page.height * self.scale)
        self._left, self._top, right, bottom = self._in_pixels(region)
        self.width, self.height = right - self._left, bottom - self._top
        self.pixels = self._render(handle)

    def rows(self, box: Box) -> Iterator[bytes]:
        """The rows of the pixels that a box touches."""
        left, top, right, bottom = self._in_pixels(box)
        first = max(left - self._left, 0)
        last = min(right - self._left, self.width)
        if first < last:
            for row in range(max(top - self._top, 0), min(bottom - self._top, self.height)):
                yield self.pixels[4 * (row * self.width + first) : 4 * (row * self.width + last)]

    def nearest_pixels(self, box: Box) -> tuple[int, int, int, int]:
        """The edges of a box in pixels of the region. It has at least one."""
        x0, top, x1, bottom = box
        left, upper = round(x0 * self.scale) - self._left, round(top * self.scale) - self._top
        right, lower = round(x1 * self.scale) - self._left, round(bottom * self.scale) - self._top
        return left, upper, max(right, left + 1), max(lower, upper + 1)

    def _in_pixels(self, box: Box) -> tuple[int, int, int, int]:
        x0, top, x1, bottom = (edge * self.scale for edge in box)
        width, height = self._page_size
        return max(floor(x0), 0), max(floor(top), 0), min(ceil(x1), width), min(ceil(bottom), height)

    def _render(self, handle: c.FPDF_PAGE) -> bytes:
        bitmap = c.FPDFBitmap_Create(self.width, self.height, 0) if min(self.width, self.height) > 0 else None
        if not bitmap:
            return b""
        try:
            c.FPDFBitmap_FillRect(bitmap, 0, 0, self.width, self.height, 0xFFFFFFFF)
            placement = (-self._left, -self._top, *self._page_size, 0, self._flags)
            c.FPDF_RenderPageBitmap(bitmap, handle, *placement)
            if self._forms:
                c.FORM_OnAfterLoadPage(handle, self._forms)
                c.FPDF_FFLDraw(self._forms, bitmap, handle, *placement)
                c.FORM_OnBeforeClosePage(handle, self._forms)
            return ctypes.string_at(c.FPDFBitmap_GetBuffer(bitmap), 4 * self.width * self.height)
        finally:
            c.FPDFBitmap_Destroy(bitmap)
