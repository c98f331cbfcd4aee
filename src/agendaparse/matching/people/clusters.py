"""Entity resolution for people: decide which printed names are one person, and record the evidence.

A spelling is a name as one council prints it. Two spellings are merged only within a council, if the names agree
(`grammar.names.spellings`), nothing contradicts it and no third person matches as well. Ambiguous spellings
stay separate and are reported. The user's list of councillors adds people whom a spelling may join.
"""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Final

from agendaparse.grammar.names.keys import person_key
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.spellings import may_be_short_form, names_agree, spellings_agree, with_initials_apart
from agendaparse.grammar.names.words import PARTICLES
from agendaparse.grammar.text import fold
from agendaparse.matching.people.councillors import TERM, Councillor, ListedNamesakes
from agendaparse.matching.people.mentions import Mention, MergeEvidence
from agendaparse.utils.grouping import group_by, group_pairs

_Forms = Mapping[str, Sequence[str]]

COUNCILLOR_ROLES: Final = frozenset(
    "member chair vice_chair present apologies absent virtual substituted proposer seconder aye no abstention "
    "declarant portfolio_holder".split()
)
_OFFICER_ROLES: Final = frozenset({"officer", "contact"})
_AWAY: Final = frozenset({"apologies", "absent"})
_ROSTER_TABLES: Final = frozenset({"attendance", "members"})
_MINUTED_TABLES: Final = frozenset({"motions", "votes", "declarations"})
FULLNESS: Final = {"surname": 0, "initials": 1, "given name": 2}


def cluster_mentions(
    mentions: Iterable[Mention],
    stated: Mapping[str, str] | None = None,
    councillors: Sequence[Councillor] = (),
    latest: dt.date | None = None,
) -> list[Cluster]:
    """Cluster the mentions of one surname in one council into people, starting with the fullest spellings.

    Args:
        mentions: The mentions, in any order.
        stated: The names that a profile gives to some spellings.
        councillors: Those of that surname on the user's list.
        latest: The last day on which the council's papers name anybody. A list without dates is taken to be of then.
    """
    mentions = list(mentions)
    spellings = sorted(
        _spellings(mentions, stated or {}, ListedNamesakes(councillors, mentions, latest)),
        key=lambda spelling: (
            -FULLNESS[spelling.fullness],
            -len(spelling.mentions),
            -len(_initials(spelling.name)),
            spelling.name,
        ),
    )
    for spelling in [spelling for spelling in spellings if any(map(spelling.is_contested_by, spellings))]:
        spelling.candidates = ()
    people = [Cluster([], councillor=councillor) for councillor in councillors]
    for spelling in spellings:
        possible = [person for person in people if person.is_compatible(spelling)]
        joined = [(person, evidence) for person in possible if (evidence := person.evidence_for(spelling)) is not None]
        listed = [(person, evidence) for person in possible if (evidence := person.evidence_of_list(spelling))]
        listed, joined = _with_same_initials(listed, spelling), _with_same_initials(joined, spelling)
        joined = _serving(joined, spelling) if len(joined) > 1 else joined
        if len(listed) == 1 and not any(other.is_rival(listed[0][0], spelling) for other in possible):
            joined, listed = listed, []
        if len(joined) == 1 and not (listed and joined[0][0].councillor):  # the papers cannot settle the list's doubt
            person, evidence = joined[0]
            person.spellings.append(spelling)
            is_new = spelling.name != person.name or not person.councillor
            person.evidence += [evidence, *spelling.evidence] if is_new else spelling.evidence
            continue
        cluster = Cluster([spelling], list(spelling.evidence), is_ambiguous=bool(joined))
        for other in possible:
            why = "it matches several people" if joined or listed else "they share no committee in one term of office"
            cluster.warnings.append(f"{spelling.name!r} may be {other.name!r}: the names agree, but {why}.")
            other.warnings.append(f"{spelling.name!r} may be this person: the names agree, but {why}.")
        people.append(cluster)
    return [person for person in people if person.spellings]


def _with_same_initials(
    joined: list[tuple[Cluster, MergeEvidence]], spelling: _Spelling
) -> list[tuple[Cluster, MergeEvidence]]:
    """Narrow several people to those who have all the initials: "G M Ash" is Gwen Mai Ash, and not Glyn Ash."""
    initials = _initials(spelling.name)
    exact = [(person, evidence) for person, evidence in joined if _initials(person.name) == initials]
    return exact if exact and len(initials) > 1 else joined


def _initials(name: str) -> list[str]:
    return [word[0] for word in person_key(with_initials_apart(name)).split()[:-1]]


