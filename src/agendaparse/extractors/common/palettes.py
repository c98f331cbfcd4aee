"""Tell a table that is decorated in several colours from one that is rated in red, amber and green.

A budget may tint each year's column, each directorate's name or each total. The hues are those of ratings, but the
shades are soft, and they follow the table's structure and not its values.
"""

from collections.abc import Iterable, Sequence

from agendaparse.document import Cell
from agendaparse.grammar.tables.colours import GRADES, hsv, is_pale, is_signal, name_colour, plain_name
from agendaparse.grammar.tables.status import read_status
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_by

MIN_STRONG_SATURATION = 0.45  # of a traffic light; an office program's tints are below it
MIN_SHADED_ROWS = 5  # fewer may have the same rating by chance
MIN_SHADED_SHARE = 0.75  # of the rows, since totals and headings may interrupt a column's fill
MIN_BAND_CELLS = 3


def is_palette(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether the red, amber and green fills in the body of a table only decorate it."""
    graded = [cell for row in rows for cell in row if name_colour(cell.fill) in GRADES]
    if not graded or any(map(_is_rating, graded)):
        return False
    return _are_labels(graded) or _are_shaded_columns(graded, len(rows)) or _are_bands(rows)


def _is_rating(cell: Cell) -> bool:
    is_strong = is_signal(cell.fill) and hsv(cell.fill or 0)[1] >= MIN_STRONG_SATURATION
    return is_strong or read_status(cell.text) is not None


def _are_labels(graded: Sequence[Cell]) -> bool:
    """Whether each such fill is a name on brick, brown or olive, as for a department, or a tint of it in that row."""
    muted = (cell for cell in graded if not is_signal(cell.fill) and not is_pale(cell.fill or 0))
    labels = {(cell.row, name_colour(cell.fill)) for cell in muted if sum(map(str.isalpha, cell.text)) > 1}
    return all((cell.row, name_colour(cell.fill)) in labels for cell in graded)


def _are_shaded_columns(graded: Sequence[Cell], row_count: int) -> bool:
    """Whether each column with such a fill has figures, and one fill in nearly all its rows."""
    least = max(MIN_SHADED_ROWS, MIN_SHADED_SHARE * row_count)
    for cells in group_by(graded, lambda cell: cell.column).values():
        if len(cells) < least or len({cell.fill for cell in cells}) > 1 or not _are_figures(cells):
            return False
    return True


def _are_bands(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether each such fill runs across a row of figures, as another hue does too: each total has its own colour."""
    hues = set()
    for row in rows:
        for fill, cells in group_by(row, lambda cell: cell.fill).items():
            if len(cells) >= MIN_BAND_CELLS and _are_figures(cells):
                hues.add(plain_name(fill))
            elif name_colour(fill) in GRADES:
                return False
    return bool(hues - GRADES - {None, "grey"})


def _are_figures(cells: Iterable[Cell]) -> bool:
    texts = [cell.text for cell in cells if cell.text]
    return 2 * sum(has_digits(text) and not any(map(str.isalpha, text)) for text in texts) > len(texts)
