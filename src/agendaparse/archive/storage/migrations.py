"""Reading what stands in an archive, whichever version wrote it: its tables come as those of today.

Parts are never rewritten. What reads a part asks here for the columns of today; an archive of several versions is
read as one. A step that cannot be made from the columns alone (a new table) is made by `batch --redo`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from agendaparse.archive.definitions.columns import SCHEMA_VERSION
from agendaparse.archive.definitions.content_tables import TABLES
from agendaparse.archive.storage.folder import Store, decompress, part_name
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.models import AgendaPack

Step = Callable[[pa.Table], pa.Table]


def _one_meeting(table: pa.Table) -> pa.Table:
    """Each paper had a meeting of its own; now all that tell of one have it in common."""
    place = table.schema.get_field_index("meeting")
    shared = pc.if_else(pc.is_valid(table["meeting"]), pc.coalesce(table["meeting_key"], table["meeting"]), None)
    return table.set_column(place, table.schema.field(place), shared)


STEPS: Final[dict[int, dict[str, Step]]] = {
    1: {name: _one_meeting for name, table in TABLES.items() if {"meeting", "meeting_key"} <= set(table.names)}
}
"""Version → what turns its tables into those of the next, where they differ by more than new columns."""


def version_of(schema: pa.Schema) -> int:
    """Version of the tables a part was written with."""
    return int((schema.metadata or {}).get(b"schema_version", b"1"))


def upgrade(
    name: str, table: pa.Table, *, steps: Mapping[int, Mapping[str, Step]] = STEPS, to: int = SCHEMA_VERSION
) -> pa.Table:
    """Bring a part to the columns of today.

    Args:
        name: The table's name.
        table: The part as it was written.
        steps: The steps to take.
        to: Version wanted.

    Returns:
        The rows under the schema of today: columns that are gone left out, new ones null.
    """
    for version in range(version_of(table.schema), to):
        if step := steps.get(version, {}).get(name):
            table = step(table)
    schema = TABLES[name].schema
    columns = [
        table[field.name].cast(field.type) if field.name in table.schema.names else pa.nulls(len(table), field.type)
        for field in schema
    ]
    return pa.Table.from_arrays(columns, schema=schema)


def read_part(store: Store, table: str, chunk: str, columns: Collection[str] | None = None) -> pa.Table:
    """Read one part under the schema of today.

    Args:
        store: The archive.
        table: Name of the table.
        chunk: Name of the chunk.
        columns: Those wanted; all when None.

    Returns:
        Its rows.
    """
    found = upgrade(table, as_written(store, table, chunk, columns))
    return found if columns is None else found.select(list(columns))


def read_parts(catalogue: Catalogue, table: str, columns: Collection[str] | None = None) -> Iterator[pa.Table]:
    """Read a table part by part, as `read_part` does."""
    for chunk in catalogue.holding(table):
        yield read_part(catalogue.store, table, chunk, columns)


def as_written(store: Store, table: str, chunk: str, columns: Collection[str] | None = None) -> pa.Table:
    """Read one part with the columns it was written with; of today's format only those wanted."""
    file = pq.ParquetFile(pa.BufferReader(store.read(part_name(table, chunk))))
    if columns is None or version_of(file.schema_arrow) < SCHEMA_VERSION:
        return file.read()
    return file.read([name for name in file.schema_arrow.names if name in columns])


def read_pack(store: Store, name: str) -> AgendaPack:
    """Read the full JSON of a pack.

    Args:
        store: The archive.
        name: `files.json`.

    Returns:
        The pack.
    """
    return AgendaPack.from_json(decompress(store.read(name)))
