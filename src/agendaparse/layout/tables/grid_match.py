"""Match the cells of a tagged table with the grid drawn on each page, which has their boxes, fills and icons."""

from bisect import bisect
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from statistics import mode

from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.tagged_cells import TaggedCell, by_row, empty_cells
from agendaparse.layout.tables.tolerances import MAX_PADDING

MATCHED_SHARE = 0.5  # of the cells with text on a page must lie in the grid
SEPARATE_SHARE = 0.6  # of the matched cells have a drawn cell to themselves, in a ruled table
PADDED_SPAN = 3  # drawn columns in a cell that has padding on both sides


@dataclass
class PageMatch:
    """The part of a tagged table that is on one page.

    Attributes:
        grid: The grid that holds most of its text.
        regions: The index of the drawn cell of each tagged cell with text, by row and column.
        rows: The drawn row of each tagged row.
        columns: The drawn column of each tagged column.
        middles: The drawn column under the middle of each tagged column's text.
    """

    grid: RuledGrid
    regions: dict[tuple[int, int], int] = field(default_factory=dict)
    rows: dict[int, int] = field(default_factory=dict)
    columns: dict[int, int] = field(default_factory=dict)
    middles: dict[int, int] = field(default_factory=dict)

    def region_of(self, cell: TaggedCell) -> int | None:
        """The index of a cell's drawn cell, from its text or else from its row and column."""
        index = self.regions.get((cell.row, cell.column))
        if index is None and cell.row in self.rows and cell.column in self.columns:
            drawn = self.columns[cell.column]
            if cell.is_added:  # a header may share one drawn cell with its neighbours, above fills that do not
                drawn = self.middles.get(cell.column, drawn)
            return self.grid.region_indices[self.rows[cell.row] * self.grid.columns + drawn]
        return index

    def printed_column(self, cell: TaggedCell) -> int | None:
        """The tagged column where a cell's text is printed, if that is certainly not its own."""
        index = self.regions.get((cell.row, cell.column))
        if index is None or cell.column not in self.columns:
            return None
        region = self.grid.regions[index]
        if region.colspan != 1 or region.column == self.columns[cell.column]:
            return None
        columns = [column for column, drawn in self.columns.items() if drawn == region.column]
        return columns[0] if len(columns) == 1 else None

    def infer_columns(self, width: int) -> None:
        """Match the columns without text to the unused drawn columns between their neighbours."""
        grid = self.grid
        if grid.columns == width or len(self.columns) == width:
            self.columns = {column: column for column in range(width)} | self.columns
            return
        used = (region for index in self.regions.values() if (region := grid.regions[index]).colspan <= PADDED_SPAN)
        covered = {n for region in used for n in range(region.column, region.column + region.colspan)}
        unused = [n for n in range(grid.columns) if n not in covered and grid.xs[n + 1] - grid.xs[n] > MAX_PADDING]
        for (left, low), (right, high) in pairwise([(-1, -1), *sorted(self.columns.items()), (width, grid.columns)]):
            between = [n for n in unused if low < n < high]
            if len(between) == right - left - 1:
                self.columns.update(enumerate(between, left + 1))

    def infer_row(self, row: int) -> None:
        """Match a row without text to the drawn row next to its neighbour's."""
        above, below = self.rows.get(row - 1), self.rows.get(row + 1)
        if above is not None:
            drawn = above + 1
        elif below is not None:
            drawn = below - 1
        else:
            drawn = -1
        if 0 <= drawn < self.grid.rows and drawn != below:
            self.rows[row] = drawn


