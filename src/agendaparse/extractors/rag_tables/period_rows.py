"""RAG tables with a row for each period. The rows of one measure become one row, that of its latest reported period.

The measure is named either to the left of its periods, or once for the whole table, which is then a card.
"""

from collections.abc import Sequence

from agendaparse.document import TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow, PeriodCells
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.columns import oldest_first
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role, names_indicators
from agendaparse.grammar.tables.periods import Period, find_period, is_only_period
from agendaparse.grammar.tables.status import has_words
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_by, group_consecutive

MAX_PERIOD_CHARS = 40
PERIOD_SHARE = 0.7  # of the rows name a period; the others may be "Year to date" or "Total"
_RESULT_ROLES = ("actual", "target", "previous", "status", "direction", "commentary")


def with_latest_periods(header: TableHeader, rows: Sequence[BodyRow]) -> list[BodyRow] | None:
    """One row for each measure of a table that has several periods beside each; None for any other table."""
    column = _period_column(header, rows)
    if column is None:
        return None
    measures = group_by_name(rows, column) if column else []
    if any(_are_milestones(header, measure, column) for measure in measures):
        return None
    if not _mostly_recur(measures):
        measures = _scattered_measures(header, rows, column)
    if not _mostly_recur(measures):
        return None
    latest = [_latest_row(header, measure, column) for measure in measures]
    return None if None in latest else [row for row in latest if row is not None]


def _are_milestones(header: TableHeader, rows: Sequence[BodyRow], period: int) -> bool:
    """Whether the rows of one name each have their own title after the period: "Pier | Q1 | Survey the piles | Red".

    A text that follows the results of a period, such as "Action", only comments on them. So does one under an unknown
    header, if the rows are indicators or have figures against a target. If both hold, so does one under any header.
    """
    roles = list(map(column_role, header.columns))
    results = (n for n in range(period, len(roles)) if roles[n] in ("actual", "status"))
    first_result = next(results)
    is_indicator = any(map(names_indicators, header.columns[:period]))
    has_figures = is_indicator or "actual" in roles
    actuals = (row.text(roles.index("actual")) for row in rows if "actual" in roles)
    is_scored = "target" in roles and any(has_digits(text) and has_only_numbers(text) for text in actuals)
    if is_indicator and is_scored:
        return False
    is_measured = is_indicator or is_scored
    for column in range(period + 1, first_result if has_figures else len(roles)):
        may_name_row = roles[column] == "title" or (roles[column] is None and column < first_result and not is_measured)
        texts = {row.text(column) for row in rows}
        if may_name_row and sum(has_words(text) and not has_only_numbers(text) for text in texts) > 1:
            return True
    return False


def _mostly_recur(measures: Sequence[Sequence[BodyRow]]) -> bool:
    return 2 * sum(len(measure) > 1 for measure in measures) > len(measures)


def _scattered_measures(header: TableHeader, rows: Sequence[BodyRow], period: int) -> list[list[BodyRow]]:
    """The rows of each measure in a scorecard that is sorted by period: all those of Q1, and then those of Q2.

    They agree in every column but those of a period's results, because one check at two sites is two measures.
    """
    roles = list(map(column_role, header.columns))
    is_scorecard = "actual" in roles or any(map(names_indicators, header.columns))
    if not is_scorecard or "title" not in roles or not all(row.text(roles.index("title")) for row in rows):
        return []
    names = [n for n, role in enumerate(roles) if n < period or (n > period and role not in _RESULT_ROLES)]
    return list(group_by(rows, lambda row: (row.group, *map(row.text, names))).values())


def only_measure(header: TableHeader, rows: Sequence[BodyRow]) -> BodyRow | None:
    """The latest row of a table of one measure over time, with its history; None for any other table."""
    is_timetable = "title" in map(column_role, header.columns[1:])  # with a milestone for each date
    return None if is_timetable or _period_column(header, rows) != 0 else _latest_row(header, rows, 0)


def _period_column(header: TableHeader, rows: Sequence[BodyRow]) -> int | None:
    """The first column that holds periods and has the results or the status to its right. Due dates do not count."""
    roles = list(map(column_role, header.columns))
    last_result = max((column for column, role in enumerate(roles) if role in ("status", "actual")), default=0)
    for column in range(last_result):
        if roles[column] == "ref":  # "H1" is also half a year
            continue
        if sum(bool(period_in_cell(row.text(column))) for row in rows) >= PERIOD_SHARE * max(len(rows), 1):
            return column if roles[column] != "due" else None
    return None


def period_in_cell(text: str) -> Period | None:
    """The period of a cell that has only its name."""
    return find_period(text) if 0 < len(text) <= MAX_PERIOD_CHARS and is_only_period(text) else None


def group_by_name(rows: Sequence[BodyRow], column: int) -> list[list[BodyRow]]:
    """Group consecutive rows whose cells left of a column are merged, repeated or blank."""
    return group_consecutive(rows, lambda group, row: all(row.text(n) in ("", group[0].text(n)) for n in range(column)))


def _latest_row(header: TableHeader, rows: Sequence[BodyRow], period: int) -> BodyRow | None:
    """The row of a measure's latest reported period, with its history; None if the rows are not distinct periods."""
    timed = oldest_first([(found, row) for row in rows if (found := period_in_cell(row.text(period)))])
    if len({row.text(period) for row in timed}) < len(timed):
        return None
    reported = [row for row in timed if _is_reported(header, row)]
    latest = reported[-1] if reported else rows[0]
    named = {n: cell for n, cell in rows[0].cells.items() if n < period or _is_printed_once(rows, n, header)}
    history = [
        PeriodCells(row.text(period), {header.columns[n]: cell for n, cell in row.cells.items()}) for row in reported
    ]
    return BodyRow(latest.cells | named, [cell for row in rows for cell in row.own], rows[0].group, history)


def _is_printed_once(rows: Sequence[BodyRow], column: int, header: TableHeader) -> bool:
    """Whether a column describes the measure, such as its owner, and is filled only on the first of its rows."""
    is_constant = column_role(header.columns[column]) in ("lead", "partners", "due", "title", "group")
    return is_constant and not any(has_words(row.text(column)) for row in rows[1:])


def _is_reported(header: TableHeader, row: BodyRow) -> bool:
    """Whether a period has a result or a grade. One that has not ended has only its target."""
    for column, cell in row.cells.items():
        role = column_role(header.columns[column])
        reading = read_cell(cell) if role == "status" else None
        if (role == "actual" and has_digits(cell.text)) or (reading and reading.status in (*GRADES, "complete")):
            return True
    return False
