"""The rows of RAG tables. An indicator that is printed in both a summary and a detail table gets one row."""

import datetime as dt
from collections.abc import Iterator, Mapping, Sequence
from functools import reduce
from typing import Any

from agendaparse import models
from agendaparse.matching.repeats import find_repeats, merged_row, repeated_rows
from agendaparse.models.values import figure_columns

RATING_PREFIX = "rating_"


def indicators(
    tables: Sequence[models.RagTable], dates: Sequence[dt.date | None], *, repeats: bool = False
) -> Iterator[tuple[int, models.RagRow, dict[str, Any]]]:
    """Yield each row with the index of its table, and with the columns that come from the tables.

    Args:
        tables: The tables.
        dates: The date that each reports on.
        repeats: Whether to keep every printed row, and mark the briefer ones in the column `is_repeat`.
    """
    found = find_repeats(tables)
    briefer = repeated_rows(found)
    for number, (table, date) in enumerate(zip(tables, dates, strict=True)):
        of_table = {
            "table_title": table.title, "period": table.period, "period_end": table.period_end, "as_at": date,
            "agenda_item": table.agenda_item, "report_title": table.report, "from_picture": table.from_picture,
        }  # fmt: skip
        for index, row in enumerate(table.rows):
            positions = found.get((number, index), ())
            summary_table = tables[positions[0][0]].title if positions else None
            values = {**of_table, "position": index, "summary_table": summary_table}
            if repeats:
                yield number, row, values | {"is_repeat": (number, index) in briefer}
            elif positions:
                others = [tables[other_table].rows[other_row] for other_table, other_row in positions]
                merged = reduce(merged_row, others, row).model_copy(update={"cells": row.cells})  # of the cited page
                yield number, merged, values | _figures(row, *others)
            elif (number, index) not in briefer:
                yield number, row, values


def _figures(*rows: models.RagRow) -> dict[str, Any]:
    """The numbers of a row or else of its repeat. Each is read in its own table, whose headers give its scale."""
    target = next((row.target_value for row in rows if row.target), None)
    actual = next((row.actual_value for row in rows if row.actual), None)
    return figure_columns(target, actual)


def aspect_columns(rows: Sequence[Mapping[str, Any]]) -> dict[str, list[str | None]]:
    """A column for each rating of the rows that have no status: "Cost RAG" gives `rating_cost_rag`."""
    columns: dict[str, list[str | None]] = {}
    for index, row in enumerate(rows):
        for rating in () if row["status"] else row["ratings"] or ():
            name = RATING_PREFIX + "_".join(rating["column"].lower().split())
            if name not in columns:
                columns[name] = [None] * len(rows)
            columns[name][index] = rating["text"]
    return columns
