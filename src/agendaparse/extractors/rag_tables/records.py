"""Build the models of RAG tables, with a diagnostic for each repair or conflict."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.rag_tables.label import LabelledRagTable
from agendaparse.models.rag import RagPeriod, RagRow, RagTable

if TYPE_CHECKING:
    from agendaparse.extractors.rag_tables.values import PeriodValues, RowValues


def extract_rag_tables(tables: Sequence[LabelledRagTable], ctx: Context) -> tuple[RagTable, ...]:
    """Build the model of each table that has any rows."""
    built = (ctx.guarded(_build_table, table, ctx) for table in tables)
    return tuple(table for table in built if table is not None and table.rows)


def _build_table(table: LabelledRagTable, ctx: Context) -> RagTable:
    from agendaparse.extractors.rag_tables.values import read_rows  # slow to import

    rows, findings = read_rows(table.structure)
    for finding in findings:
        ctx.add_diagnostic(finding.code, finding.message, finding.cells)
    return RagTable(
        title=table.title,
        agenda_item=table.agenda_item,
        report=table.report,
        period=table.period,
        summary=table.summary,
        columns=tuple(filter(None, table.structure.header.columns)),
        rows=tuple(_build_row(row, ctx) for row in rows),
        where=ctx.where(table.sources),
    )


def _build_row(row: RowValues, ctx: Context) -> RagRow:
    return RagRow(
        ref=row.ref,
        ref_raw=row.ref_raw,
        group=row.group,
        title=row.title,
        status=row.status,
        status_raw=row.status_raw,
        status_source=row.status_source,
        previous_status=row.previous_status,
        direction=row.direction,
        due=row.due,
        lead=row.owner,
        partners=row.partners,
        target=row.target,
        tolerance=row.tolerance,
        actual=row.actual,
        previous=row.previous,
        commentary=row.commentary,
        cells=row.cells,
        ratings=row.ratings,
        history=tuple(_build_period(period, ctx) for period in row.history),
        where=ctx.where(row.sources),
    )


def _build_period(period: PeriodValues, ctx: Context) -> RagPeriod:
    return RagPeriod(
        period=period.label,
        actual=period.actual,
        target=period.target,
        status=period.status,
        where=ctx.where(period.sources),
    )
