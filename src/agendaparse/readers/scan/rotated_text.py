"""Read vertical text on an upright page: stamps in the margins of landscape pages, and the titles of chart axes."""

from dataclasses import dataclass
from statistics import fmean

import cv2
import numpy as np

from agendaparse.document import Box, Run, Style
from agendaparse.document.content import ASCENT, DESCENT
from agendaparse.readers.scan.components import Components, Rect, closed, find_components
from agendaparse.readers.scan.engine import OcrEngine, Pixels
from agendaparse.readers.scan.words import Word

MAX_VERTICAL_GAP = 0.62  # in font sizes: the widest gap within vertical text
MAX_HORIZONTAL_GAP = 0.35  # in font sizes: the widest gap within a horizontal word
MIN_LENGTH = 2.2  # the extent of vertical text, in font sizes
MAX_WIDTH = 1.35
MIN_CONFIDENCE = 60.0
MIN_LETTERS = 4  # different characters; fewer are not words
MIN_DENSITY = 0.7  # the share of its rows that have ink; letters are closer than a column of numbers
X_HEIGHT = 0.55  # in font sizes: the usual height of a letter


@dataclass(slots=True)
class RotatedText:
    """Words that run down (90) or up (270) the page."""

    rect: Rect
    rotation: int
    words: list[Word]

    @property
    def confidence(self) -> float:
        """The engine's mean confidence, from 0 to 100."""
        return fmean(word.confidence for word in self.words)

    def run(self, dpi: int) -> Run:
        """The words as a run in points."""
        unit = 72 / dpi
        size = max(round(fmean(word.size for word in self.words) * unit * 2) / 2, 4.0)
        base = fmean(word.baseline for word in self.words)
        start = min(word.x0 for word in self.words)
        end = max(word.x1 for word in self.words)
        text = " ".join(word.text for word in self.words)
        if self.rotation == 90:
            x = self.rect.x1 - base
            top = self.rect.top + start
            bottom = self.rect.top + end
            left, right = x - DESCENT * size / unit, x + ASCENT * size / unit
        else:
            x = self.rect.x0 + base
            top = self.rect.bottom - end
            bottom = self.rect.bottom - start
            left, right = x - ASCENT * size / unit, x + DESCENT * size / unit
        box = Box(round(left * unit, 2), round(top * unit, 2), round(right * unit, 2), round(bottom * unit, 2))
        return Run(text, box, round(x * unit, 2), Style("", size, False, False, 0), self.rotation)


def read_rotated_text(grey: Pixels, engine: OcrEngine, dpi: int) -> list[RotatedText]:
    """Read the vertical text of a page, and erase it from the image.

    Args:
        grey: The page without its rules. It is changed in place.
        engine: The OCR engine.
        dpi: Dots per inch.
    """
    rects = _candidates(find_components(grey), dpi)
    crops = [np.pad(grey[r.top : r.bottom, r.x0 : r.x1], 10, constant_values=255) for r in rects]
    pictures = [np.ascontiguousarray(np.rot90(crop, turn)) for crop in crops for turn in (1, -1)]
    read = engine.read(pictures, "line", dpi)
    found: list[RotatedText] = []
    for rect, down, up in zip(rects, read[::2], read[1::2], strict=True):
        words, rotation = max((down, 90), (up, 270), key=lambda pair: _weight(pair[0]))
        if not words or _weight(words) < MIN_CONFIDENCE * MIN_LETTERS:
            continue
        text = RotatedText(rect, rotation, [word.moved(-10, -10) for word in words])
        different = {c for word in words for c in word.text.lower() if c.isalnum()}
        if text.confidence >= MIN_CONFIDENCE and len(different) >= MIN_LETTERS:
            found.append(text)
            grey[rect.top : rect.bottom, rect.x0 : rect.x1] = 255
    return found


def _weight(words: list[Word]) -> float:
    return sum(word.confidence * word.letters for word in words)


def _candidates(components: Components, dpi: int) -> list[Rect]:
    """Find tall, narrow stacks of components with nothing beside them."""
    unit = dpi / 72
    heights = components.boxes[:, 3]
    sized = heights[(heights > 3.5 * unit) & (heights < 20 * unit)]
    if len(sized) < MIN_LETTERS:
        return []
    size = float(np.median(sized)) / X_HEIGHT
    # Closing horizontally merges the letters of horizontal words, and leaves vertical words narrow.
    wide = Components(closed(components.ink, MAX_HORIZONTAL_GAP * size))
    slim = wide.select(wide.boxes[:, 2] <= MAX_WIDTH * size)
    # Closing vertically then merges the letters of vertical words.
    merged = closed(slim, 1, MAX_VERTICAL_GAP * size)
    stacked = cv2.dilate(merged, np.ones((1, 3), np.uint8))  # widened to include the dots beside the letters
    found: list[Rect] = []
    height, width = components.ink.shape
    for x, y, across, tall, area in Components(np.asarray(stacked, np.uint8)).boxes.tolist():
        if tall < MIN_LENGTH * size or not 0.35 * size <= across <= MAX_WIDTH * size or area < 0.3 * across * tall:
            continue
        if components.ink[y : y + tall, x : x + across].any(axis=1).mean() >= MIN_DENSITY:
            found.append(Rect(max(x - 2, 0), max(y - 2, 0), min(x + across + 2, width), min(y + tall + 2, height)))
    return found
