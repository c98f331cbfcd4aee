"""The sheets of a workbook: its contents, a sheet for each table, and one for each printed table."""

import datetime as dt
from collections.abc import Iterator, Sequence
from itertools import groupby, islice, zip_longest
from typing import Any, Final, NamedTuple

import pyarrow as pa

from agendaparse.archive.export.printed import PrintedTable, printed_tables
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.archive.export.sheet_columns import FILTER_BUTTON_CHARS, MAX_PROSE_CHARS, sheet_columns
from agendaparse.archive.export.worksheet import LINK_COLOUR, SheetColumn, Style, Styled, Worksheet
from agendaparse.archive.query.frames import read_columns
from agendaparse.display.status import CELL_FILLS
from agendaparse.display.wording import in_pounds
from agendaparse.exporters.full_text.cells import cells_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import decimal_places, has_own_scale
from agendaparse.grammar.tables.figures import FigureColumn, read_figures
from agendaparse.models.citation import describe_extent
from agendaparse.models.navigation import file_of
from agendaparse.tabular.cells import safe_cell
from agendaparse.tabular.definitions.columns import ArchiveTable
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.rag_rows import RATING_PREFIX, aspect_columns

MAX_CELL_CHARS: Final = 32_767
"""Excel's limit for a cell."""
TRUNCATION_MARK: Final = " […]"
"""Appended to a text that was too long for its cell."""
MAX_NUMBER_DIGITS: Final = 15
"""Excel rounds a longer number."""
FIRST_YEAR: Final = 1900
"""Excel cannot show an earlier date."""
MIN_COLUMN_CHARS: Final = 7

_BATCH_ROWS: Final = 10_000  # that are converted to cells together
_MAIN_SHEETS: Final = {
    "members": "Who is on the committee",
    "agenda_items": "What is on the agenda",
    "minutes": "What the minutes say",
    "reports": "What officers report",
    "rag_rows": "What is red, amber or green",
    "decisions": "What was decided",
}
"""The sheets that the contents lead to."""
_MAIN_FILL: Final = "DDEBF7"
_CONTENTS: Final = (
    SheetColumn("table", 24),
    SheetColumn("rows", 7),
    SheetColumn("texts cut", 10),
    SheetColumn("what a row is", 95),
    SheetColumn("start here", 28),
)
_STATUS_COLUMNS: Final = {"rag_rows": ("status", "previous_status"), "rag_periods": ("status",)}
_STATUS_FILLS: Final = CELL_FILLS | {"complete": CELL_FILLS["blue"], "not_started": CELL_FILLS["grey"]}
_NUMERIC_COLUMNS: Final = frozenset({"target", "actual", "previous"})
_UNCONVERTED: Final = (type(None), int, float)
_NUMBER = regex.compile(r"[+-]?[0-9]{1,15}(?:\.[0-9]+)?")
_SCALE_SUFFIXES: Final = {"£000": '"k"', "£m": '"m"', "£bn": '"bn"'}
_CONTROL = regex.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff\ud800-\udfff]")


class _Summary(NamedTuple):
    """A line of the contents sheet."""

    sheet: str
    rows: int
    truncated: int
    description: str


def write_sheets(book: Any, rowset: Rowset, chosen: Sequence[str], rows_per_sheet: int) -> None:
    """Write the sheets of the chosen tables, or else all. One continues on another after `rows_per_sheet` rows."""
    contents = Worksheet(book, "contents", _CONTENTS)
    for name in chosen or TABLES:
        reader = rowset.reader(name)
        if chosen or len(reader):
            rows = _in_date_order(read_columns(reader, [*reader.columns, *reader.about.lookups]))
            contents.append(_contents_row(_write_table(book, reader.about, rows, rows_per_sheet - 1)))
    for number, printed in enumerate(() if chosen else printed_tables(rowset), 1):
        contents.append(_contents_row(_write_printed_table(book, f"printed {number}", printed)))
    contents.finish()


def _contents_row(summary: _Summary) -> list[Any]:
    name, *details = summary
    guide = _MAIN_SHEETS.get(name)
    style = Style(fill=_MAIN_FILL, bold=True) if guide else Style()
    link = style._replace(colour=LINK_COLOUR, underline="single")
    cells = [Styled(name, link, name), *(Styled(value, style) for value in details)]
    return [*cells, Styled(guide, link, name) if guide else None]


def _write_table(book: Any, table: ArchiveTable, stored: pa.Table, data_rows_per_sheet: int) -> _Summary:
    """Write the rows of an archive's table on as many sheets as they need."""
    columns = sheet_columns(table, stored)
    rated = stored.select(["status", "ratings"]).to_pylist() if table.name == "rag_rows" else []
    for name, ratings in {_CONTROL.sub("", name): ratings for name, ratings in aspect_columns(rated).items()}.items():
        stored = stored.append_column(name, pa.array(ratings, pa.string()))
        columns.append(SheetColumn(name, len(name) + FILTER_BUTTON_CHARS))
    rows = (row for batch in stored.to_batches(_BATCH_ROWS) for row in _rows_of_cells(table, batch, columns))
    truncated = 0
    for part, _ in enumerate(range(0, len(stored) or 1, data_rows_per_sheet), 1):
        title = table.name if part == 1 else f"{table.name} ({part})"
        sheet = Worksheet(book, title, columns, tab_colour=LINK_COLOUR if table.name in _MAIN_SHEETS else None)
        for row in islice(rows, data_rows_per_sheet):
            truncated += sum(cell.endswith(TRUNCATION_MARK) for cell in row if isinstance(cell, str))
            sheet.append(row)
        sheet.finish()
    return _Summary(table.name, len(stored), truncated, table.meaning)


