"""Correct digits by the shape of their ink.

Engines read the raised suffix of a day as quotes or digits, so that "1st" becomes "157", and a bold 1 as a 4.
Lengths are in heights of a digit.
"""

from collections.abc import Sequence

import numpy as np

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS
from agendaparse.readers.numerals import format_number
from agendaparse.readers.scan.components import Components, Rect
from agendaparse.readers.scan.words import Word

MIN_RISE = 0.3  # a raised suffix has no ink this close to the baseline
MIN_SUFFIX_WIDTH = 0.45
MIN_SUFFIX_HEIGHT = 0.4  # anything lower is punctuation or dirt
MIN_LETTER_HEIGHT = 0.6
MAX_DIGIT_WIDTH = 0.87
MAX_WIDTH_OF_ONE = 0.55
CROSSBAR_DEPTHS = (0.55, 0.85)  # from the top of a 4
CORRECTED_CONFIDENCE = 87.0  # enough for a word to be kept, and too little for it to be the context of a retry

_DAY = regex.compile(r"[\dIl|][^\s/]{0,5}")
_DIGIT_LOOK_ALIKES = str.maketrans("Il|OS", "11105")


def fix_raised_days(words: Sequence[Word], components: Components) -> None:
    """Correct in place each day beside a month. The ink on the baseline shows how many digits it has."""
    for index, word in enumerate(words):
        neighbours = words[max(index - 1, 0) : index + 3]  # "May 1st", "1st May", "1st of May"
        if not _DAY.fullmatch(word.text) or not any(map(_is_month, neighbours)):
            continue
        count = _count_digits_before_suffix(word, components)
        day = word.text[:count].translate(_DIGIT_LOOK_ALIKES)
        if day.isdecimal() and len(day) == count and 1 <= int(day) <= 31:
            punctuation = word.text[-1] if word.text[-1] in ",." else ""
            word.text = format_number(int(day), "ordinal") + punctuation
            word.confidence = CORRECTED_CONFIDENCE


def fix_narrow_fours(words: Sequence[Word], components: Components) -> None:
    """Correct in place a leading 4 that has the shape of a 1. In condensed type a real 4 is as narrow."""
    for word in words:
        if word.text.startswith("4"):
            letters = _letters_of(word, components, MIN_LETTER_HEIGHT)
            if len(letters) == word.letters and _is_shaped_like_one(letters[0], components):
                word.text = "1" + word.text[1:]


def _is_shaped_like_one(digit: Rect, components: Components) -> bool:
    """Whether a digit is narrow, and has no bar across it where a 4 has one."""
    top, bottom = (digit.top + round(depth * digit.height) for depth in CROSSBAR_DEPTHS)
    has_crossbar = components.ink[top:bottom, digit.x0 : digit.x1].any(axis=0).all()
    return digit.width < MAX_WIDTH_OF_ONE * digit.height and not has_crossbar


def _is_month(word: Word) -> bool:
    return word.text.strip(".,:;)").lower() in MONTHS


def _letters_of(word: Word, components: Components, min_height: float) -> list[Rect]:
    """The boxes of a word's components from left to right, without those below a share of the tallest's height."""
    boxes = components.boxes[components.within(word)].tolist()
    rects = sorted(Rect(x, y, x + width, y + height) for x, y, width, height, _ in boxes)
    tallest = max((rect.height for rect in rects), default=0)
    return [rect for rect in rects if rect.height > min_height * tallest]


def _count_digits_before_suffix(word: Word, components: Components) -> int:
    """Return 1 or 2, or 0 if the word does not end in raised letters."""
    letters = _letters_of(word, components, MIN_SUFFIX_HEIGHT)
    if not letters:
        return 0
    first = letters[0]
    right = max(letter.x1 for letter in letters)
    foot = components.ink[first.bottom - round(MIN_RISE * first.height) : first.bottom, first.x0 : right]
    digits_width = int(np.flatnonzero(foot.any(axis=0)).max(initial=0)) + 1
    suffix_width = right - first.x0 - digits_width
    if suffix_width < MIN_SUFFIX_WIDTH * first.height or digits_width > 2 * MAX_DIGIT_WIDTH * first.height:
        return 0
    if digits_width > MAX_DIGIT_WIDTH * first.height:
        return 2
    return 0 if word.text.startswith(("30", "31")) else 1  # an old-style 3 hangs below the digit after it
