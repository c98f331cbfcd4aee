"""The archive's rows for RAG tables. An indicator printed in both a summary and a detail table gets one row."""

from __future__ import annotations

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import Any, NamedTuple

from agendaparse import models
from agendaparse.archive.writing.collect import RowNode
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.tables.periods import find_period, last_day
from agendaparse.grammar.text import fold, words_in
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.values import end_date, figure_columns

MIN_TITLE_OVERLAP = 0.6  # share of the shorter title's words that two wordings of one indicator have in common
_STOP_WORDS = frozenset(
    "a an and are by for in number of percentage proportion that the to were which who with".split()
)
_OWN_FIELDS = {"ref_raw", "group", "title", "status", "status_raw", "status_source", "history", "cells", "where"}
_FIELDS = tuple(name for name in models.RagRow.model_fields if name not in _OWN_FIELDS)
"""The fields that a row takes from its repeat if it lacks them."""

RowIndex = tuple[int, int]
"""The index of a table in the pack, and of a row in the table."""


class _ComparedRow(NamedTuple):
    position: RowIndex
    row: models.RagRow
    columns: tuple[str, ...]
    words: frozenset[str]


def add_rag_rows(parents: Sequence[RowNode], pack: models.AgendaPack) -> None:
    """Add the rows of a pack's RAG tables, and the periods printed beside each; `parents` has an entry per table."""
    report_date = next((report.date for report in pack.reports if report.date), None)
    sections = SectionIndex(pack)
    dates = [
        _table_date(table, None if sections.is_in_later_pack(table) else paper.context.date or report_date)
        for paper, table in zip(parents, pack.rag_tables, strict=True)
    ]
    repeats = find_repeats(pack.rag_tables, dates)
    omitted = set(repeats.values())
    for number, (paper, table) in enumerate(zip(parents, pack.rag_tables, strict=True)):
        path = f"rag_tables/{number}"
        period_end = table.period_end
        for index, row in enumerate(table.rows):
            if (number, index) in omitted:
                continue
            figures = _figures(row)
            if (repeat := repeats.get((number, index))) is not None:
                other = pack.rag_tables[repeat[0]].rows[repeat[1]]
                figures = _figures(row, other)
                row = row.model_copy(update={name: getattr(row, name) or getattr(other, name) for name in _FIELDS})
            node = paper.add(
                "rag_rows", f"{path}/rows/{index}", row, where=row.where or table.where,
                rag_table=f"{paper.id}/{path}", table_title=table.title, period=table.period, as_at=dates[number],
                agenda_item=paper.agenda_item, report_title=table.report, position=index, group_heading=row.group,
                period_end=period_end, **figures,
            )  # fmt: skip
            node.add_text("rag", row.commentary, title=row.title or table.title, number=row.ref)
            for period_index, period in enumerate(row.history):
                node.add(
                    "rag_periods", f"history/{period_index}", period, as_at=_as_at(period.period, dates[number]),
                    **figure_columns(period.target_value, period.actual_value),
                )  # fmt: skip


def _figures(*rows: models.RagRow) -> dict[str, Any]:
    """The numbers of a row or else of its repeat. Each is read in its own table, whose headers give its scale."""
    target = next((row.target_value for row in rows if row.target), None)
    actual = next((row.actual_value for row in rows if row.actual), None)
    return figure_columns(target, actual)


def _table_date(table: models.RagTable, reported: dt.date | None) -> dt.date | None:
    """The date that a table reports on: the end of its period, else the date of its report, else that in its title."""
    return _as_at(table.period, reported) or reported or parse_date(table.title or "")


def _as_at(period: str | None, reported: dt.date | None) -> dt.date | None:
    """The last day of a period; for a year that has not ended, the date of the report."""
    end = end_date(period) or last_day(period or "", reported=reported)
    is_year = (found := find_period(period or "")) is not None and found.whole_year
    return min(end, reported) if end and reported and is_year else end


def find_repeats(tables: Sequence[models.RagTable], dates: Sequence[dt.date | None]) -> dict[RowIndex, RowIndex]:
    """Pair the rows that report the same indicator in two tables of one agenda item.

    Args:
        tables: The tables of a pack.
        dates: The last day of each table's period.

    Returns:
        For the fuller row of each pair, the position of the row that repeats it.
    """
    pairs: list[tuple[_ComparedRow, _ComparedRow]] = []
    paired: set[RowIndex] = set()
    for _, one, other in sorted(_candidates(tables, dates), key=lambda candidate: -candidate[0]):
        if not {one.position, other.position} & paired:
            paired |= {one.position, other.position}
            pairs.append((one, other) if _filled_fields(one.row) > _filled_fields(other.row) else (other, one))
    # Similar wording alone is not enough: it must hold for most of the summary table.
    matched = Counter(repeat.position[0] for _, repeat in pairs)
    return {
        kept.position: repeat.position
        for kept, repeat in pairs
        if kept.words == repeat.words or 2 * matched[repeat.position[0]] > len(tables[repeat.position[0]].rows)
    }


def _candidates(
    tables: Sequence[models.RagTable], dates: Sequence[dt.date | None]
) -> Iterator[tuple[float, _ComparedRow, _ComparedRow]]:
    """The pairs of rows with one agenda item, period and status that may be one indicator, with their similarity."""
    groups: dict[object, dict[int, list[_ComparedRow]]] = defaultdict(lambda: defaultdict(list))
    for number, table in enumerate(tables):
        for index, row in enumerate(table.rows):
            words = frozenset(words_in(fold(row.title or ""))) - _STOP_WORDS
            if words:
                candidate = _ComparedRow((number, index), row, table.columns, words)
                groups[table.agenda_item, dates[number], row.status][number].append(candidate)
    for first, second in (pair for group in groups.values() for pair in combinations(group.values(), 2)):
        for one, other in ((one, other) for one in first for other in second):
            if _may_be_same(one, other):
                yield len(one.words & other.words) / len(one.words | other.words), one, other


def _may_be_same(one: _ComparedRow, other: _ComparedRow) -> bool:
    if len(one.words & other.words) < MIN_TITLE_OVERLAP * min(len(one.words), len(other.words)):
        return False
    values = [(getattr(one.row, name), getattr(other.row, name)) for name in ("ref", "actual", "target")]
    if any(a and b and fold(a) != fold(b) for a, b in values):
        return False
    if one.columns[1:] != other.columns[1:]:
        return True
    # Tables with the same columns are usually for different services, which share indicators such as sickness.
    return one.words == other.words and any(a and b for a, b in values[:2])


def _filled_fields(row: models.RagRow) -> int:
    return sum(getattr(row, name) not in (None, {}) for name in _FIELDS)
