"""Use pdfplumber for the text of pages that PDFium cannot load or whose characters it cannot decode."""

from collections.abc import Callable, Container, Iterator
from contextlib import ExitStack, closing, suppress
from dataclasses import replace

from agendaparse.document import Notice, Page
from agendaparse.errors import DamagedError
from agendaparse.readers.pdf.guard import REFUSALS
from agendaparse.readers.pdf.pages import OpenFile
from agendaparse.readers.pdf.plumber_guard import check_for_pdfplumber
from agendaparse.readers.scan.selection import is_garbled, keeps_most_text
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import reraise_interruption


def reread_with_pdfplumber(
    file: OpenFile,
    pages: list[Page],
    garbled: Container[int],
    on_page: Callable[[Page], None],
    *,
    all_pages: bool,
) -> Iterator[Notice]:
    """Replace the pages for which pdfplumber finds better text, and yield a note for each.

    Args:
        file: The PDF.
        pages: The pages as PDFium read them. The list is changed.
        garbled: The numbers of those with undecodable characters.
        on_page: Called with each page that has been read.
        all_pages: Whether the caller chose pdfplumber. Every page is then replaced, without notes.

    Raises:
        DamagedError: The caller chose pdfplumber, and it cannot open the file.
    """
    indices = [
        index
        for index, page in enumerate(pages)
        if page.problem not in REFUSALS and (all_pages or page.number in garbled or (page.problem and not page.runs))
    ]
    if not indices:
        return
    from agendaparse.readers.pdf.plumber import PlumberReader  # slow to import and rarely needed

    with suppress(*() if all_pages else (DamagedError,)), ExitStack() as stack:
        if file.structure is not None:
            check_for_pdfplumber(file.structure, {pages[index].number for index in indices}, file.shown.called)
        reader = stack.enter_context(closing(PlumberReader(file.shown, file.password)))
        for index in indices:
            checkpoint()
            page = replace(pages[index], runs=[])
            try:
                reader.read(page)
            except ValueError as error:
                reraise_interruption(error)
                page.problem = str(error)
            on_page(page)
            if all_pages:
                pages[index] = page
            elif page.runs and not is_garbled(page) and keeps_most_text(page.runs, pages[index].runs):
                is_cut = pages[index].shapes or pages[index].images  # PDFium loaded it, and stopped at a limit
                pages[index] = replace(page, problem=page.problem or pages[index].problem) if is_cut else page
                yield Notice("second-engine-used", "PDFium could not read this page; pdfplumber did.", page.number)
