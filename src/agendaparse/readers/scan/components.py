"""The marks of ink on a page: letters, dots and drawings, found once and then asked for what they are."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from statistics import median
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word

UNDER = 0.35  # type sizes from baseline to the line under words
DESCENDING = frozenset("gjpqyQJ,;()[]{}|/@§_")


class Rect(NamedTuple):
    """A rectangle in pixels; `x1` and `bottom` lie just outside."""

    x0: int
    top: int
    x1: int
    bottom: int

    @property
    def width(self) -> int:
        """Pixels across."""
        return self.x1 - self.x0

    @property
    def height(self) -> int:
        """Pixels down."""
        return self.bottom - self.top


def marks_on(plain: Pixels) -> Marks:
    """The marks on a page in grey, its lines and shades taken out."""
    _, ink = cv2.threshold(plain, 0, 255, cv2.THRESH_BINARY_INV | cv2.THRESH_OTSU)
    return Marks(np.asarray(ink, np.uint8))


def closed(ink: Pixels, across: float, down: float = 1) -> Pixels:
    """Ink with gaps of up to so many pixels closed."""
    gaps = np.ones((max(round(down), 1), max(round(across), 1)), np.uint8)
    return np.asarray(cv2.morphologyEx(ink, cv2.MORPH_CLOSE, gaps), np.uint8)


class Marks:
    """What hangs together in a picture of ink.

    Attributes:
        ink: Ink as 255, all else 0.
        boxes: A row for each mark: left edge, upper edge, width, height, and how many pixels are ink.
    """

    def __init__(self, ink: Pixels) -> None:
        """Find them."""
        self.ink = ink
        _, self._labels, stats, _ = cv2.connectedComponentsWithStats(self.ink, connectivity=8)
        self.boxes: NDArray[Any] = stats[1:]

    def within(self, place: Word | Rect) -> NDArray[Any]:
        """Which marks have their middle within a word or a cell."""
        x, y, wide, high, _ = self.boxes.T
        across, down = x + wide / 2, y + high / 2
        return np.flatnonzero((across > place.x0) & (across < place.x1) & (down > place.top) & (down < place.bottom))

    def mask(self, mark: int) -> Pixels:
        """One mark as 1 in its box, with a rim of 0 around it."""
        x, y, wide, high, _ = self.boxes[mark]
        return np.pad((self._labels[y : y + high, x : x + wide] == mark + 1).astype(np.uint8), 1)

    def lift_off(self, words: Sequence[Word], rules: Iterable[Rect]) -> None:
        """Set underlined words on their own feet: engines take the line under them for part of the letters."""
        lifted: dict[int, list[Word]] = defaultdict(list)
        for rule in rules:
            middle = (rule.top + rule.bottom) / 2
            for word in words:
                under = word.x0 < rule.x1 and word.x1 > rule.x0 and abs(word.baseline - middle) < UNDER * word.size
                if under and not set(word.text) & DESCENDING and len(own := self.boxes[self.within(word)]):
                    word.top, word.bottom = int(own[:, 1].min()), int((own[:, 1] + own[:, 3]).max())
                    word.baseline = word.bottom
                    lifted[word.line].append(word)
        for word in words:
            if word.line in lifted and set(word.text) & DESCENDING:
                feet = [other.baseline for other in lifted[word.line]]
                word.baseline = median(feet) if word.baseline > max(feet) + 2 else word.baseline

    def drawn(self, chosen: NDArray[np.bool_]) -> Pixels:
        """The marks chosen as 1, all else 0."""
        return np.insert(chosen, 0, False)[np.asarray(self._labels, np.int32)].astype(np.uint8)
