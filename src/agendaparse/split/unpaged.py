"""Cut the artificial pages of a source without pages where its papers start.

Such a source has no boxes, so only its artificial page tells the checks which paper a record is from.
"""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.layout.conversion.pages import on_page
from agendaparse.split.page_runs import cut_pages
from agendaparse.split.starts import Start
from agendaparse.utils.grouping import group_consecutive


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


def stamped_pages(pages: Sequence[PageLayout]) -> list[PageLayout]:
    """Join the artificial pages that no page stamp separates. Each result has the number of its first part."""
    joined = []
    for parts in group_consecutive(pages, lambda parts, page: not _has_stamp_between(parts[-1], page)):
        items = [item for part in parts for item in part.items]
        furniture = [element for part in parts for element in part.furniture]
        joined.append(replace(parts[0], items=items, furniture=furniture))
    return joined


def _has_stamp_between(before: PageLayout, page: PageLayout) -> bool:
    return before.items_after_stamp == 0 or page.items_after_stamp == len(page.items)


def _numbered(page: PageLayout, number: int) -> PageLayout:
    furniture = [replace(element, page=number) for element in page.furniture]
    return replace(page, number=number, items=[on_page(item, number) for item in page.items], furniture=furniture)
