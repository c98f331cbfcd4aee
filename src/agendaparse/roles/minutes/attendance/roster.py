"""The roster: what is said of each person who attended or did not, gathered and merged."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import AttendanceKind
from agendaparse.grammar.known import find_known, find_same
from agendaparse.grammar.people import PersonText, same_person
from agendaparse.grammar.people_titles import names_organisation
from agendaparse.grammar.people_words import POLICE
from agendaparse.grammar.person import COUNCIL_LETTERS
from agendaparse.models import AttendanceStatus

_STATUS: dict[AttendanceKind, AttendanceStatus] = {
    "present": "present", "apologies": "apologies", "also_present": "also_present", "officer": "officer",
    "absent": "absent", "virtual": "virtual", "attending": "also_present", "substitutes": "present",
    "parties": "also_present", "public": "also_present",
}  # fmt: skip
_MENDED = (("apologies", "virtual"), ("absent", "apologies"))  # what is told later says more
_MEMBERLY = regex.compile(
    r"\b(?:cabinet|portfolio|ward|member|councillor|leader\s+of\s+the|mayor|chair(?:man|person)?|sheriff|observer|resident|"
    r"representative|guest|governor|police|trustee|co-?opt\w*|independent\s+person)\b",
    regex.IGNORECASE,
)
_PAID = regex.compile(
    r"\b(?:clerk|officer|director|manager|head\s+of|solicitor|secretary|administrator|assistant|executive|adviser|advisor|engineer|"
    r"accountant|treasurer|planner|analyst|co-?ordinator|counsel|commissioner|surveyor|lawyer|auditor|consultant|minute\s+taker|clerc|"
    r"swyddog|rfo|warden|caretaker|lead)\b",
    regex.IGNORECASE,
)
_CLERK = regex.compile(r"\b(?:clerk|clerc|rfo|financ\w+\s+officer)\b", regex.IGNORECASE)  # no member, whatever the list
_HONORARY = regex.compile(
    r"(?:(?:hon\w*\.?|acting)\s+)?(?:secretary|treasurer)\b.{0,12}", regex.IGNORECASE
)  # members of their body
_ELECTED_OFFICE = regex.compile(r"\b(?:councillor|cabinet\s+member|portfolio\s+holder)\b", regex.IGNORECASE)


@dataclass(slots=True)
class Attendee:
    """What is said of one person so far; `absent_sources` tell whom the person replaced."""

    person: PersonText
    status: AttendanceStatus
    role: str | None = None
    position: str | None = None
    substituting_for: PersonText | None = None
    sources: list[Block] = field(default_factory=list)
    absent_sources: list[Block] = field(default_factory=list)
    starred: bool = False  # what the star says is told below: "Ann Ash*" / "* Apologies were received"


class Roster:
    """Everybody of whom attendance is told, in printed order; one person is one entry where statements agree."""

    def __init__(self) -> None:
        """Start with nobody."""
        self.entries: list[Attendee] = []

    @property
    def people(self) -> list[PersonText]:
        """Everybody named so far, each with the role they had at the meeting."""
        return [
            replace(one.person, role=one.role) if one.role and one.role != one.person.role else one.person
            for one in self.entries
        ]

    def add(self, entry: Attendee, *, list_begins: int | None = None) -> None:
        """Add what is said, merged with what was said of the same person before where the two agree.

        Args:
            entry: What is said.
            list_begins: How many people were known before the list it stands in, which names nobody twice.
        """
        letters = entry.person.name.split()[-1]
        if letters.isupper() and (keyed := find_known(letters, self.people)):  # "Cllr Mrs AE joined the meeting"
            entry.person = keyed[0]
        at = find_same(entry.person, self.people)
        if at is None or self._is_namesake(entry, at, list_begins):
            self.entries.append(entry)
            return
        known = self.entries[at]
        if _contradict(known.status, entry.status) and not known.starred:
            if not any(
                e.status == entry.status and find_same(entry.person, [e.person]) is not None for e in self.entries
            ):
                self.entries.append(entry)
            return
        if (known.status, entry.status) in _MENDED or (known.starred and entry.status == "apologies"):
            known.status = entry.status
        known.role = known.role or entry.role
        known.position = known.position or entry.position
        if known.substituting_for is None and entry.substituting_for is not None:
            known.substituting_for, known.absent_sources = entry.substituting_for, entry.sources

    def _is_namesake(self, entry: Attendee, at: int, list_begins: int | None) -> bool:
        """Whether a surname is all that two share: two of one list ("Cllr Bell, Al Bell"), a Member and an officer."""
        known = self.entries[at]
        if same_person(entry.person, known.person) != "surname":
            return False
        if list_begins is not None and at >= list_begins:
            return True
        return any(one.status == "officer" and other.person.office for one, other in ((known, entry), (entry, known)))

    def substitute(self, person: PersonText, absent: PersonText, sources: list[Block]) -> None:
        """Say that a person stood in for another."""
        at = find_same(person, self.people)
        if at is None:
            self.entries.append(Attendee(person, "present", None, None, absent, sources))
        else:
            known = self.entries[at]
            known.substituting_for, known.absent_sources = absent, sources


def is_paid(person: PersonText) -> bool:
    """Whether a person's post is a paid one: "Head of Parks", and not "Cabinet Member for Parks"."""
    position = person.position or ""
    return _PAID.search(position) is not None and _MEMBERLY.search(position) is None


def status_of(person: PersonText, kind: AttendanceKind, councillors: bool) -> AttendanceStatus:
    """The status a label gives, mended by what the person is: a clerk listed as present is an officer."""
    position = person.position or ""
    paid = is_paid(person)
    if kind == "officer":
        if person.office or (position and not paid and _ELECTED_OFFICE.search(position)):
            return "also_present"
        of_others = _is_of_others(person) or (not paid and names_organisation(position))
        return "also_present" if of_others else "officer"
    if kind in ("also_present", "attending") and paid and not person.office and not _is_of_others(person):
        return "officer"
    if kind == "present" and councillors and not person.office and any(map(COUNCIL_LETTERS.fullmatch, person.notes)):
        return "also_present"  # "Councillors Ash and Elm" / "A Fir, HDC"
    clerk = _CLERK.search(position) is not None
    if (
        kind == "present"
        and paid
        and not person.office
        and (clerk or (councillors and not _HONORARY.fullmatch(position)))
    ):
        return "officer"
    return _STATUS[kind]


def _is_of_others(person: PersonText) -> bool:
    """Whether a person in attendance is of an organisation that has no officers: of none of the councils."""
    if (person.honorific or "").split(" ")[0].lower().rstrip(".") in POLICE:
        return True
    told = (*person.notes, *(part.partition(" – ")[0].strip() for part in (person.position or "").split(",")[1:]))
    return any(names_organisation(note) and "council" not in note.lower() for note in told)


def _contradict(a: AttendanceStatus, b: AttendanceStatus) -> bool:
    here = {"present", "also_present", "officer"}
    away = {"apologies", "absent"}
    return (a in here and b in away) or (a in away and b in here)
