"""What a record knows of its parent, so that a list of records can be understood without it.

This is not a field: it is not stored or compared. The parent passes it on whenever it is built, so the results of any
version have it.
"""

from __future__ import annotations

import datetime as dt
from typing import TYPE_CHECKING, Any, NamedTuple, Self, TypeVar

from agendaparse.models.common import Model

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.diagnostic import Diagnostic
    from agendaparse.models.paper_text import PaperText

R = TypeVar("R", bound="WithParent")

_PARENT = "_parent"
_ORIGIN = "_origin"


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


class Debate(NamedTuple):
    """What a motion needs from its minute, to be displayed alone.

    Attributes:
        where: Where the minute is printed.
        original: The wording of the last original motion before it.
        amended: The wording of the last amendment to that motion that was carried before it.
        decision: The wording of the decision that records it.
        put_as: For an original motion, the index of the substantive motion that it became, or of each of its parts.
        questions: The wordings of the original motions and the amendments of its minute.
    """

    where: tuple[Where, ...] = ()
    original: str | None = None
    amended: str | None = None
    decision: str | None = None
    put_as: tuple[int, ...] = ()
    questions: tuple[str, ...] = ()


class Origin(NamedTuple):
    """The file that a record is from, its meeting as printed, and the type, title and place of its parent.

    `is_dated_by_file` means that no paper dates the meeting, so a date in the name of the file may.
    `diagnostics` are those of the record's minute or, for a set of minutes, of all its items. `has_unlinked_warnings`
    means that the pack has warnings, but is too old to say which minutes they are about.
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

    __slots__ = (_PARENT, _ORIGIN)  # so that `vars(record)` has only the fields

    def __copy__(self) -> Self:
        """Return a copy with the same parent."""
        return _placed_like(self, super().__copy__())

    def __deepcopy__(self, memo: dict[int, Any] | None = None) -> Self:
        """Return a deep copy with the same parent."""
        return _placed_like(self, super().__deepcopy__(memo))

    def __getstate__(self) -> dict[Any, Any]:
        """Pickle the parent too."""
        return super().__getstate__() | {_PARENT: _parent_of(self), _ORIGIN: origin_of(self)}

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Unpickle the record. An earlier version's pickle has no parent."""
        super().__setstate__(state)
        _set_parent(self, state.get(_PARENT))
        set_origin(self, state.get(_ORIGIN))


def _placed_like(original: WithParent, copy: R) -> R:
    return set_origin(_set_parent(copy, _parent_of(original)), origin_of(original))


def origin_of(record: object) -> Origin | None:
    """The origin of a record, or None if it is in no pack."""
    try:
        origin: Origin | None = object.__getattribute__(record, _ORIGIN)
    except AttributeError:
        return None
    return origin


def set_origin(record: R, origin: Origin | None) -> R:
    """Set the origin of a record, and return the record."""
    object.__setattr__(record, _ORIGIN, origin)
    return record


def _parent_of(record: WithParent) -> Any:
    try:
        return object.__getattribute__(record, _PARENT)
    except AttributeError:
        return None


def _set_parent(record: R, parent: ParentMinute | ParentPack | None) -> R:
    object.__setattr__(record, _PARENT, parent)
    return record


def with_parent(record: R, parent: ParentMinute | ParentPack) -> R:
    """Give a record its parent. A record that already has another is copied, so that the other is not changed."""
    if not isinstance(record, WithParent):  # `model_copy` and `model_construct` accept any value
        return record  # type: ignore[unreachable]
    if _parent_of(record) not in (None, parent):
        record = record.model_copy()
    return _set_parent(record, parent)


def parent_pack(table: WithParent) -> ParentPack:
    """The pack of a RAG table. Its values are empty for a table that is in none."""
    return _parent_of(table) or ParentPack()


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
        return _parent_of(self) or ParentMinute()
