"""Parsing only some parts of a pack: checking the request, and reading no more pages than it needs.

The parts depend on each other through merging, corrections and `quality`. So everything on the pages that are read is
parsed, and the parts are selected at the end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import get_args

from agendaparse.document import DocumentLayout
from agendaparse.errors import UsageError
from agendaparse.models.pack import AgendaPack, PartName
from agendaparse.split import front_paper, initial_starts

ALL_PARTS: tuple[PartName, ...] = get_args(PartName)
FRONT_PARTS: frozenset[PartName] = frozenset({"agenda", "membership", "meeting"})
FIRST_PAGES = 8  # most front sheets end well before this
GROWTH = 4  # factor by which more pages are read while the front sheet has not ended
PAGES_BEYOND = 2  # pages after the front sheet that must be read too, to distinguish stamps from running heads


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
