"""Make tables of the lines or paragraphs in which `Wording.find_typed_tables` finds rows."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain, groupby, pairwise
from math import floor

from agendaparse.document import Block, Box, Cell, Item, Line, Run, Segment, Table
from agendaparse.document.source_lines import source_lines_of
from agendaparse.grammar.tables.typed_rows import LISTED, TypedTable, align_characters, is_group_heading
from agendaparse.grammar.text import normalise
from agendaparse.grammar.text_widths import printed_length
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import TAB_GAP, WORD_GAP, cut_segment, lines_of, text_of
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.cells import FoundTable
from agendaparse.layout.tolerances import SAME_SIZE_PT
from agendaparse.layout.wording import Wording

ALIGNED_PT = 3.0  # how far a cell may start from the left edge of its header
INDENT_PT = 5.0  # for which the text of a line gets one space
MAX_INDENT_CHARS = 200
MAX_WRAP_GAP = 1.0  # line heights between two lines of one cell

_FOUND_BY_WORDS = "typed as lines, in which grammar/tables/typed.py found statuses or dates"


class TypedTableFinder:
    """Finds the typed tables of each page in turn. One that ends a page may continue without its header."""

    def __init__(self, wording: Wording) -> None:
        """Start before the first page."""
        self._wording = wording
        self._open_header: Line | None = None

    def find(self, lines: Sequence[Line]) -> list[FoundTable]:
        """The tables among the lines of the next page. The reader of plain text has already taken its own."""
        header = self._open_header
        self._open_header = None
        if not lines or is_on_grid(lines[0].segments[0]):
            return []
        lines = [header, *lines] if header else lines
        if not _may_have_table([line.text for line in lines], self._wording):
            return []
        found = []
        for typed in _find(lines, self._wording):
            if typed.has_header and typed.lines.stop == len(lines):
                self._open_header = lines[min(typed.rows[0])]
            own = [lines[index] for index in typed.lines if lines[index] is not header]
            found.append(FoundTable(_table_of_lines(typed, lines), [run for line in own for run in line.runs]))
        return found


def _may_have_table(lines: Sequence[str], wording: Wording) -> bool:
    text = "\n".join(lines)
    return wording.mentions_status(text) or wording.mentions_plan(text)


def without_spaced_tables(lines: Sequence[Line], wording: Wording) -> list[Line]:
    """The lines outside tables that were typed with spaces, whose cells need not be under their headers."""
    tables = (typed for typed in _find(lines, wording) if _has_typed_spaces(lines[min(typed.rows[0])]))
    taken = {index for typed in tables for index in typed.lines}
    return [line for index, line in enumerate(lines) if index not in taken]


def _has_typed_spaces(line: Line) -> bool:
    return any(run.typed_spaces for segment in line.segments for run in segment.runs)


def with_typed_tables(items: Sequence[Item], wording: Wording) -> list[Item]:
    """The items of a source that marks its paragraphs, with a table in place of those that are its rows."""
    found: list[Item] = []
    for _, group in groupby(items, lambda item: isinstance(item, Block) and item.first_page):
        run = list(group)
        blocks = [item for item in run if isinstance(item, Block)]
        for span, table in sorted(_tables_in_blocks(blocks, wording), key=lambda found: -found[0].start):
            run[span.start : span.stop] = [table]
        found += run
    return found


def _tables_in_blocks(blocks: Sequence[Block], wording: Wording) -> Iterator[tuple[range, Table]]:
    """Each table that consists of whole blocks, with the indices of those blocks."""
    if not _may_have_table([block.text for block in blocks], wording):
        return
    if all(block.lines for block in blocks):
        yield from _tables_in_printed_lines(blocks, wording)
    else:
        for typed in wording.find_typed_tables([block.full_text for block in blocks], None):
            yield typed.lines, _table_of_blocks(typed, blocks)


def _tables_in_printed_lines(blocks: Sequence[Block], wording: Wording) -> Iterator[tuple[range, Table]]:
    """The same for the blocks of a tagged PDF, where one paragraph may hold several rows."""
    page = blocks[0].lines[0].page
    runs = [[run for line in block.lines for run in line.runs] for block in blocks]
    printed = [line for block in blocks for line in block.lines if line.page == page]
    lines = lines_of((run for line in printed for run in line.runs), page)  # a tab may have split one between blocks
    for typed in _find(lines, wording):
        used = {id(run) for index in typed.lines for run in lines[index].runs}
        touched = [index for index, own in enumerate(runs) if any(id(run) in used for run in own)]
        span = range(touched[0], touched[-1] + 1)
        if all(id(run) in used for index in span for run in runs[index]):
            yield span, _table_of_lines(typed, lines)


def _find(lines: Sequence[Line], wording: Wording) -> list[TypedTable]:
    texts = [_typed_text(line) for line in lines]
    is_spaced = list(map(_has_typed_spaces, lines))
    for above, below in pairwise(range(len(lines))):
        if is_spaced[above] != is_spaced[below] and _are_apart(lines[above], lines[below]):
            outer = below if is_spaced[above] else above
            texts[outer] = texts[outer].lstrip()  # with its indent, a centred title would look like a wrapped cell
    return wording.find_typed_tables(texts, partial(_align, lines))


def _are_apart(above: Line, below: Line) -> bool:
    """Whether a gap or a change of size shows that two lines are not of one row."""
    has_gap = below.box.top - above.box.bottom > MAX_WRAP_GAP * below.box.height
    return has_gap or abs(above.box.height - below.box.height) > SAME_SIZE_PT


def _typed_text(line: Line) -> str:
    """A line as plain text, with spaces for its indent and its gaps."""
    indent = " " * min(floor(line.segments[0].box.x0 / INDENT_PT), MAX_INDENT_CHARS)
    return indent + "  ".join(map(_with_gaps, line.segments))


def _with_gaps(segment: Segment) -> str:
    """The text of a segment, with two spaces where several were typed or a tab left a narrow gap."""
    if len(segment.runs) == 1 and "  " not in segment.runs[0].text:  # nearly always
        return segment.text
    text = segment.runs[0].text
    for last, run in pairwise(segment.runs):
        gap = (run.box.x0 - last.box.x1) / (run.style.size or 1)
        if gap > TAB_GAP or run.typed_spaces:
            text += "  "
        elif gap > WORD_GAP and not (text.endswith(" ") or run.text.startswith(" ")):
            text += " "
        text += run.text
    return text.strip() if text.split() == segment.text.split() else segment.text


def _align(lines: Sequence[Line], header: int, index: int) -> list[str]:
    """An `Aligner` for printed lines. Cells that were padded with spaces are in line only in a fixed-width font."""
    line = lines[index]
    if len(line.segments) == 1 and line.box.top - lines[index - 1].box.bottom > MAX_WRAP_GAP * line.box.height:
        return []
    if _has_typed_spaces(lines[header]) and _has_typed_spaces(line):
        cells = align_characters([spaced_text(lines[header]), spaced_text(line)], 0, 1)
        if cells:
            return cells
    return _align_edges(lines[header], line)


def spaced_text(line: Line) -> str:
    """A line with the spaces that were typed in it, and two for any other gap."""
    first, *others = _cut_at_typed_spaces(line).segments
    indent = " " * first.runs[0].typed_spaces
    return indent + first.text + "".join(" " * (cell.runs[0].typed_spaces or 2) + cell.text for cell in others)


def _cut_at_typed_spaces(line: Line) -> Line:
    cells = (cut_segment(segment, lambda _, run: run.typed_spaces > 0) for segment in line.segments)
    return Line(line.page, list(chain.from_iterable(cells)))


def _align_edges(header: Line, line: Line) -> list[str]:
    """The text under each header, if every cell starts at the left edge of one; else empty."""
    edges = [segment.box.x0 - ALIGNED_PT for segment in header.segments]
    columns: list[list[Run]] = [[] for _ in edges]
    for run in line.runs:
        column = bisect_right(edges, run.box.x0) - 1
        is_at_edge = run.box.x0 - edges[column] <= 2 * ALIGNED_PT
        if column < 0 or not (is_at_edge or columns[column]):
            return []
        if bisect_right(edges, run.box.x1 - ALIGNED_PT) - 1 > column:
            return []
        columns[column].append(run)
    return [text_of(runs) for runs in columns]


def _table_of_lines(typed: TypedTable, lines: Sequence[Line]) -> Table:
    """The table, without a header that is on an earlier page."""
    page = lines[typed.lines[-1]].page
    rows = [row for row in typed.rows if lines[min(row)].page == page]
    header = typed.rows[0] if typed.has_header else None
    width = typed.width
    cells = []
    for number, row in enumerate(rows):
        split = [_split_line(_cut_at_typed_spaces(lines[index]), texts) for index, texts in row.items()]
        colspan = width if is_group_heading(row) else 1
        for column in range(0, width, colspan):
            own = [parts[column] for parts in split if column in parts]
            box = Box.around([line.box for line in own]) if own else None
            blocks = [make_block(own)] if own else []
            cells.append(Cell(number, column, blocks, colspan=colspan, header=row is header, page=page, box=box))
    box = Box.around([lines[index].box for row in rows for index in row])
    table = Table(cells, "aligned" if typed.has_header else LISTED, ruled=False, pages=(page,), box=box)
    return table.note(_table_of_lines, _FOUND_BY_WORDS)


def _split_line(line: Line, texts: Sequence[str]) -> dict[int, Line]:
    """The part of a line that each cell's text is, by column."""
    parts = {}
    end = 0
    for column, text in enumerate(map(normalise, texts)):
        if text:
            start = max(line.text.find(text, end), end)
            end = start + len(text)
            parts[column] = Line(line.page, [_segment_at(line, start, text)])
    return parts


