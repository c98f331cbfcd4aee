"""Build the models of RAG tables, with a diagnostic for each repair or conflict."""

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.rag_tables.label import LabelledRagTable
from agendaparse.models.rag import RagTable


def build_rag_tables(tables: Sequence[LabelledRagTable], ctx: Context) -> tuple[RagTable, ...]:
    """Build the model of each table that has any rows."""
    built = (ctx.guarded(_build_table, table, ctx) for table in tables)
    return tuple(table for table in built if table is not None and table.rows)


def _build_table(table: LabelledRagTable, ctx: Context) -> RagTable:
    from agendaparse.extractors.rag_tables.values import read_rows  # slow to import

    found = table.found
    paper = table.paper
    title, heading = found.title(paper)
    report = paper if paper.kind == "report" else paper.parent
    return RagTable(
        title=title,
        agenda_item=paper.agenda_item,
        report=report.title if report else None,
        period=table.period,
        summary=table.summary,
        columns=tuple(filter(None, found.structure.header.columns)),
        rows=read_rows(found.structure, ctx),
        from_picture=found.from_picture,
        where=ctx.where([heading, *found.parts] if heading else found.parts),
    )
