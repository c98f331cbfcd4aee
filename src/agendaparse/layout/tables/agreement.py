"""Whether the tags of a page agree with the tables that are drawn on it. Where they do not, geometry reads the table.

A program that guesses its tags may put two columns or two rows in one cell, or leave the labels of the rows outside.
A pasted spreadsheet is tagged as one paragraph or figure. Tags that are only in the wrong column, or lack empty cells,
still say which words make a cell, so `printed_columns` corrects those.
"""

from bisect import bisect
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, Box, Page, Run
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.aligned_tables.numeric import find_numeric_tables
from agendaparse.layout.charts import find_charts, has_pie
from agendaparse.layout.lines import lines_of, text_of
from agendaparse.layout.tables.cells import runs_in_cells
from agendaparse.layout.tables.columns import columns_in_line, has_word, is_whole_amount
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.regions import Region
from agendaparse.layout.tables.subdivide import MIN_STACKED_LINES
from agendaparse.layout.tables.tagged_cells import TaggedCell, by_row
from agendaparse.layout.tables.tolerances import CELL_OVERHANG
from agendaparse.layout.tagged import tables_in
from agendaparse.utils.grouping import group_pairs

MIN_ROWS = 2  # that show a column without rules, or make a grid a table
LEVEL_LINES = 0.75  # from the middle of a figure to that of its label, which may take two lines
MIN_COLUMN_GAP_EMS = 0.3  # between texts on both sides of a rule; one that overflows its cell has none


class DrawnPage(NamedTuple):
    """A PDF page with its text, and the grids on it that could be tables."""

    number: int
    runs: Sequence[Run]
    grids: Sequence[RuledGrid]


@dataclass(slots=True)
class _Text:
    """The part of a tagged cell that is on one page."""

    cell: TaggedCell
    runs: list[Run]
    box: Box
    is_figure: bool


_Rows = Sequence[Sequence[_Text]]


def contradicted_area(cells: Sequence[TaggedCell], page: DrawnPage) -> Box | None:
    """The area of a tagged table on a page, if the page shows other cells, rows or columns than the tags; else None."""
    rows = [texts for row in by_row(cells).values() if (texts := _texts(row, page.number))]
    if not rows:
        return None
    labels = _labels_outside(rows, cells, page)
    has_other_rows = _has_shifted_figures(rows) or any(_has_stacked_figures(r) or _has_whole_columns(r) for r in rows)
    if labels or has_other_rows or _is_cut_by_rules(rows, page.grids) or _shares_columns(rows):
        return Box.around([*(text.box for row in rows for text in row), *(run.box for run in labels)])
    return None


def _texts(row: Iterable[TaggedCell], page: int) -> list[_Text]:
    texts = []
    for cell in row:
        if runs := [run for run in cell.runs.get(page, ()) if not run.rotation and not run.text.isspace()]:
            box = runs[0].box if len(runs) == 1 else Box.around([run.box for run in runs])
            texts.append(_Text(cell, runs, box, is_figure(cell.text)))
    return texts


def _is_cut_by_rules(rows: _Rows, grids: Sequence[RuledGrid]) -> bool:
    """Whether a rule is drawn through a tagged cell, or between the cells of a tagged row."""
    return any(_has_several_rows(row, grid) or _has_cut_cell(row, grid) for grid in grids for row in rows)


def _has_several_rows(row: Sequence[_Text], grid: RuledGrid) -> bool:
    """Whether a rule across a tagged row has some of its text above it and some below.

    The edge of a fill or a shorter rule may be inside a cell, and so may the rules of an inner table.
    """
    boxes = [run.box for text in row if text.cell.rowspan == 1 for run in text.runs]
    if len(row) < 2 or not boxes:
        return False
    highest, lowest = min([box.bottom for box in boxes]), max([box.top for box in boxes])
    if highest > lowest + CELL_OVERHANG:  # one line, as in most rows
        return False
    left, right = min(text.box.mid_x for text in row), max(text.box.mid_x for text in row)
    between = (edge for edge in grid.horizontal if highest - CELL_OVERHANG < edge.at < lowest + CELL_OVERHANG)
    return any(edge.ruled and edge.start <= left and right <= edge.end for edge in between)


