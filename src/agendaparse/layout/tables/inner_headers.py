"""Split a table of figures at a second header. A sheet may have receipts and then payments, in the same gridlines."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import groupby, pairwise

from agendaparse.document import Box, Step, Table
from agendaparse.document.rows import filled_cells
from agendaparse.grammar.tables.cell_numbers import is_amount
from agendaparse.grammar.tables.repeated_headers import squeezed
from agendaparse.layout.tables.continuity import Row, has_figure, is_bold_header, is_new_header
from agendaparse.layout.tables.cut_rows import moved
from agendaparse.layout.tables.header_rows import MAX_HEADER_ROWS, MIN_HEADERS
from agendaparse.layout.wording import Wording


def split_at_headers(table: Table, wording: Wording) -> list[Table]:
    """The tables that are printed one below another in a table's columns; usually only the table itself."""
    if table.width < MIN_HEADERS:
        return [table]
    rows = list(map(filled_cells, table.rows))
    starts = _starts(rows, wording.is_status)
    step = Step(_starts, "split at a bold row with other names than its header")
    if not starts:
        starts = _starts_between_figures(rows, wording)
        step = Step(_starts_between_figures, "split at another header between two rows of figures")
    if not starts or any(cell.row < start < cell.row + cell.rowspan for start in starts for cell in table.cells):
        return [table]
    return [_part(table, start, end).note(*step) for start, end in pairwise([0, *starts, len(table.rows)])]


def _starts(rows: Sequence[Row], is_status: Callable[[str], bool]) -> list[int]:
    """The first row of each later table. It has other headers than the table above, after a title or a blank row."""
    header = next((row for row in rows if len(row) >= MIN_HEADERS), [])
    if not is_bold_header(header):
        return []
    starts = []
    for index in range(header[0].row + 2, len(rows) - 1):
        row = rows[index]
        if _is_next_part(row, header) and any(is_amount(cell.text) for cell in rows[index - 1]):
            starts.append(index)
            header = row
            continue
        if len(rows[index - 1]) > 1 or not is_bold_header(row) or not _heads_amounts(row, rows[index + 1]):
            continue
        if any(is_status(cell.text) for cell in row):  # a record in bold
            continue
        has_body = any(is_amount(cell.text) for above in rows[header[0].row : index] for cell in above)
        if has_body and _names(row) != _names(header):
            starts.append(index - len(rows[index - 1]))
            header = row
    return starts


def _starts_between_figures(rows: Sequence[Row], wording: Wording) -> list[int]:
    """The first row of each later table whose header, with any title, is between two rows of figures."""
    starts = []
    header: Sequence[Row] = []
    for are_figures, group in groupby(range(len(rows)), lambda index: has_figure(rows[index])):
        indexes = list(group)
        start, end = indexes[0], indexes[-1] + 1
        if start == 0 and not are_figures:
            header = rows[:end]
        elif header and not are_figures and end < len(rows):
            start = max(start, end - MAX_HEADER_ROWS)
            start = next((index for index in range(start, end) if len(rows[index]) > 1), end)
            has_status = any(wording.is_status(cell.text) for row in rows[start:end] for cell in row)
            if start < end and not has_status and is_new_header(rows[start:end], rows[end], header):
                has_title = start > indexes[0] and len(rows[start - 1]) == 1
                starts.append(start - 1 if has_title else start)
                header = rows[start:end]
    return starts


def _is_next_part(row: Row, header: Row) -> bool:
    """Whether a row has a header's style and first text, with other names: a wide table that is folded in two."""
    if row[:1] and row[0].text == header[0].text and is_bold_header(row):
        names = _names(row)
        repeated = names.items() & _names(header).items()  # a repeated header may be wrapped in another way
        return row[0].fill == header[0].fill and 2 * len(repeated) < len(names)
    return False


def _heads_amounts(header: Row, below: Row) -> bool:
    """Whether a row names every column of the next, which has an amount."""
    named = {cell.column for cell in header}
    return all(cell.column in named for cell in below[1:]) and any(is_amount(cell.text) for cell in below)


def _names(header: Row) -> dict[int, str]:
    """The headers after the first column, where a repeated header may have the name of a group."""
    return {cell.column: squeezed(cell.text) for cell in header if cell.column}


def _part(table: Table, start: int, end: int) -> Table:
    cells = [moved(cell, cell.row - start, cell.column) for cell in table.cells if start <= cell.row < end]
    pages = tuple(dict.fromkeys(cell.page for cell in cells))
    boxes = [cell.box for cell in cells if cell.box is not None and cell.page == pages[0]]
    return replace(table, cells=cells, pages=pages, box=Box.around(boxes) if boxes else None)
