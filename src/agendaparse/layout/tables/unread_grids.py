"""Report each drawn grid of figures that is in no table, so that none is lost in silence."""

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.document import Item, Line, Notice, Page, Table
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.charts import plot_areas
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.cells import runs_in_cells
from agendaparse.layout.tables.grid import RuledGrid, could_be_table
from agendaparse.utils.grouping import group_pairs

MIN_ROWS = 2
MIN_FIGURES = 4


def first_lines(items: Iterable[Item]) -> Iterator[Line]:
    """The first line of each cell, in the tables among some items."""
    cells = (cell for item in items if isinstance(item, Table) for cell in item.cells)
    return (cell.blocks[0].lines[0] for cell in cells if cell.blocks and cell.blocks[0].lines)


def unread_grids(page: Page, grids: Sequence[RuledGrid], cells: Sequence[Line]) -> Iterator[Notice]:
    """A notice for each grid of a page whose figures, for the most part, start none of the cells that were read."""
    middles = [((x0 + x1) / 2, (top + bottom) / 2) for x0, top, x1, bottom in (line.box for line in cells)]
    for grid in filter(could_be_table, grids):
        left, top, right, bottom = grid.box
        read = sum(left <= x <= right and top <= y <= bottom for x, y in middles)
        if 2 * read >= len(grid.regions):  # most grids, without a look at their text
            continue
        texts = group_pairs((index, run) for run, index in runs_in_cells(grid, page.runs))
        rows = [grid.regions[index].row for index, inside in texts.items() if is_figure(text_of(inside))]
        if len(rows) < MIN_FIGURES or len(set(rows)) < MIN_ROWS or 2 * read >= len(rows):
            continue
        if not any(area.overlap(grid.box) > 0 for area in plot_areas(page)):
            message = f"PDF page {page.number} has a grid of figures that was not read as a table."
            yield Notice("table-not-read", message, page.number, grid.box)
