"""Turn annotations into content. PDFium gives the text of content only, and draws form fields over all else."""

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

import pypdfium2.raw as c
from pypdfium2 import PdfDocument, PdfiumError, PdfPage

from agendaparse.readers.pdf.annotations import simplify_flags

_CORNER_SHARE = 0.002  # of the longer side of a page


@contextmanager
def flattened(document: PdfDocument, index: int) -> Iterator[PdfDocument | None]:
    """Yield a document with only the page at `index` (from 0) and no annotations; None if PDFium cannot make it."""
    with closing(PdfDocument.new()) as copy:
        is_flat = False
        with suppress(PdfiumError):
            document[index].close()  # loading it gives an appearance to the fields that have none
            copy.import_pages(document, [index])
            with closing(copy[0]) as page:
                is_flat = flatten(page)
        yield copy if is_flat else None


def flatten(page: PdfPage) -> bool:
    """Turn the annotations of a page into content for the next time that it is loaded. Return whether that worked."""
    shown = page.get_bbox()  # PDFium would take a page that inherits its size for US Letter
    page.set_mediabox(*shown)
    page.set_cropbox(*shown)
    simplify_flags(page.raw)
    _make_appearances(page)
    return bool(c.FPDFPage_Flatten(page, c.FLAT_NORMALDISPLAY) == c.FLATTEN_SUCCESS)


def _make_appearances(page: PdfPage) -> None:
    """Render a corner, which gives an appearance to every annotation that has none.

    To shrink the whole page to a pixel would make PDFium draw the tiles of its patterns one by one.
    """
    width, height = page.get_size()
    corner = _CORNER_SHARE * max(width, height)
    page.render(scale=2 / corner, crop=(0, 0, width - corner, height - corner)).close()
