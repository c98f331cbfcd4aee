"""An Excel workbook with a sheet per table."""

from __future__ import annotations

import errno
import tempfile
import traceback
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from io import BytesIO
from itertools import zip_longest
from pathlib import Path
from typing import Any, Final, NamedTuple

from lxml.etree import SerialisationError

from agendaparse.archive.definitions.columns import ArchiveTable
from agendaparse.archive.definitions.schema import TABLES
from agendaparse.archive.export.printed import printed_tables
from agendaparse.archive.export.rowsets import Rowset, rows
from agendaparse.display.cells import safe_cell
from agendaparse.errors import SourceError, UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import Amount, decimal_places, has_own_scale
from agendaparse.grammar.tables.money_columns import MoneyCell, is_identifier_header, read_money
from agendaparse.models import Table
from agendaparse.utils.atomic import atomic_write
from agendaparse.utils.extras import how_to_install

MAX_ROWS: Final = 1_048_576
"""Excel's limit for a sheet, including the header row."""
MAX_CELL_CHARS: Final = 32_767
"""Excel's limit for a cell."""
TRUNCATION_MARK: Final = " […]"
"""Appended to a text that was too long for its cell."""
MIN_COLUMN_CHARS: Final = 7
MAX_COLUMN_CHARS: Final = 60
PADDING_CHARS: Final = 2

_FIRST_AFTER_FILE: Final = {
    "members": "ward",
    "recommendations": "lead_in",
    "sections": "needs_review",
    "actions": "due_date",
    "rag_rows": "due_date",
    "rag_periods": "period_end",
}
"""The first column that each table gained after its sheet was released with `file` at the end."""
_NUMERIC_COLUMNS: Final = frozenset({"target", "actual", "previous"})
_DATE_COLUMNS: Final = frozenset({"due_date", "period_end"})  # other dates were released as ISO text
_NUMBER = regex.compile(r"[+-]?[0-9]{1,15}(?:\.[0-9]+)?")
_LEADING_ZERO = regex.compile(r"0\d")
_SCALE_SUFFIXES: Final = {"£000": '"k"', "£m": '"m"', "£bn": '"bn"'}
_CONTROL = regex.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff\ud800-\udfff]")


class _Summary(NamedTuple):
    """A line of the contents sheet."""

    sheet: str
    rows: int
    truncated: int
    description: str


def write_excel(rowset: Rowset, target: Path, *, rows_per_sheet: int = MAX_ROWS) -> list[Path]:
    """Write a contents sheet, a sheet for each table that has rows, and a sheet for each printed table.

    Args:
        rowset: What to write.
        target: The output file, which is replaced if it exists.
        rows_per_sheet: Number of rows after which a table continues on another sheet.

    Returns:
        The file written.

    Raises:
        UsageError: openpyxl is not installed.
        SourceError: The file, or a temporary file, cannot be written.
    """
    try:
        from openpyxl import Workbook
    except ImportError as error:
        raise UsageError("Excel files need openpyxl.", remedy=how_to_install("excel")) from error
    book, content = Workbook(write_only=True), BytesIO()
    try:
        _write_sheets(book, rowset, rows_per_sheet)
        book.save(content)
    except (OSError, SerialisationError) as error:  # openpyxl writes each sheet to a temporary file
        _abandon(book, error)
        raise _temporary_file_error(error) from error
    with atomic_write(target) as temporary:
        temporary.write_bytes(content.getbuffer())
    return [target]


def _write_sheets(book: Any, rowset: Rowset, rows_per_sheet: int) -> None:
    contents = book.create_sheet("contents")
    file_names = {row["pack"]: row["name"] for row in rows(rowset, "files") if row["status"] == "parsed"}
    summaries = [_write_table(book, rowset, table, file_names, rows_per_sheet - 1) for table in TABLES.values()]
    summaries = [summary for summary in summaries if summary.rows]
    _write_contents(contents, [*summaries, *_write_printed_tables(book, rowset)])


def _abandon(book: Any, error: Exception) -> None:
    """Close the unfinished files. Left to the garbage collector, each would print a traceback."""
    for sheet in book.worksheets:
        for stream in (sheet._rows, sheet._writer):
            with suppress(Exception):
                stream.close()
    traceback.clear_frames(error.__traceback__)  # closes openpyxl's zip file while its buffer is still open


