"""Aligned tables that start with a header: the lines below it belong to the table while they keep its columns."""

from collections.abc import Callable, Sequence
from itertools import pairwise

from agendaparse.document import Line
from agendaparse.layout.aligned_tables.build import build_table, could_head_group, is_group_heading
from agendaparse.layout.aligned_tables.chunks import ChunkRow, chunk_lines
from agendaparse.layout.aligned_tables.columns import TableColumns, find_columns
from agendaparse.layout.aligned_tables.header_lines import (
    MIN_COLUMNS,
    count_pdf_header_lines,
    count_text_header_lines,
    is_certain_header,
    is_date_or_label,
    is_field_label,
    split_adjacent_headers,
)
from agendaparse.layout.aligned_tables.tolerances import (
    ALIGNED_CHARS,
    BLANK_LINE_LINES,
    MAX_HOLE_LINES,
    NARROW_COLUMN_CHARS,
    PUSHED_CHARS,
)
from agendaparse.layout.labels import is_label, split_label
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.wording import Wording

MIN_BODY_LINES = 2  # with more than one chunk
TOP_LINES = 3  # of a page, among which a continued table starts
LOOK_AHEAD = 6  # lines below a line that show how wide the table is
SENTENCE_WORDS = 10  # in one line of a cell, from which it is running text
PROSE_WIDTH = 0.6  # share of the table's width; a longer single chunk is running text or a group heading

HeaderCounter = Callable[[Sequence[ChunkRow], int, Wording], int]
"""Counts the header lines that start at an index."""


def find_headed_tables(lines: Sequence[Line], wording: Wording) -> list[FoundTable]:
    """The aligned tables on a PDF page. They need a bold or known header, because lists are aligned too."""
    has_columns = any(len(line.segments) >= MIN_COLUMNS for line in lines)
    return _find_tables(chunk_lines(lines), 0, count_pdf_header_lines, wording)[0] if has_columns else []


def find_plain_text_tables(
    lines: Sequence[Line], wording: Wording, continued_width: int = 0
) -> tuple[list[FoundTable], int]:
    """The aligned tables on a page that has no styles or rules, such as plain text or OCR output.

    Args:
        lines: The lines of the page, from top to bottom.
        wording: The words by which a header is recognised.
        continued_width: The number of columns of a table that reached the foot of the previous page, and so may
            continue without a header.

    Returns:
        The tables, and the number of columns of one that reaches the foot of this page, or 0.
    """
    return _find_tables(chunk_lines(lines), continued_width, count_text_header_lines, wording)


def _find_tables(
    rows: Sequence[ChunkRow], continued_width: int, count_header: HeaderCounter, wording: Wording
) -> tuple[list[FoundTable], int]:
    found: list[FoundTable] = []
    width_at_foot = index = 0
    while index < len(rows):
        header = rows[index : index + count_header(rows, index, wording)]
        may_continue = continued_width and not found and index < TOP_LINES
        repeats_header = bool(may_continue and header) and len(header[-1].chunks) == continued_width
        below = rows[index + len(header) :] if header or may_continue else ()
        opens_page = index == 0 and bool(header) and _is_clear_pdf_header(header[0], wording)
        resumes = repeats_header or opens_page or (may_continue and _starts_with_status_row(below, wording))
        min_lines = 1 if resumes else MIN_BODY_LINES  # a table's last page may have one row
        table = _body_and_columns(below, header, count_header, wording, min_lines)
        if table is None or (not header and table[1].count != continued_width):
            index += 1
            continue
        body, columns = table
        named, columns = _match_header_in_order(header, body, wording) or (header, columns)
        if _heads_margin(named, body, columns):
            index += 1
            continue
        found.append(build_table(named, body, columns, wording))
        found[-1].table.note(_find_tables, "found by the text that is aligned under a header")
        index += len(header) + len(body)
        width_at_foot = columns.count if index >= len(rows) - 1 else 0
    return found, width_at_foot


