"""Recognise a chart whose labels stand in rows and columns, as the cells of a table do."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from statistics import median
from typing import TYPE_CHECKING

from agendaparse.document import Box
from agendaparse.readers.pictures.marks import MAX_FLAT_STEP, RULE_GAP_PX, Row, background_level, length_of, stretches

if TYPE_CHECKING:
    from PIL.Image import Image

MAX_SCALE_SHARE = 0.2
MIN_BARS = 3
MIN_BAR_PX = 12
MAX_SCALE_TEXT_PX = 60
MIN_COLUMN_GAP = 0.5  # between two columns of a chart, relative to their width
MIN_COLUMN_HEIGHT_SHARE = 0.3  # of the rows; the others are its title, axis and key
MIN_FILL_CONTRAST = 16  # of 255
MIN_BAR_FLAT_SHARE = 0.7  # of its pixels; blurred words have less


def is_chart(picture: Image, rows: Sequence[Row]) -> bool:
    """Whether some rows of text are the labels of an axis, of bars or of columns."""
    if has_axis(rows):
        return True
    background = background_level(picture)
    return _has_bars(picture, rows, background) or _has_columns(picture, rows, background)


def has_axis(rows: Sequence[Row]) -> bool:
    """Whether the upper rows have far less text than a lower row of cells, as the scale has above a chart's labels."""
    upper, lower = rows[: len(rows) // 2], rows[len(rows) // 2 :]
    longest = max((length_of(row) for row in lower if len(row) > 1), default=0.0)
    return bool(upper) and median(map(length_of, upper)) < MAX_SCALE_SHARE * longest


def _has_bars(picture: Image, rows: Sequence[Row], background: int) -> bool:
    """Whether most rows are beside fills that start at one axis and differ in length, as in a horizontal bar chart."""
    middles = (int(Box.around(row).mid_y) for row in rows)
    fills = (fill for y in middles for fill in _fills(picture, y, background))
    bars = {(start // RULE_GAP_PX, end // RULE_GAP_PX) for start, end in fills}  # in steps that hide their blur
    lengths = Counter(start for start, _ in bars)
    return max(lengths.values(), default=0) >= max(MIN_BARS, len(rows) / 2)


def _has_columns(picture: Image, rows: Sequence[Row], background: int) -> bool:
    """Whether fills run down past many rows with wide, empty paper between them, as in a column chart with labels.

    Shaded columns of a table may do that too, but its rows have names, where a chart has the numbers of its scale.
    """
    crossed = [pair for pair in pairwise(rows) if _count_columns(picture, *pair, background) >= MIN_BARS]
    has_names = any(upper[0].width > MAX_SCALE_TEXT_PX for upper, _ in crossed)
    return len(crossed) >= MIN_COLUMN_HEIGHT_SHARE * len(rows) and not has_names


def _count_columns(picture: Image, upper: Row, lower: Row, background: int) -> int:
    """The fills between two rows that have a wide gap on their right, in which neither row has text."""
    y = int(Box.around(upper).bottom + Box.around(lower).top) // 2
    return sum(
        following - end >= MIN_COLUMN_GAP * (end - start)
        and not any(end < cell.mid_x < following for cell in (*upper, *lower))
        for (start, end), (following, _) in pairwise(_fills(picture, y, background))
    )


def _fills(picture: Image, y: int, background: int) -> Iterator[tuple[int, int]]:
    """The start and end of each filled stretch in a row of pixels."""
    levels = picture.crop((0, y, picture.width, y + 1)).tobytes()
    is_filled = [abs(level - background) >= MIN_FILL_CONTRAST for level in levels]
    for start, end in stretches(is_filled, RULE_GAP_PX):  # the gaps are white letters and rules
        flat = sum(abs(left - right) <= MAX_FLAT_STEP for left, right in pairwise(levels[start:end]))
        if flat >= max(MIN_BAR_PX, MIN_BAR_FLAT_SHARE * (end - start)):
            yield start, end
