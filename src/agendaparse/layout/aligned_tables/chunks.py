"""The lines of a page as rows of chunks: text without a wide gap, positioned in characters and lines."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from statistics import fmean

from agendaparse.document import Box, Line, Run, Segment
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.grammar.text_widths import printed_length
from agendaparse.layout.aligned_tables.tolerances import (
    CHAR_WIDTH_EMS,
    CHAR_WIDTH_POINTS,
    LINE_HEIGHT_EMS,
    LINE_HEIGHT_POINTS,
    SAME_ROW_LINES,
    WORD_SPACE_EMS,
)
from agendaparse.layout.lines import text_of
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.columns import Interval, are_amounts, is_number_or_date
from agendaparse.utils.grouping import group_consecutive

_CURRENCY = frozenset("£$€")
_MINUS = "-–−"
_SINGLE_SPACED = regex.compile(r"\S+(?: \S+)*")
_WORD = regex.compile(r"\S+")
_WORD_START = regex.compile(r"(?<= )\S")
_ITEM_NUMBER = regex.compile(r"\(?(?:\d{1,4}|[a-zA-Z]{1,3})(?:\.\d+)*[.)]?|[•●▪–-]")
_YEAR_OR_UNIT = regex.compile(r"(?:19|20)\d\d(?:\s*[-/–]\s*(?:20)?\d\d)?|[£$€]\s*[’']?000s?")
_ENDS_IN_LEADERS_AND_FIGURE = regex.compile(r"\.{4} ?[-(£]*\d[\d,.)]* ?$")
_SPACE_IN_NUMBER = regex.compile(r"(?<=\d) (?=[.,]\d)")  # wide kerning, read as a space
_INDIVISIBLE = regex.compile(
    r"""  \d{1,2}(?:st|nd|rd|th)?\s\p{L}{3,9},?\s(?:19|20)\d\d      # 3 May 2031
        | \p{L}{3,9}\s(?:19|20)\d\d                                 # May 2031
        | (?<![\w.+-])[\w.+-]++@[\w.-]+                             # an email address""",
    regex.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class Chunk:
    """Text on one line with no wide gap in it. `start` and `end` count characters from the left edge of the page."""

    start: float
    end: float
    segment: Segment

    @property
    def text(self) -> str:
        """Its text."""
        return self.segment.text

    @property
    def extent(self) -> Interval:
        """Its start and end."""
        return self.start, self.end

    @property
    def middle(self) -> float:
        """The position of its centre."""
        return (self.start + self.end) / 2

    @property
    def is_numeric(self) -> bool:
        """Whether it is a number or an amount."""
        return is_numeric(self.text)

    @property
    def is_plain_text(self) -> bool:
        """Whether it comes from plain text, where a single space may separate two columns."""
        return is_on_grid(self.segment)

    @property
    def word_starts(self) -> list[float]:
        """Where it could be split: the start of each later word, except within a date or an email address."""
        step = (self.end - self.start) / len(self.text)
        spans = [match.span() for match in _INDIVISIBLE.finditer(self.text)]
        indexes = (match.start() for match in _WORD_START.finditer(self.text))
        return [self.start + n * step for n in indexes if not any(low < n < high for low, high in spans)]

    def overlaps(self, other: Chunk) -> bool:
        """Whether one is partly above the other."""
        return self.start < other.end and other.start < self.end

    def segment_at(self, top: float) -> Segment:
        """A copy of its segment at another height."""
        box = self.segment.box._replace(top=top, bottom=top + self.segment.box.height)
        return Segment(self.text, box, [replace(self.segment.runs[0], box=box, baseline=box.bottom)])

    def split_at_wide_spaces(self) -> list[Segment]:
        """Its text, split between runs that are more than a word space apart."""
        groups = group_consecutive(self.segment.runs, lambda group, run: not _are_apart(group[-1], run))
        return [Segment(text_of(runs), Box.around(run.box for run in runs), runs) for runs in groups]

    def split_into_words(self) -> list[Segment]:
        """Its text, split at each of `word_starts`."""
        words = []
        rest = self
        for start in self.word_starts:
            word, rest = rest.split_at_position(start)
            words.append(word.segment)
        return [*words, rest.segment]

    def split_at_position(self, position: float) -> tuple[Chunk, Chunk]:
        """Split it before the word that starts at a position on the line."""
        return self.split_at_index(round((position - self.start) * len(self.text) / (self.end - self.start)))

    def split_at_index(self, index: int) -> tuple[Chunk, Chunk]:
        """Split it before the word that starts at an index of its text."""
        position = self.start + index * (self.end - self.start) / len(self.text)
        box = self.segment.box
        run = self.segment.runs[0]
        x = box.x0 + box.width * index / len(self.text)
        return (
            Chunk(self.start, position - 1, _segment(run, self.text[:index].rstrip(), box._replace(x1=x))),
            Chunk(position, self.end, _segment(run, self.text[index:], box._replace(x0=x))),
        )

    def words(self) -> list[Chunk]:
        """A chunk for each word."""
        return [self.part(*word.span()) for word in _WORD.finditer(self.text)]

    def part(self, start: int, end: int) -> Chunk:
        """The text between two indexes, placed by the usual widths of its characters."""
        text = self.text
        width = len if self.is_plain_text else printed_length
        low, high = (width(text[:index]) / width(text) for index in (start, end))
        box = self.segment.box
        box = box._replace(x0=box.x0 + low * box.width, x1=box.x0 + high * box.width)
        length = self.end - self.start
        segment = _segment(self.segment.runs[0], text[start:end], box)
        return Chunk(self.start + low * length, self.start + high * length, segment)


