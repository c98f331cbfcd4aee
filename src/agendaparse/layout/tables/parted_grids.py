"""Part the grid of tables that touch, as when each section of a plan is pasted under the last."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Step
from agendaparse.layout.tables.edges import SNAP
from agendaparse.layout.tables.grid import RuledGrid, make_grid

MAX_GAP = 2 * SNAP  # between two tables whose lines meet; it is no row
MIN_MOVED_LINES = 2  # of each table, that the other lacks; merged or divided cells move none


def parted(grid: RuledGrid) -> list[RuledGrid]:
    """The tables of a grid. One ends where two rows with the same columns are followed by two with other columns."""
    rows = [row for row in range(grid.rows) if grid.ys[row + 1] - grid.ys[row] > MAX_GAP]
    lines = _lines_by_row(grid, rows)
    cuts = [row for row in range(2, len(rows) - 1) if _columns_change(lines, row)]
    if not cuts:
        return [grid]
    spans = pairwise([0, *cuts, len(rows)])
    parts = (_part(grid, grid.ys[rows[start]], grid.ys[rows[end - 1] + 1]) for start, end in spans)
    step = Step(parted, "split from a table that it touches, where the upright rules move")
    return [replace(part, steps=(step,)) for part in parts if part is not None]


def _lines_by_row(grid: RuledGrid, rows: Sequence[int]) -> list[set[int]]:
    """For each of some rows, the vertical lines at which its cells start."""
    lines: list[set[int]] = [set() for _ in range(grid.rows)]
    for region in grid.regions:
        for row in range(region.row, region.row + region.rowspan):
            lines[row].add(region.column)
    return [lines[row] for row in rows]


def _columns_change(lines: Sequence[set[int]], row: int) -> bool:
    """Whether the columns change for good at a row. Around a table that is inside another, they come back."""
    earlier, above, below, later = lines[row - 2 : row + 2]
    if earlier != above or below != later or min(len(above - below), len(below - above)) < MIN_MOVED_LINES:
        return False
    return above not in lines[row:] and below not in lines[:row]


def _part(grid: RuledGrid, top: float, bottom: float) -> RuledGrid | None:
    """The grid of the lines between two heights."""
    horizontal = [edge for edge in grid.horizontal if top <= edge.at <= bottom + SNAP]
    clipped = (edge._replace(start=max(edge.start, top), end=min(edge.end, bottom)) for edge in grid.vertical)
    return make_grid(grid.shapes, horizontal, [edge for edge in clipped if edge.end - edge.start > SNAP])