def _has_cut_cell(row: Sequence[_Text], grid: RuledGrid) -> bool:
    """Whether a rule is drawn between two texts of a tagged cell, side by side."""
    for text in row:
        if len(text.runs) < 2 or bisect(grid.xs, text.box.x0) == bisect(grid.xs, text.box.x1):
            continue
        parts = group_pairs((index, run.box) for run, index in runs_in_cells(grid, text.runs))
        boxes = [Box.around(parts[index]) for index in sorted(parts)]
        gap = MIN_COLUMN_GAP_EMS * text.runs[0].style.size
        apart = [(left, right) for left, right in pairwise(boxes) if right.x0 - left.x1 > gap]
        if any(_has_rule_between(grid, left, right) for left, right in apart):
            return not any(tables_in(text.cell.tag))  # a table inside a cell has rules of its own
    return False


def _has_rule_between(grid: RuledGrid, left: Box, right: Box) -> bool:
    between = (edge for edge in grid.vertical if left.mid_x < edge.at < right.mid_x)
    return any(edge.ruled and edge.start <= left.mid_y <= edge.end for edge in between)


def _shares_columns(rows: _Rows) -> bool:
    """Whether most cells of a tagged column have a figure far from their other text, as two columns do."""
    filled = Counter(text.cell.column for row in rows for text in row)
    texts = (text for row in rows for text in row if len(text.runs) > 1)
    shared = Counter(text.cell.column for text in texts if columns_in_line(text.runs))
    return any(count >= MIN_ROWS and 2 * count > filled[column] for column, count in shared.items())


def _has_whole_columns(row: Sequence[_Text]) -> bool:
    """Whether several cells of a tagged row each hold a column: a header of words, and the amounts below it."""
    tall = (text.runs for text in row if len(text.runs) > MIN_STACKED_LINES and has_word(text.runs[0].text))
    stacks = ({round(run.baseline) for run in runs if is_whole_amount(run.text.strip())} for runs in tall)
    return sum(len(lines) >= MIN_STACKED_LINES for lines in stacks) > 1


def _has_shifted_figures(rows: _Rows) -> bool:
    """Whether a figure is printed on the line of another row's label, and clear of its own."""
    labelled = [row for row in rows if not row[0].is_figure and row[0].cell.rowspan == 1]
    baselines = {round(row[0].runs[0].baseline) for row in labelled}
    for label, *others in labelled:
        figures = (text for text in others if text.is_figure and text.cell.rowspan == 1)
        if any(text.box.overlap_y(label.box) <= 0 and round(text.runs[0].baseline) in baselines for text in figures):
            return True
    return False


def _has_stacked_figures(row: Sequence[_Text]) -> bool:
    """Whether two cells of a tagged row are figures that are printed one above the other."""
    boxes = sorted(text.box for text in row if text.is_figure and text.cell.rowspan == 1)
    return any(right.x0 < left.x1 and left.overlap_y(right) <= 0 for left, right in pairwise(boxes))


def _labels_outside(rows: _Rows, cells: Sequence[TaggedCell], page: DrawnPage) -> list[Run]:
    """The words that are in no cell of a table, but are printed on the left of its figures, in their rows."""
    with_figures = [row for row in rows if any(text.is_figure for text in row)]
    if not with_figures:
        return []
    tagged = {id(run) for cell in cells for run in cell.runs.get(page.number, ())}
    boxes = [text.box for row in with_figures for text in row]
    top, bottom = min(box.top - box.height for box in boxes), max(box.bottom + box.height for box in boxes)
    right = max(text.box.x0 for row in with_figures for text in row if text.is_figure)
    beside = [run for run in page.runs if id(run) not in tagged and run.box.x1 <= right and not run.rotation]
    others = [run for run in beside if top <= run.box.mid_y <= bottom and has_word(run.text)]
    if not others:  # nearly every table
        return []
    others.sort(key=lambda run: run.box.mid_y)
    found = [words for row in with_figures if (words := _words_before(row, others, page.grids))]
    return [run for words in found for run in words] if len(found) >= min(MIN_ROWS, len(with_figures)) else []


