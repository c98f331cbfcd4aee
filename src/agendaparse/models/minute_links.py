"""The link from a diagnostic to its minute: setting it, and keeping it right when the minutes of a pack change.

Code that reads one set of minutes gives a diagnostic its `item_index`. Code that puts that set in a pack adds the
`minutes_index`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING

from agendaparse.models.diagnostic import Diagnostic

if TYPE_CHECKING:
    from agendaparse.models.minutes import Minutes

MinutePosition = tuple[int, int]
"""The index of a set of minutes in its pack, and that of an item in the set."""


def in_item(index: int | None, *results: Iterable[Diagnostic]) -> list[Diagnostic]:
    """The results of some checks, linked to an item of the minutes that were checked."""
    return [found.model_copy(update={"item_index": index}) for result in results for found in result]


def in_minutes(index: int, diagnostics: Iterable[Diagnostic]) -> list[Diagnostic]:
    """The diagnostics of one set of minutes. Those that are about an item get the index of the set."""
    return [found if found.item_index is None else linked(found, (index, found.item_index)) for found in diagnostics]


def position_of(diagnostic: Diagnostic) -> MinutePosition | None:
    """The position of a diagnostic's minute, or None if it has none."""
    if diagnostic.minutes_index is None or diagnostic.item_index is None:
        return None
    return diagnostic.minutes_index, diagnostic.item_index


def linked(diagnostic: Diagnostic, position: MinutePosition | None) -> Diagnostic:
    """A copy of a diagnostic that is linked to the minute at a position, or to none."""
    minutes_index, item_index = position or (None, None)
    return diagnostic.model_copy(update={"minutes_index": minutes_index, "item_index": item_index})


def relinked(diagnostics: Iterable[Diagnostic], moved: Mapping[MinutePosition, MinutePosition]) -> list[Diagnostic]:
    """Link diagnostics to the new positions of their minutes. One whose minute is not in `moved` loses its link."""
    return [
        found if (position := position_of(found)) is None else linked(found, moved.get(position))
        for found in diagnostics
    ]


def new_positions(before: Sequence[Minutes], after: Sequence[Minutes]) -> dict[MinutePosition, MinutePosition]:
    """Where each minute is after whole sets of minutes were added, dropped or reordered."""
    free = dict(enumerate(after))
    moved = {}
    for old, minutes in enumerate(before):
        same = (index for index, other in free.items() if (other.where, other.items) == (minutes.where, minutes.items))
        if (new := next(same, None)) is not None:
            del free[new]
            moved.update({(old, item): (new, item) for item in range(len(minutes.items))})
    return moved
