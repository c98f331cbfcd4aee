"""Names for the ids in a row: its file, its minute or report, and its people. Tidy frames and sheets append them."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.cited_names import cited_names
from agendaparse.tabular.definitions.columns import ArchiveColumn, ArchiveTable
from agendaparse.tabular.definitions.schema import PART_ID

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader


class Lookup(NamedTuple):
    """Where to find a name.

    Attributes:
        key: The row's column that has the id.
        table: The table that the id refers to.
        column: The column of that table that has the name.
        fallback: The row's column to use if it has no id.
    """

    key: str
    table: str
    column: str
    fallback: str | None = None


def _minute(key: str) -> dict[str, Lookup]:
    return {"minute_number": Lookup(key, "minutes", "number"), "minute_title": Lookup(key, "minutes", "title")}


_FILE: Final = Lookup("pack", "files", "name")
_MINUTE_OR_REPORT: Final = _minute("record") | {"report_title": Lookup("record", "reports", "title")}
_LOOKUPS: Final = {
    "declarations": _minute("minute"),
    "resolutions": _minute("minute"),
    "motions": _minute("minute"),
    "votes": {
        **_minute("motion"),
        "motion_text": Lookup("motion", "motions", "text"),
        "motion_kind": Lookup("motion", "motions", "kind"),
        "outcome": Lookup("motion", "motions", "outcome"),
    },
    "actions": _minute("minute"),
    "recommendations": {"report_title": Lookup("report", "reports", "title")},
    "rag_periods": {"rag_row_title": Lookup("rag_row", "rag_rows", "title")},
    "applications": {"minute_number": Lookup("record", "minutes", "number")},
    "table_cells": _MINUTE_OR_REPORT,
    "people": _MINUTE_OR_REPORT,
    "diagnostics": _minute("minute"),
    "payments": _minute("id"),
}
_FROM_NO_SINGLE_FILE: Final = ("files", "attendance_rates")

_INTERNAL: Final = frozenset(
    """id pack to_pack papers meeting record record_table rag_table concerns duplicate_of appendix_to same_as text_hash
    minute records json bbox locations row_lines""".split()
)
_INTERNAL_SUFFIXES: Final = ("_id", "_key", "_evidence")


def is_internal(column: ArchiveColumn) -> bool:
    """Whether a column has hashes, ids or coordinates, which mean nothing to a reader."""
    return column.references is not None or column.name in _INTERNAL or column.name.endswith(_INTERNAL_SUFFIXES)


def lookups_of(table: ArchiveTable) -> dict[str, Lookup]:
    """The columns of names that a table lacks."""
    lookups = _LOOKUPS.get(table.name, {})
    if "file" in table.names or table.name in _FROM_NO_SINGLE_FILE:
        return dict(lookups)
    return {"file": _FILE} | lookups


class RowNames:
    """Looks up names for any number of batches of a table's rows. Each other table is read once."""

    def __init__(self, reader: TableReader, lookups: dict[str, Lookup], *, as_cited: bool = False) -> None:
        """Read the tables that have the names. With `as_cited`, `file` is the name that a citation gives."""
        self._lookups = lookups
        self._tables = {
            table: _read(reader, table, {lookup.column for lookup in lookups.values() if lookup.table == table})
            for table in {lookup.table for lookup in lookups.values()}
        }
        self._cited_names = _cited_names(reader) if as_cited else {}

    @property
    def source_columns(self) -> set[str | None]:
        """The columns of a row that are used, if its table has them."""
        keys = {name for lookup in self._lookups.values() for name in (lookup.key, lookup.fallback, "page_file")}
        return {"pack", *keys} if self._cited_names else keys

    def added_to(self, rows: pa.Table) -> pa.Table:
        """Return some rows with the columns of names. A column of the same name is replaced."""
        columns = dict(zip(rows.column_names, rows.columns, strict=True))
        columns |= {name: self._names(rows, lookup) for name, lookup in self._lookups.items()}
        if self._cited_names and "file" in columns:
            columns["file"] = self._told_apart(rows["pack"], columns["file"])
        return pa.table(columns)

    def _told_apart(self, packs: pa.ChunkedArray, files: pa.ChunkedArray) -> pa.ChunkedArray:
        """The names of some files, with a folder or a hash where different papers share one."""
        keys = pc.binary_join_element_wise(packs, files, "/")
        positions = pc.index_in(keys, value_set=pa.array(list(self._cited_names)))
        return pc.coalesce(pa.array(self._cited_names.values()).take(positions), files)

    def _names(self, rows: pa.Table, lookup: Lookup) -> pa.ChunkedArray:
        other = self._tables[lookup.table]
        keys = rows[lookup.key]
        if lookup.table == "minutes":  # the id of anything in a minute starts with the minute's
            ids = keys.combine_chunks().dictionary_encode()  # the cells of a table all have the same one
            keys = pc.replace_substring_regex(ids.dictionary, PART_ID, r"\1").take(ids.indices)
        names = other[lookup.column].take(pc.index_in(keys, value_set=other.column(0).combine_chunks()))
        if lookup == _FILE and "page_file" in rows.column_names:  # one file of an e-mail or a merged pack
            return pc.coalesce(rows["page_file"], names)
        return pc.coalesce(names, rows[lookup.fallback]) if lookup.fallback else names


def _cited_names(reader: TableReader) -> dict[str, str]:
    """What citations call the parsed files that share a name, by "PACK/NAME"."""
    names = cited_names(reader.catalogue)
    files = _read(reader, "files", ("name", "source")).to_pylist() if names else []
    shared = (row for row in files if (row["pack"], row["source"]) in names)
    return {f"{row['pack']}/{row['name']}": names[row["pack"], row["source"]] for row in shared}


def _read(reader: TableReader, table: str, columns: Collection[str]) -> pa.Table:
    """The key and some columns of all the stored rows of another table."""
    cache = reader.catalogue.lookup_tables
    key = (table, *sorted(columns))
    if key not in cache:
        other = replace(reader, name=table, condition=None, compute=None)
        if table == "files":  # a duplicate has the same `pack` under another name
            cache[key] = other.where(status="parsed").to_arrow("pack", *columns)
        else:
            cache[key] = other.to_arrow("id", *columns)
    return cache[key]
