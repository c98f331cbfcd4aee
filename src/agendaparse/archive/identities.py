"""The people of an archive: which mentions are resolved together, what profiles say of them, and their ids."""

from __future__ import annotations

import hashlib
from collections import ChainMap, Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Any

from agendaparse.archive.query.persons import ArchivedPerson
from agendaparse.grammar.names.keys import surname_of
from agendaparse.tabular.names import ID_HASH_CHARS, canonical_name
from agendaparse.tabular.people.clusters import FULLNESS, Cluster, cluster_mentions, mention_order, plain_name
from agendaparse.tabular.people.councillors import Councillor, seat_of
from agendaparse.tabular.people.mentions import Mention

Aliases = Mapping[str, Mapping[str, str]]
"""Council, or "" for any → a spelling → the name of the person that a profile says it is."""


def namesakes_key(row: Mapping[str, Any], aliases: Aliases, unnamed: Mapping[str, str]) -> tuple[str, str]:
    """Return the council and surname of a row that names a person. People are resolved among the rows that share these.

    A document without a council has the one that `unnamed` gives its pack, or else is a council of its own.
    Surnames that a profile joins count as one.
    """
    surname = surname_of(row["name"])
    if aliases:
        surname = _joined_surnames(tuple(stated_names(row["council"], aliases).items())).get(surname, surname)
    return scope_of(row["council"], unnamed.get(row["pack"], row["pack"])), surname


@lru_cache(maxsize=64)
def _joined_surnames(stated: tuple[tuple[str, str], ...]) -> dict[str, str]:
    """Map each surname in a profile to the first of those that the profile connects it with."""
    groups: dict[str, set[str]] = {}
    for pair in stated:
        joined = {surname for name in pair for surname in groups.get(surname_of(name), {surname_of(name)})}
        groups |= dict.fromkeys(joined, joined)
    return {surname: min(group) for surname, group in groups.items()}


def stated_names(council: str | None, aliases: Aliases) -> Mapping[str, str]:
    """Return what profiles say about the people of a council."""
    return ChainMap(aliases.get(council or "", {}), aliases.get("", {}))  # type: ignore[arg-type]


def aliases_of(council: str | None, people: Mapping[str, Iterable[str]]) -> Aliases:
    """Convert the table `people` of a profile, which has the other spellings of each name."""
    names = {plain_name(spelling): name for name, spellings in people.items() for spelling in (name, *spellings)}
    return {canonical_name(council) or "": names}


def resolve_people(
    mentions: Iterable[Mention], stated: Mapping[str, str] | None = None, councillors: Sequence[Councillor] = ()
) -> list[ArchivedPerson]:
    """Return the people among the mentions of one surname in one council; see `cluster_mentions`."""
    people = cluster_mentions(mentions, stated, councillors)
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
        key = scope_of(mention.council, mention.citation.pack), plain_name(fullest.name)
        seen[key] += 1
        ids[person] = id_of_person(*key, seen[key])
    return ids


def id_of_person(scope: str, name: str, number: int = 0) -> str:
    """Return the id of one of the people of a name. Number 0 is the one on the list of councillors."""
    return hashlib.sha256(f"{scope}|{name}|{number}".encode()).hexdigest()[:ID_HASH_CHARS]


def scope_of(council: str | None, pack: str) -> str:
    """Return what identifies a council: its name, or else a pack that stands for it."""
    return plain_name(council) if council else pack
