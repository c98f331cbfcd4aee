"""RAG tables: scorecards, action plans, savings trackers and risk registers that rate their rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from agendaparse.document import Item, Role, RoleName, Table
from agendaparse.extractors.context import Context
from agendaparse.extractors.rag.build import build_table
from agendaparse.extractors.rag.legend import read_key
from agendaparse.extractors.rag.period import PeriodFinder
from agendaparse.extractors.rag.structure import read_structure
from agendaparse.extractors.rag.tables import FoundRagTable, find_tables
from agendaparse.extractors.rag.totals import Totals, read_totals
from agendaparse.models.rag import RagTable
from agendaparse.split.paper import Paper

__all__ = ["cell_roles", "extract_rag_tables", "has_rag_table", "holds_status"]

NOT_READ = frozenset({"front_sheet", "minutes", "blank"})
"""Papers that report no performance. An action list in minutes belongs to the minutes."""


def holds_status(table: Table) -> bool:
    """Whether a table is a RAG table or counts the statuses of one, and so is not an ordinary table."""
    return bool(read_totals(table)) or read_structure(table) is not None


def has_rag_table(paper: Paper) -> bool:
    """Whether a paper has a RAG table. This builds no models and changes nothing."""
    return paper.kind not in NOT_READ and bool(_found_tables(paper.items))


def cell_roles(items: Sequence[Item]) -> dict[int, Role]:
    """The field that each block of a RAG table supplies, and why, for `agendaparse inspect`; keyed by `id(block)`."""
    roles: dict[int, Role] = {}
    for structure in (found.structure for found in _found_tables(items)):
        for name, column in structure.fields.items():
            header = structure.header.columns[column]
            reason = f"its column is headed “{header}”" if header else "the position and content of its column"
            blocks = (block for row in structure.rows if column in row.cells for block in row.cells[column].blocks)
            roles |= dict.fromkeys(map(id, blocks), Role(RoleName.RAG_CELL, reason, detail=name.replace("_", " ")))
    return roles


def _found_tables(items: Sequence[Item]) -> list[FoundRagTable]:
    if not any(isinstance(item, Table) for item in items):
        return []
    return [found for found in find_tables(items, read_key(items)) if isinstance(found, FoundRagTable)]


def extract_rag_tables(papers: Sequence[Paper], ctx: Context) -> tuple[RagTable, ...]:
    """Read every table that reports red, amber and green status, in document order.

    Args:
        papers: All papers of the document.
        ctx: Cites evidence and collects diagnostics.
    """
    readable = (paper for paper in papers if paper.kind not in NOT_READ)
    by_item = groupby(readable, key=lambda paper: paper.agenda_item)
    return tuple(table for _, group in by_item for table in _tables_of_item(list(group), ctx))


def _tables_of_item(papers: Sequence[Paper], ctx: Context) -> Iterator[RagTable]:
    """The RAG tables in the papers of one agenda item, which share a key and a reporting period."""
    if not any(isinstance(item, Table) for paper in papers for item in paper.items):
        return
    key = read_key(item for paper in papers for item in paper.items)
    periods = PeriodFinder(papers)
    totals: list[Totals] = []
    for paper in papers:
        if paper.parent is None:
            totals = []
        report = paper if paper.kind == "report" else paper.parent
        for found in find_tables(paper.items, key):
            if isinstance(found, Totals):
                totals.append(found)
                continue
            title, title_block = found.title(paper)
            described = RagTable(
                title=title,
                agenda_item=paper.agenda_item,
                report=report.title if report else None,
                period=periods.period(found, title, paper),
                summary=_summary(totals, title),
                where=ctx.where(title_block or (), found.parts),
            )
            totals = [one for one in totals if one.label is not None]
            table = ctx.guarded(build_table, described, found.structure, ctx)
            if table is not None and table.rows:
                yield table


def _summary(totals: Sequence[Totals], title: str | None) -> dict[str, int] | None:
    """The totals labelled with a table's title, else the only unlabelled ones printed since the previous table."""
    unlabelled = [one for one in totals if one.label is None]
    matching = [one for one in totals if one.match_title(title or "")] or (unlabelled if len(unlabelled) == 1 else [])
    return matching[0].counts if matching else None
