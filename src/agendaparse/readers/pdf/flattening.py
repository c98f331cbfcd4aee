"""Turn annotations into content. PDFium gives the text of content only, and draws form fields over all else."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

import pypdfium2.raw as c
from pypdfium2 import PdfDocument, PdfiumError, PdfPage

from agendaparse.readers.pdf.annotations import simplify_flags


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
    page.render(scale=1 / max(page.get_size())).close()  # which gives an appearance to those that have none
    return bool(c.FPDFPage_Flatten(page, c.FLAT_NORMALDISPLAY) == c.FLATTEN_SUCCESS)
