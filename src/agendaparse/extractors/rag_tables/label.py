"""The entry points of the labelling stage for RAG tables."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain, groupby
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Item, Role, RoleName, Table
from agendaparse.extractors.common.printed_tables import has_traffic_lights
from agendaparse.extractors.rag_tables.cards.cues import has_labelled_lines, states_ratings
from agendaparse.grammar.tables.columns import ADDED_HEADERS, names_rag
from agendaparse.grammar.tables.status import rag_grade
from agendaparse.split import Paper

if TYPE_CHECKING:  # the rules are slow to import, and many papers have no table
    from agendaparse.extractors.rag_tables.status_counts import Totals
    from agendaparse.extractors.rag_tables.structure import RagStructure
    from agendaparse.extractors.rag_tables.tables import FoundRagTable

_PROCEEDINGS = frozenset({"front_sheet", "minutes", "blank"})
"""Papers in which a RAG table needs colours, their names or a profile. A plain action list belongs to its minutes."""


class LabelledRagTable(NamedTuple):
    """A RAG table with its paper, the period that it reports on and its printed totals by status."""

    found: FoundRagTable
    paper: Paper
    period: str | None
    summary: dict[str, int] | None


def status_test(tables: Iterable[LabelledRagTable]) -> Callable[[Table], bool]:
    """Return a test of whether a table is in one of these or counts statuses, and so is not an ordinary table."""
    from agendaparse.extractors.rag_tables.status_counts import read_totals

    parts = (part for table in tables for part in table.found.parts if isinstance(part, Table))
    used = {block for part in parts for block in _block_ids(part)}
    return lambda table: not used.isdisjoint(_block_ids(table)) or bool(read_totals(table))


def _block_ids(table: Table) -> Iterator[int]:
    """The identities of a table's blocks, which any part that was cut from it shares."""
    return (id(block) for cell in table.cells for block in cell.blocks)


def has_rag_table(paper: Paper) -> bool:
    """Whether a paper has a RAG table."""
    return paper.kind not in _PROCEEDINGS and any(_tables_of_item([paper]))


def find_matrices_and_charts(paper: Paper) -> list[Table]:
    """The scoring matrices and charts of a paper, without the shaded budgets that look like them."""
    from agendaparse.extractors.rag_tables.unrated import has_columns_of_figures, matrices_and_charts

    tables = [item for item in paper.items if isinstance(item, Table)]
    if any("£" in table.text for table in tables):  # a budget may print its unit only on its first page
        tables = [table for table in tables if not has_columns_of_figures(table)]
    return list(matrices_and_charts(tables))


def cell_roles(items: Sequence[Item]) -> dict[int, Role]:
    """The field that each block of a RAG table supplies, and why, for `agendaparse inspect`; keyed by `id(block)`."""
    roles: dict[int, Role] = {}
    for table in _tables_of_item([Paper("other", None, None, [], list(items))]):
        structure = table.found.structure
        names: dict[int, str] = {column: name for name, column in structure.fields.items()}
        names |= {aspect.index: "ratings" for aspect in structure.aspects}
        for column, name in names.items():
            header = structure.header.columns[column]
            reason = f"its column is headed “{header}”" if header else "the position and content of its column"
            blocks = (block for row in structure.rows if column in row.cells for block in row.cells[column].blocks)
            roles |= dict.fromkeys(map(id, blocks), Role(RoleName.RAG_CELL, reason, detail=name.replace("_", " ")))
    return roles


def _may_have_ratings(items: Sequence[Item]) -> bool:
    return any(isinstance(item, Table) for item in items) or has_labelled_lines(items) or states_ratings(items)


def label_rag_tables(papers: Sequence[Paper]) -> list[LabelledRagTable]:
    """Find every table that reports red, amber and green status, in document order."""
    readable = (paper for paper in papers if not _is_proceedings(paper) or _may_have_grades(paper))
    by_item = groupby(readable, key=lambda paper: paper.agenda_item)
    return [table for _, group in by_item for table in _tables_of_item(list(group))]


def _is_proceedings(paper: Paper) -> bool:
    """Whether a paper's plain lists of actions are its own. A table that the caller handed over never is."""
    return paper.kind in _PROCEEDINGS and not any(isinstance(item, Table) and item.given for item in paper.items)


def _may_have_grades(paper: Paper) -> bool:
    """Whether a table of the paper has grades. Other minutes and front sheets give no rows and no totals."""
    tables = [item for item in paper.items if isinstance(item, Table)]
    texts = (cell.text for table in tables for cell in table.cells)
    return bool(ADDED_HEADERS.added) or any(map(has_traffic_lights, tables)) or any(map(rag_grade, texts))


def _uses_colours(structure: RagStructure) -> bool:
    """Whether a table's statuses are colours or their names. "A" alone may stand for "absent"."""
    status = structure.status
    if status is None or status.lights or status.is_declared or names_rag(status.header):
        return True
    graded = list(filter(rag_grade, status.texts))
    return len(set(map(rag_grade, graded))) > 1 or any(len(text) > 1 and " " not in text for text in graded)


def _tables_of_item(papers: Sequence[Paper]) -> Iterator[LabelledRagTable]:
    """The RAG tables in the papers of one agenda item, which share a key and a reporting period."""
    if not any(_may_have_ratings(paper.items) for paper in papers):
        return
    from agendaparse.extractors.rag_tables.legend import read_key
    from agendaparse.extractors.rag_tables.papers import read_paper, without_repeats
    from agendaparse.extractors.rag_tables.reporting_period import PeriodFinder, own_period
    from agendaparse.extractors.rag_tables.status_counts import Totals

    key = read_key([item for paper in papers for item in paper.items])
    totals: list[Totals] = []
    by_paper = without_repeats([read_paper(paper.items, key, paper.pages) for paper in papers])
    periods = PeriodFinder(papers, chain.from_iterable(by_paper))
    for paper, tables in zip(papers, by_paper, strict=True):
        if paper.parent is None:
            totals = []
        is_rated = False  # the last table
        for found in tables:
            if isinstance(found, Totals):
                totals.append(found)
                continue
            if _is_proceedings(paper) and (found.is_prose or not _uses_colours(found.structure)):
                continue
            title, _ = found.title(paper)
            is_continued = is_rated and not any(found.structure.header.columns)
            is_rated = is_continued or key.defines_grades or _is_explained(found, title, paper)
            if not is_rated:
                continue
            period = own_period(found, title) if found.is_given else periods.period(found, title, paper)
            yield LabelledRagTable(found, paper, period, _summary(totals, title))
            totals = [total for total in totals if total.label is not None]


def _is_explained(found: FoundRagTable, title: str | None, paper: Paper) -> bool:
    """Whether the table or the paper's words on it say that its colours are ratings."""
    from agendaparse.extractors.rag_tables.explained import colours_are_ratings

    titles = [text for text in (title, paper.title) if text]
    return colours_are_ratings(found.structure, titles, found.above.text if found.above else "")


def _summary(totals: Sequence[Totals], title: str | None) -> dict[str, int] | None:
    """The totals labelled with a table's title, else the only unlabelled ones printed since the previous table."""
    for total in totals:
        if total.match_title(title or ""):
            return total.counts
    unlabelled = [total for total in totals if total.label is None]
    return unlabelled[0].counts if len(unlabelled) == 1 else None
