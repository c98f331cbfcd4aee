"""The roster: everybody whose attendance the minutes record, with statements about one person merged."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.status import status_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import AttendanceKind
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.known import find_known, find_same
from agendaparse.grammar.names.parse import PersonText, same_person
from agendaparse.models import AttendanceStatus
from agendaparse.utils.readings import Choice

MAX_INITIALS = 4  # letters that stand for a name

_MORE_SPECIFIC = (("apologies", "virtual"), ("absent", "apologies"))  # the second status replaces the first
BodyKind = Literal["principal council", "cabinet", "other"]

_PLACE = regex.compile(r"\p{Lu}[\p{L}.'’-]+(?:,?\s(?:\p{Lu}[\p{L}.'’-]+|and|&|ward|division))*")
_ATTENDING = frozenset(("present", "also_present", "officer"))
_ABSENT = frozenset(("apologies", "absent"))


@dataclass(slots=True)
class Attendee:
    """What the minutes say of one person.

    Attributes:
        person: The name as first printed.
        status: How they attended.
        role: "chair", "vice_chair" or None.
        position: Their job title, or None.
        substituting_for: The member they replaced, or None.
        sources: The blocks that name them.
        absent_sources: The blocks that name the member replaced, if these are others.
        listed_as: What the label above the name announces, or None.
        starred: Whether a star refers to a note below: "Ann Ash*" / "* Apologies were received".
    """

    person: PersonText
    status: AttendanceStatus
    role: str | None = None
    position: str | None = None
    substituting_for: PersonText | None = None
    sources: list[Block] = field(default_factory=list)
    absent_sources: list[Block] = field(default_factory=list)
    listed_as: AttendanceKind | None = None
    starred: bool = False

    @property
    def is_absent_chair(self) -> bool:
        """Whether they hold the office of chair but cannot have presided."""
        return self.role == "chair" and self.status in _ABSENT


@dataclass(slots=True)
class Roster:
    """The attendance of one meeting.

    Attributes:
        entries: The people in printed order. Contradictory statements about one person are two entries.
        choice: The readings of the attendance block that were compared, or None.
        unaccounted: Name-like words in the attendance block that are no attendee's name, post or note.
        disputed: The people to whom an almost equally good reading gives another status.
        rejected: The name-like words under a label that are too unlikely to be a list of people.
        failure: The exception that stopped the labelling, or None.
        body: The kind of body that meets. It decides whether those who are listed by their post are its members.
    """

    entries: list[Attendee] = field(default_factory=list)
    choice: Choice[object] | None = field(default=None, compare=False, repr=False)
    unaccounted: list[str] = field(default_factory=list)
    disputed: list[str] = field(default_factory=list)
    rejected: list[str] = field(default_factory=list)
    failure: Exception | None = None
    body: BodyKind = "other"
    _by_surname: dict[str, list[int]] = field(default_factory=dict, init=False, compare=False, repr=False)

    @property
    def people(self) -> list[PersonText]:
        """Everybody named so far, each with the role they had at the meeting."""
        roles = (
            (attendee.person, None if attendee.is_absent_chair else attendee.role or attendee.person.role)
            for attendee in self.entries
        )
        return [person if role == person.role else replace(person, role=role) for person, role in roles]

    @property
    def has_presider(self) -> bool:
        """Whether somebody who attended is the chair."""
        return any(attendee.role == "chair" and not attendee.is_absent_chair for attendee in self.entries)

    def find(self, person: PersonText, status: AttendanceStatus | None = None) -> int | None:
        """The index of a person's entry, of any status or of one; None if there is none or several could be meant."""
        namesakes = self._by_surname.get(surname(person.name), ())
        indexes = [at for at in namesakes if status in (None, self.entries[at].status)]
        found = find_same(person, [self.entries[at].person for at in indexes])
        return None if found is None else indexes[found]

    def set_entries(self, entries: Sequence[Attendee]) -> None:
        """Replace the entries, without merging any."""
        self.entries = []
        self._by_surname = {}
        for attendee in entries:
            self._append(attendee)

    def _append(self, new: Attendee) -> None:
        self._by_surname.setdefault(surname(new.person.name), []).append(len(self.entries))
        self.entries.append(new)

    def add(self, new: Attendee, *, list_start: int | None = None) -> None:
        """Add a statement, merged with an earlier one about the same person if the two agree.

        Args:
            new: The statement.
            list_start: The number of entries before the list that it is in. A list names nobody twice.
        """
        initials = new.person.name.split()[-1]
        if initials.isupper() and len(initials) <= MAX_INITIALS and (keyed := find_known(initials, self.people)):
            new.person = keyed[0]  # "Cllr Mrs AE joined the meeting"
        at = self.find(new.person)
        if at is None or self._is_namesake(new, at, list_start):
            self._append(new)
            return
        known = self.entries[at]
        if _contradict(known.status, new.status) and not known.starred:
            if self.find(new.person, new.status) is None:
                self._append(new)
            return
        if (known.status, new.status) in _MORE_SPECIFIC or (known.starred and new.status == "apologies"):
            known.status = new.status
        known.role = "chair" if new.role == "chair" and not self.has_presider else known.role or new.role
        known.position = known.position or new.position
        if known.substituting_for is None and new.substituting_for is not None:
            known.substituting_for = new.substituting_for
            known.absent_sources = new.sources

    def _is_namesake(self, new: Attendee, at: int, list_start: int | None) -> bool:
        """Whether two people only share a surname: they are in one list, or are a member and an officer."""
        known = self.entries[at]
        evidence = same_person(new.person, known.person)
        is_same_list = list_start is not None and at >= list_start
        if is_same_list and _have_different_places(new.person, known.person):
            return True
        if is_same_list and evidence != "name":
            return new.person.name != known.person.name or evidence == "surname"
        pairs = ((known, new), (new, known))
        return evidence != "name" and any(
            attendee.status == "officer" and other.person.office for attendee, other in pairs
        )

    def add_substitute(self, person: PersonText, absent: PersonText | None, sources: list[Block]) -> None:
        """Record that a person attended as a substitute, and for whom if that is known."""
        at = self.find(person)
        if at is None:
            status = status_of(person, "present", among_councillors=True)
            self._append(Attendee(person, status, None, person.position, absent, sources))
        elif absent is not None:
            self.entries[at].substituting_for = absent
            self.entries[at].absent_sources = sources


def _have_different_places(a: PersonText, b: PersonText) -> bool:
    """Whether each name has a place of its own in brackets: "J Ash (Quay Ward)" and "J Ash (Mill Ward)"."""
    places, others = ({note for note in person.notes if _PLACE.fullmatch(note)} for person in (a, b))
    return bool(places and others) and places.isdisjoint(others)


def _contradict(a: AttendanceStatus, b: AttendanceStatus) -> bool:
    return (a in _ATTENDING and b in _ABSENT) or (a in _ABSENT and b in _ATTENDING)
