"""The image of each page in the left pane of the review page."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from io import BytesIO
from typing import TYPE_CHECKING

import pypdfium2

from agendaparse.document import Page
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.guard import REFUSALS
from agendaparse.readers.pdf.lock import holds_pdfium_lock
from agendaparse.readers.pdf.rendering import render_page
from agendaparse.readers.source import Source
from agendaparse.runtime.workers import WorkerPool, result_of

if TYPE_CHECKING:
    from PIL.Image import Image

PIXELS_PER_POINT = 1.5  # small print stays legible, at about 50 kB a page
MAX_PIXELS = 2000  # of the longer side, for posters
PALETTE_SIZE = 32  # enough for text, rules and RAG colours; photographs become JPEG
THREADS = 2  # PDFium renders for one at a time, while the other compresses its image
MAX_PNG_BYTES = 150_000  # a larger PNG is probably a photograph
SAMPLED_COLUMNS = 4  # the palette is chosen from one column of pixels in so many


@contextmanager
def page_images(
    source: Source, password: str | None, pages: list[Page], progress: Callable[[int, int], None] | None = None
) -> Iterator[Iterator[tuple[int, str]]]:
    """Render pages of a PDF in other threads, while the block goes on. Leaving it stops them.

    If the caller holds `pdfium_lock`, no other thread could render, so each page is rendered as it is collected.

    Args:
        source: The PDF.
        password: The password of an encrypted document.
        pages: The pages to render.
        progress: Called in the caller's thread as each page is collected, with the number done and the total.

    Yields:
        An iterator that waits for each page that can be rendered, and gives its number and its image as a data URL.
    """
    pages = [page for page in pages if page.problem not in REFUSALS]
    numbers = [page.number for page in pages]
    with opened_with_covers(source, password, numbers) as document, WorkerPool(THREADS, "agendaparse-images") as pool:
        if holds_pdfium_lock():
            yield _collected(numbers, (_image_of(document, page) for page in pages), progress)
        else:
            started = [pool.submit(_image_of, document, page) for page in pages]
            yield _collected(numbers, map(result_of, started), progress)


def _collected(
    numbers: list[int], urls: Iterable[str | None], progress: Callable[[int, int], None] | None
) -> Iterator[tuple[int, str]]:
    for done, (number, url) in enumerate(zip(numbers, urls, strict=True), 1):
        if url:
            yield number, url
        if progress is not None:
            progress(done, len(numbers))


def _image_of(document: pypdfium2.PdfDocument, page: Page) -> str | None:
    """A page in the orientation in which it was read; None if it cannot be rendered."""
    scale = min(PIXELS_PER_POINT, MAX_PIXELS / max(page.width, page.height, 1.0))
    try:
        rendered = render_page(document, page.number, scale)
    except pypdfium2.PdfiumError:  # already reported as `page-unreadable`
        return None
    return _data_url(rendered.rotate(-page.ocr_rotation, expand=True) if page.ocr_rotation else rendered)


def _data_url(page: Image) -> str:
    kind, file = "png", BytesIO()
    _with_palette(page).save(file, kind, compress_level=4)
    if file.tell() >= MAX_PNG_BYTES:
        kind, file = "jpeg", BytesIO()
        page.save(file, kind, quality=55)
    return f"data:image/{kind};base64,{b64encode(file.getvalue()).decode()}"


def _with_palette(page: Image) -> Image:
    """Reduce the colours. Choosing them is the slow part, so it uses a sample, with every row for a thin underline."""
    from PIL.Image import Dither, Quantize, Resampling

    sample = page.resize((max(page.width // SAMPLED_COLUMNS, 1), page.height), Resampling.NEAREST)
    return page.quantize(palette=sample.quantize(PALETTE_SIZE, Quantize.FASTOCTREE), dither=Dither.NONE)
