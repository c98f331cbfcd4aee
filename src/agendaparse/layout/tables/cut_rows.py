"""Join the parts of a table row that a page break cut, or that were tagged as several rows."""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Step, Table
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.sentences import is_finished
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.page_breaks import continues_paragraph, join_blocks
from agendaparse.layout.tables.header_rows import header_of

USUAL_SHARE = 0.75  # of the rows fill a "usual" column
MOSTLY_EMPTY = 0.6  # share of the usual columns that are empty in a row that is clearly a second half
MIN_EMPTY = 3  # usual columns in such a row
MANY_COLUMNS = 4  # usual columns; with this many, a row that lacks only one is complete
MAX_RECORD_ROWS = 3  # a title with its status, the names of its figures, and the figures
SENTENCE_WORDS = 5  # a shorter cell, such as a name, needs no full stop


def join_cut_rows(table: Table, is_status: Callable[[str], bool]) -> Table:
    """The table with each row that a page break cut joined again, where there is evidence for it."""
    return join_second_halves(table, first_rows_of_pages(table), is_status)


def join_second_halves(table: Table, starts: set[int], is_status: Callable[[str], bool]) -> Table:
    """The table with each of the rows in `starts`, which follow a break, joined to a row that it continues."""
    if not starts:
        return table
    content = _RowContent(table, starts)
    cut = {row for row in starts if content.is_second_half(row) and not content.has_own_status(row, is_status)}
    lower_halves = {row for row in starts if row - 1 not in cut and content.completes_row_above(row)}
    return with_rows_joined(table, cut | lower_halves, Step(join_second_halves, "had rows joined that a page cut"))


def join_wrapped_rows(table: Table) -> Table:
    """A ruled table with the lines that wrap inside a drawn cell joined, where each was tagged as a row."""
    wrapped = {number for number, (above, row) in enumerate(pairwise(table.rows), 1) if _is_wrapped(above, row)}
    if not wrapped or any(cell.rowspan > 1 for cell in table.cells):
        return table
    return with_rows_joined(table, wrapped, Step(join_wrapped_rows, "had rows joined that wrap in one drawn cell"))


def _is_wrapped(above: Sequence[Cell], row: Sequence[Cell]) -> bool:
    """Whether a mostly empty row continues a sentence, in the same drawn cells as the row above."""
    filled = [cell for cell in row if cell.blocks]
    if 2 * len(filled) > len(row) or not any(cell.text[:1].islower() for cell in filled):
        return False
    drawn = {(cell.page, cell.box) for cell in above if cell.blocks}
    return all((cell.page, cell.box) in drawn and not is_numeric(cell.text) for cell in filled)


def with_rows_joined(table: Table, cut: set[int], step: Step) -> Table:
    """The table with each row whose index is in `cut` joined to the one above."""
    if not cut:
        return table
    cells: dict[tuple[int, int], Cell] = {}
    joined_row = -1
    for number, row in enumerate(table.rows):
        if number not in cut:
            joined_row += 1
        for cell in row:
            above = cells.get((joined_row, cell.column)) if number in cut else None
            cells[joined_row, cell.column] = join_cells(above, cell) if above else moved(cell, joined_row, cell.column)
    return replace(table, cells=[cells[position] for position in sorted(cells)]).note(*step)


def first_rows_of_pages(table: Table) -> set[int]:
    """The rows that start a later page. Only these can be second halves."""
    starts: set[int] = set()
    if len({cell.page for cell in table.cells}) < 2:
        return starts
    previous: int | None = None
    for number, row in enumerate(table.rows):
        page = min([cell.page for cell in row if cell.page is not None], default=previous)
        if previous is not None and page is not None and page > previous:
            starts.add(number)
        previous = page
    return starts


def join_cells(above: Cell, below: Cell) -> Cell:
    """One cell from two halves, with a cut paragraph joined and the fill of the first half."""
    return replace(
        above,
        blocks=_join_paragraphs(above.blocks, below.blocks),
        fill=above.fill if above.fill is not None else below.fill,
        drawings=[*above.drawings, *below.drawings],
    )


def _join_paragraphs(above: Sequence[Block], below: Sequence[Block]) -> list[Block]:
    if above and below and continues_paragraph(above[-1], below[0]):
        return [*above[:-1], join_blocks(above[-1], below[0]), *below[1:]]
    return [*above, *below]


