"""Make the cells of an aligned table whose lines and columns are known."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest
from math import ceil

from agendaparse.document import Block, Box, Cell, Line, Segment, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.aligned_tables.chunks import Chunk, ChunkRow
from agendaparse.layout.aligned_tables.columns import TableColumns, repeated_groups, spanned_headers
from agendaparse.layout.aligned_tables.header_lines import is_date
from agendaparse.layout.aligned_tables.rows import LineRange, TextLine, bottom_aligned_rows, breaks_off, group_into_rows
from agendaparse.layout.aligned_tables.tolerances import LINE_HEIGHT_POINTS, NARROW_COLUMN_CHARS
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import blocks_from_lines
from agendaparse.layout.tables.cells import FoundTable, numeric_block
from agendaparse.layout.wording import NO_WORDING, Wording
from agendaparse.runtime.deadline import checkpoint

MAX_GROUP_WORDS = 14  # of a heading across the table
MAX_CODE = 3  # characters of a reference without a digit

_SENTENCE_START = regex.compile(r"(?:To|The|This|These|A|An|For|In|It|As|At|With)\s\p{Ll}")


def build_table(
    header: Sequence[ChunkRow],
    body: Sequence[ChunkRow],
    columns: TableColumns,
    wording: Wording = NO_WORDING,
    rows: Sequence[LineRange] = (),
) -> FoundTable:
    """The table that some lines make.

    Args:
        header: The lines of its header, which become one row.
        body: The other lines.
        columns: Its columns.
        wording: The words that help to group the lines into rows.
        rows: The lines of each row of the body, if they are known.
    """
    groups = [] if rows else [n for n, row in enumerate(body) if is_group_heading(row, columns, body[n + 1 :])]
    builder = _CellBuilder(body, columns, groups)
    if header:
        builder.add_header(header)
    has_dated_columns = bool(header) and all(is_date(chunk.text) for chunk in header[0].chunks)
    for start, end in zip([0, *(n + 1 for n in groups)], [*groups, len(body)], strict=True):
        known = rows or ([(0, end - start)] if has_dated_columns else ())
        for low, high in known or builder.find_rows(start, end, wording):
            builder.add_row(start + low, start + high)
        if end < len(body):
            builder.add_group_heading(body[end])
    lines = [row.line for row in (*header, *body)]
    box = Box.around(line.box for line in lines)
    if body[0].is_plain_text:  # its cells have no boxes, so the first one locates the table on the page
        builder.cells[0].box = box
    table = Table(builder.cells, "source", True, (body[0].line.page,), box)
    return FoundTable(table, [run for line in lines for run in line.runs])


def could_head_group(row: ChunkRow, below: Sequence[ChunkRow]) -> bool:
    """Whether a line is one chunk that is not a sentence, above a line with several."""
    text = row.line.text
    if len(row.chunks) > 1 or not below or len(below[0].chunks) == 1 or text.endswith((".", ",", ";", ":")):
        return False
    return len(text.split()) <= MAX_GROUP_WORDS


def is_group_heading(row: ChunkRow, columns: TableColumns, below: Sequence[ChunkRow]) -> bool:
    """Whether a line heads a group of rows: it crosses the columns, or is a word in a column of references."""
    text = row.line.text
    if not could_head_group(row, below) or columns.at(ceil(row.start)) > 0 or not text[0].isupper():
        return False
    is_narrow = bool(columns.gaps) and columns.gaps[0][1] - columns.starts[0] <= NARROW_COLUMN_CHARS
    is_word = len(text) > MAX_CODE and not text.isupper() and not any(map(str.isdecimal, text))
    return columns.are_crossed_by(row.chunks[0]) or (is_narrow and is_word)


class _CellBuilder:
    """Collects the cells of one table, row by row."""

    def __init__(self, body: Sequence[ChunkRow], columns: TableColumns, groups: Sequence[int]) -> None:
        self.cells: list[Cell] = []
        self._row = 0
        self._body = body
        self._columns = columns
        self._page = body[0].line.page
        self._assigned = [{0: row.chunks} if n in groups else columns.assign(row) for n, row in enumerate(body)]
        self._column_lines = [
            [Line(self._page, [chunk.segment for chunk in line[column]]) for line in self._assigned if column in line]
            for column in range(columns.count)
        ]
        self._column_boxes = [
            Box.around(line.box for line in lines) if lines and not body[0].is_plain_text else None
            for lines in self._column_lines
        ]

    def find_rows(self, start: int, end: int, wording: Wording) -> list[LineRange]:
        """The rows that some lines of the body make, counted from the first of them."""
        lines = self._text_lines(start, end)
        if self._body[0].is_plain_text:
            # It has no padding, and a first line in lower case is more often a raised "th" than the end of a cut row.
            return group_into_rows(lines, wording.is_status)
        return bottom_aligned_rows(lines) or group_into_rows(lines, wording.is_status, may_be_cut=start == 0)

    def _text_lines(self, start: int, end: int) -> list[TextLine]:
        """The text in each column of some lines of the body."""
        checkpoint()
        columns = range(self._columns.count)
        return [
            TextLine(row.y, tuple(" ".join(chunk.text for chunk in line.get(column, ())) for column in columns))
            for row, line in zip(self._body[start:end], self._assigned[start:end], strict=True)
        ]

    def add_header(self, header: Sequence[ChunkRow]) -> None:
        """Add one row for all lines of the header."""
        lines: list[list[Line]] = [[] for _ in range(self._columns.count)]
        for column, segment in _assign_headers(header, self._columns):
            lines[column].append(Line(self._page, [segment]))
        self._add([[make_block(cell_lines)] if cell_lines else [] for cell_lines in lines], header, is_header=True)

    def add_row(self, start: int, end: int) -> None:
        """Add one row for some lines of the body."""
        lines = list(zip(self._body[start:end], self._assigned[start:end], strict=True))
        blocks = [
            _cell_blocks([(row.y, line[column]) for row, line in lines if column in line], all_lines, self._page)
            for column, all_lines in enumerate(self._column_lines)
        ]
        self._add(blocks, self._body[start:end])

    def add_group_heading(self, row: ChunkRow) -> None:
        """Add a row with one cell across the table."""
        block = make_block([Line(self._page, [row.chunks[0].segment])])
        self.cells.append(Cell(self._row, 0, [block], colspan=self._columns.count, page=self._page))
        self._row += 1

    def _add(self, cells: Sequence[list[Block]], rows: Sequence[ChunkRow], *, is_header: bool = False) -> None:
        height = Box.around(row.line.box for row in rows)
        for column, (blocks, width) in enumerate(zip(cells, self._column_boxes, strict=True)):
            box = width and width._replace(top=height.top, bottom=height.bottom)
            self.cells.append(Cell(self._row, column, blocks, header=is_header, page=self._page, box=box))
        self._row += 1


def _assign_headers(header: Sequence[ChunkRow], columns: TableColumns) -> Iterator[tuple[int, Segment]]:
    """Each text of the header with a column that it names. A text that spans several is given for each."""
    narrowed = columns.narrowed_by(header)
    for row, below in zip_longest(header, header[1:]):
        if row.is_plain_text and len(row.chunks) == columns.count:
            yield from enumerate(chunk.segment for chunk in row.chunks)
            continue
        groups = repeated_groups(row, below) if below is not None else {}
        for index, chunk in enumerate(row.chunks):
            if index in groups:
                names = (part for other in groups[index] for part in narrowed.split_header(other))
                yield from ((narrowed.below_header(name), chunk.segment) for name in names)
                continue
            parts = narrowed.split_header(chunk)
            is_several = columns.are_centred(parts) or narrowed.are_centred(parts)
            if not is_several and (spanned := spanned_headers(chunk, header)):
                shared = _share_header(chunk, spanned, are_last=below is header[-1])
                yield from zip(map(narrowed.below_header, spanned), shared, strict=True)
            else:
                yield from ((narrowed.below_header(part), part.segment) for part in parts)


def _share_header(chunk: Chunk, spanned: Sequence[Chunk], *, are_last: bool) -> list[Segment]:
    """The text that a chunk adds to each header that it spans: all of it, unless it is several headers that touch.

    A wide space shows where such headers part. So does any space, if nothing else tells their columns apart, as with
    "Inflation Savings Growth" above a last line of "£000". Two words are more often one header: accounts print
    "Previous Year" above a column of items and a column of totals.
    """
    parts = chunk.split_at_wide_spaces()
    are_alike = are_last and len({other.text for other in spanned}) == 1
    if len(parts) != len(spanned) and are_alike and len(spanned) > 2:
        parts = chunk.split_into_words()
    return parts if len(parts) == len(spanned) else [chunk.segment] * len(spanned)


def _cell_blocks(texts: Sequence[tuple[float, Sequence[Chunk]]], column: Sequence[Line], page: int) -> list[Block]:
    """The paragraphs of a cell, given the `y` and the chunks of each of its lines.

    In plain text the lines of other cells may come between them, so they are spaced out again below the first.
    """
    lines: list[Line] = []
    previous_y = 0.0
    for y, chunks in texts:
        segments = [chunk.segment for chunk in chunks]
        if chunks[0].is_plain_text:
            if lines:
                new_paragraph = _follows_gap_or_title(chunks[0].text, lines[-1].text, y - previous_y)
                top = lines[-1].box.top + LINE_HEIGHT_POINTS * (2 if new_paragraph else 1)
            else:
                top = segments[0].box.top
            segments = [chunk.segment_at(top) for chunk in chunks]
        lines.append(Line(page, segments))
        previous_y = y
    if len(lines) == 1 and is_numeric(lines[0].text):  # so that a dash is not read as a bullet
        return [numeric_block(lines[0])]
    return blocks_from_lines(lines, page, column) if lines else []


def _follows_gap_or_title(text: str, above: str, step: float) -> bool:
    """Whether a line follows a blank one, or starts a sentence after a title."""
    if step > 1 and not text[0].islower():
        return True
    return _SENTENCE_START.match(text) is not None and above[-1:].isalnum() and not breaks_off(above)
