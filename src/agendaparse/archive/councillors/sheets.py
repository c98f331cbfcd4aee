"""Get the rows of a list of councillors from a CSV file, a workbook, a saved web page or a data frame."""

import csv
import datetime as dt
import io
import os
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import IO, Any, Final
from xml.parsers import expat

from agendaparse.archive.councillors.headers import likeness_to_header
from agendaparse.document.spans import Spans
from agendaparse.errors import MissingExtraError, UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.source import Source, decode, decode_page, identify, open_source
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.utils.extras import how_to_install

Sheet = list[list[str]]

MAX_TITLE_ROWS: Final = 20  # above the header
MAX_COLUMNS: Final = 200  # of a workbook or a page, where formatting alone can make a row thousands of cells wide
MAX_ROWS: Final = 500_000  # of a workbook; the United Kingdom has about 120,000 councillors of all tiers

_LINE_BREAK: Final = "\u2028"  # unlike a new line, it is not in the markup already
_NOT_DATE_CODES: Final = regex.compile(r'\[[^][]*\]|"[^"]*"')  # of a number format: a locale, a colour or quoted words
_REMEDY: Final = "Give a CSV file whose header has `name`, and any of council, party, ward, from, to and spellings."


def refusal(problem: str, remedy: str = _REMEDY) -> UsageError:
    """Return the error for a list that cannot be used."""
    return UsageError(f"The list of councillors {problem}.", remedy=remedy)


def read_sheet(source: Any) -> Sheet:
    """Return the rows of a list as text. Of several sheets or tables, it is the one with the best header."""
    if hasattr(source, "to_csv"):
        return _csv_rows(source.to_csv(index=any(source.index.names)))
    if isinstance(source, str | os.PathLike):
        file = open_source(source)
        media_type = identify(file.head)
        if media_type == "application/zip":
            return _best(_worksheets(file))
        if media_type == "text/html":
            return _joined(_tables(decode_page(file.text_content(), file.name) or ""))
        if (text := decode(file.text_content())) is not None:
            return _csv_rows(text)
    raise refusal("is neither a text file, an .xlsx workbook nor a pandas data frame")


def _best(sheets: Iterable[Sheet]) -> Sheet:
    return max(sheets, key=_best_header, default=[])


def _joined(tables: Sequence[Sheet]) -> Sheet:
    """The best table of a web page with all that start as it does, since each ward may have its own."""
    best = _best(tables)
    return [row for table in tables if table[:1] == best[:1] for row in table]


def _best_header(sheet: Sheet) -> tuple[int, int]:
    return max(map(likeness_to_header, sheet[:MAX_TITLE_ROWS]), default=(0, 0))


def _csv_rows(text: str) -> Sheet:
    """Split a text at the separator that gives the best header. `csv.Sniffer` is misled by a title."""
    top = text.split("\n", MAX_TITLE_ROWS)[:MAX_TITLE_ROWS]
    try:
        separator = max(",;\t|", key=lambda mark: _best_header(list(csv.reader(top, delimiter=mark))))
        return list(csv.reader(io.StringIO(f"{text}\n"), delimiter=separator, skipinitialspace=True, strict=True))
    except csv.Error as error:
        raise refusal(f"is not valid CSV: {error}", "Look for a quotation mark that is not closed.") from error


def _worksheets(file: Source) -> list[Sheet]:
    """The visible sheets of a workbook."""
    try:
        from openpyxl.reader.excel import ExcelReader  # unlike `load_workbook`, it also gives a sheet's markup
    except ImportError as error:
        raise MissingExtraError("A list in a workbook needs openpyxl.", remedy=how_to_install("excel")) from error
    try:
        reader = ExcelReader(io.BytesIO(file.content()), read_only=True, data_only=True)
        reader.read()
        paths = {sheet.name: relation.target for sheet, relation in reader.parser.find_sheets()}
        visible = [sheet for sheet in reader.wb.worksheets if sheet.sheet_state == "visible"]
        sheets = [_cells(sheet, reader.archive.open(paths[sheet.title])) for sheet in visible]
    except Exception as error:  # openpyxl raises whatever its zip and XML readers do
        reraise_interruption(error)
        raise refusal("is not an .xlsx workbook that can be read", "Save it as .xlsx or as CSV.") from error
    if any(len(sheet) > MAX_ROWS for sheet in sheets):
        raise refusal(f"has more than {MAX_ROWS:,} rows", "Keep only the councils that you need, or save it as CSV.")
    return sheets


