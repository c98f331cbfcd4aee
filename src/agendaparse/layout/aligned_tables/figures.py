"""Aligned tables of figures, such as accounts, budgets and lists of payments.

They have no rules, or rules only at their headers and totals. A row is a line with figures, and rows are one table if
their figures line up, whatever blank lines or headings come between. Prose, lists and agendas have no such figures.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise, takewhile
from statistics import median_low

from agendaparse.document import Block, Item, Line
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.layout.aligned_tables.build import build_table
from agendaparse.layout.aligned_tables.chunks import Chunk, Row, chunk_lines, could_have_figure
from agendaparse.layout.aligned_tables.columns import find_columns
from agendaparse.layout.aligned_tables.header_lines import MAX_HEADER_WORDS
from agendaparse.layout.aligned_tables.rows import LineRange
from agendaparse.layout.aligned_tables.tolerances import (
    BLANK_LINE_LINES,
    HEADER_ALIGNED_CHARS,
    MAX_FIGURE_STEP_LINES,
    MAX_HEADER_STEP_LINES,
    MIN_OVERLAP_CHARS,
    RAGGED_CHARS,
    RUN_IN_CHARS,
    WRAPPED_LINES,
)
from agendaparse.layout.labels import split_label
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.tables.columns import Interval, merge_intervals

MIN_ROWS = 3
MAX_CELL_WORDS = 14  # running text has more
MAX_HEADER_LINES = 12
PAGE_NUMBER_SHARE = 0.8  # of the figures are whole numbers, in a table of contents

_DIGIT = regex.compile(r"\d")
_LEADER_DOTS = regex.compile(r"\.{4,}|…{2,}|_{4,}")
_TRAILING_AMOUNT = regex.compile(r"\s(?:[£$€]\s?[\d,.]+|[\d,]+\.\d\d)$")


def find_figure_tables(lines: Sequence[Line]) -> list[FoundTable]:
    """The tables of figures among the lines of a page that are in no grid, from top to bottom."""
    if sum(_DIGIT.search(line.text) is not None for line in lines) < MIN_ROWS or not any(map(could_have_figure, lines)):
        return []
    rows = chunk_lines(lines)
    found: list[FoundTable] = []
    previous_end = 0
    for start, end in _aligned_ranges(rows):
        if figures := _figure_columns(rows[start:end]):
            found.append(_table(rows[previous_end:start], rows[start:end], figures))
            previous_end = end
    return found


def _table(before: Sequence[Row], body: Sequence[Row], figures: Sequence[Interval]) -> FoundTable:
    """The table of some rows of figures, with its header taken from the lines before them."""
    above = before[len(before) - _count_lines_above(before, _split_amounts(body[0], figures), figures) :]
    over_figures = (n for n, row in enumerate(above, 1) if any(_overlapped(chunk, figures) for chunk in row.chunks))
    header_lines = max(over_figures, default=0)
    body = [_split_amounts(row, figures) for row in (*above[header_lines:], *body)]
    columns = find_columns(_typical_rows(body, figures), known=figures)
    found = build_table(above[:header_lines], body, columns, _line_ranges(body))
    found.table.method, found.table.ruled = "aligned", False
    return found


def join_typed_rows(items: Sequence[Item]) -> list[Item]:
    """The items of a page, with one-line paragraphs that were typed as the rows of a table replaced by that table."""
    joined: list[Item] = []
    for one_line, group in groupby(items, lambda item: isinstance(item, Block) and len(item.lines) == 1):
        consecutive = list(group)
        lines = [item.lines[0] for item in consecutive if isinstance(item, Block)] if one_line else []
        for found in reversed(find_figure_tables(lines)):
            in_table = set(map(id, found.runs))
            rows = [n for n, line in enumerate(lines) if any(id(run) in in_table for run in line.runs)]
            consecutive[rows[0] : rows[-1] + 1] = [found.table]
        joined += consecutive
    return joined


def choose_more_complete(
    ruled: Sequence[FoundTable], figures: Sequence[FoundTable]
) -> tuple[list[FoundTable], list[FoundTable]]:
    """Where a partly ruled table and tables of figures share text, keep whichever covers more of it."""
    kept_ruled, kept_figures = [], list(figures)
    for table in ruled:
        runs = set(map(id, table.runs)) if table.is_partly_ruled else set()
        rivals = [other for other in kept_figures if not runs.isdisjoint(map(id, other.runs))]
        if not rivals or sum(len(other.runs) for other in rivals) < len(runs) or _has_meaningful_colours(table):
            kept_ruled.append(table)
            kept_figures = [other for other in kept_figures if other not in rivals]
    return kept_ruled, kept_figures


def _has_meaningful_colours(found: FoundTable) -> bool:
    """Whether body cells have fills or icons, which an aligned table would lose."""
    cells = found.table.cells
    return not found.has_undrawn_columns and any(c.drawings or (c.fill is not None and not c.header) for c in cells)


def _aligned_ranges(rows: list[Row]) -> list[LineRange]:
    """The ranges of lines whose figures line up. Amounts found at the end of a text are split off in `rows`."""
    ranges: list[LineRange] = []
    with_figures: list[int] = []
    columns: list[Interval] = []
    for index, row in enumerate(rows):
        if columns and not row.figures:
            row = rows[index] = _split_amounts(row, columns)
        if with_figures and (row.y - rows[index - 1].y > MAX_FIGURE_STEP_LINES or not _fits(row, columns)):
            ranges.append((with_figures[0], with_figures[-1] + 1))
            with_figures, columns = [], []
        if len(row.chunks) > 1 and row.figures and not any(map(_is_prose, row.chunks)):
            with_figures.append(index)
            columns = merge_intervals([*columns, *(chunk.extent for chunk in row.figures)])
    return [*ranges, (with_figures[0], with_figures[-1] + 1)] if with_figures else ranges


def _split_amounts(row: Row, columns: Sequence[Interval]) -> Row:
    """Split an amount from the end of any text that reaches a column of figures."""
    chunks: list[Chunk] = []
    for chunk in row.chunks:
        match = _TRAILING_AMOUNT.search(chunk.text) if not chunk.is_figure and _overlapped(chunk, columns) else None
        chunks += chunk.split_at_index(match.start() + 1) if match else (chunk,)
    return Row(row.y, chunks, row.line)


def _fits(row: Row, columns: Sequence[Interval]) -> bool:
    """Whether a line can be part of a table with these columns of figures."""
    if any(_is_prose(chunk) or len(_overlapped(chunk, columns)) > 1 for chunk in row.chunks):
        return False
    if row.figures or _is_note(row):
        return True
    # Words above several columns are a new header, and text that runs into a column from the left is a new title.
    over = [(chunk, below[0]) for chunk in row.chunks if not chunk.is_figure and (below := _overlapped(chunk, columns))]
    return len(over) < 2 and not any(chunk.start < start - RUN_IN_CHARS for chunk, (start, _) in over)


def _is_note(row: Row) -> bool:
    """Whether a line only adds to the row above it: "(cheque payable to the hall)"."""
    text = row.chunks[0].text
    return len(row.chunks) == 1 and text.startswith("(") and text.endswith(")")


def _is_prose(chunk: Chunk) -> bool:
    max_words = MAX_HEADER_WORDS if chunk.text.endswith(":") else MAX_CELL_WORDS  # "The charges are shown below:"
    return chunk.text.count(" ") >= max_words or _LEADER_DOTS.search(chunk.text) is not None


def _figure_columns(body: Sequence[Row]) -> list[Interval]:
    """The columns of figures; empty if the lines are only a list with some numbers, or a table of contents."""
    figures = [chunk for row in body for chunk in row.figures if _DIGIT.search(chunk.text)]
    if all(chunk.text.endswith(".") for chunk in figures):
        return []  # paragraph numbers after headings in the margin
    words = [chunk for row in body for chunk in row.chunks if not chunk.is_figure]
    extents = merge_intervals(chunk.extent for chunk in figures)
    members = {column: [chunk for chunk in figures if _overlapped(chunk, [column])] for column in extents}
    full = [chunks for chunks in members.values() if len(chunks) >= MIN_ROWS]
    if not full or (len(full) == 1 and _are_page_numbers(full[0])):
        return []
    return [one for one in extents if len(members[one]) > 1 or not any(_overlapped(word, [one]) for word in words)]


def _are_page_numbers(chunks: Sequence[Chunk]) -> bool:
    numbers = [number for chunk in chunks if (number := parse_int(chunk.text)) is not None]
    return len(numbers) >= PAGE_NUMBER_SHARE * len(chunks) and numbers == sorted(numbers)


def _count_lines_above(before: Sequence[Row], first: Row, figures: Sequence[Interval]) -> int:
    """How many lines above the first row belong to the table: up to the highest header of a column of figures."""
    count = 0
    upwards = [first, *reversed(before[-MAX_HEADER_LINES:])]
    for distance, (below, row) in enumerate(pairwise(upwards), 1):
        over = [chunk for chunk in row.chunks if _overlapped(chunk, figures)]
        max_step = MAX_HEADER_STEP_LINES if len(over) > 1 or not count else WRAPPED_LINES * BLANK_LINE_LINES
        if below.y - row.y > max_step or (not over and split_label(row.line.text)[0]):
            break
        if not all(_could_be_header(chunk, first, figures) for chunk in row.chunks):
            break
        if over and len(row.chunks) == 1 and not _lines_up(over[0], figures, [one.extent for one in below.chunks]):
            break
        count = distance if over else count
    return count


def _could_be_header(chunk: Chunk, first: Row, figures: Sequence[Interval]) -> bool:
    """Whether a chunk is short or spans only columns of figures. One that is also above words is a title."""
    columns = _overlapped(chunk, figures)
    # The header of a single column may extend over the words to the right of its figures.
    below = first.chunks if len(columns) > 1 else takewhile(lambda one: not one.is_figure, first.chunks)
    if columns and any(_overlapped(chunk, [one.extent]) for one in below if not one.is_figure):
        return False
    return len(columns) > 1 or chunk.text.count(" ") < MAX_HEADER_WORDS


def _lines_up(chunk: Chunk, *column_sets: Sequence[Interval]) -> bool:
    """Whether a chunk shares its left edge, right edge or centre with the columns below it, in any of the sets."""
    for columns in filter(None, (_overlapped(chunk, one) for one in column_sets)):
        left, right = chunk.start - columns[0][0], chunk.end - columns[-1][1]
        if min(abs(left), abs(right), abs(left + right) / 2) < HEADER_ALIGNED_CHARS:
            return True
    return False


def _typical_rows(body: Sequence[Row], figures: Sequence[Interval]) -> list[Row]:
    """The rows with the usual number of chunks, their words shortened so that ragged columns do not touch."""
    usual = median_low(len(row.chunks) for row in body if len(row.chunks) > 1)
    return [Row(row.y, list(_shortened(row, figures)), row.line) for row in body if len(row.chunks) >= usual]


def _shortened(row: Row, figures: Sequence[Interval]) -> Iterator[Chunk]:
    for chunk in row.chunks:
        end = min([chunk.end - RAGGED_CHARS, *(start - 1 for start, _ in figures if start > chunk.start)])
        yield chunk if chunk.is_figure else replace(chunk, end=max(chunk.start + 1, end))


def _line_ranges(body: Sequence[Row]) -> list[LineRange]:
    """The lines of each row. Most rows are one line, but a label may wrap and a note may follow."""
    starts = [n for n, (above, row) in enumerate(pairwise(body), 1) if not (_is_note(row) or _continues(above, row))]
    return list(pairwise([0, *starts, len(body)]))


def _continues(above: Row, row: Row) -> bool:
    """Whether a row's label started on the line above, which has no figures."""
    if above.figures or len(above.chunks) > 1 or row.y - above.y > WRAPPED_LINES:
        return False
    label = row.chunks[0]
    return not label.is_figure and label.text[:1].islower() and bool(_overlapped(label, [above.chunks[0].extent]))


def _overlapped(chunk: Chunk, columns: Sequence[Interval]) -> list[Interval]:
    """The columns that a chunk is in, above or below."""
    return [(start, end) for start, end in columns if min(chunk.end, end) - max(chunk.start, start) > MIN_OVERLAP_CHARS]
