"""Bounding boxes and the arithmetic on them."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import NamedTuple

MAX_SIDE_OVERLAP_PT = 2.0  # of two boxes that count as side by side


class Box(NamedTuple):
    """A rectangle in points from the top left of the rotated page; `x0 <= x1` and `top <= bottom`."""

    x0: float
    top: float
    x1: float
    bottom: float

    @property
    def width(self) -> float:
        """Horizontal extent in points."""
        return self.x1 - self.x0

    @property
    def height(self) -> float:
        """Vertical extent in points."""
        return self.bottom - self.top

    @property
    def mid_x(self) -> float:
        """Horizontal centre."""
        return (self.x0 + self.x1) / 2

    @property
    def mid_y(self) -> float:
        """Vertical centre."""
        return (self.top + self.bottom) / 2

    def contains(self, x: float, y: float, slack: float = 0.0) -> bool:
        """Whether the point lies inside, give or take `slack` points."""
        return self.x0 - slack <= x <= self.x1 + slack and self.top - slack <= y <= self.bottom + slack

    def overlap(self, other: Box) -> float:
        """Area shared with another box, in square points."""
        width = min(self.x1, other.x1) - max(self.x0, other.x0)
        height = min(self.bottom, other.bottom) - max(self.top, other.top)
        return width * height if width > 0 and height > 0 else 0.0

    def overlap_x(self, other: Box) -> float:
        """Horizontal extent shared with another box; negative is the gap between them."""
        (x0, _, x1, _), (left, _, right, _) = self, other
        return (right if right < x1 else x1) - (left if left > x0 else x0)  # `min` and `max` are slower

    def overlap_y(self, other: Box) -> float:
        """Vertical extent shared with another box; negative is the gap between them."""
        (_, top, _, bottom), (_, upper, _, lower) = self, other
        return (lower if lower < bottom else bottom) - (upper if upper > top else top)

    def is_left_of(self, other: Box) -> bool:
        """Whether another box is to the right of it, in the same row."""
        return other.x0 >= self.x1 - MAX_SIDE_OVERLAP_PT and self.overlap_y(other) > 0.5 * min(
            self.height, other.height
        )

    @staticmethod
    def around(boxes: Iterable[Box]) -> Box:
        """The smallest box that contains all of `boxes` (at least one)."""
        first, *others = boxes
        if not others:
            return first
        x0, top, x1, bottom = first
        for left, upper, right, lower in others:  # a hot loop: `min` and `max` take twice as long
            x0 = left if left < x0 else x0
            top = upper if upper < top else top
            x1 = right if right > x1 else x1
            bottom = lower if lower > bottom else bottom
        return new_box((x0, top, x1, bottom))


new_box: Callable[[tuple[float, float, float, float]], Box] = partial(tuple.__new__, Box)
"""Make a box from its edges in half the time of `Box`, for code that runs for every word."""
