"""The structure of a RAG table: its header, its rows, and the column that supplies each field."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from weakref import WeakKeyDictionary

from agendaparse.document import Cell, Table, TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow, has_content
from agendaparse.extractors.rag_tables.cards.from_forms import is_plain_form
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.charts import is_chart
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.field_columns import Fields, assign_fields, period_columns
from agendaparse.extractors.rag_tables.legend import NO_KEY, Key
from agendaparse.extractors.rag_tables.objections import Objection
from agendaparse.extractors.rag_tables.period_rows import with_latest_periods
from agendaparse.extractors.rag_tables.reshape import (
    ADDED_STATUS,
    reshaped,
    status_from_sentences,
    transposed,
    with_status,
)
from agendaparse.extractors.rag_tables.rows import (
    merge_spanned_rows,
    plain_header,
    rag_header,
    read_body,
    resolve_partial_rows,
)
from agendaparse.extractors.rag_tables.status_choice import Dashboard, status_columns
from agendaparse.extractors.rag_tables.subtotals import without_totals
from agendaparse.grammar.tables.columns import ADDED_HEADERS, ColumnRole, column_role
from agendaparse.grammar.tables.periods import Period, find_period
from agendaparse.grammar.tables.rated_lists import REFERENCE
from agendaparse.grammar.tables.stated import group_status, stated_status
from agendaparse.grammar.tables.status import read_status
from agendaparse.grammar.tables.typed_rows import LISTED
from agendaparse.grammar.vocabulary import Vocabulary, active

_ANY_STATUS_HEADER = "On target?"  # under this header, "Yes" and "No" are statuses too
_OF_WHOLE_ROW: tuple[ColumnRole, ...] = ("status", "direction")
_PER_PERIOD: tuple[ColumnRole | None, ...] = ("status", "target", "actual", "direction", None)
"""Roles of the columns that are repeated for each period."""

_OBJECTIONS: WeakKeyDictionary[Table, tuple[tuple[Key, Vocabulary], Objection]] = WeakKeyDictionary()
"""Why each table is no RAG table. The choice of a paper's kind, the labelling and the checks all ask."""


@dataclass
class RagStructure:
    """The structure of a RAG table.

    Attributes:
        header: Its title rows and column headers.
        rows: One for each measure, action or risk.
        columns: Its columns, with their roles and periods.
        fields: The column that supplies each field.
        periods: The label and columns of each period, if several are printed side by side.
        rivals: The runner-up for each field whose column was a close choice; that column if there is no other.
        main_rating: The rated column that shows where rows start and end: the status, or the fullest aspect.
        aspects: The rated columns of a dashboard, which has no field "status".
    """

    header: TableHeader
    rows: list[BodyRow]
    columns: list[RagColumn]
    fields: Fields
    periods: list[tuple[str, Fields]]
    rivals: Fields
    main_rating: RagColumn
    aspects: Sequence[RagColumn] = ()

    @property
    def status(self) -> RagColumn | None:
        """The column of the current status; None for a dashboard."""
        return self.column("status")

    def column(self, role: ColumnRole) -> RagColumn | None:
        """The column that supplies a field, or None."""
        return self.columns[self.fields[role]] if role in self.fields else None


def read_structure(table: Table, key: Key = NO_KEY) -> RagStructure | None:
    """The structure of a RAG table; None for any other table, such as a key or a table of totals."""
    found = structure_or_objection(table, key)
    return found if isinstance(found, RagStructure) else None


def structure_or_objection(table: Table, key: Key) -> RagStructure | Objection:
    """The structure of a RAG table, or the reason why a table is not one."""
    context = key, active()
    if (known := _OBJECTIONS.get(table)) and known[0] == context:
        return known[1]
    if isinstance(found := _read(table, key), Objection):
        _OBJECTIONS[table] = context, found
    return found


def _read(table: Table, key: Key) -> RagStructure | Objection:
    if table.given:
        key = replace(key, lacks_colours=True)
    if table.width < 2 or len(table.rows) < 2 or not _could_have_statuses(table, key):
        return Objection.NO_COLUMN
    if table.method == LISTED:
        return _list_structure(table, key)
    if table.width == 2 and is_plain_form(table):  # its rows are fields
        return Objection.NO_COLUMN
    if is_chart(table):
        return Objection.CHART
    table = transposed(table) or table
    header = rag_header(table)
    header, rows = read_body(table, header if any(header.columns) else plain_header(table, header))
    header, rows = reshaped(header, with_latest_periods(header, rows) or rows)
    found = structure_of_rows(header, rows, key)
    is_expected = ADDED_STATUS in key.status_headers
    if found is Objection.NO_COLUMN and (stated := status_from_sentences(header, rows, is_expected=is_expected)):
        return structure_of_rows(*stated, key)
    return found


