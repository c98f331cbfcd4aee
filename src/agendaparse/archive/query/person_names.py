"""Give each person one name as a table is read. The parts have the printed name, which later papers cannot change."""

from collections.abc import Collection

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import stored_columns
from agendaparse.tabular.definitions.schema import PERSON_NAMES


def name_sources(table: str, columns: Collection[str]) -> list[str]:
    """The stored columns that `with_person_names` needs to fill some columns of a table."""
    names = PERSON_NAMES.get(table, {}).items()
    return [source for name, key in names if name in columns or f"{name}_raw" in columns for source in (name, key)]


def with_person_names(rows: pa.Table, table: str, catalogue: Catalogue) -> pa.Table:
    """Fill the names in stored rows. One that may be several people has no id, and stays as printed."""
    columns = dict(zip(rows.column_names, rows.columns, strict=True))
    for name, key in PERSON_NAMES[table].items():
        if name in columns and key in columns:
            persons = stored_columns(catalogue, "persons", "id", "name")
            found = persons["name"].take(pc.index_in(rows[key], value_set=persons["id"].combine_chunks()))
            columns |= {name: pc.coalesce(found, rows[name]), f"{name}_raw": rows[name]}
    return pa.table([columns[name] for name in rows.column_names], schema=rows.schema)
