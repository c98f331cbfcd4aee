"""Entity resolution for people: decide which printed names are one person, and record the evidence.

A spelling is a name as one council prints it. Two spellings are merged only within a council, if the names agree
(`grammar.names.parse.same_person`), nothing contradicts it and no third person matches as well. Ambiguous spellings
stay separate and are reported.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Final

import pyarrow.compute as pc

from agendaparse.archive.names import person_key
from agendaparse.archive.query.citations import Citation, file_names, from_row
from agendaparse.archive.query.results import NotebookDisplay, ResultList
from agendaparse.archive.query.tables import Tables
from agendaparse.errors import UsageError
from agendaparse.grammar.names.parse import parse_person, same_person
from agendaparse.grammar.text import fold

TERM: Final = dt.timedelta(days=4 * 366)
"""A term of office. After a longer gap, a name without a given name may belong to someone else."""

_COUNCILLOR_ROLES: Final = frozenset(
    "member chair vice_chair present apologies absent virtual substituted proposer seconder aye no abstention "
    "declarant portfolio_holder".split()
)
_OFFICER_ROLES: Final = frozenset({"officer", "contact"})
_ROSTER_TABLES: Final = frozenset({"attendance", "members"})
_MINUTED_TABLES: Final = frozenset({"motions", "votes", "declarations"})
_FULLNESS: Final = {"surname": 0, "initials": 1, "given name": 2}


@dataclass(frozen=True, slots=True)
class Mention:
    """One mention of a person.

    Attributes:
        name: Name as printed.
        office: Office prefix as printed.
        part: Their role: an attendance status, `proposer`, `contact` and so on.
        position: Job title or office as printed.
        party: Party as printed.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        meeting_key: The meeting, where it is known.
        record_table: Table of the record that names them.
        record: `id` of that record.
        citation: The page.
    """

    name: str
    office: str | None
    part: str
    position: str | None
    party: str | None
    council: str | None
    committee: str | None
    date: dt.date | None
    meeting_key: str | None
    record_table: str
    record: str
    citation: Citation


@dataclass(frozen=True, slots=True)
class MergeEvidence:
    """Why two spellings were merged into one person.

    Attributes:
        names: The two spellings.
        kind: What the names agree in: "name", "initials" or "surname".
        committees: Committees at which both are mentioned.
        meetings: Number of meetings at which both are mentioned.
        text: All of this in a sentence.
    """

    names: tuple[str, str]
    kind: str
    committees: tuple[str, ...]
    meetings: int
    text: str

    def __str__(self) -> str:
        """Return `text`."""
        return self.text


@dataclass(frozen=True, slots=True)
class ArchivedPerson(NotebookDisplay):
    """A person of one council, as far as the documents show.

    Attributes:
        name: The fullest spelling.
        council: The council.
        spellings: All spellings, the fullest first.
        evidence: Why these are one person; empty when there is one spelling.
        doubts: The original name of `warnings`.
        mentions: Every mention, in order of date.
    """

    name: str
    council: str | None
    spellings: tuple[str, ...]
    evidence: tuple[MergeEvidence, ...]
    doubts: tuple[str, ...]
    mentions: tuple[Mention, ...] = field(repr=False)

    @property
    def warnings(self) -> tuple[str, ...]:
        """A sentence for each other spelling that may be this person, and for any conflict in their roles."""
        return self.doubts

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


def find_people(tables: Tables, name: str, council: str | None = None) -> list[ArchivedPerson]:
    """Find people by name; see `Archive.person`."""
    wanted = name
    if (parsed := parse_person(name)) is not None:
        wanted = parsed.name
    words = person_key(wanted).split()
    if not words:
        raise UsageError("There is no name to look for.", remedy='Give a surname or a whole name, such as "Teal".')
    # Namesakes with another given name are read too, because they decide what the surname alone can mean.
    namesakes = tables["people"].named("council", council).filter(
        pc.ends_with(pc.field("person_key"), words[-1])
    )  # fmt: skip
    rows = [row for row in namesakes.rows() if same_surname(row["name"], wanted)]
    files = file_names(tables.catalogue, {row["pack"] for row in rows})
    groups: dict[str, list[Mention]] = {}
    for row in rows:
        # A document without a council is treated as a council of its own.
        groups.setdefault(fold(row["council"]) if row["council"] else row["pack"], []).append(
            from_row(Mention, row, files)
        )
    people = [person for mentions in groups.values() for person in resolve_people(mentions)]
    matching = [person for person in people if all(same_person(wanted, one) for one in person.spellings)]
    return ResultList(sorted(matching, key=lambda person: (-len(person.mentions), person.name, person.council or "")))


def same_surname(a: str, b: str) -> bool:
    """Return whether two printed names end in the same surname."""
    return same_person(a.split()[-1], b.split()[-1]) is not None


def resolve_people(mentions: Iterable[Mention]) -> list[ArchivedPerson]:
    """Cluster the mentions of one surname in one council into people, starting with the fullest spellings."""
    spellings = sorted(
        _spellings(list(mentions)), key=lambda spelling: (-_FULLNESS[spelling.fullness], -len(spelling.mentions))
    )
    people: list[_Cluster] = []
    for spelling in spellings:
        possible = [person for person in people if person.is_compatible(spelling)]
        joined = [(person, evidence) for person in possible if (evidence := person.evidence_for(spelling)) is not None]
        if len(joined) == 1:
            person, evidence = joined[0]
            person.spellings.append(spelling)
            person.evidence += [evidence, *spelling.evidence]
            continue
        cluster = _Cluster([spelling], list(spelling.evidence))
        for other in possible:
            why = "it matches several people" if joined else "they share no committee in one term of office"
            cluster.warnings.append(f"{spelling.name!r} may be {other.name!r}: the names agree, but {why}.")
            other.warnings.append(f"{spelling.name!r} may be this person: the names agree, but {why}.")
        people.append(cluster)
    return [person.to_person() for person in people]


@dataclass(slots=True)
class _Spelling:
    """The mentions of one printed name. Unless it has a given name, they are of one capacity and term of office."""

    name: str
    fullness: str
    mentions: list[Mention]
    evidence: list[MergeEvidence] = field(default_factory=list)

    @property
    def capacities(self) -> set[str]:
        """The set of "councillor" and "officer" that the mentions show; empty if they show neither."""
        parts = {mention.part for mention in self.mentions}
        found = (
            {"councillor"} if parts & _COUNCILLOR_ROLES or any(mention.office for mention in self.mentions) else set()
        )
        return found | ({"officer"} if parts & _OFFICER_ROLES else set())

    @property
    def rosters(self) -> set[tuple[str, str]]:
        """The attendance and membership lists that have this spelling. A list names each person once."""
        return {
            (mention.record_table, f"{mention.citation.pack}{mention.meeting_key}")
            for mention in self.mentions
            if mention.record_table in _ROSTER_TABLES and mention.part != "substituted"
        }

    @property
    def committees(self) -> dict[str, str]:
        return {fold(mention.committee): mention.committee for mention in self.mentions if mention.committee}

    @property
    def meetings(self) -> set[str]:
        return {mention.meeting_key for mention in self.mentions if mention.meeting_key}

    def within_term(self, other: _Spelling) -> bool:
        """Whether the two spellings are printed within one term of office of each other."""
        own, others = ([mention.date for mention in one.mentions if mention.date] for one in (self, other))
        if not own or not others:
            return False
        return max(min(own), min(others)) - min(max(own), max(others)) <= TERM


@dataclass(slots=True)
class _Cluster:
    """The spellings that have been merged into one person so far."""

    spellings: list[_Spelling]
    evidence: list[MergeEvidence] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        return self.spellings[0].name

    def is_compatible(self, spelling: _Spelling) -> bool:
        """Whether nothing rules a spelling out: a different name or capacity, or a list that has both."""
        for own in self.spellings:
            if same_person(own.name, spelling.name) is None or own.rosters & spelling.rosters:
                return False
            both_have_given_names = own.fullness == spelling.fullness == "given name"
            capacities_differ = own.capacities and spelling.capacities and not own.capacities & spelling.capacities
            if capacities_differ and not both_have_given_names:
                return False
        return True

    def evidence_for(self, spelling: _Spelling) -> MergeEvidence | None:
        """Return the evidence for merging a spelling into this person, or None if there is too little."""
        for own in self.spellings:
            kind = same_person(own.name, spelling.name)
            shared = [name for key, name in own.committees.items() if key in spelling.committees]
            if kind is None or (kind != "name" and not (shared and own.within_term(spelling))):
                continue
            if kind == "name" and spelling.fullness != "given name" and not own.within_term(spelling):
                continue
            meetings = len(own.meetings & spelling.meetings)
            reasons = [{"name": "the same name", "initials": "matching initials", "surname": "the surname"}[kind]]
            reasons += [f"both at {', '.join(sorted(shared))}"] * bool(shared)
            reasons += [f"{meetings} meeting{'s' * (meetings > 1)} in common"] * bool(meetings)
            reasons.append("nobody else of that name matches")
            text = f"{spelling.name!r} is {own.name!r}: {'; '.join(reasons)}."
            return MergeEvidence((own.name, spelling.name), kind, tuple(sorted(shared)), meetings, text)
        return None

    def to_person(self) -> ArchivedPerson:
        if {"councillor", "officer"} <= {capacity for spelling in self.spellings for capacity in spelling.capacities}:
            self.warnings.append(f"{self.name!r} is named as councillor and as officer.")
        mentions = [mention for spelling in self.spellings for mention in spelling.mentions]
        mentions.sort(key=lambda mention: (mention.date or dt.date.min, mention.record))
        return ArchivedPerson(
            self.name,
            next((mention.council for mention in mentions if mention.council), None),
            tuple(dict.fromkeys([*(one.name for one in self.spellings), *(mention.name for mention in mentions)])),
            tuple(self.evidence),
            tuple(dict.fromkeys(self.warnings)),
            tuple(mentions),
        )


def _spellings(mentions: list[Mention]) -> Iterator[_Spelling]:
    listed = _names_from_attendance(mentions)
    groups: dict[tuple[str, str], _Spelling] = {}
    for mention in sorted(mentions, key=lambda mention: (mention.date or dt.date.min, mention.record)):
        name = listed.get(mention, mention.name)
        fullness = _fullness(name)
        # A full name identifies one person. Initials and surnames are separated by capacity and by term.
        officer = mention.part in _OFFICER_ROLES and not mention.office and fullness != "given name"
        key = (_plain(name), "officer" if officer else "")
        one = _Spelling(name, fullness, [mention])
        if key in groups and (fullness == "given name" or groups[key].within_term(one)):
            groups[key].mentions.append(mention)
            continue
        if key in groups:
            yield _with_evidence(groups.pop(key))
        groups[key] = one
    for spelling in groups.values():
        yield _with_evidence(spelling)


def _names_from_attendance(mentions: list[Mention]) -> dict[Mention, str]:
    """Map mentions in the text of minutes to their names in the attendance list of the same minutes.

    The "Cllr. Clark" who moved a motion is the only Clark on the list, whatever Clarks attend other meetings.
    """
    lists: dict[str, list[Mention]] = {}
    for mention in mentions:
        if mention.record_table == "attendance" and mention.part != "substituted":
            lists.setdefault(_minutes_id(mention), []).append(mention)
    found: dict[Mention, str] = {}
    for mention in mentions:
        if mention.record_table in _MINUTED_TABLES:
            names = {one.name for one in lists.get(_minutes_id(mention), ()) if same_person(one.name, mention.name)}
            if len(names) == 1:
                found[mention] = names.pop()
    return found


def _minutes_id(mention: Mention) -> str:
    """The id of the set of minutes that a mention is in."""
    return "/".join(mention.record.split("/")[:3])


def _with_evidence(spelling: _Spelling) -> _Spelling:
    """Add evidence for the mentions whose spelling differs from that in their attendance list."""
    others: dict[str, list[Mention]] = {}
    for mention in spelling.mentions:
        if _plain(mention.name) != _plain(spelling.name):
            others.setdefault(mention.name, []).append(mention)
    for name, mentions in others.items():
        meetings = len({_minutes_id(mention) for mention in mentions})
        kind = same_person(spelling.name, name) or "surname"
        where = "a meeting" if meetings == 1 else f"{meetings} meetings"
        text = (
            f"{name!r} is {spelling.name!r}: named in the minutes of {where} whose list has nobody else of that name."
        )
        bodies = tuple(sorted({mention.committee for mention in mentions if mention.committee}))
        spelling.evidence.append(MergeEvidence((spelling.name, name), kind, bodies, meetings, text))
    return spelling


def _plain(name: str) -> str:
    return fold(name).replace(".", "")


def _fullness(name: str) -> str:
    """Classify a name as "surname", "initials" or "given name"."""
    if same_person(name, name) == "surname":
        return "surname"
    return "initials" if len(person_key(name).split()[0]) == 1 else "given name"
