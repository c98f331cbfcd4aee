"""Cut the artificial pages of a source without pages where its papers start.

Such a source has no boxes, so only its artificial page tells the checks which paper a record is from.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.layout.conversion.pages import on_page
from agendaparse.split.page_runs import cut_pages
from agendaparse.split.starts import Start


def break_pages(layout: DocumentLayout, starts: Sequence[Start]) -> tuple[DocumentLayout, Sequence[Start]]:
    """Return a source without pages with a new page at each start, and the starts on those pages."""
    if layout.paged:
        return layout, starts
    pages: list[PageLayout] = []
    numbers = {}
    for place, run in cut_pages(layout.pages, (start.place for start in starts)).items():
        numbers[place] = len(pages) + 1
        pages += [_numbered(page, number) for number, page in enumerate(run, len(pages) + 1)]
    return replace(layout, pages=pages), [replace(start, page=numbers[start.place], index=0) for start in starts]


def _numbered(page: PageLayout, number: int) -> PageLayout:
    furniture = [replace(element, page=number) for element in page.furniture]
    return replace(page, number=number, items=[on_page(item, number) for item in page.items], furniture=furniture)
