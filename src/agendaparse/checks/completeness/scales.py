"""Checks that the scale of each column of money is known."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.checks.completeness.findings import quoted
from agendaparse.grammar.tables.money_columns import unclear_scale
from agendaparse.models import AgendaPack, Diagnostic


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
            yield Diagnostic(code="table-scale-unclear", message=message, where=table.where)
