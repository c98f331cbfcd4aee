"""Load the typed records of one meeting from the stored results, each from its current edition."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from functools import cache, partial
from typing import Any, NamedTuple

from agendaparse.archive.query.citations import citation
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import TableReader, Tables, all_cited_files, load_pack
from agendaparse.models import MinuteItem, Minutes
from agendaparse.models.citation import Citation
from agendaparse.models.navigation import file_of
from agendaparse.tabular.definitions.schema import RECORD_ID


class CitedMinutes(NamedTuple):
    """A set of minutes, and the file that it is in."""

    minutes: Minutes
    citation: Citation


def load_minutes(tables: Tables) -> Iterator[CitedMinutes]:
    """Yield each set of minutes in a meeting's tables, the longest first.

    A superseded edition has only what no other has. That is seldom its attendance, so sets without any come last.
    """
    rows = [row for name in ("minutes", "attendance") for row in tables[name].rows("id", "pack")]
    sets = Counter(sorted((row["pack"], re.sub(RECORD_ID, r"\1", row["id"])) for row in rows))
    current = {row["id"] for row in rows}
    files = all_cited_files(tables.catalogue)
    with_attendance = {row["id"].partition("/attendance/")[0] for row in rows if "/attendance/" in row["id"]}
    for pack, key in sorted(sets, key=lambda found: (found[1] not in with_attendance, -sets[found])):
        stored = load_pack(tables, pack).minutes[_index_in(key)]
        own = {
            name: tuple(record for at, record in enumerate(getattr(stored, name)) if f"{key}/{name}/{at}" in current)
            for name in ("items", "attendance")
        }
        is_complete = all(len(records) == len(getattr(stored, name)) for name, records in own.items())
        printed_in = file_of(stored)
        source = citation({"pack": pack, "page_file": None if printed_in == files[pack].name else printed_in}, files)
        yield CitedMinutes(stored if is_complete else stored.model_copy(update=own), source)


class StoredRecords:
    """The typed records that the rows of a meeting's tables stand for. Each stored result is loaded once."""

    def __init__(self, tables: Tables, order: Mapping[str, int]) -> None:
        """Take the tables of one meeting, and the rank of some packs. Within an item, other packs come last."""
        self.tables = tables
        self.pack = cache(partial(load_pack, tables))
        self._order = order
        self._positions = {row["id"]: row["position"] for row in tables["items"].rows("id", "position")}

    def in_order(self, table: TableReader, column: str = "id") -> list[Row]:
        """The `id`, `pack` and `item_id` of each record that a column names, in the order of the meeting's items."""
        rows = {row[column]: row | {"id": row[column]} for row in table.rows(column, "pack", "item_id")}
        return sorted(rows.values(), key=self._place)

    def load(self, row: Row) -> Any:
        """The record of a row whose `id` is that of a top-level record, such as "HASH/reports/2"."""
        return getattr(self.pack(row["pack"]), row["id"].split("/")[1])[_index_in(row["id"])]

    def load_minute(self, row: Row) -> MinuteItem:
        """The minute of a row whose `id` is such as "HASH/minutes/0/items/4"."""
        minutes: Minutes = self.load(row | {"id": row["id"].partition("/items/")[0]})
        return minutes.items[_index_in(row["id"])]

    def _place(self, row: Row) -> tuple[bool, int, int, str, int]:
        position, pack = self._positions.get(row["item_id"]), row["pack"]
        return position is None, position or 0, self._order.get(pack, len(self._order)), pack, _index_in(row["id"])


def _index_in(record_id: str) -> int:
    """The position of a top-level record in its pack: 2 for "HASH/reports/2"."""
    return int(record_id.rpartition("/")[2])
