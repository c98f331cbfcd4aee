"""Find the lines that a text was printed on, whatever its line ends, hyphens and punctuation."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from functools import lru_cache
from itertools import accumulate
from typing import Protocol

from agendaparse.grammar.text import folded_words


class _HasText(Protocol):
    @property
    def text(self) -> str: ...


"""A line of a page or of a text file."""


class LineSearch[AnyLine: _HasText]:
    """Some lines, joined once so that many texts can be found in them: each name in a list, for example."""

    def __init__(self, lines: Sequence[AnyLine]) -> None:
        """Join the lines. A single line needs no search."""
        texts = [_alphanumeric_only(line.text) for line in lines] if len(lines) > 1 else []
        self._lines = lines
        self._text = "".join(texts)
        self._ends = list(accumulate(map(len, texts)))

    def lines_with(self, text: str) -> Sequence[AnyLine]:
        """Return the fewest consecutive lines that contain `text`, or all lines if it is not found."""
        if not self._text:
            return self._lines
        wanted = _alphanumeric_only(text)
        start = self._text.find(wanted)
        if start < 0 or not wanted:
            return self._lines
        first = bisect_right(self._ends, start)
        last = bisect_left(self._ends, start + len(wanted))
        return self._lines[first : last + 1]


def lines_with[AnyLine: _HasText](lines: Sequence[AnyLine], text: str) -> Sequence[AnyLine]:
    """Search some lines for one text. See `LineSearch`."""
    return LineSearch(lines).lines_with(text)


@lru_cache(maxsize=4096)  # the same lines are searched for every excerpt of a block
def _alphanumeric_only(text: str) -> str:
    """Letters and digits only, so that line ends and hyphens do not matter."""
    return "".join(folded_words(text))
