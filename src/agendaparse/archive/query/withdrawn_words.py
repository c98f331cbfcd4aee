"""Take what only a withdrawn edition prints out of the tables that describe or combine papers."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import TYPE_CHECKING, Final

import pyarrow as pa

from agendaparse.archive.filters import is_in

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader

TABLES_THAT_QUOTE: Final = ("files", "copies", "items", "persons")


def without_withdrawn_words(reader: TableReader, packs: Collection[str]) -> pa.Table:
    """Return all rows of one of `TABLES_THAT_QUOTE`, without the words of some packs."""

    def only_withdrawn(column: str, *tables: str) -> set[str]:
        stored = [replace(reader, name=name, condition=None, compute=None).as_printed() for name in tables]
        own, others = (
            {row[column] for table in stored for row in table.filter(condition).rows(column)}
            for condition in (is_in("pack", packs), ~is_in("pack", packs))
        )
        return own - others

    rows = replace(reader, condition=None).rows()
    if reader.name == "files":
        blank = dict.fromkeys(("appendix", "notice", "place", "item_title", "item_id"))
        rows = [row | blank if row["pack"] in packs else row for row in rows]
    elif reader.name == "copies":
        rows = [row | {"differs": ["withdrawn"]} if row["pack"] in packs and row["differs"] else row for row in rows]
    elif reader.name == "items":
        titles = only_withdrawn("title", "agenda_items", "minutes", "reports")
        rows = [row | {"other_titles": sorted(set(row["other_titles"] or ()) - titles)} for row in rows]
    else:
        people = only_withdrawn("person_id", "people")
        rows = [row for row in rows if row["id"] not in people]
    return pa.Table.from_pylist(rows, reader.about.schema)
