"""Choose the page ranges that the split can rely on. `reconcile` reports those that are wrong."""

from collections.abc import Sequence

from agendaparse.document import DocumentLayout
from agendaparse.split.assignment import Listing
from agendaparse.split.contents import Contents
from agendaparse.split.pages.first_pages import has_prose, is_appendix
from agendaparse.split.paging import Paging
from agendaparse.split.starts import Start

Range = tuple[int, int]


def usable_ranges(layout: DocumentLayout, starts: Sequence[Start], agenda: Listing, paging: Paging) -> dict[str, Range]:
    """The agenda's page ranges without the impossible ones. A range that misses its item's title is moved there."""
    if paging.shift is None:
        return {}
    pack = _PrintedPages(layout, starts, agenda, paging.shift)
    checked = {item: pack.checked_range(item, *pages) for item, pages in agenda.ranges.items()}
    return {item: pages for item, pages in checked.items() if pages}


class _PrintedPages:
    """The pages after the agenda by their printed numbers, with those on which a paper is known to start."""

    def __init__(self, layout: DocumentLayout, starts: Sequence[Start], agenda: Listing, shift: int) -> None:
        self._pages = {page.number - shift: page for page in layout.pages if page.number > agenda.last_page}
        self._tops = self._pages.keys() & {start.page - shift for start in starts if not start.index}
        self._contents = Contents(agenda.titles.items())
        self._title_pages: dict[str | None, int] = {}  # the first paper that has each item's exact title
        for number in sorted(self._tops):
            page = self._pages[number]
            mention = None if page.stamped_item else self._contents.named_at_top(page.items)
            if mention and mention.is_exact and not is_appendix([page], None):
                self._title_pages.setdefault(mention.entry.number, number)

    def checked_range(self, item: str, first: int, last: int) -> Range | None:
        """The range of an item as it is printed, or moved, or None."""
        if self._names_item(first, item):
            return first, last
        title_page = self._title_pages.get(item)
        if title_page is not None and not (first < title_page <= last and self._may_be_cover(first)):
            return title_page, title_page + last - first
        if first not in self._pages or first in self._title_pages.values():
            return None
        # The last page may be a blank verso that was left out, and a file that was cut short still has its starts.
        is_in_file = max(first, last - 1) in self._pages
        return (first, last) if is_in_file or first in self._tops else None

    def _names_item(self, number: int, item: str) -> bool:
        page = self._pages.get(number)
        if page is None:
            return False
        if page.stamped_item:
            return page.stamped_item == item
        mention = self._contents.named_at_top(page.items)
        return mention is not None and mention.entry.number == item

    def _may_be_cover(self, number: int) -> bool:
        """Whether a page may be a sheet in front of a report. It is not another item's paper, or the end of one."""
        if number not in self._pages or number in self._title_pages.values():
            return False
        return not has_prose(self._pages[number].part(0, 1))
