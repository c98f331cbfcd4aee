"""The second opinion: words of pages that PDFium cannot read, or whose letters it cannot name, by pdfplumber."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from agendaparse.document import Notice, Page, Run
from agendaparse.errors import DamagedError
from agendaparse.readers.pdf.guard import BOMB
from agendaparse.readers.scan.selection import is_garbled
from agendaparse.readers.source import Source


def read_again(source: Source, password: str | None, pages: list[Page], *, every: bool) -> Iterator[Notice]:
    """Put pdfplumber's words on pages in the place of PDFium's where they are the better ones, and say so.

    Args:
        source: The file.
        password: What opens it.
        pages: As PDFium read them; changed.
        every: Whether pdfplumber is asked for, and not only for help: all pages are read again, in silence.

    Raises:
        DamagedError: pdfplumber cannot open the file, though it is asked for.
    """
    doubtful = [page for page in pages if page.problem != BOMB and (every or _is_unread(page) or is_garbled(page))]
    if not doubtful:
        return
    from agendaparse.readers.pdf.plumber import WordReader  # slow to load and seldom wanted

    with suppress(*() if every else (DamagedError,)), WordReader(source, password) as reader:
        for page in doubtful:
            other = replace(page, runs=[])
            try:
                reader.read(other)
            except ValueError as error:
                other.problem = str(error)
            other.runs = [run for run in other.runs if not _is_invisible(run, page)]
            if every or (other.runs and not is_garbled(other)):
                pages[pages.index(page)] = other
                if not every:
                    note = "PDFium could not read this page; pdfplumber did."
                    yield Notice("second-engine-used", note, page.number)


def _is_invisible(run: Run, page: Page) -> bool:
    """Whether pdfplumber's run is text that PDFium found to be invisible."""
    return any(
        other.box.contains(run.box.mid_x, run.box.mid_y) and run.text.strip() in other.text for other in page.invisible
    )


def _is_unread(page: Page) -> bool:
    return not page.runs and page.problem is not None
