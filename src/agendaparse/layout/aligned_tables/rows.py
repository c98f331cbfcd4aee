"""Which lines of a table are one row, where nothing is drawn between rows.

Cells stand at the top of their row or in the middle of its height. So the ways to part the lines are weighed: rows
should fill their columns, have their cells at one height, say once what a row says once, and not begin within a
sentence.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import product

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.tables.status import read_status
from agendaparse.grammar.text import JOINING_WORDS
from agendaparse.layout.tables.columns import is_figure

MAX_LINES = 70  # of one row
ROW = 1.3  # cost of a row; one that fills all its columns gains 2
OFF, MOST_OFF = 0.35, 1.2  # cost of a line that a cell stands off the height of its row, and of one cell at most
CUT = 1.4  # cost of a row that begins or ends within a sentence
AGAIN = 2.0  # cost of a second status, figure or reference in a row
WHITE = 0.35  # gain of white before a row
LACK = 0.5  # cost of a row without its date or its status, where rows have one
NUMBERED = 4  # references in the first column from which on each row has one
LINED = 0.6  # gain of a row that begins with a line, where nearly every line is a row
WHOLE = 0.8  # share of the lines that begin with their key and have more beside it, where lines are rows
MOSTLY = 0.6  # share of the lines of a column that are statuses or figures

_GOES_ON = regex.compile(r"[\p{Ll}&(),;]")
OPEN = regex.compile(rf"(?:[,\-–—/&]|\b(?:{JOINING_WORDS}|is|be|which))$")
_STOPPED = regex.compile(r"[.!?:;]$")
_REF = regex.compile(r"(?=.*\d)[\p{Lu}\d][\p{L}\d./ -]{0,11}|\(?[a-z]\)\s.*|[a-z]\.\s.*|\d{1,2}[.)]\s.*")


@dataclass(frozen=True, slots=True)
class TextLine:
    """A line of a table: how far down it stands, in lines, and its words by column."""

    y: float
    cells: tuple[str, ...]


@dataclass(slots=True)
class _Draft:
    """A row in the making: the first and last line of each cell, and how often it says what a row says once."""

    spans: dict[int, tuple[float, float]] = field(default_factory=dict)
    again: int = 0
    refs: int = 0
    open: set[int] = field(default_factory=set)

    def add(self, line: TextLine, once: frozenset[int]) -> None:
        for column, cell in enumerate(line.cells):
            if cell:
                self.again += column in once and column in self.spans
                self.refs += column == 0 and _REF.fullmatch(cell) is not None
                self.spans[column] = self.spans.get(column, (line.y, 0))[0], line.y
                (self.open.add if OPEN.search(cell) else self.open.discard)(column)

    def gain(self, top: float, bottom: float, weights: Sequence[float], centred: tuple[bool, bool]) -> float:
        share = off = 0.0
        for column, (first, last) in self.spans.items():
            share += weights[column]
            away = abs(first + last - top - bottom) / 2 if centred[column > 0] else first - top
            off += min(OFF * away, MOST_OFF) * weights[column]
        again = self.again + max(self.refs - 1, 0)
        return 2 * share / sum(weights) - ROW - off - AGAIN * again


def part_rows(lines: Sequence[TextLine]) -> list[tuple[int, int]]:
    """The rows that the lines of a table make up, each from a line to the one before the next row."""
    if not lines:
        return []
    count, width = len(lines), len(lines[0].cells)
    texts = [[line.cells[column] for line in lines if line.cells[column]] for column in range(width)]
    once, needed = (
        frozenset(i for i, held in enumerate(texts) if i and held and sum(map(test, held)) >= MOSTLY * len(held))
        for test in (_says_once, _is_needed)
    )
    most = max(sum(map(bool, line.cells)) for line in lines)
    full = [line for line in lines if 2 * sum(map(bool, line.cells)) >= max(most, 2)]
    weights = [0.15 + sum(bool(line.cells[i]) for line in full) / len(full) for i in range(width)]
    whole = [bool(line.cells[0]) and sum(map(bool, line.cells)) > 1 for line in lines]
    numbered = sum(_REF.fullmatch(line.cells[0]) is not None for line in lines) >= NUMBERED
    lined = LINED if sum(whole) >= WHOLE * count else 0.0
    best: tuple[float, list[tuple[int, int]]] = -1e9, []
    for centred in product((False, True), (False, True)):  # the first column, and the others
        reach = [0.0] + [-1e9] * count
        came = [0] * (count + 1)
        for start in range(count):
            base = reach[start] + _edge(lines, start) + lined * whole[start]
            draft = _Draft()
            for end in range(start + 1, min(start + MAX_LINES, count) + 1):
                draft.add(lines[end - 1], once)
                gain = base + draft.gain(lines[start].y, lines[end - 1].y, weights, centred)
                gain -= CUT * (numbered and not draft.refs)
                gain -= LACK * len(needed - draft.spans.keys()) + CUT * (bool(draft.open) and end < count)
                if gain > reach[end]:
                    reach[end], came[end] = gain, start
        if reach[count] > best[0] + 0.01:
            best = reach[count], _rows(came)
    return best[1]


def _rows(came: Sequence[int]) -> list[tuple[int, int]]:
    """The rows, each from where it came."""
    rows: list[tuple[int, int]] = []
    end = len(came) - 1
    while end > 0:
        rows.append((came[end], end))
        end = came[end]
    return rows[::-1]


@lru_cache(maxsize=2048)
def _says_once(text: str) -> bool:
    """Whether words are a status, a figure or a mark."""
    return len(text) == 1 or is_figure(text) or is_status(text)


def _is_needed(text: str) -> bool:
    """Whether words are what each row has: a status or a date."""
    return is_status(text) or starts_with_date(text)


@lru_cache(maxsize=2048)
def is_status(text: str) -> bool:
    """Whether words are a word of status and nothing else."""
    return text in ("Yes", "No") or read_status(text, leading=False) is not None


def _edge(lines: Sequence[TextLine], at: int) -> float:
    """What speaks for (above 0) and against a row that begins with this line."""
    if at == 0:
        return 0.0
    for column, cell in enumerate(lines[at].cells):
        above = next((line.cells[column] for line in lines[at - 1 :: -1][:3] if line.cells[column]), "")
        if cell and above and _GOES_ON.match(cell) and not _STOPPED.search(above):
            return -CUT
    return WHITE * (lines[at].y - lines[at - 1].y > 1.5)