class _RowContent:
    """Which columns each row of a table fills, and which columns a complete row usually fills."""

    def __init__(self, table: Table, page_starts: set[int]) -> None:
        self._is_heading = [len(row) == 1 < table.width and not _is_inner_cell(row[0]) for row in table.rows]
        self._filled: list[dict[int, Cell]] = [{} for _ in table.rows]
        for cell in table.cells:
            if cell.text:
                for filled in self._filled[cell.row : cell.row + cell.rowspan]:
                    filled[cell.column] = cell
        body = range(header_of(table).rows, len(table.rows))
        complete = [self._filled[row] for row in body if row not in page_starts and not self._is_heading[row]]
        counts = Counter([column for filled in complete for column in filled])
        self._usual = sorted(column for column, count in counts.items() if count >= USUAL_SHARE * len(complete))
        self._has_plain_headings = any(filled.keys() == {0} for filled in complete)
        self._always_fills_first = all(0 in filled for filled in complete)
        uncut = [row for row in body if page_starts.isdisjoint((row, row + 1)) and not self._is_heading[row]]
        self._always_filled = {column for column in counts if all(column in self._filled[row] for row in uncut)}

    def completes_row_above(self, row: int) -> bool:
        """Whether the last row of the page before is only the top of this one, whose cells are aligned at the bottom.

        That row then lacks columns that all others fill, such as the status, and the two share only running text.
        """
        above, below = self._filled[row - 1], self._filled[row]
        shared = above.keys() & below.keys()
        if self._always_filled <= above.keys() or not shared or self._is_heading[row - 1] or self._heads_group(row):
            return False
        if not all(len(above[column].text.split()) >= SENTENCE_WORDS for column in shared):
            return False
        is_incomplete = not self._always_filled <= below.keys()
        return is_incomplete or any(below[column].text[0].islower() for column in shared)

    def has_own_status(self, row: int, is_status: Callable[[str], bool]) -> bool:
        """Whether a row has a status under that of the record before, which may take several rows.

        A cut row has its status only once.
        """
        for cell in self._filled[row].values():
            if cell.row == row and is_status(cell.text):
                depth = 1 if cell.text.islower() else MAX_RECORD_ROWS  # "completed" may end a sentence
                above = (filled.get(cell.column) for filled in self._filled[max(row - depth, 0) : row])
                if any(is_status(other.text) for other in above if other is not None):
                    return True
        return False

    def _heads_group(self, row: int) -> bool:
        """Whether a row is the heading of a group, or the title of a box above the columns of its figures.

        Its first text spans columns that the row before has apart, or is alone in a table that has such headings.
        """
        above = self._filled[row - 1]
        filled = self._filled[row]
        first = min(filled, default=0)
        spanned = range(first + 1, first + filled[first].colspan) if filled else ()
        if self._is_heading[row] or not above.keys().isdisjoint(spanned):
            return True
        return self._has_plain_headings and filled.keys() == {0} and not filled[0].text[0].islower()

    def is_second_half(self, row: int) -> bool:
        """Whether the first row on a page continues the row before it.

        It must leave empty some usual columns that the row before fills, and fill none that the row before leaves
        empty. Then either most usual columns are empty, or one of its cells continues a sentence or a list, or
        it is only more paragraphs in a table whose other rows all have a first cell.
        """
        above, below = self._filled[row - 1], self._filled[row]
        if self._heads_group(row) or not below.keys() <= above.keys():
            return False
        if not below:
            return True  # only the fill of a cell continues
        missing = [column for column in self._usual if column in above and column not in below]
        lacks_first = bool(missing) and missing[0] == self._usual[0]
        if len(missing) < 2 and (not lacks_first or len(self._usual) >= MANY_COLUMNS):
            return False
        if lacks_first and len(missing) >= max(MIN_EMPTY, MOSTLY_EMPTY * len(self._usual)):
            return True
        if row == 1 and all(cell.bold for cell in (*above.values(), *below.values())):
            return True  # the header row itself was cut
        halves = [(above[column], cell) for column, cell in below.items()]
        if lacks_first and self._always_fills_first and len(halves) == 1 and all(map(_is_prose, halves[0])):
            return True
        return any(_continues(upper.text, lower.text) or _continues_list(upper, lower) for upper, lower in halves)


def _is_inner_cell(cell: Cell) -> bool:
    """Whether a cell takes one column after the first. If it is alone in its row, the others are empty and untagged."""
    return cell.column > 0 and cell.colspan == 1


def _continues(above: str, below: str) -> bool:
    """Whether `below` starts in lower case, or `above` is a sentence without its full stop."""
    return below[:1].islower() or (len(above.split()) >= SENTENCE_WORDS and not is_finished(above))


def _continues_list(above: Cell, below: Cell) -> bool:
    """Whether `below` starts with the clause after the last one in `above`: "(b) ..." after "(a) ..."."""
    last = next((block.label for block in reversed(above.blocks) if block.label), None)
    return len(above.blocks) > 1 and is_next_label(last, below.blocks[0].label)


def _is_prose(cell: Cell) -> bool:
    return len(cell.text.split()) >= SENTENCE_WORDS and is_finished(cell.text)


def moved(cell: Cell, row: int, column: int) -> Cell:
    """A copy of a cell in another position. `dataclasses.replace` is too slow for a whole table."""
    return Cell(
        row, column, cell.blocks, cell.rowspan, cell.colspan, cell.fill, cell.header, cell.page, cell.box, cell.drawings
    )
