"""The columns of a table's sheet: their order, their widths, and which are hidden."""

from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.export.worksheet import SheetColumn
from agendaparse.tabular.definitions.columns import ArchiveTable

FILTER_BUTTON_CHARS: Final = 2
DATE_CHARS: Final = 10  # also enough for a decimal
TIMESTAMP_CHARS: Final = 16
LIST_ENTRY_CHARS: Final = 15
MAX_NAME_CHARS: Final = 16
MAX_NAME_LINES: Final = 6
MAX_TITLE_CHARS: Final = 36
MAX_PROSE_CHARS: Final = 70

_PROSE: Final = frozenset(
    """text commentary message interest description executive_summary purpose reason_for_recommendation decision
    recommendation motion_text proposal outcome_raw row_text summary notices ayes_named noes_named""".split()
)
_TITLES: Final = frozenset(
    {"title", "minute_title", "record_title", "rag_row_title", "site", "file", "lead_in", "figure_label"}
)
_REDUNDANT: Final = {
    "agenda_items": ("position",),
    "minutes": ("position",),
    "items": ("position",),
    "resolutions": ("clauses",),
    "recommendations": ("clauses",),
    "reports": ("header",),
    "rag_rows": ("position", "ref_raw", "cells"),
}
"""Columns that only count the rows, or repeat the other columns in a form for programs."""


def sheet_columns(table: ArchiveTable, rows: pa.Table) -> list[SheetColumn]:
    """Lay out the sheet of a table, given its rows with their names. Ids and empty columns are hidden."""
    longest = {name: _longest_chars(rows[name]) for name in rows.column_names}
    hidden = {column.name for column in table.columns if column.is_internal}.union(_REDUNDANT.get(table.name, ()))
    columns = []
    for name in filter("citation".__ne__, table.frame_columns):  # a sheet has the file and the page, to filter by
        chars = max(len(name) + FILTER_BUTTON_CHARS, _width(name, longest[name]))
        is_shown = longest[name] if len(rows) else name in table.brief_columns
        columns.append(SheetColumn(name, chars, hidden=name in hidden or not is_shown))
    return columns


def _width(name: str, longest: int) -> int:
    """Most columns are narrow, so that more of them are on the first screen."""
    if name in _PROSE:
        return min(longest, MAX_PROSE_CHARS)
    if name in _TITLES or longest > MAX_NAME_LINES * MAX_NAME_CHARS:
        return min(longest, MAX_TITLE_CHARS)
    return min(longest, MAX_NAME_CHARS)


def _longest_chars(values: pa.ChunkedArray) -> int:
    """Estimate the length of the longest value. It is 0 if all are null or empty."""
    if values.null_count == len(values):
        return 0
    if pa.types.is_list(values.type):
        return LIST_ENTRY_CHARS * int(pc.max(pc.list_value_length(values)).as_py())
    if pa.types.is_timestamp(values.type):
        return TIMESTAMP_CHARS
    if pa.types.is_temporal(values.type) or pa.types.is_floating(values.type):
        return DATE_CHARS
    return int(pc.max(pc.utf8_length(values.cast(pa.string()))).as_py())
