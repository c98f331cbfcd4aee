"""Build the models of RAG tables, with a diagnostic for each repair or conflict."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.rag_tables.label import LabelledRagTable
from agendaparse.models.rag import RagTable


def extract_rag_tables(tables: Sequence[LabelledRagTable], ctx: Context) -> tuple[RagTable, ...]:
    """Build the model of each table that has any rows."""
    built = (ctx.guarded(_build_table, table, ctx) for table in tables)
    return tuple(table for table in built if table is not None and table.rows)


def _build_table(table: LabelledRagTable, ctx: Context) -> RagTable:
    from agendaparse.extractors.rag_tables.values import read_rows  # slow to import

    return RagTable(
        title=table.title,
        agenda_item=table.agenda_item,
        report=table.report,
        period=table.period,
        summary=table.summary,
        columns=tuple(filter(None, table.structure.header.columns)),
        rows=read_rows(table.structure, ctx),
        where=ctx.where(table.sources),
    )
