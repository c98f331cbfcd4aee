"""What a record knows of its parent, so that a list of records can be understood without it.

This is not a field: it is not stored or compared. The parent passes it on whenever it is built, so the results of any
version have it. A record may outlive its pack, so it holds no other text than headings, warnings and, for a vote, the
wording of its motion.
"""

from __future__ import annotations

import datetime as dt
import weakref
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, Self, TypeVar

from agendaparse.models.common import Model
from agendaparse.utils.deferred import deferred

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.context.paper_text import LineStarts, PaperText
    from agendaparse.models.diagnostic import Diagnostic
    from agendaparse.models.minutes import MinuteItem, Motion

R = TypeVar("R", bound="WithParent")

_PARENT = "_parent"
_ORIGIN = "_origin"
_LINE_STARTS = "_line_starts"
_DEBATE = "_debate"  # a weak reference to the minute of a motion or a vote
_PICKLED = (_PARENT, _ORIGIN, _LINE_STARTS)


class ParentMinute(NamedTuple):
    """The heading of the minute that a record is in."""

    number: str | None = None
    title: str | None = None


class ParentMotion(NamedTuple):
    """The motion that a vote is on."""

    text: str | None = None
    kind: str | None = None
    outcome: str | None = None


class ParentPack(NamedTuple):
    """The pack that a RAG table is in, the date of its meeting or report, and the name of its file."""

    sha256: str | None = None
    date: dt.date | None = None
    is_later_pack: bool = False
    file: str | None = None


class Debate(tuple[object, ...]):
    """Takes the place of the wordings that a motion had in a pickle of 0.20.0, and discards them."""

    __slots__ = ()

    def __new__(cls, *_: object) -> Self:
        """Accept the pickled values."""
        return super().__new__(cls)


class Origin(NamedTuple):
    """The file that a record is from, its meeting as printed, and the type, title and place of its parent.

    `is_dated_by_file` means that no paper dates the meeting, so a date in the name of the file may.
    `diagnostics` are those of the record's minute or, for a set of minutes, of all its items. `has_unlinked_warnings`
    means that the pack has warnings, but is too old to say which minutes they are about.
    `debate` and `paper_text` receive the values of a pickle of 0.20.0, and are emptied when it is loaded.
    """

    file: str | None = None
    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    is_dated_by_file: bool = False
    parent_type: str | None = None
    parent_title: str | None = None
    diagnostics: tuple[Diagnostic, ...] = ()
    has_unlinked_warnings: bool = False
    motion: ParentMotion | None = None
    debate: Debate | None = None
    paper_text: PaperText | None = None
    parent_where: tuple[Where, ...] = ()


class WithParent(Model):
    """A record that keeps its parent and its origin when it is copied or pickled."""

    __slots__ = (*_PICKLED, _DEBATE)  # so that `vars(record)` has only the fields

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Copy the record. If it is changed, the records in it forget its old values."""
        copy = super().model_copy(update=update, deep=deep)
        if update and origin_of(copy):
            deferred("renew_origins")(copy)
        return copy

    def __copy__(self) -> Self:
        """Return a copy with the same parent."""
        return super().__copy__()._placed_like(self)

    def __deepcopy__(self, memo: dict[int, Any] | None = None) -> Self:
        """Return a deep copy with the same parent."""
        return super().__deepcopy__(memo)._placed_like(self)

    def _placed_like(self, original: Self) -> Self:
        for name in WithParent.__slots__:
            object.__setattr__(self, name, _slot(original, name))
        return self

    def __getstate__(self) -> dict[Any, Any]:
        """Pickle the parent too."""
        return super().__getstate__() | {name: _slot(self, name) for name in _PICKLED}

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Unpickle the record. An earlier version's pickle has no parent or, from 0.20.0, has its whole paper."""
        super().__setstate__(state)
        for name in _PICKLED:
            object.__setattr__(self, name, state.get(name))
        if (stored := origin_of(self)) and len(stored) < len(Origin._fields):  # as in protocols 0 and 1
            set_origin(self, Origin(*stored))
        if (origin := origin_of(self)) and (origin.debate is not None or origin.paper_text):
            set_origin(self, origin._replace(debate=None, paper_text=None))
            deferred("find_line_starts")(self, origin.paper_text)


def _slot(record: object, name: str) -> Any:
    try:
        return object.__getattribute__(record, name)
    except AttributeError:
        return None


def origin_of(record: object) -> Origin | None:
    """The origin of a record, or None if it is in no pack."""
    origin: Origin | None = _slot(record, _ORIGIN)
    return origin


def set_origin(record: R, origin: Origin | None) -> R:
    """Set the origin of a record, and return the record."""
    object.__setattr__(record, _ORIGIN, origin)
    return record


def line_starts_of(record: object) -> LineStarts:
    """Where the printed lines of a record's texts start. None are known if it was never in a pack."""
    return _slot(record, _LINE_STARTS) or {}


def add_line_starts(record: WithParent, starts: LineStarts) -> None:
    """Add to the starts that a record has, because it may also be in a pack that has more of its paper."""
    if starts:
        object.__setattr__(record, _LINE_STARTS, {**line_starts_of(record), **starts})


def minute_of(record: object) -> MinuteItem | None:
    """The minute that a motion or a vote was last put in, unless the program has discarded that."""
    reference = _slot(record, _DEBATE)
    return reference() if reference else None


def in_debate(motion: Motion, item: MinuteItem) -> Motion:
    """Link a motion and its vote to their minute. One that is in another is copied, so that it stays in that too."""
    motion = _linked(motion, item)
    if vote := getattr(motion, "vote", None):
        object.__setattr__(motion, "vote", _linked(vote, item))
    return motion


def _linked(record: R, item: MinuteItem) -> R:
    if not isinstance(record, WithParent):
        return record  # type: ignore[unreachable]
    if (other := minute_of(record)) is not None and other is not item:
        record = record.model_copy()
    object.__setattr__(record, _DEBATE, weakref.ref(item))
    return record


def with_parent(record: R, parent: ParentMinute | ParentPack) -> R:
    """Give a record its parent. A record that already has another is copied, so that the other is not changed."""
    if not isinstance(record, WithParent):  # `model_copy` and `model_construct` accept any value
        return record  # type: ignore[unreachable]
    if _slot(record, _PARENT) not in (None, parent):
        record = record.model_copy()
    object.__setattr__(record, _PARENT, parent)
    return record


def parent_pack(table: WithParent) -> ParentPack:
    """The pack of a RAG table. Its values are empty for a table that is in none."""
    return _slot(table, _PARENT) or ParentPack()


class InMinute(WithParent):
    """A record that has the number and title of its minute."""

    @property
    def minute_number(self) -> str | None:
        """The number of its minute, or None."""
        return self._minute().number

    @property
    def minute_title(self) -> str | None:
        """The title of its minute, or None."""
        return self._minute().title

    def _minute(self) -> ParentMinute:
        return _slot(self, _PARENT) or ParentMinute()
