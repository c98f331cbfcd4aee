"""The colours of a table's cells, without the shading that only makes it easier to read."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.palettes import is_palette
from agendaparse.grammar.tables.colours import GRADES, Colour, is_pale, is_signal, name_colour, plain_name
from agendaparse.utils.grouping import group_by

MAX_HIGHLIGHTED_SHARE = 0.3  # of the rows; a fill across more of them is banding

Colours = dict[tuple[int, int], str]
"""The name of the colour of each cell that has one, by row and column."""


def cell_colours(table: Table, header_rows: int) -> Colours:
    """The colour of the mark in each cell below the header, or else of its fill. Grey counts only among colours."""
    rows = table.rows[header_rows:]
    marked = [c for c in table.cells if (c.drawings or (c.blocks and len(c.text) < 2)) and c.row >= header_rows]
    marks: Colours = {(cell.row, cell.column): mark for cell in marked if (mark := mark_colour(cell))}
    if not marks and {*map(plain_name, {cell.fill for row in rows for cell in row})} <= {None, "grey"}:
        return {}
    is_decorated = is_palette(table.rows[:header_rows], rows)
    filled = [] if is_decorated else _without_shaded_columns(_without_shaded_rows(rows))
    colours = {(cell.row, cell.column): name for cell in filled if (name := plain_name(cell.fill))} | marks
    coloured_columns = {column for (_, column), name in colours.items() if name != "grey"}
    colours = {position: name for position, name in colours.items() if position[1] in coloured_columns}
    return _without_stripes(colours, table) if colours else colours


def is_stripe(cells: Sequence[Cell]) -> bool:
    """Whether cells without text or icons only decorate a table: they have one colour, or only muted ones."""
    if any(cell.blocks or any(shape.kind == "drawing" for shape in cell.drawings) for cell in cells):
        return False
    fills = {shape.fill for cell in cells for shape in cell.drawings} | {cell.fill for cell in cells}
    return len({*map(plain_name, fills)} - {None, "grey"}) < 2 or not any(map(is_signal, fills))


def _without_stripes(colours: Colours, table: Table) -> Colours:
    """Leave out the rows and columns that are stripes. A table's only row under its header is not one."""
    counted = (cell for cell in table.cells if cell.colspan == 1 or (cell.row, cell.column) in colours)
    columns = group_by(counted, lambda cell: cell.column)
    down = {column for column, cells in columns.items() if len(table.rows) > 1 and is_stripe(cells)}
    across = {row for row, cells in enumerate(table.rows) if len(table.rows) > 2 and is_stripe(cells)}
    return {(row, column): name for (row, column), name in colours.items() if row not in across and column not in down}


def icon_colour(cell: Cell) -> Colour | None:
    """The one colour of the icons drawn in a cell. Grey outlines, and a blue frame around a RAG colour, are ignored."""
    drawn = (shape.fill if shape.fill is not None else shape.stroke for shape in cell.drawings if shape.kind != "rule")
    colours = {colour for rgb in drawn if (colour := name_colour(rgb)) is not None and colour != "grey"}
    colours = {colour for colour in colours if colour in GRADES} or colours
    return colours.pop() if len(colours) == 1 else None


def mark_colour(cell: Cell) -> Colour | None:
    """The colour of a cell's icon, or of a symbol that is its only text: "●"."""
    if cell.drawings:
        return icon_colour(cell)
    style = cell.blocks[0].style if cell.blocks and len(cell.text) < 2 else None
    if style is None or ((cell.text.isalnum() or cell.text == "-") and "dings" not in style.font.casefold()):
        return None
    colour = name_colour(style.colour)
    return colour if colour != "grey" else None


def _without_shaded_rows(rows: Sequence[Sequence[Cell]]) -> list[Cell]:
    """The cells, except those with the fill of a band, a heading row or a total.

    A fill across a row is kept if rows differ in red, amber and green, or if it highlights only a few.
    """
    fills = [_row_fill(row) for row in rows]
    counts = Counter(fill for fill, row in zip(fills, rows, strict=True) if fill and not _is_heading(row))
    graded = {fill for fill in counts if name_colour(fill) in GRADES}
    if len({*map(name_colour, graded)}) < 2:
        graded = {fill for fill in graded if counts[fill] <= MAX_HIGHLIGHTED_SHARE * len(rows) and not is_pale(fill)}
    return [
        cell
        for fill, row in zip(fills, rows, strict=True)
        for cell in row
        if fill is None or fill in graded or cell.fill != fill
    ]


def _row_fill(row: Sequence[Cell]) -> int | None:
    """The fill of a row's longest text, if most of the row and one of its first two cells have it too."""
    if all(cell.fill is None for cell in row[:2]):
        return None
    fill = max(row, key=lambda cell: len(cell.text)).fill
    if any(cell.text and cell.fill is None for cell in row[:1]) and name_colour(fill) in GRADES:
        return None  # a short name before equal ratings
    return fill if 2 * sum(cell.fill == fill for cell in row) > len(row) else None


def _is_heading(row: Sequence[Cell]) -> bool:
    texts = [cell for cell in row if cell.text]
    return len(row) == 1 or (bool(texts) and all(cell.bold for cell in texts))


def _without_shaded_columns(cells: Sequence[Cell]) -> list[Cell]:
    """The cells, except columns in one fill. Such a column is kept if its fill may be a rating."""
    fills: dict[int, set[int | None]] = defaultdict(set)
    for cell in cells:
        if cell.fill is not None or cell.colspan == 1:
            fills[cell.column].add(cell.fill)
    has_ratings = len({name_colour(fill) for column in fills.values() for fill in column} & GRADES) > 1

    def may_be_rating(cell: Cell) -> bool:
        if cell.fill is None or name_colour(cell.fill) not in GRADES or (cell.column == 0 and cell.text):
            return False
        return has_ratings or not is_pale(cell.fill)

    return [cell for cell in cells if len(fills[cell.column]) > 1 or may_be_rating(cell)]
