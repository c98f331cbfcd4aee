"""Who chaired a meeting whose attendance list does not say so."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.attendees import people_listed
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import find_people
from agendaparse.grammar.names.person import OFFICE
from agendaparse.grammar.names.titles import CIVIC_STYLE
from agendaparse.grammar.names.words import CHAIR
from agendaparse.roles.minutes.attendance.elections import Election
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster

_WHO = r"(?P<who>[^,.;:()]{3,40}?)"
_OPENED_MEETING = regex.compile(
    rf"""(?ix) (?: (?<!vice[\s-]) \b {CHAIR} [\s,(:]+ {_WHO}                   # "The Chair, Cllr Ash, welcomed all"
               | {_WHO} \s* [,(] \s* (?:as\s+)? (?:the\s+)? {CHAIR}           # "Cllr Ash, as Chair, opened"
                 (?:\s+of\s+the\s+(?:council|committee|meeting))?
    ) [,)]? \s+ (?:then\s+)? (?:\p{{Ll}}{{3,}}ed|spoke|began|said|gave|took) \b
    | \b (?={OFFICE}) (?P<who>[^,;:()]{{3,40}}?) \s+ called \s+ the \s+ (?:\w+\s+){{0,2}} meeting \s+ to \s+ order
    | \b called \s+ to \s+ order \b [^;]{{0,30}}? \b by \s+ (?={OFFICE}) (?P<who>[^,;:()]{{3,30}})"""
)
_MENTIONS_CHAIR = regex.compile(rf"{CHAIR}|to\s+order", regex.IGNORECASE)
_MAYOR = regex.compile(
    rf"""(?ix) (?:{CIVIC_STYLE}\s+|the\s+)?
    (?:(?:town|lord|city|civic|madam|mr)\s+)? (?:mayor|provost) (?:\s+of\s.*)?"""
)
_COUNCIL_CHAIR = regex.compile(rf"(?:the\s+)?(?:speaker|president|{CHAIR}\s+of\s+(?:the\s+)?council)", regex.IGNORECASE)
_CHAIR_LABEL = regex.compile(rf"(?:in\s+the\s+)?{CHAIR}\s*[:.-]*", regex.IGNORECASE)
_COMMITTEE = regex.compile(r"(?:committee|panel|board|cabinet|executive|working|forum)(?!\s+room)", regex.IGNORECASE)


def apply_elections(elections: Iterable[Election], roster: Roster) -> None:
    """Give the chair and vice-chair to the people elected in the meeting, unless the list gave them to somebody."""
    for election in elections:
        if any(entry.role == election.role for entry in roster.entries):
            continue
        at = roster.find(election.person)
        if at is not None and roster.entries[at].status in ("present", "virtual"):
            roster.entries[at].role = "chair" if roster.entries[at].role == "chair" else election.role


def apply_chair_from_welcome(blocks: Iterable[Block], roster: Roster) -> None:
    """Take the chair from a sentence such as "The Chairman, Cllr Ash, welcomed everybody"."""
    if _has_chair(roster):
        return
    for block in blocks:
        match = _OPENED_MEETING.search(block.text) if _MENTIONS_CHAIR.search(block.text) else None
        people = find_known(match["who"], roster.people, find_people(match["who"])) if match is not None else []
        if len(people) != 1:
            continue
        at = roster.find(people[0])
        if at is None and roster.entries:  # the list names those present besides the chair
            roster.put_first(Attendee(people[0], "present", "chair", sources=list(block.sources)))
            return
        if at is not None and roster.entries[at].status == "present":
            roster.entries[at].role = "chair"
            return


def apply_chair_label(blocks: Sequence[Block], roster: Roster) -> None:
    """Take the chair from a label that is printed apart from the lists, above an attendee: "Chair" / "Cllr Ash"."""
    for label, below in pairwise(() if _has_chair(roster) else blocks):
        people = people_listed(below.text) if _CHAIR_LABEL.fullmatch(label.text) else []
        is_name_alone = len(people) == 1 and people[0].raw.rstrip(".") == below.text.rstrip(".")
        at = roster.find(people[0]) if is_name_alone else None
        if at is not None and roster.entries[at].status == "present":
            roster.entries[at].role = "chair"
            return


def apply_civic_office(title: Sequence[Block], roster: Roster) -> None:
    """At a meeting of the full council, take the mayor or speaker who is listed first as the chair.

    Args:
        title: The blocks above the attendance list.
        roster: The people.
    """
    if not roster.entries or _has_chair(roster) or _COMMITTEE.search(" ".join(one.text for one in title)):
        return
    first = roster.entries[0]
    offices = (first.position or "", first.person.office or "", *first.person.notes)
    if first.status == "present" and any(_MAYOR.fullmatch(one) or _COUNCIL_CHAIR.fullmatch(one) for one in offices):
        first.role = "chair"


def _has_chair(roster: Roster) -> bool:
    return any(entry.role == "chair" for entry in roster.entries)