def _segment_at(line: Line, start: int, text: str) -> Segment:
    """The segment for the text at an index of a line's. Inside a longer segment, its box is an estimate."""
    for segment in line.segments:
        if start < len(segment.text):
            break
        start -= len(segment.text) + 1
    if segment.text == text:
        return segment
    scale = segment.box.width / max(printed_length(segment.text), 1)
    left = segment.box.x0 + scale * printed_length(segment.text[:start])
    box = segment.box._replace(x0=left, x1=left + scale * printed_length(text))
    run = next((run for run in segment.runs if run.box.x1 > box.mid_x), segment.runs[-1])
    return Segment(text, box, [replace(run, text=text, box=box)])


def _table_of_blocks(typed: TypedTable, blocks: Sequence[Block]) -> Table:
    width = typed.width
    cells = []
    for number, (row, texts) in enumerate(zip(typed.rows, typed.texts, strict=True)):
        block = replace(blocks[min(row)], source_lines=source_lines_of(blocks[index] for index in row))
        is_header = typed.has_header and number == 0
        colspan = width if is_group_heading(row) else 1
        for column, text in enumerate(texts):
            own = [block.excerpt(text)] if text else []
            cells.append(Cell(number, column, own, colspan=colspan, header=is_header, page=block.first_page))
    table = Table(cells, "source" if typed.has_header else LISTED, ruled=False, pages=blocks[typed.lines.start].pages)
    return table.note(_table_of_blocks, _FOUND_BY_WORDS)
