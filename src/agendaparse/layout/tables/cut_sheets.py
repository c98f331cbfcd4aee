"""Join the parts of a table of figures that is tagged as several, so that each part is under the header.

A spreadsheet is cut at its blank rows, and its headings may be tagged as paragraphs between the parts.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.layout.tables.columns import Interval, extents_of, has_word, is_figure, is_numeric
from agendaparse.layout.tables.cut_rows import moved
from agendaparse.layout.tables.joined_grids import MAX_HEADING_WORDS, MIN_COLUMNS
from agendaparse.layout.tables.tolerances import MAX_BLANK_ROWS_HEIGHT

MAX_HEADINGS = 2  # between two parts


def join_sheet_parts(items: Sequence[Item]) -> list[Item]:
    """The items of a paper, with each tagged table that continues the one before it joined to that."""
    joined: list[Item] = []
    for item in items:
        recent = range(len(joined) - 1, max(len(joined) - 2 - MAX_HEADINGS, -1), -1)
        index = next((n for n in recent if isinstance(joined[n], Table)), None) if isinstance(item, Table) else None
        if index is not None and (table := _joined([*joined[index:], item])):
            joined[index:] = [table]
        else:
            joined.append(item)
    return joined


def _joined(items: Sequence[Item]) -> Table | None:
    """One table from two with the blocks between them; None if they are not parts of one."""
    above, below = items[0], items[-1]
    headings = [item for item in items[1:-1] if isinstance(item, Block)]
    if not (isinstance(above, Table) and isinstance(below, Table) and "tagged" in (above.method, below.method)):
        return None
    if not _starts_with_figures(below) or _starts_with_figures(above) or not all(map(_is_heading, headings)):
        return None
    columns = _columns_above(above, below)
    if not columns or not all(_follows_closely(upper, lower) for upper, lower in pairwise(items)):
        return None
    start = len(above.rows)
    cells = [*above.cells]
    cells += [
        Cell(row, 0, [block], colspan=above.width, page=block.pages[0]) for row, block in enumerate(headings, start)
    ]
    for cell in below.cells:
        if spanned := [columns[n] for n in range(cell.column, cell.column + cell.colspan) if n in columns]:
            cells.append(moved(cell, cell.row + start + len(headings), spanned[0]))
            cells[-1].colspan = spanned[-1] - spanned[0] + 1
        elif cell.text:
            return None
    return replace(above, cells=cells, pages=tuple(dict.fromkeys((*above.pages, *below.pages))))


def _starts_with_figures(table: Table) -> bool:
    """Whether the first row with several texts has figures and no words after its label, so that it is no header."""
    rows = ([cell.text for cell in row if cell.text] for row in table.rows)
    first = next((row for row in rows if len(row) > 1), [])
    figures = [index for index, text in enumerate(first) if index and is_figure(text)]
    return bool(figures) and 2 * sum(map(is_numeric, first[figures[0] :])) > len(first) - figures[0]


def _is_heading(block: Block) -> bool:
    """Whether a block may head a group of rows, unlike a sentence, a numbered item or the caption of a table."""
    words = block.text.split()
    if block.label or not 0 < len(words) <= MAX_HEADING_WORDS or block.text.endswith("."):
        return False
    return words[0].casefold() not in ("table", "appendix", "annex")


def _follows_closely(upper: Item, lower: Item) -> bool:
    """Whether only blank rows or a page break can be between two items."""
    (page, box), (next_page, below) = upper.where[-1], lower.where[0]
    if page is None or box is None or below is None:
        return False
    return next_page == page + 1 or (next_page == page and box.mid_y < below.top <= box.bottom + MAX_BLANK_ROWS_HEIGHT)


def _columns_above(above: Table, below: Table) -> dict[int, int]:
    """The column of the upper table that each column of the lower is printed in; empty unless each has its own."""
    upper, lower = _extents(above), _extents(below)
    columns = {}
    for column, (x0, x1) in sorted(lower.items()):
        over = [other for other, (left, right) in upper.items() if min(x1, right) > max(x0, left)]
        if len(over) != 1 or over[0] in columns.values():
            return {}
        columns[column] = over[0]
    has_labels = any(has_word(cell.text) for cell in below.cells if cell.column == min(columns, default=0))
    return columns if has_labels and len(upper) >= MIN_COLUMNS else {}


def _extents(table: Table) -> dict[int, Interval]:
    """The extent of the text in each column. A text that is alone in its row may run over the others."""
    rows = ([cell for cell in row if cell.text] for row in table.rows)
    cells = (cell for row in rows if len(row) > 1 for cell in row if cell.colspan == 1)
    return extents_of(
        (cell.column, line.box.x0, line.box.x1) for cell in cells for block in cell.blocks for line in block.lines
    )