class GridMatch:
    """A tagged table matched with a drawn grid on each of its pages.

    Attributes:
        pages: The match on each PDF page that has one.
    """

    def __init__(self, cells: Sequence[TaggedCell], grids: Mapping[int, Sequence[RuledGrid]]) -> None:
        """Match the cells of one table, given the grids on each page where it has text."""
        self._page_of_row = _pages_of_rows(cells)
        self.pages: dict[int, PageMatch] = {}
        width = max(cell.column + cell.colspan for cell in cells)
        for page, candidates in grids.items():
            if candidates and (match := _match_page([cell for cell in cells if page in cell.runs], page, candidates)):
                match.infer_columns(width)
                self.pages[page] = match
        for row, page in self._page_of_row.items():
            if page in self.pages and row not in self.pages[page].rows:
                self.pages[page].infer_row(row)

    @property
    def ruled(self) -> bool:
        """Whether rules or fills separate the cells: several are in drawn cells, most of them in one of their own."""
        separate = sum(len({*match.regions.values()}) for match in self.pages.values())
        return separate >= 2 and separate > SEPARATE_SHARE * sum(len(match.regions) for match in self.pages.values())

    def page_of(self, cell: TaggedCell) -> int:
        """The PDF page on which a cell starts."""
        return min(cell.runs) if cell.runs else self._page_of_row[cell.row]

    def restore_columns(self, cells: Sequence[TaggedCell]) -> bool:
        """Move all cells to their drawn columns if empty cells have no tags, and return whether any moved.

        A browser leaves them out, so the cells after one are tagged too far to the left.
        """
        grids = [match.grid for match in self.pages.values()]
        if len({grid.columns for grid in grids}) != 1 or not all(cell.runs for cell in cells):
            return False
        if any(not grid.ruled or min(b - a for a, b in pairwise(grid.xs)) <= MAX_PADDING for grid in grids):
            return False
        columns: list[int] = []
        for cell in cells:
            match = self.pages.get(min(cell.runs))
            index = match.regions.get((cell.row, cell.column)) if match else None
            if match is None or index is None:
                return False
            region = match.grid.regions[index]
            if region.colspan != cell.colspan or region.column < cell.column:
                return False
            columns.append(region.column)
        if columns == [cell.column for cell in cells]:
            return False
        if len({(cell.row, column) for cell, column in zip(cells, columns, strict=True)}) < len(cells):
            return False
        for cell, column in zip(cells, columns, strict=True):
            cell.column = column
        return True

    def correct_columns(self, cells: Sequence[TaggedCell]) -> None:
        """Swap a cell with an empty one in its row if its text is printed there.

        Word tags the cells of a row that a page break cut in the wrong order.
        """
        empty = empty_cells(cells)
        if not empty:
            return
        for cell in cells:
            match = self.pages.get(min(cell.runs)) if cell.colspan == 1 and len(cell.runs) == 1 else None
            if match is None or (column := match.printed_column(cell)) is None:
                continue
            if (other := empty.pop((cell.row, column), None)) is not None:
                match.regions[cell.row, column] = match.regions.pop((cell.row, cell.column))
                other.column, cell.column = cell.column, column
                empty[cell.row, other.column] = other


def _match_page(cells: Sequence[TaggedCell], page: int, grids: Sequence[RuledGrid]) -> PageMatch | None:
    """Choose the grid that holds most of the cells' text. Each row and column goes where most of its cells are."""
    boxes = [cell.runs[page][0].box for cell in cells]
    centres = [((x0 + x1) / 2, (top + bottom) / 2) for x0, top, x1, bottom in boxes]
    located = ((grid, [grid.region_at(x, y) for x, y in centres]) for grid in grids)
    grid, indexes = min(located, key=lambda pair: pair[1].count(None))
    inside = len(cells) - indexes.count(None)
    if not inside or inside < MATCHED_SHARE * len(cells):
        return None
    match = PageMatch(grid)
    rows: dict[int, list[int]] = defaultdict(list)
    columns: dict[int, list[int]] = defaultdict(list)
    middles: dict[int, float] = {}
    for cell, index, (x, _) in zip(cells, indexes, centres, strict=True):
        if index is None:
            continue
        match.regions[cell.row, cell.column] = index
        if cell.rowspan == 1:
            rows[cell.row].append(grid.regions[index].row)
        if cell.colspan == 1:
            columns[cell.column].append(grid.regions[index].column)
            middles[cell.column] = x
    match.rows = {row: mode(drawn) for row, drawn in rows.items()}
    match.columns = {column: mode(drawn) for column, drawn in columns.items()}
    match.middles = {column: bisect(grid.xs, x) - 1 for column, x in middles.items()}
    return match


def _pages_of_rows(cells: Sequence[TaggedCell]) -> dict[int, int]:
    """The page on which each row starts. A row without text is on the page of the row before it."""
    page = min(page for cell in cells for page in cell.runs)
    pages: dict[int, int] = {}
    for number, row in sorted(by_row(cells).items()):
        pages[number] = page = min([run_page for cell in row for run_page in cell.runs], default=page)
    return pages
