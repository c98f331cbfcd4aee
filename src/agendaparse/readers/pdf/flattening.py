"""A copy of a page in which the annotations are content. PDFium gives the text of content only."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

import pypdfium2.raw as c
from pypdfium2 import PdfDocument, PdfiumError


@contextmanager
def flattened(document: PdfDocument, index: int) -> Iterator[PdfDocument | None]:
    """Yield a document with only the page at `index` (from 0) and no annotations; None if PDFium cannot make it."""
    with closing(PdfDocument.new()) as copy:
        is_flat = False
        with suppress(PdfiumError):
            document[index].close()  # loading it gives an appearance to the fields that have none
            copy.import_pages(document, [index])
            with closing(copy[0]) as page:
                page.render(scale=1 / max(page.get_size())).close()  # and this to other annotations
                is_flat = c.FPDFPage_Flatten(page, c.FLAT_NORMALDISPLAY) == c.FLATTEN_SUCCESS
        yield copy if is_flat else None