def _segment(run: Run, text: str, box: Box) -> Segment:
    return Segment(text, box, [replace(run, text=text, box=box)])


@dataclass(frozen=True)
class ChunkRow:
    """One printed line as chunks. `y` counts lines from the top of the page."""

    y: float
    chunks: list[Chunk]
    line: Line

    @property
    def start(self) -> float:
        """Where the first chunk starts."""
        return self.chunks[0].start

    @property
    def end(self) -> float:
        """Where the last chunk ends."""
        return self.chunks[-1].end

    @property
    def is_plain_text(self) -> bool:
        """Whether it comes from plain text."""
        return self.chunks[0].is_plain_text

    @cached_property
    def numbers(self) -> list[Chunk]:
        """The chunks that may be a table's numbers: not an item's number, nor a header of years and units."""
        chunks = self.chunks[1:] if _ITEM_NUMBER.fullmatch(self.chunks[0].text) else self.chunks
        numbers = [chunk for chunk in chunks if chunk.is_numeric]
        return [] if all(_YEAR_OR_UNIT.fullmatch(chunk.text) for chunk in numbers) else numbers

    def is_level_with(self, below: ChunkRow) -> bool:
        """Whether a slightly lower line is beside this one."""
        if below.y - self.y >= SAME_ROW_LINES:
            return False
        return all(
            chunk.end < other.start or other.end < chunk.start for chunk in self.chunks for other in below.chunks
        )

    def merged(self, other: ChunkRow) -> ChunkRow:
        """Both lines as one row."""
        chunks = sorted((*self.chunks, *other.chunks), key=lambda chunk: chunk.start)
        return ChunkRow(self.y, chunks, Line(self.line.page, [chunk.segment for chunk in chunks]))


def could_have_number(line: Line) -> bool:
    """Whether a line may have a number as a chunk, not counting a paragraph's number. This is quicker than chunking."""
    if is_on_grid(line.segments[0]):
        return True
    texts = [run.text for segment in line.segments for run in segment.runs]
    if len(line.segments) > 1 and _ITEM_NUMBER.fullmatch(line.segments[0].text):
        texts = texts[len(line.segments[0].runs) :]
    if any(_ENDS_IN_LEADERS_AND_FIGURE.search(text) for text in texts if "...." in text):
        return True
    with_digits = (text for text in texts if not text.lstrip()[:1].isalpha() and any(map(str.isdecimal, text)))
    return any(is_numeric(text) or are_amounts(text) for text in with_digits)


