"""Put coloured fills and marks into the cells that a grid did not give them to.

A table without lines has no grid, a browser gives an empty cell no tag, and a small square or a rounded label does not
fill its cell. Such a mark goes to the row and the column that it lines up with. All lengths are in points.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, lru_cache
from operator import attrgetter

from agendaparse.document import Box, Cell, Item, Page, Shape, Table
from agendaparse.layout.tables.columns import Interval, extents_of
from agendaparse.layout.tables.edges import MAX_ICON_SIZE, MAX_LINE_THICKNESS, SNAP
from agendaparse.utils.grouping import group_by

MIN_CHROMA = 18  # of 255, between the channels of a colour that is not grey
MAX_MARK_WIDTH = 150.0  # anything wider is a band or a chart
MAX_MARGIN = 60.0  # from the text of a table to a column of marks beside it
MAX_MARKS = 500  # on a page; more are a picture
MIN_NEW_COLUMN = 2  # marks that make a column of their own, if they are in half of the rows

_Marks = dict[float, dict[int, list[Shape]]]
"""Marks by column and row. Column 1.5 is one without text, between columns 1 and 2."""


class _Cells:
    """What each page needs to know of a table. It is worked out once, because a table may have hundreds of pages."""

    def __init__(self, table: Table) -> None:
        self.table = table

    @cached_property
    def by_page(self) -> defaultdict[int | None, list[Cell]]:
        return group_by(self.table.cells, attrgetter("page"))

    @cached_property
    def blank_columns(self) -> set[int]:
        """The columns without a text of their own below the first row."""
        filled = {cell.column for cell in self.table.cells if cell.text and cell.row and cell.colspan == 1}
        return set(range(self.table.width)) - filled

    @cached_property
    def are_complete(self) -> bool:
        """Whether every row has a cell in every column."""
        table = self.table
        return sum(cell.rowspan * cell.colspan for cell in table.cells) >= table.width * len(table.rows)


def with_marks(table: Table, pages: Iterable[Page]) -> Table:
    """The table with the coloured marks that are drawn among its cells on some pages."""
    marks: _Marks = defaultdict(lambda: defaultdict(list))
    cells = _Cells(table)
    for page in pages:
        if 0 < len(shapes := [shape for shape in page.shapes if shape.fill and _is_mark(shape)]) <= MAX_MARKS:
            for column, row, shape in _locate(shapes, cells, page):
                marks[column][row].append(shape)
    for column in sorted(marks, reverse=True):  # a new column moves those on its right
        if column == int(column):
            table = _with_column_marked(table, int(column), marks[column])
        elif len(marks[column]) >= max(MIN_NEW_COLUMN, len(table.rows) / 2):
            index = int(column + 1)
            table = _with_column_marked(_with_column_inserted(table, index), index, marks[column])
    return table


def loose_marks(page: Page, items: Sequence[Item]) -> list[Shape]:
    """The coloured fills and icons of a page that are in no ruled table."""
    shapes = [shape for shape in page.shapes if shape.fill and shape.kind != "rule" and is_coloured(shape.fill)]
    for box in (item.box for item in items if shapes and isinstance(item, Table) and item.ruled and item.box):
        shapes = [shape for shape in shapes if not box.contains(shape.box.x0, shape.box.top, SNAP)]
    return shapes if len(shapes) <= MAX_MARKS else []


def _is_mark(shape: Shape) -> bool:
    if shape.kind == "rule" or not is_coloured(shape.fill or 0):
        return False
    box = shape.box
    is_low = shape.kind == "area" or box.height <= 2 * MAX_ICON_SIZE
    return is_low and MAX_LINE_THICKNESS < box.width <= MAX_MARK_WIDTH and box.height > MAX_LINE_THICKNESS


@lru_cache(maxsize=1024)
def is_coloured(rgb: int) -> bool:
    """Whether a colour is not black, white or grey."""
    channels = rgb.to_bytes(3)
    return max(channels) - min(channels) >= MIN_CHROMA


def _locate(shapes: Sequence[Shape], cells: _Cells, page: Page) -> list[tuple[float, int, Shape]]:
    """The column and row of each shape that lines up with one of each."""
    table = cells.table
    boxes = [(cell, box) for cell in cells.by_page[page.number] if (box := cell.box or _text_box(cell))]
    shapes = _unplaced(shapes, [cell for cell, _ in boxes], is_complete=cells.are_complete)
    if not shapes:
        return []
    rows = extents_of((cell.row, box.top, box.bottom) for cell, box in boxes if cell.rowspan == 1)
    columns = extents_of((cell.column, box.x0, box.x1) for cell, box in boxes if cell.colspan == 1)
    found: list[tuple[float, int, Shape]] = []
    if columns:
        for shape in shapes:
            if (column := _column_of(shape.box, columns, cells.blank_columns)) is not None:
                found += [(column, row, shape) for row in _rows_of(shape, rows, table)]
    bands = {row: _fills_behind(table.rows[row], page) for row in {row for _, row, _ in found}}
    return [(column, row, shape) for column, row, shape in found if shape.fill not in bands[row]]


def _unplaced(shapes: Sequence[Shape], cells: Sequence[Cell], *, is_complete: bool) -> list[Shape]:
    """The shapes that are not yet the fill or an icon of one of these cells."""
    fills = {cell.fill for cell in cells}
    icons = {id(shape) for cell in cells for shape in cell.drawings}
    return [
        shape
        for shape in shapes
        if id(shape) not in icons and not (is_complete and shape.fill in fills and _is_fill(shape))
    ]


def _rows_of(shape: Shape, rows: Mapping[int, Interval], table: Table) -> list[int]:
    """The one row beside an icon, or all those beside a fill."""
    beside = _overlapped(rows, shape.box.top, shape.box.bottom)
    if len(beside) != 1 and not _is_fill(shape):
        return []
    return [row for row in beside if any(cell.text for cell in table.rows[row][:2])] or beside  # not a wrapped line


def _fills_behind(row: Sequence[Cell], page: Page) -> set[int | None]:
    """The fills behind the longest text of a row, which are a band if they are in its other cells too."""
    text = _text_box(max(row, key=lambda cell: len(cell.text)))
    if text is None:
        return set()
    x, y = text.mid_x, text.mid_y
    return {shape.fill for shape in page.shapes if shape.kind == "area" and shape.box.contains(x, y)}


def _overlapped(extents: Mapping[int, Interval], start: float, end: float) -> list[int]:
    return [index for index, (low, high) in extents.items() if min(high, end) - max(low, start) > SNAP]


def _column_of(box: Box, columns: Mapping[int, Interval], blank: set[int]) -> float | None:
    """The one column that a box overlaps, or else an adjacent one that has at most a header, or else a new one."""
    if overlapped := _overlapped(columns, box.x0, box.x1):
        return overlapped[0] if len(overlapped) == 1 else None
    if box.x1 < min(columns.values())[0] - MAX_MARGIN or box.x0 > max(columns.values())[1] + MAX_MARGIN:
        return None
    left = max((index for index, (start, _) in columns.items() if start < box.x0), default=-1)

    def distance(index: int) -> float:
        return min(abs(edge - box.mid_x) for edge in columns[index]) if index in columns else 0.0

    return min(blank & {left, left + 1}, key=distance, default=left + 0.5)


def _with_column_inserted(table: Table, index: int) -> Table:
    cells = []
    for cell in table.cells:
        column = cell.column + 1 if cell.column >= index else cell.column
        spans_index = cell.column < index < cell.column + cell.colspan
        cells.append(replace(cell, column=column, colspan=cell.colspan + 1 if spans_index else cell.colspan))
    return replace(table, cells=cells)


def _with_column_marked(table: Table, column: int, marks: Mapping[int, Sequence[Shape]]) -> Table:
    """The table with marks in some rows of a column. A cell is added where the tags have none."""
    cells = {(cell.row, cell.column): cell for cell in table.cells}
    crossing = (cell for cell in table.cells if cell.column <= column < cell.column + cell.colspan)
    covering = {
        row: cell for cell in crossing for row in range(cell.row, min(cell.row + cell.rowspan, len(table.rows)))
    }
    for row, shapes in marks.items():
        cell = covering.get(row) or Cell(row, column, page=table.rows[row][0].page)
        cells[cell.row, cell.column] = _marked(cell, shapes)
    return replace(table, cells=[cells[position] for position in sorted(cells)])


def _marked(cell: Cell, shapes: Sequence[Shape]) -> Cell:
    """A cell with the shapes behind its text as its fill, and the others as its icons."""
    text = _text_box(cell)
    fill = cell.fill
    icons = list(cell.drawings)
    for shape in (shape for shape in shapes if shape.fill != cell.fill and cell.colspan == 1):
        is_clear = text is None or shape.box.overlap(text) <= 0
        is_behind = text is None or (
            shape.box.contains(text.x0, text.top, SNAP) and shape.box.contains(text.x1, text.bottom, SNAP)
        )
        if is_behind and _is_fill(shape) and cell.fill is None:
            fill = shape.fill
        elif not _is_fill(shape) and (is_behind or is_clear):  # anything else highlights some of the words
            icons.append(shape)
    return replace(cell, fill=fill, drawings=icons)


def _is_fill(shape: Shape) -> bool:
    return shape.kind == "area" and max(shape.box.width, shape.box.height) > MAX_ICON_SIZE


def _text_box(cell: Cell) -> Box | None:
    boxes = [line.box for block in cell.blocks for line in block.lines if line.page == cell.page]
    return Box.around(boxes) if boxes else None
