"""Tables drawn with rules or fills, found from the geometry of the page alone."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Box, Page, Run, Table
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.layout.tables.cells import SIDEWAYS, FoundTable, fill_grid, without
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import MAX_ROW_HEIGHT, GridCache, RuledGrid, could_be_table
from agendaparse.layout.tables.header_rows import has_numeric_data
from agendaparse.layout.tables.horizontal_rules import find_horizontally_ruled_tables
from agendaparse.layout.tables.joined_grids import join_grids
from agendaparse.layout.tables.outer_labels import with_outer_labels
from agendaparse.layout.tables.parted_grids import parted
from agendaparse.layout.tables.subdivide import subdivided, with_continued_columns, with_continued_rows
from agendaparse.layout.tables.tolerances import CELL_OVERHANG, MIN_SINGLE_CELL_EMS
from agendaparse.layout.wording import NO_WORDING, Wording

ROTATED_SHARE = 0.9  # of the runs in a table that is printed sideways


def find_ruled_tables(
    page: Page,
    runs: Sequence[Run],
    taken: Sequence[Box] = (),
    drawn: GridCache | None = None,
    wording: Wording = NO_WORDING,
) -> list[FoundTable]:
    """The tables whose cells are bounded by rules, frames or the edges of fills, from top to bottom.

    Args:
        page: The page, for its shapes and size.
        runs: Its text, without furniture.
        taken: The boxes of tables already read from the structure tree; rules inside them are ignored.
        drawn: A cache of the grids on each page.
        wording: Recognises statuses, which show the rows where no rules do.
    """
    if not page.shapes or not runs:
        return []
    grids, rules = (drawn or GridCache()).on(page)
    if taken:
        grids = [grid for grid in grids if not _is_inside(grid.box.mid_x, grid.box.mid_y, taken)]
        rules = [rule for rule in rules if not _is_inside((rule.start + rule.end) / 2, rule.at, taken)]
    grids = [part for grid in _without_bands(grids) for part in parted(grid)]
    grids = join_grids(grids, runs, page.number)
    strips = [grid for grid in grids if _is_strip(grid, rules)]
    closed = (
        with_outer_labels(grid, runs, grids) for grid in grids if not _is_strip(grid, rules) and could_be_table(grid)
    )
    continued = (with_continued_rows(with_continued_columns(grid, runs), runs) for grid in closed)
    tables = (_read_grid(grid, runs, page.number, wording) for grid in continued)
    found = [_upright(table) for table in tables if _is_table(table)]
    if rules or strips:
        boxes = [ruled.table.box for ruled in found if ruled.table.box and len(ruled.table.rows) > 1]
        found += find_horizontally_ruled_tables(page, without(list(runs), found), rules, strips, boxes)
        found.sort(key=lambda ruled: (ruled.table.box.top, ruled.table.box.x0) if ruled.table.box else (0.0, 0.0))
    return found


def _read_grid(grid: RuledGrid, runs: Sequence[Run], page: int, wording: Wording) -> FoundTable:
    """The table in a grid. If it has columns that are not drawn, aligned numbers may show more, such as its header."""
    divided = subdivided(grid, runs, wording)
    found = fill_grid(divided, runs, page)
    found.table.note(find_ruled_tables, f"found by its {'rules' if grid.ruled else 'fills'}")
    found.table.steps += grid.steps
    if (divided.rows, divided.columns) != (grid.rows, grid.columns):
        found.table.note(subdivided, "divided into more rows or columns than are drawn, by the gaps in its text")
    is_widened = divided.columns > grid.columns and divided.rows == grid.rows
    found.has_added_columns = not grid.ruled and (is_widened or _is_only_header(found.table))
    found.is_partly_ruled = found.has_added_columns or found.has_undrawn_columns
    return found


def _is_only_header(table: Table) -> bool:
    """Whether a table ends with units such as "£000" and has no figures, so that its body must be below it."""
    last_words = [cell.text.split()[-1] for row in table.rows[-1:] for cell in row if cell.text]
    return len(last_words) > 1 and all(map(names_unit, last_words)) and not any(map(has_numeric_data, table.rows))


def _is_inside(x: float, y: float, boxes: Sequence[Box]) -> bool:
    return any(box.contains(x, y, CELL_OVERHANG) for box in boxes)


def _without_bands(grids: list[RuledGrid]) -> list[RuledGrid]:
    """Leave out a shaded header that touches the first band of a table without lines. It is not a table of two rows."""
    shaded = [g for g in grids if g.columns > 1 and not any(edge.ruled for edge in (*g.horizontal, *g.vertical))]
    tops = {
        id(upper)
        for upper, lower in pairwise(shaded)
        if (upper.rows, lower.rows) == (2, 1)
        and lower.ys[0] - upper.ys[-1] <= 2 * MAX_ROW_HEIGHT
        and all(abs(upper.xs[side] - lower.xs[side]) <= SNAP for side in (0, -1))
    }
    return [grid for grid in grids if id(grid) not in tops]


def _is_strip(grid: RuledGrid, rules: Sequence[Edge]) -> bool:
    """Whether a grid is only fills between horizontal rules, with no vertical rule."""
    return not grid.ruled and ((grid.open_left and grid.open_right) or _heads_rules(grid, rules))


def _heads_rules(grid: RuledGrid, rules: Sequence[Edge]) -> bool:
    """Whether a grid is only a shaded header, above rules of its width that divide the rows."""
    if len(grid.regions) == 1:  # one band across all columns may as well mark a total
        return False
    if grid.rows > 2 or None in grid.fills or len(set(grid.fills)) > 1:
        return False
    below = (rule for rule in rules if rule.ruled and rule.at > grid.ys[-1])
    return any(abs(rule.start - grid.xs[0]) <= SNAP and abs(rule.end - grid.xs[-1]) <= SNAP for rule in below)


def _is_table(found: FoundTable) -> bool:
    """Whether a filled grid is a table, as opposed to an empty frame or highlighted words in a line of text."""
    table = found.table
    filled = sum(bool(cell.blocks) for cell in table.cells)
    if not filled:
        return False
    if len(table.rows) > 1 or filled > 1 or table.box is None:
        return True
    return table.box.height > MIN_SINGLE_CELL_EMS * max(run.style.size for run in found.runs)


def _upright(found: FoundTable) -> FoundTable:
    """Put the rows and columns of a table that is printed sideways in reading order. Its boxes are unchanged."""
    rotations = [run.rotation for run in found.runs]
    rotation = next((angle for angle in SIDEWAYS if rotations.count(angle) >= ROTATED_SHARE * len(rotations)), None)
    if rotation is None:
        return found
    table = found.table
    height = max(cell.row + cell.rowspan for cell in table.cells)
    cells = [
        replace(
            cell,
            # Text that reads upwards (270) has its first column at the bottom; downwards, its first row at the right.
            row=cell.column if rotation == 270 else table.width - cell.column - cell.colspan,
            column=height - cell.row - cell.rowspan if rotation == 270 else cell.row,
            rowspan=cell.colspan,
            colspan=cell.rowspan,
        )
        for cell in table.cells
    ]
    cells.sort(key=lambda cell: (cell.row, cell.column))
    return replace(found, table=replace(table, cells=cells, column_rules=()))
