"""Whether rows belong under the header above them.

`header_objection` decides for two tables, whether a page's end, blank rows or tags separate them. `is_new_header` is
its test of a header, which also finds one among the rows of a single table, such as the joined blocks of a sheet.
"""

import re
from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Cell, Step, Table
from agendaparse.document.rows import filled_cells, texts_by_column
from agendaparse.grammar.numbers.units import names_unit, scales_in
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.grammar.tables.repeated_headers import repeats_header
from agendaparse.layout.tables.columns import is_whole_amount
from agendaparse.layout.tables.header_rows import MIN_HEADERS, header_of
from agendaparse.layout.tables.repeated_headers import count_repeated_rows

_YEAR_OR_UNIT = re.compile(r"\b20\d\d|[£%](?! ?[1-9])")

Row = Sequence[Cell]
"""The cells of a row that have text."""


def header_objection(above: Table, below: Table, *, same_columns: bool) -> Step | None:
    """Why the rows of a table may not stand under the header of the one before it; None if they may.

    Args:
        above: The earlier table.
        below: The later one.
        same_columns: Whether only a page break parts them. Words above the first figures may then be a row such as
            "Price on request", so they must also look like a header.
    """
    if _starts_with_title_and_header(below) and not header_of(above).rows:
        return Step(_starts_with_title_and_header, "it has a title and a header, and the other has none")
    header, top = rows_above_figures(above), rows_above_figures(below)
    if header and count_repeated_rows(above, below):
        return None if same_columns else Step(header_objection, "it has its own copy of the header")
    is_only_header = len(header) == len(above.rows)
    if len(top) == len(below.rows):  # without figures, only its style shows a header
        needs_header = header_of(above).rows > 0 and not (header_of(below).rows or is_bold_header(top[0]))
        fits = same_columns or needs_header or are_units(top)
        return None if fits else Step(header_objection, "it has no figures, and needs no header")
    figures = filled_cells(below.rows[len(top)])
    if same_columns:
        if not is_only_header and is_new_header(top, figures, header, starts_page=True):
            return Step(is_new_header, "it has another header")
    elif any(_are_above_most(_names(row), figures) for row in top):
        return Step(header_objection, "it has names above its figures")
    elif _has_header_of_numbers(below, above):
        return Step(_has_header_of_numbers, "it has a header of numbers or dates")
    if not is_only_header and _has_other_scale(top, header):
        return Step(_has_other_scale, "its figures have another scale")
    return None


def is_new_header(rows: Sequence[Row], figures: Row, header: Sequence[Row], *, starts_page: bool = False) -> bool:
    """Whether the rows above some figures are another header than the table's own, and not data or a repeat of it.

    Such a header shares names with the table's, gives their figures another scale, or stands out. In the middle of a
    page, a row that stands out may be a record in bold, so it must also name a year or a unit above a number.
    """
    naming = {n: names for n, row in enumerate(rows) if _are_above_most(names := _names(row), figures)}
    if not naming:
        return False
    known = _known_names(header)
    headings = (cell.text for row in rows for cell in _above_numbers(row, figures) if cell.column)
    may_stand_out = starts_page or any(map(_YEAR_OR_UNIT.search, headings))
    candidates = (_above_numbers(names, figures) for names in naming.values())
    # "On request" may be above every figure, but headers differ.
    distinct = [names for names in candidates if len({cell.text for cell in names}) >= min(2, len(_numbers(figures)))]
    if distinct and _has_other_scale(rows, header):
        return True
    if not any(_are_known(row, known) or (may_stand_out and _stand_out(row, figures, known)) for row in distinct):
        return False
    return not all(any(_are_copies(row, other) for other in header) for row in rows[: max(naming) + 1] if row)


def is_bold_header(row: Row) -> bool:
    """Whether a row is several bold texts without figures. A row of units ("£") is too short in letters."""
    if len(row) < MIN_HEADERS or not all(cell.bold and not is_numeric(cell.text) for cell in row):
        return False
    return sum(cell.text[0].isalpha() for cell in row) >= MIN_HEADERS


