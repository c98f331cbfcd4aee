"""Give the rows of RAG tables their `indicator_id`, which is the `id` of the first row of their history."""

import datetime as dt
from collections.abc import Collection, Iterable, Mapping
from typing import Any, Final

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.grammar.text import folded_words
from agendaparse.matching.indicators import ReportedRow, identify
from agendaparse.utils.grouping import group_by

Row = Mapping[str, Any]

INDICATOR_COLUMNS: Final = (
    "id", "pack", "council", "committee", "meeting_date", "as_at", "rag_table", "table_title", "group_heading",
    "position", "ref", "title", "status", "actual", "indicator_id", "report_title",
)  # fmt: skip
"""The columns of `rag_rows` that this module reads."""


def history_order(row: Row) -> tuple[dt.date, dt.date, str, str, int]:
    """Sort key: the date reported on, then that of the meeting, then the printed order."""
    reported = row["meeting_date"] or dt.date.min
    return row["as_at"] or reported, reported, row["pack"], row["rag_table"], row["position"]


def indicator_ids(rows: Iterable[Row]) -> dict[str, str]:
    """Return the `indicator_id` for the `id` of each row. A history stays within one council and committee."""
    ids: dict[str, str] = {}
    for rows_of_body in group_by(sorted(rows, key=history_order), _body).values():
        reports = group_by(rows_of_body, lambda row: (row["pack"], row["as_at"])).values()
        identified = identify([_reported(row) for row in report] for report in reports)
        first_rows: dict[int, str] = {}
        for report, numbers in zip(reports, identified, strict=True):
            for row, number in zip(report, numbers, strict=True):
                ids[row["id"]] = first_rows.setdefault(number, row["id"])
    return ids


def link_indicators(parts: Mapping[str, pa.Table], packs: Collection[str] | None) -> tuple[dict[str, str], set[str]]:
    """Identify the indicators of the councils that have RAG rows in some packs, or of all if `packs` is None.

    Args:
        parts: The rows of `rag_rows` by chunk.
        packs: The packs that have changed.

    Returns:
        The result of `indicator_ids`, and the chunks in which it differs from what is stored.
    """
    if packs is not None:
        in_packs = is_in("pack", packs)
        councils = {name for part in parts.values() for name in part.filter(in_packs)["council"].to_pylist()}
        parts = {chunk: part.filter(is_in("council", councils)) for chunk, part in parts.items()}
    rows = [(chunk, row) for chunk, part in parts.items() for row in part.to_pylist()]
    ids = indicator_ids(row for _, row in rows)
    return ids, {chunk for chunk, row in rows if ids[row["id"]] != row["indicator_id"]}


def _body(row: Row) -> tuple[str, ...]:
    return tuple(" ".join(folded_words(row[name] or "")) for name in ("council", "committee"))


def _reported(row: Row) -> ReportedRow:
    result = row["status"], row["actual"]
    return ReportedRow(
        row["ref"], row["title"], row["table_title"], row["group_heading"], row["as_at"], result, row["report_title"]
    )