def _list_structure(table: Table, key: Key) -> RagStructure | Objection:
    """The structure of a list with a status on each line. The first text is the title, and any after both a comment."""
    header, rows = read_body(table, TableHeader((), ("",) * table.width, 0))
    roles: list[ColumnRole | None] = []
    for column in range(table.width):
        texts = [cell.text for cell in _cells(rows, column)]
        if column == 0 and all(map(REFERENCE.fullmatch, texts)):
            roles.append("ref")
        elif "status" not in roles and all(map(read_status, texts)):
            roles.append("status")
        elif "title" not in roles:
            roles.append("title")
        else:
            roles.append("commentary" if "status" in roles else None)
    return structure_of_rows(header, rows, key, roles)


def structure_with_status(table: Table, status: str, key: Key) -> RagStructure | None:
    """The structure of a table of measures, actions or risks whose heading gives them all one status."""
    header, rows = read_body(table, rag_header(table))
    header, rows = with_status(header, rows, [status] * len(rows))
    found = structure_of_rows(header, rows, replace(key, status_headers=frozenset({ADDED_STATUS})))
    return found if isinstance(found, RagStructure) and "title" in map(column_role, header.columns) else None


def _could_have_statuses(table: Table, key: Key) -> bool:
    """Whether any cell shows a status, which spares most tables the search for headers and columns."""
    if ADDED_HEADERS.added or key.status_headers or key.lacks_colours:
        return True
    for cell in table.cells:
        if not has_content(cell):
            continue
        reading = read_cell(cell, key, header=_ANY_STATUS_HEADER)
        if reading and reading.status not in (None, "grey") and (cell.row or reading.source != "colour"):
            return True
        if (cell.column == 0 and group_status(cell.text)) or stated_status(cell.text):
            return True
    return False


def structure_of_rows(
    header: TableHeader, rows: list[BodyRow], key: Key, known: Sequence[ColumnRole | None] = ()
) -> RagStructure | Objection:
    """Choose the status and the other fields of some rows. `known` has the roles of the first columns, if any."""
    roles = [*known, *map(column_role, header.columns[len(known) :])]
    periods = _column_periods(header.columns, roles)
    columns = [RagColumn(n, name, roles[n], periods[n], _cells(rows, n), key) for n, name in enumerate(header.columns)]
    ratings = status_columns(columns, rows) if rows else Objection.NO_COLUMN
    if isinstance(ratings, Objection):
        return ratings
    aspects: list[RagColumn] = []
    if isinstance(ratings, Dashboard):
        aspects = ratings.aspects
        ratings = [max(aspects, key=lambda c: len(c.readings))]
        for column in aspects:
            column.role = "other"  # "Timescale" is no date here, and "Risk" no title
    spanned = len(ratings[0].cells) - len({cell.row for cell in ratings[0].cells})  # extra rows under one status cell
    fields, rivals = assign_fields(columns, ratings, len(rows) - spanned)
    if "title" not in fields:
        return Objection.NO_TITLE
    main = columns[fields["status"]]
    rows = merge_spanned_rows(rows, fields["title"], main.index)
    rows = resolve_partial_rows(rows, fields["title"], fields)
    is_headed = main.is_declared or roles[main.index] == "status"
    if not is_headed and 2 * sum(bool(row.text(fields["title"])) for row in rows) <= len(rows):
        return Objection.NO_TITLE  # the panels of a leaflet, or the bars of a chart
    rows = without_totals(rows, fields, main)
    if aspects:  # the rating and the trend of one aspect are not those of the row
        fields = {role: n for role, n in fields.items() if role not in _OF_WHOLE_ROW or columns[n] not in aspects}
        rivals = {role: n for role, n in rivals.items() if role in fields}
        ratings = []
    return RagStructure(header, rows, columns, fields, period_columns(columns, ratings), rivals, main, aspects)


def _cells(rows: Sequence[BodyRow], column: int) -> list[Cell]:
    return [row.cells[column] for row in rows if column in row.cells and has_content(row.cells[column])]


def _column_periods(headers: Sequence[str], roles: Sequence[ColumnRole | None]) -> list[Period | None]:
    """The period of each column. A repeated header without one ("Q1, RAG, Q2, RAG") takes its neighbour's."""
    periods = [None if roles[n] in ("title", "ref") else find_period(name) for n, name in enumerate(headers)]
    counts = Counter(headers)
    repeated = [
        n for n, role in enumerate(roles) if periods[n] is None and counts[headers[n]] > 1 and role in _PER_PERIOD
    ]
    come_first = all(any(periods[n + 1 : n + 2]) for n in repeated) and not any(periods[: min(repeated, default=0)])
    for n in repeated:
        periods[n] = periods[n + 1] if come_first else periods[max(n - 1, 0)]
    return periods
