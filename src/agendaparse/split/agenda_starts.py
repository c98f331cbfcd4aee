"""Starts that only the agenda shows: a page without a title block is headed with an item, or follows an end."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from itertools import pairwise

from agendaparse.document import PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import line_field
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.text import fold
from agendaparse.split.boundaries import papers_run_on
from agendaparse.split.pages.cases import CASE_BLOCKS, case_of
from agendaparse.split.pages.continuity import (
    page_number_continues,
    paragraph_number_continues,
    part_number_continues,
    starts_in_later_part,
    starts_inside_text,
)
from agendaparse.split.pages.first_pages import (
    HEAD_BLOCKS,
    has_prose,
    has_report_title_block,
    heads_item,
    is_appendix,
)
from agendaparse.split.pages.last_pages import (
    closes_minutes,
    is_overflow,
    is_placeholder,
    is_table_page,
    listed_appendices,
)
from agendaparse.split.pages.minutes_pages import last_minutes_page
from agendaparse.split.starts import Start

SHORT_TITLE_CHARS = 10  # a title this short ("Minutes", "Finance") is also a heading in other papers
_LATE_SECTIONS = ("implication", "implications", "appendices", "background_papers")


def with_agenda(
    scored: Sequence[Start], pages: Sequence[PageLayout], titles: Mapping[str, str], marked: Sequence[Start] = ()
) -> Iterator[Start]:
    """The scored starts, each with the item that heads its page, and the further starts that the agenda shows.

    `marked` are the starts of the bookmarks, stamps and page ranges.
    """
    items = {fold(title): item for item, title in titles.items() if len(title) > SHORT_TITLE_CHARS}
    at_top = {start.page: start for start in scored if not start.index}
    runs_on = papers_run_on(scored)
    yield from (start for start in scored if start.index)
    open_item: str | None = None
    is_appended = False  # whether the open paper is an appendix, or follows a list of them
    appendix_titles: set[str] = set()
    minutes_end = cache(lambda: last_minutes_page(pages))
    first_pages = cache(lambda: _first_pages([*scored, *marked], pages, items))
    start_pages = {start.page for start in (*scored, *marked)}

    def is_subheading(page: PageLayout, before: PageLayout, item: str) -> bool:
        if heads_item(page, {}) is not None:  # "Agenda Item 5"
            return False
        if first_pages().get(item) not in (None, page.number):
            return True
        is_numbered_on = starts_in_later_part(page) or paragraph_number_continues(before, page)
        return is_numbered_on or (page.number not in start_pages and _completes_report(page, pages, start_pages))

    for before, page in pairwise(pages):
        if not page.items:
            continue
        start = at_top.get(page.number)
        item = _item_heading(page, items)
        if start is None and not runs_on and _is_printed_break(page, before):
            is_new_item = item and item != open_item and not is_subheading(page, before, item)
            is_new = is_new_item or (titles and _follows_end(page, before, appendix_titles, is_appended))
            if is_new and not _continues(page, before) and page.number > minutes_end():
                start = Start(page.number, "context")
        if start is not None:
            start_pages.add(page.number)
            open_item = item or open_item
            is_appended = bool(appendix_titles) or is_appendix([page], None)
            yield replace(start, item=start.item or item)
        if titles:
            appendix_titles |= listed_appendices(page)


def _item_heading(page: PageLayout, items: Mapping[str, str]) -> str | None:
    """The agenda item that heads a page. Above an application, "Item 1" alone is the first entry of a schedule."""
    item = heads_item(page, items)
    if item is None or case_of(page) is None:
        return item
    return item if any("agenda" in text.casefold() for text in opening_texts(page)[:CASE_BLOCKS]) else None


def _first_pages(starts: Sequence[Start], pages: Sequence[PageLayout], items: Mapping[str, str]) -> dict[str, int]:
    """The first page of each item that a start names, or whose title is in the title block of a report."""
    by_number = {page.number: page for page in pages}
    found: dict[str, int] = {}
    for start in sorted(starts, key=lambda start: start.place):
        page = by_number[start.page]
        if start.item:
            found.setdefault(start.item, start.page)
        elif not start.index and has_report_title_block(page):
            for line in _possible_titles(page):
                if named := [title for title in items if title in line]:
                    found.setdefault(items[max(named, key=len)], start.page)
                    break
    return found


def _possible_titles(page: PageLayout) -> Iterator[str]:
    """The folded lines of a title block, without its sentences and the values of fields such as "Portfolio"."""
    for above, text in pairwise(["", *opening_texts(page)[:HEAD_BLOCKS]]):
        field = line_field(text) or (line_field(above) if above.endswith(":") else None)
        if field in (None, "title") and not text.endswith(".") and line_kind(text) != "post":
            yield fold(text)


def _completes_report(page: PageLayout, pages: Sequence[PageLayout], starts: Collection[int]) -> bool:
    """Whether a page is in a report that has its implications and closing lists only from there on.

    `starts` are the pages on which papers are known to start. A paper of its own would have an introduction too.
    """
    first = max((number for number in starts if number < page.number), default=page.number)
    end = min((number for number in starts if number > page.number), default=pages[-1].number + 1)
    earlier = [other for other in pages if first <= other.number < page.number]
    if not earlier or not has_report_title_block(earlier[0]) or any(map(_is_late_heading, _headings(earlier))):
        return False
    later = _headings(other for other in pages if page.number <= other.number < end)
    return any(map(_is_late_heading, later)) and not any(map(is_opening_heading, _headings([page])))


def _headings(pages: Iterable[PageLayout]) -> Iterator[str]:
    return (block.text for page in pages for block in blocks_in(page.items) if block.kind == "heading")


def _is_late_heading(text: str) -> bool:
    return heading_kind(text) in _LATE_SECTIONS


def _is_printed_break(page: PageLayout, before: PageLayout) -> bool:
    """Whether the break between two pages was printed. Artificial pages have no size and no furniture."""
    return bool(page.width or page.furniture or before.furniture)


def _continues(page: PageLayout, before: PageLayout) -> bool:
    is_numbered_on = page_number_continues(before, page) or part_number_continues(before, page)
    starts_with_prose = has_prose(page.part(0, 1)) and not is_placeholder(page)
    return is_numbered_on or starts_with_prose or (not page.width and starts_inside_text(page))


def _follows_end(page: PageLayout, before: PageLayout, listed: set[str], is_appended: bool) -> bool:
    """Whether a page stands for an exempt paper, follows closed minutes, is a listed appendix, or a new schedule."""
    if is_placeholder(page) or (closes_minutes(before) and not is_overflow(page)):
        return True
    if listed and any(fold(text) in listed for text in opening_texts(page)[:2]):
        return True
    return not is_appended and is_table_page(before) and is_table_page(page)
