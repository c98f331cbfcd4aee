"""Restore the lines of a text file that a program wrapped at the margin and drew one by one."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, chain, pairwise
from statistics import median
from typing import NamedTuple

from agendaparse.document import Line, Run
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.paragraph_starts import starts_paragraph
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.text import join_lines
from agendaparse.layout.lines import cut_segment
from agendaparse.layout.typed_tables import spaced_text
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_consecutive

FULL_LINE = 0.97  # share of the longest line that a line and the next word exceed, if the printer wrapped it
NEARLY_FULL_LINE = 0.85  # the same, in the middle of a sentence
MIN_WRAPPED_WIDTH = 0.4  # share of the page's width
EMPTY_LINE = 1.2  # times the least distance between lines
MIN_CELL_GAP = 0.9  # times the type size
MAX_ROW_BARS = 40
HARD_BREAK = "  "  # at the end of a line of Markdown

_BLOCK_START = regex.compile(r"#+ |[-*] |\d{1,3}\. |--")  # "## Agenda", "- Fees", "3. Fees", "---"
_BAR = regex.compile(r" ?\| ?")
_PIPE_RULE = regex.compile(r"\| ?:?-++:? ?\|")  # "|---|" below the header of a Markdown table
_REST_OF_CELL = regex.compile(
    r"""\p{Ll}{2}            # "and dunes | Green"
      | [^|<]*+ </           # "Dunes</b> | Green"
      | [^|()]{5,}+ \)       # "Salt Marsh) | Green"
    """,
    regex.VERBOSE,
)


class TypedLine(NamedTuple):
    """A line of Markdown, and the number of printed lines that it takes. An empty line takes none."""

    text: str
    printed_lines: int


class _Printer:
    """The measures with which some lines were printed."""

    def __init__(self, lines: Sequence[Line], page_width: float) -> None:
        baselines = list(map(_baseline, lines))
        self._pitch = min((below - above for above, below in pairwise(baselines) if below > above), default=0.0)
        self._page_depth = max(baselines) - min(baselines) + self._pitch
        self._left = min(line.box.x0 for line in lines)
        self._width = max(line.box.x1 for line in lines) - self._left
        self._chars = max(len(spaced_text(line)) for line in lines)
        self._min_wrapped = MIN_WRAPPED_WIDTH * page_width
        self._size = median(map(_size, lines))
        self._is_all_bold = all(line.bold for line in lines)

    def is_next(self, above: Sequence[Line], line: Line) -> bool:
        """Whether no empty line is above a line, on its page or at the foot of the one before."""
        drop = _baseline(line) - _baseline(above[-1]) + self._page_depth * (line.page - above[-1].page)
        size = min(_size(above[-1]), _size(line))  # the lines of a large heading are further apart
        return drop * self._size < EMPTY_LINE * self._pitch * size

    def is_next_on_page(self, above: Sequence[Line], line: Line) -> bool:
        """Whether a line is directly below the last one, with no page break between them."""
        return line.page == above[-1].page and self.is_next(above, line)

    def prose(self, paragraph: Sequence[Line]) -> Iterator[TypedLine]:
        """The lines of a paragraph. Bold type that replaced their markup becomes markup again: "**Agenda**"."""
        for wrapped in group_consecutive(paragraph, self.is_wrapped):
            line = _typed_line(wrapped)
            if all(above.bold for above in wrapped) and not self._is_all_bold and not line.text.startswith(("#", "*")):
                line = line._replace(text=f"**{line.text.strip()}**{HARD_BREAK}")
            yield line

    def is_wrapped(self, above: Sequence[Line], line: Line) -> bool:
        """Whether a line's first word did not fit on the line above. A program may count points or characters."""
        last = above[-1]
        word = len(line.text.partition(" ")[0]) + 1
        width = last.box.x1 - self._left + word * _char_width(line)
        if width < self._min_wrapped or _BLOCK_START.match(line.text):
            return False
        share = FULL_LINE if ends_clause(last.text) else NEARLY_FULL_LINE
        return width > share * self._width or len(spaced_text(last)) + word > share * self._chars


