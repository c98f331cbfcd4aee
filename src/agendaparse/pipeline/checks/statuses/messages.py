"""The diagnostics about statuses that are in no RAG row, with what the user can do about them."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.context import Context
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.statuses.marks import BLANK, Form, PrintedLine
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.extractors.rag_tables.objections import Objection


def report_lost(lost: Sequence[PrintedLine], read: Collection[Table | None], pack: AgendaPack, ctx: Context) -> None:
    """Add one warning for the statuses in a paper's tables, and one for those in its text. `read` gave some rows."""
    for lines in group_by(lost, lambda line: line.table is None).values():
        first = lines[0]
        if len(lines) == 1:
            message = f"The status of {quoted(first.text)} is in no RAG row."
        elif all(line.marks[0].status == BLANK for line in lines):
            message = (
                f"{len(lines)} rows have an empty status, from {quoted(first.text)}. "
                "If a converter dropped their icons or colours, pass the original file."
            )
        else:
            message = f"{len(lines)} printed statuses are in no RAG row, from {quoted(first.text)}."
        if first.table is None and pack.source.media_type in ("text/plain", "text/markdown"):
            message += " If the text was taken from a PDF, pass the PDF itself, which keeps the cells of its tables."
        if first.table is not None and first.table not in read:
            message += _profile_advice(first.table, lines)
        ctx.add_diagnostic("table-unclaimed", message, *(line.parts for line in lines), counts={"statuses": len(lines)})


def report_unrated(table: Table, lines: Sequence[PrintedLine], reason: Objection, ctx: Context) -> None:
    """Say why a coloured table gave no rows, in a warning if the reason is uncertain."""
    message = (
        f"The coloured table that starts {quoted(table.text)} gave no RAG rows, "
        f"because {reason.value}. Its colours are in `table.colours` of its block in `Section.blocks`."
    )
    if reason.is_certain:
        ctx.add_diagnostic("table-not-rated", message, table)
    else:
        ctx.add_diagnostic("table-unclaimed", message + _profile_advice(table, lines), table)


def _profile_advice(table: Table, lines: Sequence[PrintedLine]) -> str:
    """The line of a profile that reads the column with most statuses. Cards and unnamed columns have none."""
    from agendaparse.extractors.rag_tables.rows import plain_header, rag_header  # slow to import

    marks = (mark for line in lines if line.table is table and not line.is_field for mark in line.marks[:1])
    cells = (mark.source for mark in marks if mark.form is not Form.GROUP)
    for column, _ in Counter(cell.column for cell in cells if isinstance(cell, Cell)).most_common(1):
        top = rag_header(table)
        if header := (top if top.rows else plain_header(table, top)).columns[column]:
            entry = f"status = [{json.dumps(header, ensure_ascii=False)}]"
            return f" To read the column “{header}” as the status, add `{entry}` to a profile's `[rag_columns]`."
    return ""
