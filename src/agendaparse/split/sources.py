"""Combine the sources of paper starts that apply to a document: bookmarks, stamps, page ranges and title blocks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.split.agenda_starts import with_agenda
from agendaparse.split.bookmarks import corrected_bookmarks
from agendaparse.split.boundaries import first_pass
from agendaparse.split.candidates import Lines
from agendaparse.split.pages.first_pages import (
    appendix_names,
    heads_further_minutes,
    is_appendix,
    looks_like_minutes,
    starts_with_appendix_heading,
)
from agendaparse.split.second_pass.revise import accepted_starts, revised
from agendaparse.split.signals import Signal
from agendaparse.split.starts import Place, Start, outline_starts, stamp_starts


def unmarked_starts(layout: DocumentLayout) -> list[Start]:
    """The starts that are found without the agenda: the bookmarks, and those that the text shows.

    In a fully marked pack, the text is searched only for bound-in minutes.
    """
    if layout.interleaved:
        return []
    if layout.source.is_meeting_page and not layout.paged:
        return list(_minutes_of_meeting_page(layout.pages))
    if not layout.paged:
        return list(_with_marks_in_text(_starts_in_text(layout), layout.pages))
    bookmarks = corrected_bookmarks(list(outline_starts(layout)), layout.pages, stamp_starts(layout.pages))
    is_marked = _are_complete(bookmarks, layout.pages)
    return [*bookmarks, *(_unmarked_minutes(layout, bookmarks) if is_marked else _starts_in_text(layout))]


def rejected_starts(layout: DocumentLayout) -> list[Start]:
    """The likely starts that a rule or a low score rejects, for `inspect`."""
    return [start for start in revised(*first_pass(layout)) if start.veto]


def _starts_in_text(layout: DocumentLayout) -> list[Start]:
    """The starts that the text itself shows, without the publisher's marks."""
    return accepted_starts(*first_pass(layout))


def find_starts(
    layout: DocumentLayout,
    unmarked: Sequence[Start],
    listed: Sequence[Start],
    titles: Mapping[str, str],
    agenda_end: int,
) -> list[Start]:
    """The starts from every source.

    Args:
        layout: The document after layout.
        unmarked: The result of `unmarked_starts`.
        listed: The starts of the agenda's page ranges.
        titles: The title of each agenda item.
        agenda_end: The last PDF page on which an agenda item is printed.
    """
    first_bookmarks, unmarked = _by_source(unmarked)
    if not layout.paged:
        return list(with_agenda(unmarked, layout.pages, titles))
    printed = [*stamp_starts(layout.pages), *listed]
    bookmarks = list(outline_starts(layout, titles))  # with the titles, "Fees" and "05a" get their items
    if bookmarks != first_bookmarks or not _item_pages(listed) <= _item_pages(bookmarks):  # else they are confirmed
        bookmarks = corrected_bookmarks(bookmarks, layout.pages, printed)
    marked = [*bookmarks, *printed]
    if _are_complete(bookmarks, layout.pages):
        minutes = unmarked if bookmarks == first_bookmarks else _unmarked_minutes(layout, bookmarks)
        return [*marked, *minutes, *_unmarked_appendices(layout.pages, bookmarks)]
    first_paper = min((start.page for start in marked if start.page > 1), default=0)

    def is_agenda_page(start: Start) -> bool:  # the agenda's own pages name the items too
        is_in_list = start.source == "context" and start.page <= agenda_end
        return bool(start.item) and (start.page < first_paper or is_in_list)

    return [*marked, *(start for start in with_agenda(unmarked, layout.pages, titles) if not is_agenda_page(start))]


def _item_pages(starts: Sequence[Start]) -> set[tuple[str | None, int]]:
    return {(start.item, start.page) for start in starts if not start.child}


def second_paper(layout: DocumentLayout, unmarked: Sequence[Start], agenda_end: int) -> Place | None:
    """Where the first paper ends and another starts, found without the agenda; None if there is no other.

    Args:
        layout: The document after layout.
        unmarked: The result of `unmarked_starts`.
        agenda_end: The last PDF page that is known to list agenda items, or 0.
    """
    pages = layout.pages
    bookmarks, unmarked = _by_source(unmarked)
    cover = max(next((page.number for page in pages if page.items), 1), agenda_end)  # the first page may be blank
    stamps = list(stamp_starts(pages)) if layout.paged else []
    ends = _marked_pages(bookmarks, stamps, cover)
    if not _are_complete(bookmarks, pages):
        ends = ends or _stamped_or_blank_pages(layout, agenda_end)
        last = min((*ends, *(start.page for start in unmarked if start.page > cover)), default=len(pages))
        unmarked = [*unmarked, *with_agenda(unmarked, pages[:last], {})]
    places = [(page, 0) for page in ends] + [start.place for start in unmarked if start.place > (cover, 0)]
    return min(places, default=None)


