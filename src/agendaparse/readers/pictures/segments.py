"""Divide the text of a picture into segments: the parts of a line that no rule and no wide gap divides.

The detector's lines are a good start. But it can join two cells, and miss a lone digit, a dash or a minus sign, so the
ink has the last word.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise, takewhile
from statistics import median

import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.components import Components, Rect, closed
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.rules import Rules
from agendaparse.utils.grouping import group_consecutive, join_consecutive

MIN_TEXT_CONTRAST = 60  # of 255
MID_LEVEL = 127  # a pixel with more darkness is ink
SHADE_LEVELS = 32  # that count as one colour
MAX_UNFILLED = 0.15  # the share of a row of pixels; one through bold letters has more paper

# The other lengths are in heights of a line, which is about 1.3 font sizes.
MAX_NARROW_LINE = 1.7  # a higher one that is narrower than high is a column of digits
MAX_ROW_OFFSET = 0.3  # between the middles of two parts of a line
MIN_GAP = 0.45  # between two segments; a space is half as wide
MARGIN = 0.2  # beside the ink of a segment
MIN_WIDTH = 0.3  # a narrower piece of a line is only its margin
MIN_LETTER_HEIGHT = 0.35
MAX_DASH_HEIGHT = 0.2
MIN_DASH_WIDTH = 0.12
MIN_DASH_ASPECT = 1.3
MIN_WALL_HEIGHT = 0.95
MAX_STEM_HEIGHT = 0.75  # a higher stroke that is narrower than a dash is a piece of a rule


def find_segments(pixels: Pixels, marks: Pixels, lines: Sequence[Rect], rules: Rules) -> list[Rect]:
    """Return the segments in reading order.

    Args:
        pixels: The picture.
        marks: Its `contrast_of_marks`, without the rules.
        lines: What the detector found. There is at least one.
        rules: The rules of the picture.
    """
    height = median(line.height for line in lines)
    lines = [line for line in lines if line.height <= max(line.width, MAX_NARROW_LINE * height)]
    parts = sorted([*lines, *_missed(marks, lines, height)], key=_middle)
    rows = group_consecutive(parts, lambda row, part: _is_level(row[0], part))
    joined = (line for row in rows for line in join_consecutive(sorted(row), _is_near, _around))
    within = (_within_rules(line, rules.horizontal) for line in joined)
    cells = (cell for line in within for cell in _between_walls(line, pixels, rules))
    return [segment for cell in cells for segment in _between_gaps(cell, pixels, rules)]


def darkness_of(part: Pixels) -> Pixels:
    """The text in a part of a picture as levels up to 255 on a background of 0, whatever their colours."""
    contrast = _contrast(part)
    for rows in (contrast, contrast[::-1]):
        for row in takewhile(lambda row: np.quantile(row, MAX_UNFILLED) >= MIN_TEXT_CONTRAST / 2, rows):
            row[:] = 0  # the fill of the row above or below
    strongest = max(float(np.percentile(contrast, 99.5)), 2 * MIN_TEXT_CONTRAST)
    return np.asarray(np.minimum(contrast * 255 / strongest, 255), np.uint8)


def _contrast(part: Pixels) -> NDArray[np.float64]:
    return np.asarray(abs(part - _background(part)).max(axis=2), np.float64)


def _background(part: Pixels) -> NDArray[np.float64]:
    """The commonest colour. In a tight row of bold type, the median is between that of the paper and the ink."""
    colours = part.reshape(-1, 3)
    shades = colours.sum(axis=1, dtype=np.intp) // (3 * SHADE_LEVELS)
    return np.asarray(np.median(colours[shades == np.bincount(shades).argmax()], axis=0), np.float64)


def cut_out(segment: Rect, pixels: Pixels, rules: Rules) -> Pixels:
    """The picture of a segment, with its background in place of rules."""
    area = slice(segment.top, segment.bottom), slice(segment.x0, segment.x1)
    part = pixels[area].copy()
    if (on_rule := rules.mask[area] > 0).any():
        part[on_rule] = _background(part if on_rule.all() else part[~on_rule])
    return part


def is_dash(width: float, height: float, line_height: float) -> bool:
    """Whether a mark has the size of a hyphen or a dash."""
    is_flat = height <= MAX_DASH_HEIGHT * line_height and width >= MIN_DASH_ASPECT * height
    return is_flat and MIN_DASH_WIDTH * line_height <= width <= line_height


def _missed(marks: Pixels, lines: Sequence[Rect], height: float) -> Iterator[Rect]:
    """A line around each letter, figure or dash that is in none of `lines`."""
    ink = (marks >= MIN_TEXT_CONTRAST).astype(np.uint8)
    for line in lines:
        ink[line.top : line.bottom, line.x0 : line.x1] = 0
    margin = round(MARGIN * height)
    for x, y, wide, high, _ in Components(closed(ink, margin)).boxes.tolist():
        top = max(round(y + (high - height) / 2), 0)
        around = Rect(max(x - margin, 0), top, min(x + wide + margin, ink.shape[1]), top + round(height))
        is_stem = wide < MIN_DASH_WIDTH * height
        is_letter = MIN_LETTER_HEIGHT <= high / height <= (MAX_STEM_HEIGHT if is_stem else 1)
        # A piece of a dotted rule is between the lines.
        is_sign = is_dash(wide, high, height) and any(_is_level(line, around) for line in lines)
        if is_letter or is_sign:
            yield around._replace(bottom=min(around.bottom, len(ink)))


def _middle(rect: Rect) -> float:
    return (rect.top + rect.bottom) / 2


def _is_level(first: Rect, second: Rect) -> bool:
    return abs(_middle(first) - _middle(second)) < MAX_ROW_OFFSET * min(first.height, second.height)


def _is_near(left: Rect, right: Rect) -> bool:
    return right.x0 <= left.x1


def _around(left: Rect, right: Rect) -> Rect:
    """Two parts of a line as one, at the height of the longer."""
    return max(left, right, key=lambda rect: rect.width)._replace(x0=left.x0, x1=max(left.x1, right.x1))


def _within_rules(line: Rect, horizontal: Iterable[Rect]) -> Rect:
    """A line without the parts of its margins that are beyond a rule, in the next row."""
    middle = (line.x0 + line.x1) / 2
    reach = MIN_LETTER_HEIGHT / 2 * line.height
    rules = [rule for rule in horizontal if rule.x0 < middle < rule.x1]
    top = max([line.top, *(rule.top for rule in rules if rule.bottom < _middle(line) - reach)])
    bottom = min([line.bottom, *(rule.bottom for rule in rules if rule.top > _middle(line) + reach)])
    return line._replace(top=top, bottom=bottom)


def _between_walls(line: Rect, pixels: Pixels, rules: Rules) -> Iterator[Rect]:
    """Cut a line at the rules that cross it, and at other strokes of its full height.

    They would join two cells, or be read as a 1. The white gaps between coloured headers are such strokes.
    """
    margin = line.height // 4
    crossing = (
        rule for rule in rules.vertical if rule.top <= line.top + margin and rule.bottom >= line.bottom - margin
    )
    walls = [(rule.x0, rule.x1) for rule in crossing if line.x0 < rule.x1 and rule.x0 < line.x1]
    on_rule = rules.mask[line.top : line.bottom, line.x0 : line.x1] > 0
    inked = (on_rule | (_contrast(cut_out(line, pixels, rules)) >= MIN_TEXT_CONTRAST)).mean(axis=0)
    walls += [(x - 1, x + 2) for x in (line.x0 + np.flatnonzero(inked >= MIN_WALL_HEIGHT)).tolist()]
    for (_, x0), (x1, _) in pairwise([(0, line.x0), *sorted(walls), (line.x1, 0)]):
        if x1 - x0 >= MIN_WIDTH * line.height:
            yield line._replace(x0=x0, x1=x1)


def _between_gaps(line: Rect, pixels: Pixels, rules: Rules) -> Iterator[Rect]:
    """Cut a line at the wide gaps in its ink."""
    margin = round(MARGIN * line.height)
    core = darkness_of(cut_out(line, pixels, rules))[
        margin : line.height - margin
    ]  # other lines reach into the margins
    columns = np.flatnonzero((core > MID_LEVEL).any(axis=0)).tolist()
    for group in group_consecutive(columns, lambda group, x: x - group[-1] < MIN_GAP * line.height):
        yield line._replace(x0=line.x0 + max(group[0] - margin, 0), x1=min(line.x0 + group[-1] + margin, line.x1))
