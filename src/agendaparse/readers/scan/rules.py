"""Find the rules in the image of a page, and the table cells that they enclose."""

from dataclasses import dataclass
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.components import Components, Rect, closed
from agendaparse.readers.scan.engine import Pixels

MIN_LENGTH = 0.3  # inches; a shorter stroke may be part of a letter
MIN_JOINING_LENGTH = 0.11  # inches: the shortest vertical rule between two rows of a table
MIN_ASPECT = 9  # a rule is at least this many times as long as it is thick
MAX_THICKNESS = 0.06  # inches
MAX_GAP = 0.03  # inches by which a rule may stop short of the one it meets
MIN_CELL_SIZE = 0.09  # inches, in both directions
MIN_CELL_FILL = 0.8  # the share of its box that a cell fills; with less, one of its rules is missing
MAX_CELL_SHARE = 0.6  # a cell that covers more of the page is a page border


@dataclass(slots=True)
class Rules:
    """The rules of a page.

    Attributes:
        horizontal: The horizontal rules.
        vertical: The vertical rules.
        cells: The areas they enclose.
        mask: Their pixels as 255.
    """

    horizontal: list[Rect]
    vertical: list[Rect]
    cells: list[Rect]
    mask: Pixels


def ink_of(grey: Pixels, dpi: int) -> Pixels:
    """Threshold an image adaptively: ink is 255 and the rest 0. A filled area counts only along its edge.

    The window is small: inside a dark area, a strip of two fifths of it along the edge counts as ink.
    """
    window = max(dpi // 13, 9) | 1
    return np.asarray(
        cv2.adaptiveThreshold(grey, 255, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, window, 14), np.uint8
    )


def ink_in_colour(pixels: Pixels, dpi: int) -> Pixels:
    """Threshold a colour image. A black rule between dark red cells shows only in the red channel."""
    blue, green, red = cv2.split(pixels)
    grey = np.asarray(cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY), np.uint8)
    strongest = np.asarray(cv2.max(cv2.max(blue, green), red), np.uint8)
    return np.asarray(cv2.bitwise_or(ink_of(grey, dpi), ink_of(strongest, dpi)), np.uint8)


def find_rules(ink: Pixels, dpi: int) -> Rules:
    """Find the rules and cells of a page.

    Args:
        ink: The result of `ink_in_colour`.
        dpi: Dots per inch.
    """
    mask = np.zeros(ink.shape[:2], np.uint8)
    transposed = np.asarray(cv2.transpose(ink), np.uint8)
    horizontal = _strokes(ink, round(MIN_LENGTH * dpi), dpi, mask)
    vertical = [_transposed(rect) for rect in _strokes(transposed, round(MIN_LENGTH * dpi), dpi, mask.T)]
    if len(horizontal) >= 2:
        vertical += _joining_strokes(transposed, horizontal, vertical, dpi, mask)
    cells = find_cells(mask, dpi) if len(horizontal) >= 2 and len(vertical) >= 2 else []
    return Rules(horizontal, vertical, cells, mask)


def _strokes(ink: Pixels, length: int, dpi: int, mask: Pixels) -> list[Rect]:
    """Find horizontal strokes at least `length` pixels long, and set their pixels in `mask`."""
    # Dilate vertically, so that a rule that drops by a pixel stays in one piece.
    tall = ink.shape[0]
    thick = cv2.dilate(ink, np.ones((2, 1), np.uint8))
    kept = cv2.morphologyEx(thick, cv2.MORPH_OPEN, np.ones((1, length), np.uint8))
    strokes = Components(np.asarray(kept, np.uint8))
    found: list[Rect] = []
    for index, (x, y, width, height, area) in enumerate(strokes.boxes.tolist()):
        # Subtract what the dilation added.
        thickness = max(area / width - 1, 1.0)
        if (
            thickness <= MAX_THICKNESS * dpi
            and width >= MIN_ASPECT * thickness
            and height <= max(3 * thickness, 0.02 * width, 6)
        ):
            top = min(y + 1, tall - 1)  # keep a rule at the edge inside the image
            found.append(Rect(x, top, x + width, min(max(y + height, top + 1), tall)))
            mask[y : y + height, x : x + width] |= 255 * strokes.mask(index)[1:-1, 1:-1]
    return found


