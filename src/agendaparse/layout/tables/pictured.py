"""Read a pasted picture of a table as one table.

Most are parts of a spreadsheet, whose rules and fills enclose only some rows. On a page, they would make several
tables. But the edge of a picture shows where its table ends, so the rows and columns can be taken from its text.
"""

from collections.abc import Sequence

from agendaparse.document import Box, Cell, Page, Shape, Table
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.tables.cells import FoundTable, fill_grid, without
from agendaparse.layout.tables.edges import SNAP, edges_of
from agendaparse.layout.tables.figure_grids import find_figure_grids
from agendaparse.layout.tables.ruled import find_ruled_tables
from agendaparse.layout.wording import Wording


def take_pictured_tables(page: Page, wording: Wording) -> list[Table]:
    """Return the tables in the pictures of a page, and remove their runs and shapes. Titles and notes stay."""
    tables: list[Table] = []
    for box in page.pictured_tables:
        runs = [run for run in page.runs if not run.hidden and box.contains(run.box.mid_x, run.box.mid_y)]
        shapes = [shape for shape in page.shapes if _is_inside(shape, box)]
        if found := _tables_in(Page(page.number, page.width, page.height, runs, shapes), wording):
            tables += [one.table.note(_tables_in, "read in a pasted picture") for one in found]
            page.runs = without(page.runs, found)
            page.shapes = [shape for shape in page.shapes if not _is_inside(shape, box)]
    return tables


def _is_inside(shape: Shape, picture: Box) -> bool:
    x0, top, x1, bottom = shape.box
    return picture.contains(x0, top, SNAP) and picture.contains(x1, bottom, SNAP)


def _tables_in(picture: Page, wording: Wording) -> list[FoundTable]:
    """The drawn tables if they are whole, because rules also show merged cells. Otherwise those that figures show."""
    horizontal, vertical = edges_of(picture.shapes, picture.width, picture.height, picture.runs)
    grids = find_figure_grids(picture.runs, picture.shapes, horizontal, vertical)
    aligned = [fill_grid(grid, picture.runs, picture.number) for grid in grids]
    for found in aligned:
        found.table.note(find_figure_grids, "found by its aligned figures")
    ruled = [found for found in find_ruled_tables(picture, picture.runs, wording=wording) if found.has_column_rules]
    if not aligned:  # a table of words, which is left to the page unless rules enclose most of it
        return ruled if 2 * sum(len(found.runs) for found in ruled) > len(picture.runs) else []
    is_whole = len(ruled) == len(aligned) and all(map(_has_cells_of, ruled, aligned, strict=True))
    return ruled if is_whole else aligned


def _has_cells_of(ruled: FoundTable, aligned: FoundTable) -> bool:
    """Whether a drawn table has all the text of an aligned one, and its rules part all figures and headers."""
    if without(aligned.runs, [ruled]) or _figures(ruled.table) != _figures(aligned.table):
        return False
    merged = [cell.box for cell in ruled.table.cells if cell.colspan > 1 and cell.box]
    return not any(_count_texts_in(box, row) > 1 for box in merged for row in aligned.table.rows)


def _count_texts_in(box: Box, row: Sequence[Cell]) -> int:
    first_lines = (cell.blocks[0].lines[0].box for cell in row if cell.blocks)
    return sum(box.contains(line.mid_x, line.mid_y) for line in first_lines)


def _figures(table: Table) -> Sequence[Sequence[str]]:
    rows = ([cell.text for cell in row if is_figure(cell.text)] for row in table.rows)
    return [row for row in rows if row]
