"""Parsing only some parts of a pack: checking the request, and reading no more pages than it needs.

The parts depend on each other through merging, corrections and `quality`. So everything on the pages that are read is
parsed, and the parts are selected at the end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import get_args

from agendaparse.document import DocumentLayout
from agendaparse.errors import UsageError
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_supplement_heading
from agendaparse.models.pack import AgendaPack, PartName
from agendaparse.split import front_paper, initial_starts

ALL_PARTS: tuple[PartName, ...] = get_args(PartName)
FRONT_PARTS: frozenset[PartName] = frozenset({"agenda", "membership", "meeting"})
FIRST_PAGES = 8  # most front sheets end well before this
GROWTH = 4  # factor by which more pages are read while the front sheet has not ended
PAGES_BEYOND = 2  # pages after the front sheet that must be read too, to distinguish stamps from running heads
MAX_SHORT_PAGES = 50  # the `extract_` functions read such a pack whole, for the checks that need its papers

PageSearch = Callable[[range, Callable[[str], bool]], bool]
"""Says whether the raw text of any of some PDF pages passes a test."""


def checked_parts(parts: Iterable[str] | None) -> tuple[PartName, ...] | None:
    """Return the requested parts in the order of the pack's fields, or None for a full parse.

    Raises:
        UsageError: No part is named, or one does not exist.
    """
    if parts is None:
        return None
    names = {parts} if isinstance(parts, str) else set(parts)
    unknown = sorted(map(repr, names.difference(ALL_PARTS)))
    if unknown or not names:
        problem = f"There is no part {', '.join(unknown)}." if unknown else "No part was named."
        raise UsageError(problem, remedy=f"Choose from: {', '.join(ALL_PARTS)}.")
    return tuple(part for part in ALL_PARTS if part in names)


def only_parts(pack: AgendaPack, parts: tuple[PartName, ...] | None) -> AgendaPack:
    """Empty the parts that were not requested, and drop the records of their corrections."""
    if parts is None:
        return pack
    emptied: dict[str, object] = {
        name: AgendaPack.model_fields[name].default for name in ALL_PARTS if name not in parts
    }
    corrections = tuple(one for one in pack.corrections if one.path.startswith(parts))
    return pack.model_copy(update={**emptied, "corrections": corrections, "parts": parts})


def parse_front(
    lay_out_pages: Callable[[range], DocumentLayout],
    gather: Callable[[DocumentLayout, tuple[PartName, ...] | None], AgendaPack],
    parts: tuple[PartName, ...] | None,
    *,
    merged: bool,
) -> AgendaPack | None:
    """Parse the first pages of a PDF, or return None if the requested parts need all of them.

    Args:
        lay_out_pages: Reads and lays out some pages.
        gather: Parses a layout, for some parts or for all.
        parts: The requested parts.
        merged: Whether the file will be merged with others, which compares their meetings and agendas.
    """
    if parts is None or not FRONT_PARTS.issuperset(parts):
        return None
    layout = _lay_out_front(lay_out_pages)
    if len(layout.source.pages) >= layout.source.page_count:
        return gather(layout, None)
    pack = gather(layout, (*parts, "meeting", "agenda") if merged else parts)
    return None if _needs_later_pages(pack) else pack.model_copy(update={"quality": None})  # unread pages may be wrong


def extract_front(
    lay_out_pages: Callable[[range], DocumentLayout],
    gather: Callable[[DocumentLayout], AgendaPack],
    search: PageSearch,
    part: PartName,
) -> AgendaPack | None:
    """Parse the first pages of a long PDF for an `extract_` function, or return None if they do not settle its part.

    Unlike `parse_front`, this fills every part, because the sections show what each warning concerns.
    """
    for count in (FIRST_PAGES, FIRST_PAGES * GROWTH):
        layout = lay_out_pages(range(1, count + 1))
        front = front_paper(layout, initial_starts(layout))
        if front is None:
            return None
        if front.last_page + PAGES_BEYOND <= count:
            layout.source.is_excerpt = True
            pack = gather(layout)
            if not getattr(pack, part) or (pack.meeting and pack.meeting.supplement):  # the main agenda may follow
                return None
            return None if part == "agenda" and _may_have_supplement(pack, front.last_page, search) else pack
    return None


def _may_have_supplement(pack: AgendaPack, front_pages: int, search: PageSearch) -> bool:
    """Whether another agenda of the same meeting may be bound behind the listed papers, and so add items."""
    day = pack.meeting.date if pack.meeting else None

    def is_agenda_of_meeting(text: str) -> bool:
        has_heading = any(is_supplement_heading(line) or is_agenda_heading(line) for line in text.splitlines())
        return has_heading and any(found.date == day for found in find_dates(" ".join(text.split())))

    total = pack.source.page_count or 0
    last_listed = max((item.pages.last for item in pack.agenda if item.pages), default=0)
    passed = last_listed if front_pages < last_listed <= total else front_pages
    return search(range(passed + 1, total + 1), is_agenda_of_meeting)


def _lay_out_front(lay_out_pages: Callable[[range], DocumentLayout]) -> DocumentLayout:
    """Lay out more and more of the first pages, until they hold the whole front sheet or are the whole document."""
    count = FIRST_PAGES
    while True:
        layout = lay_out_pages(range(1, count + 1))
        if layout.source.page_count <= count:
            return layout
        front = front_paper(layout, initial_starts(layout))
        if front is not None and front.last_page + PAGES_BEYOND <= count:
            return layout
        count *= GROWTH


def _needs_later_pages(pack: AgendaPack) -> bool:
    """Whether a part parsed from the first pages may differ in a full parse.

    Later papers supply the council's name and the membership if the front sheet does not print them.
    """
    parts = pack.parts or ()
    named = pack.meeting and pack.meeting.council and all(d.code != "council-from-text" for d in pack.diagnostics)
    return ("meeting" in parts and not named) or ("membership" in parts and not pack.membership)
