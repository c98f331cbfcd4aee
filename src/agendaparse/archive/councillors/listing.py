"""Keep a list of councillors in an archive, and look up those of a council."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from pydantic import TypeAdapter

from agendaparse.archive.identities import Aliases, id_of_person, scope_of
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.state import LinkState, mark_unlinked
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.keys import surname_of
from agendaparse.tabular.collect import Row
from agendaparse.tabular.names import normalise_name, place_of
from agendaparse.tabular.people.clusters import plain_name
from agendaparse.tabular.people.councillors import Councillor, Term
from agendaparse.utils.grouping import group_by

_FILE: Final = "councillors/list.json"


class CouncillorList(NamedTuple):
    """The rows of a list, by the normalised name of their council. Those under "" are for the councils of `packs`."""

    councils: dict[str, list[Term]]
    packs: tuple[str, ...] = ()

    @classmethod
    def load(cls, store: Store) -> CouncillorList:
        """Read an archive's list, which may be empty."""
        with store.decoding(_FILE, "delete that file, and run batch with --councillors again"):
            return TypeAdapter(cls).validate_json(store.read(_FILE)) if store.exists(_FILE) else cls({})

    def save(self, store: Store) -> None:
        """Make it an archive's list. If that is a change, the archive must be linked again."""
        data = TypeAdapter(CouncillorList).dump_json(self)
        if not store.exists(_FILE) or store.read(_FILE) != data:
            mark_unlinked(store)
            store.write(_FILE, data, flush=True)

    def terms_of(self, council: str) -> list[Term]:
        """The rows for a council. A place alone, such as "Elmbury", is never its town or parish council."""
        name, place = normalise_name(council), place_of(council)
        keys = (
            name,
            name.removesuffix(" council"),
            *(() if is_local_council(council) else (f"{place} council", place)),
        )
        return next((self.councils[key] for key in keys if key and key in self.councils), [])


class Councillors:
    """Looks up councillors for rows that have `council` and `pack`. A council's are indexed on first use."""

    def __init__(self, catalogue: Catalogue, unnamed: Mapping[str, str]) -> None:
        """Read the list. `unnamed` has the council of each pack, if that is known only by its members."""
        self.listed = CouncillorList.load(catalogue.store)
        self._unnamed = unnamed
        self._by_scope: dict[str, dict[str, Councillor]] = {}
        packs = set(self.listed.packs)
        files = rows_in(catalogue, "files", "pack", "council") if packs else ()
        self._scopes_of_packs = {self.scope(row) for row in files if row["pack"] in packs}

    def scope(self, row: Row) -> str:
        """What identifies a row's council."""
        return scope_of(row["council"], self._unnamed.get(row["pack"], row["pack"]))

    def of_council(self, row: Row) -> dict[str, Councillor]:
        """The councillors of a row's council, by `person_id`."""
        if (scope := self.scope(row)) not in self._by_scope:
            unnamed = self.listed.councils[""] if scope in self._scopes_of_packs else []
            terms = self.listed.terms_of(row["council"] or "") or unnamed
            listed = self._by_scope[scope] = {}
            for key, own in group_by(terms, lambda term: id_of_person(scope, plain_name(term.name))).items():
                listed[key] = Councillor(key, own[0].name, sum((term.spellings for term in own), ()), tuple(own))
        return self._by_scope[scope]

    def of_person(self, row: Row) -> Councillor | None:
        """The councillor whom a row's `person_id` is matched with."""
        return self.of_council(row).get(row["person_id"])

    def namesakes(self, rows: Sequence[Row], stated: Mapping[str, str]) -> list[Councillor]:
        """The councillors who have a surname of some rows of one council, as printed or as a profile states it."""
        surnames = {surname_of(stated.get(plain_name(name), name)) for name in {row["name"] for row in rows}}
        everybody = self.of_council(rows[0]).values()
        return [one for one in everybody if not surnames.isdisjoint(map(surname_of, (one.name, *one.spellings)))]

    def joining_surnames(self, aliases: Aliases, councils: Iterable[str | None]) -> Aliases:
        """Add the list's spellings to a profile's aliases, so that `namesakes_key` joins a person's two surnames."""
        joined = dict(aliases)
        for council in councils:
            terms = self.listed.terms_of(council or "") or self.listed.councils.get("", [])
            if stated := {form: term.name for term in terms for form in term.spellings}:
                joined[council or ""] = {**aliases.get(council or "", {}), **stated}
        return joined


def councillors_of(catalogue: Catalogue) -> Councillors:
    """Return the councillors of a linked archive. They are read once for each snapshot."""
    if (key := ("councillors",)) not in catalogue.lookup_tables:
        catalogue.lookup_tables[key] = Councillors(catalogue, LinkState.load(catalogue.store).unnamed_packs)
    found: Councillors = catalogue.lookup_tables[key]
    return found
