"""An archive's table as a brief frame."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

import pyarrow as pa

from agendaparse.archive.query.row_names import lookups_of
from agendaparse.archive.query.tidy import in_date_order, read_columns, with_pandas_types
from agendaparse.tabular.brief import CONTENT, CONTEXT
from agendaparse.tabular.citation import Citation, lines_of_row
from agendaparse.tabular.columns import one_line

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

_PLACE: Final = ("file", "page", "label", "first_line", "last_line")

_TIDY_NAMES: Final = {
    "declarations": {"minute_title": "minute"},
    "resolutions": {"number": "minute_number", "title": "minute"},
    "motions": {"minute_title": "minute"},
    "actions": {"minute_title": "minute"},
    "recommendations": {"report_title": "report"},
}
"""The columns that have another name in a table's tidy frame."""


def brief_table(reader: TableReader, *, by_date: bool = False) -> pd.DataFrame:
    """Read a table as a brief frame. The meeting is empty for rows that have none, such as those of `persons`."""
    renamed = _TIDY_NAMES.get(reader.name, {})
    content = {name: renamed.get(name, name) for name in CONTENT[reader.name]}
    available = {*reader.columns, *lookups_of(reader.about)}
    others = [name for name in (*CONTEXT, *_PLACE) if name in available]
    table = read_columns(reader, [*content.values(), *others], as_cited=True)

    columns = {name: table[tidy_name] for name, tidy_name in content.items()}
    if "ratings" in columns:
        columns["ratings"] = _ratings(reader)
    for name, arrow_type in (("meeting_date", pa.date32()), ("committee", pa.string())):
        columns[name] = table[name] if name in available else pa.nulls(len(table), arrow_type)
    citations = (
        Citation("", row.get("file"), row.get("page"), row.get("label"), lines=lines_of_row(row))
        for row in table.select([name for name in _PLACE if name in available]).to_pylist()
    )
    columns["citation"] = pa.array([str(citation) or None for citation in citations], pa.string())
    brief = pa.table(columns)
    return with_pandas_types(in_date_order(brief, reader) if by_date else brief)


def _ratings(reader: TableReader) -> pa.Array:
    """The ratings of each row as a list of records gives them: "Cost: red; Time: green"."""
    rows = reader.to_arrow("ratings")["ratings"].to_pylist()
    texts = (one_line({cell["column"]: cell["text"] for cell in cells or ()}) for cells in rows)
    return pa.array([text or None for text in texts], pa.string())
