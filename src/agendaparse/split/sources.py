"""Combine the sources of paper starts that apply to a document: bookmarks, stamps, page ranges and title blocks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from agendaparse.consecutive import group_consecutive
from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.split.bookmarks import corrected_bookmarks
from agendaparse.split.pages.first_pages import (
    appendix_names,
    heads_further_minutes,
    is_appendix,
    looks_like_minutes,
    starts_with_appendix_heading,
)
from agendaparse.split.pages.unpaged_starts import is_title_block_only
from agendaparse.split.paging import Paging
from agendaparse.split.starts import Start, outline_starts, range_starts, stamp_starts
from agendaparse.split.title_starts import title_starts


def find_starts(
    layout: DocumentLayout,
    paging: Paging,
    ranges: Mapping[str, tuple[int, int]],
    titles: Mapping[str, str],
    agenda_end: int,
) -> list[Start]:
    """The starts from every source. Title blocks are searched for unless a publishing system bookmarked every file."""
    if not layout.paged:
        return _starts_without_pages(layout.pages, titles)
    printed = [*stamp_starts(layout.pages), *range_starts(ranges, paging)]
    bookmarks = corrected_bookmarks(list(outline_starts(layout, titles)), layout.pages, printed)
    marked = [*bookmarks, *printed]
    if _are_complete(bookmarks, layout.pages):
        return [*marked, *_unmarked_minutes(layout.pages, bookmarks), *_unmarked_appendices(layout.pages, bookmarks)]
    first_paper = min((start.page for start in marked if start.page > 1), default=0)

    def is_agenda_page(start: Start) -> bool:  # the agenda's own pages name the items too
        return bool(start.item) and (start.page < first_paper or (start.from_context and start.page <= agenda_end))

    return [*marked, *(start for start in title_starts(layout.pages, titles) if not is_agenda_page(start))]


def second_paper_page(layout: DocumentLayout, agenda_end: int) -> int | None:
    """The PDF page on which the first paper ends and another starts, found without the agenda; None if there is none.

    Args:
        layout: The document after layout.
        agenda_end: The last PDF page that is known to list agenda items, or 0.
    """
    pages = layout.pages
    if not layout.paged:
        starts = [start.page for start in _starts_without_pages(pages, {})]
        return min((n for n in (*starts, *(p.number for p in pages if is_blank_verso(p))) if n > 1), default=None)
    cover = max(next((page.number for page in pages if page.items), 1), agenda_end)  # the first page may be blank
    bookmarks = corrected_bookmarks(list(outline_starts(layout)), pages, stamp_starts(pages))
    ends = [start.page for start in (*bookmarks, *stamp_starts(pages)) if start.page > cover and start.item]
    ends = ends or [start.page for start in bookmarks if start.page > cover][:1]  # bookmarks without item numbers
    if _are_complete(bookmarks, pages):
        return min((*ends, *(start.page for start in _unmarked_minutes(pages, bookmarks))), default=None)
    ends = ends or [p.number for p in pages if (p.stamped_item or is_blank_verso(p)) and p.number > agenda_end]
    end = min(ends, default=None)
    before_end = [page for page in pages if end is None or page.number < end]
    return next((start.page for start in title_starts(before_end) if start.page > cover), end)


def cut_pages(pages: Sequence[PageLayout], starts: Sequence[Start]) -> list[list[PageLayout]]:
    """The runs of pages between starts. A blank verso is a run of its own."""
    first_pages = {start.page for start in starts}
    return group_consecutive(
        pages, lambda run, page: not (page.number in first_pages or is_blank_verso(page) or is_blank_verso(run[-1]))
    )


def filler_pages(pages: Sequence[PageLayout], starts: Sequence[Start]) -> set[int]:
    """The empty pages that a publishing system put in to start each paper on an odd page. A single one proves none."""
    ends = {start.page - 1 for start in starts} | {len(pages)}
    empty = (page.number for page in pages if not (page.items or page.furniture or page.images))
    fillers = {number for number in empty if number % 2 == 0 and number in ends}
    return fillers if len(fillers) > 1 else set()


def is_blank_verso(page: PageLayout) -> bool:
    """Whether a page only says that it was left blank."""
    return page.blank and any(furniture.kind == "blank_notice" for furniture in page.furniture)


def _starts_without_pages(pages: Sequence[PageLayout], titles: Mapping[str, str]) -> list[Start]:
    stamped = (
        start for start in stamp_starts(pages, needs_heading=True) if not is_title_block_only(pages[: start.page - 1])
    )
    tagged = (page.number for page in pages if any(block.tag == "Document" for block in blocks_in(page.items[:1])))
    return [*title_starts(pages, titles), *stamped, *(Start(number, "title") for number in tagged)]


def _are_complete(bookmarks: Sequence[Start], pages: Sequence[PageLayout]) -> bool:
    """Whether the bookmarks are those of a publishing system, which marks every file that it binds."""
    return any(start.item for start in bookmarks) and any(page.stamped_item for page in pages)


def _unmarked_minutes(pages: Sequence[PageLayout], bookmarks: Sequence[Start]) -> Iterator[Start]:
    """Minutes without a bookmark of their own: they share a file with the front sheet or with other minutes."""
    first_item = min(start.page for start in bookmarks if start.item)
    for run in cut_pages(pages, bookmarks):
        if run[0].number < first_item or looks_like_minutes(run[0]):
            later = {page.number for page in run[1:] if heads_further_minutes(page) or looks_like_minutes(page)}
            yield from (start for start in title_starts(run if later else []) if start.page in later)


def _unmarked_appendices(pages: Sequence[PageLayout], bookmarks: Sequence[Start]) -> Iterator[Start]:
    """Appendices without a bookmark of their own: they share a file with their report.

    The appendices of an item's later papers are part of those papers.
    """
    first_papers = {start.page for start in bookmarks if start.item and not start.child}
    for run in cut_pages(pages, bookmarks):
        if run[0].number not in first_papers or looks_like_minutes(run[0]) or is_appendix(run, None):
            continue
        seen: set[str] = set()
        for before, page in pairwise(run):
            if starts_with_appendix_heading(page, before) and not appendix_names(page) <= seen:
                seen |= appendix_names(page)
                yield Start(page.number, "title", child=True)
