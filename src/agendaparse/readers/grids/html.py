"""Write the tables of another library as a web page."""

from collections.abc import Iterable, Iterator, Sequence
from html import escape
from itertools import product

from agendaparse.document import Block, Cell, Given
from agendaparse.readers.grids.cells import Cover, Row, own_text
from agendaparse.readers.grids.continuations import GivenTable


def as_html(tables: Iterable[GivenTable]) -> str:
    """Write some tables as a web page."""
    return "\n".join(["<html><body>", *(line for table in tables for line in _lines(table)), "</body></html>"])


def _lines(table: GivenTable) -> Iterator[str]:
    first = table.first
    if heading := " – ".join(first.titles) or table.name:
        yield f"<h2>{escape(heading)}</h2>"
    if first.labels:
        yield f"<p>{escape('; '.join(first.labels))}</p>"
    yield from _table_lines(first.rows, first.header, "start")
    for part in table.later:
        yield from _table_lines(part, None, "continuation")


def _table_lines(rows: Sequence[Row], header: int | None, given: Given) -> Iterator[str]:
    yield f'<table border="1" data-agendaparse-given="{given}">'
    for cells in cells_by_row(rows, header):
        yield f"<tr>{''.join(map(_element, cells))}</tr>"
    yield "</table>"


def _element(cell: Cell) -> str:
    tag = "th" if cell.header else "td"
    return f'<{tag} rowspan="{cell.rowspan}" colspan="{cell.colspan}">{escape(cell.text)}</{tag}>'


def cells_by_row(rows: Sequence[Row], header: int | None) -> Iterator[list[Cell]]:
    """The cells that start in each row, with their spans. A covered cell that no rectangle reaches is an empty one."""
    covered: set[tuple[int, int]] = set()
    for number, row in enumerate(rows):
        cells = []
        for column, value in enumerate(row):
            if (number, column) in covered:
                continue
            end = column + 1
            while end < len(row) and row[end] is Cover.LEFT and (number, end) not in covered:
                end += 1
            bottom = number + 1
            while bottom < len(rows) and _is_covered_from_above(rows[bottom][column:end]):
                bottom += 1
            if bottom > number + 1 or end > column + 1:
                covered.update(product(range(number, bottom), range(column, end)))
            blocks = [Block(text=own_text(value))] if value else []
            is_header = header is not None and number <= header
            cells.append(Cell(number, column, blocks, bottom - number, end - column, header=is_header))
        yield cells


def _is_covered_from_above(cells: Row) -> bool:
    return cells[0] is Cover.ABOVE and all(isinstance(cell, Cover) for cell in cells)
