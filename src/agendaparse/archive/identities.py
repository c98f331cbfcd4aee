"""The people of an archive: which mentions are resolved together, what the user says of them, and their ids."""

import datetime as dt
import hashlib
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

import pyarrow as pa

from agendaparse.archive.councillors.listing import CouncillorList
from agendaparse.archive.councillors.terms import in_succession, terms_of
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.state import Aliases, LinkState
from agendaparse.archive.query.persons import ArchivedPerson
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.grammar.names.keys import surname_of
from agendaparse.matching.names import ID_HASH_CHARS, canonical_name
from agendaparse.matching.people.clusters import FULLNESS, Cluster, cluster_mentions, mention_order, plain_name
from agendaparse.matching.people.councillors import Councillor, seat_of
from agendaparse.matching.people.mentions import Mention
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by


class KnownPeople:
    """What the user's list and profiles say of people. Rows need `council` and `pack`."""

    def __init__(self, catalogue: Catalogue, state: LinkState) -> None:
        """Read the list. The rows of a council are interpreted when it is first asked for."""
        self.listed = CouncillorList.load(catalogue.store)
        self.state = state
        self._by_scope: dict[str, dict[str, Councillor]] = {}
        self._renamed: dict[str, str] = {}
        self._surnames: dict[str, dict[str, str]] = {}
        packs = set(self.listed.packs)
        files = rows_in(catalogue, "files", "pack", "council") if packs else ()
        self._scopes_of_packs = {self.scope(row) for row in files if row["pack"] in packs}

    def scope(self, row: Row) -> str:
        """What identifies a row's council. A paper without one may be known by its members, or else is by itself."""
        return _scope(row["council"], self.state.unnamed_packs.get(row["pack"], row["pack"]))

    def councillors(self, row: Row) -> dict[str, Councillor]:
        """The councillors of a row's council, by `person_id`."""
        if (scope := self.scope(row)) not in self._by_scope:
            unnamed = self.listed.councils[""] if scope in self._scopes_of_packs else []
            rows = self.listed.rows_of(row["council"] or "") or unnamed
            terms = terms_of(rows)
            by_id = group_by(terms, lambda term: _person_id(scope, plain_name(term.name)))
            self._by_scope[scope] = {
                key: Councillor(key, own[0].name, in_succession(own)) for key, own in by_id.items()
            }
            for cells, term in zip(rows, terms, strict=True):
                as_typed = _person_id(scope, plain_name(cells.get("name", term.name)))
                self._renamed[as_typed] = _person_id(scope, plain_name(term.name))
        return self._by_scope[scope]

    def councillor(self, row: Row) -> Councillor | None:
        """The councillor whom a row's `person_id` is matched with.

        In an archive that 0.22.0 linked, the id may be that of a name with its office, such as "Alderman Bo Elm".
        """
        councillors = self.councillors(row)
        person_id = row["person_id"]
        return councillors.get(self._renamed.get(person_id) or person_id)

    def seat(self, row: Row) -> dict[str, str | None]:
        """Their `party` and `ward` on its `meeting_date`."""
        return seat_of(self.councillor(row), row["meeting_date"])

    def key(self, row: Row, name: str | None = None) -> tuple[str, str]:
        """The council and surname of a row, or of another name there. Surnames that the user joins count as one."""
        if (scope := self.scope(row)) not in self._surnames:
            councillors = self.councillors(row).values()
            listed = [(person.name, spelling) for person in councillors for spelling in person.other_spellings]
            self._surnames[scope] = _joined_surnames([*self._stated(row).items(), *listed])
        surname = surname_of(name or row["name"])
        return scope, self._surnames[scope].get(surname, surname)

    def latest_days(self, people: Iterable[pa.Table]) -> dict[str, dt.date]:
        """The last day on which some parts of `people` name anybody, by scope. Only a list needs this."""
        latest: dict[str, dt.date] = {}
        for part in people if self.listed.councils else ():
            for row in part.group_by(["council", "pack"]).aggregate([("meeting_date", "max")]).to_pylist():
                if day := row["meeting_date_max"]:
                    latest[self.scope(row)] = max(day, latest.get(self.scope(row), day))
        return latest

    def resolve(self, row: Row, mentions: Iterable[Mention], latest: Mapping[str, dt.date]) -> list[ArchivedPerson]:
        """Return the people among the mentions that have a row's key. `latest` is from `latest_days`."""
        namesakes = [one for one in self.councillors(row).values() if self.key(row, one.name) == self.key(row)]
        return resolve_people(mentions, self._stated(row), namesakes, latest.get(self.scope(row)))

    def _stated(self, row: Row) -> dict[str, str]:
        return {**self.state.aliases.get("", {}), **self.state.aliases.get(row["council"] or "", {})}