def unwrap(lines: Sequence[Line], page_width: float) -> Iterator[TypedLine]:
    """The lines of the text, with tabs between the cells of a table that had them."""
    if not lines:
        return
    printer = _Printer(lines, page_width)
    paragraphs = list(group_consecutive(lines, printer.is_next))
    if _has_paragraphs_for_rows(paragraphs, printer):
        yield from _unwrap_paragraphs(lines, printer)
        return
    has_bars_for_tabs = _has_bars_for_tabs(paragraphs)
    bars_in_row = None
    for paragraph in paragraphs:
        checkpoint()
        typed = list(group_consecutive(paragraph, printer.is_wrapped))
        if _bars(paragraph):
            bars_in_row = _bars_in_row(typed, bars_in_row)
            yield from (_typed_line(row, has_bars_for_tabs) for row in _rows(typed, bars_in_row))
        elif rows := _spaced_rows([[line] for line in paragraph]) or _spaced_rows(typed):
            yield from rows
        else:
            yield from printer.prose(paragraph)
        yield TypedLine("", 0)


def _has_paragraphs_for_rows(paragraphs: Sequence[Sequence[Line]], printer: _Printer) -> bool:
    """Whether the printer put space between rows, so that most bars are in one wrapped line, next to a like one."""
    tables = (rows for rows in group_consecutive(paragraphs, _is_next_row) if len(rows) > 1)
    rows = (row for row in chain.from_iterable(tables) if len(list(group_consecutive(row, printer.is_wrapped))) == 1)
    return 2 * sum(map(_bars, rows)) > sum(map(_bars, paragraphs))


def _is_next_row(rows: Sequence[Sequence[Line]], paragraph: Sequence[Line]) -> bool:
    return _bars(rows[-1]) == _bars(paragraph) > 0


def _unwrap_paragraphs(lines: Sequence[Line], printer: _Printer) -> Iterator[TypedLine]:
    """The lines of a text that were each set as a paragraph. Those with equally many bars are the rows of a table."""
    blocks = list(group_consecutive(_whole_paragraphs(lines, printer), _is_next_row))
    has_bars_for_tabs = _has_bars_for_tabs([list(chain.from_iterable(block)) for block in blocks])
    for block in blocks:
        checkpoint()
        if _bars(block[0]):
            yield from (_typed_line(row, has_bars_for_tabs) for row in block)
        else:
            yield from printer.prose(block[0])
        yield TypedLine("", 0)


def _whole_paragraphs(lines: Sequence[Line], printer: _Printer) -> list[list[Line]]:
    """Join the paragraphs that a page break cut. The space between two is not printed there."""
    parts = list(group_consecutive(lines, printer.is_next_on_page))
    paragraphs = [list(parts[0])]
    in_row_before = 0
    in_row = _bars(parts[0])
    for above, below in pairwise(parts):
        may_be_cut = above[-1].page != below[0].page and printer.is_wrapped(above, below[0])
        if may_be_cut and _is_rest(above, below, missing_bars=in_row_before - in_row):
            paragraphs[-1] += below
            in_row += _bars(below)
        else:
            paragraphs.append(list(below))
            in_row_before = in_row
            in_row = _bars(below)
    return paragraphs


def _is_rest(above: Sequence[Line], below: Sequence[Line], *, missing_bars: int) -> bool:
    """Whether the top of a page has just the bars that the last row lacks, or words that start no paragraph."""
    if bars := _bars(below):
        return bars == missing_bars
    return not starts_paragraph([line.text for line in above], [line.text for line in below])


