"""Builders of small page images and OCR words for the tests of the scan reader."""

import cv2
import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.words import Word

DPI = 200
Pixels = NDArray[np.uint8]

GOOD = "The minutes of the meeting held on 18 June were approved and signed by the Chairman as a correct record. " * 4
POOR = "Tbe m1nvt~s 0f tlie m~et|ng he]d 0n l8 Jvne w3re appr()ved 4nd s!gned bv tlie Ch@irman" * 4


def blank(width: int = 900, height: int = 700) -> Pixels:
    """A white page in colour."""
    return np.full((height, width, 3), 255, np.uint8)


def grid(page: Pixels, xs: list[int], ys: list[int], thickness: int = 2) -> None:
    """Draw the rules of a table."""
    for x in xs:
        cv2.line(page, (x, ys[0]), (x, ys[-1]), (0, 0, 0), thickness)
    for y in ys:
        cv2.line(page, (xs[0], y), (xs[-1], y), (0, 0, 0), thickness)


def write(page: Pixels, text: str, x: int, y: int, scale: float = 0.9, thickness: int = 2) -> None:
    """Draw text with its baseline at `y`."""
    cv2.putText(page, text, (x, y), cv2.FONT_HERSHEY_SIMPLEX, scale, (0, 0, 0), thickness, cv2.LINE_AA)


def word(text: str, x0: float = 0, *, y: float = 100, confidence: float = 95, line: int = 1, size: float = 30) -> Word:
    """An OCR word whose characters are half an em wide."""
    width = 0.5 * size * len(text)
    return Word(text, x0, y - 0.72 * size, x0 + width, y, y, size, confidence, line)
