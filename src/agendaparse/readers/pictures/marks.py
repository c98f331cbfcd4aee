"""Find the text and the drawings in a small grey picture, without reading it.

The picture is cut at its blank rows and columns (a recursive X-Y cut). Text falls apart into low, dense segments, and a
drawing does not.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Box
from agendaparse.utils.grouping import group_consecutive, join_consecutive

if TYPE_CHECKING:
    from PIL.Image import Image

MAX_FLAT_STEP = 2  # of 255, between neighbouring pixels of one colour
MIN_FLAT_SHARE = 0.6  # of the pixels; a photograph has less
MIN_CONTRAST = 32  # of 255, between neighbouring pixels at the edge of a stroke
RULE_RADIUS_PX = 14  # a vertical stroke of twice this length is no part of a letter
MIN_RULE_LEVEL = 215  # of 255: how much of that length it fills, as other rules cross it
MIN_RULE_SHARE = 0.9  # of the width that a horizontal rule crosses
COLUMN_GAP_PX = 11  # wider than a space
RULE_GAP_PX = 4  # what is left where a rule was
TEXT_HEIGHT_PX = (6, 32)
MIN_TEXT_WIDTH_PX = 5
MIN_TEXT_DENSITY = 0.13  # the share of a segment's pixels that are edges; a curve has less
MAX_SPACE = 0.8  # between two words of a cell, in heights

type Row = Sequence[Box]


class Marks(NamedTuple):
    """The segments of text and the drawings in a picture."""

    segments: Sequence[Box] = ()
    drawings: Sequence[Box] = ()

    def within(self, part: Box) -> Marks:
        """Those in a part of the picture."""
        return Marks(*([box for box in boxes if part.contains(box.mid_x, box.mid_y)] for boxes in self))


def find_marks(picture: Image) -> Marks:
    """Cut a picture into its marks. A photograph has none."""
    strokes = _strokes(picture)
    if strokes is None:
        return Marks()
    segments: list[Box] = []
    drawings: list[Box] = []
    for box in _cut(strokes):
        if _is_text(box, strokes):
            segments.append(box)
        elif min(box.width, box.height) >= TEXT_HEIGHT_PX[0]:
            drawings.append(box)
    return Marks(segments, drawings)


def rows_of(segments: Iterable[Box]) -> list[list[Box]]:
    """Group segments into rows of cells. A wrapped label is one cell if a figure is centred beside it."""
    from_top = sorted(segments, key=lambda box: box.top)
    bands = group_consecutive(from_top, lambda band, box: any(box.top < other.bottom for other in band))
    return [join_consecutive(sorted(band), _is_in_cell, lambda *boxes: Box.around(boxes)) for band in bands]


def length_of(boxes: Iterable[Box]) -> float:
    """The sum of their widths."""
    return sum(box.width for box in boxes)


def count_rules(picture: Image, area: Box) -> int:
    """The horizontal lines, and edges of fills, that run across an area."""
    from PIL import ImageChops  # slow to import

    part = picture.crop(area)
    steps = _above(ImageChops.difference(part, ImageChops.offset(part, 0, 1)), MIN_CONTRAST // 2)
    shares = steps.reduce((part.width, 1)).tobytes()
    return len(stretches([share >= MIN_RULE_SHARE * 255 for share in shares], RULE_GAP_PX))


def background_level(picture: Image) -> int:
    """The commonest grey."""
    histogram = picture.histogram()
    return histogram.index(max(histogram))


def stretches(inked: Sequence[int], gap: int) -> list[tuple[int, int]]:
    """The start and end of each stretch of ink (ones), where a blank of `gap` pixels separates two."""
    return [match.span() for match in re.finditer(rb"\x01++(?:\x00{0,%d}\x01++)*+" % (gap - 1), bytes(inked))]


def _strokes(picture: Image) -> Image | None:
    """The sides of all strokes but rules as 255, whatever their colour. None if little of the picture is flat."""
    from PIL import ImageChops, ImageFilter  # slow to import

    steps = ImageChops.difference(picture, ImageChops.offset(picture, 1, 0))  # horizontal rules leave none
    if sum(steps.histogram()[: MAX_FLAT_STEP + 1]) < MIN_FLAT_SHARE * picture.width * picture.height:
        return None
    faint = _above(steps, MIN_CONTRAST // 2)
    rules = _above(faint.filter(ImageFilter.BoxBlur((0, RULE_RADIUS_PX))), MIN_RULE_LEVEL)
    whole_rules = _above(rules.filter(ImageFilter.BoxBlur((1, RULE_RADIUS_PX))), 1)
    return ImageChops.subtract(_above(steps, MIN_CONTRAST), whole_rules)


def _above(picture: Image, level: int) -> Image:
    return picture.point([0] * level + [255] * (256 - level))


def _cut(strokes: Image) -> Iterator[Box]:
    """Yield the parts of a picture that no blank row and no gap between columns divides."""
    pending = [Box(0, 0, *strokes.size)]
    while pending:
        box = pending.pop()
        across, down = strokes.crop(box).getprojection()
        parts = [box._replace(top=box.top + start, bottom=box.top + end) for start, end in stretches(down, 1)]
        if parts == [box]:
            # The lines of headers that are centred in height leave no blank row, and their columns may be close.
            columns = stretches(across, COLUMN_GAP_PX if box.height <= TEXT_HEIGHT_PX[1] else RULE_GAP_PX)
            parts = [box._replace(x0=box.x0 + start, x1=box.x0 + end) for start, end in columns]
        if parts == [box]:
            yield box
        else:
            pending += parts


def _is_text(box: Box, strokes: Image) -> bool:
    lowest, highest = TEXT_HEIGHT_PX
    if not lowest <= box.height <= highest or box.width < MIN_TEXT_WIDTH_PX:
        return False
    edges: int = strokes.crop(box).histogram()[255]
    return edges >= MIN_TEXT_DENSITY * box.width * box.height


def _is_in_cell(cell: Box, box: Box) -> bool:
    is_wrapped = cell.height > TEXT_HEIGHT_PX[1]  # its lines leave no space that runs through them all
    return box.x0 - cell.x1 < (RULE_GAP_PX if is_wrapped else MAX_SPACE * min(cell.height, box.height))
