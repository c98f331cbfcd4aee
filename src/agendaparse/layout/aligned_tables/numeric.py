"""Aligned tables of numbers, such as accounts, budgets and lists of payments.

They have no rules, or rules only at their headers and totals. A row is a line with numbers, and rows are one table if
their numbers line up, whatever blank lines or headings come between. Prose, lists and agendas have no such numbers.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise, takewhile
from math import inf
from operator import itemgetter
from statistics import median_low

from agendaparse.document import Block, Item, Line, Run
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import continues_label
from agendaparse.grammar.values import parse_int
from agendaparse.layout.aligned_tables.build import build_table
from agendaparse.layout.aligned_tables.chunks import Chunk, ChunkRow, chunk_lines, could_have_number
from agendaparse.layout.aligned_tables.close_cells import with_cells_apart, with_signs_attached
from agendaparse.layout.aligned_tables.columns import find_columns, is_list_marker
from agendaparse.layout.aligned_tables.header_lines import MAX_HEADER_WORDS
from agendaparse.layout.aligned_tables.rows import LineRange, breaks_off
from agendaparse.layout.aligned_tables.tolerances import (
    ALIGNED_CHARS,
    BLANK_LINE_LINES,
    HEADER_ALIGNED_CHARS,
    MAX_HEADER_STEP_LINES,
    MAX_NUMERIC_ROW_STEP_LINES,
    MIN_OVERLAP_CHARS,
    RAGGED_CHARS,
    RUN_IN_CHARS,
    WRAPPED_LINES,
)
from agendaparse.layout.labels import split_label
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.tables.columns import Interval, is_number_or_date, merge_intervals
from agendaparse.layout.tables.header_rows import MIN_HEADERS

MIN_ROWS = 3  # of any numbers; fewer must be amounts
MIN_LINES = 2
MAX_CELL_WORDS = 14  # running text has more
MAX_HEADER_LINES = 12
MIN_TITLE_WORDS = 4  # the header of a group of columns is usually shorter
MAX_LINES_TO_HEADER = 3  # from the first row; the others are headings
TITLE_SIZE_RATIO = 1.15  # to the size of the headers
PAGE_NUMBER_SHARE = 0.8  # of the numbers are whole numbers, in a table of contents

_END = itemgetter(1)  # of an interval
_DIGIT = regex.compile(r"\d")
_AMOUNT = regex.compile(r"[£$€] ?\d|\d[,%]|^[-(]?\d+\.\d+[m)]*$")  # unlike a count, a page or a date
_QUANTITY = regex.compile(r"\d+ \p{Ll}")  # "5 days", unlike the code in "200 Allotments"
_LEADER_DOTS = regex.compile(r"\.{4,}|…{2,}|_{4,}")
_TRAILING_AMOUNT = regex.compile(r"\s(?:[£$€]\s?[\d,.]+|[\d,]+\.\d\d)$")


def find_numeric_tables(lines: Sequence[Line]) -> list[FoundTable]:
    """The tables of numbers among the lines of a page that are in no grid, from top to bottom."""
    if len(lines) < MIN_LINES or not any(map(could_have_number, lines)):
        return []
    rows = with_cells_apart(chunk_lines(lines))
    found: list[FoundTable] = []
    previous_end = 0
    for start, end in _aligned_ranges(rows):
        before, body = rows[previous_end:start], rows[start:end]
        if numbers := _numeric_columns(body) or _short_columns(before, body, rows[end : end + 1]):
            found.append(_table(before, body, numbers))
            previous_end = end
    return found


def numeric_header_runs(lines: Sequence[Line]) -> list[Run]:
    """The runs in the header of a page's first table of numbers, if that names each column after the first."""
    for found in find_numeric_tables(lines)[:1]:
        header = found.table.rows[0]
        if all(cell.header and cell.text for cell in header[1:]):
            bottom = max(line.box.bottom for cell in header for block in cell.blocks for line in block.lines)
            return [run for run in found.runs if run.box.mid_y < bottom]
    return []


