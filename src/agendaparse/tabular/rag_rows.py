"""The archive's rows for RAG tables. An indicator printed in both a summary and a detail table gets one row."""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import Any

from agendaparse import models
from agendaparse.matching.repeats import find_repeats, merged_row, period_date, repeated_rows, table_date
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.values import figure_columns
from agendaparse.tabular.collect import RowNode


def add_rag_rows(parents: Sequence[RowNode], pack: models.AgendaPack) -> None:
    """Add the rows of a pack's RAG tables, and the periods printed beside each; `parents` has an entry per table."""
    report_date = next((report.date for report in pack.reports if report.date), None)
    sections = SectionIndex(pack)
    dates = [
        table_date(table, None if sections.is_in_later_pack(table) else paper.context.date or report_date)
        for paper, table in zip(parents, pack.rag_tables, strict=True)
    ]
    repeats = find_repeats(pack.rag_tables)
    omitted = repeated_rows(repeats)
    for number, (paper, table) in enumerate(zip(parents, pack.rag_tables, strict=True)):
        path = f"rag_tables/{number}"
        period_end = table.period_end
        for index, row in enumerate(table.rows):
            if (number, index) in omitted:
                continue
            figures = _figures(row)
            summary_table = None
            if positions := repeats.get((number, index)):
                others = [pack.rag_tables[other_table].rows[other_row] for other_table, other_row in positions]
                figures = _figures(row, *others)
                summary_table = pack.rag_tables[positions[0][0]].title
                row = reduce(merged_row, others, row).model_copy(update={"cells": row.cells})  # of the cited page
            node = paper.add(
                "rag_rows", f"{path}/rows/{index}", row, where=row.where or table.where,
                rag_table=f"{paper.id}/{path}", table_title=table.title, period=table.period, as_at=dates[number],
                agenda_item=paper.agenda_item, report_title=table.report, position=index, group_heading=row.group,
                period_end=period_end, summary_table=summary_table, **figures,
            )  # fmt: skip
            node.add_text("rag", row.commentary, title=row.title or table.title, number=row.ref)
            for period_index, period in enumerate(row.history):
                node.add(
                    "rag_periods", f"history/{period_index}", period,
                    as_at=period_date(period.period, dates[number]),
                    **figure_columns(period.target_value, period.actual_value),
                )  # fmt: skip


def _figures(*rows: models.RagRow) -> dict[str, Any]:
    """The numbers of a row or else of its repeat. Each is read in its own table, whose headers give its scale."""
    target = next((row.target_value for row in rows if row.target), None)
    actual = next((row.actual_value for row in rows if row.actual), None)
    return figure_columns(target, actual)
