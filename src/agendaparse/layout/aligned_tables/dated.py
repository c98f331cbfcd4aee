"""Aligned tables with a date above each column, such as a work plan.

Such a header is strong evidence, so two columns are enough. Each column is a list of its own, and the table has no rows
to find: its body is one row, with a paragraph for each entry.
"""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Box, Cell, Line, Table
from agendaparse.grammar.line_breaks import continues_title
from agendaparse.grammar.sentences import ends_clause
from agendaparse.layout.aligned_tables.chunks import Chunk, ChunkRow, mean_size
from agendaparse.layout.aligned_tables.rated import rows_of_cells
from agendaparse.layout.aligned_tables.tolerances import (
    LINE_HEIGHT_EMS,
    MAX_RATED_ROW_STEP_LINES,
    OUTDENT_CHARS,
    SAME_STEP_LINES,
    WRAPPED_LINES,
)
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.labels import split_label
from agendaparse.layout.margins import next_word_fitted
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.wording import Wording
from agendaparse.utils.grouping import group_consecutive

MAX_COLUMNS = 20
CELL_PADDING_EMS = 1.0  # on both sides of a cell together


def find_dated_tables(lines: Sequence[Line], wording: Wording) -> list[FoundTable]:
    """The tables among the lines of a PDF page that names a plan."""
    if all(len(line.segments) == 1 for line in lines) or is_on_grid(lines[0].segments[0]):
        return []
    if not wording.mentions_plan("\n".join([line.text for line in lines])):
        return []
    rows = rows_of_cells(lines, mean_size(lines))
    starts = [index for index, row in enumerate(rows) if _is_header(row, wording)]
    found = []
    for start, end in pairwise([*starts, len(rows)]):
        if body := _body(rows[start], rows[start + 1 : end]):
            found.append(_table(rows[start], body))
    return found


def _is_header(row: ChunkRow, wording: Wording) -> bool:
    """Whether a line is dates. If typed spaces separate them, the cells need not be under them."""
    if len(row.chunks) > MAX_COLUMNS or any(run.typed_spaces for run in row.line.runs):
        return False
    return wording.heads_dated_columns([chunk.text for chunk in row.chunks])


def _column_of(chunk: Chunk, header: ChunkRow) -> int | None:
    """The only date that a chunk is under, or else the nearest. None if it runs across the columns."""
    if sum(map(chunk.overlaps, header.chunks)) > 1:
        return None
    distances = [max(date.start - chunk.end, chunk.start - date.end) for date in header.chunks]
    return distances.index(min(distances))


def _body(header: ChunkRow, below: Sequence[ChunkRow]) -> list[ChunkRow]:
    """The lines up to a large gap or other text; none if the table has figures, or a column without a date."""
    body: list[ChunkRow] = []
    widest_step = 0.0
    for index, (above, row) in enumerate(pairwise([header, *below])):
        step = row.y - above.y
        is_apart = step > widest_step + SAME_STEP_LINES
        columns = [_column_of(chunk, header) for chunk in row.chunks if any(map(str.isalpha, chunk.text))]
        if step > MAX_RATED_ROW_STEP_LINES:
            break
        if None in columns:  # a note under the table, or else two of its cells that touch
            return [] if any(len(other.chunks) > 1 for other in below[index : index + 2]) and not is_apart else body
        if body and len(columns) == 1 and _follows_table(row, header, body[0], is_apart=is_apart):
            break
        if len({*columns}) < len(columns) or sum(map(_is_figure, row.chunks)) > 1:
            return []
        widest_step = max(widest_step, step)
        body.append(row)
    return body


def _is_figure(chunk: Chunk) -> bool:
    return chunk.is_numeric and chunk.text[-1].isdecimal()


def _follows_table(row: ChunkRow, header: ChunkRow, first: ChunkRow, *, is_apart: bool) -> bool:
    """Whether a lone text is a heading or a note. `is_apart` says that no line of the table has so much space above."""
    style = row.chunks[-1].segment.runs[0].style
    usual = first.chunks[-1].segment.runs[0].style
    if (style.size, style.bold) != (usual.size, usual.bold):
        return True
    is_note = ends_clause(row.line.text) or (": " in row.line.text and row.start < header.chunks[0].end)
    return is_apart and (is_note or row.start < min(header.start, first.start) - OUTDENT_CHARS)


def _table(header: ChunkRow, body: Sequence[ChunkRow]) -> FoundTable:
    page = header.line.page
    pitch = min(right.segment.box.x0 - left.segment.box.x0 for left, right in pairwise(header.chunks))
    columns = [_lines_of_column(column, header, body) for column in range(len(header.chunks))]
    cells = [
        Cell(0, column, [make_block([Line(page, [date.segment])])], header=True, page=page, box=date.segment.box)
        for column, date in enumerate(header.chunks)
    ]
    leading = _leading(columns)
    for column, lines in enumerate(columns):
        box = Box.around(line.box for line in lines) if lines else None
        cells.append(Cell(1, column, _entries(lines, pitch, leading), page=page, box=box))
    printed = [row.line for row in (header, *body)]
    table = Table(cells, "source", True, (page,), Box.around(line.box for line in printed))
    table.note(find_dated_tables, "found by the dates above its columns")
    return FoundTable(table, [run for line in printed for run in line.runs])


def _lines_of_column(column: int, header: ChunkRow, body: Sequence[ChunkRow]) -> list[Line]:
    parts = ([chunk.segment for chunk in row.chunks if (_column_of(chunk, header) or 0) == column] for row in body)
    return [Line(header.line.page, segments) for segments in parts if segments]


def _leading(columns: Sequence[Sequence[Line]]) -> float:
    """The longest step to the next line of an entry, in lines. A title that clearly wraps shows it."""
    pairs = (pair for lines in columns for pair in pairwise(lines))
    steps = (_step(above, line) + SAME_STEP_LINES for above, line in pairs if continues_title(above.text, line.text))
    return min(steps, default=WRAPPED_LINES)


def _step(above: Line, line: Line) -> float:
    return (line.box.top - above.box.top) / (LINE_HEIGHT_EMS * mean_size([line]))


def _entries(lines: Sequence[Line], width: float, leading: float) -> list[Block]:
    """The paragraphs of a column that is `width` points wide. A line wraps if it has no room for the next word."""

    def is_wrapped(entry: list[Line], line: Line) -> bool:
        above = entry[-1]
        if split_label(line.text)[0] is not None:
            return False
        if continues_title(above.text, line.text):
            return True
        if _step(above, line) > leading or above.text.endswith(")"):
            return False
        return not next_word_fitted(above, line, above.box.x0 + width - CELL_PADDING_EMS * mean_size([line]))

    return [make_block(entry) for entry in group_consecutive(lines, is_wrapped)]
