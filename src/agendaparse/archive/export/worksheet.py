"""One sheet of a workbook: its layout and the styles of its cells. Rows are written as they come."""

import datetime as dt
from collections.abc import Iterator, Sequence
from copy import copy
from functools import cache
from typing import Any, Final, NamedTuple

from openpyxl.cell import WriteOnlyCell
from openpyxl.styles import Alignment, Font, PatternFill
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.hyperlink import Hyperlink

PADDING_CHARS: Final = 2
MAX_ROW_LINES: Final = 20  # Excel scrolls by whole rows, so a row must fit on the screen
LINE_POINTS: Final = 15
PADDING_POINTS: Final = 3
CAPITALS_WIDTH: Final = 1.3  # of a text in capitals, relative to an ordinary one
LINK_COLOUR: Final = "0563C1"


class Style(NamedTuple):
    """The appearance of a cell. Colours are hexadecimal."""

    fill: str | None = None
    colour: str = "000000"
    bold: bool = False
    underline: str | None = None
    number_format: str = "General"


class Styled(NamedTuple):
    """A value with its style, and the name of the sheet that it links to."""

    value: Any
    style: Style
    link: str | None = None


class SheetColumn(NamedTuple):
    """The header of a column, and its width in characters. Longer texts wrap."""

    header: str
    chars: int
    hidden: bool = False


_PLAIN: Final = Style()
_STYLES: Final = {
    dt.date: Style(number_format="yyyy-mm-dd"),
    dt.datetime: Style(number_format="yyyy-mm-dd hh:mm"),
    bool: Style(number_format='"TRUE";"TRUE";"FALSE"'),
}
_HEADER: Final = Style(fill="E3E8EE", bold=True)


class Worksheet:
    """A sheet with a frozen header row and a filter, unless its columns have no headers."""

    def __init__(self, book: Any, title: str, columns: Sequence[SheetColumn], *, tab_colour: str | None = None) -> None:
        """Add the sheet to a workbook, and write its header."""
        self._sheet = sheet = book.create_sheet(title)
        _skip_conversion(sheet)
        self._columns = columns
        self._rows = 0
        # Styling a cell is slow, so each column refills one cell for each style.
        self._template = cache(self._empty_cell)
        self._cells: dict[tuple[int, Style], Any] = {}
        self._values_above: Sequence[Any] = [None] * len(columns)
        self._row: list[Any] = [None] * len(columns)
        self._lines = [1] * len(columns)
        for index, column in enumerate(columns, 1):
            dimension = sheet.column_dimensions[get_column_letter(index)]
            dimension.width = column.chars + PADDING_CHARS
            dimension.hidden = column.hidden
        sheet.sheet_properties.tabColor = tab_colour
        sheet.sheet_properties.pageSetUpPr.fitToPage = True
        sheet.page_setup.orientation = "landscape"
        sheet.page_setup.fitToHeight = 0  # as many pages as it takes
        self._has_header = any(column.header for column in columns)
        if self._has_header:
            sheet.freeze_panes = "A2"
            self.append([Styled(column.header, _HEADER) for column in columns])

    def append(self, values: Sequence[Any]) -> None:
        """Write a row of plain or `Styled` values."""
        self._rows += 1
        for index, (column, value, above) in enumerate(zip(self._columns, values, self._values_above, strict=True)):
            if value != above:  # most values repeat the one above, as a council's name does
                self._row[index] = None if value is None else self._cell(index, value)
                self._lines[index] = 1 if column.hidden else _lines(value, column.chars + PADDING_CHARS)
        self._values_above = values
        lines = max(self._lines)
        # LibreOffice does not fit the rows to their text when it opens the file.
        self._sheet.row_dimensions[self._rows].height = min(lines, MAX_ROW_LINES) * LINE_POINTS + PADDING_POINTS
        self._sheet.append(self._row)
        self._sheet.row_dimensions.clear()

    def finish(self) -> None:
        """Add the filter, now that the number of rows is known, and close the sheet's temporary file."""
        if self._has_header:
            self._sheet.auto_filter.ref = f"A1:{get_column_letter(len(self._columns))}{self._rows}"
        self._sheet.close()

    def _cell(self, index: int, content: Any) -> Any:
        if isinstance(content, Styled):
            value, style, link = content
        else:
            value = content
            style = _STYLES.get(type(content), _PLAIN)
            link = None
        cell = self._cells.get((index, style))
        if cell is None:
            cell = self._cells[index, style] = copy(self._template(style))
        cell.value = value
        if isinstance(value, str):
            cell.data_type = "s"  # openpyxl would store a text such as "#N/A" as an error value
        if link:
            cell = copy(cell)
            cell.hyperlink = Hyperlink(ref="", location=f"'{link}'!A1")
        return cell

    def _empty_cell(self, style: Style) -> Any:
        cell = WriteOnlyCell(self._sheet)
        # On the right, a page number would run into the text beside it. Only formatted figures belong there.
        is_figure = "0" in style.number_format
        cell.alignment = Alignment(horizontal="right" if is_figure else "left", vertical="top", wrap_text=True)
        cell.font = Font(name="Calibri", size=11, bold=style.bold, color=style.colour, underline=style.underline)
        cell.number_format = style.number_format
        if style.fill:
            cell.fill = PatternFill("solid", fgColor=style.fill.removeprefix("#"))
        return cell


def _skip_conversion(sheet: Any) -> None:
    """Replace the step in which openpyxl raises and catches an error for each cell, a fifth of an export's time.

    That step is private. If openpyxl renames it, this has no effect and the workbook is the same.
    """
    sheet._values_to_row = _positioned


def _positioned(cells: Sequence[Any], row: int) -> Iterator[Any]:
    """Give the cells of a row their coordinates."""
    for column, cell in enumerate(cells, 1):
        if cell is not None:
            cell.row, cell.column = row, column
            if cell.hyperlink:
                cell.hyperlink.ref = cell.coordinate
            yield cell


def _lines(value: Any, chars: int) -> int:
    """Estimate how many lines a cell needs in a column."""
    text = value.value if isinstance(value, Styled) else value
    if not isinstance(text, str):
        return 1
    width = CAPITALS_WIDTH if text.isupper() else 1
    if "\n" not in text:
        return int(width * len(text) / chars) + 1
    return sum(_lines(line, chars) for line in text.split("\n"))
