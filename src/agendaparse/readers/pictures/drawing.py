"""Separate the thin marks of a picture from its fills, and find its rules and filled cells."""

from collections.abc import Sequence

import cv2
import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.components import Rect
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.fills import MIN_COVERAGE, fill_colour
from agendaparse.readers.scan.rules import Rules, find_cells, find_rules

WHITE = (255, 255, 255)
BACKGROUND_WINDOW = 0.105  # inches: less than the height of a row, or its fill would be lost
MAX_STROKE = 0.05  # inches: the thickness of a bold letter or rule
MIN_RULE_CONTRAST = 14  # of 255; the gridlines of a spreadsheet are faint
MIN_STRONG_CONTRAST = 80
MAX_STRENGTH = 128  # a rule that passes over several fills is as strong as this on each
MIN_FILL_STEP = 50  # across three pixels
MIN_STRAIGHT = 0.5  # the share of its length that each strand of a rule has; a shorter one is text that touches it
MAX_FLAT_STEP = 8
MIN_FILL_SIZE = 0.09  # inches, in both directions
LINE_MARGIN = 0.15  # the share of a line's height, at its top and at its bottom, that its letters leave free
MIN_SHARE_IN_TEXT = 0.3  # of a stroke that may be letters
MIN_EVENNESS = 0.5  # the contrast of the weak parts of a rule, relative to that of the strong parts


def background_of(pixels: Pixels, dpi: int) -> Pixels:
    """The picture without its text and rules."""
    return np.asarray(cv2.medianBlur(pixels, round(BACKGROUND_WINDOW * dpi) | 1), np.uint8)


def contrast_of_marks(pixels: Pixels, background: Pixels, dpi: int) -> Pixels:
    """How much each pixel of a letter or rule differs from its background, be it darker or lighter."""
    side = max(round(MAX_STROKE * dpi), 3) | 1
    stroke: Pixels = np.ones((side, side), np.uint8)
    dark, light = (cv2.morphologyEx(pixels, operation, stroke) for operation in (cv2.MORPH_BLACKHAT, cv2.MORPH_TOPHAT))
    # The median rounds the corners of fills, which are not thin. The gaps between letters are thin, but background.
    darker = np.minimum(cv2.subtract(background, pixels), dark)
    lighter = np.minimum(cv2.subtract(pixels, background), light)
    # A faint light mark beside a dark one is only the paper between some text and a pale fill.
    is_beside_dark = cv2.dilate(darker, stroke) >= MIN_STRONG_CONTRAST
    lighter[is_beside_dark & (lighter < MIN_STRONG_CONTRAST)] = 0
    blue, green, red = cv2.split(cv2.max(darker, lighter))
    return np.asarray(cv2.max(cv2.max(blue, green), red), np.uint8)


def rules_of(pixels: Pixels, marks: Pixels, background: Pixels, lines: Sequence[Rect], dpi: int) -> Rules:
    """The rules and cells, given the lines of text. The side of a strong fill counts, as it hides a dark rule."""
    steps = np.minimum(_steps(background), _steps(pixels))  # dense text can move an edge of the background
    strength = np.where(steps >= MIN_FILL_STEP, MAX_STRENGTH, np.minimum(marks, MAX_STRENGTH)).astype(np.uint8)
    found = find_rules(np.where(strength >= MIN_RULE_CONTRAST, 255, 0).astype(np.uint8), dpi)
    in_text = np.zeros(marks.shape, bool)
    for line in lines:
        margin = round(LINE_MARGIN * line.height)
        in_text[line.top + margin : line.bottom - margin, line.x0 : line.x1] = True
    horizontal = [rule for rule in found.horizontal if not _is_part_of_text(rule, lines)]
    vertical = [rule for rule in found.vertical if not _is_letters(rule, strength, in_text)]
    mask = np.zeros_like(marks)
    for rule in (*horizontal, *vertical):
        area = slice(max(rule.top - 1, 0), rule.bottom), slice(max(rule.x0 - 1, 0), rule.x1)
        is_straight = (found.mask[area] > 0).mean(axis=int(rule.width > rule.height), keepdims=True) >= MIN_STRAIGHT
        mask[area] |= np.where(is_straight, found.mask[area], 0).astype(np.uint8)
    with_edges = np.asarray(cv2.dilate(mask, np.ones((2, 2), np.uint8)), np.uint8)
    return Rules(horizontal, vertical, find_cells(mask, dpi), with_edges)


def fills_of(background: Pixels, rules: Rules, dpi: int) -> list[tuple[Rect, int]]:
    """The rectangles of one colour but white, each with that colour as 0xRRGGBB. One on another comes after it."""
    is_flat = (_steps(background) <= MAX_FLAT_STEP) & (rules.mask == 0)
    areas = cv2.connectedComponentsWithStats(is_flat.astype(np.uint8), connectivity=4)[2][1:].tolist()
    fills = []
    for x, y, width, height, area in sorted(areas, key=lambda stats: -stats[-1]):
        if min(width, height) >= MIN_FILL_SIZE * dpi and area >= MIN_COVERAGE * width * height:
            rect = Rect(x, y, x + width, y + height)
            if (colour := fill_colour(background, rect, WHITE)) is not None:
                fills.append((rect, colour))
    return fills


def _steps(pixels: Pixels) -> Pixels:
    """How much the colour changes around each pixel."""
    blue, green, red = cv2.split(cv2.morphologyEx(pixels, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8)))
    return np.asarray(cv2.max(cv2.max(blue, green), red), np.uint8)


def _is_letters(rule: Rect, strength: Pixels, in_text: NDArray[np.bool_]) -> bool:
    """Whether a vertical stroke is letters, one above the other, that their blur joins. A rule is even."""
    middle = slice(rule.top, rule.bottom), (rule.x0 + rule.x1 - 1) // 2
    weak = np.quantile(strength[middle], 0.1)
    strong = np.quantile(strength[middle], 0.75)
    return bool(in_text[middle].mean() >= MIN_SHARE_IN_TEXT and weak < MIN_EVENNESS * strong)


def _is_part_of_text(rule: Rect, lines: Sequence[Rect]) -> bool:
    """Whether a horizontal stroke is blurred letters, which may continue into the next cell, or an underline."""
    y = (rule.top + rule.bottom) / 2
    crossed = (line for line in lines if line.top + line.height / 4 < y < line.bottom - line.height / 4)
    in_text = sum(max(min(rule.x1, line.x1) - max(rule.x0, line.x0), 0) for line in crossed)
    return in_text > rule.width / 2 or any(line.top < y < line.bottom and _is_within(rule, line) for line in lines)


def _is_within(rule: Rect, line: Rect) -> bool:
    margin = LINE_MARGIN * line.height
    return line.x0 - margin <= rule.x0 and rule.x1 <= line.x1 + margin
