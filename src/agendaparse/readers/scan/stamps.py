"""Stamps, crests, pictures and signatures: what is no part of a page's text though an engine reads letters into it."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median

import cv2
import numpy as np

from agendaparse.readers.scan.components import Marks, Rect
from agendaparse.readers.scan.words import Word

TALL = 1.35  # times the height of the page's words: slanted words need room
LETTERS = 4  # fewer do not show a slant
LETTER_HIGH, LETTER_WIDE = (0.6, 1.5), 2.0  # times the usual height: other marks are dots, or pieces of a stamp's frame
SLANTED = 0.055  # pixels down for each to the right
STRAIGHT = 0.06  # of their height: how far heads or feet of letters may lie off one line

STEP = 4  # pixels looked at as one
INKED = 60  # of 255: such a square of ink is part of a drawing
LEAST = 22.0  # points either way; letters of titles are smaller
LARGE = 1.8  # times the type size
MOST = 0.4  # of the page's width and height: a larger one frames it, or lies across its words
RIM = 0.5  # of a drawing's smaller side: how far around it words may run
SURE = 4.0  # confidence a word there may lack beside the page's words


def part_stamps(words: Sequence[Word], marks: Marks) -> tuple[list[Word], list[list[Word]]]:
    """The words of a page without those of rubber stamps, pressed on at an angle, and the words of each stamp."""
    usual = _usual([word.bottom - word.top for word in words])
    suspects = (word for word in words if word.bottom - word.top > TALL * usual and len(word.text) >= LETTERS)
    slanted = [word for word in suspects if _is_slanted(word, marks)]
    stamps: list[list[Word]] = []
    for word in slanted:
        if not any(word in stamp for stamp in stamps):
            stamps.append([other for other in words if other in slanted or _goes_with(other, word)])
    taken = {id(word) for stamp in stamps for word in stamp}
    return [word for word in words if id(word) not in taken], stamps


def _goes_with(other: Word, word: Word) -> bool:
    """Whether a word, too short to show a slant, stands beside a slanted one and is as tall."""
    tall = word.bottom - word.top
    gap = max(other.x0 - word.x1, word.x0 - other.x1)
    return other.line == word.line and gap < tall and other.bottom - other.top > 0.5 * tall


def _is_slanted(word: Word, marks: Marks) -> bool:
    """Whether the letters of a word stand on a line that is not level."""
    letters = marks.boxes[marks.within(word)]
    usual = float(np.percentile(letters[:, 3], 75)) if len(letters) else 0.0
    low, high = (share * usual for share in LETTER_HIGH)
    letters = letters[(letters[:, 3] > low) & (letters[:, 3] < high) & (letters[:, 2] < LETTER_WIDE * usual)]
    if len(letters) < LETTERS:
        return False
    across = letters[:, 0] + letters[:, 2] / 2
    slopes: list[float] = []
    for edge in (letters[:, 1], letters[:, 1] + letters[:, 3]):  # heads and feet
        slope, start = np.polyfit(across, edge.astype(np.float64), 1)
        off = np.abs(edge - (slope * across + start))
        if float(np.median(off)) > STRAIGHT * float(np.median(letters[:, 3])):
            return False
        slopes.append(float(slope))
    heads, feet = slopes
    return min(abs(heads), abs(feet)) >= SLANTED and abs(heads - feet) < SLANTED


def find_emblems(words: Sequence[Word], marks: Marks, dpi: int) -> list[Rect]:
    """Where marks much larger than letters stand, and the space around them: letters on a crest's rim stand alone."""
    least = max(LEAST * dpi / 72, LARGE * _usual([word.size for word in words]))
    coarse = cv2.resize(marks.ink, None, fx=1 / STEP, fy=1 / STEP, interpolation=cv2.INTER_AREA) > INKED
    height, width = marks.ink.shape
    found: list[Rect] = []
    for part in cv2.connectedComponentsWithStats(coarse.astype(np.uint8), connectivity=8)[2][1:, :4].tolist():
        x, y, wide, high = (STEP * edge for edge in part)
        if min(wide, high) >= least and wide < MOST * width and high < MOST * height:
            rim = round(RIM * min(wide, high))
            found.append(Rect(x - rim, y - rim, x + wide + rim, y + high + rim))
    return found


def without_emblems(words: Sequence[Word], emblems: Sequence[Rect]) -> list[Word]:
    """The words of a page but for those in and around its emblems that are less sure than the others."""
    least = _usual([word.confidence for word in words]) - SURE
    return [word for word in words if word.confidence >= least or not any(_is_within(word, one) for one in emblems)]


def _usual(values: Sequence[float]) -> float:
    return median(values) if values else 0.0


def _is_within(word: Word, emblem: Rect) -> bool:
    x, y = (word.x0 + word.x1) / 2, (word.top + word.bottom) / 2
    return emblem.x0 < x < emblem.x1 and emblem.top < y < emblem.bottom
