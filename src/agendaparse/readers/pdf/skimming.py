"""A quick look at a PDF, without layout or OCR, to decide how much of it must be read."""

import math
from contextlib import closing
from itertools import islice
from typing import NamedTuple

import pypdfium2
import pypdfium2.raw as pdfium

from agendaparse.document.source import MIN_OUTLINED_GLYPHS
from agendaparse.errors import DamagedError
from agendaparse.readers.pdf.guard import REFUSALS, Guard
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.opening import encodable_password, open_structure, opened
from agendaparse.readers.pdf.rendering import count_pages
from agendaparse.readers.source import Source
from agendaparse.runtime.deadline import checkpoint

MAX_STAMP_WORDS = 20  # that a publishing system types over a scan: "Agenda Item 7", "Page 16"
MIN_SCAN_PIXELS = 400_000  # an A4 page at 72 dpi has 500,000, and most logos far fewer


class SkimmedPage(NamedTuple):
    """A PDF page's number and raw text, and whether it may have words that only OCR can read."""

    number: int
    text: str
    may_be_scan: bool


def peek_page_count(source: Source, password: str | None) -> int:
    """The number of pages of a PDF; 0 if the file would first have to be repaired."""
    try:
        with opened(source, encodable_password(password), None, []) as document:
            return count_pages(document)
    except DamagedError:
        return 0


def skim_pages(source: Source, password: str | None, numbers: range) -> list[SkimmedPage] | None:
    """The raw text of some PDF pages; None if any of them is damaged."""
    password = encodable_password(password)
    structure = open_structure(source, password, [])
    if structure is None:
        return None
    pages = []
    with structure, opened(source, password, structure, []) as document:
        checks = Guard(structure, document, size=source.size).check_pages(numbers)
        for number, check in zip(numbers, checks, strict=False):
            checkpoint()
            page = None if check.problem in REFUSALS else _skim(document, number)
            if page is None:
                return None
            pages.append(page)
    return pages


def _skim(document: pypdfium2.PdfDocument, number: int) -> SkimmedPage | None:
    try:
        with pdfium_lock(), closing(document[number - 1]) as page, closing(page.get_textpage()) as characters:
            text = str(characters.get_text_range())
            return SkimmedPage(number, text, len(text.split()) <= MAX_STAMP_WORDS and _is_drawn(page))
    except pypdfium2.PdfiumError:
        return None


def _is_drawn(page: pypdfium2.PdfPage) -> bool:
    """Whether a page has a picture with enough pixels for a page of text, or enough shapes for outlined letters."""
    pixels = sum(math.prod(image.get_px_size()) for image in page.get_objects([pdfium.FPDF_PAGEOBJ_IMAGE]))
    if pixels >= MIN_SCAN_PIXELS:
        return True
    shapes = islice(page.get_objects([pdfium.FPDF_PAGEOBJ_PATH]), MIN_OUTLINED_GLYPHS)
    return len(list(shapes)) == MIN_OUTLINED_GLYPHS
