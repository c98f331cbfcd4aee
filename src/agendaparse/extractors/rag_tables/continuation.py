"""Later parts of a RAG table that layout left separate, with the header repeated or without one."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate, pairwise

from agendaparse.document import Block, Cell, Item, Table, TableHeader
from agendaparse.extractors.rag_tables.cell_status import CellStatus, read_cell
from agendaparse.extractors.rag_tables.legend import Key
from agendaparse.extractors.rag_tables.rows import names_columns, rag_header
from agendaparse.extractors.rag_tables.sections import slice_rows
from agendaparse.grammar.continued import CONTINUED
from agendaparse.grammar.tables.stated import stated_status
from agendaparse.grammar.tables.status import is_status
from agendaparse.grammar.text import fold, folded_words
from agendaparse.layout.tables.columns import column_edges
from agendaparse.layout.tables.cut_rows import join_cells, join_second_halves
from agendaparse.layout.tables.edges import SNAP

MAX_WIDTH_CHANGE = 0.1  # share by which the parts of one table may differ in overall width


class TableParts:
    """The parts of one table, with the cells of each later part moved to the first part's columns."""

    def __init__(self, first: Table, header: TableHeader, status: int, key: Key) -> None:
        """Start with the headed part; `status` is its status column, or its width if notes state the status."""
        self._status = status
        self._key = key
        self.parts = [first]
        self._header = header
        self._captions = header.captions  # of the last part that has any
        self._cells = list(first.cells)
        self._height = len(first.rows)
        self._words: Counter[tuple[int, str]] = Counter()  # by column, in the first `_counted` cells
        self._counted = 0
        self._breaks: set[int] = set()  # the first rows of the later parts

    def joined(self) -> Table:
        """All parts as one table."""
        first = self.parts[0]
        if len(self.parts) == 1:
            return first
        pages = tuple(dict.fromkeys(page for part in self.parts for page in part.pages))
        return join_second_halves(replace(first, cells=self._cells, pages=pages), self._breaks, is_status)

    def add(self, table: Table, group: Block | None = None) -> bool:
        """Append a table if it continues this one, and return whether it did.

        Args:
            table: The next table.
            group: A heading printed between the two. Only a part without a header continues after one.
        """
        if group is None and table.rows and " ".join(cell.text for cell in table.rows[0]) in self._captions:
            if len(table.rows) == 1:
                return True  # the caption again, tagged as a table of its own
            table = slice_rows(table, 1, len(table.rows))
        header = rag_header(table)
        if top := self._rows_above_header(table, header):
            self._add_part(slice_rows(table, 0, top), range(table.width), [group.text] if group else [], skipped=0)
            self._add_part(table, self._columns_by_header(header), [], skipped=header.rows)
            return True
        if any(header.columns) and self._is_repeated(header):
            if group is None:
                seen = (*self._header.captions[:1], *self._captions)
                titles = [text for text in header.captions if CONTINUED.sub("", text) not in seen]
                self._captions = header.captions or self._captions
                self._add_part(table, self._columns_by_header(header), titles, skipped=header.rows)
            return group is None
        if table.given == "start" or any(map(names_columns, table.rows[: header.rows])):
            return False
        columns = self._columns_by_position(table)
        if columns and not self._continues_rows(table, header, columns):
            columns = self._columns_by_words(table, header)
        if not columns:
            return False
        self._add_part(table, columns, [group.text] if group else [], skipped=0)
        return True

    def _is_repeated(self, header: TableHeader) -> bool:
        return list(_header_starts(header).values()) == list(_header_starts(self._header).values())

    def _rows_above_header(self, table: Table, header: TableHeader) -> int:
        """How many rows of the body a part has before it repeats the header. Unlike titles, they have a status."""
        if header.rows < 2 or not self._is_repeated(header):
            return 0
        top = next((at for at, row in enumerate(table.rows[: header.rows]) if names_columns(row)), 0)
        rows = (row for row in table.rows[:top] if len(row) == self.parts[0].width and not _is_key(row))
        _, reading = self._first_status(cell for row in rows for cell in row if cell.column == self._status)
        return top if reading else 0

    def _add_part(self, table: Table, columns: Sequence[int], groups: Sequence[str], *, skipped: int) -> None:
        """Append a heading row for each of `groups`, then the table without its first `skipped` rows."""
        for group in groups:
            block = Block(text=group, bold=True)
            self._cells.append(Cell(self._height, 0, [block], colspan=self.parts[0].width, page=table.pages[0]))
            self._height += 1
        if not groups and len(table.rows) > skipped:
            self._breaks.add(self._height)
        self._append([cell for cell in table.cells if cell.row >= skipped], self._height - skipped, columns)
        self._height += len(table.rows) - skipped
        self.parts.append(table)

    def _continues_rows(self, table: Table, header: TableHeader, columns: Sequence[int]) -> bool:
        """Whether a part has statuses in the status column from its first row on, or is only overflowing text."""
        if self._status >= self.parts[0].width and not any(header.columns) and has_stated_status(table):
            return True
        row, reading = self._first_status(cell for cell in table.cells if columns[cell.column] == self._status)
        if reading is None:
            return len(table.rows) == 1 and (table.pages[0] != self.parts[-1].pages[-1] or _ends_row(table.rows[0]))
        if not any(header.columns):
            return True
        # An emphasised first row is another table's header, unless it has a status or, in Markdown, a blank cell.
        if table.method == "source" and not all(header.columns):
            return True
        return row < header.rows and (reading.raw is not None or len({cell.fill for cell in table.rows[row]}) > 1)

    def _first_status(self, cells: Iterator[Cell]) -> tuple[int, CellStatus | None]:
        """The first status in some cells, after its row. Grey without words is the shading of a header."""
        readings = ((cell.row, read_cell(cell, self._key)) for cell in cells if cell.colspan == 1)
        shown = ((row, found) for row, found in readings if found and (found.status != "grey" or found.raw))
        return next(shown, (0, None))

    def _append(self, cells: Sequence[Cell], down: int, columns: Sequence[int]) -> None:
        placed: dict[tuple[int, int], Cell] = {}
        for cell in cells:
            first, last = columns[cell.column], columns[cell.column + cell.colspan - 1]
            moved = replace(cell, row=cell.row + down, column=first, colspan=max(last - first + 1, 1))
            if (other := placed.get((moved.row, first))) is not None:  # the column is split in this part
                moved = join_cells(other, cell)
            placed[moved.row, first] = moved
        self._cells += placed.values()

    def _columns_by_header(self, header: TableHeader) -> list[int]:
        """The first part's column for each column of a part with the same headers. An unnamed one joins its left."""
        columns = range(len(header.columns))
        if len(self._header.columns) == len(columns):
            return list(columns)
        named = dict(zip(_header_starts(header), _header_starts(self._header), strict=True))
        return list(accumulate((named.get(column, 0) for column in columns), max))

    def _columns_by_position(self, table: Table) -> list[int]:
        """The first part's column for each column of a part without a header; empty if the two do not line up."""
        first = self.parts[0]
        same = list(range(first.width)) if table.width == first.width else []
        if first.box is None or table.box is None:
            return same if table.width > 2 else []
        if same and not (first.ruled or table.ruled) and abs(table.box.x0 - first.box.x0) < SNAP:
            return same  # without rules, a part is only as wide as its text
        if len(same) > 2 and any(cell.box is None for cell in table.cells):
            return same  # its box lacks the cells that are empty
        if abs(table.box.width - first.box.width) > MAX_WIDTH_CHANGE * first.box.width or table.width < 3:
            return []
        if same or abs(table.width - first.width) > 2 or not (known := column_edges(first)):
            return same
        edges = [edge - table.box.x0 + first.box.x0 for edge in column_edges(table)]
        # A column may have merged with an empty neighbour, or split; its left edge identifies it.
        return [min(range(first.width), key=lambda n: abs(known[n] - edge)) for edge in edges]

    def _columns_by_words(self, table: Table, header: TableHeader) -> list[int]:
        """The same for a part that lacks one column and has other widths; empty unless its words show which one.

        A browser sizes each part for its own text, and gives an empty column neither width nor tags.
        """
        width = self.parts[0].width
        if table.width != width - 1 or any(header.columns):
            return []
        self._words.update(_words_by_column(self._cells[self._counted :]))
        self._counted = len(self._cells)
        words = _words_by_column(table.cells)
        readings = ([n for n in range(width) if n != missing] for missing in range(width))
        scored = sorted(
            (sum(self._words[columns[column], word] for column, word in words), columns)
            for columns in readings
            if self._continues_rows(table, header, columns)
        )
        is_clear = len(scored) > 1 and scored[-1][0] > scored[-2][0]
        return scored[-1][1] if is_clear else []


