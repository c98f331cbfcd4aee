"""The structure of a RAG table: its header, its rows, and the column that supplies each field."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.common.printed_tables import BodyRow, TableHeader, has_content
from agendaparse.extractors.rag_tables.boxes import UNNAMED, unfold
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.fields import Fields, PeriodColumns, assign_fields, period_columns
from agendaparse.extractors.rag_tables.legend import NO_KEY, Key
from agendaparse.extractors.rag_tables.ratings import status_columns
from agendaparse.extractors.rag_tables.reshape import group_status, reshaped, transposed
from agendaparse.extractors.rag_tables.rows import find_header, merge_spanned_rows, read_body, resolve_partial_rows
from agendaparse.extractors.rag_tables.series import unfold_series, with_latest_periods
from agendaparse.extractors.rag_tables.status import read_cell
from agendaparse.grammar.tables.columns import ColumnRole, column_role
from agendaparse.grammar.tables.periods import Period, find_period
from agendaparse.layout.tables import join_cut_rows

_ANY_STATUS_HEADER = "On target?"  # under this header, "Yes" and "No" are statuses too
_PER_PERIOD: tuple[ColumnRole | None, ...] = ("status", "target", "actual", "direction", None)
"""Roles of the columns that are repeated for each period."""


@dataclass
class RagStructure:
    """The structure of a RAG table.

    Attributes:
        header: Its title rows and column headers.
        rows: One for each measure, action or risk.
        columns: Its columns, with their roles and periods.
        fields: The column that supplies each field.
        periods: The columns of each period, if several are printed side by side.
        boxed: Whether each row is printed as a box of its own.
    """

    header: TableHeader
    rows: list[BodyRow]
    columns: list[RagColumn]
    fields: Fields
    periods: list[PeriodColumns]
    boxed: bool = False

    def is_named_by(self, heading: Block) -> bool:
        """Whether a heading outside the table is the title of its only row."""
        cell = self.rows[0].cells.get(self.fields["title"]) if self.boxed else None
        return cell is not None and any(block is heading for block in cell.blocks)

    def column(self, role: ColumnRole) -> RagColumn | None:
        """The column that supplies a field, or None."""
        return self.columns[self.fields[role]] if role in self.fields else None


def read_structure(table: Table, key: Key = NO_KEY, above: Block | None = None) -> RagStructure | None:
    """The structure of a RAG table; None for any other table, such as a key or a table of totals.

    Args:
        table: The table.
        key: The report's key.
        above: The heading directly above the table, which may name its only measure.
    """
    if table.width < 2 or len(table.rows) < 2 or not _could_have_statuses(table, key):
        return None
    if (boxes := unfold(table)) is not None:
        return box_structure(*boxes, key)
    table = transposed(table) or join_cut_rows(table)
    header, rows = read_body(table, find_header(table))
    if (series := unfold_series(header, rows, above)) is not None:
        return box_structure(*series, key)
    header, rows = reshaped(header, with_latest_periods(header, rows) or rows)
    return _structure(header, rows, [column_role(name) for name in header.columns], key)


def _could_have_statuses(table: Table, key: Key) -> bool:
    """Whether any cell shows a status, which spares most tables the search for headers and columns."""
    for cell in table.cells:
        if not has_content(cell):
            continue
        reading = read_cell(cell, key, header=_ANY_STATUS_HEADER)
        if reading and reading.status not in (None, "grey") and (cell.row or reading.source != "colour"):
            return True
        if cell.column == 0 and group_status(cell.text):
            return True
    return False


def box_structure(header: TableHeader, rows: list[BodyRow], key: Key) -> RagStructure | None:
    """The structure of boxes that have been unfolded into rows."""
    roles = [*UNNAMED, *map(column_role, header.columns[len(UNNAMED) :])]
    structure = _structure(header, rows, roles, key)
    if structure is not None:
        structure.boxed = True
    return structure


def _structure(
    header: TableHeader, rows: list[BodyRow], roles: Sequence[ColumnRole | None], key: Key
) -> RagStructure | None:
    periods = _column_periods(header.columns, roles)
    columns = [RagColumn(n, name, roles[n], periods[n], _cells(rows, n), key) for n, name in enumerate(header.columns)]
    ratings = status_columns(columns, rows) if rows else []
    if not ratings:
        return None
    spanned = len(ratings[0].cells) - len({cell.row for cell in ratings[0].cells})  # extra rows under one status cell
    fields = assign_fields(columns, ratings, len(rows) - spanned)
    if "title" not in fields:
        return None
    rows = merge_spanned_rows(rows, fields["title"], fields["status"])
    rows = resolve_partial_rows(rows, fields["title"], fields)
    return RagStructure(header, rows, columns, fields, period_columns(columns, ratings))


def _cells(rows: Sequence[BodyRow], column: int) -> list[Cell]:
    return [row.cells[column] for row in rows if column in row.cells and has_content(row.cells[column])]


def _column_periods(headers: Sequence[str], roles: Sequence[ColumnRole | None]) -> list[Period | None]:
    """The period of each column. A repeated header without one ("Q1, RAG, Q2, RAG") takes its left neighbour's."""
    periods = [None if roles[n] in ("title", "ref") else find_period(name) for n, name in enumerate(headers)]
    counts = Counter(headers)
    for n in range(1, len(headers)):
        if periods[n] is None and counts[headers[n]] > 1 and roles[n] in _PER_PERIOD:
            periods[n] = periods[n - 1]
    return periods
