"""Black-and-white pictures as integers, with one bit for each pixel, and their morphology.

A shift by one bit moves a mask across, and a shift by the width of a row moves it down. That is the `step` of each
function. Integers do this many times faster than Pillow's filters, and NumPy is only an extra.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from PIL.Image import Image

ACROSS = 1

type Mask = int


def mask_of(picture: Image, levels: range) -> Mask:
    """The pixels of a grey picture that have one of some levels. Each row is padded to whole bytes."""
    table = [0] * levels.start + [255] * len(levels) + [0] * (256 - levels.stop)
    return int.from_bytes(picture.point(table, "1").tobytes())


def spread(mask: Mask, length: int, step: int) -> Mask:
    """Draw each pixel out to a length, to the left or upwards."""
    for shift in _doublings(length):
        mask |= mask << shift * step
    return mask


def grown(mask: Mask, radius: int, step: int) -> Mask:
    """Add some pixels on both sides (dilation)."""
    return spread(mask, 2 * radius + 1, step) >> radius * step


def opened(mask: Mask, length: int, step: int) -> Mask:
    """Keep only the stretches that have at least a length."""
    return spread(_shortened(mask, length, step), length, step)


def closed(mask: Mask, length: int, step: int) -> Mask:
    """Fill the gaps that are shorter than a length."""
    return _shortened(spread(mask, length, step), length, step)


def starts(mask: Mask, step: int) -> Mask:
    """The left or top pixel of each stretch."""
    return mask & ~(mask >> step)


def ends(mask: Mask, step: int) -> Mask:
    """The right or bottom pixel of each stretch."""
    return mask & ~(mask << step)


def _shortened(mask: Mask, length: int, step: int) -> Mask:
    for shift in _doublings(length):
        mask &= mask >> shift * step
    return mask


def _doublings(length: int) -> Iterator[int]:
    """The shifts that make one pixel a stretch of this length: 1, 2, 4 and 2 for 10."""
    done = 1
    while done < length:
        yield min(done, length - done)
        done *= 2