def _temporary_file_error(error: Exception) -> SourceError:
    if not isinstance(error, OSError):  # lxml gives only the name of the error, such as "IO_ENOSPC"
        error = OSError(getattr(errno, str(error).removeprefix("IO_"), errno.EIO), str(error))
    return SourceError(
        str(SourceError.for_writing(tempfile.tempdir or "the temporary folder", error)),
        remedy="Free some space for temporary files, or set TMPDIR to a folder on another disk.",
    )


def _write_table(
    book: Any, rowset: Rowset, table: ArchiveTable, file_names: Mapping[str, str], data_rows_per_sheet: int
) -> _Summary:
    """Write an archive table on as many sheets as it needs."""
    written = truncated = 0
    sheet: Any = None
    names = _column_names(table)
    for row in rows(rowset, table.name):
        if written % data_rows_per_sheet == 0:
            sheet = _new_sheet(book, table, written // data_rows_per_sheet)
        values = row if _needs_no_file(table) else {**row, "file": row.get("page_file") or file_names.get(row["pack"])}
        cells = [_cell(name, values[name]) for name in names]
        truncated += sum(isinstance(cell, str) and cell.endswith(TRUNCATION_MARK) for cell in cells)
        _append(sheet, cells)
        written += 1
    return _Summary(table.name, written, truncated, table.meaning)


def _column_names(table: ArchiveTable) -> tuple[str, ...]:
    """The columns of a table's sheet. `file` keeps its place when the table grows, because formulas refer to it."""
    if _needs_no_file(table):
        return table.names
    following = _FIRST_AFTER_FILE.get(table.name, "first_line")
    index = table.names.index(following) if following in table.names else len(table.names)
    return (*table.names[:index], "file", *table.names[index:])


def _needs_no_file(table: ArchiveTable) -> bool:
    """Whether a table needs no column for the file: it has one, or its rows are totals over many files."""
    return table.name in ("files", "attendance_rates") or "file" in table.names


def _new_sheet(book: Any, table: ArchiveTable, part: int) -> Any:
    sheet = book.create_sheet(table.name if not part else f"{table.name} ({part + 1})")
    sheet.freeze_panes = "A2"
    names = _column_names(table)
    for index, name in enumerate(names):
        wide = name in ("title", "text", "commentary", "message", "interest", "description")
        sheet.column_dimensions[_column_letter(index)].width = 60 if wide else 16
    sheet.append(list(_header_cells(sheet, names)))
    return sheet


def _write_printed_tables(book: Any, rowset: Rowset) -> Iterator[_Summary]:
    """Write a sheet for each table printed in minutes and reports, and yield its line for the contents sheet."""
    for number, (source, title, table) in enumerate(printed_tables(rowset), 1):
        sheet = book.create_sheet(f"printed {number}")
        width = max([len(table.columns), *map(len, table.rows)])
        printed_rows = list(_printed_rows(sheet, table, title))
        for index, column in enumerate(zip_longest(table.columns, *printed_rows)):
            chars = min(max(MIN_COLUMN_CHARS, *map(_shown_chars, column)), MAX_COLUMN_CHARS)
            sheet.column_dimensions[_column_letter(index)].width = chars + PADDING_CHARS
        if table.columns:
            names = (*table.columns, *[""] * (width - len(table.columns)), "file")
            sheet.append(list(_header_cells(sheet, tuple(_cell("", name) for name in names))))
        for row in printed_rows:
            _append(sheet, [*row, *[None] * (width - len(row)), _cell("file", source)])
        yield _Summary(sheet.title, len(table.rows), 0, _cell("", f"{title or 'Table'} ({source or 'no name'})"))


def _shown_chars(cell: Any) -> int:
    """The width of a text, or of a number in its format. A number that does not fit its column is shown as "####"."""
    if cell is None or isinstance(cell, str):
        return len(cell or "")
    return len(f"£{cell.value:,.{decimal_places(cell.number_format)}f}bn")


def _printed_rows(sheet: Any, table: Table, title: str | None) -> Iterator[list[Any]]:
    """The cells of a printed table, with amounts and counts as numbers."""
    money = list(read_money(table.columns, table.rows, (table.title, table.notes), (title,)))
    in_pounds = _columns_of_mixed_scales(table.rows, money)
    references = {0, *(column for column, header in enumerate(table.columns) if is_identifier_header(header))}
    for row, cells in zip(table.rows, money, strict=True):
        values = []
        for column, (text, (amount, _, _)) in enumerate(zip(row, cells, strict=True)):
            if amount is None or _stays_text(text, amount, may_be_reference=column in references):
                values.append(_cell("", text))
            elif column in in_pounds and amount.pounds is not None:
                values.append(_number_cell(sheet, Amount(amount.pounds, "£"), 2 if amount.pounds % 1 else 0))
            else:
                values.append(_number_cell(sheet, amount, decimal_places(text)))
        yield values


def _columns_of_mixed_scales(rows: Sequence[Sequence[str]], money: Sequence[Sequence[MoneyCell]]) -> set[int]:
    """The columns that add up only in pounds, because their cells or rows give the scale: "£1.2m" and "£500k"."""
    first_units: dict[int, str | None] = {}
    mixed = set()
    for row, cells in zip(rows, money, strict=True):
        for column, (amount, _, _) in enumerate(cells):
            if amount is None or amount.pounds is None:
                continue
            if has_own_scale(row[column]) or first_units.setdefault(column, amount.unit) != amount.unit:
                mixed.add(column)
    return mixed


def _stays_text(text: str, amount: Amount, *, may_be_reference: bool) -> bool:
    """Whether a number that is not money would lose something: "4%", "1.2m", cheque "000123", paragraph "2.10"."""
    if amount.pounds is not None:
        return False
    has_unit = "%" in text or has_own_scale(text)
    return has_unit or _LEADING_ZERO.match(text) is not None or (may_be_reference and ("." in text or "(" in text))


def _number_cell(sheet: Any, amount: Amount, places: int) -> Any:
    """A number in a format that shows its decimals, and its currency and scale if it is money."""
    from openpyxl.cell import WriteOnlyCell

    cell = WriteOnlyCell(sheet, value=amount.number)
    digits = format(0, f".{places}f")
    suffix = _SCALE_SUFFIXES.get(amount.unit or "", "")
    cell.number_format = digits if amount.pounds is None else f'"£"#,##{digits}{suffix}'
    return cell


def _header_cells(sheet: Any, names: tuple[str, ...]) -> Iterator[Any]:
    from openpyxl.styles import Font

    for name in names:
        cell = _text_cell(sheet, name)
        cell.font = Font(bold=True)
        yield cell


def _append(sheet: Any, values: Iterable[Any]) -> None:
    """Add a row. openpyxl would store a text such as "#N/A" as an error value."""
    sheet.append([_text_cell(sheet, one) if isinstance(one, str) and one[:1] == "#" else one for one in values])


def _text_cell(sheet: Any, text: str) -> Any:
    from openpyxl.cell import WriteOnlyCell

    cell = WriteOnlyCell(sheet, value=text)
    cell.data_type = "s"
    return cell


def _cell(column: str, value: Any) -> Any:
    """Convert a value to a type that Excel accepts, with formulas escaped and overlong text truncated."""
    if column in _DATE_COLUMNS:
        return value
    if isinstance(value, str):
        value = _CONTROL.sub("", value)
        if column in _NUMERIC_COLUMNS and _NUMBER.fullmatch(value):
            return float(value)
    cell = safe_cell(value)
    if isinstance(cell, str) and len(cell) > MAX_CELL_CHARS:
        cell = cell[: MAX_CELL_CHARS - len(TRUNCATION_MARK)] + TRUNCATION_MARK
    return cell


def _write_contents(sheet: Any, summaries: list[_Summary]) -> None:
    sheet.column_dimensions["A"].width = 22
    sheet.column_dimensions["D"].width = 100
    sheet.append(list(_header_cells(sheet, ("table", "rows", "texts cut", "what a row is"))))
    for line in summaries:
        sheet.append(list(line))


def _column_letter(index: int) -> str:
    from openpyxl.utils import get_column_letter

    letters: str = get_column_letter(index + 1)
    return letters
