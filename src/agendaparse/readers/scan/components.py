"""The connected components of ink on a page: letters, dots and drawings."""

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
        count, labels = cv2.connectedComponents(ink, connectivity=8)
        self._labels = np.asarray(labels, np.int32)
        self.boxes = self._measure(count - 1)
        self._centres = (self.boxes[:, :2] + self.boxes[:, 2:4] / 2).T

    def _measure(self, count: int) -> NDArray[Any]:
        """Compute the boxes from the horizontal runs of ink. OpenCV visits every pixel, and is three times slower."""
        edges = np.diff(self.ink != 0, axis=1, prepend=False, append=False)
        rows, columns = np.divmod(np.flatnonzero(edges), edges.shape[1])
        rows = rows[::2]
        starts = columns[::2]
        ends = columns[1::2]
        components = self._labels[rows, starts] - 1
        left, right = _extents(starts, ends, components, count)
        top, bottom = _extents(rows, rows + 1, components, count)
        areas = np.bincount(components, ends - starts, minlength=count)
        return np.column_stack([left, top, right - left, bottom - top, areas]).astype(np.int32)

    def within(self, area: Word | Rect) -> NDArray[Any]:
        """Return the indexes of the components whose centre is inside a word or cell."""
        x, y = self._centres
        return np.flatnonzero((x > area.x0) & (x < area.x1) & (y > area.top) & (y < area.bottom))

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
                    word.top = int(own[:, 1].min())
                    word.bottom = int((own[:, 1] + own[:, 3]).max())
                    word.baseline = word.bottom
                    corrected[word.line].append(word)
        for word in words:
            if word.line in corrected and set(word.text) & DESCENDING:
                baselines = [other.baseline for other in corrected[word.line]]
                word.baseline = median(baselines) if word.baseline > max(baselines) + 2 else word.baseline

    def select(self, chosen: NDArray[np.bool_]) -> Pixels:
        """Return a mask with 1 for the chosen components."""
        mask: Pixels = np.insert(chosen, 0, False).astype(np.uint8)[self._labels]
        return mask


def _extents(
    starts: NDArray[Any], ends: NDArray[Any], groups: NDArray[Any], count: int
) -> tuple[NDArray[Any], NDArray[Any]]:
    """Return the lowest start and the highest end in each group."""
    lowest = np.full(count, starts.max(initial=0))
    highest = np.zeros(count, ends.dtype)
    np.minimum.at(lowest, groups, starts)
    np.maximum.at(highest, groups, ends)
    return lowest, highest