def _transposed(rect: Rect) -> Rect:
    return Rect(rect.top, rect.x0, rect.bottom, rect.x1)


def _joining_strokes(
    transposed: Pixels, horizontal: list[Rect], vertical: list[Rect], dpi: int, mask: Pixels
) -> list[Rect]:
    """Find short vertical strokes that join two horizontal rules, as between merged rows of a table."""
    gap = max(2, round(MAX_GAP / 2 * dpi))
    height, width = mask.shape
    lines = np.zeros(mask.shape, np.uint8)
    for rect in horizontal:
        lines[max(0, rect.top - gap) : rect.bottom + gap, rect.x0 : rect.x1] = 255
    known = np.zeros(mask.shape, np.uint8)
    for rect in vertical:
        known[rect.top : rect.bottom, max(0, rect.x0 - 3) : rect.x1 + 3] = 255
    strokes = np.zeros(mask.shape, np.uint8)
    inked = cv2.integral(transposed.T // 255)
    short = [_transposed(rect) for rect in _strokes(transposed, round(MIN_JOINING_LENGTH * dpi), dpi, strokes.T)]
    found: list[Rect] = []
    for rect in short:
        if known[(rect.top + rect.bottom) // 2, (rect.x0 + rect.x1) // 2] or not _is_clear(rect, inked):
            continue
        middle = min((rect.x0 + rect.x1) // 2, width - 1)
        if lines[rect.top, middle] and lines[min(rect.bottom, height) - 1, middle]:
            found.append(rect)
            part = slice(rect.top, rect.bottom), slice(rect.x0, rect.x1)
            mask[part] |= strokes[part]
    return found


def _is_clear(rect: Rect, inked: NDArray[Any]) -> bool:
    """Whether a vertical stroke has no ink beside it, unlike the stem of a letter."""
    height, width = inked.shape[0] - 1, inked.shape[1] - 1
    top = min(rect.top + 2, height)
    bottom = max(min(rect.bottom, height) - 2, 0)
    x0, x1 = max(rect.x0 - 4, 0), min(rect.x1 + 4, width)
    ink = int(inked[bottom, x1] - inked[top, x1] - inked[bottom, x0] + inked[top, x0])
    return bool(ink <= (rect.width + 2) * max(bottom - top, 1))


def find_cells(mask: Pixels, dpi: int) -> list[Rect]:
    """Return the areas that rules enclose on all sides, in grids of two or more cells."""
    height, width = mask.shape
    gap = round(MAX_GAP * dpi)
    # Extend rules that stop just short of each other.
    walls = (closed(mask, gap) | closed(mask, 1, gap)) // 255
    # An area that touches the edge of the image is the page background.
    open_space = np.pad(1 - walls, 1, constant_values=1)
    stats = cv2.connectedComponentsWithStats(open_space, connectivity=4)[2][1:]
    min_size = MIN_CELL_SIZE * dpi
    found: list[Rect] = []
    for x, y, wide, high, area in stats.tolist():
        if x == 0 or y == 0 or x + wide >= width + 2 or y + high >= height + 2:
            continue
        if (
            wide < min_size
            or high < min_size
            or area < MIN_CELL_FILL * wide * high
            or wide * high > MAX_CELL_SHARE * width * height
        ):
            continue
        found.append(Rect(x - 1, y - 1, x - 1 + wide, y - 1 + high))
    found.sort(key=lambda cell: (cell.top, cell.x0))
    return [cell for cell in found if any(_neighbours(cell, other, 4 * gap) for other in found if other is not cell)]


def _neighbours(cell: Rect, other: Rect, gap: int) -> bool:
    return (
        min(cell.x1, other.x1) - max(cell.x0, other.x0) > -gap
        and min(cell.bottom, other.bottom) - max(cell.top, other.top) > -gap
    )