def known_people(catalogue: Catalogue) -> KnownPeople:
    """Return those of a linked archive. They are read once for each snapshot."""
    if (key := ("people",)) not in catalogue.lookup_tables:
        catalogue.lookup_tables[key] = KnownPeople(catalogue, LinkState.load(catalogue.store))
    found: KnownPeople = catalogue.lookup_tables[key]
    return found


def _joined_surnames(stated: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Map each surname in some pairs of spellings to the first of those that the pairs connect it with."""
    groups: dict[str, set[str]] = {}
    for pair in stated:
        joined = {surname for name in pair for surname in groups.get(surname_of(name), {surname_of(name)})}
        groups |= dict.fromkeys(joined, joined)
    return {surname: min(group) for surname, group in groups.items()}


def aliases_of(council: str | None, people: Mapping[str, Iterable[str]]) -> Aliases:
    """Convert the table `people` of a profile, which has the other spellings of each name."""
    names = {plain_name(spelling): name for name, spellings in people.items() for spelling in (name, *spellings)}
    return {canonical_name(council) or "": names}


def resolve_people(
    mentions: Iterable[Mention],
    stated: Mapping[str, str] | None = None,
    councillors: Sequence[Councillor] = (),
    latest: dt.date | None = None,
) -> list[ArchivedPerson]:
    """Return the people among the mentions of one surname in one council; see `cluster_mentions`."""
    people = cluster_mentions(mentions, stated, councillors, latest)
    ids = _person_ids([person for person in people if not person.is_ambiguous and not person.councillor])
    return [_person(person, ids.get(person)) for person in people]


def _person(cluster: Cluster, person_id: str | None) -> ArchivedPerson:
    if {"councillor", "officer"} <= {capacity for spelling in cluster.spellings for capacity in spelling.capacities}:
        cluster.warnings.append(f"{cluster.name!r} is named as councillor and as officer.")
    mentions = [mention for spelling in cluster.spellings for mention in spelling.mentions]
    mentions.sort(key=mention_order)
    names = [cluster.name, *(spelling.name for spelling in cluster.spellings), *(mention.name for mention in mentions)]
    served = filter(cluster.councillor.may_serve, cluster.dates) if cluster.councillor else ()
    seat = seat_of(cluster.councillor, max(served, default=None))
    return ArchivedPerson(
        cluster.name,
        next((mention.council for mention in mentions if mention.council), None),
        tuple(dict.fromkeys(names)),
        tuple(dict.fromkeys(cluster.evidence)),
        tuple(dict.fromkeys(cluster.warnings)),
        tuple(mentions),
        cluster.councillor.id if cluster.councillor else person_id,
        party=seat["party"],
        ward=seat["ward"],
    )


def _person_ids(people: Sequence[Cluster]) -> dict[Cluster, str]:
    """An id is a hash of the council and the fullest spelling, so more mentions of a known person do not change it."""
    ids: dict[Cluster, str] = {}
    seen: Counter[tuple[str, str]] = Counter()
    for person in sorted(
        people, key=lambda cluster: min(mention_order(spelling.mentions[0]) for spelling in cluster.spellings)
    ):
        fullest = max(
            person.spellings, key=lambda spelling: (FULLNESS[spelling.fullness], len(spelling.name), spelling.name)
        )
        mention = fullest.mentions[0]
        key = _scope(mention.council, mention.citation.pack), plain_name(fullest.name)
        seen[key] += 1
        ids[person] = _person_id(*key, seen[key])
    return ids


def _person_id(scope: str, name: str, number: int = 0) -> str:
    """Return the id of one of the people of a name. Number 0 is the one on the list of councillors."""
    return hashlib.sha256(f"{scope}|{name}|{number}".encode()).hexdigest()[:ID_HASH_CHARS]


def _scope(council: str | None, pack: str) -> str:
    """Return what identifies a council: its name, or else a pack that stands for it."""
    return plain_name(council) if council else pack
