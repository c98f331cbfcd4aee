"""Give `figure_label` and `year` to the cells that were stored before 0.25, from the other cells of their tables."""

from itertools import groupby
from typing import Final

import pyarrow as pa

from agendaparse.grammar.tables.cell_labels import label_rows

_SOURCES: Final = ("id", "row", "column", "header", "text", "number")


def lacks_labels(cells: pa.Table) -> bool:
    """Return whether a part of `table_cells` has no labels, but has what they are made from."""
    return "figure_label" not in cells.column_names and set(_SOURCES) <= set(cells.column_names)


def with_labels(cells: pa.Table) -> pa.Table:
    """Add the two columns to a part. The cells of one table are consecutive."""
    labels: list[str | None] = []
    years: list[str | None] = []
    for _, group in groupby(cells.select(_SOURCES).to_pylist(), lambda cell: cell["id"].rpartition("/rows/")[0]):
        table = list(group)
        headers = [""] * (max(cell["column"] for cell in table) + 1)
        rows = [headers.copy() for _ in range(max(cell["row"] for cell in table) + 1)]
        for cell in table:
            headers[cell["column"]] = cell["header"] or ""
            rows[cell["row"]][cell["column"]] = cell["text"] or ""
        names = label_rows(headers, rows)
        for cell in table:
            is_number = cell["number"] is not None
            labels.append(names[cell["row"]].label(cell["column"]) if is_number else None)
            years.append(names[cell["row"]].years[cell["column"]] if is_number else None)
    cells = cells.append_column("figure_label", pa.array(labels, pa.string()))
    return cells.append_column("year", pa.array(years, pa.string()))
