"""Group the edges of a page into grids, and find what is drawn in their cells. All lengths are in points."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise

from agendaparse.document import Box, Page, Run, Shape, Step
from agendaparse.layout.tables.edges import SNAP, WHITE, Edge, edges_of
from agendaparse.layout.tables.regions import Region, find_regions, midpoints
from agendaparse.utils.grouping import group_consecutive, group_pairs

MAX_EDGES = 400  # in one direction; a page with more is a drawing
MAX_ROW_HEIGHT = 60.0  # from text to the line above or below its row


@dataclass
class RuledGrid:
    """Lines that cross or meet, and the cells between them.

    Attributes:
        shapes: Everything that is drawn on the page.
        xs: The positions of the vertical lines, from left to right.
        ys: The positions of the horizontal lines, from top to bottom.
        horizontal, vertical: The edges that it is made of.
        open_left, open_right: Whether it has no border on that side, so that its text may extend further.
        ruled: Whether an inner vertical edge is drawn as a line, and is not only the side of a fill.
        steps: How it was joined or split, for the table that is made of it.
        regions: The cells in reading order.
        region_indices: For each square between the lines, row by row, the index of its cell.
    """

    shapes: Sequence[Shape]
    xs: list[float]
    ys: list[float]
    horizontal: list[Edge]
    vertical: list[Edge]
    open_left: bool = False
    open_right: bool = False
    ruled: bool = True
    steps: tuple[Step, ...] = ()
    regions: list[Region] = field(init=False)
    region_indices: list[int] = field(init=False)

    def __post_init__(self) -> None:
        """Find the cells."""
        self.regions, self.region_indices = find_regions(self.xs, self.ys, self.horizontal, self.vertical)

    @property
    def box(self) -> Box:
        """The bounding box."""
        return Box(self.xs[0], self.ys[0], self.xs[-1], self.ys[-1])

    @property
    def columns(self) -> int:
        """The number of columns."""
        return len(self.xs) - 1

    @property
    def rows(self) -> int:
        """The number of rows."""
        return len(self.ys) - 1

    @property
    def column_rules(self) -> tuple[float, ...]:
        """Where its upright rules are, from left to right; empty unless they close it on both sides."""
        xs = distinct_positions(sorted(edge.at for edge in self.vertical if edge.ruled))
        is_closed = len(xs) > 1 and xs[0] - self.xs[0] <= SNAP and self.xs[-1] - xs[-1] <= SNAP
        return tuple(xs) if is_closed else ()

    def box_of(self, region: Region) -> Box:
        """The rectangle of a cell."""
        row, column, rowspan, colspan = region
        return Box(self.xs[column], self.ys[row], self.xs[column + colspan], self.ys[row + rowspan])

    def region_at(self, x: float, y: float) -> int | None:
        """The index of the cell at a point, or None outside the grid."""
        column = bisect_right(self.xs, x) - 1
        row = bisect_right(self.ys, y) - 1
        columns = len(self.xs) - 1
        if not (0 <= column < columns and 0 <= row < len(self.ys) - 1):
            return None
        return self.region_indices[row * columns + column]

    @cached_property
    def fills(self) -> list[int | None]:
        """The background of each cell: the colour of the last area drawn over its centre, or None for none or white."""
        columns = self.columns
        middle_xs = midpoints(self.xs)
        middle_ys = midpoints(self.ys)
        spanning = {i: self.box_of(cell) for i, cell in enumerate(self.regions) if cell.rowspan > 1 or cell.colspan > 1}
        centres = [(index, box.mid_x, box.mid_y) for index, box in spanning.items()]
        fills: list[int | None] = [None] * len(self.regions)
        for shape in self.shapes:
            if shape.kind != "area" or shape.fill is None:
                continue
            x0, top, x1, bottom = shape.box
            fill = None if shape.fill == WHITE else shape.fill
            first, last = bisect_left(middle_xs, x0), bisect_right(middle_xs, x1)
            for row in range(bisect_left(middle_ys, top), bisect_right(middle_ys, bottom)):
                for index in self.region_indices[row * columns + first : row * columns + last]:
                    if index not in spanning:
                        fills[index] = fill
            for index, x, y in centres:
                if x0 <= x <= x1 and top <= y <= bottom:
                    fills[index] = fill
        return fills

    @cached_property
    def icons(self) -> dict[int, list[Shape]]:
        """The small drawings, by the index of the cell that their centre is in."""
        drawings = (shape for shape in self.shapes if shape.kind == "drawing" and shape.points)
        located = ((self.region_at(shape.box.mid_x, shape.box.mid_y), shape) for shape in drawings)
        return group_pairs((index, shape) for index, shape in located if index is not None)


def grids_of(
    shapes: Sequence[Shape], width: float, height: float, runs: Iterable[Run] = ()
) -> tuple[list[RuledGrid], list[Edge]]:
    """Return the grids of a page from top to bottom, and the horizontal edges that are in none.

    Lines that underline or strike through `runs` are ignored. The caller decides whether a grid is a table.
    """
    if not shapes:
        return [], []
    horizontal, vertical = edges_of(shapes, width, height, runs)
    if len(horizontal) > MAX_EDGES or len(vertical) > MAX_EDGES:
        return [], []
    grids: list[RuledGrid] = []
    loose: list[Edge] = []
    for rows, columns in _connected_components(horizontal, vertical):
        grid = make_grid(shapes, rows, columns) if rows and columns else None
        if grid is None:
            loose.extend(rows)
        else:
            grids.append(grid)
    grids.sort(key=lambda grid: (grid.ys[0], grid.xs[0]))
    return grids, loose


def _connected_components(horizontal: list[Edge], vertical: list[Edge]) -> list[tuple[list[Edge], list[Edge]]]:
    """Group the edges that cross or meet, by union-find. Vertical edges are numbered after the horizontal ones."""
    parent = list(range(len(horizontal) + len(vertical)))

    def root(node: int) -> int:
        while parent[node] != node:
            parent[node] = parent[parent[node]]
            node = parent[node]
        return node

    xs = [edge.at for edge in vertical]
    for index, (y, start, end, _) in enumerate(horizontal):
        for other in range(bisect_left(xs, start - SNAP), bisect_right(xs, end + SNAP)):
            if vertical[other].start - SNAP <= y <= vertical[other].end + SNAP:
                parent[root(len(horizontal) + other)] = index  # still a root, because it is new
    groups: dict[int, tuple[list[Edge], list[Edge]]] = {}
    for index, edge in enumerate(horizontal):
        groups.setdefault(root(index), ([], []))[0].append(edge)
    for index, edge in enumerate(vertical, len(horizontal)):
        groups.setdefault(root(index), ([], []))[1].append(edge)
    return list(groups.values())


def make_grid(shapes: Sequence[Shape], horizontal: list[Edge], vertical: list[Edge]) -> RuledGrid | None:
    """Make a grid of connected edges and add its missing outer borders; None if they enclose nothing."""
    drawn_xs = distinct_positions(edge.at for edge in vertical)
    drawn_ys = distinct_positions(edge.at for edge in horizontal)
    left, right = _extent(horizontal, drawn_xs)
    top, bottom = _extent(vertical, drawn_ys)
    xs = _with_borders(drawn_xs, left, right)
    ys = _with_borders(drawn_ys, top, bottom)
    if len(xs) < 2 or len(ys) < 2:
        return None

    def is_open(x: float) -> bool:
        """Whether lines are drawn along less than half of this side."""
        drawn = sum(edge.end - edge.start for edge in vertical if abs(edge.at - x) <= SNAP)
        return x not in drawn_xs or 2 * drawn < bottom - top

    ruled = any(edge.ruled and drawn_xs[0] < edge.at < drawn_xs[-1] for edge in vertical)
    return RuledGrid(shapes, xs, ys, horizontal, vertical, is_open(xs[0]), is_open(xs[-1]), ruled)


def distinct_positions(positions: Iterable[float]) -> list[float]:
    """Sorted positions of lines, without those that are nearly the same as the one before."""
    return [group[0] for group in group_consecutive(positions, lambda group, position: position - group[0] <= SNAP)]


def _extent(edges: list[Edge], crossing: list[float]) -> tuple[float, float]:
    """How far edges reach at each end. If no two agree, the outermost crossing line counts."""

    def confirmed(ends: list[float], default: float) -> float:
        if len(ends) == 1:
            return ends[0]
        return next((end for end, other in pairwise(ends) if abs(end - other) <= SNAP), default)

    starts = sorted([edge.start for edge in edges])
    ends = sorted([edge.end for edge in edges], reverse=True)
    return confirmed(starts, crossing[0]), confirmed(ends, crossing[-1])


def _with_borders(positions: list[float], low: float, high: float) -> list[float]:
    """Add a line at each end where the crossing edges extend beyond the outermost one."""
    before = [low] if low < positions[0] - SNAP else []
    after = [high] if high > positions[-1] + SNAP else []
    return before + positions + after


def could_be_table(grid: RuledGrid) -> bool:
    """Whether a grid has cells side by side, unlike a box around a paragraph or a stack of boxes."""
    if grid.columns < 2 or len(grid.regions) < 2:
        return False
    rows_with_several = sum(count > 1 for count in Counter([region.row for region in grid.regions]).values())
    has_rules = any(edge.ruled for edge in (*grid.horizontal, *grid.vertical))
    return rows_with_several >= (1 if has_rules else 2)  # one row of fills may be highlighted words


class GridCache:
    """A cache of the grids on each page, which furniture, tagged tables and ruled tables all need."""

    def __init__(self) -> None:
        """Start empty."""
        self._by_page: dict[int, tuple[list[RuledGrid], list[Edge]]] = {}

    def on(self, page: Page) -> tuple[list[RuledGrid], list[Edge]]:
        """The result of `grids_of` for a page."""
        if page.number not in self._by_page:
            self._by_page[page.number] = grids_of(page.shapes, page.width, page.height, page.runs)
        return self._by_page[page.number]

    def encloses(self, page: Page, words: Box) -> bool:
        """Whether text is inside a table: in a grid, between column rules, or with lines both above and below it.

        A running head has at most one line, and the border of a page has only two vertical ones.
        """
        grids, loose = self.on(page)
        if any(grid.box.contains(words.mid_x, words.mid_y) and could_be_table(grid) for grid in grids):
            return True
        rules = (shape.box for shape in page.shapes if shape.kind == "rule" and shape.box.height > shape.box.width)
        if len({round(rule.x0 / SNAP) for rule in rules if rule.top <= words.mid_y <= rule.bottom}) > 2:
            return True
        # A single frame may be around the whole header, so its lines do not count.
        in_grids = (edge for grid in grids for edge in grid.horizontal if len(grid.regions) > 1 or not edge.ruled)
        wide = [edge for edge in (*loose, *in_grids) if edge.start <= words.x0 and edge.end >= words.x1 + words.width]
        offsets = [edge.at - words.mid_y for edge in wide]
        return any(-MAX_ROW_HEIGHT < dy < 0 for dy in offsets) and any(0 < dy < MAX_ROW_HEIGHT for dy in offsets)

    def forget(self, page: Page) -> None:
        """Free the grids of a page that has been laid out."""
        self._by_page.pop(page.number, None)