def _table(before: Sequence[ChunkRow], body: Sequence[ChunkRow], numbers: Sequence[Interval]) -> FoundTable:
    """The table of some rows of numbers, with its header taken from the lines before them."""
    numbers = _widened_to_headers(numbers, before, body)
    above = before[len(before) - _count_lines_above(before, _split_amounts(body[0], numbers), numbers) :]
    over_numbers = (n for n, row in enumerate(above, 1) if any(_overlapped(chunk, numbers) for chunk in row.chunks))
    header_lines = max(over_numbers, default=0)
    body = [_split_amounts(row, numbers) for row in (*above[header_lines:], *body)]
    body = [_split_leading_figures(row, above[:header_lines]) for row in body]
    if header_lines:
        body = with_signs_attached(body, numbers, above[:header_lines])
    empty = _empty_columns(above[header_lines - 1], body, numbers) if header_lines else []
    typical = _typical_rows(body, numbers)
    if len(typical) == 1:  # a column needs text in two lines
        typical *= 2
    columns = find_columns(typical, known=[*numbers, *empty])
    found = build_table(above[:header_lines], body, columns, rows=_line_ranges(body))
    found.table.method = "aligned"
    found.table.ruled = False
    found.table.note(find_numeric_tables, "found by its aligned numbers")
    found.table.note(_count_lines_above, f"took {header_lines} of the lines above the numbers for its first row")
    return found


def _widened_to_headers(
    numbers: Sequence[Interval], before: Sequence[ChunkRow], body: Sequence[ChunkRow]
) -> Sequence[Interval]:
    """The columns of numbers, each extended to a header on its left if that gives all of them one.

    A spreadsheet aligns words on the left and numbers on the right, so a short header may be above none of its numbers.
    """
    header = next((row for row in reversed(before[-MAX_LINES_TO_HEADER:]) if len(row.chunks) > 1), None)
    if header is None or len(header.chunks) < MIN_HEADERS:
        return numbers
    filled = [chunk for row in body if len(row.chunks) > 1 for chunk in row.chunks]
    names = _by_column(header.chunks, numbers)
    widened = []
    for start, end in numbers:
        if not names[start, end]:
            free_from = max((chunk.end for chunk in filled if chunk.start < start), default=0.0)
            beside = [chunk.start for chunk in header.chunks if free_from < chunk.start < start]
            if not beside:
                return numbers
            start = min(beside[-1] + 1, start)  # which leaves a gap after the figures on its left
        widened.append((start, end))
    return widened


def _empty_columns(header: ChunkRow, body: Sequence[ChunkRow], numbers: Sequence[Interval]) -> list[Interval]:
    """The headers with nothing below them, if all numbers have their own. They would otherwise join a neighbour's."""
    if not all(_by_column(header.chunks, numbers).values()):
        return []
    filled = merge_intervals([*numbers, *(chunk.extent for row in body for chunk in row.chunks)])
    return [chunk.extent for chunk in header.chunks if chunk.start > numbers[0][0] and not _overlapped(chunk, filled)]


def join_typed_rows(items: Sequence[Item]) -> list[Item]:
    """The items of a page, with one-line paragraphs that were typed as the rows of a table replaced by that table."""
    joined: list[Item] = []
    for one_line, group in groupby(items, lambda item: isinstance(item, Block) and len(item.lines) == 1):
        consecutive = list(group)
        lines = [item.lines[0] for item in consecutive if isinstance(item, Block)] if one_line else []
        for found in reversed(find_numeric_tables(lines)):
            in_table = set(map(id, found.runs))
            rows = [n for n, line in enumerate(lines) if any(id(run) in in_table for run in line.runs)]
            consecutive[rows[0] : rows[-1] + 1] = [found.table]
        joined += consecutive
    return joined


def choose_more_complete(
    ruled: Sequence[FoundTable], numbers: Sequence[FoundTable]
) -> tuple[list[FoundTable], list[FoundTable]]:
    """Where a partly ruled table and tables of numbers share text, keep whichever covers more of it."""
    kept_ruled = []
    kept_numeric = list(numbers)
    for table in ruled:
        runs = set(map(id, table.runs)) if table.is_partly_ruled else set()
        rivals = [other for other in kept_numeric if not runs.isdisjoint(map(id, other.runs))]
        if not rivals or sum(len(other.runs) for other in rivals) < len(runs) or _has_meaningful_colours(table):
            kept_ruled.append(table)
            kept_numeric = [other for other in kept_numeric if other not in rivals]
    return kept_ruled, kept_numeric


def _has_meaningful_colours(found: FoundTable) -> bool:
    """Whether body cells have fills or icons, which an aligned table would lose."""
    if found.has_added_columns or found.has_undrawn_columns:
        return False
    cells = found.table.cells
    return any(c.drawings or (c.fill is not None and not c.header) for c in cells)