def mean_size(lines: Sequence[Line]) -> float:
    """The mean font size of the runs in some lines."""
    return fmean([run.style.size for line in lines for segment in line.segments for run in segment.runs])


def chunk_lines(lines: Sequence[Line], size: float | None = None) -> list[ChunkRow]:
    """The lines of a page as rows of chunks, from top to bottom, measured by a font size or else by their own."""
    if not lines:
        return []
    if is_on_grid(lines[0].segments[0]):
        chunked = ((line, list(_plain_text_chunks(line))) for line in lines)
        return [ChunkRow(round(line.box.top / LINE_HEIGHT_POINTS), chunks, line) for line, chunks in chunked if chunks]
    size = size or mean_size(lines)
    rows: list[ChunkRow] = []
    for line in lines:
        if chunks := _attach_currency_signs(_pdf_chunks(line, CHAR_WIDTH_EMS * size)):
            row = ChunkRow(line.segments[0].runs[0].baseline / (LINE_HEIGHT_EMS * size), chunks, line)
            rows.append(rows.pop().merged(row) if rows and rows[-1].is_level_with(row) else row)
    return rows


def _pdf_chunks(line: Line, char_width: float) -> Iterator[Chunk]:
    """The segments of a line, split further beside numbers and after dates, whose columns can be very close."""
    for segment in line.segments:
        runs = segment.runs
        cuts = [n for n, (left, right) in enumerate(pairwise(runs), 1) if _are_two_cells(left, right)]
        for low, high in pairwise([0, *cuts, len(runs)]):
            if text := _SPACE_IN_NUMBER.sub("", text_of(runs[low:high]) if cuts else segment.text):
                box = Box.around(run.box for run in runs[low:high]) if cuts else segment.box
                yield Chunk(box.x0 / char_width, box.x1 / char_width, Segment(text, box, runs[low:high]))


def _are_apart(left: Run, right: Run) -> bool:
    return right.box.x0 - left.box.x1 > WORD_SPACE_EMS * right.style.size


def _are_two_cells(left: Run, right: Run) -> bool:
    has_gap = _are_apart(left, right) or right.text.strip() in _CURRENCY
    return has_gap and (is_number_or_date(left.text) or is_numeric(right.text))


def _attach_currency_signs(chunks: Iterable[Chunk]) -> list[Chunk]:
    """Join each amount with its sign, which accounting formats print at the left edge of the column."""
    joined: list[Chunk] = []
    for chunk in chunks:
        if joined and joined[-1].text[-1] in _CURRENCY and chunk.is_numeric:
            sign = joined.pop()
            if words_end := len(sign.text[:-1].rstrip(_MINUS)):
                words, sign = sign.split_at_index(words_end)
                joined.append(words)
            runs = [*sign.segment.runs, *chunk.segment.runs]
            box = Box.around((sign.segment.box, chunk.segment.box))
            chunk = Chunk(sign.start, chunk.end, Segment(f"{sign.text} {chunk.text}", box, runs))
        joined.append(chunk)
    return joined


def _plain_text_chunks(line: Line) -> Iterator[Chunk]:
    """The parts of a line between double spaces. Each box is as wide as its text would be in a proportional font."""
    for run in line.runs:
        for match in _SINGLE_SPACED.finditer(run.text):
            text = match.group()
            x0 = run.box.x0 + match.start() * CHAR_WIDTH_POINTS
            box = Box(x0, run.box.top, x0 + printed_length(text) * CHAR_WIDTH_POINTS, run.box.bottom)
            yield Chunk(x0 / CHAR_WIDTH_POINTS, x0 / CHAR_WIDTH_POINTS + len(text), _segment(run, text, box))
