"""Group the lines of an aligned table into rows, by dynamic programming.

A good row fills its columns, has its cells all at its top or all centred, has one status, number or reference, and does
not start or end in the middle of a sentence.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise, product
from math import inf

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.aligned_tables.tolerances import BLANK_LINE_LINES
from agendaparse.layout.bottom_aligned import padded_rows
from agendaparse.runtime.deadline import checkpoint

MAX_ROW_LINES = 70
MIN_REFERENCES = 4  # in the first column of a table in which every row should have one
ONE_LINE_SHARE = 0.8  # of the lines fill the first column and another, in a table with a row for each line
COLUMN_SHARE = 0.6  # of the lines in a column of statuses, dates or numbers
LOOK_BACK = 3  # lines searched for the text that a cell may continue

# The score of a row
FULL_ROW_GAIN = 2.0  # if it fills every column
BLANK_LINE_GAIN = 0.35  # if a blank line is above it
ONE_LINE_GAIN = 0.6  # if it starts with a full line, in a table with a row for each line
ROW_COST = 1.3
MISALIGNED_COST = 0.35  # for each line by which a cell is out of place
MAX_MISALIGNED_COST = 1.2  # for one cell
CUT_COST = 1.4  # if it starts or ends within a sentence, or lacks its reference
REPEAT_COST = 2.0  # for each further status, number or reference
MISSING_COST = 0.5  # for each missing status or date
MIN_COLUMN_WEIGHT = 0.15  # of a column that is nearly always empty
MIN_IMPROVEMENT = 0.01  # by which centred cells must score better than cells at the top

_CONTINUATION = regex.compile(r"[\p{Ll}&(),;]")
_DATE_START = regex.compile(
    r"""\p{L}+day ,? (?: \ \d{1,2} (?:st|nd|rd|th)? (?:\ \p{L}+)? )?  # "Monday,", "Monday 3rd March"
      | \d{1,2} (?:st|nd|rd|th)? \ \p{L}+                             # "3 March"
    """,
    regex.VERBOSE,
)
_PART_OF_DATE = regex.compile(r"\p{L}+day \d\d?|\p{Lu}\p{Ll}+ 20\d\d|[\d.]+ ?[ap]m")
_REFERENCE = regex.compile(
    r"""  (?=.*\d)[\p{Lu}\d][\p{L}\d./ -]{0,11}     # KPI 4a
        | (?:\(?[a-z]\)|[a-z]\.)\s.*                # (b) Roads
        | \d{1,2}[.)]\s.*                           # 2. Roads""",
    regex.VERBOSE,
)

LineRange = tuple[int, int]
"""The index of a row's first line, and of the line after its last."""


@dataclass(frozen=True, slots=True)
class TextLine:
    """A line of a table: its distance from the top in lines, and its text in each column."""

    y: float
    cells: tuple[str, ...]


@dataclass(slots=True)
class _RowCandidate:
    """A possible row, built up line by line.

    Attributes:
        spans: The first and last `y` of each filled column.
        repeats: How many further values there are in columns that should have one.
        references: How many lines start with a reference.
        unfinished: The columns whose last line ends within a sentence.
    """

    spans: dict[int, tuple[float, float]] = field(default_factory=dict)
    repeats: int = 0
    references: int = 0
    unfinished: set[int] = field(default_factory=set)

    def add(self, line: TextLine, single_valued: frozenset[int]) -> None:
        for column, text in enumerate(line.cells):
            if text:
                if column in single_valued and column in self.spans:
                    self.repeats += 1
                if column == 0 and _is_reference(text):
                    self.references += 1
                self.spans[column] = self.spans.get(column, (line.y, 0))[0], line.y
                (self.unfinished.add if breaks_off(text) else self.unfinished.discard)(column)


