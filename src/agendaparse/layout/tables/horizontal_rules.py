"""Tables with horizontal rules only. The bands between the rules are the rows; gaps in the text give the columns."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Literal

from agendaparse.document import Box, Page, Run, Shape
from agendaparse.layout.tables.cells import FoundTable, fill_grid
from agendaparse.layout.tables.columns import Interval, extent, find_gaps, overlapping, runs_by_line, undrawn_grid
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.subdivide import subdivided
from agendaparse.layout.tables.tolerances import (
    GAP_OVERLAP,
    LINE_STEP_EMS,
    MIN_ROW_GAP,
    MIN_RULE_LENGTH,
    RULE_TO_LINE_EMS,
)
from agendaparse.utils.grouping import group_consecutive

PAGE_FOOT = 0.8  # share of the page's height; a single rule below it may start a table that continues overleaf
END_ROW_COLUMNS = 0.5  # share of the columns that the first and last row between the rules must fill
OUTER_ROW_COLUMNS = 0.6  # share of the columns that a row above or below the rules must fill
MIN_COLUMNS = 3  # or two, if the edge of a fill separates them
MIN_SINGLE_ROW_COLUMNS = 4

Band = tuple[float, float]
"""The top and bottom of a row."""
Lines = list[list[Run]]
Content = Literal["blank", "row", "text"]


def find_horizontally_ruled_tables(
    page: Page, runs: Sequence[Run], rules: Sequence[Edge], strips: Sequence[RuledGrid], closed: Sequence[Box]
) -> list[FoundTable]:
    """The tables drawn with horizontal rules, and perhaps fills between them.

    Args:
        page: The page, for its shapes and size.
        runs: The text that is in no closed grid.
        rules: The horizontal edges that belong to no grid.
        strips: The grids that are only fills between horizontal rules.
        closed: The boxes of the other tables, across which none continues.
    """
    found: list[FoundTable] = []
    fill_edges = [edge for grid in strips for edge in grid.vertical]
    for group in _rules_by_extent([*rules, *(edge for grid in strips for edge in grid.horizontal)], closed):
        left, right = group[0].start, group[0].end
        inside = [run for run in runs if run.rotation == 0 and left - SNAP <= run.box.mid_x <= right + SNAP]
        for bands in _rows_of_tables([rule.at for rule in group], runs_by_line(inside), page.height):
            if (grid := _grid(page.shapes, bands, inside, (left, right), fill_edges)) is not None:
                table = fill_grid(subdivided(grid, inside), inside, page.number)
                table.table.note(find_horizontally_ruled_tables, "found by its horizontal rules")
                table.is_partly_ruled = True
                found.append(table)
    return found


def _rules_by_extent(edges: Sequence[Edge], closed: Sequence[Box]) -> list[list[Edge]]:
    """Group the long rules that have the same left and right ends and no table between them, from top to bottom."""
    groups: list[list[Edge]] = []
    for edge in sorted(edges):
        if edge.end - edge.start < MIN_RULE_LENGTH or not edge.ruled:
            continue
        for group in groups:
            if abs(group[0].start - edge.start) <= SNAP and abs(group[0].end - edge.end) <= SNAP:
                group.append(edge)
                break
        else:
            groups.append([edge])

    def are_adjacent(above: Sequence[Edge], rule: Edge) -> bool:
        return not any(above[-1].at < box.mid_y < rule.at and rule.start < box.mid_x < rule.end for box in closed)

    return [part for group in groups for part in group_consecutive(group, are_adjacent)]


def _rows_of_tables(rules: Sequence[float], lines: Lines, page_height: float) -> Iterator[list[Band]]:
    """The rows of each table between a group of rules, with any row above its first rule and below its last."""
    bands = list(pairwise(rules))
    texts = [[line for line in lines if top < _mid_y(line) < bottom] for top, bottom in bands]
    contents, gaps = _classify_bands(texts)
    for start, end in _row_ranges(contents):
        full = [n for n in range(start, end) if _filled_share(texts[n], gaps) >= END_ROW_COLUMNS]
        if not full:
            continue
        rows = bands[full[0] : full[-1] + 1]
        above = _outer_row(lines[::-1], rows[0][0], gaps, -1)
        below = _outer_row(lines, rows[-1][1], gaps, 1)
        rows = [row for row in (above, *rows, below) if row]
        if len(rows) > 1:
            yield rows
    if len(rules) == 1 and rules[0] > PAGE_FOOT * page_height and (below := _outer_row(lines, rules[0], gaps, 1)):
        yield [below]


def _classify_bands(texts: Sequence[Lines]) -> tuple[list[Content], list[Interval]]:
    """What each band holds, and the gaps between the columns of those that are rows."""
    contents = list(map(_content, texts))
    gaps = _gaps([line for lines, content in zip(texts, contents, strict=True) if content == "row" for line in lines])
    for n in range(1, len(texts)):
        # A row cut by a page break may continue in one column only; running text would cross the gaps.
        follows_row = contents[n] == "text" and contents[n - 1] == "row"
        if follows_row and not _crosses(texts[n], gaps) and len(_filled_columns(texts[n], gaps)) == 1:
            contents[n] = "row"
    return contents, gaps


def _content(lines: Lines) -> Content:
    if not lines:
        return "blank"
    return "row" if any(end - start >= MIN_ROW_GAP for start, end in _gaps(lines)) else "text"


def _row_ranges(contents: Sequence[Content]) -> Iterator[tuple[int, int]]:
    """The ranges of bands that no running text interrupts, without blank bands at either end."""
    rows: list[int] = []
    for number, content in enumerate([*contents, "text"]):
        if content == "row":
            rows.append(number)
        elif content == "text" and rows:
            yield rows[0], rows[-1] + 1
            rows = []


def _gaps(lines: Lines) -> list[Interval]:
    return find_gaps([extent(run) for line in lines for run in line], len(lines))


def _crosses(lines: Lines, gaps: Sequence[Interval]) -> bool:
    """Whether any text spans a gap between columns."""
    boxes = (run.box for line in lines for run in line)
    return any(box.x0 < start - GAP_OVERLAP and box.x1 > end + GAP_OVERLAP for box in boxes for start, end in gaps)


def _filled_columns(lines: Lines, gaps: Sequence[Interval]) -> set[int]:
    return {sum((start + end) / 2 < run.box.mid_x for start, end in gaps) for line in lines for run in line}


def _filled_share(lines: Lines, gaps: Sequence[Interval]) -> float:
    return len(_filled_columns(lines, gaps)) / (len(gaps) + 1)


def _mid_y(line: Sequence[Run]) -> float:
    return line[0].box.mid_y


def _outer_row(lines: Lines, rule: float, gaps: Sequence[Interval], direction: int) -> Band | None:
    """The row just above (`direction` -1) or below (1) a rule, or None. `lines` are ordered in that direction."""
    row: Lines = []
    previous = rule
    for line in lines:
        if (_mid_y(line) - rule) * direction <= 0:
            continue
        max_step = (LINE_STEP_EMS if row else RULE_TO_LINE_EMS) * max(run.style.size for run in line)
        if abs(_mid_y(line) - previous) > max_step or _crosses([line], gaps):
            break
        row.append(line)
        previous = _mid_y(line)
    while row and _content(row) != "row":
        row.pop()
    if not row or _filled_share(row, gaps) < OUTER_ROW_COLUMNS:
        return None
    ys = [y for line in row for run in line for y in (run.box.top, run.box.bottom)]
    return (min(*ys, rule), rule) if direction < 0 else (rule, max(*ys, rule))


def _grid(
    shapes: Sequence[Shape], bands: Sequence[Band], runs: Sequence[Run], width: Interval, fill_edges: Sequence[Edge]
) -> RuledGrid | None:
    """The grid of some rows, with columns at the gaps and at the edges of fills; None if it is too small a table."""
    left, right = width
    top = bands[0][0]
    bottom = bands[-1][1]
    inside = [run for run in runs if top <= run.box.mid_y <= bottom]
    lines = runs_by_line(inside)
    extents = list(map(extent, inside))
    gaps = find_gaps(overlapping(extents, left - SNAP, right + SNAP), len(lines))
    drawn = {e.at for e in fill_edges if left + SNAP < e.at < right - SNAP and e.start < bottom and e.end > top}
    columns = len(gaps) + 1
    rows = sum(any(above <= _mid_y(line) <= below for line in lines) for above, below in bands)
    min_columns = MIN_COLUMNS - 1 if drawn else MIN_COLUMNS
    if columns < min_columns or (rows < 2 and columns < MIN_SINGLE_ROW_COLUMNS):
        return None
    left = min(left, *(x0 for x0, _ in extents))
    right = max(right, *(x1 for _, x1 in extents))
    xs = [left, *_column_edges(extents, gaps, drawn), right]
    return undrawn_grid(shapes, xs, sorted({top, *(below for _, below in bands)}), inside)


def _column_edges(extents: Sequence[Interval], gaps: Sequence[Interval], drawn: set[float]) -> list[float]:
    """The drawn edges that no text crosses, and the middle of each gap that has none."""
    uncrossed = [x for x in drawn if not any(x0 + GAP_OVERLAP < x < x1 - GAP_OVERLAP for x0, x1 in extents)]
    undrawn = [gap for gap in gaps if not any(gap[0] - GAP_OVERLAP <= x <= gap[1] + GAP_OVERLAP for x in drawn)]
    return sorted([*uncrossed, *((start + end) / 2 for start, end in undrawn)])