def are_units(rows: Sequence[Row]) -> bool:
    """Whether some rows have only units after their first column, as the last rows of a header do."""
    return all(cell.text == "%" or names_unit(cell.text) for row in rows for cell in row if cell.column)


def rows_above_figures(table: Table) -> list[Row]:
    """The rows above the first that has a figure after its first column."""
    return list(takewhile(lambda row: not has_figure(row), map(filled_cells, table.rows)))


def has_figure(row: Row) -> bool:
    """Whether a row has a figure after its first column."""
    return any(cell.column and is_figure(cell.text) for cell in row)


def _starts_with_title_and_header(table: Table) -> bool:
    rows = list(map(filled_cells, table.rows[:2]))
    return len(rows) == 2 and len(rows[0]) == 1 and is_bold_header(rows[1])


def _names(row: Row) -> list[Cell]:
    """The cells after the first column that could name a column, unlike a unit or "n/a"."""
    texts = (cell for cell in row if cell.column and any(map(str.isalnum, cell.text)))
    words = (cell for cell in texts if cell.text.isdecimal() or not is_numeric(cell.text))  # a year is a name
    return [cell for cell in words if not names_unit(cell.text)]


def _known_names(header: Sequence[Row]) -> list[Cell]:
    """The names in the rows above a table's figures, down to the heading of its first group."""
    names: list[Cell] = []
    for row in header:
        if names and len(row) == 1 and row[0].column == 0:
            break
        names += _names(row)
    return names


def _above_numbers(names: Row, figures: Row) -> list[Cell]:
    """The names that are above the numbers of a row."""
    return [name for name in names if any(_is_above(name, cell) for cell in _numbers(figures))]


def _are_above_most(names: Row, figures: Row) -> bool:
    """Whether there is a name above most of the numbers in a row. The heading of a group may have a note."""
    numbers = _numbers(figures)
    return 2 * sum(any(_is_above(name, cell) for name in names) for cell in numbers) > len(numbers)


def _numbers(row: Row) -> list[Cell]:
    return [cell for cell in row if cell.column and is_numeric(cell.text)]


def _is_above(name: Cell, cell: Cell) -> bool:
    return name.column <= cell.column < name.column + name.colspan


def _are_known(names: Row, known: Sequence[Cell]) -> bool:
    texts = {cell.text for cell in names}
    return 2 * len(texts & {cell.text for cell in known}) >= len(texts)


def _stand_out(names: Row, figures: Row, known: Sequence[Cell]) -> bool:
    """Whether some names are bold or have the fill of the known ones, unlike the figures below them."""
    if all(cell.bold for cell in names) and not any(cell.bold for cell in _numbers(figures)):
        return True
    header_fills = {cell.fill for cell in known} - {None, *(cell.fill for cell in figures)}
    return all(cell.fill in header_fills for cell in names)


def _are_copies(row: Row, header: Row) -> bool:
    """Whether either row repeats the other. The one that is cut short, or has an empty corner, may come first."""
    texts, known = texts_by_column(row), texts_by_column(header)
    return repeats_header(texts, known) or repeats_header(known, texts)


def _has_other_scale(rows: Sequence[Row], header: Sequence[Row]) -> bool:
    """Whether some rows name a scale above their figures that the header does not: "£m" below "£000"."""
    scales = {scale for row in rows for cell in row if cell.column for scale in scales_in(cell.text)}
    return not scales <= {scale for row in header for cell in row for scale in scales_in(cell.text)}


def _has_header_of_numbers(below: Table, above: Table) -> bool:
    """Whether a table has a header of numbers or dates: a row in the style of the other's, unlike its next."""
    if len(below.rows) < 2:
        return False
    first, second = ([cell for cell in row if cell.text and cell.column] for row in below.rows[:2])
    header = next(([cell for cell in row if cell.text and cell.column] for row in above.rows if len(row) > 1), [])
    if not has_figure(first) or not has_figure(second) or any(is_whole_amount(cell.text) for cell in first):
        return False
    return _styles(first) == _styles(header) != _styles(second)


def _styles(row: Row) -> set[tuple[bool, int | None]]:
    return {(cell.bold, cell.fill) for cell in row}
