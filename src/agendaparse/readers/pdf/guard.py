"""Check each page before PDFium or pdfplumber opens it. Neither limits what it unpacks or draws."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext, suppress
from io import BytesIO
from typing import NamedTuple

import pikepdf
from pypdfium2 import PdfDocument, PdfiumError

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.readers.pdf.drawing_steps import StepCounter, TooManyStepsError
from agendaparse.readers.pdf.entries import entry
from agendaparse.readers.pdf.estimate import Estimator
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.streams import StreamTooLargeError, page_content
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import suppress_failures

_PAGES_AHEAD = 32

STRUCTURE_ERRORS = (
    pikepdf.PdfError,
    pikepdf.DataDecodingError,
    pikepdf.DeletedObjectError,
    pikepdf.ForeignObjectError,
    ArithmeticError,
    AttributeError,
    LookupError,
    OSError,
    RuntimeError,
    TypeError,
    ValueError,
)
"""What pikepdf raises for malformed files."""

_TOO_LARGE = f"A stream of the page holds more than {limits.MAX_STREAM_BYTES >> 20} MB; the page was not opened."
_TOO_MANY_STEPS = (
    f"The page would take more than {limits.MAX_DRAWING_STEPS:,} steps to draw, or something on it draws itself; "
    "the page was not opened."
)
_FILE_TOO_HEAVY = (
    "The pages before this one take more steps to draw than the size of the file allows; the page was not opened."
)
_UNCHECKED = "The structure of the page is damaged, so its size could not be checked; the page was not opened."
_DAMAGED = "The content of the page is damaged; part of it is missing."

REFUSALS = frozenset({_TOO_LARGE, _TOO_MANY_STEPS, _FILE_TOO_HEAVY, _UNCHECKED})
"""The problems of a page that no library may open."""


class PageCheck(NamedTuple):
    """A sentence on what is wrong with a page, if anything is, and whether it paints with a pattern."""

    problem: str | None
    has_patterns: bool = False


class Guard:
    """Checks the pages of one file. What they share is checked once.

    Many pages may draw the same form, so the file also has an allowance of steps, which grows with its size.
    Estimates are too high to refuse a page by. They have an allowance of their own, after which pages are counted.
    """

    def __init__(self, structure: pikepdf.Pdf | None, document: PdfDocument | None = None, *, size: int = 0) -> None:
        """Take the file in pikepdf, in PDFium or in both, and its size in bytes. The caller closes them."""
        self._estimator = Estimator()
        self._counter = StepCounter()
        self._steps_left: float = limits.MAX_DRAWING_STEPS + limits.MAX_STEPS_PER_BYTE * size
        self._estimates_left: float = self._steps_left
        self._document = document
        self._pages = () if structure is None else structure.pages
        self._form = None if structure is None else entry(structure.Root, "/AcroForm")
        with pdfium_lock():
            self._is_disputed = document is not None and len(document) != len(self._pages)

    def check_pages(self, numbers: Sequence[int]) -> Iterator[PageCheck]:
        """Yield `check` for each PDF page. It works ahead, because alternating with PDFium makes both slower."""
        for start in range(0, len(numbers), _PAGES_AHEAD):
            yield from [self.check(number) for number in numbers[start : start + _PAGES_AHEAD]]

    def require(self, numbers: Iterable[int], called: str) -> None:
        """Raise `TooLargeError` if any of some PDF pages must not be opened. `called` names the file."""
        for number in numbers:
            if (problem := self.check(number).problem) in REFUSALS:
                raise TooLargeError(f"{called} cannot be used for PDF page {number}: {problem}")

    def check(self, number: int) -> PageCheck:
        """Check a PDF page (from 1). If the libraries find different pages, PDFium's is checked in a copy."""
        checkpoint()
        if self._steps_left < 0:
            return PageCheck(_FILE_TOO_HEAVY)
        try:
            with suppress_failures(*STRUCTURE_ERRORS):
                if self._document is None or not self._is_disputed:
                    return self._check(self._pages[number - 1].obj) if number <= len(self._pages) else PageCheck(None)
                with _page_alone(self._document, number) as copy:
                    self._estimator, self._counter = Estimator(), StepCounter()  # a copy numbers its objects anew
                    return self._check(copy.pages[0].obj) if copy is not None and copy.pages else PageCheck(None)
        except (StreamTooLargeError, TooManyStepsError) as error:
            self._steps_left -= limits.MAX_DRAWING_STEPS  # to find that out may have taken as long
            return PageCheck(_TOO_LARGE if isinstance(error, StreamTooLargeError) else _TOO_MANY_STEPS)
        return PageCheck(_UNCHECKED)

    def _check(self, page: pikepdf.Object) -> PageCheck:
        content = page_content(page)
        problem = _DAMAGED if content.is_damaged else None
        estimate = self._estimator.estimate(page, content.data)
        if estimate <= min(limits.MAX_DRAWING_STEPS, self._estimates_left):
            self._estimates_left -= estimate
            return PageCheck(problem)
        self._counter.count(page, content.data, self._form)
        self._steps_left -= self._counter.steps
        return PageCheck(problem, self._counter.has_patterns)


@contextmanager
def _page_alone(document: PdfDocument, number: int) -> Iterator[pikepdf.Pdf | None]:
    """Yield a file with only one page, which PDFium copies without reading its content; None if it has no such page."""
    saved = BytesIO()
    with pdfium_lock(), closing(PdfDocument.new()) as copy, suppress(PdfiumError):
        copy.import_pages(document, [number - 1])
        copy.save(saved)
    with pikepdf.open(saved) if saved.tell() else nullcontext() as pdf:
        yield pdf
