"""Correct words of one stroke by their ink. Engines read a lone 1 or I as a bar, and a dash as a tilde."""

from collections.abc import Sequence
from dataclasses import replace

import numpy as np

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.scan.components import Components
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.postprocess import MAX_WORD_GAP
from agendaparse.readers.scan.words import Word

# In font sizes:
SPACE = 0.25
MAX_DROP = 0.1  # from the baseline; a rule or a printed bar hangs lower
CAPITAL_HEIGHTS = (0.6, 0.95)
# In heights of the stroke:
MIN_WIDTH_OF_ONE = 0.25
MIN_OVERHANG = 0.07  # of its flag and foot together
MAX_LEAN = 0.06  # over its middle half; italics lean by about 0.1
MIN_DASH_LENGTH = 5.0  # a real tilde is about three

_BAR = regex.compile(r"\(?\|[.,;:)]{0,2}")
_MISREAD_DASH = regex.compile(r"~|[~–—-]{2}")


def fix_strokes(words: Sequence[Word], components: Components) -> None:
    """Correct in place a 1 or I that was read as a bar, and a dash that was read as a tilde or as two dashes."""
    for word in words:
        if _BAR.fullmatch(word.text) and (ink := _standing_stroke(word, components)) is not None:
            if _is_upright(ink) and _is_one(ink):
                word.text = word.text.replace("|", "1")
            elif any(_follows(other, word) or _follows(word, other) for other in words):
                word.text = word.text.replace("|", "I")
        elif _MISREAD_DASH.fullmatch(word.text) and _is_dash(word, components):
            word.text = "–"


def _standing_stroke(bar: Word, components: Components) -> Pixels | None:
    """The ink of a bar, if it stands on the baseline and is as high as a capital. The engine's box may miss it."""
    low, high = (share * bar.size for share in CAPITAL_HEIGHTS)
    margin = SPACE * bar.size
    found = components.within(replace(bar, x0=bar.x0 - margin, x1=bar.x1 + margin))
    strokes = [
        components.ink[y : y + height, x : x + width]
        for x, y, width, height, _ in components.boxes[found].tolist()
        if low < height < high and abs(y + height - bar.baseline) < MAX_DROP * bar.size
    ]
    return strokes[0] if len(strokes) == 1 else None


def _is_upright(ink: Pixels) -> bool:
    """Whether a stroke is not italic. An italic I is as wide as a 1."""
    quarter = len(ink) // 4
    upper, lower = (np.flatnonzero(ink[row])[-1] for row in (quarter, -1 - quarter))
    return bool(upper - lower <= MAX_LEAN * len(ink))


def _is_one(ink: Pixels) -> bool:
    """Whether a stroke has a flag to the left of its top, or a serif only at its foot. An I is symmetrical."""
    height, width = ink.shape
    stem = np.flatnonzero(ink[height // 2])
    top = np.flatnonzero(ink[: height // 2 + 1].any(axis=0))
    flag = (stem[0] - top[0]) - (top[-1] - stem[-1])
    foot = width - len(top)
    return bool(width >= MIN_WIDTH_OF_ONE * height and max(flag, 0) + foot >= MIN_OVERHANG * height)


def _follows(word: Word, before: Word) -> bool:
    return word.line == before.line and 0 < word.x0 - before.x1 < MAX_WORD_GAP * before.size


def _is_dash(word: Word, components: Components) -> bool:
    boxes = components.boxes[components.within(word)].tolist()
    return len(boxes) == 1 and all(width >= MIN_DASH_LENGTH * height for _, _, width, height, _ in boxes)


def trim_underlined(words: Sequence[Word]) -> None:
    """Put a word back between its neighbours if the engine gave it the box of a whole underline."""
    for before, word, after in zip(words, words[1:], words[2:], strict=False):
        left = before.x1 + SPACE * word.size
        right = min(word.x1, after.x0 - SPACE * word.size)
        if before.line == after.line and word.x0 < before.x0 and left < right:
            word.x0, word.x1 = left, right
