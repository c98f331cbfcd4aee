"""The results of `Archive.person`: a person, with their interests and attendance."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.archive.query.results import SourcedResult
from agendaparse.matching.people.mentions import Mention, MergeEvidence
from agendaparse.models.citation import Citation
from agendaparse.models.lists import Result
from agendaparse.utils.plurals import plural

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import Tables


@dataclass(frozen=True, slots=True)
class DeclaredInterest(Result):
    """A row of the view `interests`: a declaration, with one decision or named vote of the business that it concerns.

    Attributes:
        date: Date of the meeting.
        committee: Body that met.
        declaration: `id` of the declaration, which several rows may share.
        kind: The printed class of interest.
        interest: The interest, verbatim.
        withdrew: True if the member left, False if they stayed, None if neither was read.
        number: Number of the minute that it concerns; None if that is uncertain.
        title: Title of that minute.
        item_id: Its item, for `Archive.timeline`.
        decision: A decision of that minute.
        vote: The member's named vote: `aye`, `no` or `abstention`.
        motion_text: The motion of the decision or, without a decision, the one that they voted on.
        motion_outcome: Outcome of that motion.
        citation: The page of the declaration.
    """

    date: dt.date | None
    committee: str | None
    declaration: str
    kind: str | None
    interest: str | None
    withdrew: bool | None
    number: str | None
    title: str | None
    item_id: str | None
    decision: str | None
    vote: str | None
    motion_text: str | None
    motion_outcome: str | None
    citation: Citation


@dataclass(frozen=True, slots=True)
class AttendanceRate(Result):
    """How often a person attended the committees that have ever listed them as a member, or as absent.

    Attributes:
        attended: Number of meetings at which they were present or in attendance, in person or not.
        expected: Number of meetings that show them as there or as absent.
        not_read: Number of meetings left out because nobody was read as present. These are the meetings of their
            committees, from their first mention to their last.
        not_listed: Number of other meetings that they belonged to, but whose minutes do not list them.
    """

    attended: int
    expected: int
    not_read: int
    not_listed: int = 0

    @property
    def rate(self) -> float | None:
        """The share of their meetings that they attended, where `not_listed` counts as missed; None without any."""
        return self.attended / total if (total := self.expected + self.not_listed) else None

    def __str__(self) -> str:
        """Format as "attended 5 of 7 meetings; 2 left out because their attendance was not read"."""
        total = self.expected + self.not_listed
        text = f"attended {self.attended} of {total} {plural('meeting', total)}"
        text = f"{text}; not listed at {self.not_listed} of them" if self.not_listed else text
        return f"{text}; {self.not_read} left out because their attendance was not read" if self.not_read else text


class BodyAttendance(NamedTuple):
    """The meetings of one body that count towards a person's rate: each date, and whether they were there."""

    committee: str | None
    meetings: Sequence[tuple[dt.date | None, bool]]


class PersonSource(NamedTuple):
    """What the view of a person needs besides their fields."""

    tables: Tables
    attendance: Sequence[BodyAttendance]
    with_exempt: bool = True


@dataclass(frozen=True, slots=True)
class ArchivedPerson(SourcedResult):
    """A person of one council, as far as the documents show.

    Attributes:
        name: Their name on the list of councillors, or else the fullest spelling.
        council: The council.
        spellings: All spellings, the fullest first.
        evidence: Why these are one person; empty when there is one spelling.
        warnings: A sentence for each other spelling that may be this person, and for any conflict in their roles.
        mentions: Every mention, in order of date.
        id: Their `person_id`; None for a spelling that may be any of several people.
        attendance: Their attendance; None if no minutes list them as a member, or as absent.
        interests: The interests that they declared, by date.
        party: Their party on the list of councillors, at their last mention as a councillor.
        ward: Their ward then.
    """

    name: str
    council: str | None
    spellings: tuple[str, ...]
    evidence: tuple[MergeEvidence, ...]
    warnings: tuple[str, ...]
    mentions: tuple[Mention, ...] = field(repr=False)
    id: str | None = None
    attendance: AttendanceRate | None = None
    interests: tuple[DeclaredInterest, ...] = field(default=(), repr=False)
    party: str | None = None
    ward: str | None = None

    @property
    def committees(self) -> tuple[str, ...]:
        """The committees at which they are mentioned, the most frequent first."""
        names = [mention.committee for mention in self.mentions if mention.committee]
        return tuple(sorted(set(names), key=lambda name: (-names.count(name), name)))

    @property
    def meetings(self) -> tuple[tuple[dt.date, str | None, tuple[str, ...]], ...]:
        """The date, committee and roles (`present`, `proposer` and so on) for each meeting, by date."""
        found: dict[tuple[dt.date, str | None], dict[str, None]] = {}
        for mention in self.mentions:
            if mention.date is not None:
                found.setdefault((mention.date, mention.committee), {})[mention.part] = None
        return tuple((date, body, tuple(parts)) for (date, body), parts in found.items())

    @property
    def first(self) -> dt.date | None:
        """Date of the first mention."""
        return min((mention.date for mention in self.mentions if mention.date), default=None)

    @property
    def last(self) -> dt.date | None:
        """Date of the last mention."""
        return max((mention.date for mention in self.mentions if mention.date), default=None)
