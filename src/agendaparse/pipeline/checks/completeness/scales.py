"""Checks that the scale of each column of money is known."""

from collections.abc import Iterator, Sequence

from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import SCALE, names_unit, scales_in
from agendaparse.grammar.tables.money_columns import read_money, unclear_scale
from agendaparse.models import AgendaPack, Diagnostic, Table
from agendaparse.models.minute_links import MinutePosition, linked
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.minute_finder import MinuteFinder
from agendaparse.utils.grouping import group_consecutive

MAX_HEADER_LINES = 3  # from the one with the units to the last


def check_scales(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report each table with figures that have no value in pounds, because they may be thousands or millions."""
    tables = [table for report in pack.reports for table in report.tables]
    tables += [table for minutes in pack.minutes for item in minutes.items for table in item.tables]
    seen = {table.rows[-1:] for table in tables}  # a report has the tables of its appendices
    for section in pack.sections:
        if section.kind not in ("report", "minutes"):
            tables += [table for table in section.tables if table.rows[-1:] not in seen]
    for table in tables:
        if sign := unclear_scale(table.columns, table.rows, (table.title, table.notes)):
            name = quoted(table.title) if table.title else "a table"
            message = f"Some figures in {name} have no value in pounds: {quoted(sign)} leaves their scale unclear."
            yield linked(
                Diagnostic(code="table-scale-unclear", message=message, where=table.where), _minute_of(table, pack)
            )
    yield from _check_detached(tables)


def _minute_of(table: Table, pack: AgendaPack) -> MinutePosition | None:
    for index, minutes in enumerate(pack.minutes):
        if (item_index := MinuteFinder(minutes.items, ()).index_of_table(table)) is not None:
            return index, item_index
    return None


def _check_detached(tables: Sequence[Table]) -> Iterator[Diagnostic]:
    """Report figures without a header that follow a table whose header has a scale, as on its next page."""
    by_sign: dict[str, list[Table]] = {}
    for headed, *rest in group_consecutive(tables, lambda parts, table: _may_continue(parts[-1], table)):
        if rest and (sign := _scale_of(headed)):
            by_sign.setdefault(sign, []).extend(filter(_lacks_unit, rest))
    for sign, detached in by_sign.items():
        if detached:
            message = f"Some figures have no header and no value in pounds. The table before them has {quoted(sign)}."
            where = tuple(place for table in detached for place in table.where)
            yield Diagnostic(code="table-scale-unclear", message=message, where=where)


def _scale_of(table: Table) -> str:
    """The header or caption that says that a table is in thousands or millions of pounds; empty if none does."""
    headers = _units_at_end(table) or table.columns
    return next((text for text in (*headers, table.title, table.notes) if text and "£" in text and scales_in(text)), "")


def _units_at_end(table: Table) -> list[str]:
    """The units below a table's last figures, as in a header that a gap or a page break follows: "£000"."""
    for row in reversed(table.rows[-MAX_HEADER_LINES:]):
        units = [text for text in row if "£" in text and names_unit(text)]
        if units or any(map(read_amount, row)):
            return units
    return []


def _may_continue(above: Table, below: Table) -> bool:
    """Whether a table has no header or title of its own, and is on the last page of another or on the next."""
    if below.columns or _units_at_end(below):
        return False
    if below.title not in (None, above.title) and not _units_at_end(above):
        return False
    end = max((place.page or 0 for place in above.where), default=0)
    start = (below.where[0].page or 0) if below.where else 0
    return end <= start <= end + 1


def _lacks_unit(table: Table) -> bool:
    """Whether most rows have a figure, and no figure is in pounds."""
    money = read_money(table.columns, table.rows, (table.title, table.notes))
    units = [{cell.amount.unit for cell in row[1:] if cell.amount} for row in money]
    return 2 * sum(None in row for row in units) > len(units) and all(row.isdisjoint(SCALE) for row in units)
