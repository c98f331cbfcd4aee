"""Find the round or square bullets before lines, which OCR engines skip or read as letters."""

from collections.abc import Sequence
from statistics import median
from typing import NamedTuple

from agendaparse.readers.scan.components import Components
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word, by_line

MIN_SIZE = 0.2  # in font sizes; a full stop is smaller
MAX_SIZE = 0.55  # a letter is larger or less solid
MIN_FILL = 0.66  # the share of its box that a disc fills, allowing for scanning loss
RISE = (0.08, 0.62)  # in font sizes: the height of a bullet's centre above the baseline
MAX_GAP = 5.0  # in font sizes: the widest gap between a bullet and its text
MAX_STOP_GAP = 0.8  # in font sizes: a dot that is closer to the word on its left is punctuation
MIN_ASPECT = 0.7  # the width of a disc, divided by its height
MAX_ASPECT = 1.43
MIN_FONT = 0.7  # the size of a list's font, relative to the page's usual one
MAX_FONT = 2
CONFIDENCE = 90.0  # of a bullet that was found by its shape


class _Dot(NamedTuple):
    """The box of a solid, round component, in pixels."""

    x0: int
    top: int
    x1: int
    bottom: int

    @property
    def width(self) -> int:
        return self.x1 - self.x0

    @property
    def middle(self) -> float:
        return (self.top + self.bottom) / 2


def find_bullets(words: Sequence[Word], components: Components, lines: Pixels) -> list[Word]:
    """Return the words with a "•" before every line that has a bullet.

    Args:
        words: The words of a page. Those that are misread bullets are changed in place.
        components: The page's connected components.
        lines: A mask of the page's rules, as 255.
    """
    if not words:
        return []
    firsts = [line[0] for line in by_line(words)]
    added: list[Word] = []
    for dot in _find_dots(components, median(word.size for word in words)):
        candidates = [word for word in firsts if _fits_as_bullet(dot, word)]
        if not candidates:
            continue
        others = [word for word in words if word.top <= dot.middle <= word.bottom and word not in candidates]
        first = min(candidates, key=lambda word: word.x0)
        is_in_other_cell = lines[int(dot.middle), dot.x1 : max(int(first.x0), dot.x1)].any()
        if is_in_other_cell or _is_inside_word(dot, others):
            continue
        if first.x0 > dot.x1:  # OCR skipped the dot
            if not _is_full_stop(dot, others, first.size):
                added.append(Word("•", *dot, first.baseline, first.size, CONFIDENCE, first.line))
        elif first.x1 <= dot.x1 + dot.width:  # OCR read it as a character, such as "e" or "*"
            first.text = "•"
            first.x0, first.top, first.x1, first.bottom = dot
            first.confidence = max(first.confidence, CONFIDENCE)
    return [*words, *added]


def _find_dots(components: Components, font_size: float) -> list[_Dot]:
    """The components that have the shape of a bullet, and roughly its size."""
    _, _, width, height, area = components.boxes.T
    is_round = (width >= MIN_ASPECT * height) & (width <= MAX_ASPECT * height) & (area >= MIN_FILL * width * height)
    is_sized = (height >= MIN_SIZE * font_size * MIN_FONT) & (height <= MAX_SIZE * font_size * MAX_FONT)
    return [_Dot(x, y, x + wide, y + high) for x, y, wide, high, _ in components.boxes[is_round & is_sized].tolist()]


def _fits_as_bullet(dot: _Dot, first: Word) -> bool:
    """Whether a dot has the height, size and position of a bullet for the line that starts with a word."""
    return (
        RISE[0] * first.size <= first.baseline - dot.middle <= RISE[1] * first.size
        and MIN_SIZE * first.size <= dot.bottom - dot.top <= MAX_SIZE * first.size
        and -2 * dot.width < first.x0 - dot.x1 < MAX_GAP * first.size  # the word may be the misread dot itself
    )


def _is_inside_word(dot: _Dot, same_height: Sequence[Word]) -> bool:
    return any(word.x0 - 1 <= dot.x0 and dot.x1 <= word.x1 + 1 for word in same_height)


def _is_full_stop(dot: _Dot, same_height: Sequence[Word], font_size: float) -> bool:
    return any(0 <= dot.x0 - word.x1 < MAX_STOP_GAP * font_size for word in same_height)