def _serving(joined: list[tuple[Cluster, MergeEvidence]], spelling: _Spelling) -> list[tuple[Cluster, MergeEvidence]]:
    """Narrow several people to one who is named before and after a spelling, if no other is named in between."""
    if not spelling.dates:
        return joined
    first, last = min(spelling.dates), max(spelling.dates)
    spans = [(min(dates, default=first), max(dates, default=last)) for dates in (person.dates for person, _ in joined)]
    overlapping = [
        (pair, span) for pair, span in zip(joined, spans, strict=True) if span[0] <= last and first <= span[1]
    ]
    if len(overlapping) == 1 and overlapping[0][1][0] < first and last < overlapping[0][1][1]:
        return [overlapping[0][0]]
    return joined


@dataclass
class _Spelling:
    """The mentions of one printed name. Unless it has a given name, they are of one capacity and term of office."""

    name: str
    fullness: str
    mentions: list[Mention]
    evidence: list[MergeEvidence] = field(default_factory=list)
    stated_forms: Sequence[str] = ()
    candidates: Sequence[Councillor] = ()

    def agreement(self, other: _Spelling) -> str | None:
        """What it agrees with another spelling in, by its name or by a form of it that a profile gives."""
        kinds = (spellings_agree(name, other.name) for name in (self.name, *self.stated_forms))
        return next(filter(None, kinds), None)

    def rules_out(self, other: _Spelling) -> bool:
        """Whether another spelling that fits the same councillor is somebody else's: "Mr P Ash" for "Mrs P Ash"."""
        agrees = any(names_agree(name, other.name) for name in (self.name, *self.stated_forms))
        return not agrees or bool(self.rosters & other.rosters)

    def is_contested_by(self, other: _Spelling) -> bool:
        """Whether somebody else has as good a claim to its only candidate."""
        is_equal = other is not self and other.fullness == self.fullness != "given name"
        return is_equal and len(self.candidates) == 1 and other.candidates == self.candidates and self.rules_out(other)

    @cached_property
    def capacities(self) -> set[str]:
        """The set of "councillor" and "officer" that the mentions show; empty if they show neither."""
        parts = {mention.part for mention in self.mentions}
        found = (
            {"councillor"} if parts & COUNCILLOR_ROLES or any(mention.office for mention in self.mentions) else set()
        )
        return found | ({"officer"} if parts & _OFFICER_ROLES else set())

    @cached_property
    def rosters(self) -> set[tuple[str, str, bool]]:
        """The attendance and membership lists that have this spelling. A list names each person once.

        Apologies count as a list of their own, because minutes often have a member both there and among those present.
        """
        return {
            (mention.record_table, f"{mention.citation.pack}{mention.meeting_key}", mention.part in _AWAY)
            for mention in self.mentions
            if mention.record_table in _ROSTER_TABLES and mention.part != "substituted"
        }

    @cached_property
    def committees(self) -> dict[str, str]:
        return {fold(mention.committee): mention.committee for mention in self.mentions if mention.committee}

    @cached_property
    def is_at_full_council(self) -> bool:
        return any(mention.council and mention.committee == mention.council for mention in self.mentions)

    @cached_property
    def meetings(self) -> set[str]:
        return {mention.meeting_key for mention in self.mentions if mention.meeting_key}

    @cached_property
    def dates(self) -> set[dt.date]:
        return {mention.date for mention in self.mentions if mention.date}

    def within_term(self, other: _Spelling) -> bool:
        """Whether the two spellings are printed within one term of office of each other."""
        own, others = self.dates, other.dates
        if not own or not others:
            return False
        return max(min(own), min(others)) - min(max(own), max(others)) <= TERM


