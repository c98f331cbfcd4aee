"""Find the horizontal and vertical edges of a page, however they were drawn.

A border may be a stroked line, a thin filled bar, one piece for each cell, a double or dotted line, or only the place
where two fills meet. Each becomes an `Edge`. All lengths are in points.
"""

from collections import deque
from collections.abc import Iterable
from itertools import pairwise
from operator import itemgetter
from typing import NamedTuple

from agendaparse.document import Box, Run, Shape
from agendaparse.utils.grouping import group_consecutive, group_pairs

SNAP = 3.0  # lines this close look like one: a double border, or the sides of neighbouring fills
MIN_LENGTH = 5.0
MAX_LINE_THICKNESS = 4.0  # a thicker fill is an area
PAGE_SHARE = 0.88  # a frame or fill with this share of the page's width and height belongs to the page
MAX_OVERHANG = 2.0  # of an underline beyond its words; a border extends further, by the margin of a cell
MAX_UNDERLINED_GAP = 36.0  # between two words: one tab
DECORATED_BASELINES = range(-4, 6)  # how far below an underline or strike-through the baseline of its words may be
MAX_ICON_SIZE = 26.0  # of the text box around an arrow or symbol
RECENT_FILLS = 200  # fills before an icon that are searched for the fill of its cell
MIN_PADDING = 1.0  # between the border of a cell and its text
WHITE = 0xFFFFFF


class Edge(NamedTuple):
    """A horizontal or vertical line.

    Attributes:
        at: Its y if it is horizontal, and its x if it is vertical.
        start, end: Its extent in the other direction.
        ruled: Whether it is drawn as a line, and is not only the side of a fill.
    """

    at: float
    start: float
    end: float
    ruled: bool


_Stroke = tuple[float, float, float, bool]
"""An edge as it was drawn, before it is joined to others. A plain tuple is much quicker to make."""


def edges_of(
    shapes: Iterable[Shape], width: float, height: float, runs: Iterable[Run] = ()
) -> tuple[list[Edge], list[Edge]]:
    """Return the horizontal and the vertical edges of a page, joined where they touch and sorted by position.

    Lines that underline or strike through the words of `runs` are left out.
    """
    words = _boxes_by_baseline(runs)
    horizontal: set[_Stroke] = set()
    vertical: set[_Stroke] = set()
    fills: deque[Shape] = deque(maxlen=RECENT_FILLS)
    for shape in shapes:
        if shape.kind == "drawing":
            continue
        x0, top, x1, bottom = shape.box
        flat = bottom - top <= MAX_LINE_THICKNESS
        narrow = x1 - x0 <= MAX_LINE_THICKNESS
        if flat or narrow:  # a dot of a dotted line, or the corner of two lines, is both
            ruled = shape.kind == "rule"  # a thin fill may be a highlighted space
            if narrow:
                vertical.add(((x0 + x1) / 2, top, bottom, ruled))
            if flat and (narrow or not _decorates(shape.box, words)):
                horizontal.add(((top + bottom) / 2, x0, x1, ruled))
        elif (x1 - x0 < PAGE_SHARE * width or bottom - top < PAGE_SHARE * height) and _has_visible_sides(shape, fills):
            ruled = shape.kind == "frame" or shape.stroke is not None
            fills.append(shape)
            horizontal.update(((top, x0, x1, ruled), (bottom, x0, x1, ruled)))
            vertical.update(((x0, top, bottom, ruled), (x1, top, bottom, ruled)))
    return _join_strokes(horizontal), _join_strokes(vertical)


def _has_visible_sides(shape: Shape, fills: deque[Shape]) -> bool:
    """Whether a rectangle can be seen. A white one cannot, nor one behind text or an icon in a cell of its colour."""
    if shape.kind == "frame" or shape.stroke is not None:
        return True
    if (shape.fill == WHITE and shape.kind == "area") or (fills and _is_text_shading(shape, fills[-1])):
        return False
    box = shape.box
    return max(box.x1 - box.x0, box.bottom - box.top) > MAX_ICON_SIZE or not any(
        other.fill == shape.fill and other.box.width > 2 * box.width and other.box.contains(box.mid_x, box.mid_y)
        for other in fills
    )


def _is_text_shading(shape: Shape, cell: Shape) -> bool:
    """Whether a fill is inside the padding of a cell of the same colour. Word draws one behind each line of text."""
    inner, outer = shape.box, cell.box
    if shape.fill != cell.fill or 2 * inner.width < outer.width:
        return False
    is_inset = inner.x0 > outer.x0 + MIN_PADDING and inner.x1 < outer.x1 - MIN_PADDING
    return is_inset and inner.top > outer.top - MIN_PADDING and inner.bottom < outer.bottom + MIN_PADDING


def _boxes_by_baseline(runs: Iterable[Run]) -> dict[int, list[Box]]:
    """The boxes of the horizontal runs, by their baseline in whole points."""
    return group_pairs((int(run.baseline), run.box) for run in runs if run.rotation == 0)


def _decorates(rule: Box, words: dict[int, list[Box]]) -> bool:
    """Whether a line runs under or through words, and no further than they do, nor from a label to its figure."""
    x0, top, x1, bottom = rule
    y = int((top + bottom) / 2)
    for offset in DECORATED_BASELINES:
        if y + offset in words and (
            touched := [box for box in words[y + offset] if box.x0 < x1 - 1 and box.x1 > x0 + 1]
        ):
            around = Box.around(touched)
            ends_with_words = around.x0 <= x0 + MAX_OVERHANG and around.x1 >= x1 - MAX_OVERHANG
            if ends_with_words and _widest_gap(touched) <= MAX_UNDERLINED_GAP:
                return True
    return False


def _widest_gap(words: list[Box]) -> float:
    return max((right.x0 - left.x1 for left, right in pairwise(sorted(words))), default=0.0)


def _join_strokes(strokes: set[_Stroke]) -> list[Edge]:
    """Snap strokes to common positions, and join those that continue each other."""
    groups = group_consecutive(sorted(strokes), lambda group, stroke: stroke[0] - group[0][0] <= SNAP)
    return [edge for group in groups for edge in _join_collinear(group) if edge.end - edge.start >= MIN_LENGTH]


def _join_collinear(strokes: list[_Stroke]) -> list[Edge]:
    """Join strokes at about one position. If some are ruled, their mean is the position of all."""
    positions = [stroke[0] for stroke in strokes if stroke[3]] or [stroke[0] for stroke in strokes]
    at = sum(positions) / len(positions)
    (_, start, end, ruled), *others = sorted(strokes, key=itemgetter(1))
    edges = []
    for _, next_start, next_end, next_ruled in others:
        if next_start - end > SNAP:
            edges.append(Edge(at, start, end, ruled))
            start = next_start
            end = next_end
            ruled = next_ruled
        else:
            end = next_end if next_end > end else end
            ruled = ruled or next_ruled
    return [*edges, Edge(at, start, end, ruled)]
