"""Recognised words, with their positions in the image."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from statistics import fmean

from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.grouping import group_by

_LIST_NUMBER = regex.compile(
    r"""  \d{1,3} [.,)]                      # "4.", whose full stop may be read as a comma
        | \d{1,3} (?:\.\d{1,2})+ [.,]?       # "4.2"
        | \(? [a-z] \)                       # "(b)"
    """,
    regex.VERBOSE,
)


@dataclass(slots=True)
class Word:
    """A word as an engine read it.

    Attributes:
        text: The recognised text.
        x0: Left edge in pixels.
        top: Top edge.
        x1: Right edge.
        bottom: Bottom edge.
        baseline: The y position of the baseline at the middle of the word.
        size: The height of the line's letters, from descender to ascender.
        confidence: The engine's confidence, from 0 to 100.
        line: The number of its line, unique in the image.
        bold: Whether the engine reports it as bold; few do.
        italic: Whether the engine reports it as italic.
    """

    text: str
    x0: float
    top: float
    x1: float
    bottom: float
    baseline: float
    size: float
    confidence: float
    line: int
    bold: bool = False
    italic: bool = False

    @property
    def letters(self) -> int:
        """The number of its letters and digits."""
        return sum(map(str.isalnum, self.text))

    @property
    def is_list_number(self) -> bool:
        """Whether it has the form of the number or letter of a list item."""
        return _LIST_NUMBER.fullmatch(self.text) is not None

    def moved(self, x: float, y: float) -> Word:
        """Return a copy that is moved by an offset."""
        return replace(
            self,
            x0=self.x0 + x,
            x1=self.x1 + x,
            top=self.top + y,
            bottom=self.bottom + y,
            baseline=self.baseline + y,
        )


def by_line(words: Iterable[Word]) -> list[list[Word]]:
    """Group words into lines, each from left to right."""
    lines = group_by(words, lambda word: word.line)
    return [sorted(line, key=lambda word: word.x0) for line in lines.values()]


def mean_confidence(words: Sequence[Word]) -> float:
    """Return the mean confidence, weighted by word length; 0 for no words."""
    return fmean((word.confidence for word in words), weights=[len(word.text) for word in words]) if words else 0.0
