"""One view of text as rows, columns and cells, whether it is a table or was set with tabs.

Layout joins the parts of lines into paragraphs, and may find a table or miss it. Code that reads an agenda, a list of
names or a title block needs what a reader sees: which texts are side by side, and which are below each other. Text with
geometry is placed where it is printed. Text without geometry is placed on a grid by its table row and column, so the
same code reads both.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple, Protocol, cast

from agendaparse.document.blocks import Block, Cell, Item, Table
from agendaparse.document.content import Run
from agendaparse.document.geometry import Box
from agendaparse.document.position import STANDALONE, Position
from agendaparse.document.texts import blocks_in
from agendaparse.utils.grouping import group_consecutive

SAME_ROW = 0.5  # in line heights: the largest vertical offset between the cells of one row
FIRST_LINE_PT = 14.0  # the height assumed for the first line of a paragraph, table or table cell
GRID_COLUMN_PT = 100.0  # the width of a column of the grid on which text without geometry is placed
GRID_LINE_PT = 10.0  # the height of a line of that grid


class Placed(Protocol):
    """Anything on one line of a page, such as a `Line` or a `TextCell`."""

    @property
    def page(self) -> int:
        """Its PDF page."""

    @property
    def box(self) -> Box:
        """Its bounding box."""


class Place(NamedTuple):
    """A PDF page, and the box of a first line on it."""

    page: int
    box: Box


@dataclass(frozen=True, slots=True)
class TextCell:
    """Text that a reader sees as one unit of a row: a line between two wide gaps, or a paragraph of a table cell.

    Attributes:
        text: Its words.
        page: Its PDF page; 0 if the source has none.
        box: Its bounding box, on the page or on the grid.
        block: The block that it is part of.
        runs: Its runs, if it is part of a printed line.
    """

    text: str
    page: int
    box: Box
    block: Block
    runs: Sequence[Run] = ()


def printed_blocks(items: Iterable[Item]) -> list[Block]:
    """Return the blocks of the layout that some tables and labelled blocks were made from, each once."""
    originals = (item.table or item if isinstance(item, Block) else item for item in items)
    found = (
        blocks_in([original]) if isinstance(original, Table) else original.sources or [original]
        for original in originals
    )
    return list({id(block): block for blocks in found for block in blocks}.values())


def printed_cells(block: Block) -> list[TextCell]:
    """Return the parts of a block's lines between wide gaps; none if its source has no geometry."""
    return [TextCell(s.text, line.page, s.box, block, s.runs) for line in block.lines for s in line.segments if s.text]


def grid_cells(blocks: Iterable[tuple[Block, Position]]) -> Iterator[TextCell]:
    """Place blocks on a grid: a table row's first paragraphs side by side, then its second ones, and so on.

    A block outside a table has a row to itself.
    """
    top = 0.0
    for _, row in groupby(blocks, key=lambda pair: (id(pair[1].table), pair[1].row) if pair[1].table else id(pair[0])):
        depth: Counter[int] = Counter()
        for block, position in row:
            x = GRID_COLUMN_PT * position.column
            y = top + GRID_LINE_PT * depth[position.column]
            depth[position.column] += 1
            yield TextCell(block.text, 0, Box(x, y, x + GRID_COLUMN_PT / 2, y + GRID_LINE_PT), block)
        top += GRID_LINE_PT * max(depth.values())


def with_positions(items: Iterable[Item]) -> Iterator[tuple[Block, Position]]:
    """Yield each block, those in table cells included, with its row and column."""
    for item in items:
        if isinstance(item, Table):
            cells = (cell for row in item.rows for cell in row)
            yield from ((block, Position(item, cell.row, cell.column)) for cell in cells for block in cell.blocks)
        else:
            yield item, STANDALONE


def group_into_rows[T](
    things: Iterable[T], place: Callable[[T], Placed] = lambda thing: cast("Placed", thing)
) -> list[list[T]]:
    """Group text cells, or anything else with a place, into rows: from the first page down, and from left to right."""
    from_top = sorted(((place(thing), thing) for thing in things), key=lambda pair: (pair[0].page, pair[0].box.mid_y))
    rows = group_consecutive(from_top, lambda row, pair: are_level(row[0][0], pair[0]))
    return [[thing for _, thing in sorted(row, key=lambda pair: pair[0].box.x0)] for row in rows]