def _typed_line(wrapped: Sequence[Line], has_bars_for_tabs: bool = False) -> TypedLine:
    """One line. Its gaps are kept only if it did not wrap, because a gap at a line end is lost and shifts the cells."""
    text = spaced_text(wrapped[0]) if len(wrapped) == 1 else join_lines([line.text for line in wrapped])
    if "|" not in text:
        text += HARD_BREAK
    elif has_bars_for_tabs:
        text = _BAR.sub("\t", text)
    return TypedLine(text, len(wrapped))


def _spaced_rows(typed: Sequence[Sequence[Line]]) -> list[TypedLine]:
    """The rows of a table with gaps between its cells; none unless all have equally many, so that none was lost."""
    rows = [TypedLine(" ".join(map(_with_tabs, wrapped)), len(wrapped)) for wrapped in typed]
    counts = {row.text.count("\t") for row in rows}
    return rows if len(rows) > 1 and len(counts) == 1 and 0 not in counts else []


def _with_tabs(line: Line) -> str:
    def is_gap(cell: Sequence[Run], right: Run) -> bool:
        return right.box.x0 - cell[-1].box.x1 > MIN_CELL_GAP * right.style.size

    return "\t".join(cell.text for segment in line.segments for cell in cut_segment(segment, is_gap))


def _has_bars_for_tabs(paragraphs: Sequence[Sequence[Line]]) -> bool:
    """Whether most tables are like "Ref | Action", and lack the rule that Markdown's own tables have."""
    tables = [lines for lines in paragraphs if sum("|" in line.text for line in lines) > 1]
    ruled = [lines for lines in tables if any(_PIPE_RULE.match(line.text) for line in lines)]
    return len(tables) > 2 * len(ruled)


def _rows(typed: list[list[Line]], each: int | None) -> list[list[Line]]:
    """Correct the line ends of a table, given the number of bars in each row."""
    if each is None:
        return typed
    rows: list[list[Line]] = []
    missing = 0  # bars of the last row
    for wrapped in typed:
        for line in wrapped:
            is_complete = missing == 0 or (missing == each and line is wrapped[0])  # the latter is no row
            if is_complete and line is wrapped[0]:
                rows.append([])
                missing = each
            elif is_complete and _bars([line]):
                start = _start_of_first_cell([*rows[-1], line])
                rows[-1:] = rows[-1][:start], rows[-1][start:]
                missing = each
            rows[-1].append(line)
            missing -= _bars([line])
    return rows


def _bars_in_row(typed: Sequence[Sequence[Line]], in_table_before: int | None) -> int | None:
    """The number of bars with which each row ends at a line end, and most short lines end a row."""
    lines = [line for wrapped in typed for line in wrapped]
    is_first_cut = len(lines) > 1 and _REST_OF_CELL.match(lines[1].text)
    in_first_row = None if is_first_cut else _bars(lines[:1])
    line_ends = set(accumulate(_bars([line]) for line in lines))
    short_ends = set(accumulate(map(_bars, typed)))
    total = max(line_ends)
    counts = (count for count in range(1, MAX_ROW_BARS) if total % count == 0)
    fitting = (count for count in counts if line_ends.issuperset(range(count, total, count)))

    def rank(count: int) -> tuple[int, bool, bool, int]:
        explained = sum(end % count == 0 for end in short_ends)
        return explained, count == in_first_row, count == in_table_before, count

    return max(fitting, key=rank, default=None)


def _start_of_first_cell(lines: Sequence[Line]) -> int:
    """The index at which a row starts, if its first bar is on the last of some lines."""
    start = len(lines) - 1
    while _REST_OF_CELL.match(lines[start].text) and "|" not in lines[start - 1].text:
        start -= 1
    return start


def _bars(lines: Sequence[Line]) -> int:
    return sum(line.text.count("|") for line in lines)


def _baseline(line: Line) -> float:
    return next(line.runs).baseline


def _size(line: Line) -> float:
    return next(line.runs).style.size


def _char_width(line: Line) -> float:
    return line.box.width / max(len(line.text), 1)