def _starts_with_status_row(rows: Sequence[ChunkRow], wording: Wording) -> bool:
    """Whether the first line with columns has a status. The rest of a cut row may be above it."""
    cells = next((row.chunks for row in rows if len(row.chunks) > 1), ())
    return any(wording.is_status(cell.text) for cell in cells)


def _is_clear_pdf_header(row: ChunkRow, wording: Wording) -> bool:
    return not row.is_plain_text and row.line.bold and is_certain_header(row, wording)


def _body_and_columns(
    below: Sequence[ChunkRow], header: Sequence[ChunkRow], count_header: HeaderCounter, wording: Wording, min_lines: int
) -> tuple[list[ChunkRow], TableColumns] | None:
    """The body and columns of a table, given all lines below its header; None if they make no table."""
    body = _candidate_body(below, header, count_header, wording)
    full = [row for row in body if len(row.chunks) > 1]
    if len(full) < (1 if header and is_date_or_label(header[0].chunks[-1].text, wording) else min_lines):
        return None
    is_lone_row = len(full) == 1 and not header  # each of its cells makes a column, as those of a header do
    columns = find_columns(full, full if is_lone_row else header)
    body = _trimmed_body(body, columns)
    return (body, columns) if body and columns.count >= MIN_COLUMNS else None


def _match_header_in_order(
    header: Sequence[ChunkRow], body: Sequence[ChunkRow], wording: Wording
) -> tuple[Sequence[ChunkRow], TableColumns] | None:
    """A header line of plain text and the body's own columns, if there is one header for each column; else None.

    Converters space each line separately, so a header may be well to the side of its column, or touch the next.
    """
    if len(header) != 1 or not header[0].is_plain_text:
        return None
    columns = find_columns([row for row in body if len(row.chunks) > 1])
    row = header[0] if len(header[0].chunks) >= columns.count else split_adjacent_headers(header[0], wording)
    spans_body = columns.at(row.start) == 0 and columns.at(row.end + PUSHED_CHARS) == columns.count - 1
    return ([row], columns) if len(row.chunks) == columns.count and spans_body else None


def _heads_margin(header: Sequence[ChunkRow], body: Sequence[ChunkRow], columns: TableColumns) -> bool:
    """Whether the body is only numbered paragraphs, and the last header, such as "Action", is beyond their text."""
    if columns.count >= MIN_COLUMNS or not body[0].line.text[0].isdecimal():
        return False
    texts = [row.chunks[1] for row in body if len(row.chunks) > 1 and row.line.text[0].isdecimal()]
    has_sentence = any(len(chunk.text.split()) >= SENTENCE_WORDS for chunk in texts)
    return has_sentence and all(chunk.end <= header[0].chunks[-1].start for chunk in texts)


def _candidate_body(
    rows: Sequence[ChunkRow], header: Sequence[ChunkRow], count_header: HeaderCounter, wording: Wording
) -> list[ChunkRow]:
    """The lines up to a large gap, another header, a label with its value, a new section or running text."""
    table = list(header)
    for index, row in enumerate(rows):
        if table and row.y - table[-1].y > MAX_HOLE_LINES:
            break
        if len(row.chunks) >= MIN_COLUMNS and _is_set_off(row, table, wording) and count_header(rows, index, wording):
            break
        if header and _is_numbered_heading(row, table):
            break
        if row.is_plain_text and _shifts_at_page_end(table, rows[index : index + TOP_LINES]):
            break
        is_field = len(row.chunks) == 2 and is_field_label(row.chunks[0].text, wording)
        if is_field or (index and _starts_section(row, rows[0])):
            break
        if len(row.chunks) == 1 and table and _is_prose(row, table, rows[index + 1 :], header):
            break
        table.append(row)
    return table[len(header) :]


def _is_set_off(row: ChunkRow, table: Sequence[ChunkRow], wording: Wording) -> bool:
    """Whether a line may be another header. In the middle of a row, cells such as "Progress on" only resemble one."""
    if not table or row.y - table[-1].y > BLANK_LINE_LINES:
        return True
    if len(table[-1].chunks) == 1 and not table[-1].line.text[0].islower():  # the title of the next table
        return True
    return (row.line.bold and not row.is_plain_text) or is_certain_header(row, wording)


