"""Keep a list of councillors in an archive, and find the rows for a council."""

from collections.abc import Collection
from typing import Final, NamedTuple

from pydantic import TypeAdapter

from agendaparse.archive.councillors.elections import Cells
from agendaparse.archive.councillors.sheets import refusal
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.state import mark_unlinked
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.matching.names import canonical_name, normalise_name

_FILE: Final = "councillors/list.json"
_OPTIONAL_WORDS: Final = frozenset(
    "council county district borough city metropolitan royal corporation and cyngor comhairle nan".split()
)
_KINDS: Final = {"dc": "district", "bc": "borough", "mbc": "metropolitan borough"}  # "CC" may be of three kinds


class CouncillorList(NamedTuple):
    """The rows of a list, by the normalised name of their council. Those under "" are for the councils of `packs`."""

    councils: dict[str, list[Cells]]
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

    def rows_of(self, council: str) -> list[Cells]:
        """The rows for a council. Either name may leave out its kind, unless that is a town or parish."""
        name = normalise_name(council)
        if not name:
            return []
        found = [listed for listed in self.councils if listed and _is_same_council(listed, name)]
        if not found:
            found = [listed for listed in self.councils if _is_short_for(name, listed) or _is_short_for(listed, name)]
        return self.councils.get(found[0] if len(found) == 1 else name, [])


def _is_same_council(name: str, other: str) -> bool:
    """Whether one normalised name is the other, with at most some words for its kind added."""
    shorter, longer = sorted(map(_words, (name, other)), key=len)
    return shorter <= longer and longer - shorter <= _OPTIONAL_WORDS


def _is_short_for(city: str, name: str) -> bool:
    """Whether a city goes by one half of a name such as "Elmbury upon Lowen". A borough of that name is another."""
    halves = name.split(" upon ")
    return "city" in city.split() and len(halves) == 2 and any(_is_same_council(half, city) for half in halves)


def _words(name: str) -> set[str]:
    name = name.replace("ff", "f")  # English spellings of Welsh names double it
    return {"council", *(word for printed in name.split() for word in _KINDS.get(printed, printed).split())}


def store_list(rows: list[Cells], store: Store, sources: Collection[str], named: str | None) -> None:
    """Store a list for the council of some linked papers, or for the named one of several. Others keep theirs."""
    files = list(rows_in(load_catalogue(store), "files", "source", "pack", "status", "council"))
    packs = {row["pack"] for row in files if row["source"] in sources}
    parsed = [row for row in files if row["pack"] in packs and row["status"] == "parsed"]
    names = {row["council"] for row in parsed if row["council"]}
    names = names & {canonical_name(named)} or names
    if len(names) > 1 or not parsed:
        problem = f"was not stored. It names no council, and the papers are of {' and '.join(sorted(names)) or 'none'}"
        raise refusal(problem, 'Run again with --council "NAME", or add the column `council`. Nothing is parsed again.')
    stored = CouncillorList.load(store)
    unnamed = tuple(sorted(row["pack"] for row in parsed if not row["council"]))
    keys = [*map(normalise_name, names), *([""] if unnamed else [])]
    CouncillorList(stored.councils | dict.fromkeys(keys, rows), unnamed or stored.packs).save(store)
