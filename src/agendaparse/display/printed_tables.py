"""The view of a table as its paper prints it."""

import re
from collections.abc import Iterable, Sequence
from itertools import chain, repeat

from agendaparse.display.record_tables import rag_rows_table
from agendaparse.display.status import CELL_FILLS
from agendaparse.display.view import Cell, ColouredCell, Content, DisplayPart, DisplayTable, Line, status_cell
from agendaparse.display.wording import cited_table, titled
from agendaparse.exporters.full_text.cells import cells_of
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.grammar.tables.money_columns import read_money
from agendaparse.models import RagTable, Table

_COLUMN_NUMBER = re.compile(r"^column \d+$| \(column \d+\)$")  # which stands for a missing or repeated header


def printed_table(table: Table) -> DisplayPart:
    """A table with its colours and notes."""
    rows = list(map(_cells, cells_of(table), table.rows, strict=False))
    heading = table.columns + ("",) * (max(map(len, rows), default=0) - len(table.columns)) if table.columns else ()
    grid = DisplayTable(heading, rows, style="printed", figures=_figure_columns(table.rows), totals=_total_rows(table))
    body: list[Content] = [grid, Line(table.notes or "", "faint")]
    return DisplayPart(titled("Table", table.title), body, note=cited_table(table))


def coloured_tables(tables: Iterable[Table]) -> list[DisplayPart]:
    """A fold for each table that has colours, which its text does not show."""
    return [printed_table(table).folded() for table in tables if table.colours]


def printed_rag_table(table: RagTable) -> DisplayPart:
    """A RAG table with all its printed cells. The status follows them, because it may be printed only as a colour."""
    columns = tuple(dict.fromkeys(name for row in table.rows for name in row.cells))
    if not columns:
        return DisplayPart(titled("Table", table.title), [rag_rows_table(table.rows)], note=cited_table(table))
    texts = [[row.cells.get(name, "") for name in columns] for row in table.rows]
    rows = [[*own, status_cell(row.status) if row.status else ""] for own, row in zip(texts, table.rows, strict=True)]
    groups = [row.group for row in table.rows]
    heading = (*(_COLUMN_NUMBER.sub("", name) for name in columns), "")
    grid = DisplayTable(heading, rows, groups, style="printed", figures=_figure_columns(texts))
    return DisplayPart(titled("Table", table.title), [grid], note=cited_table(table))


def _cells(named: Sequence[tuple[str, str | None]], printed: Sequence[str]) -> list[Cell]:
    """The cells of a row. A symbol keeps the name of its colour, but an empty cell has only its fill."""
    return [
        ColouredCell(colour, text if own or colour not in CELL_FILLS else "") if colour else text
        for (text, colour), own in zip(named, chain(printed, repeat("")), strict=False)
    ]


def _figure_columns(rows: Sequence[Sequence[str]]) -> list[int]:
    """The columns in which most texts are figures. The first names its rows, even if it does so with numbers."""
    columns = []
    for index in range(1, max(map(len, rows), default=0)):
        texts = [row[index] for row in rows if index < len(row) and any(map(str.isalnum, row[index]))]
        if 2 * sum(map(is_numeric, texts)) > len(texts):
            columns.append(index)
    return columns


def _total_rows(table: Table) -> list[int]:
    rows = read_money(table.columns, table.rows, (table.title, table.notes))
    return [index for index, cells in enumerate(rows) if any(cell.total for cell in cells)]
