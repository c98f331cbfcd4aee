"""Lists of people under the labels of attendance ("PRESENT:", "Apologies"), read into the roster.

A list goes on while names follow; a label that is none of attendance ends it, for nobody is given a status that the
page does not give. Sentences between the lists are read as such.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import AttendanceKind
from agendaparse.grammar.people import parse_people
from agendaparse.grammar.people_listed import people_listed
from agendaparse.roles.minutes.attendance.rolls import OFFICE_LABEL
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster, is_paid, status_of
from agendaparse.roles.minutes.attendance.sentences import NONE, TELLS, take_sentences, take_stand_in
from agendaparse.roles.minutes.attendance.statements import (
    HEADING,
    LEAST,
    is_surname_alone,
    is_unknown_label,
    names_beside,
    names_councillors,
    tell_attendance,
)
from agendaparse.roles.minutes.passages import NAMES

OFFICED = 3  # one of so many at least bears an office where that tells the members
HERE: regex.Pattern[str] = regex.compile(r"present|attend|sederunt|presennol|chair", regex.IGNORECASE)
"""Words of a label that says who was there."""
_CHAIR_LABEL = regex.compile(
    r"(?:in\s+the\s+chair|yn\s+y\s+gadair|presid|(?P<vice>vice[\s-]*|is[\s-]*)?(?:chair|conven[eo]r|cadeirydd))",
    regex.IGNORECASE,
)
_OF_ONE = regex.compile(r"\bclerk\b|\btake[rn]\b", regex.IGNORECASE)
_OTHER_MEMBERS = regex.compile(r"other\s+(?:members|councillors)", regex.IGNORECASE)
_MEMBERS = regex.compile(r"\bmembers\b", regex.IGNORECASE)
_OPEN_END = regex.compile(r"(?:[,;&]|\band)\s*$")
_OPEN_TEXT = regex.compile(r"(?:[,;&:]|\band)\s*$")


@dataclass(slots=True)
class _List:
    """The names under one label."""

    kind: AttendanceKind
    role: str | None = None
    office: str | None = None
    members: bool = False
    parted: bool = False  # by headings of its own
    paused: bool = False  # by a sentence
    parts: list[str] = field(default_factory=list)
    passages: list[Block] = field(default_factory=list)

    def add(self, text: str, passage: Block) -> None:
        """Take in a passage with names."""
        self.parts.append(text)
        self.passages.append(passage)

    @property
    def open(self) -> bool:
        """Whether the list breaks off in the middle: "... Rob Bryher,"."""
        return bool(self.parts) and _OPEN_END.search(self.parts[-1]) is not None

    @property
    def text(self) -> str:
        """The names in one text, a line for each passage."""
        text = f"{self.office}:" if self.office else ""
        for part in self.parts:
            text += (" " if _OPEN_TEXT.search(text) else "\n" if text else "") + part
        return text


class ListReader:
    """Reads the lists of a stretch of passages, and the sentences between them."""

    def __init__(self, roster: Roster) -> None:
        """Begin without a list."""
        self._roster = roster
        self._list: _List | None = None
        self._above: Block | None = None
        self._present_follows = False

    def read(self, passages: Sequence[Block], kind: AttendanceKind | None = None) -> None:
        """Read a stretch.

        Args:
            passages: Those before the first item, or of an item.
            kind: What the names before the first label are, where a heading tells it.
        """
        self._list = _List(kind) if kind is not None else None
        statements = tell_attendance(passages)
        self._present_follows = any(label is not None and label[0] == "present" for _, label in statements)
        for passage, label in statements:
            if label is not None and self._stands_aside(passage, label[1]):
                above = self._list
                self._pause()  # in printed order
                self._list = None
                self._begin(passage, *label)
                self._close()
                self._list = above
            elif label is not None:
                self._begin(passage, *label)
            elif not self._ends_at(passage):
                self._go_on(passage)
            self._above = passage
        self._close()

    def _stands_aside(self, passage: Block, begin: int) -> bool:
        """Whether a label with its names stands beside a list or in it, which goes on below: "Clerk: Ann Ash"."""
        if self._list is None or not passage.text[begin:].strip():
            return False
        beside = passage.seat.aside and (self._list.parts or not OFFICE_LABEL.match(passage.text))
        return bool(beside) or (self._list.kind == "present" and _OF_ONE.search(passage.text[:begin]) is not None)

    def _begin(self, passage: Block, kind: AttendanceKind, begin: int) -> None:
        """Begin the list of a label."""
        above, printed = self._list, passage.text[:begin]
        self._close()
        headed = above is not None and above.kind != "attending" and not above.parts
        if above is not None and headed and kind == "present" and not HERE.search(printed):
            kind = above.kind  # "Apologies" / "Councillors: Ash and Elm"
        elif self._presided() and _OTHER_MEMBERS.match(passage.text):
            kind = "present"  # besides who presided
        chair = _CHAIR_LABEL.match(printed)
        role = None if chair is None else "vice_chair" if chair["vice"] else "chair"
        office = OFFICE_LABEL.match(printed)
        self._list = _List(kind, role, office.group() if office else None, _MEMBERS.search(printed) is not None)
        names = passage.text[begin:].strip()
        if names:
            self._list.add(names, passage)
            if role is not None:
                self._close()

    def _ends_at(self, passage: Block) -> bool:
        """Whether a label of another kind ends the list: whoever stands below it has another status, or none."""
        if self._list is None or not is_unknown_label(passage.text):
            return False
        if self._list.parts and not self._list.parted:
            self._close()
            return True
        self._list.parted = True  # "Present:" / "Hazelmoor: Mr Ash": the list itself is headed by places
        return False

    def _go_on(self, passage: Block) -> None:
        """More of the list, a sentence, or neither."""
        if NONE.match(passage.text):  # "None." under "Apologies"
            self._close()
            return
        listed = passage.is_a(NAMES)
        if self._list is None:
            if listed and self._is_unlabelled(passage):
                self._list = _List("present")
                self._list.add(passage.text, passage)
                return
        elif not listed and names_beside(passage):  # "Academies", beside those who sit for them
            return
        begins = self._list is not None and self._list.kind == "present" and not self._list.parts
        substitutes = self._list is not None and self._list.kind == "substitutes"  # with whom they stand in for
        if TELLS.search(passage.text) and not (
            listed and (begins or substitutes)
        ):  # "The Mayor, Cllr Ash, in the Chair"
            self._pause()  # in printed order: who is listed above comes first
            if take_sentences(passage, self._roster):
                if self._list is not None:
                    self._list.paused = True
                return
        if self._list is None or (self._list.kind == "public" and not listed):
            return
        if self._list.paused and not self._list.parts and (passage.may_be(HEADING) or _is_bare(passage.text)):
            # a heading that names somebody
            self._close()
            return
        parts = bool(self._list.parts)
        if (
            listed
            or self._list.open
            or (passage.seat.aside and (not parts or self._list.passages[-1] is self._above))
            or (parts and self._list.office and len(passage.text) < 80 and not passage.may_be(HEADING))
            or (not parts and is_surname_alone(passage.text))
        ):
            self._list.add(passage.text, passage)
        elif parts and passage.may_be(HEADING) and not parse_people(passage.text):
            self._close()

    def _is_unlabelled(self, passage: Block) -> bool:
        """Whether the Members stand under the title of the minutes, and no label tells that they were there."""
        return (not self._roster.entries or self._presided()) and names_councillors(passage.text)

    def _presided(self) -> bool:
        """Whether nothing was told so far but who was in the chair."""
        return bool(self._roster.entries) and all(entry.role is not None for entry in self._roster.entries)

    def _anybody_present(self) -> bool:
        return any(entry.status == "present" for entry in self._roster.entries)

    def _pause(self) -> None:
        """Read the names so far; the list may go on behind a sentence."""
        if self._list is not None and self._list.parts:
            one = self._list
            self.take(one.text, one.kind, one.passages, role=one.role, members=one.members)
            one.parts, one.passages = [], []

    def _close(self) -> None:
        self._pause()
        self._list = None

    def take(
        self,
        text: str,
        kind: AttendanceKind,
        passages: Sequence[Block],
        *,
        role: str | None = None,
        members: bool = False,
    ) -> None:
        """Take in the people of one list.

        Args:
            text: Their names.
            kind: What its label says.
            passages: Where they stand.
            role: The role of the first, where the label tells it.
            members: Whether the label says that all are members.
        """
        people = people_listed(text)
        if len(people) == 1 and kind == "officer" and people[0].position is None:
            label = regex.match(r"(?:the\s+)?(?P<title>[\p{L} ]*clerk|clerc)\b", passages[0].text, regex.I)
            if label:
                people = [replace(people[0], position=" ".join(label["title"].split()))]
        councillors = sum(person.office is not None for person in people)
        if kind == "attending":
            paid = sum(map(is_paid, people))
            alone = not self._present_follows and paid < len(people)
            if not self._anybody_present() and (councillors >= LEAST or alone):
                kind = "present"  # no other list says who was
            elif 2 * paid >= len(people) - councillors:
                kind = "officer"
        above = len(self._roster.entries)
        by_office = OFFICED * councillors >= len(people) > 0  # where few bear one, they are the guests
        members_end = False
        for index, person in enumerate(people):
            status = status_of(person, kind, by_office and not members)
            if by_office and status == "officer" and all(one.office for one in people[:index]):
                members_end = True
            elif members_end and status == "present" and not (person.office or person.position or person.role):
                status = "also_present"  # named behind the Members and their clerk
            if status == "absent" and any(note.lower().startswith("apolog") for note in person.notes):
                status = "apologies"
            own = person.role if person.role in ("chair", "vice_chair") else None
            if own and person.position and kind in ("officer", "also_present"):
                own = None
            sources = [s for p in passages if person.raw in p.text for s in p.sources]
            sources = sources or [s for p in passages for s in p.sources]
            if kind == "apologies":
                take_stand_in(person, self._roster, sources)
            own = own or (role if index == 0 else None)
            starred = any(p.text.endswith("*") and person.raw in p.text for p in passages)
            entry = Attendee(person, status, own, person.position, person.substituting_for, sources, starred=starred)
            self._roster.add(entry, list_begins=above)


def _is_bare(text: str) -> bool:
    """Whether a text is one name that nothing shows to be more of a list: no office, title or post."""
    people = people_listed(text)
    return len(people) == 1 and not (people[0].office or people[0].honorific or people[0].position or people[0].role)
