"""The membership: who sits on the body that meets, as its front sheet or forward plan prints it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.contact_labels import names_contact
from agendaparse.grammar.contacts import find_emails, find_telephones
from agendaparse.grammar.membership_words import (
    COUNCILLOR,
    OF_ONE,
    Listed,
    office_in,
    party_head,
    read_section,
    second_language,
)
from agendaparse.grammar.people import PersonText, opens_with_person, parse_people
from agendaparse.grammar.people_words import CHAIR
from agendaparse.grammar.text import fold
from agendaparse.roles.front.lines import is_ahead, name_block
from agendaparse.roles.front.member_lines import lines_listed, lines_under

if TYPE_CHECKING:
    from agendaparse.models.meeting import MemberRole

COVERED = 0.6  # share of a line's letters that belongs to people where it is a list of them
LEAST = 2  # members under a heading that announces them
ENOUGH = 3  # members that show a list which no heading announces
LONGEST = 14  # words of a stray line that does not end a list

_HEADING = regex.compile(
    r"(?:(?:current\s+|committee\s+|panel\s+|board\s+|cabinet\s+)?membership(?:\s+of\s+(?:the\s+)?[^:]{3,90})?"
    r"|(?:committee|panel|board|cabinet|council|voting)\s+members"
    r"|members(?:\s+of\s+(?:the\s+)?(?:committee|panel|board|cabinet|council|sub-committee|\p{Lu}[^:]{3,80}))?"
    r"|members\s*\(\d+\)|to\s*:?\s*(?:(?:the\s+)?(?:all\s+)?(?:members\b[^:]{0,90}|councillors(?=[^\p{L}]*$|\s+(?:of|on)\b)[^:]{0,90}))?"
    r"|the\s+(?:attendance|presence)\s+of\s+the\s+following\b[^:]{0,90}|(?:the\s+)?(?:committee|panel|board|council)\s+(?:comprises|consists\s+of)"
    r"|aelodaeth|aelodau|councillors)"
    r"\s*(?:\((?:quorum\W+)?\d+\)\s*)?(?P<colon>[:\-–]*)\s*(?:\(quorum\W+\d+\)\s*)?",
    regex.IGNORECASE,
)
_OF_NAMES = regex.compile(r"\b(?:member(?:s|ship)|aelod\p{L}+|comprises|consists|following)\b", regex.IGNORECASE)
_CO_OPTED = regex.compile(
    r"\b(?:co-?\s?opt|(?:church|diocesan|parent\s+governor|parent|independent|lay)\s+(?:representative|member|person)\b)",
    regex.IGNORECASE,
)
_ADVISES = regex.compile(r"\b(?:advis[eo]r|observer|officer|clerk|secretary)\b", regex.IGNORECASE)
_BRACKETS = regex.compile(r"\([^()]{0,80}(?:\)|$)")
_MARKS = regex.compile(rf"\b(?:vice|deputy|{CHAIR}|members?|and|cllrs?|councillors?|the)\b", regex.IGNORECASE)
_NO_MEMBERS = regex.compile(
    r"\b(?:quorum|despatch|agenda|contact|apolog|telephone|e-?mail|meeting|vacanc)", regex.IGNORECASE
)


@dataclass(slots=True)
class Stretch:
    """Lines of a list that share a section and a party; those who advise are listed and are no members.

    Attributes:
        role: What those of its section are.
        party: The party whose name stands over them.
        office: The office that all of them bear ("Councillors:").
        listed: Whether a heading says that names follow: then a bare one is a person.
        told: Its lines.
    """

    role: Listed
    party: str | None = None
    office: str | None = None
    listed: bool = False
    told: list[Block] = field(default_factory=list)

    @property
    def people(self) -> list[tuple[PersonText, Block]]:
        """Its members in printed order, each with the line that names them."""
        text = "\n".join(one.text for one in self.told)
        return [
            (replace(one, office=one.office or (self.office if one.honorific is None else None)), line)
            for one in (parse_people(text, listed=True) if self.role != "advising" else ())
            for line in [self.told[text.count("\n", 0, one.start)]]
            if (one.office is not None or not _ADVISES.search(one.position or ""))
            and (one.substituting_for is None or self.role != "member")
        ]

    def names(self, text: str) -> bool:
        """Tell whether people, their marks and the words between them make up most of a line, as of those above it."""
        ends = [opens_with_person(one.text) for one in (*self.told[:1], *self.told[-1:])]
        bare = not all(ends) if ends else bool(self.listed or self.office or self.party)
        text = text.partition("\t")[0]
        people = parse_people(text, listed=bare or self.role in ("co_opted", "substitute"))
        rest = text
        for person in reversed(people):
            rest = rest[: person.start] + " " + rest[person.end :]
        rest = _MARKS.sub(" ", _BRACKETS.sub(" ", rest))
        return bool(people) and sum(map(str.isalpha, rest)) <= (1 - COVERED) * sum(map(str.isalpha, text))


class ListedMember(NamedTuple):
    """One member and the line that names them."""

    person: PersonText
    role: MemberRole
    party: str | None
    line: Block


def find_members(lines: Sequence[Block]) -> list[ListedMember]:
    """Find the membership among the lines of a front sheet or a forward plan."""
    return list(_members(_announced(lines) or _unannounced(lines)))


def _announced(lines: Sequence[Block]) -> list[Stretch]:
    """The list under a heading such as "Membership:" or behind "To: Councillors ..."."""
    for at, line in enumerate(lines):
        head = _HEADING.match(line.text) or _HEADING.match(second_language(line.text))
        if head is None or not head.group().strip():
            continue
        rest = head.string[head.end() :].strip()
        if rest and not (head["colon"] or head.group().rstrip().endswith((":", "comprises", "of"))):
            continue
        rest = "" if COUNCILLOR.fullmatch(rest.strip(" :")) else rest  # "Members of the Committee - Councillors"
        below = [one for one in lines_under(line, lines[at + 1 :], lines) if is_ahead(one) == is_ahead(line)]
        if any(line.stands_before(one) or line.seat.beside(one.seat) for one in below):
            below.insert(0, replace(line, text="Members:"))  # the first of several columns
        if rest:
            below.insert(0, replace(line, text=rest))
        office = office_in(line.text[: len(line.text) - len(rest)])
        listed = _OF_NAMES.search(head.group()) is not None and not head.group().lower().startswith("to")
        stretches = _stretches(lines_listed(below), Stretch("member", office=office, listed=listed))
        if sum(len(one.people) for one in stretches) >= LEAST:
            return stretches
    return []


def _unannounced(lines: Sequence[Block]) -> list[Stretch]:
    """A list that no heading announces: councillors one under the other, in a table, or in one paragraph."""
    told = lines_listed(lines)
    for at, one in enumerate(told):
        section = read_section(one.text)
        named = opens_with_person(one.text) or (section is not None and section[0] in OF_ONE)  # "Chairman: Cllr Ash"
        if party_head(one.text) is not None or (named and COUNCILLOR.search(one.text)):
            stretches = _stretches(told[at:], Stretch("member"), strays=0)
            if sum(len(one.people) for one in stretches) >= ENOUGH:
                return stretches
    return []


def _stretches(told: Sequence[Block], first: Stretch, *, strays: int = 1) -> list[Stretch]:
    """A list from its beginning: lines of people, with the marks of sections and parties between them.

    Args:
        told: The lines.
        first: What is known of the first ones.
        strays: How many other lines in a row ("Vacancy", "(12)") do not end it.
    """
    found = [first]
    missed = 0
    for one in told:
        missed += 1
        name = one.text.partition("\t")[0]
        if names_contact(name) or find_telephones(name) or find_emails(name):
            continue  # whom to ask, and no member
        rest = _opens_stretch(found, one.text)
        if rest is None and found[-1].names(one.text):
            rest = one.text
        if rest is not None:
            missed = 0
        elif _NO_MEMBERS.search(one.text) or len(one.text.split()) > LONGEST or missed > strays:
            break
        if rest:
            if found[-1].role in OF_ONE and found[-1].told:
                found.append(Stretch("member", found[-1].party, found[-1].office))
            found[-1].told.append(replace(one, text=rest))
    return [stretch for stretch in found if stretch.told]


def _opens_stretch(found: list[Stretch], text: str) -> str | None:
    """Take in the mark of a section or a party that a line opens with; gives what stands behind it, or None."""
    if (section := read_section(text)) is not None:
        role, words, rest = section
        office = office_in(words)
        found.append(Stretch(role, None, office or (found[-1].office if not found[-1].told else None)))
        return text if office and rest else rest  # "Councillors: Ash, Elm and Fir"
    if (party := party_head(text)) is not None:
        found.append(Stretch(found[-1].role, party[0], found[-1].office))
        return party[1]
    return None


def _members(stretches: Sequence[Stretch]) -> Iterator[ListedMember]:
    seen: set[tuple[str, str]] = set()
    for stretch, person, line in ((one, *told) for one in stretches for told in one.people):
        role = _role(person, stretch)
        key = (fold(person.name), role)
        if key in seen:
            continue
        seen.add(key)
        name_block(line, "member")
        yield ListedMember(person, role, person.party or stretch.party, line)


def _role(person: PersonText, stretch: Stretch) -> MemberRole:
    if person.role in ("chair", "vice_chair", "substitute", "co_opted", "ex_officio"):
        return person.role  # type: ignore[return-value]
    assert stretch.role != "advising"  # nobody is read in a list of those who advise
    told = (*person.notes, person.position or "")
    if stretch.role == "member" and any(map(_CO_OPTED.search, told)):
        return "co_opted"
    return stretch.role