def _cells(worksheet: Any, markup: IO[bytes]) -> Sheet:
    worksheet.reset_dimensions()  # the size that a file states is often wrong
    rows = islice(worksheet.iter_rows(), MAX_ROWS + 1)
    sheet = [list(map(_as_shown, row[:MAX_COLUMNS])) for row in rows]
    if len(sheet) <= MAX_ROWS:
        _fill_merged_cells(sheet, _merged_ranges(markup))
    return _with_wide_top(sheet)


def _as_shown(cell: Any) -> str:
    """The text of a cell. Excel stores a month or a year as its first day, and only the format says which it is."""
    from openpyxl.utils.escape import unescape

    value = cell.value
    if isinstance(value, dt.date):
        codes = _NOT_DATE_CODES.sub("", cell.number_format).lower()
        if "y" in codes and "d" not in codes:
            return f"{value:%Y-%m}" if "m" in codes else f"{value:%Y}"
    return "" if value is None else str(unescape(str(value)))  # a carriage return is stored as "_x000D_"


def _merged_ranges(markup: IO[bytes]) -> list[str]:
    """The ranges, such as "A2:A4". openpyxl gives them only if it builds an object for every cell that they cover."""
    ranges = []

    def note(tag: str, attributes: dict[str, str]) -> None:
        if tag.endswith("mergeCell"):
            ranges.append(attributes["ref"])

    parser = expat.ParserCreate()
    parser.StartElementHandler = note
    parser.ParseFile(markup)
    return ranges


def _fill_merged_cells(sheet: Sheet, ranges: Iterable[str]) -> None:
    """Copy the value of each range to all its rows, as for a ward beside its councillors."""
    from openpyxl.utils import range_boundaries

    for left, top, _, bottom in map(range_boundaries, ranges):
        first, *others = sheet[top - 1 : bottom] or [[]]
        if left <= len(first):
            for row in others:
                row += [""] * (left - len(row))
                row[left - 1] = first[left - 1]


def _with_wide_top(sheet: Sheet) -> Sheet:
    """Make each row that may be the header as wide as any. Only in a CSV file is a cell beyond it a mistake."""
    width = max(map(len, sheet), default=0)
    return [row + [""] * (width - len(row)) for row in sheet[:MAX_TITLE_ROWS]] + sheet[MAX_TITLE_ROWS:]


def _tables(markup: str) -> list[Sheet]:
    """The tables of a web page. A cell gives its first line, because an address often follows a councillor's name."""
    from lxml import html

    page = html.document_fromstring(markup.encode(), html.HTMLParser(encoding="utf-8"))
    return list(map(_table_rows, page.iter("table")))


def _table_rows(table: Any) -> Sheet:
    """The rows of a table. A cell that spans several, as a ward does beside its councillors, is in each."""
    from agendaparse.readers.html.tables import span_of

    spans = Spans()
    rows: Sheet = []
    for element in table.xpath("tr | */tr"):
        spans.begin_row()
        cells = {at: rows[-1][at] for at in spans.taken if at < MAX_COLUMNS}
        for cell in element.xpath("td | th"):
            width = span_of(cell, "colspan")
            start = spans.place(span_of(cell, "rowspan"), width)
            cells |= dict.fromkeys(range(start, min(start + width, MAX_COLUMNS)), "") | {start: _first_line(cell)}
        rows.append([cells.get(at, "") for at in range(min(max(cells, default=-1) + 1, MAX_COLUMNS))])
    return rows


def _first_line(cell: Any) -> str:
    for block in cell.iter("p", "div", "br", "li"):
        block.text = f"{_LINE_BREAK}{block.text or ''}"
        block.tail = f"{_LINE_BREAK}{block.tail or ''}"
    lines = (" ".join(line.split()) for line in cell.text_content().split(_LINE_BREAK))
    return next(filter(None, lines), "")
