"""The hyperlinks of a page."""

import ctypes
from collections.abc import Iterable, Iterator

import pypdfium2.raw as c

from agendaparse.document import Link, Page
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.suspects import middle_of


def read_links(document: c.FPDF_DOCUMENT, page: c.FPDF_PAGE, matrix: Matrix) -> Iterator[Link]:
    """Yield the links of an open page; `matrix` transforms user space to the page as it is read."""
    position = ctypes.c_int(0)
    link = c.FPDF_LINK()
    rect = c.FS_RECTF()
    while c.FPDFLink_Enumerate(page, position, link):
        if not c.FPDFLink_GetAnnotRect(link, rect):
            continue
        box = box_of(matrix, (rect.left, rect.bottom, rect.right, rect.top))
        action = c.FPDFLink_GetAction(link)
        if action and c.FPDFAction_GetType(action) == c.PDFACTION_URI:
            size = c.FPDFAction_GetURIPath(document, action, None, 0)
            buffer = ctypes.create_string_buffer(1 << size.bit_length())  # ctypes makes a type for each size
            c.FPDFAction_GetURIPath(document, action, buffer, size)
            yield Link(box, uri=buffer.value.decode("utf-8", "replace"))
        elif (number := page_of(document, c.FPDFLink_GetDest(document, link), action)) is not None:
            yield Link(box, page=number)


def without_covered(links: Iterable[Link], page: Page) -> list[Link]:
    """The links that have no invisible words. An address may spell them out."""
    return [link for link in links if not any(link.box.overlap(middle_of(run)) for run in page.invisible)]


def page_of(document: c.FPDF_DOCUMENT, target: c.FPDF_DEST, action: c.FPDF_ACTION) -> int | None:
    """The PDF page that a link or bookmark leads to. PDFium gives a page of another file as if it were local."""
    if not target or (action and c.FPDFAction_GetType(action) in (c.PDFACTION_REMOTEGOTO, c.PDFACTION_EMBEDDEDGOTO)):
        return None
    index: int = c.FPDFDest_GetDestPageIndex(document, target)
    return index + 1 if index >= 0 else None
