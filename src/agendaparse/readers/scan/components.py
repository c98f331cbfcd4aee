"""The connected components of ink on a page: letters, dots and drawings."""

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

MAX_UNDERLINE_OFFSET = 0.35  # in font sizes: from the baseline to an underline
DESCENDING = frozenset("gjpqyQJ,;()[]{}|/@§_")


class Rect(NamedTuple):
    """A rectangle in pixels. `x1` and `bottom` are exclusive."""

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


def find_components(plain: Pixels) -> Components:
    """Return the components of a greyscale page whose rules and fills have been removed."""
    _, ink = cv2.threshold(plain, 0, 255, cv2.THRESH_BINARY_INV | cv2.THRESH_OTSU)
    return Components(np.asarray(ink, np.uint8))


def closed(ink: Pixels, across: float, down: float = 1) -> Pixels:
    """Apply morphological closing: fill gaps of up to this many pixels."""
    gaps = np.ones((max(round(down), 1), max(round(across), 1)), np.uint8)
    return np.asarray(cv2.morphologyEx(ink, cv2.MORPH_CLOSE, gaps), np.uint8)


class Components:
    """The connected components of a binary image.

    Attributes:
        ink: Ink as 255, everything else 0.
        boxes: A row for each component: left, top, width, height and area in pixels.
    """

    def __init__(self, ink: Pixels) -> None:
        """Label the components."""
        self.ink = ink
        _, self._labels, stats, _ = cv2.connectedComponentsWithStats(self.ink, connectivity=8)
        self.boxes: NDArray[Any] = stats[1:]

    def within(self, area: Word | Rect) -> NDArray[Any]:
        """Return the indexes of the components whose centre is inside a word or cell."""
        x, y, wide, high, _ = self.boxes.T
        across, down = x + wide / 2, y + high / 2
        return np.flatnonzero((across > area.x0) & (across < area.x1) & (down > area.top) & (down < area.bottom))

    def mask(self, component: int) -> Pixels:
        """Return one component as 1 in its box, with a border of 0."""
        x, y, wide, high, _ = self.boxes[component]
        return np.pad((self._labels[y : y + high, x : x + wide] == component + 1).astype(np.uint8), 1)

    def remove_underlines(self, words: Sequence[Word], rules: Iterable[Rect]) -> None:
        """Correct the boxes and baselines of underlined words. Engines count the underline as part of them."""
        corrected: dict[int, list[Word]] = defaultdict(list)
        for rule in rules:
            middle = (rule.top + rule.bottom) / 2
            for word in words:
                under = (
                    word.x0 < rule.x1
                    and word.x1 > rule.x0
                    and abs(word.baseline - middle) < MAX_UNDERLINE_OFFSET * word.size
                )
                if under and not set(word.text) & DESCENDING and len(own := self.boxes[self.within(word)]):
                    word.top, word.bottom = int(own[:, 1].min()), int((own[:, 1] + own[:, 3]).max())
                    word.baseline = word.bottom
                    corrected[word.line].append(word)
        for word in words:
            if word.line in corrected and set(word.text) & DESCENDING:
                baselines = [other.baseline for other in corrected[word.line]]
                word.baseline = median(baselines) if word.baseline > max(baselines) + 2 else word.baseline

    def select(self, chosen: NDArray[np.bool_]) -> Pixels:
        """Return a mask with 1 for the chosen components."""
        return np.insert(chosen, 0, False)[np.asarray(self._labels, np.int32)].astype(np.uint8)
