"""Tell a table that is decorated in several colours from one that is rated in red, amber and green.

A budget may tint each year's column, each directorate's name or each total. Its palette has the hues of ratings among
others, in soft shades, and follows the table's structure. In doubt the fills are ratings, which must not be lost.
"""

from collections.abc import Iterable, Sequence

from agendaparse.document import Cell
from agendaparse.grammar.tables.colours import GRADES, hsv, is_pale, is_signal, name_colour, plain_name
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import read_status
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_by

MIN_STRONG_SATURATION = 0.45  # of a traffic light; an office program's tints are below it
MIN_SHADED_SHARE = 0.75  # of the rows, since totals and headings may interrupt a column's fill
MIN_OTHER_COLUMN_FILLS = 2  # counts of high, medium and low may have a blue total
MIN_BAND_CELLS = 3

type Rows = Sequence[Sequence[Cell]]


def is_palette(header: Rows, body: Rows) -> bool:
    """Whether the red, amber and green fills in the body of a table only decorate it."""
    graded = [cell for row in body for cell in row if name_colour(cell.fill) in GRADES]
    if not graded or any(map(_is_rating, graded)):
        return False
    headings = {column: _cells_over(header, column) for column in {cell.column for row in body for cell in row}}
    if any(read_status(over.text) for column in {cell.column for cell in graded} for over in headings[column]):
        return False
    return _marks_groups(graded, headings, body) or _marks_columns(graded, headings, body) or _marks_totals(body)


def _is_rating(cell: Cell) -> bool:
    is_strong = is_signal(cell.fill) and hsv(cell.fill or 0)[1] >= MIN_STRONG_SATURATION
    return is_strong or read_status(cell.text) is not None


def _cells_over(header: Rows, column: int) -> list[Cell]:
    return [cell for row in header for cell in row if cell.column <= column < cell.column + cell.colspan]


def _marks_groups(graded: Sequence[Cell], headings: dict[int, list[Cell]], body: Rows) -> bool:
    """Whether each graded fill has the hue of its row's department, which is also shown in brick, brown or olive."""
    columns = {column for column, cells in headings.items() if any(column_role(c.text) == "group" for c in cells)}
    names = [cell for row in body for cell in row if cell.column in columns]
    muted = [cell for cell in graded if not is_signal(cell.fill) and not is_pale(cell.fill or 0)]
    return bool(_other_fills(names)) and _hues_by_row(graded) <= _hues_by_row(names) & _hues_by_row(muted)


def _hues_by_row(cells: Iterable[Cell]) -> set[tuple[int, str | None]]:
    return {(cell.row, name_colour(cell.fill)) for cell in cells}


def _marks_columns(graded: Sequence[Cell], headings: dict[int, list[Cell]], body: Rows) -> bool:
    """Whether each graded fill runs down a column from its header, as fills in other hues do too."""
    filled = group_by((cell for row in body for cell in row if cell.fill is not None), lambda c: (c.column, c.fill))
    shaded = {
        (column, fill): cells[0]
        for (column, fill), cells in filled.items()
        if len(cells) >= MIN_SHADED_SHARE * len(body)
        and any(plain_name(over.fill) == plain_name(fill) for over in headings[column])
    }
    has_other_hues = len(_other_fills(shaded.values())) >= MIN_OTHER_COLUMN_FILLS
    return has_other_hues and all((cell.column, cell.fill) in shaded for cell in graded)


def _marks_totals(body: Rows) -> bool:
    """Whether each graded fill runs across one bold row of figures, as a fill in another hue does too."""
    bands = []
    for row in body:
        is_bold = all(cell.bold for cell in row if cell.text)
        for fill, cells in group_by(row, lambda cell: cell.fill).items():
            if is_bold and sum(has_digits(cell.text) for cell in cells) >= MIN_BAND_CELLS:
                bands.append(cells[0])
            elif name_colour(fill) in GRADES:
                return False
    grades = [name for cell in bands if (name := name_colour(cell.fill)) in GRADES]
    return bool(_other_fills(bands)) and len(grades) == len(set(grades))


def _other_fills(cells: Iterable[Cell]) -> set[int | None]:
    """The fills that have a hue, but not that of a grade."""
    return {cell.fill for cell in cells if plain_name(cell.fill) not in (*GRADES, "grey", None)}
