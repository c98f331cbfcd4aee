"""Find the cells of a grid. Its lines divide it into squares, and squares without a line between them are one cell."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.layout.tables.edges import Edge
from agendaparse.utils.grouping import group_consecutive


class Region(NamedTuple):
    """A cell of a grid: its first row and column, and how many it spans."""

    row: int
    column: int
    rowspan: int
    colspan: int


def find_regions(
    xs: Sequence[float], ys: Sequence[float], horizontal: Iterable[Edge], vertical: Iterable[Edge]
) -> tuple[list[Region], list[int]]:
    """Return the cells in reading order, and the index of the cell of each square, row by row."""
    rows, columns = len(ys) - 1, len(xs) - 1
    squares = _Squares(
        _open_borders(ys, xs, horizontal, columns, 1), _open_borders(xs, ys, vertical, 1, columns), columns
    )
    regions = sorted(squares.regions(rows))
    indices = [0] * (rows * columns)
    for index, (row, column, rowspan, colspan) in enumerate(regions):
        first = row * columns + column
        if rowspan == colspan == 1:
            indices[first] = index
            continue
        for start in range(first, first + rowspan * columns, columns):
            indices[start : start + colspan] = [index] * colspan
    return regions, indices


def midpoints(positions: Sequence[float]) -> list[float]:
    """The middle of each row or column between these lines."""
    return [(low + high) / 2 for low, high in pairwise(positions)]


def _open_borders(
    lines: Sequence[float], crossing: Sequence[float], edges: Iterable[Edge], line_step: int, crossing_step: int
) -> set[int]:
    """The squares that no edge separates from the next square across `lines`.

    The steps are the difference between the indices of neighbouring squares across `lines`, and across `crossing`.
    """
    middles = midpoints(crossing)
    inner = range(len(lines) - 2)
    borders = {line * line_step + step * crossing_step for line in inner for step in range(len(middles))}
    for edge in edges:
        if (line := _nearest(lines, edge.at) - 1) in inner:
            first = bisect_left(middles, edge.start)
            last = bisect_right(middles, edge.end)
            origin = line * line_step
            borders.difference_update(
                range(origin + first * crossing_step, origin + last * crossing_step, crossing_step)
            )
    return borders


def _nearest(positions: Sequence[float], at: float) -> int:
    index = bisect_left(positions, at)
    if index == len(positions) or (index > 0 and at - positions[index - 1] <= positions[index] - at):
        return index - 1
    return index


class _Squares(NamedTuple):
    """The squares of a grid, numbered row by row, and those with no line below them or to their right."""

    open_below: set[int]
    open_right: set[int]
    columns: int

    def regions(self, rows: int) -> Iterator[Region]:
        """Yield every cell. An area that is not a rectangle lacks a line somewhere, and is split by row."""
        merged: set[int] = set()
        for start in range(rows * self.columns):
            if start in merged:
                continue
            row, column = divmod(start, self.columns)
            if start not in self.open_below and start not in self.open_right:  # most cells
                yield Region(row, column, 1, 1)
                continue
            area = self._flood_fill(start)
            merged |= area
            rowspan = max(area) // self.columns - row + 1
            area_columns = {square % self.columns for square in area}
            if min(area_columns) == column and len(area) == rowspan * len(area_columns):
                yield Region(row, column, rowspan, len(area_columns))
            else:
                yield from self._split_by_row(area)

    def _flood_fill(self, start: int) -> set[int]:
        """The squares that can be reached from one without crossing a line."""
        area = {start}
        pending = [start]
        while pending:
            square = pending.pop()
            for step, is_open in ((1, self.open_right), (self.columns, self.open_below)):
                for neighbour, border in ((square + step, square), (square - step, square - step)):
                    if border in is_open and neighbour not in area:
                        area.add(neighbour)
                        pending.append(neighbour)
        return area

    def _split_by_row(self, area: set[int]) -> Iterator[Region]:
        """Yield a cell for each stretch of neighbouring squares in a row."""
        stretches = group_consecutive(
            sorted(area), lambda left, square: square == left[-1] + 1 and square % self.columns
        )
        return (Region(*divmod(stretch[0], self.columns), 1, len(stretch)) for stretch in stretches)
