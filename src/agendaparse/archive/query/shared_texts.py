"""Build an Arrow table in which a long text that many rows repeat is stored once."""

from collections.abc import Sequence
from itertools import groupby

import pyarrow as pa

from agendaparse.archive.query.rows import Row

MAX_COPIED_CHARS = 250_000  # of one text in consecutive rows. Sharing makes a batch of each row, which is slow to scan


def table_of(rows: Sequence[Row], schema: pa.Schema) -> pa.Table:
    """Return some rows as a table.

    Each clause of a recommendation has the whole of it in a column, so copies would take quadratic memory.
    """
    columns = []
    for field in schema:
        values = [row.get(field.name) for row in rows]
        columns.append(_texts(values) if field.type == pa.string() else pa.array(values, field.type))
    return pa.Table.from_arrays(columns, schema=schema)


def _texts(values: Sequence[str | None]) -> pa.ChunkedArray:
    chunks = []
    copied: list[str | None] = []
    for text, run in groupby(values):
        count = len(list(run))
        if text and (count - 1) * len(text) > MAX_COPIED_CHARS:
            chunks += [pa.array(copied, pa.string()), *[pa.array([text], pa.string())] * count]
            copied = []
        else:
            copied += [text] * count
    return pa.chunked_array([*chunks, pa.array(copied, pa.string())], pa.string())