def _aligned_ranges(rows: list[ChunkRow]) -> list[LineRange]:
    """The ranges of lines whose numbers line up. Amounts found at the end of a text are split off in `rows`."""
    ranges: list[LineRange] = []
    with_numbers: list[int] = []
    columns: list[Interval] = []
    for index, row in enumerate(rows):
        if columns and not row.numbers and not _is_numbered_sentence(row):
            row = rows[index] = _split_amounts(row, columns)
        if with_numbers and (row.y - rows[index - 1].y > MAX_NUMERIC_ROW_STEP_LINES or not _fits(row, columns)):
            ranges.append((with_numbers[0], with_numbers[-1] + 1))
            with_numbers = []
            columns = []
        if len(row.chunks) > 1 and row.numbers and not any(map(_is_prose, row.chunks)):
            with_numbers.append(index)
            columns = merge_intervals([*columns, *(chunk.extent for chunk in row.numbers)])
    return [*ranges, (with_numbers[0], with_numbers[-1] + 1)] if with_numbers else ranges


def _is_numbered_sentence(row: ChunkRow) -> bool:
    """Whether a line is a clause, whose last word may be an amount under a column: "3. That the fee be £40."."""
    text = row.line.text
    return text.endswith(".") and split_label(text)[0] is not None


def _split_amounts(row: ChunkRow, columns: Sequence[Interval]) -> ChunkRow:
    """Split an amount from the end of any text that reaches a column of numbers."""
    chunks: list[Chunk] = []
    for chunk in row.chunks:
        match = _TRAILING_AMOUNT.search(chunk.text) if not chunk.is_numeric and _overlapped(chunk, columns) else None
        chunks += chunk.split_at_index(match.start() + 1) if match else (chunk,)
    return ChunkRow(row.y, chunks, row.line)


def _split_leading_figures(row: ChunkRow, header: Sequence[ChunkRow]) -> ChunkRow:
    """Split a date or number from the words after it, if they start under a header of their own.

    A spreadsheet aligns it on the right and the words on the left, so the gap may be read as a space.
    """
    if row.is_plain_text:  # its columns are split at words later
        return row
    chunks: list[Chunk] = []
    for chunk in row.chunks:
        figure, _, words = chunk.text.partition(" ")
        if len(figure) > 2 * ALIGNED_CHARS and words[:1].isupper() and is_number_or_date(figure):
            parts = chunk.split_at_index(len(figure) + 1)
            if any(abs(name.start - parts[1].start) <= ALIGNED_CHARS for line in header for name in line.chunks[1:]):
                chunks += parts
                continue
        chunks.append(chunk)
    return ChunkRow(row.y, chunks, row.line)


def _fits(row: ChunkRow, columns: Sequence[Interval]) -> bool:
    """Whether a line can be part of a table with these columns of numbers."""
    if any(_is_prose(chunk) or len(_overlapped(chunk, columns)) > 1 for chunk in row.chunks):
        return False
    if len(row.chunks) == 2 and row.chunks[0].text.endswith(":") and not _DIGIT.search(row.chunks[1].text):
        return False  # a field, as in the title block of the next paper
    if row.numbers or _is_note(row):
        return True
    units = [chunk for chunk in row.chunks if chunk.is_numeric and chunk.text[0] in "£$€"]  # "£000"
    if not all(_is_near(unit, columns) for unit in units):
        return False  # the header of a table with other columns
    # Words above several columns are a new header, and text that runs into a column from the left is a new title.
    over = [
        (chunk, below[0]) for chunk in row.chunks if not chunk.is_numeric and (below := _overlapped(chunk, columns))
    ]
    return len(over) < 2 and not any(chunk.start < start - RUN_IN_CHARS for chunk, (start, _) in over)


def _is_near(unit: Chunk, columns: Sequence[Interval]) -> bool:
    """Whether a unit is above a column, or just left of it, as when it is centred over figures aligned on the right."""
    return bool(_overlapped(replace(unit, end=unit.end + ALIGNED_CHARS), columns))


def _is_note(row: ChunkRow) -> bool:
    """Whether a line only adds to the row above it: "(cheque payable to the hall)"."""
    text = row.chunks[0].text
    return len(row.chunks) == 1 and text.startswith("(") and text.endswith(")")


def _is_prose(chunk: Chunk) -> bool:
    max_words = MAX_HEADER_WORDS if chunk.text.endswith(":") else MAX_CELL_WORDS  # "The charges are shown below:"
    return chunk.text.count(" ") >= max_words or _LEADER_DOTS.search(chunk.text) is not None


