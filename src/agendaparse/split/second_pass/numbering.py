"""Follow each series of numbers through a document, past whatever stands between two of them."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.document import Item, Table
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.numbers.labels import Label

RECENT_NUMBERS = 60  # above a line, among which the series that are open there have their last number
MAX_PREFIX_CHARS = 14  # before the first digit of a number: "Agenda Item 3"
MAX_SKIPPED = 2  # numbers of a series that layout may have missed


class _Style(NamedTuple):
    """What the numbers of one series share. "Item 3" does not follow "2."."""

    shape: str
    depth: int
    has_word: bool
    is_emphasised: bool


def number_of(item: Item) -> Label | None:
    """The number that a line starts with: "4.", "24/01", "Item 4:". A number alone is a figure or a page number."""
    if isinstance(item, Table) or not item.text:
        return None
    text = item.full_text
    return parse_number(text) if any(map(str.isdecimal, text[:MAX_PREFIX_CHARS])) else None


class Numbering:
    """The numbered lines of a document, each linked to the line that has the next number."""

    def __init__(self, items: Sequence[Item]) -> None:
        """Link each number to the nearest one above that it follows, so that a quoted series keeps its own."""
        self._styles: dict[int, _Style] = {}
        self._next: dict[int, int] = {}
        unfinished: dict[tuple[_Style, tuple[int, ...]], list[int]] = defaultdict(list)
        for at, item in enumerate(items):
            if isinstance(item, Table) or (number := number_of(item)) is None:
                continue
            style = self._styles[at] = _Style(number.shape, len(number.parts), number.raw[0].isalpha(), item.emphasised)
            earlier = [
                (lines, step) for parts, step in _before(number.parts) if (lines := unfinished.get((style, parts)))
            ]
            if earlier:
                lines, step = max(earlier, key=lambda found: found[0][-1])
                if step == 1:
                    self._next[lines.pop()] = at
            unfinished[style, number.parts].append(at)
        self._lines = list(self._styles)

    def resumption(self, first: int, at: int, end: int) -> int | None:
        """The first line from `at` to `end` that continues a series of the lines from `first` to `at`, or None."""
        count = bisect_left(self._lines, at)
        recent = self._lines[max(0, count - RECENT_NUMBERS) : count]
        last_of_style = {self._styles[line]: line for line in recent if line >= first}
        following = (self._next.get(line, end) for line in last_of_style.values())
        return min((line for line in following if at <= line < end), default=None)


def _before(parts: tuple[int, ...]) -> Iterator[tuple[tuple[int, ...], int]]:
    """The numbers that may come before one, each with its distance. In "9/24", either part may be the count."""
    for position, part in enumerate(parts):
        for step in range(1, min(part, MAX_SKIPPED + 2)):
            yield (*parts[:position], part - step, *parts[position + 1 :]), step
