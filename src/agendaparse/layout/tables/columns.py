"""Columns found from text alone: vertical gaps that run through every line of a table."""

import re
from bisect import bisect_left
from collections.abc import Iterable, Sequence
from itertools import pairwise
from operator import attrgetter

from agendaparse.document import Run, Shape, Table
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.layout.lines import lines_of, rows_of
from agendaparse.layout.tables.edges import Edge
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.tolerances import MIN_CROSSING, MIN_GAP, MIN_GAP_BY_LINES
from agendaparse.utils.grouping import group_consecutive

Interval = tuple[float, float]
"""A horizontal extent, from left to right."""

MINUS_SIGNS = ("-", "–", "−")

_PREFIX = re.compile(r"[-–−]?[£$€]|Cr")  # which may be set apart from its figure
_WHOLE_AMOUNT = re.compile(r"[-–−(]?£?-?(?:\d{1,3}(?:,\d{3})+(?:\.\d+)?|\d+\.\d\d|\d{3,}\.\d)\)?")
_SHORT_DATE = re.compile(
    r"""  \d\d? [/.-] \d\d? [/.-] \d\d(?:\d\d)?             # 03/04/2031
        | (?:\d\d?-)? [A-Z][a-z]{2} - \d\d(?:\d\d)?         # 03-Apr-31  Apr-31
        | \d\d? - [A-Z][a-z]{2}                             # 03-Apr""",
    re.VERBOSE,
)


def has_word(text: str) -> bool:
    """Whether a text has several letters, unlike a figure with its scale or a symbol."""
    return sum(map(str.isalpha, text)) > 1


def is_number_or_date(text: str) -> bool:
    """Whether a text is a number or a short date, which a spreadsheet aligns on the right."""
    return is_numeric(text) or _SHORT_DATE.fullmatch(text.strip()) is not None


def is_whole_amount(text: str) -> bool:
    """Whether a text is a number with thousands or pence, so that it is no label and no part of a longer number."""
    return _WHOLE_AMOUNT.fullmatch(text) is not None


def are_amounts(text: str) -> bool:
    """Whether a text is several figures, at least two of them whole amounts: "1,200.50 0.0 1,400.00"."""
    if " " not in text or text[0].isalpha():
        return False
    words = text.split()
    return all(map(is_figure, words)) and sum(map(is_whole_amount, words)) > 1


def runs_by_line(runs: Iterable[Run]) -> list[list[Run]]:
    """The runs of each line from left to right, and the lines from top to bottom."""
    rows = rows_of(run for run in runs if run.text.strip())
    return [sorted(row, key=lambda run: run.box.x0) for row in rows]


def columns_in_line(runs: Sequence[Run]) -> list[Interval]:
    """The extents of the texts in a cell that is one line, and ends with a figure after a wide gap; else none."""
    if len(runs) < 2 or not any(map(str.isdecimal, runs[-1].text + runs[-2].text)):
        return []
    size = runs[0].style.size
    if abs(runs[0].baseline - runs[-1].baseline) > size / 2:
        return []
    lines = lines_of(runs, 0)
    if len(lines) != 1:
        return []
    segments = lines[0].segments
    if len(segments) == 2 and segments[0].text in MINUS_SIGNS:  # an accounting format has it at the left of the cell
        return []
    texts = group_consecutive(segments, lambda before, _: _PREFIX.fullmatch(before[-1].text) is not None)
    if len(texts) < 2 or not is_figure(texts[-1][-1].text):
        return []
    return [(text[0].box.x0, text[-1].box.x1) for text in texts]


def column_edges(table: Table) -> list[float]:
    """The median left edge of each column's cells; empty if some column has no cell with a box."""
    edges: list[list[float]] = [[] for _ in range(table.width)]
    for cell in table.cells:
        if cell.box is not None:
            edges[cell.column].append(cell.box.x0)
    return [sorted(column)[len(column) // 2] for column in edges] if all(edges) else []


def extent(run: Run) -> Interval:
    """The left and right edges of a run."""
    return run.box.x0, run.box.x1


def merge_intervals(intervals: Iterable[Interval], min_gap: float = 0.0) -> list[Interval]:
    """The columns that text occupies: its extents, joined wherever they are less than `min_gap` apart."""
    merged: list[Interval] = []
    for start, end in sorted(intervals):
        if merged and start - merged[-1][1] < min_gap:
            merged[-1] = merged[-1][0], max(merged[-1][1], end)
        else:
            merged.append((start, end))
    return merged


def find_gaps(intervals: Iterable[Interval], lines: int) -> list[Interval]:
    """The gaps between columns, from left to right, given the extents of the text in a number of lines."""
    columns = merge_intervals(intervals, MIN_GAP_BY_LINES.get(lines, MIN_GAP))
    return [(left[1], right[0]) for left, right in pairwise(columns)]


def overlapping(intervals: Iterable[Interval], low: float, high: float) -> Iterable[Interval]:
    """The intervals that lie at least partly between two positions."""
    return ((start, end) for start, end in intervals if end > low and start < high)


def undrawn_grid(shapes: Sequence[Shape], xs: list[float], ys: list[float], runs: Sequence[Run]) -> RuledGrid:
    """A grid at the given positions. Text that crosses a column edge merges the cells on both sides."""
    horizontal = [Edge(y, xs[0], xs[-1], True) for y in ys]
    return RuledGrid(shapes, xs, ys, horizontal, vertical_edges(runs, xs, ys), True, True, False)


def vertical_edges(runs: Sequence[Run], xs: Sequence[float], ys: Sequence[float]) -> list[Edge]:
    """An edge at each of `xs` in each row between `ys`, except where text crosses it."""
    edges: list[Edge] = []
    mid_y = attrgetter("mid_y")
    boxes = sorted((run.box for run in runs), key=mid_y)
    for top, bottom in pairwise(ys):
        in_row = boxes[bisect_left(boxes, top, key=mid_y) : bisect_left(boxes, bottom, key=mid_y)]
        for x in xs:
            if not any(box.x0 + MIN_CROSSING < x < box.x1 - MIN_CROSSING for box in in_row):
                edges.append(Edge(x, top, bottom, False))
    return edges


def extents_of(spans: Iterable[tuple[int, float, float]]) -> dict[int, Interval]:
    """The interval that covers the spans of each row or column."""
    extents: dict[int, Interval] = {}
    for index, start, end in spans:
        low, high = extents.get(index, (start, end))
        extents[index] = min(low, start), max(high, end)
    return extents