def _marked_pages(bookmarks: Sequence[Start], stamps: Sequence[Start], after: int) -> list[int]:
    """The later pages on which an item starts. If no mark has an item number, that of the next bookmark."""
    numbered = [start.page for start in (*bookmarks, *stamps) if start.page > after and start.item]
    return numbered or [start.page for start in bookmarks if start.page > after][:1]


def _stamped_or_blank_pages(layout: DocumentLayout, after: int) -> list[int]:
    later = (page for page in layout.pages if page.number > after)
    return [page.number for page in later if (layout.paged and page.stamped_item) or is_blank_verso(page)]


def cut_pages(pages: Sequence[PageLayout], places: Iterable[Place]) -> dict[Place, list[PageLayout]]:
    """The runs of pages from each start to the next. A page is cut at a start in it, and a blank verso is a run."""
    indexes: dict[int, set[int]] = defaultdict(set)
    for number, index in places:
        indexes[number].add(index)
    runs: dict[Place, list[PageLayout]] = {}
    run: list[PageLayout] = []
    for page in pages:
        for first, end in pairwise([*sorted({0} | indexes[page.number]), len(page.items)]):
            if not run or first in indexes[page.number] or is_blank_verso(page) or is_blank_verso(run[-1]):
                run = runs[page.number, first] = []
            run.append(page.part(first, end))
    return runs


def filler_pages(pages: Sequence[PageLayout], starts: Sequence[Start]) -> set[int]:
    """The empty pages that a publishing system put in to start each paper on an odd page. A single one proves none."""
    ends = {start.page - 1 for start in starts if not start.index} | {len(pages)}
    empty = (page.number for page in pages if not (page.items or page.furniture or page.images))
    fillers = {number for number in empty if number % 2 == 0 and number in ends}
    return fillers if len(fillers) > 1 else set()


def is_blank_verso(page: PageLayout) -> bool:
    """Whether a page only says that it was left blank."""
    return page.blank and any(furniture.kind == "blank_notice" for furniture in page.furniture)


def _by_source(starts: Sequence[Start]) -> tuple[list[Start], list[Start]]:
    """The bookmarks, and the other starts."""
    bookmarks = [start for start in starts if start.source == "outline"]
    return bookmarks, [start for start in starts if start.source != "outline"]


def _minutes_of_meeting_page(pages: Sequence[PageLayout]) -> Iterator[Start]:
    """The start of the minutes, which the reader tags. A meeting page holds no other papers."""
    for page in pages:
        for index, item in enumerate(page.items):
            if any(block.tag == "Document" for block in blocks_in([item])):
                yield Start(page.number, "markup", index=index)


def _with_marks_in_text(scored: Sequence[Start], pages: Sequence[PageLayout]) -> Iterator[Start]:
    """Add the stamps that a conversion left. A stamp and its title block are one start."""
    lines = Lines(pages, has_breaks=False)
    last = 0
    found = {start.place: start for start in (*scored, *stamp_starts(pages, needs_heading=True))}
    for at, (page, index) in enumerate(lines.places):
        if (start := found.get((page.number, index))) and (start.kind or lines.has_text(last, at)):
            yield start
            last = at


def _are_complete(bookmarks: Sequence[Start], pages: Sequence[PageLayout]) -> bool:
    """Whether the bookmarks are those of a publishing system, which marks every file that it binds."""
    return any(start.item for start in bookmarks) and any(page.stamped_item for page in pages)


def _unmarked_minutes(layout: DocumentLayout, bookmarks: Sequence[Start]) -> Iterator[Start]:
    """Minutes without a bookmark of their own: they share a file with the front sheet or with other minutes."""
    first_item = min(start.page for start in bookmarks if start.item)
    for run in cut_pages(layout.pages, (start.place for start in bookmarks)).values():
        if run[0].number < first_item or looks_like_minutes(run[0]):
            later = {page.number for page in run[1:] if any(map(starts_present_list, opening_texts(page)))}
            tops = {p.number for p in run if p.number in later and (heads_further_minutes(p) or looks_like_minutes(p))}
            for start in _starts_in_text(replace(layout, pages=run)) if later else ():
                if Signal.ATTENDANCE in start.signals if start.index else start.page in tops:
                    yield start


def _unmarked_appendices(pages: Sequence[PageLayout], bookmarks: Sequence[Start]) -> Iterator[Start]:
    """Appendices without a bookmark of their own: they share a file with their report.

    The appendices of an item's later papers are part of those papers.
    """
    first_papers = {start.page for start in bookmarks if start.item and not start.child}
    for run in cut_pages(pages, (start.place for start in bookmarks)).values():
        if run[0].number not in first_papers or looks_like_minutes(run[0]) or is_appendix(run, None):
            continue
        seen: set[str] = set()
        for before, page in pairwise(run):
            if starts_with_appendix_heading(page, before) and not appendix_names(page) <= seen:
                seen |= appendix_names(page)
                yield Start(page.number, "title", child=True, signals=(Signal.HEADING_OF_AN_ENCLOSURE,))