@dataclass(slots=True, eq=False)
class Cluster:
    """The spellings that have been merged into one person so far. An ambiguous one may be any of several people."""

    spellings: list[_Spelling]
    evidence: list[MergeEvidence] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    is_ambiguous: bool = False
    councillor: Councillor | None = None

    @property
    def name(self) -> str:
        """The one name."""
        return (self.councillor or self.spellings[0]).name

    @property
    def dates(self) -> set[dt.date]:
        """The dates of the meetings that name them."""
        return {date for spelling in self.spellings for date in spelling.dates}

    @property
    def rosters(self) -> set[tuple[str, str, bool]]:
        """The attendance and membership lists that name them."""
        return {roster for spelling in self.spellings for roster in spelling.rosters}

    def is_compatible(self, spelling: _Spelling) -> bool:
        """Whether nothing rules a spelling out: a different name or capacity, or a list that has both."""
        if self.councillor:
            return self.councillor in spelling.candidates and not any(own.rules_out(spelling) for own in self.spellings)
        for own in self.spellings:
            if own.agreement(spelling) is None or own.rosters & spelling.rosters:
                return False
            both_have_given_names = own.fullness == spelling.fullness == "given name"
            capacities_differ = own.capacities and spelling.capacities and not own.capacities & spelling.capacities
            if capacities_differ and not both_have_given_names:
                return False
        return True

    def is_rival(self, listed: Cluster, spelling: _Spelling) -> bool:
        """Whether this is a member whom the list lacks, and who sat with one that it has. Lists go out of date.

        "Will Ash" is no rival of the list's William Ash, unless a meeting lists both.
        """
        if may_be_short_form(self.name, listed.name) and self.rosters.isdisjoint(listed.rosters):
            return False
        sat_with = listed.councillor is not None and any(map(listed.councillor.may_serve, self.dates or [None]))
        own = [one for one in self.spellings if one.within_term(spelling) or not (one.dates and spelling.dates)]
        return sat_with and not self.councillor and any("councillor" in one.capacities for one in own)

    def evidence_of_list(self, spelling: _Spelling) -> MergeEvidence | None:
        """Return the list's evidence that a compatible spelling is this councillor. A guest's needs a given name."""
        if not self.councillor or ("councillor" not in spelling.capacities and spelling.fullness != "given name"):
            return None
        text = f"{spelling.name!r} is {self.name!r}: nobody else on the list of councillors fits at that time."
        bodies = tuple(sorted(spelling.committees.values()))
        return MergeEvidence((self.name, spelling.name), "list", bodies, len(spelling.meetings), text)

    def evidence_for(self, spelling: _Spelling) -> MergeEvidence | None:
        """Return the evidence for merging a spelling into this person, or None if there is too little."""
        for own in self.spellings:
            kind = own.agreement(spelling)
            shared = [name for key, name in own.committees.items() if key in spelling.committees]
            is_linked = bool(shared) or _are_one_councillor(own, spelling, kind)
            if kind is None or (kind != "name" and not (is_linked and own.within_term(spelling))):
                continue
            if kind == "name" and spelling.fullness != "given name" and not own.within_term(spelling):
                continue
            meetings = len(own.meetings & spelling.meetings)
            reasons = [{"name": "the same name", "initials": "matching initials", "surname": "the surname"}[kind]]
            if shared:
                reasons.append(f"both at {', '.join(sorted(shared))}")
            if meetings:
                reasons.append("1 meeting in common" if meetings == 1 else f"{meetings} meetings in common")
            reasons.append("nobody else of that name matches")
            text = f"{spelling.name!r} is {own.name!r}: {'; '.join(reasons)}."
            return MergeEvidence((own.name, spelling.name), kind, tuple(sorted(shared)), meetings, text)
        return None


def _are_one_councillor(own: _Spelling, other: _Spelling, kind: str | None) -> bool:
    """Whether two spellings that agree are one councillor, although they share no committee.

    The full council has every member. Elsewhere it takes initials, and a name that more than one meeting prints.
    """
    if own.capacities | other.capacities != {"councillor"}:
        return False
    if kind != "initials":
        return own.is_at_full_council
    return any(spelling.is_at_full_council or len(spelling.meetings) > 1 for spelling in (own, other))


def _spellings(mentions: list[Mention], stated: Mapping[str, str], listed: ListedNamesakes) -> Iterator[_Spelling]:
    mentions.sort(key=mention_order)
    groups: dict[tuple[str, bool, Sequence[Councillor]], _Spelling] = {}
    given = [stated.get(plain_name(mention.name)) or listed.stated_name(mention) for mention in mentions]
    pairs = {(name, mention.name) for name, mention in zip(given, mentions, strict=True) if name}
    forms = group_pairs(sorted(pairs))  # the user's name → the printed names for it
    names = [name or mention.name for name, mention in zip(given, mentions, strict=True)]
    for mention, name in zip(mentions, _names_in_meeting(mentions, names, forms), strict=True):
        fullness = _fullness(name)
        is_officer = mention.part in _OFFICER_ROLES and not mention.office
        candidates = () if is_officer else listed.candidates(mention, name, is_full=fullness == "given name")
        # A full name identifies one person. Initials and surnames are separated by capacity and by term.
        key = (plain_name(name), is_officer and fullness != "given name", candidates)
        if key in groups and (fullness == "given name" or _within_term(groups[key].mentions[-1], mention)):
            groups[key].mentions.append(mention)
            continue
        if key in groups:
            yield _with_evidence(groups.pop(key), stated)
        groups[key] = _Spelling(name, fullness, [mention], stated_forms=forms.get(name, ()), candidates=candidates)
    for spelling in groups.values():
        yield _with_evidence(spelling, stated)


