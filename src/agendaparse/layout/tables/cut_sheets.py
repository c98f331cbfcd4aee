"""Join the parts of a table of figures that is tagged or drawn as several, so that each part is under the header.

A spreadsheet is cut at its blank rows, and its headings may be tagged as paragraphs between the parts.
"""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Cell, Item, Step, Table
from agendaparse.document.rows import filled_cells
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.layout.tables.columns import Interval, extents_of
from agendaparse.layout.tables.continuity import (
    are_units,
    has_figure,
    header_objection,
    rows_above_figures,
)
from agendaparse.layout.tables.cut_rows import moved
from agendaparse.layout.tables.joined_grids import MAX_HEADING_WORDS, MIN_COLUMNS
from agendaparse.layout.tables.joins import kept_apart, with_part
from agendaparse.layout.tables.tolerances import EDGE_TOLERANCE, MAX_BLANK_ROWS_HEIGHT
from agendaparse.utils.grouping import group_pairs

MAX_HEADINGS = 2  # between two parts


def join_sheet_parts(items: Sequence[Item]) -> list[Item]:
    """The items of a paper, with each table that continues the one before it joined to that."""
    joined: list[Item] = []
    running_heads = _running_heads(items)
    for item in items:
        may_continue = _has_columns(item) and id(item) not in running_heads
        recent = range(len(joined) - 1, max(len(joined) - 2 - MAX_HEADINGS, -1), -1) if may_continue else ()
        index = next((n for n in recent if _has_columns(joined[n])), None)
        outcome = None if index is None else _joined([*joined[index:], item])
        if isinstance(outcome, Table):
            joined[index:] = [outcome]
        elif outcome and isinstance(item, Table):
            joined.append(kept_apart(item, outcome))
        else:
            joined.append(item)
    return joined


def _running_heads(items: Sequence[Item]) -> set[int]:
    """The ids of the rows that are printed at one place on several pages, such as a total above a repeated header."""
    rows = (item for item in items if isinstance(item, Table) and len(item.rows) == 1)
    copies = group_pairs(((row.text, row.box), id(row)) for row in rows)
    return {row for group in copies.values() if len(group) > 1 for row in group}


def _has_columns(item: Item) -> bool:
    """Whether an item is a table of several columns. A heading between blank rows may be tagged as a table too."""
    return isinstance(item, Table) and any(sum(bool(cell.text) for cell in row) > 1 for row in item.rows)


def _joined(items: Sequence[Item]) -> Table | Step | None:
    """One table from two with the blocks between them, or why they are not one. None if they are not even near."""
    above, below = items[0], items[-1]
    if not (isinstance(above, Table) and isinstance(below, Table)):
        return None
    if "tagged" not in (above.method, below.method) and above.method != "ruled":
        return None  # the finder of aligned numbers reads across blank rows itself
    headings = list(blocks_in(items[1:-1]))
    if not all(map(_is_heading, headings)) or not _are_header_and_figures(above, below):
        return None
    if not all(_follows_closely(upper, lower) for upper, lower in pairwise(items)):
        return None
    if _are_boxed_apart(above, below):
        return Step(_are_boxed_apart, "each has its own border, with other columns")
    if objection := header_objection(above, below, same_columns=False):
        return objection
    columns = _columns_above(above, below)
    if not columns or any(cell.text and not _spanned(cell, columns) for cell in below.cells):
        return Step(_columns_above, "its columns are not each under one of the other's")
    if _has_figures_only_under_words(above, below, columns):
        return Step(_has_figures_only_under_words, "its figures would be in columns of words")
    start = len(above.rows)
    cells = [*above.cells]
    cells += [
        Cell(row, 0, [block], colspan=above.width, page=block.pages[0]) for row, block in enumerate(headings, start)
    ]
    for cell in below.cells:
        if spanned := _spanned(cell, columns):
            cells.append(moved(cell, cell.row + start + len(headings), spanned[0]))
            cells[-1].colspan = spanned[-1] - spanned[0] + 1
    reason = f"joined to a part on page {below.pages[0]} that has no header, and whose figures are under its columns"
    return with_part(above, below, cells, Step(_joined, reason))


