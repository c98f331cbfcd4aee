"""Join the grids of one table whose borders are interrupted by blank rows or by spacer columns, as in a spreadsheet."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Box, Run, Step
from agendaparse.grammar.tables.cell_numbers import is_amount
from agendaparse.layout.labels import split_label
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.cells import fill_grid
from agendaparse.layout.tables.columns import runs_by_line, vertical_edges
from agendaparse.layout.tables.continuity import header_objection
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import RuledGrid, could_be_table, distinct_positions
from agendaparse.layout.tables.tolerances import MAX_BLANK_ROWS_HEIGHT, MAX_SPACER_WIDTH
from agendaparse.utils.grouping import join_consecutive

MIN_COLUMNS = 3  # in a table that continues below a blank row
MAX_HEADING_WORDS = 6  # between its parts
SHARED_RULES = 0.8  # of the horizontal rules continue across a spacer column


def join_grids(grids: list[RuledGrid], runs: Sequence[Run], page: int) -> list[RuledGrid]:
    """The grids of a page from top to bottom, with the parts of each table joined."""
    if len(grids) < 2 or not any(map(could_be_table, grids)):
        return grids
    grids = join_consecutive(grids, lambda left, right: _continues_beside(left, right, runs), _joined_beside)
    return join_consecutive(
        grids,
        lambda above, below: _continues_below(above, below, runs, page),
        lambda above, below: _joined_below(above, below, runs),
    )


def merged(grids: Sequence[RuledGrid], horizontal: Sequence[Edge] = (), vertical: Sequence[Edge] = ()) -> RuledGrid:
    """One grid with the lines of several, and with further edges between them."""
    horizontal = sorted([*horizontal, *(edge for grid in grids for edge in grid.horizontal)])
    vertical = sorted([*vertical, *(edge for grid in grids for edge in grid.vertical)])
    xs = distinct_positions(sorted(x for grid in grids for x in grid.xs))
    ys = distinct_positions(sorted([*(y for grid in grids for y in grid.ys), *(edge.at for edge in horizontal)]))
    ruled = any(grid.ruled for grid in grids)
    first, last = grids[0], grids[-1]
    steps = tuple(step for grid in grids for step in grid.steps)
    return RuledGrid(first.shapes, xs, ys, horizontal, vertical, first.open_left, last.open_right, ruled, steps)


def _continues_beside(left: RuledGrid, right: RuledGrid, runs: Sequence[Run]) -> bool:
    """Whether two grids have the same rows, and one has only the labels or only the figures of those rows."""
    if not 0 < right.xs[0] - left.xs[-1] <= MAX_SPACER_WIDTH or min(left.rows, right.rows) < 2:
        return False
    if _count_shared(right.ys, left.ys) < SHARED_RULES * max(len(left.ys), len(right.ys)):
        return False
    parts = [_lines_in(grid.box, runs) for grid in (left, right)]
    lines = [*parts[0], *parts[1]]
    if not any(map(_has_amount, lines)):
        return all(map(_is_bold, lines))  # a header with borders of its own
    return not all(map(_is_self_contained, parts))


def _is_self_contained(lines: Sequence[Sequence[Run]]) -> bool:
    """Whether most lines with an amount also have words, as receipts and payments that are side by side both do."""
    with_amounts = [line for line in lines if _has_amount(line)]
    return 2 * sum(any(run.text.strip()[:1].isalpha() for run in line) for line in with_amounts) > len(with_amounts)


def _joined_beside(left: RuledGrid, right: RuledGrid) -> RuledGrid:
    grid = merged([left, right], [Edge(y, left.xs[-1], right.xs[0], False) for y in left.ys])
    grid.steps += (Step(_continues_beside, "joined to the grid beside it, which has the same rows"),)
    return grid


def _continues_below(above: RuledGrid, below: RuledGrid, runs: Sequence[Run], page: int) -> bool:
    """Whether a grid has the columns of the one above and no header, with at most headings and totals between them."""
    if not 0 < below.ys[0] - above.ys[-1] <= MAX_BLANK_ROWS_HEIGHT or above.columns < MIN_COLUMNS:
        return False
    if len(below.xs) != len(above.xs) or _count_shared(below.xs, above.xs) < len(above.xs):
        return False
    header, first = (_first_row(grid, runs) for grid in (above, below))
    if not header or not first:
        return False
    if _has_amount(header) and not _opens_later_page(above, runs, page):
        return False
    if not all(map(_could_be_row, _lines_in(_space_between(above, below), runs))):
        return False
    upper, lower = (fill_grid(grid, runs, page).table for grid in (above, below))
    return header_objection(upper, lower, same_columns=False) is None


def _opens_later_page(grid: RuledGrid, runs: Sequence[Run], page: int) -> bool:
    """Whether a grid may continue a table whose header is on an earlier page."""
    return page > 1 and not any(run.box.mid_y < grid.ys[0] and run.text.strip() for run in runs)


def _could_be_row(line: Sequence[Run]) -> bool:
    """Whether a line is a total or a short heading, and not a sentence or the numbered heading of another item."""
    text = text_of(line)
    if text.endswith((".", ":")) or split_label(text)[0]:
        return False
    return sum(word[0].isalpha() for word in text.split()) <= MAX_HEADING_WORDS


def _joined_below(above: RuledGrid, below: RuledGrid, runs: Sequence[Run]) -> RuledGrid:
    """One grid, with a row for each line between the two."""
    space = _space_between(above, below)
    lines = _lines_in(space, runs)
    ys = [(upper[0].box.mid_y + lower[0].box.mid_y) / 2 for upper, lower in pairwise(lines)]
    vertical = vertical_edges([run for line in lines for run in line], above.xs, [space.top, *ys, space.bottom])
    grid = merged([above, below], [Edge(y, space.x0, space.x1, False) for y in ys], vertical)
    grid.steps += (Step(_continues_below, "joined to the grid below it, which has the same columns and no header"),)
    return grid


def _space_between(above: RuledGrid, below: RuledGrid) -> Box:
    return Box(above.xs[0], above.ys[-1], above.xs[-1], below.ys[0])


def _count_shared(positions: Sequence[float], others: Sequence[float]) -> int:
    return sum(any(abs(position - other) <= SNAP for other in others) for position in positions)


def _lines_in(box: Box, runs: Sequence[Run]) -> list[list[Run]]:
    return runs_by_line(run for run in runs if box.contains(run.box.mid_x, run.box.mid_y))


def _first_row(grid: RuledGrid, runs: Sequence[Run]) -> list[Run]:
    """The first line of a grid that has text in several cells; empty if there is none."""
    for line in _lines_in(grid.box, runs):
        if len({grid.region_at(run.box.mid_x, run.box.mid_y) for run in line}) > 1:
            return line
    return []


def _has_amount(line: Sequence[Run]) -> bool:
    return any(is_amount(run.text) for run in line)


def _is_bold(line: Sequence[Run]) -> bool:
    return all(run.style.bold for run in line)
