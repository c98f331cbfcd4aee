"""Split a printed table whose later rows are a key or have their own headers: actions followed by indicators."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice

from agendaparse.document import Cell, Table, TableHeader
from agendaparse.extractors.rag_tables.rows import names_columns, rag_header, resembles_header
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status_keys import KEY_HEADING

MAX_KEY_ROWS = 8
MIN_ROWS = 2  # of a section, with its header
MIN_COLUMNS = 3


def split_at_new_headers(table: Table) -> list[Table]:
    """The sections of a table. A bold header with a title and a status starts one, unless it repeats the last."""
    sections: list[Table] = []
    start = 0
    header: TableHeader | None = None
    for number, row in enumerate(table.rows):
        if number < start + MIN_ROWS or not _is_rag_header(row):
            continue
        header = header or rag_header(slice_rows(table, start, len(table.rows)))
        if number > start + header.rows and not _is_repeat(row, header) and not _heads_details(table, number):
            sections.append(slice_rows(table, start, number))
            start = number
            header = None
    return [*sections, slice_rows(table, start, len(table.rows))] if sections else [table]


def split_at_key(table: Table) -> list[Table]:
    """A table and the key in its last rows, as a spreadsheet prints it; or only the table."""
    end = len(table.rows)
    for number in range(max(MIN_ROWS, end - MAX_KEY_ROWS), end):
        if KEY_HEADING.match(next((cell.text for cell in table.rows[number] if cell.text), "")):
            return [slice_rows(table, 0, number), slice_rows(table, number, end)]
    return [table]


def _is_rag_header(row: Sequence[Cell]) -> bool:
    if len(row) < MIN_COLUMNS or not all(cell.bold for cell in row):
        return False
    return names_columns(row) and {"title", "status"} <= {column_role(cell.text) for cell in row}


def _heads_details(table: Table, number: int) -> bool:
    """Whether a header is narrower than the only row since the last one: the actions under one project."""
    wider = (row for row in reversed(table.rows[:number]) if len(row) > len(table.rows[number]))
    return [_is_rag_header(row) for row in islice(wider, 2)] == [False, True]


def _is_repeat(row: Sequence[Cell], header: TableHeader) -> bool:
    """Whether a row repeats the header, with its status in the same column. A table without one has no sections."""
    if not any(header.columns):
        return True
    cells = {cell.column: cell for cell in row if cell.column < len(header.columns)}
    statuses = [column for column, cell in cells.items() if column_role(cell.text) == "status"]
    return resembles_header(cells, header) and any(column_role(header.columns[n]) == "status" for n in statuses)


def slice_rows(table: Table, start: int, end: int) -> Table:
    """Some consecutive rows of a table, as a table."""
    cells = [
        replace(cell, row=cell.row - start, rowspan=min(cell.rowspan, end - cell.row))
        for row in table.rows[start:end]
        for cell in row
    ]
    return replace(table, cells=cells)
