"""Put corrected cells into the blocks of a section, which have their own copy of each table."""

from collections.abc import Sequence
from typing import Any

from agendaparse.corrections.cells import changed_cells
from agendaparse.corrections.find import Found, Json, Steps
from agendaparse.corrections.reshaped import colours_for, width_of


def table_values(blocks: Sequence[Found], table: Json, field: str, value: Any) -> dict[Steps, Any]:
    """The values that some blocks get from a table's corrected `columns` or `rows`, by their paths."""
    cells = changed_cells((field,), table[field], value)
    if cells is None:
        return _reshaped(blocks, table, field, value)
    values = {}
    for cell, text in cells.items():
        row = 0 if field == "columns" else int(cell[0])  # the headings are those above the first row
        if printed := find_row(blocks, table["rows"], row):
            copy, index = printed
            if width_of(copy.record[field]) == width_of(value):
                values[*copy.steps, field, *(cell if field == "columns" else (index, cell[1]))] = text
    return values


def _reshaped(blocks: Sequence[Found], table: Json, field: str, value: Any) -> dict[Steps, Any]:
    """The same for a table that has gained or lost cells. The pages and lines of its rows are then unknown."""
    printed = find_row(blocks, table["rows"], 0)
    if printed is None or len(printed[0].record["rows"]) != len(table["rows"]) or width_of(value) is None:
        return {}
    copy = printed[0]
    values: dict[Steps, Any] = {(*copy.steps, field): value}
    if field == "rows" and len(value) != len(table["rows"]):
        block = copy.steps[:-1]
        values[*copy.steps, "colours"] = colours_for(value, copy.record)
        values[*block, "row_pages"] = []
        values[*block, "row_lines"] = []
    return values


def find_row(blocks: Sequence[Found], rows: Sequence[Sequence[str]], index: int) -> tuple[Found, int] | None:
    """The table among some blocks that has one of a record's rows, and the index of the row in it.

    Rows with the same texts are distinguished by their order.
    """
    if index >= len(rows):
        return None
    tables = [Found((*block.steps, "table"), block.record["table"]) for block in blocks if block.record["table"]]
    tables = [table for table in tables if table.record["rows"] == rows] or tables
    row = rows[index]
    printed = [(table, at) for table in tables for at, other in enumerate(table.record["rows"]) if _shows(other, row)]
    twins = [at for at, other in enumerate(rows) if other == row]
    if len(printed) != len(twins):
        printed = [(table, at) for table, at in printed if table.record["rows"][at] == row]
    return printed[twins.index(index)] if len(printed) == len(twins) else None


def _shows(printed: Sequence[str], row: Sequence[str]) -> bool:
    """Whether a block's row may be a record's. A record repeats a cell that spans rows, and a block leaves it empty."""
    if len(printed) != len(row) or any(printed) != any(row):
        return False
    return all(text in ("", other) for text, other in zip(printed, row, strict=True))