def are_level(line: Placed, other: Placed) -> bool:
    """Whether two lines are in one row."""
    a, b = line.box, other.box
    return line.page == other.page and abs(a.mid_y - b.mid_y) <= SAME_ROW * min(a.height, b.height)


def start_level(block: Block, other: Block) -> bool:
    """Whether two blocks start in one row; false without geometry."""
    return bool(block.lines and other.lines) and are_level(block.lines[0], other.lines[0])


def is_next_row(upper: Placed, lower: Placed, max_step: float) -> bool:
    """Whether a line is in the row under another, with their tops at most `max_step` line heights apart."""
    a, b = upper.box, lower.box
    return upper.page == lower.page and SAME_ROW * a.height < b.top - a.top <= max_step * a.height


def follows_below(upper: Block, lower: Block, max_step: float) -> bool:
    """Whether a block starts in the row under the last line of another; false without geometry."""
    return bool(upper.lines and lower.lines) and is_next_row(upper.lines[-1], lower.lines[0], max_step)


def top_of(page: int | None, box: Box) -> Place:
    """Return the place of the first line of a paragraph, table or table cell that fills a box."""
    return Place(page or 0, Box(box.x0, box.top, box.x1, box.top + FIRST_LINE_PT))


def entry_beside(tops: Sequence[float], height: float) -> int:
    """Given where the entries of one column start, return the index of the one beside a height in the next column.

    That is the last entry that starts no lower, or else the first.
    """
    return next((at for at in range(len(tops) - 1, 0, -1) if tops[at] <= height), 0)


def in_one_column(a: Box, b: Box, tolerance: float, *, centres: float | None = None) -> bool:
    """Whether two boxes have their left edges within `tolerance` points, or their centres within `centres` points.

    By default the centres may differ by half of `tolerance`.
    """
    return abs(a.x0 - b.x0) <= tolerance or abs(a.mid_x - b.mid_x) <= (tolerance / 2 if centres is None else centres)


def group_into_columns[T](
    things: Iterable[T], box_of: Callable[[T], Box], are_aligned: Callable[[Box, Box], bool]
) -> list[list[T]]:
    """Group cells into columns, from left to right. Each joins the first column whose first cell it is aligned with."""
    columns: list[list[T]] = []
    for thing in things:
        column = next((candidate for candidate in columns if are_aligned(box_of(candidate[0]), box_of(thing))), None)
        if column is None:
            columns.append([thing])
        else:
            column.append(thing)
    return sorted(columns, key=lambda column: box_of(column[0]).x0)


def filled_cells(row: Iterable[Cell]) -> list[Cell]:
    """Return the cells of a row that have text."""
    return [cell for cell in row if cell.text]


def texts_by_column(row: Iterable[Cell]) -> dict[int, str]:
    """Return the texts of a row by their columns, without the empty ones."""
    return {cell.column: cell.text for cell in row if cell.text}


def filled_rows(rows: Iterable[Sequence[Cell]]) -> list[list[Cell]]:
    """Return the rows of a table without the cells and rows that have no text."""
    return [cells for row in rows if (cells := filled_cells(row))]


def visual_rows(table: Table) -> list[list[Cell]]:
    """Return the rows of a table as they are printed, without repeated headers.

    Where the tags put cells of two pages into one row, the rows are rebuilt from the positions of the cells.
    """
    rows = table.rows
    if any(len({cell.page for cell in row}) > 1 for row in rows):
        placed = [(top_of(cell.page, cell.box), cell) for cell in table.cells if cell.box is not None]
        rows = [[cell for _, cell in row] for row in group_into_rows(placed, lambda pair: pair[0])]
    header = [cell.text for cell in rows[0]] if rows else []
    return [row for at, row in enumerate(rows) if at == 0 or len(row) < 2 or [cell.text for cell in row] != header]
