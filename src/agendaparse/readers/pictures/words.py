"""Read one segment of a picture, and give each of its words the box of its ink."""

from collections.abc import Sequence
from itertools import groupby, pairwise

import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.pictures.ppocr import Letter, Models
from agendaparse.readers.pictures.segments import MID_LEVEL, is_dash
from agendaparse.readers.scan.components import Components, Rect
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word
from agendaparse.utils.grouping import group_consecutive

RELIABLE_CONFIDENCE = 80.0
RETRY_MARGIN = 0.1  # of the height of a segment
MIN_LETTER_HEIGHT = 0.6  # of the highest mark; a lower one is punctuation or a part of "%"
BASELINE_QUANTILE = 0.4  # of the bottoms of the letters, some of which descend
SIZE_OF_CAPITAL = 1.35  # from descender to ascender, in heights of a capital
USUAL_SIZE = 0.75  # of the height of a segment
DASH_RISE = 0.25  # font sizes from the baseline to a dash


def read_words(pixels: Pixels, darkness: Pixels, line: int, models: Models) -> list[Word]:
    """Return the words in the picture of a segment, given its `darkness_of` and the number of its line."""
    ink = darkness > MID_LEVEL
    marks = _marks(ink)
    if not marks:
        return []
    if len(marks) == 1 and is_dash(marks[0].width, marks[0].height, len(ink)):  # the recogniser cannot judge its size
        size = USUAL_SIZE * len(ink)
        return [Word("-", *marks[0], marks[0].bottom + DASH_RISE * size, size, 100.0, line)]
    highest = max(mark.height for mark in marks)
    letters = [mark for mark in marks if mark.height >= MIN_LETTER_HEIGHT * highest]
    baseline = float(np.quantile([mark.bottom for mark in letters], BASELINE_QUANTILE, method="lower"))
    size = SIZE_OF_CAPITAL * (baseline - min(mark.top for mark in letters))

    groups = groupby(_letters(pixels, darkness, models), lambda letter: letter.text == " ")
    spellings = [list(spelling) for is_space, spelling in groups if not is_space]
    cuts = [0, *(_widest_gap(ink, left[-1], right[0]) for left, right in pairwise(spellings)), ink.shape[1]]
    words = []
    for spelling, (start, end) in zip(spellings, pairwise(cuts), strict=False):
        text = "".join(letter.text for letter in spelling)
        words.append(Word(text, *_box_between(marks, start, end), baseline, size, _confidence(spelling), line))
    return words


def _letters(pixels: Pixels, darkness: Pixels, models: Models) -> list[Letter]:
    """Read a segment. If that is uncertain, try it in black on white with a margin, as its text may touch a rule."""
    first = models.read_line(pixels)
    if _confidence(first) >= RELIABLE_CONFIDENCE:
        return first
    margin = round(RETRY_MARGIN * len(darkness))
    plain = np.pad(255 - darkness, margin, constant_values=255)
    second = [letter._replace(x=letter.x - margin) for letter in models.read_line(np.dstack([plain] * 3))]
    return max(first, second, key=_confidence)


def _confidence(letters: Sequence[Letter]) -> float:
    """That of the least certain letter, from 0 to 100."""
    return 100 * min((letter.probability for letter in letters if letter.text != " "), default=0.0)


def _marks(ink: NDArray[np.bool_]) -> list[Rect]:
    """The connected marks in the heaviest band of rows. Other bands are dots, or the edges of other lines."""
    bands = group_consecutive(np.flatnonzero(ink.any(axis=1)).tolist(), lambda band, row: row == band[-1] + 1)
    rows = max(bands, key=lambda band: int(ink[band].sum()), default=[])
    boxes = Components(ink.astype(np.uint8)).boxes.tolist()
    return [Rect(x, y, x + width, y + height) for x, y, width, height, _ in boxes if y in rows]


def _widest_gap(ink: NDArray[np.bool_], left: Letter, right: Letter) -> int:
    """Return the middle of the widest blank between two letters."""
    columns = range(max(int(left.x), 0), min(int(right.x) + 1, ink.shape[1]))
    blanks = [list(run) for is_inked, run in groupby(columns, ink.any(axis=0).__getitem__) if not is_inked]
    return round(np.mean(max(blanks, key=len, default=[left.x, right.x])))


def _box_between(marks: Sequence[Rect], start: int, end: int) -> Rect:
    """The box of the marks between two positions. Blurred words can be one mark."""
    lefts, tops, rights, bottoms = zip(*([m for m in marks if m.x1 > start and m.x0 < end] or marks), strict=True)
    x0 = min(max(min(lefts), start), end)
    return Rect(x0, min(tops), max(min(max(rights), end), x0), max(bottoms))
