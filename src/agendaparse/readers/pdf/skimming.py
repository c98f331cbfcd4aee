"""A quick look at a PDF, without layout or OCR, to decide how much of it must be read."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing

import pypdfium2

from agendaparse.errors import DamagedError
from agendaparse.readers.pdf.guard import Guard
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.opening import encodable_password, open_structure, opened
from agendaparse.readers.pdf.rendering import count_pages
from agendaparse.readers.source import Source
from agendaparse.runtime.deadline import checkpoint


def peek_page_count(source: Source, password: str | None) -> int:
    """The number of pages of a PDF; 0 if the file would first have to be repaired."""
    try:
        with opened(source, encodable_password(password), None, []) as document:
            return count_pages(document)
    except DamagedError:
        return 0


def may_have_page(source: Source, password: str | None, numbers: range, matches: Callable[[str], bool]) -> bool:
    """Whether the raw text of any of some PDF pages passes a test. Also True if damage leaves that unknown."""
    password = encodable_password(password)
    structure = open_structure(source, password, [])
    if structure is None:
        return True
    with structure, opened(source, password, structure, []) as document:
        for number, (_, is_refused) in zip(numbers, Guard(structure).check_pages(numbers), strict=False):
            checkpoint()
            text = None if is_refused else _raw_text(document, number)
            if text is None or matches(text):
                return True
    return False


def _raw_text(document: pypdfium2.PdfDocument, number: int) -> str | None:
    try:
        with pdfium_lock(), closing(document[number - 1]) as page, closing(page.get_textpage()) as characters:
            return str(characters.get_text_range())
    except pypdfium2.PdfiumError:
        return None