def _within_term(earlier: Mention, later: Mention) -> bool:
    if earlier.date is None or later.date is None:
        return earlier.citation.pack == later.citation.pack
    return later.date - earlier.date <= TERM


def _names_in_meeting(mentions: Sequence[Mention], names: Sequence[str], forms: _Forms) -> Iterator[str]:
    """Yield the fullest name that its own meeting gives for each mention.

    The "Cllr. Clark" who moved a motion is the only Clark on the attendance list, and the Clark on that list is the
    only one among the committee's members, whatever Clarks attend other meetings.
    """
    attending: dict[str, set[str]] = defaultdict(set)
    councillors: dict[str, set[str]] = defaultdict(set)
    members: dict[str | None, set[str]] = defaultdict(set)
    for mention, name in zip(mentions, names, strict=True):
        is_officer = mention.part in _OFFICER_ROLES and not mention.office
        if mention.record_table == "attendance" and mention.part != "substituted" and not is_officer:
            attending[_minutes_id(mention)].add(name)
            if mention.office:
                councillors[_minutes_id(mention)].add(name)
        elif mention.record_table == "members" and mention.meeting_key:
            members[mention.meeting_key].add(name)
    for mention, name in zip(mentions, names, strict=True):
        listed = attending.get(_minutes_id(mention), set())
        if mention.record_table in _MINUTED_TABLES:
            with_office = councillors[_minutes_id(mention)] if mention.office else ()
            name = _only_match(name, listed, forms) or _only_match(name, with_office, forms) or name
        if mention.part in COUNCILLOR_ROLES and mention.record_table in (*_MINUTED_TABLES, "attendance"):
            member = _only_match(name, members.get(mention.meeting_key, set()), forms)
            name = member if member and not any(spellings_agree(member, other) for other in listed - {name}) else name
        yield name


def _only_match(name: str, listed: Iterable[str], forms: _Forms) -> str | None:
    """The only name on a list that agrees with a name, unless it says less."""
    found = [other for other in listed if any(spellings_agree(form, name) for form in (other, *forms.get(other, ())))]
    return found[0] if len(found) == 1 and FULLNESS[_fullness(found[0])] >= FULLNESS[_fullness(name)] else None


def _minutes_id(mention: Mention) -> str:
    """The id of the set of minutes that a mention is in."""
    return "/".join(mention.record.split("/")[:3])


def _with_evidence(spelling: _Spelling, stated: Mapping[str, str]) -> _Spelling:
    """Add evidence for the mentions whose spelling differs from the one that their meeting or a profile gives."""
    others = (mention for mention in spelling.mentions if plain_name(mention.name) != plain_name(spelling.name))
    for name, mentions in group_by(others, lambda mention: mention.name).items():
        meetings = len({mention.meeting_key or _minutes_id(mention) for mention in mentions})
        where = "a meeting" if meetings == 1 else f"{meetings} meetings"
        kind = spellings_agree(spelling.name, name) or "surname"
        reason = f"named in the minutes of {where} whose list has nobody else of that name"
        if plain_name(name) in stated:
            kind, reason = "profile", "the profile says so"
        elif name in spelling.stated_forms:
            kind, reason = "list", "the list of councillors says so"
        bodies = tuple(sorted({mention.committee for mention in mentions if mention.committee}))
        text = f"{name!r} is {spelling.name!r}: {reason}."
        spelling.evidence.append(MergeEvidence((spelling.name, name), kind, bodies, meetings, text))
    return spelling


def mention_order(mention: Mention) -> tuple[dt.date, str, str, str, str]:
    """The key by which mentions are sorted, whatever the order of the papers."""
    return mention.date or dt.date.min, mention.record, mention.name, mention.part, mention.citation.pack


@lru_cache(maxsize=8192)
def plain_name(name: str) -> str:
    """Return a name without case, accents and full stops."""
    return fold(name).replace(".", "")


@lru_cache(maxsize=8192)
def _fullness(name: str) -> str:
    """Classify a name as "surname", "initials" or "given name"."""
    if same_person(name, name) in ("surname", None) or name.partition(" ")[0] in PARTICLES:
        return "surname"
    first_word = person_key(with_initials_apart(name)).partition(" ")[0]
    return "initials" if len(first_word) == 1 else "given name"
