"""Read the parts of an archive in the current format, whichever version wrote them.

Parts are never rewritten; they are migrated as they are read, so one archive can mix formats. Data that cannot be
derived from the stored columns, such as a new table, needs `batch --redo`.
"""

from collections.abc import Callable, Collection, Iterator
from typing import Any, Final

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.dataset as ds

from agendaparse.archive.storage.cell_labels import lacks_labels, with_labels
from agendaparse.archive.storage.folder import Store, part_name, version_of
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.matching.people.posts import ATTENDING
from agendaparse.tabular.definitions.columns import SCHEMA_VERSION
from agendaparse.tabular.definitions.schema import RECORD_ID, TABLES

Step = Callable[[pa.Table], pa.Table]


def _share_meeting_ids(table: pa.Table) -> pa.Table:
    """Format 1 gave each document its own meeting id. Since format 2, all documents of a meeting share one."""
    index = table.schema.get_field_index("meeting")
    shared = pc.if_else(pc.is_valid(table["meeting"]), pc.coalesce(table["meeting_key"], table["meeting"]), None)
    return table.set_column(index, table.schema.field(index), shared)


STEPS: Final[dict[int, dict[str, Step]]] = {
    1: {name: _share_meeting_ids for name, table in TABLES.items() if {"meeting", "meeting_key"} <= set(table.names)}
}
"""Format version → table → migration to the next version. New columns need no migration."""

DEFAULTS: Final[dict[str, dict[str, str]]] = {
    **{name: {"warning_codes": ""} for name in ("minutes", "motions", "votes", "applications", "items")},
    **{name: {"warning_codes": "", "basis": "cue"} for name in ("resolutions", "actions")},
}
"""Table → column → its value where an earlier version wrote a null, or no such column."""


def upgrade(name: str, table: pa.Table) -> pa.Table:
    """Convert a part of a table to the current schema. Removed columns are dropped, and new ones get their default."""
    for version in range(version_of(table.schema), SCHEMA_VERSION):
        if step := STEPS.get(version, {}).get(name):
            table = step(table)
    if name == "table_cells" and lacks_labels(table):
        table = with_labels(table)
    return _conform(name, table)


def _conform(name: str, table: pa.Table, wanted: Collection[str] | None = None) -> pa.Table:
    """Give a part the current columns of its table, or only those that are wanted."""
    schema = TABLES[name].schema
    if name not in DEFAULTS and table.schema.equals(schema, check_metadata=True):
        return table if wanted is None else table.select(list(wanted))
    schema = schema if wanted is None else pa.schema(map(schema.field, wanted), schema.metadata)
    written = dict(zip(table.column_names, table.columns, strict=True))
    for column, value in DEFAULTS.get(name, {}).items():
        written[column] = written[column].fill_null(value) if column in written else pa.repeat(value, len(table))
    found = (written[field.name] if field.name in written else pa.nulls(len(table), field.type) for field in schema)
    columns = [
        column if column.type == field.type else column.cast(field.type)
        for column, field in zip(found, schema, strict=True)
    ]
    return pa.Table.from_arrays(columns, schema=schema)


def read_part(store: Store, table: str, chunk: str, columns: Collection[str] | None = None) -> pa.Table:
    """Read the given columns (all by default) of one part, in the current schema."""
    found = store.read_table(part_name(table, chunk), columns)
    if columns is None or version_of(found.schema) < SCHEMA_VERSION:
        found = upgrade(table, found)
    return found if columns is None else _conform(table, found, columns)


def read_parts(catalogue: Catalogue, table: str, columns: Collection[str] | None = None) -> Iterator[pa.Table]:
    """Read a table part by part, as `read_part` does, but without the catalogue's `repeats`."""
    for chunk in catalogue.chunks_with(table):
        if catalogue.repeats is None:
            yield read_part(catalogue.store, table, chunk, columns)
        else:
            part = catalogue.repeats.remove_from(read_part(catalogue.store, table, chunk), table, chunk)
            yield _conform(table, part, columns)


def open_table(catalogue: Catalogue, table: str) -> ds.Dataset:
    """Return all parts of a table as one dataset in the current format. It is lazy unless a part must be changed."""
    schema = TABLES[table].schema
    parts = catalogue.parts(table)
    if not parts:
        return ds.dataset(schema.empty_table())
    found = catalogue.store.dataset(parts, schema)
    is_outdated = _needs_steps(catalogue, table) or _needs_defaults(found, table) or _needs_labels(found, table)
    if catalogue.repeats is not None or is_outdated:
        found = ds.dataset([ds.dataset(part) for part in read_parts(catalogue, table)])
    return _with_state_of_minutes(found, catalogue) if table == "meetings" else found


def stored_columns(catalogue: Catalogue, table: str, *columns: str) -> pa.Table:
    """Read some columns that no migration changes, once for each snapshot."""
    key = (table, *columns)
    if key not in catalogue.lookup_tables:
        parts = catalogue.parts(table)
        with catalogue.scanning(table):
            is_plain = parts and catalogue.repeats is None  # then the defaults of other columns need not be filled
            found = catalogue.store.dataset(parts, TABLES[table].schema) if is_plain else open_table(catalogue, table)
            catalogue.lookup_tables[key] = found.to_table(list(columns))
    return catalogue.lookup_tables[key]


def _needs_steps(catalogue: Catalogue, table: str) -> bool:
    versions = [manifest.schema_version for manifest in catalogue.chunks.values() if table in manifest.tables]
    return any(table in STEPS.get(step, {}) for version in versions for step in range(version, SCHEMA_VERSION))


def _needs_defaults(stored: ds.Dataset, table: str) -> bool:
    return any(stored.count_rows(filter=pc.field(column).is_null()) for column in DEFAULTS.get(table, ()))


def _needs_labels(stored: ds.Dataset, table: str) -> bool:
    unlabelled = pc.field("number").is_valid() & pc.field("figure_label").is_null()
    return table == "table_cells" and stored.count_rows(filter=unlabelled) > 0


def _with_state_of_minutes(meetings: ds.Dataset, catalogue: Catalogue) -> ds.Dataset:
    """Versions before 0.4 did not store `attendance_read` and `needs_review`, so they come from other tables."""
    if not meetings.count_rows(filter=(pc.field("source") == "minutes") & pc.field("attendance_read").is_null()):
        return meetings
    present = open_table(catalogue, "attendance").to_table(["id"], filter=pc.field("status").isin(ATTENDING))
    read = set(pc.replace_substring_regex(present["id"], RECORD_ID, r"\1").to_pylist())
    flags = {row["pack"]: row["needs_review"] for row in parsed_files(catalogue, "needs_review")}
    rows = meetings.to_table().to_pylist()
    for row in rows:
        if row["source"] == "minutes" and row["attendance_read"] is None:
            row.update(attendance_read=row["id"] in read, needs_review=flags.get(row["pack"]))
    return ds.dataset(pa.Table.from_pylist(rows, meetings.schema))


def parsed_files(catalogue: Catalogue, *columns: str) -> list[dict[str, Any]]:
    """Return `pack` and some other columns of the files that were parsed."""
    parts = read_parts(catalogue, "files", ("pack", "status", *columns))
    return [row for part in parts for row in part.to_pylist() if row["status"] == "parsed"]