def _in_date_order(rows: pa.Table) -> pa.Table:
    """Sort the rows of several papers by the dates of their meetings, with undated rows last.

    The sort is stable, so a meeting's rows stay in printed order. So do all the rows of a single pack.
    """
    if "meeting_date" not in rows.column_names or len(rows["pack"].unique()) < 2:
        return rows
    return rows.sort_by("meeting_date")


def _rows_of_cells(
    table: ArchiveTable, batch: pa.RecordBatch, columns: Sequence[SheetColumn]
) -> Iterator[tuple[Any, ...]]:
    """Convert a batch by column, so that a run of equal values is converted once."""
    cells_by_column = []
    for column in columns:
        is_status = column.header in _STATUS_COLUMNS.get(table.name, ()) or column.header.startswith(RATING_PREFIX)
        fills = _STATUS_FILLS if is_status else None
        cells: list[Any] = []
        for value, run in groupby(batch[column.header].to_pylist()):
            cell = _cell(column.header, value)
            cells += [_filled(cell, fills.get(value)) if fills else cell] * len(list(run))
        cells_by_column.append(cells)
    return zip(*cells_by_column, strict=True)


def _write_printed_table(book: Any, name: str, printed: PrintedTable) -> _Summary:
    """Write a table of some minutes or a report, with its amounts as numbers and its file and pages at the end."""
    source, title, table = printed
    figures = read_figures(table.columns, table.rows, (table.title, table.notes), (title,))
    values = [list(_printed_cells(column)) for column in figures]
    values += [[None] * len(table.rows) for _ in table.columns[len(values) :]]
    columns = [_printed_column(header or "", cells) for header, cells in zip_longest(table.columns, values)]
    values.append([_cell("file", file_of(table) or source)] * len(table.rows))
    columns.append(_printed_column("file" if table.columns else "", values[-1]))
    if place := describe_extent(table.where):  # in words, since a bare number would pass for one of its figures
        values.append([place] * len(table.rows))
        columns.append(_printed_column("printed on" if table.columns else "", values[-1]))
    sheet = Worksheet(book, name, columns)
    for row, printed_cells in zip(zip(*values, strict=True), cells_of(table), strict=True):
        fills = [CELL_FILLS.get(colour or "") for _, colour in printed_cells]
        sheet.append([_filled(cell, fill) for cell, fill in zip_longest(row, fills)])
    sheet.finish()
    return _Summary(name, len(table.rows), 0, _cell("", f"{title or 'Table'} ({source or 'no name'})"))


def _printed_column(header: str, cells: Sequence[Any]) -> SheetColumn:
    chars = max(MIN_COLUMN_CHARS, len(header) + FILTER_BUTTON_CHARS, *map(_shown_chars, cells))
    return SheetColumn(_cell("", header), min(chars, MAX_PROSE_CHARS))


def _shown_chars(cell: str | Styled | None) -> int:
    """The width of a text, or of a number in its format. A number that does not fit its column is shown as "####"."""
    if isinstance(cell, Styled):
        return len(f"£{cell.value:,.{decimal_places(cell.style.number_format)}f}bn")
    return len(cell or "")


def _printed_cells(column: FigureColumn) -> Iterator[Any]:
    """The cells of a printed column. Each number has a format that shows its decimals, currency and scale."""
    for text, amount in zip(column.texts, column.amounts, strict=True):
        digits = format(0, f".{decimal_places(text)}f")
        if amount is None or sum(map(str.isdecimal, text)) > MAX_NUMBER_DIGITS:
            yield _cell("", text)
        elif amount.pounds is None:
            has_unit = "%" in text or has_own_scale(text)  # which a number would lose
            yield _cell("", text) if has_unit else Styled(amount.number, Style(number_format=digits))
        elif column.has_scales_in_rows:
            yield _pounds_cell([amount.pounds])
        else:
            suffix = _SCALE_SUFFIXES.get(amount.unit or "", "")
            yield Styled(amount.number, Style(number_format=f'"£"#,##{digits}{suffix}'))


def _pounds_cell(sums: Sequence[float]) -> Styled | str | None:
    """One sum as a number, and several as text."""
    if len(sums) == 1:
        return Styled(sums[0], Style(number_format='"£"#,##0.00' if sums[0] % 1 else '"£"#,##0'))
    return "; ".join(map(in_pounds, sums)) or None


def _filled(cell: Any, fill: str | None) -> Any:
    if fill is None:
        return cell
    if isinstance(cell, Styled):
        return Styled(cell.value, cell.style._replace(fill=fill))
    return Styled(cell, Style(fill=fill))


def _cell(column: str, value: Any) -> Any:
    """Convert a value to a type that Excel accepts, with formulas escaped and overlong text truncated."""
    if isinstance(value, _UNCONVERTED):
        return value
    if isinstance(value, dt.datetime):
        return value.replace(tzinfo=None)  # Excel has no time zones
    if isinstance(value, dt.date) and value.year >= FIRST_YEAR:
        return value
    if column == "pounds":
        return _pounds_cell(value)
    if isinstance(value, str):
        value = _CONTROL.sub("", value) or None  # an empty text would not count as blank
        if column in _NUMERIC_COLUMNS and _NUMBER.fullmatch(value or ""):
            return float(value)
    cell = safe_cell(value)
    if isinstance(cell, str) and len(cell) > MAX_CELL_CHARS:
        cell = cell[: MAX_CELL_CHARS - len(TRUNCATION_MARK)] + TRUNCATION_MARK
    return cell