class _RowScorer:
    """Scores possible rows against what is usual in the whole table."""

    def __init__(self, lines: Sequence[TextLine], is_status: Callable[[str], bool], may_be_cut: bool) -> None:
        self._lines = lines
        self._single_valued = _columns_of(lines, lambda text: len(text) == 1 or is_numeric(text) or is_status(text))
        self._required = _columns_of(lines, lambda text: is_status(text) or starts_with_date(text))
        self._weights = _column_weights(lines)
        references = sum(_is_reference(line.cells[0]) for line in lines)
        self._numbered = references >= MIN_REFERENCES
        self._may_be_cut = may_be_cut and bool(references or self._required)  # the end of a row lacks these
        self._full = [bool(line.cells[0]) and any(line.cells[1:]) for line in lines]
        self._one_line_gain = ONE_LINE_GAIN if sum(self._full) >= ONE_LINE_SHARE * len(lines) else 0.0

    def best_rows(self, centred: tuple[bool, bool]) -> tuple[float, list[LineRange]]:
        """The best score and its rows, given whether the first column and the others are centred vertically."""
        lines = self._lines
        count = len(self._lines)
        best = [0.0] + [-inf] * count  # the score of the lines before each index
        row_start = [0] * (count + 1)
        for start in range(count):
            checkpoint()
            before = best[start] + _boundary_score(lines, start)
            if self._full[start]:
                before += self._one_line_gain
            row = _RowCandidate()
            for end in range(start + 1, min(start + MAX_ROW_LINES, count) + 1):
                row.add(lines[end - 1], self._single_valued)
                score = before + self._shape_score(row, lines[start].y, lines[end - 1].y, centred)
                if self._numbered and not row.references:
                    score -= CUT_COST
                missing = len(self._required - row.spans.keys())
                cut_cost = CUT_COST if row.unfinished and end < count else 0.0
                score -= MISSING_COST * missing + cut_cost
                if start == 0 and self._is_overflow(row):
                    score = -cut_cost
                if score > best[end]:
                    best[end] = score
                    row_start[end] = start
        return best[count], _trace_back(row_start)

    def _is_overflow(self, row: _RowCandidate) -> bool:
        """Whether the first lines only finish a sentence from the page before, and so need not make a full row."""
        if not self._may_be_cut or row.references or not self._required.isdisjoint(row.spans):
            return False
        return "".join(self._lines[0].cells)[:1].islower()

    def _shape_score(self, row: _RowCandidate, top: float, bottom: float, centred: tuple[bool, bool]) -> float:
        is_first_centred, are_others_centred = centred
        filled = misaligned = 0.0
        for column, (first, last) in row.spans.items():
            filled += self._weights[column]
            is_centred = are_others_centred if column else is_first_centred
            offset = abs(first + last - top - bottom) / 2 if is_centred else first - top
            misaligned += min(MISALIGNED_COST * offset, MAX_MISALIGNED_COST) * self._weights[column]
        repeats = row.repeats + max(row.references - 1, 0)
        return FULL_ROW_GAIN * filled / sum(self._weights) - ROW_COST - misaligned - REPEAT_COST * repeats


def group_into_rows(
    lines: Sequence[TextLine], is_status: Callable[[str], bool], *, may_be_cut: bool = False
) -> list[LineRange]:
    """The lines of each row of a table. If `may_be_cut`, the first lines may end a row from the page before."""
    if not lines:
        return []
    scorer = _RowScorer(lines, is_status, may_be_cut)
    best_score = -inf
    best = list[LineRange]()
    for centred in product((False, True), (False, True)):
        score, rows = scorer.best_rows(centred)
        if score > best_score + MIN_IMPROVEMENT:
            best_score = score
            best = rows
    return best


def bottom_aligned_rows(lines: Sequence[TextLine]) -> list[LineRange]:
    """The rows that padding separates, if every cell ends on the last line of its row; else none."""
    rows = padded_rows([line.y for line in lines])
    return rows if all(_is_bottom_aligned(lines[start:end]) for start, end in rows) else []


def _is_bottom_aligned(row: Sequence[TextLine]) -> bool:
    """Whether each cell runs on to the last line, and some cell has only that line."""
    filled = [{column for column, text in enumerate(line.cells) if text} for line in row]
    if len(filled[-1]) < 2:
        return False
    return len(row) == 1 or (all(above <= below for above, below in pairwise(filled)) and filled[-2] < filled[-1])


def _trace_back(row_start: Sequence[int]) -> list[LineRange]:
    rows: list[LineRange] = []
    end = len(row_start) - 1
    while end > 0:
        rows.append((row_start[end], end))
        end = row_start[end]
    return rows[::-1]


def _boundary_score(lines: Sequence[TextLine], index: int) -> float:
    """The evidence for (positive) or against a row starting at a line."""
    if index == 0:
        return 0.0
    before = lines[max(index - LOOK_BACK, 0) : index][::-1]
    for column, text in enumerate(lines[index].cells):
        above = next((line.cells[column] for line in before if line.cells[column]), "")
        if text and above and _continues(above, text):
            return -CUT_COST
    return BLANK_LINE_GAIN if lines[index].y - lines[index - 1].y > BLANK_LINE_LINES else 0.0


def _continues(above: str, text: str) -> bool:
    """Whether a line of a cell is the rest of a sentence or of a date: "Thursday 15" above "January 2031"."""
    if _CONTINUATION.match(text):
        return not ends_clause(above)
    return _DATE_START.fullmatch(above) is not None and starts_with_date(f"{above} {text}")


def _columns_of(lines: Sequence[TextLine], test: Callable[[str], bool]) -> frozenset[int]:
    """The columns after the first in which most texts pass a test."""
    columns = ((n, [line.cells[n] for line in lines if line.cells[n]]) for n in range(1, len(lines[0].cells)))
    return frozenset(n for n, texts in columns if texts and sum(map(test, texts)) >= COLUMN_SHARE * len(texts))


def _column_weights(lines: Sequence[TextLine]) -> list[float]:
    """How often each column is filled in the lines that are at least half full."""
    most = max(sum(map(bool, line.cells)) for line in lines)
    full = [line.cells for line in lines if 2 * sum(map(bool, line.cells)) >= max(most, 2)]
    return [MIN_COLUMN_WEIGHT + sum(map(bool, column)) / len(full) for column in zip(*full, strict=True)]


@lru_cache(maxsize=2048)
def _is_reference(text: str) -> bool:
    return _REFERENCE.fullmatch(text) is not None and not _PART_OF_DATE.fullmatch(text)


@lru_cache(maxsize=2048)
def breaks_off(text: str) -> bool:
    """Whether a line ends where its sentence cannot."""
    return ends_mid_phrase(text, Ending.VERB)
