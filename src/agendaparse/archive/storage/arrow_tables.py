"""Build, change and check Arrow tables that have the columns of an archive's tables."""

from collections.abc import Collection, Iterable, Sequence

import pyarrow as pa

from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.record_rows import Row


def to_arrow(table: str, rows: Sequence[Row]) -> pa.Table:
    """Build an Arrow table with the schema of an archive table. Missing columns are null."""
    schema = TABLES[table].schema
    return pa.Table.from_arrays(pa.array(rows, pa.struct(schema)).flatten(), schema=schema)


def with_column(table: pa.Table, column: str, values: pa.ChunkedArray) -> pa.Table:
    """Return a table with other values in a column."""
    index = table.schema.get_field_index(column)
    return table.set_column(index, table.schema.field(index), values)


def check_columns(holder: str, names: Iterable[str], columns: Collection[str]) -> None:
    """Raise Arrow's error if a name is none of the columns of `holder`, such as "The table 'votes'"."""
    for name in names:
        if name not in columns:
            raise pa.ArrowInvalid(f"{holder} has no column {name!r}. It has: {', '.join(columns)}.") from None