def _numeric_columns(body: Sequence[ChunkRow]) -> list[Interval]:
    """The columns of numbers; empty if the lines are only a list with some numbers, or a table of contents."""
    numbers = [chunk for row in body for chunk in row.numbers if _DIGIT.search(chunk.text)]
    if all(chunk.text.endswith(".") for chunk in numbers):
        return []  # paragraph numbers after headings in the margin
    words = [chunk for row in body for chunk in row.chunks if not chunk.is_numeric]
    extents = merge_intervals(chunk.extent for chunk in numbers)
    members = _by_column(numbers, extents)
    full = [chunks for chunks in members.values() if len(chunks) >= MIN_ROWS]
    if not full or (len(full) == 1 and _are_page_numbers(full[0])):
        return []
    crossing = _by_column(words, extents)
    return [column for column in extents if len(members[column]) > 1 or not crossing[column]]


def _short_columns(before: Sequence[ChunkRow], body: Sequence[ChunkRow], after: Sequence[ChunkRow]) -> list[Interval]:
    """The columns of a table with only one or two rows of amounts; empty if the lines may as well be text.

    Two rows need several columns of amounts, or a header. One row needs both.
    """
    rows = [row for row in body if row.numbers]
    if len(rows) >= MIN_ROWS or rows[0].is_plain_text:
        return []
    numbers = [chunk for row in rows for chunk in row.numbers]
    members = _by_column(numbers, merge_intervals(chunk.extent for chunk in numbers))
    columns = [column for column, chunks in members.items() if len(chunks) == len(rows)]
    amounts = [column for column in columns if all(_AMOUNT.search(chunk.text) for chunk in members[column])]
    if len(columns) >= MIN_HEADERS and len(rows) > 1:  # so many whole numbers line up only in a table
        amounts = columns
    if not amounts:
        return []
    if rows[0].chunks[0].is_numeric and (len(amounts) < MIN_HEADERS or _has_text_in_each(after, amounts)):
        return []  # tiles side by side, each with its title, its figure and its notes
    widened = _widened_to_headers(amounts, before, body)
    has_header = _has_text_in_each(before[len(before) - _count_lines_above(before, rows[0], widened) :], widened)
    evidence = [len(rows) > 1, len(amounts) > 1, has_header]
    return list(members) if evidence.count(True) > 1 else []


def _has_text_in_each(rows: Sequence[ChunkRow], columns: Sequence[Interval]) -> bool:
    """Whether any of some lines has text in all the columns, and is not one text across them."""
    return any(len(row.chunks) >= len(columns) and all(_by_column(row.chunks, columns).values()) for row in rows)


def _by_column(chunks: Sequence[Chunk], columns: Sequence[Interval]) -> dict[Interval, list[Chunk]]:
    """The chunks that overlap each column."""
    found: dict[Interval, list[Chunk]] = {column: [] for column in columns}
    for chunk in chunks:
        for column in _overlapped(chunk, columns):
            found[column].append(chunk)
    return found


def _are_page_numbers(chunks: Sequence[Chunk]) -> bool:
    values = [number for chunk in chunks if (number := parse_int(chunk.text)) is not None]
    return len(values) >= PAGE_NUMBER_SHARE * len(chunks) and values == sorted(values)


def _count_lines_above(before: Sequence[ChunkRow], first: ChunkRow, numbers: Sequence[Interval]) -> int:
    """How many lines above the first row belong to the table: up to the highest header of a column of numbers."""
    count = 0
    upwards = [first, *reversed(before[-MAX_HEADER_LINES:])]
    for distance, (below, row) in enumerate(pairwise(upwards), 1):
        over = [chunk for chunk in row.chunks if _overlapped(chunk, numbers)]
        max_step = MAX_HEADER_STEP_LINES if len(over) > 1 or not count else WRAPPED_LINES * BLANK_LINE_LINES
        if below.y - row.y > max_step or (not over and split_label(row.line.text)[0]):
            break
        if distance == 1 and not over and _ends_with_group_heading(before, numbers):
            continue
        if not all(_could_be_header(chunk, first, numbers) for chunk in row.chunks) or (
            count and _is_title(row, below)
        ):
            break
        if over and len(row.chunks) == 1 and not _lines_up(over[0], numbers, [chunk.extent for chunk in below.chunks]):
            break
        count = distance if over else count
    return count


def _ends_with_group_heading(before: Sequence[ChunkRow], numbers: Sequence[Interval]) -> bool:
    """Whether the last line is in capitals, under the headers of several columns. It may be longer than a header."""
    has_headers = len(numbers) > 1 and _has_text_in_each(before[-MAX_LINES_TO_HEADER:], numbers)
    return has_headers and before[-1].line.text.isupper()