def _spanned(cell: Cell, columns: dict[int, int]) -> list[int]:
    """The columns of the upper table that a cell of the lower is in."""
    return [columns[n] for n in range(cell.column, cell.column + cell.colspan) if n in columns]


def _are_header_and_figures(above: Table, below: Table) -> bool:
    """Whether one table names several columns, and the other has figures, or the units that complete a lone header."""
    header, top = rows_above_figures(above), rows_above_figures(below)
    if not any(sum(cell.column > 0 for cell in row) >= MIN_COLUMNS - 1 for row in header):
        return False
    return len(top) < len(below.rows) or (len(header) == len(above.rows) and are_units(top))


def _are_boxed_apart(above: Table, below: Table) -> bool:
    """Whether each table has a border of its own, and an upright rule that the other lacks.

    The parts of one sheet share their rules, although one part may leave some out. On another page, the margins and
    the widths of the columns may change, but not their number.
    """
    upper, lower = above.column_rules, below.column_rules
    if not (upper and lower):
        return False
    if above.pages[0] != below.pages[0]:
        shifted = [x + upper[0] - lower[0] for x in lower]
        if len(upper) == len(lower) or _share_rules(upper, shifted):
            return False
    return not _share_rules(upper, lower)


def _share_rules(rules: Sequence[float], others: Sequence[float]) -> bool:
    """Whether the table with fewer rules has none that the other lacks."""
    fewer, more = sorted((rules, others), key=len)
    return all(any(abs(x - other) <= EDGE_TOLERANCE for other in more) for x in fewer)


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
    is_only_header = len(rows_above_figures(above)) == len(above.rows)
    on_same_page = above.pages[-1] == below.pages[0]
    if not on_same_page and not is_only_header and 2 * len(lower) <= len(upper):
        return {}  # nothing shows how much space is between them, so a narrow table is another
    columns: dict[int, int] = {}
    for column, (x0, x1) in sorted(lower.items()):
        over = [other for other, (left, right) in upper.items() if min(x1, right) > max(x0, left)]
        if not over and is_only_header:  # a sheet aligns words on the left and figures on the right
            over = sorted(other for other, (left, _) in upper.items() if left <= x0)[-1:]
        if column == 0 and on_same_page:  # the label of a total may run over several columns
            over = sorted(over)[:1]
        if len(over) != 1 or over[0] in columns.values():
            return {}
        columns[column] = over[0]
    return columns if len(upper) >= MIN_COLUMNS else {}


def _has_figures_only_under_words(above: Table, below: Table, columns: dict[int, int]) -> bool:
    """Whether all the figures of the lower table would be in columns of words, as those of a key to the upper may."""
    body = [cell for row in above.rows[len(rows_above_figures(above)) :] for cell in filled_cells(row)]
    with_words = {cell.column for cell in body} - {cell.column for cell in body if is_numeric(cell.text)}
    with_figures = {columns.get(cell.column) for cell in below.cells if is_figure(cell.text)}
    return bool(with_figures) and with_figures <= with_words


def _extents(table: Table) -> dict[int, Interval]:
    """The extent of the text in each column. A title, or a text that is alone in its row, may run over the others."""
    rows = list(map(filled_cells, table.rows))
    if 0 < len(rows[0]) < MIN_COLUMNS and rows[0][0].column == 0 and not has_figure(rows[0]):
        del rows[0]
    cells = (cell for row in rows if len(row) > 1 for cell in row if cell.colspan == 1)
    return extents_of(
        (cell.column, line.box.x0, line.box.x1) for cell in cells for block in cell.blocks for line in block.lines
    )
