"""Report each drawn grid of figures that is in no table, so that none is lost in silence."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Box, Notice, Page, Table
from agendaparse.layout.charts import plot_areas
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.cells import runs_in_cells
from agendaparse.layout.tables.columns import is_figure
from agendaparse.layout.tables.grid import RuledGrid, could_be_table
from agendaparse.utils.grouping import group_pairs

MIN_ROWS = 2
MIN_FIGURES = 4


def unread_grids(page: Page, grids: Sequence[RuledGrid], tables: Sequence[Table]) -> Iterator[Notice]:
    """A notice for each grid of a page whose figures, for the most part, have no cells in the tables on that page."""
    for grid in filter(could_be_table, grids):
        read = _count_read(tables, page.number, grid.box)
        if 2 * read >= len(grid.regions):  # most grids, without a look at their text
            continue
        cells = group_pairs((index, run) for run, index in runs_in_cells(grid, page.runs))
        rows = [grid.regions[index].row for index, inside in cells.items() if is_figure(text_of(inside))]
        if len(rows) < MIN_FIGURES or len(set(rows)) < MIN_ROWS or 2 * read >= len(rows):
            continue
        if not any(area.overlap(grid.box) > 0 for area in plot_areas(page)):
            message = f"PDF page {page.number} has a grid of figures that was not read as a table."
            yield Notice("table-not-read", message, page.number, grid.box)


def _count_read(tables: Sequence[Table], page: int, area: Box) -> int:
    """How many cells of some tables start in an area."""
    cells = (cell for table in tables for cell in table.cells if cell.page == page and cell.blocks)
    boxes = (line.box for cell in cells for line in cell.blocks[0].lines[:1])
    return sum(area.contains(box.mid_x, box.mid_y) for box in boxes)
