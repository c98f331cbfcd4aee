"""Tell a bar that redacts words from the drawings that float harmlessly.

A Word file has no layout, and ours is rough. Crests, signatures, text boxes and coloured shapes are common, and often
land on words in our layout only. So nothing counts as a cover unless its look says that it is one.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from agendaparse.document import Box
from agendaparse.readers.invisible import UNKNOWN, is_black
from agendaparse.readers.word.fills import fill_of
from agendaparse.readers.word.markup import W
from agendaparse.readers.word.shapes import Floating

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MIN_COVER_WIDTH = 20.0  # points; a narrower shape is a bullet or a status
MIN_COVER_HEIGHT = 9.0  # a thinner one is a rule
MAX_COVER_HEIGHT = 850.0  # a page
MAX_TILT = 2.0  # degrees by which a hand-drawn bar may be askew


def cover_of(bar: Floating, left: float, right: float, theme: Mapping[str, int]) -> Box | None:
    """The place of a floating bar of redaction, from the top of its paragraph; None for any other drawing.

    Args:
        bar: A drawing that takes no room.
        left: Where the text starts.
        right: Where it ends.
        theme: The theme's colours.
    """
    if bar.is_behind or bar.outline != "block" or not _looks_like_redaction(bar.shape, theme):
        return None
    box = _place(bar, left, right)
    if box is None or box.width < MIN_COVER_WIDTH or not MIN_COVER_HEIGHT <= box.height <= MAX_COVER_HEIGHT:
        return None
    return box


def _looks_like_redaction(shape: Element, theme: Mapping[str, int]) -> bool:
    """Whether a shape is plain black without words, or has any plain colour and only says "Redacted"."""
    fill = fill_of(shape, theme)
    if fill is None or fill == UNKNOWN:
        return False
    label = "".join(filter(str.isalnum, "".join(text.text or "" for text in shape.iter(f"{W}t"))))
    return label.lower() == "redacted" if label else is_black(fill)


def _place(bar: Floating, left: float, right: float) -> Box | None:
    """The box of a rectangle that is upright, upside down or on its side; None if it has no known place in the text."""
    quarters, tilt = divmod(bar.turn + MAX_TILT, 90)
    x = _left_edge(bar, left, right)
    if x is None or bar.y is None or not tilt <= 2 * MAX_TILT:
        return None
    middle_x = x + bar.width / 2
    middle_y = bar.y + bar.height / 2
    width, height = (bar.height, bar.width) if quarters % 2 else (bar.width, bar.height)
    return Box(middle_x - width / 2, middle_y - height / 2, middle_x + width / 2, middle_y + height / 2)


def _left_edge(bar: Floating, left: float, right: float) -> float | None:
    """Where a shape starts before it is turned. Only the left edge of the page is known."""
    if bar.origin == "page":
        return 0.0 if bar.alignment == 0 else bar.x
    if bar.origin is None:
        return None
    if bar.alignment is not None:
        return left + bar.alignment * (right - left - bar.width)
    return None if bar.x is None else left + bar.x
