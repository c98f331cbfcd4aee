"""Open a PDF for pictures of its pages that hide whatever a viewer hides, and whatever is marked for redaction."""

from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager, suppress

import pikepdf
from pypdfium2 import PdfDocument, PdfiumError

from agendaparse.document import Page
from agendaparse.readers.pdf.annotations import add_marks, has_fields
from agendaparse.readers.pdf.entries import as_list, entry
from agendaparse.readers.pdf.flattening import flatten
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS, Guard
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.pages import open_file
from agendaparse.readers.source import Source
from agendaparse.runtime.interruptions import suppress_failures


@contextmanager
def opened_with_covers(source: Source, password: str | None, numbers: Collection[int]) -> Iterator[PdfDocument]:
    """Open a PDF, and draw on some pages the covers that PDFium would omit, or put under a form field.

    Only those pages may be drawn.

    Raises:
        TooLargeError: One of them passes a limit.
    """
    with open_file(source, password, []) as file:
        Guard(file.structure, file.document, size=file.shown.size).require(numbers, source.called)
        for number in numbers:
            if _may_have_covers(file.structure, number):
                _draw_covers(file.document, file.structure, number)
        yield file.document


def _may_have_covers(structure: pikepdf.Pdf | None, number: int) -> bool:
    """Whether a page may have other annotations than links. The rest need not be loaded here."""
    with suppress_failures(*STRUCTURE_ERRORS):
        if structure is not None:
            annotations = as_list(entry(structure.pages[number - 1].obj, "/Annots"))
            return any(entry(annotation, "/Subtype") != "/Link" for annotation in annotations)
    return True


def _draw_covers(document: PdfDocument, structure: pikepdf.Pdf | None, number: int) -> None:
    with pdfium_lock(), suppress(PdfiumError), closing(document[number - 1]) as page:
        add_marks(page.raw, (1, 0, 0, 1, 0, 0), Page(number, *page.get_size()), structure)
        if has_fields(page.raw):
            flatten(page)
