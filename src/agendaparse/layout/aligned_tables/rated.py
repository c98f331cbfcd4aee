"""Aligned tables in a PDF whose header names a column of statuses.

Such a header is strong evidence, so it may wrap, and one row under it is a table. These tables are found before tables
of numbers, in which each line is a row: here a title or a comment takes several lines.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import chain, pairwise

from agendaparse.document import Line, Run, Segment
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.aligned_tables.build import build_table, could_head_group
from agendaparse.layout.aligned_tables.chunks import ChunkRow, chunk_lines, mean_size
from agendaparse.layout.aligned_tables.columns import TableColumns, find_columns
from agendaparse.layout.aligned_tables.header_lines import (
    MAX_HEADER_WORDS,
    MIN_COLUMNS,
    count_rated_header_lines,
    stacked_headers,
)
from agendaparse.layout.aligned_tables.rows import LineRange, breaks_off
from agendaparse.layout.aligned_tables.tolerances import (
    ALIGNED_CHARS,
    BLANK_LINE_LINES,
    MAX_RATED_ROW_STEP_LINES,
    ROW_PADDING_EMS,
)
from agendaparse.layout.lines import TAB_GAP, cut_segment
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.tables.columns import Interval
from agendaparse.layout.wording import Wording


@dataclass(frozen=True, slots=True)
class _OpenTable:
    """A table that ends its page. `size` is the font size by which its columns were measured."""

    page: int
    size: float
    header: Sequence[ChunkRow]


class RatedTableFinder:
    """Finds the tables of each page in turn. One that ends a page may continue without its header."""

    def __init__(self, wording: Wording) -> None:
        """Start before the first page."""
        self._wording = wording
        self._open: _OpenTable | None = None

    def find(self, lines: Sequence[Line], page: int) -> list[FoundTable]:
        """The tables among the lines of a page."""
        above = self._open if self._open and self._open.page == page - 1 else None
        self._open = None
        if not lines or not (above or _may_have_header(lines, self._wording)):
            return []
        size = above.size if above else mean_size(lines)
        rows = rows_of_cells(lines, size)
        found: list[FoundTable] = []
        index = 0
        while index < len(rows):
            printed = rows[index : index + count_rated_header_lines(rows, index, self._wording)]
            header = printed or (above.header if above and index == 0 else ())
            body = self._body(rows[index + len(printed) :], header) if header else []
            table = self._table(body, header, is_headed=bool(printed)) if body else None
            if table is None:
                index += 1
                continue
            table.table.note(RatedTableFinder.find, "found by the statuses under a header")
            found.append(table)
            index += len(printed) + len(body)
            if index >= len(rows) - 1:  # the heading of its next group may be left at the foot
                self._open = _OpenTable(page, size, header)
        return found

    def _body(self, rows: Sequence[ChunkRow], header: Sequence[ChunkRow]) -> list[ChunkRow]:
        """The lines up to a large gap, another header, or text that runs across the columns."""
        extents = list(stacked_headers(header))
        body: list[ChunkRow] = []
        for index, row in enumerate(rows):
            step = row.y - body[-1].y if body else 0.0
            if step > MAX_RATED_ROW_STEP_LINES or count_rated_header_lines(rows, index, self._wording):
                break
            if _runs_across(row, extents) and not could_head_group(row, rows[index + 1 :]):
                break
            body.append(row)
        return _without_next_heading(body, extents, self._wording)

    def _table(self, body: Sequence[ChunkRow], header: Sequence[ChunkRow], *, is_headed: bool) -> FoundTable | None:
        """The table of some lines, or None unless it has a column for each header and its statuses are plausible.

        Statuses may be colours without words. If the header is on an earlier page, the lines must then fill all the
        other columns, or be the end of a row that the page break cut.
        """
        names = list(stacked_headers(header).values())
        columns = _column_for_each_header(body, header)
        if columns is None:
            return None
        rated = [column for column, name in enumerate(names) if self._wording.is_status_header(name)]
        values = [[chunk.text for chunk in row.chunks if columns.at(chunk.middle) in rated] for row in body]
        has_status = [any(map(self._wording.is_status, texts)) for texts in values]
        starts_inside = columns.at(body[0].start + 1) > 0
        is_cut = body[0].line.text[0].islower()
        is_one_cell = starts_inside and _is_one_cell(body, header)
        if not any(has_status):
            has_other_words = any(map(str.isalnum, "".join(chain.from_iterable(values))))
            filled = {columns.at(chunk.middle) for row in body for chunk in row.chunks}
            is_full = len(filled.union(rated)) == columns.count
            if has_other_words or not (is_headed or is_full or is_one_cell or (is_cut and starts_inside)):
                return None
            if is_one_cell:
                return build_table(header if is_headed else (), body, columns, self._wording, [(0, len(body))])
        rows = _padded_rows(body, has_status, may_be_cut=is_cut or starts_inside)
        return build_table(header if is_headed else (), body, columns, self._wording, rows)


def with_rated_tables(drawn: Sequence[FoundTable], rated: Sequence[FoundTable], wording: Wording) -> list[FoundTable]:
    """The tables that rules or fills show, and the rated ones. Of those that share text, the more complete is kept."""
    kept = list(drawn)
    for table in rated:
        own = set(map(id, table.runs))
        rivals = [other for other in kept if not own.isdisjoint(map(id, other.runs))]
        if not all(own.issuperset(map(id, other.runs)) for other in rivals):
            continue
        kept = [other for other in kept if other not in rivals]
        best = max([*rivals, table], key=lambda found: _completeness(found, wording))
        kept.append(replace(best, is_partly_ruled=False))
    return kept


def _completeness(found: FoundTable, wording: Wording) -> tuple[int, int, int]:
    """How many runs, columns and statuses a table has. Shaded bands may miss its header, or merge its cells."""
    return len(found.runs), found.table.width, sum(wording.is_status(cell.text) for cell in found.table.cells)


def rated_header_runs(lines: Sequence[Line], wording: Wording) -> list[Run]:
    """The runs of the first header among some lines that names a column of statuses; empty if there is none."""
    rows = rows_of_cells(lines, mean_size(lines)) if _may_have_header(lines, wording) else []
    for index in range(len(rows)):
        if count := count_rated_header_lines(rows, index, wording):
            return [run for row in rows[index : index + count] for run in row.line.runs]
    return []


def _may_have_header(lines: Sequence[Line], wording: Wording) -> bool:
    """Whether some lines have columns and the header of a status. This is quicker than chunking them."""
    if all(len(line.segments) < MIN_COLUMNS for line in lines) or is_on_grid(lines[0].segments[0]):
        return False
    worded = (line for line in lines if all(map(_is_few_words, line.segments)))
    return any(wording.is_status_header(cell.text) for line in worded for cell in _with_cells_apart(line).segments)


def _is_few_words(segment: Segment) -> bool:
    return segment.text.count(" ") < MAX_HEADER_WORDS and not is_numeric(segment.text)


def rows_of_cells(lines: Sequence[Line], size: float) -> list[ChunkRow]:
    """The lines as rows with a chunk for each cell, measured by a font size."""
    return chunk_lines([_with_cells_apart(line) for line in lines], size)


def _with_cells_apart(line: Line) -> Line:
    """A line split at narrow gaps too, because only the padding separates a full cell from the next."""

    def starts_cell(before: list[Run], run: Run) -> bool:
        return run.box.x0 - before[-1].box.x1 > TAB_GAP * run.style.size

    return Line(line.page, [part for segment in line.segments for part in cut_segment(segment, starts_cell)])


def _column_for_each_header(body: Sequence[ChunkRow], header: Sequence[ChunkRow]) -> TableColumns | None:
    """The columns, if each has one header. A centred header that is clear of its short cells makes no column."""
    full = [row for row in body if len(row.chunks) > 1]
    middles = [(start + end) / 2 for start, end in stacked_headers(header)]
    for counted in (header, ()):
        columns = find_columns(full, counted)
        if list(map(columns.at, middles)) == list(range(columns.count)):
            return columns
    return None


def _is_one_cell(body: Sequence[ChunkRow], header: Sequence[ChunkRow]) -> bool:
    """Whether some lines are only wrapped text under one header, as on a page that a long comment fills."""
    if any(len(row.chunks) > 1 for row in body) or not any(row.line.text[0].islower() for row in body):
        return False
    return any(all(abs(row.start - start) <= ALIGNED_CHARS for row in body) for start, _ in stacked_headers(header))


def _runs_across(row: ChunkRow, headers: Sequence[Interval]) -> bool:
    """Whether some text of a line is under two headers."""
    return any(sum(start < chunk.end and chunk.start < end for start, end in headers) > 1 for chunk in row.chunks)


def _without_next_heading(body: list[ChunkRow], headers: Sequence[Interval], wording: Wording) -> list[ChunkRow]:
    """The body without the short lines that follow its last row, such as "4. Next steps"."""
    first_column_end = headers[0][1]
    third_column = headers[2][0] - ALIGNED_CHARS
    last_full = max((index for index, row in enumerate(body) if row.chunks[-1].start >= third_column), default=0)
    may_wrap = last_full == 0 or any(len(row.chunks) < len(headers) for row in body[:last_full])
    for index, (above, row) in enumerate(pairwise(body[last_full:]), last_full + 1):
        if row.y - above.y > BLANK_LINE_LINES:
            return body[:index]
        if row.start >= first_column_end or row.line.text[0].islower() or breaks_off(above.chunks[0].text):
            continue
        could_end_first_cell = may_wrap and above.start < first_column_end
        if not could_end_first_cell or wording.is_section_heading(row.line.text):
            return body[:index]
    return body


def _padded_rows(body: Sequence[ChunkRow], has_status: Sequence[bool], *, may_be_cut: bool) -> list[LineRange]:
    """The rows that blank space separates, if each has one line with a status; else none.

    The first needs no status if it may be the end of a row from the page before.
    """
    starts = [index for index, (above, row) in enumerate(pairwise(body), 1) if _has_padding(above.line, row.line)]
    rows = list(pairwise([0, *starts, len(body)]))
    counts = [sum(has_status[start:end]) for start, end in rows]
    if may_be_cut and counts[0] == 0:
        del counts[0]
    return rows if starts and all(count == 1 for count in counts) else []


def _has_padding(above: Line, below: Line) -> bool:
    return below.box.top - above.box.bottom > ROW_PADDING_EMS * below.segments[0].runs[0].style.size