def _words_before(row: Sequence[_Text], others: Sequence[Run], grids: Sequence[RuledGrid]) -> list[Run]:
    """The labels of a row among runs that are sorted by height. If it has words, they must share its grid."""
    figure = min((text.box for text in row if text.is_figure), key=lambda box: box.x0)
    reach = LEVEL_LINES * figure.height
    first, end = (bisect(others, figure.mid_y + step, key=lambda run: run.box.mid_y) for step in (-reach, reach))
    words = [run for run in others[first:end] if run.box.x1 <= figure.x0]
    if not words or not any(has_word(text.cell.text) for text in row):
        return words
    around = [grid.box for grid in grids if grid.box.contains(figure.mid_x, figure.mid_y)]
    return [run for run in words if any(box.contains(run.box.mid_x, run.box.mid_y) for box in around)]


def untagged_tables(page: DrawnPage, blocks: Iterable[Block], tagged: Sequence[Box]) -> list[Box]:
    """The grids of a page that hold a table, although their text is tagged as paragraphs.

    Args:
        page: The page.
        blocks: Its tagged paragraphs, headings and list items.
        tagged: The areas of its tagged tables.
    """
    grids = [grid for grid in page.grids if not any(grid.box.contains(box.mid_x, box.mid_y) for box in tagged)]
    if not grids:
        return []
    owners = {id(run): block for block in blocks for line in block.lines for run in line.runs}
    runs = [run for run in page.runs if id(run) in owners and not run.text.isspace()]
    found = []
    for grid in grids:
        cells = group_pairs((index, run) for run, index in runs_in_cells(grid, runs))
        if _are_apart([grid.regions[index] for index in cells]):
            continue
        rows = group_pairs((grid.regions[index].row, cells[index]) for index in sorted(cells))
        # Without rules, one tag for several cells is more often a paragraph with highlighted words.
        if sum(_has_figure(row) or (grid.ruled and _shares_tag(row, owners)) for row in rows.values()) >= MIN_ROWS:
            found.append(grid.box)
    return found


def _are_apart(filled: Sequence[Region]) -> bool:
    """Whether few cells with text have another beside or below them. Only lines join the boxes of a diagram."""
    corners = {(cell.row, cell.column) for cell in filled}
    following = (((cell.row, cell.column + cell.colspan), (cell.row + cell.rowspan, cell.column)) for cell in filled)
    return 2 * sum(not corners.isdisjoint(neighbours) for neighbours in following) < len(filled)


def _has_figure(cells: Sequence[Sequence[Run]]) -> bool:
    """Whether a drawn row has a figure after its first text. A form or a title block has few."""
    return any(is_figure(text_of(runs)) for runs in cells[1:])


def _shares_tag(cells: Sequence[Sequence[Run]], owners: Mapping[int, Block]) -> bool:
    return len({id(owners[id(runs[0])]) for runs in cells}) < len(cells)


def paragraphs_in_columns(blocks: Sequence[Block], pages: Mapping[int, Page]) -> list[Block]:
    """The paragraphs that hold a table without rules, and those that are further rows of it, such as its totals."""
    found = [block for block in blocks if _has_columns_of_figures(block) and not _is_chart(block, pages)]
    numbers = {line.page for block in found for line in block.lines}
    if not numbers:
        return []
    held = {id(run) for block in found for line in block.lines for run in line.runs}
    runs = ((line.page, run) for block in blocks for line in block.lines if line.page in numbers for run in line.runs)
    tables = (
        table for page, on_page in group_pairs(runs).items() for table in find_numeric_tables(lines_of(on_page, page))
    )
    for table in tables:
        if not held.isdisjoint(map(id, table.runs)):
            held.update(map(id, table.runs))
    return [
        block for block in blocks if block.lines and all(id(run) in held for line in block.lines for run in line.runs)
    ]


def _is_chart(block: Block, pages: Mapping[int, Page]) -> bool:
    """Whether a paragraph is the text of a chart, whose labels and scale line up too."""
    middle = block.lines[len(block.lines) // 2]
    page = pages[middle.page]
    if has_pie(Box.around([line.box for line in block.lines if line.page == middle.page]), page):
        return True
    return any(chart.box.contains(middle.box.mid_x, middle.box.mid_y) for chart in find_charts(page))


def _has_columns_of_figures(block: Block) -> bool:
    """Whether what is tagged as one paragraph holds a table without rules."""
    return sum(len(line.segments) > 1 for line in block.lines) >= MIN_ROWS and bool(find_numeric_tables(block.lines))
