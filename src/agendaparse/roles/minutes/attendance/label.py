"""Attendance: who was present, who sent apologies, who stood in for whom, officers and others.

It is read from the blocks before the first item, and from the item in which apologies are told. One person is one
entry where the statements agree; contradictory ones (present and apologies) stay two.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import (
    AttendanceKind,
    attendance_label,
    label_before_names,
    split_at_labels,
)
from agendaparse.grammar.decisions import sentence_end
from agendaparse.grammar.known import find_known, find_same
from agendaparse.grammar.minutes_words import APOLOGIES_TITLE
from agendaparse.grammar.people import find_people
from agendaparse.grammar.people_listed import surname
from agendaparse.grammar.people_words import CHAIR
from agendaparse.roles.minutes.attendance.elections import Election, elections_in
from agendaparse.roles.minutes.attendance.lists import ListReader
from agendaparse.roles.minutes.attendance.rolls import roll_of
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster, status_of
from agendaparse.roles.minutes.attendance.sentences import take_sentences

if TYPE_CHECKING:
    from agendaparse.roles.minutes.outline import Heading, Outline

_AWAY = regex.compile(r"apolog|ymddiheur|absence", regex.IGNORECASE)
_ATTENDED = regex.compile(r"\bpresent\b|\battend(?:ance|ing|ees)\b|sederunt|[pb]resennol|roll\s+call", regex.IGNORECASE)
_TITLE = regex.compile(r"\bminutes\b|\bcofnodion\b", regex.IGNORECASE)
_OPENING = regex.compile(r"procedur|preliminar|introduct|welcome|housekeeping|opening|chair", regex.IGNORECASE)
_TOLD = regex.compile(r"\bapologies\b.{0,60}\bfrom\b|\b(?:substitut(?:e|ing)|deputising)\s+for\b", regex.IGNORECASE)
_THEY_WERE = regex.compile(r"(?=(?-i:\p{Ll}))|(?:this|these|they)\s+(?=(?:was|were|had)\b)", regex.IGNORECASE)
FIRST = 3  # items without a title that may tell who was there
TITLE = 4  # passages in which the body that met is named
_SPOKE = r"(?:then\s+)?(?:\p{Ll}{3,}ed|spoke|began|said|gave|took)\b"
_OPENED = regex.compile(  # "Cllr Ash, as Chairman of the Council, welcomed everybody"
    rf"(?:(?<!vice[\s-])\b{CHAIR}[\s,(:]+(?P<who>[^,.;:()]{{3,40}}?)|"
    rf"(?P<who>[^,.;:()]{{3,40}}?)\s*[,(]\s*(?:as\s+)?(?:the\s+)?{CHAIR}(?:\s+of\s+the\s+(?:council|committee|meeting))?)[,)]?\s+{_SPOKE}",
    regex.IGNORECASE,
)
_CAME = regex.compile(
    r"(?P<who>[^.;:]{5,80}?)\s+(?:then\s+)?(?P<joined>joined\s+the\s+meeting)\b"
    r"|\bwelcomed\s+(?P<who>(?-i:\p{Lu})[^.;:]{5,120})",
    regex.IGNORECASE,
)
_MAYOR = regex.compile(
    r"(?:(?:his|her)\s+worship\s+|right\s+\p{L}+\s+)?(?:the\s+)?(?:(?:town|lord|city)\s+)?(?:mayor|provost)",
    regex.IGNORECASE,
)
_COMMITTEE = regex.compile(r"committee|panel|board|cabinet|executive|working|forum", regex.IGNORECASE)


def label_attendance(outline: Outline) -> Roster:
    """Find everybody whose attendance or absence the minutes record."""
    return _Reader().read(outline)


class _Reader:
    """Collects what minutes say of who attended."""

    def __init__(self) -> None:
        """Start with nobody."""
        self._roster = Roster()
        self._lists = ListReader(self._roster)
        self._elected: list[Election] = []

    def read(self, outline: Outline) -> Roster:
        """Read the blocks before the first item, then what items say of attendance."""
        self._lists.read(_below_letterhead(outline.preamble))
        for index, heading in enumerate(outline.items):
            title = heading.title or ""
            opening = _OPENING.search(title) is not None if title else index < FIRST  # "Procedural business"
            body = _with_run_in(heading)
            if opening:
                body = [replace(part, text=part.text.lstrip("*")) for one in body for part in _before_lists(one)]
            if len(title) < 120 and (APOLOGIES_TITLE.search(title) or any(map(_opens_list, heading.sources))):
                self._read_item(heading)
            elif opening and any(map(_opens_list, body)):
                self._lists.read(body)
            elif opening:
                for passage in filter(lambda one: _TOLD.search(one.text), heading.body):
                    take_sentences(passage, self._roster)
            self._take_guests(heading.body, opening=opening)
            self._elected.extend(elections_in(heading, self._roster.people))
        self._chair_by_election()
        self._chair_by_opening(outline)
        self._chair_by_office(outline)
        return self._roster

    def _read_item(self, heading: Heading) -> None:
        """An item on apologies or attendance: a bare list of names, lists under labels, sentences."""
        title = heading.title or ""
        away, here = _AWAY.search(title) is not None, _ATTENDED.search(title) is not None
        if not away and regex.search(r"reserve|substitut|eilydd", title, regex.I):
            for passage in roll_of(heading.body):  # who stood in for whom: names alone do not tell it
                take_sentences(passage, self._roster)
            return
        kind: AttendanceKind | None = None if away == here else "apologies" if away else "present"
        body = list(heading.body)
        if away and body and (told := _THEY_WERE.match(body[0].text)):  # "Apologies" / "were received from: Mr Ash"
            body[0] = replace(body[0], text=f"Apologies {body[0].text[told.end() :]}")
        self._lists.read(body, kind)

    def _take_guests(self, body: list[Block], *, opening: bool) -> None:
        """Who joined the meeting or was welcomed to it, and stands in no list: "PC Ash joined the meeting"."""
        told = (one for one in body if "joined" in one.text or (opening and "welcomed" in one.text))
        for passage in told:
            for match in _CAME.finditer(passage.text):
                if match["joined"] is None and not opening:
                    continue
                names = {surname(one.name) for one in self._roster.people}
                for person in find_people(match["who"]):
                    if surname(person.name) not in names and (person.office is None or match["joined"] is None):
                        status = status_of(person, "also_present", councillors=True)
                        self._roster.add(Attendee(person, status, None, person.position, sources=list(passage.sources)))

    def _chair_by_election(self) -> None:
        for election in self._elected:
            if any(entry.role == election.role for entry in self._roster.entries):
                continue
            at = find_same(election.person, self._roster.people)
            if at is not None and self._roster.entries[at].status in ("present", "virtual"):
                self._roster.entries[at].role = election.role

    def _chair_by_opening(self, outline: Outline) -> None:
        """Take "The Chairman, Cllr Ash, welcomed everybody" where no list tells who was in the chair."""
        if any(entry.role == "chair" for entry in self._roster.entries):
            return
        opening = [passage for heading in outline.items[:FIRST] for passage in (*heading.sources, *heading.body)]
        for passage in (*outline.preamble, *opening):
            match = _OPENED.search(passage.text)
            people = (
                find_known(match["who"], self._roster.people, find_people(match["who"])) if match is not None else []
            )
            at = find_same(people[0], self._roster.people) if len(people) == 1 else None
            if (
                at is None and len(people) == 1 and self._roster.people
            ):  # "Those in attendance were", besides the Chairman
                self._roster.entries.insert(0, Attendee(people[0], "present", "chair", sources=list(passage.sources)))
                return
            if at is not None and self._roster.entries[at].status == "present":
                self._roster.entries[at].role = "chair"
                return

    def _chair_by_office(self, outline: Outline) -> None:
        """The Mayor, named first at a meeting of the whole council where nobody else is called chair, presides."""
        entries = self._roster.entries
        if not entries or any(entry.role == "chair" for entry in entries) or entries[0].status != "present":
            return
        title = " ".join(passage.text for passage in outline.preamble[:TITLE])
        if _MAYOR.fullmatch(entries[0].position or "") and not _COMMITTEE.search(title):
            entries[0].role = "chair"


def _below_letterhead(preamble: list[Block]) -> list[Block]:
    """What stands under the title of minutes; who is named above it, as clerk or chairman, attends nothing by that."""
    title = next((at for at, passage in enumerate(preamble) if _TITLE.search(passage.text)), 0)
    above = any(_AWAY.search(passage.text) or _ATTENDED.search(passage.text) for passage in preamble[:title])
    return preamble if above else preamble[title:]


def _opens_list(passage: Block) -> bool:
    """Whether a passage begins with the label of a list: "Present:", "Apologies received from Ann Ash"."""
    label = attendance_label(passage.text) or label_before_names(passage.text)
    return label is not None and label[0] in ("present", "apologies", "attending")


def _before_lists(passage: Block) -> Iterator[Block]:
    """A passage cut before the sentence that lists people: "... welcomed all. Those in attendance were Cllrs ..."."""
    end = sentence_end(passage.text)
    while end < len(passage.text):
        if label_before_names(passage.text[end:].lstrip()) is not None:
            yield replace(passage, text=passage.text[:end])
            passage = replace(passage, text=passage.text[end:].lstrip())
            end = 0
        end = sentence_end(passage.text, end + 1)
    yield passage


def _with_run_in(heading: Heading) -> list[Block]:
    """The body of an item with a list that runs into its title: "Welcome Members present were: Ann Ash"."""
    told = split_at_labels(heading.title or "")[1:]
    sources = sources_of(heading.sources)
    return [*(Block(text=text, sources=sources) for text in told), *heading.body]