def _shifts_at_page_end(table: Sequence[ChunkRow], below: Sequence[ChunkRow]) -> bool:
    """Whether after the wide gap that a page end leaves, the second column is within the table's first."""
    if not table or below[0].y - table[-1].y <= BLANK_LINE_LINES + 1:
        return False
    second_column = min((other.chunks[1].start for other in table if len(other.chunks) > 1), default=0)
    return any(other.chunks[1].end < second_column for other in below if len(other.chunks) > 1)


def _is_numbered_heading(row: ChunkRow, table: Sequence[ChunkRow]) -> bool:
    """Whether a line after a blank one is a number and a title, both left of the second column of the table."""
    if len(row.chunks) != 2 or row.y - table[-1].y <= BLANK_LINE_LINES or not is_label(row.chunks[0].text):
        return False
    seconds = (other.chunks[1].start for other in table if len(other.chunks) > 1)
    return row.chunks[0].text[0].isdecimal() and row.chunks[1].end < min(seconds, default=0)


def _starts_section(row: ChunkRow, first: ChunkRow) -> bool:
    """Whether a PDF line follows a table: a numbered item, a centred heading, or a label with its value."""
    if row.is_plain_text or len(row.chunks) >= MIN_COLUMNS:
        return False
    if split_label(row.line.text)[0] is not None:
        return split_label(first.line.text)[0] is None
    is_indented_heading = row.line.bold and row.start > first.start + NARROW_COLUMN_CHARS
    return is_indented_heading or (len(row.chunks) == 1 and ": " in row.line.text)


def _is_prose(row: ChunkRow, table: Sequence[ChunkRow], below: Sequence[ChunkRow], header: Sequence[ChunkRow]) -> bool:
    """Whether a single chunk extends beyond the table, or runs across it without heading a group of rows."""
    if (header and _fits_an_inner_column(row, header[-1])) or _continues_last_column(row, table):
        return False
    full = [other for other in (*table, *below[:LOOK_AHEAD]) if len(other.chunks) > 1] or table
    left = min(other.start for other in full)
    right = max(other.end for other in full)
    if (header and row.start < left - ALIGNED_CHARS) or row.end > right + ALIGNED_CHARS:
        return True
    return row.end - row.start > PROSE_WIDTH * (right - left) and not could_head_group(row, below)


def _continues_last_column(row: ChunkRow, table: Sequence[ChunkRow]) -> bool:
    """Whether a line is directly under the last cell of a full line, however much longer than that it is."""
    full = next((other for other in reversed(table) if len(other.chunks) >= MIN_COLUMNS), None)
    is_next_line = row.y - table[-1].y <= BLANK_LINE_LINES
    return full is not None and is_next_line and abs(row.start - full.chunks[-1].start) <= ALIGNED_CHARS


def _fits_an_inner_column(row: ChunkRow, header: ChunkRow) -> bool:
    return any(
        abs(row.start - chunk.start) <= 1 and row.end < after.start for chunk, after in pairwise(header.chunks[1:])
    )


def _trimmed_body(body: list[ChunkRow], columns: TableColumns) -> list[ChunkRow]:
    """The lines before the first that crosses the columns, without the heading of whatever follows the table."""
    end = next((n for n, row in enumerate(body) if _interrupts(row, columns, body[n + 1 :])), len(body))
    last_full = max((n for n, row in enumerate(body[:end]) if columns.at(row.chunks[-1].start + 1) > 0), default=0)
    after_blank = (n for n in range(last_full + 1, end) if body[n].y - body[n - 1].y > BLANK_LINE_LINES)
    return body[: next(after_blank, end)]


def _interrupts(row: ChunkRow, columns: TableColumns, below: Sequence[ChunkRow]) -> bool:
    crosses = len(row.chunks) == 1 and columns.are_crossed_by(row.chunks[0]) and len(columns.assign(row)) == 1
    return crosses and not is_group_heading(row, columns, below)
