"""Open a PDF in both libraries, and read what its pages draw. That is all that saving or picturing a page needs."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from typing import NamedTuple

import pikepdf
import pypdfium2.raw as c
from pypdfium2 import PdfDocument

from agendaparse.document import Notice, Page
from agendaparse.readers.pdf.guard import REFUSALS, Guard
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.metadata import page_label
from agendaparse.readers.pdf.ocr_layers import drop_repeated_layers
from agendaparse.readers.pdf.opening import check_page_count, encodable_password, open_forms, open_structure, opened
from agendaparse.readers.pdf.rendering import count_pages
from agendaparse.readers.pdf.repairs import repaired
from agendaparse.readers.pdf.scanner import PageScanner
from agendaparse.readers.source import Source
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import reraise_interruption

A4 = (595.0, 842.0)


class OpenFile(NamedTuple):
    """A PDF while it is open.

    Attributes:
        document: The file in PDFium.
        structure: The file in pikepdf, if that can open it.
        shown: The original, or the repaired copy that PDFium reads.
        password: Its password, as the libraries take it.
        hidden_layers: The names of the layers that are off.
    """

    document: PdfDocument
    structure: pikepdf.Pdf | None
    shown: Source
    password: str | None
    hidden_layers: frozenset[str]


@contextmanager
def open_file(source: Source, password: str | None, notes: list[Notice]) -> Iterator[OpenFile]:
    """Open a PDF, and add a note on each repair.

    Raises:
        EncryptedError: The password is missing or wrong.
        DamagedError: The file cannot be opened.
    """
    password = encodable_password(source.password if password is None else password)
    structure = open_structure(source, password, notes)
    with structure or nullcontext():
        shown, hidden_layers = repaired(source, structure, notes)
        with opened(shown, password, structure, notes) as document:
            open_forms(document, structure)
            if structure is None:
                check_page_count(source, password, count_pages(document))
            yield OpenFile(document, structure, shown, password, hidden_layers)


def read_pages(file: OpenFile, numbers: Sequence[int]) -> Iterator[Page]:
    """Read some PDF pages (from 1) with PDFium. Other threads can use it between two pages."""
    document, structure = file.document, file.structure
    with pdfium_lock():
        scanner = PageScanner(document, structure, file.hidden_layers)
    checks = Guard(structure, document, size=file.shown.size).check_pages(numbers)
    for number, (problem, patterned) in zip(numbers, checks, strict=True):
        checkpoint()
        refused = problem in REFUSALS
        with pdfium_lock():
            try:
                page = _unread_page(document.raw, number, problem) if refused else scanner.read(number - 1, patterned)
            except ValueError as error:
                reraise_interruption(error)
                page = _unread_page(document.raw, number, str(error))
            page.label = None if structure is None else page_label(document.raw, number - 1)  # its tree is unchecked
        page.problem = page.problem or problem
        drop_repeated_layers(page)
        yield page


def _unread_page(document: c.FPDF_DOCUMENT, number: int, problem: str | None) -> Page:
    """An empty page in place of one that cannot be read, with its size if that is known."""
    size = c.FS_SIZEF()
    known = c.FPDF_GetPageSizeByIndexF(document, number - 1, size)
    width, height = (size.width, size.height) if known else A4
    return Page(number, width, height, problem=problem)
