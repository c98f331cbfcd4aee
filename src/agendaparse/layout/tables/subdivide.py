"""Add rows and columns to a grid that is drawn only around groups of rows, as spreadsheets often are."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Box, Run
from agendaparse.grammar.line_breaks import continues_label
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.layout.lines import lines_of, text_of
from agendaparse.layout.tables.cells import runs_in_cells
from agendaparse.layout.tables.columns import (
    Interval,
    columns_in_line,
    extent,
    find_gaps,
    merge_intervals,
    overlapping,
    runs_by_line,
    vertical_edges,
)
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.rated_lines import row_edges
from agendaparse.layout.tables.tolerances import BASELINE_STEP, CELL_OVERHANG, GAP_OVERLAP, MIN_GAP, MIN_ROW_GAP
from agendaparse.layout.wording import NO_WORDING, Wording
from agendaparse.utils.grouping import group_by, group_pairs

MIN_STACKED_LINES = 3  # in a cell whose lines may be rows
SHARED_BASELINES = 0.6  # share of a cell's numbers that are level with those of the fullest cell
NUMERIC_SHARE = 0.5  # of the runs in a drawn column that may hide several columns of numbers
MAX_LABEL_OFFSET_EMS = 0.8  # from the baseline of its figures; two rows are at least an em apart
CENTRED_PT = 4.0  # from the middle of a header to the middle of its drawn cell, at most


def subdivided(grid: RuledGrid, runs: Sequence[Run], wording: Wording = NO_WORDING) -> RuledGrid:
    """The grid with a row for each line of text, from the first drawn row that holds several rows."""
    rows: dict[int, dict[int, list[Run]]] = {}
    for run, index in runs_in_cells(grid, runs):
        rows.setdefault(grid.regions[index].row, {}).setdefault(index, []).append(run)
    stacked = [row for row, cells in rows.items() if len(cells) > 1 and _holds_several_rows(list(cells.values()))]
    rated = _edges_of_rated_lines(grid, rows, wording)
    if not stacked:
        divided = _with_column_edges(grid, rows)
        if divided is not grid:  # a stripe may end before the new columns
            divided = with_continued_rows(divided, runs)
        return _with_row_edges(divided, [y for edges in rated.values() for y in edges])
    top = grid.ys[min([*stacked, *rated])]
    inside = [run for cells in rows.values() for cell in cells.values() for run in cell]
    lines = runs_by_line(run for run in inside if run.box.mid_y > top)
    new_ys = _between_lines(lines)
    new_xs = list(_undrawn_columns(grid, [run for line in lines for run in line]))
    xs = sorted([*grid.xs, *new_xs])
    ys = [*(y for y in grid.ys if y <= top), *new_ys, grid.ys[-1]]
    horizontal = [edge for edge in grid.horizontal if edge.at <= top + GAP_OVERLAP]
    horizontal += [Edge(y, grid.xs[0], grid.xs[-1], False) for y in (top, *new_ys)]
    headers = _spanning_headers(grid, [run for run in inside if run.box.mid_y <= top], lines[0], new_xs)
    vertical = sorted([*grid.vertical, *vertical_edges([*inside, *headers], new_xs, ys)])
    return RuledGrid(grid.shapes, xs, ys, horizontal, vertical, grid.open_left, grid.open_right, grid.ruled)


def _edges_of_rated_lines(
    grid: RuledGrid, rows: Mapping[int, Mapping[int, list[Run]]], wording: Wording
) -> dict[int, list[float]]:
    """The edges inside each drawn row whose lines have their own statuses."""
    found = {}
    for row, cells in rows.items():
        if all(grid.regions[index].rowspan == 1 for index in cells):
            is_body = 2 * (grid.ys[row + 1] - grid.ys[row]) > grid.ys[-1] - grid.ys[0]
            if edges := row_edges([cells[index] for index in sorted(cells)], wording, is_body=is_body):
                found[row] = edges
    return found


def _with_column_edges(grid: RuledGrid, rows: Mapping[int, Mapping[int, list[Run]]]) -> RuledGrid:
    """The grid with each drawn column divided whose cells mostly have a figure apart from their other text."""
    cells = [(grid.regions[index], runs) for row in rows.values() for index, runs in row.items()]
    xs: list[float] = []
    for column in group_pairs(((region.column, region.colspan), runs) for region, runs in cells).values():
        divided = list(filter(None, map(columns_in_line, column)))
        if len(divided) > 1 and 2 * len(divided) >= len(column):
            gaps = find_gaps((interval for line in divided for interval in line), len(divided))
            undrawn = [(start, end) for start, end in gaps if not any(start < x < end for x in (*grid.xs, *xs))]
            xs += [_clear_middle(gap, [run for _, runs in cells for run in runs]) for gap in undrawn]
    if not xs:
        return grid
    added = vertical_edges([run for _, runs in cells for run in runs], xs, grid.ys)
    return replace(grid, xs=sorted([*grid.xs, *xs]), vertical=sorted([*grid.vertical, *added]))


def _clear_middle(gap: Interval, runs: Sequence[Run]) -> float:
    """The middle of a gap between figures, or of the widest part of it that wider headers leave free."""
    start, end = gap
    filled = merge_intervals([(start, start), (end, end), *overlapping(map(extent, runs), start, end)], GAP_OVERLAP)
    free = [(left[1], right[0]) for left, right in pairwise(filled)]
    return sum(max(free, key=lambda part: part[1] - part[0], default=gap)) / 2


def _with_row_edges(grid: RuledGrid, ys: Sequence[float]) -> RuledGrid:
    if not ys:
        return grid
    added = [Edge(y, grid.xs[0], grid.xs[-1], False) for y in ys]
    return replace(grid, ys=sorted([*grid.ys, *ys]), horizontal=sorted([*grid.horizontal, *added]))


def _spanning_headers(
    grid: RuledGrid, above: Sequence[Run], first_line: Sequence[Run], new_xs: Sequence[float]
) -> list[Run]:
    """The headers of groups of undrawn columns, each widened to its drawn cell so that no new edge divides it.

    They are in the drawn rows above the stacked lines, or on the first of those lines. There, a word that is the same
    in every group may only start the header of the middle column, as "Revised" does above "budget".
    """
    unruled = [run for run in _centred_texts(grid, first_line, new_xs) if not is_numeric(run.text)]
    are_different = len({run.text.strip() for run in unruled}) > 1
    headers = list(_centred_texts(grid, above, new_xs))
    if are_different:
        headers += unruled
    return headers


def _centred_texts(grid: RuledGrid, runs: Sequence[Run], new_xs: Sequence[float]) -> Iterator[Run]:
    """A run as wide as its drawn cell for each text that is alone and centred in a cell of several columns."""
    for index, inside in group_pairs((index, run) for run, index in runs_in_cells(grid, runs)).items():
        cell = grid.box_of(grid.regions[index])
        text = Box.around([run.box for run in inside])
        edges = [x for x in new_xs if cell.x0 < x < cell.x1]
        is_one_text = len(merge_intervals(map(extent, inside), MIN_GAP)) == 1
        if edges and is_one_text and abs(text.mid_x - cell.mid_x) <= CENTRED_PT:
            yield replace(inside[0], text=text_of(inside), box=text._replace(x0=cell.x0, x1=cell.x1))


def with_continued_columns(grid: RuledGrid, runs: Sequence[Run]) -> RuledGrid:
    """A grid with its columns continued through unshaded rows and bands, wherever their text has a gap.

    Where rules divide the other rows, a cell without them is merged on purpose, unless it has lines of figures,
    or is a header whose words are all between those rules.
    """
    if len(grid.regions) == len(grid.region_indices):
        return grid
    merged = group_pairs((index, run) for run, index in runs_in_cells(grid, runs) if grid.regions[index].colspan > 1)
    added: list[Edge] = []
    for index, inside in merged.items():
        box = grid.box_of(grid.regions[index])
        if grid.ruled and not _has_lines_of_figures(inside) and (grid.regions[index].row or _crosses(inside, grid.xs)):
            continue
        gaps = find_gaps(map(extent, inside), len(runs_by_line(inside)))
        if any(start <= x <= end for x in grid.xs for start, end in gaps):
            added += vertical_edges(inside, [x for x in grid.xs if box.x0 < x < box.x1], [box.top, box.bottom])
    return replace(grid, vertical=sorted([*grid.vertical, *added])) if added else grid


def _crosses(runs: Sequence[Run], xs: Sequence[float]) -> bool:
    return any(start < x < end for start, end in merge_intervals(map(extent, runs), MIN_GAP) for x in xs)


def _has_lines_of_figures(runs: Sequence[Run]) -> bool:
    """Whether each line of a text has a figure beside a wide gap, as a total on a band of colour has."""
    lines = lines_of(runs, 0)
    return all(len(line.segments) > 1 and any(is_figure(part.text) for part in line.segments) for line in lines)


def with_continued_rows(grid: RuledGrid, runs: Sequence[Run]) -> RuledGrid:
    """A grid with the rows that only fills mark continued through its unshaded columns.

    One of those must have an entry in each row, or hold only figures. The others may have empty cells, but no text
    across two rows. A single text on its left is the label of a group, and keeps all the rows.
    """
    needed = MIN_STACKED_LINES if grid.rows > MIN_STACKED_LINES else 2  # or the whole body
    tall = {n for n, region in enumerate(grid.regions) if region.rowspan > 1 and grid.fills[n] is None}
    if not tall:
        return grid
    texts = group_pairs((n, run) for run, n in runs_in_cells(grid, runs) if n in tall)
    added: list[Edge] = []
    for (row, rowspan), cells in group_by(tall, lambda n: (grid.regions[n].row, grid.regions[n].rowspan)).items():
        ys = grid.ys[row : row + rowspan + 1]
        if all(any(edge.ruled and abs(edge.at - y) <= SNAP for edge in grid.horizontal) for y in ys[1:-1]):
            continue  # merged on purpose; a rule between only some rows marks a total
        entries = {n: found for n in sorted(cells) if (found := _entries(texts.get(n, ()), ys)) is not None}
        full = (n for n, found in entries.items() if _are_figures(found, rowspan) or _fill(found, rowspan, needed))
        if (first := next(full, None)) is not None:
            boxes = (grid.box_of(grid.regions[n]) for n, found in entries.items() if n >= first or len(found) > 1)
            added += [Edge(y, box.x0, box.x1, False) for box in boxes for y in ys[1:-1]]
    return replace(grid, horizontal=sorted([*grid.horizontal, *added])) if added else grid


def _are_figures(entries: Sequence[str], rows: int) -> bool:
    """Whether a tall cell has figures in most of its rows. One in the middle of three may stand for them all."""
    return 2 * len(entries) >= rows and all(map(is_numeric, entries))


def _fill(entries: Sequence[str], rows: int, needed: int) -> bool:
    """Whether a cell of at least the needed rows has an entry in each, and not the rest of a wrapped text."""
    return needed <= rows == sum(not text[:1].islower() for text in entries)


def _entries(runs: Sequence[Run], ys: Sequence[float]) -> list[str] | None:
    """The first words in each row that has any; None if some text does not fit in its row."""
    entries = []
    for top, bottom in pairwise(ys):
        inside = [run for run in runs if top <= run.box.mid_y < bottom]
        if any(run.box.top < top - CELL_OVERHANG or run.box.bottom > bottom + CELL_OVERHANG for run in inside):
            return None
        entries += [run.text for run in inside[:1]]
    return entries


def _between_lines(lines: Sequence[Sequence[Run]]) -> list[float]:
    """The heights halfway between the middles of consecutive lines, unless they are in one row."""
    middles = [Box.around([run.box for run in line]).mid_y for line in lines]
    starts = (n for n in range(1, len(lines)) if not _are_one_row(lines[n - 1], lines[n]))
    return [(middles[n - 1] + middles[n]) / 2 for n in starts]


def _are_one_row(above: Sequence[Run], line: Sequence[Run]) -> bool:
    """Whether at most one of two lines has figures, and their label wraps or is only a little above or below those."""
    upper, lower = ([run for run in runs if not is_numeric(run.text)] for runs in (above, line))
    if len(upper) < len(above) and len(lower) < len(line):
        return False
    if not upper or not lower:
        return line[0].baseline - above[0].baseline < MAX_LABEL_OFFSET_EMS * line[0].style.size
    is_one_label = len(merge_intervals(map(extent, [*upper, *lower]), MIN_ROW_GAP)) == 1
    return is_one_label and continues_label(text_of(upper), text_of(lower))


def _holds_several_rows(cells: Sequence[Sequence[Run]]) -> bool:
    """Whether the cells of a drawn row have lines at the same heights.

    One cell with a stack of numbers may be a list, so two are needed, or a number for each line of the first cell.
    Words must be on exactly the same baselines in at least three cells, because wrapped texts would differ in their
    number of lines.
    """
    tall = [cell for cell in cells if len(cell) >= MIN_STACKED_LINES]
    if len(tall) < 2:
        return False
    first = _baselines(cells[0])
    if len(cells) > 2 and len(first) >= MIN_STACKED_LINES and all(_baselines(cell) == first for cell in cells[1:]):
        return True
    numbers = (_baselines(run for run in cell if is_numeric(run.text)) for cell in tall)
    stacks = [baselines for baselines in numbers if len(baselines) >= MIN_STACKED_LINES]
    is_numbered = any(is_numeric(run.text) for run in cells[0])
    if len(tall) > 2 and first in stacks and not is_numbered and all(_baselines(cell) <= first for cell in cells):
        return True
    fullest = max(stacks, key=len, default=set())
    return len(stacks) > 1 and all(len(stack & fullest) >= SHARED_BASELINES * len(stack) for stack in stacks)


def _baselines(runs: Iterable[Run]) -> set[int]:
    return {round(run.baseline / BASELINE_STEP) for run in runs}


def _undrawn_columns(grid: RuledGrid, runs: Sequence[Run]) -> Iterator[float]:
    """The edges between columns of numbers that share one drawn column."""
    for left, right in pairwise(grid.xs):
        inside = [run for run in runs if left <= run.box.mid_x < right]
        if sum(is_numeric(run.text) for run in inside) < max(NUMERIC_SHARE * len(inside), 1):
            continue
        # A header alone on its line may span several columns; several on a line name one each.
        extents = [
            extent(run) for line in runs_by_line(inside) for run in line if len(line) > 1 or is_numeric(run.text)
        ]
        yield from ((start + end) / 2 for start, end in find_gaps(overlapping(extents, left, right), len(inside)))
