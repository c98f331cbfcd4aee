"""What a record knows of its origin, so that a list of records can be understood without their pack.

This is not a field: it is not stored or compared. A minute and a pack pass it on whenever they are built, so the
results of any version have it. A record may outlive its pack, so it holds no other text than headings, warnings,
namesakes, the wording of the motion that it is or that it is a vote on, the notes of a minute's corrections, and the
RAG tables that a report prints.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Final, Literal, NamedTuple, Self

from agendaparse.models.common import Model
from agendaparse.models.methods import deferred

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.context.paper_text import LineStarts, ReportLayout
    from agendaparse.models.diagnostic import Diagnostic


WordingSource = Literal["original", "decision"]
"""The other record of a minute that has a motion's wording."""

_ORIGIN = "_origin"
_LINE_STARTS = "_line_starts"
_LAYOUT = "_layout"


class ParentMinute(NamedTuple):
    """The heading of the minute that a record is in and, for a motion and its vote, what the minute adds to them.

    Attributes:
        number: The minute's number.
        title: The minute's title.
        worded_as: The record that words a substantive motion, or a motion without a text.
        wording: For a motion without a text, that of its decision.
        is_put_again: Whether an original motion later became a substantive one.
    """

    number: str | None = None
    title: str | None = None
    worded_as: WordingSource | None = None
    wording: str | None = None
    is_put_again: bool = False


class ParentMotion(NamedTuple):
    """The motion that a vote is on."""

    text: str | None = None
    kind: str | None = None
    outcome: str | None = None


class PackMention(NamedTuple):
    """A row of the table `people`, with the origin of its paper."""

    name: str
    office: str | None
    part: str
    table: str
    path: str
    origin: Origin


Mentions = tuple[tuple[tuple[PackMention, ...], int], ...]
"""For each person in a record, all the mentions of their surname and the position of their own."""


class Origin(NamedTuple):
    """Where a record is from.

    Attributes:
        sha256: The hash of its pack's source; None if it is in no pack.
        file: The name of that source.
        council: The council as printed in a heading, or else as the text of the pack implies.
        committee: The body that meets, as printed.
        date: The date of the meeting.
        is_dated_by_file: Whether no paper dates the meeting, so that a date in the name of the file may.
        is_later_pack: Whether it is from a second pack in the same file.
        reported: In a pack with RAG tables, the date of its meeting, or else of its first dated report.
        parent_type: The name of the type of the record that lists it.
        parent_title: The title of that record.
        parent_where: The place of the nearest record around it that has one.
        diagnostics: Those of its minute or, for a set of minutes, of all its items.
        minute: Its minute, if it is in one.
        motion: For a vote, its motion.
        namesakes: For a person, the names with their surname in the attendance or the membership, if there are several.
        mentions: For a record that names people, those of each surname that its pack spells in several ways.
        is_exempt: Whether the record around it is exempt, even in part. For a diagnostic, whether any of its pack is.
        from_picture: Whether OCR read the table around it from a picture.
        correction_notes: For a minute, the `correction_note` of each of its blocks that has one.
    """

    sha256: str | None = None
    file: str | None = None
    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    is_dated_by_file: bool = False
    is_later_pack: bool = False
    reported: dt.date | None = None
    parent_type: str | None = None
    parent_title: str | None = None
    parent_where: tuple[Where, ...] = ()
    diagnostics: tuple[Diagnostic, ...] = ()
    minute: ParentMinute | None = None
    motion: ParentMotion | None = None
    namesakes: tuple[str, ...] = ()
    mentions: Mentions = ()
    is_exempt: bool = False
    from_picture: bool = False
    correction_notes: tuple[str, ...] = ()

    @property
    def is_in_pack(self) -> bool:
        """False for a record that was built or loaded alone."""
        return self.sha256 is not None


_NO_ORIGIN: Final = Origin()


class WithParent(Model):
    """A record that keeps its origin when it is copied or pickled."""

    __slots__ = (_LAYOUT, _LINE_STARTS, _ORIGIN)  # so that `vars(record)` has only the fields

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Copy the record. If it is changed, the records in it forget its old values."""
        copy = super().model_copy(update=update, deep=deep)
        if update and origin_of(copy).is_in_pack:
            deferred("renew_origins")(copy)
        return copy

    def __copy__(self) -> Self:
        """Return a copy with the same origin."""
        return super().__copy__()._placed_like(self)

    def __deepcopy__(self, memo: dict[int, Any] | None = None) -> Self:
        """Return a deep copy with the same origin."""
        return super().__deepcopy__(memo)._placed_like(self)

    def _placed_like(self, original: Self) -> Self:
        for name in WithParent.__slots__:
            object.__setattr__(self, name, _slot(original, name))
        return self

    def __getstate__(self) -> dict[Any, Any]:
        """Pickle the origin too."""
        return super().__getstate__() | {name: _slot(self, name) for name in WithParent.__slots__}

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Unpickle the origin too."""
        super().__setstate__(state)
        for name in WithParent.__slots__:
            object.__setattr__(self, name, state[name])


def _slot(record: object, name: str) -> Any:
    try:
        return object.__getattribute__(record, name)
    except AttributeError:
        return None


def origin_of(record: object) -> Origin:
    """The origin of a record. Whatever is not known is empty."""
    return _slot(record, _ORIGIN) or _NO_ORIGIN


def set_origin[R: "WithParent"](record: R, origin: Origin) -> R:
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


def layout_of(report: object) -> ReportLayout | None:
    """The layout of a report; None if it was never in a pack."""
    layout: ReportLayout | None = _slot(report, _LAYOUT)
    return layout


def set_layout(report: WithParent, layout: ReportLayout) -> None:
    """Set the layout of a report."""
    object.__setattr__(report, _LAYOUT, layout)


def minute_of(record: object) -> ParentMinute:
    """The minute that a record is in. Its values are empty for a record that is in none."""
    return origin_of(record).minute or ParentMinute()


def warning_codes(*records: object) -> str:
    """The codes of the warnings and errors about the minutes of some records, in alphabetical order; "" if none.

    An example is "decision-unclaimed; vote-count-mismatch". It is text so that a frame can be sorted and grouped by it.
    """
    origins = map(origin_of, records)
    codes = {found.code for origin in origins for found in origin.diagnostics if found.severity != "info"}
    return "; ".join(sorted(codes))


def in_minute[R: "WithParent"](record: R, minute: ParentMinute | None) -> R:
    """Put a record, with any vote on it, in a minute. One that is in another is copied, so that it stays there too."""
    if not isinstance(record, WithParent):  # `model_copy` and `model_construct` accept any value
        return record  # type: ignore[unreachable]
    origin = origin_of(record)
    if origin.minute != minute:
        record = set_origin(record.model_copy() if origin.minute else record, origin._replace(minute=minute))
    if vote := vars(record).get("vote"):
        object.__setattr__(record, "vote", in_minute(vote, minute))
    return record


class InMinute(WithParent):
    """A record that has the number and title of its minute."""

    @property
    def minute_number(self) -> str | None:
        """The number of its minute, or None."""
        return minute_of(self).number

    @property
    def minute_title(self) -> str | None:
        """The title of its minute, or None."""
        return minute_of(self).title