def _is_title(row: ChunkRow, header: ChunkRow) -> bool:
    """Whether a line is one long text that stands out from a full line of headers, by its capitals or its size."""
    if len(row.chunks) > 1 or len(header.chunks) < MIN_HEADERS or len(row.line.text.split()) < MIN_TITLE_WORDS:
        return False
    size, header_size = (line.chunks[0].segment.runs[0].style.size for line in (row, header))
    return size > TITLE_SIZE_RATIO * header_size or (row.line.text.isupper() and not header.line.text.isupper())


def _could_be_header(chunk: Chunk, first: ChunkRow, numbers: Sequence[Interval]) -> bool:
    """Whether a chunk is short or spans only columns of numbers. One that is also above words is a title."""
    columns = _overlapped(chunk, numbers)
    # The header of a single column may extend over the words to the right of its numbers.
    below = first.chunks if len(columns) > 1 else takewhile(lambda other: not other.is_numeric, first.chunks)
    if columns and any(_overlapped(chunk, [other.extent]) for other in below if not other.is_numeric):
        return False
    return len(columns) > 1 or chunk.text.count(" ") < MAX_HEADER_WORDS


def _lines_up(chunk: Chunk, *column_sets: Sequence[Interval]) -> bool:
    """Whether a chunk shares its left edge, right edge or centre with the columns below it, in any of the sets."""
    for columns in filter(None, (_overlapped(chunk, column_set) for column_set in column_sets)):
        left, right = chunk.start - columns[0][0], chunk.end - columns[-1][1]
        if min(abs(left), abs(right), abs(left + right) / 2) < HEADER_ALIGNED_CHARS:
            return True
    return False


def _typical_rows(body: Sequence[ChunkRow], numbers: Sequence[Interval]) -> list[ChunkRow]:
    """The rows with the usual number of chunks, their words shortened so that ragged columns do not touch."""
    usual = median_low(len(row.chunks) for row in body if len(row.chunks) > 1)
    return [ChunkRow(row.y, list(_shortened(row, numbers)), row.line) for row in body if len(row.chunks) >= usual]


def _shortened(row: ChunkRow, numbers: Sequence[Interval]) -> Iterator[Chunk]:
    for chunk in row.chunks:
        after = bisect_right(numbers, (chunk.start, inf))
        end = min([chunk.end - RAGGED_CHARS, *(start - 1 for start, _ in numbers[after : after + 1])])
        yield chunk if chunk.is_numeric else replace(chunk, end=max(chunk.start + 1, end))


def _line_ranges(body: Sequence[ChunkRow]) -> list[LineRange]:
    """The lines of each row. Most rows are one line, but a label may wrap and a note may follow."""
    starts = [n for n, (above, row) in enumerate(pairwise(body), 1) if not _is_same_row(above, row)]
    return list(pairwise([0, *starts, len(body)]))


def _is_same_row(above: ChunkRow, row: ChunkRow) -> bool:
    """Whether a line is a note on the row above, or the rest of a label that wraps before or after its numbers."""
    wraps_below = len(row.chunks) == 1 and not row.numbers and row.y - above.y <= WRAPPED_LINES
    text = row.chunks[0].text
    label = above.chunks[0].text
    goes_on = continues_label(label, text) or (_QUANTITY.match(text) is not None and breaks_off(label))
    is_rest_of_label = wraps_below and goes_on and not is_list_marker(text.partition(" ")[0])
    return _is_note(row) or _continues(above, row) or is_rest_of_label


def _continues(above: ChunkRow, row: ChunkRow) -> bool:
    """Whether a row's label started on the line above, which has no numbers."""
    if above.numbers or len(above.chunks) > 1 or row.y - above.y > WRAPPED_LINES:
        return False
    label = row.chunks[0]
    first = above.chunks[0]
    is_under = bool(_overlapped(label, [first.extent]))
    return is_under and not label.is_numeric and continues_label(first.text, label.text)


def _overlapped(chunk: Chunk, columns: Sequence[Interval]) -> list[Interval]:
    """The columns that a chunk is in, above or below. They must be given from left to right."""
    near = columns[bisect_left(columns, chunk.start, key=_END) : bisect_left(columns, (chunk.end,))]
    return [(start, end) for start, end in near if min(chunk.end, end) - max(chunk.start, start) > MIN_OVERLAP_CHARS]
