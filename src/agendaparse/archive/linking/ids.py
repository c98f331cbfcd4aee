"""Write the ids of items, matters, people and indicators into the rows of a chunk, without building the rows again."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.identities import KnownPeople
from agendaparse.archive.linking.items import ItemLink, LinkedItems
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.matching.names import ID_HASH_CHARS

_OWNER: Final = r"^([^/]+/(?:minutes/\d+/items/\d+|[^/]+/\d+|meeting)).*$"
"""Matches an `id`. Group 1 is the record that has an item: an agenda item, a minute, a report, a section or a table."""

_PERSON_COLUMNS: Final[dict[str, dict[str, str | None]]] = {
    "members": {"person_id": None},
    "attendance": {"person_id": None, "substituting_for_id": "substituted"},
    "declarations": {"person_id": None},
    "motions": {"proposer_id": "proposer", "seconder_id": "seconder"},
}
"""Table → column → the `part` of the row of `people` that it repeats; None for the person that the row is about."""


@dataclass(frozen=True)
class Ids:
    """New values for the id columns. Rows that they do not cover keep their values.

    Attributes:
        items: The items of the meetings that were matched.
        matters: `item_id` → `matter_id`.
        persons: `people.id` → `person_id`.
        indicators: `rag_rows.id` → `indicator_id`.
        people: What gives `attendance` its parties and wards.
    """

    items: LinkedItems
    matters: Mapping[str, str | None]
    persons: Mapping[str, str | None]
    indicators: Mapping[str, str]
    people: KnownPeople

    def fill(self, tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        """Return the tables of a chunk with the ids filled in."""
        packs = {sha256[:ID_HASH_CHARS]: sha256 for sha256 in tables["files"]["pack"].to_pylist() if sha256}
        filled = {name: self._with_items(table, packs) for name, table in tables.items() if name != "files"}
        filled["files"] = tables["files"]
        files = {file_id: self.items.files[file_id] for file_id in _known(tables["files"]["id"], self.items.files)}
        for column in ("item_id", "item_evidence", "url", "meeting", "text_hash"):
            values = {file_id: file[column] for file_id, file in files.items() if column in file}
            filled["files"] = _updated(filled["files"], column, tables["files"]["id"], values)
        if "people" in filled:
            filled["people"] = _updated(filled["people"], "person_id", filled["people"]["id"], self.persons)
            filled |= {name: _with_persons(name, filled) for name in _PERSON_COLUMNS if name in filled}
        if "attendance" in filled:
            filled["attendance"] = self._with_seats(filled["attendance"])
        if "rag_rows" in filled:
            filled["rag_rows"] = _updated(filled["rag_rows"], "indicator_id", filled["rag_rows"]["id"], self.indicators)
        return filled

    def _with_seats(self, table: pa.Table) -> pa.Table:
        seats = list(map(self.people.seat, table.select(["council", "pack", "person_id", "meeting_date"]).to_pylist()))
        for column in ("party", "ward"):
            table = with_column(table, column, pa.array([seat[column] for seat in seats], pa.string()))
        return table

    def _with_items(self, table: pa.Table, packs: Mapping[str, str]) -> pa.Table:
        if "item_id" not in table.column_names:
            return table
        owners = pc.replace_substring_regex(table["id"], _OWNER, r"\1")
        links: dict[str, ItemLink | None] = {}
        for owner in pc.unique(owners).to_pylist():
            prefix, _, path = owner.partition("/")
            pack = packs.get(prefix, "")
            link = self.items.records.get(pack, {}).get(path)
            if path.startswith("minutes/") and "/items/" not in path:
                continue  # the attendance and heading of minutes belong to their own meeting, and to no item
            if link or (pack in self.items.published and not path.startswith("minutes/")):
                links[owner] = link
        table = _updated(table, "item_id", owners, {owner: link and link.item_id for owner, link in links.items()})
        table = _updated(table, "item_evidence", owners, {key: link and link.evidence for key, link in links.items()})
        table = _updated(table, "matter_id", owners, dict.fromkeys(links))
        return _updated(table, "matter_id", table["item_id"], self.matters)


def _with_persons(name: str, tables: Mapping[str, pa.Table]) -> pa.Table:
    table = tables[name]
    people = tables["people"].filter(pc.field("record_table") == name)
    for column, part in _PERSON_COLUMNS[name].items():
        mentions = people.filter(pc.field("part") == part if part else pc.field("part") != "substituted")
        found = pc.index_in(table["id"], value_set=mentions["record"].combine_chunks())
        table = with_column(table, column, mentions["person_id"].take(found))
    return table


def _known(keys: pa.ChunkedArray, values: Mapping[str, object]) -> list[str]:
    return [key for key in pc.unique(keys).to_pylist() if key in values]


def _updated(table: pa.Table, column: str, keys: pa.ChunkedArray, values: Mapping[str, str | None]) -> pa.Table:
    """Set a column, if the table has it, in the rows whose key has a value."""
    if column not in table.column_names or not (known := _known(keys, values)):
        return table
    found = pc.index_in(keys, value_set=pa.array(known, pa.string()))
    new = pa.array([values[key] for key in known], pa.string()).take(found)
    return with_column(table, column, pc.if_else(pc.is_valid(found), new, table[column]))