def _is_key(row: Sequence[Cell]) -> bool:
    """Whether most cells of a row are statuses: " | Red | Amber | Green"."""
    return 2 * sum(is_status(cell.text) for cell in row) > sum(bool(cell.text) for cell in row)


def _ends_row(row: Sequence[Cell]) -> bool:
    """Whether a row has no first cell and continues a sentence: " | the north quay | | "."""
    return not row[0].text and any(cell.text[:1].islower() for cell in row)


def with_insets_last(items: Sequence[Item]) -> Iterator[Item]:
    """The items, with those printed inside a table's cell after its later parts. OCR finds such tables in pictures."""
    insets: list[Item] = []
    outer: Table | None = None
    for item in items:
        if outer is not None and _is_inside(item, outer):
            insets.append(item)
            continue
        outer = item if isinstance(item, Table) else None
        if outer is None:
            yield from insets
            insets = []
        yield item
    yield from insets


def _is_inside(item: Item, table: Table) -> bool:
    if not table.ruled or item.pages[0] != table.pages[-1]:
        return False
    inner = item.box if isinstance(item, Table) else item.first_line_box
    boxes = (cell.box for cell in table.cells if cell.box and cell.page == item.pages[0])
    return inner is not None and any(box.contains(inner.mid_x, inner.mid_y) for box in boxes)


def has_stated_status(table: Table) -> bool:
    """Whether a sentence in a table rates something."""
    return any(stated_status(cell.text) for cell in table.cells)


def _words_by_column(cells: Sequence[Cell]) -> list[tuple[int, str]]:
    return [(cell.column, word) for cell in cells for word in set(folded_words(cell.text))]


def _header_starts(header: TableHeader) -> dict[int, str]:
    """The headers for comparison, folded and without spaces, by the column in which each starts."""
    pairs = enumerate(pairwise(("", *header.columns)))
    return {column: "".join(fold(name).split()) for column, (left, name) in pairs if name not in ("", left)}
