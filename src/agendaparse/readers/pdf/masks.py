"""The pixels in which two renderings of a region differ to the eye."""

from __future__ import annotations

from collections.abc import Callable

from PIL import Image, ImageChops

from agendaparse.document import Box
from agendaparse.readers.invisible import MAX_BLACK_CHANNEL, SAME_COLOUR
from agendaparse.readers.pdf.rendering import Raster

_ONE_BLACK = bytes(max(value, MAX_BLACK_CHANNEL) for value in range(256))
_NOTICED = [255 * (step > SAME_COLOUR) for step in range(256)]


class Mask:
    """Where a rendering differs from another of the same region."""

    def __init__(self, shown: Raster, other: Raster, *, only_strokes: bool) -> None:
        """With `only_strokes`, flat colour in `shown` does not count: a picture that is blank there shows no word."""
        self._raster = shown
        picture = _picture(shown)
        self._mask = _difference(picture, _picture(other))
        if only_strokes:
            self._mask = ImageChops.darker(self._mask, _difference(picture, ImageChops.offset(picture, 1, 0)))

    def along(self, line: Box, is_sideways: bool) -> Callable[[Box], bool]:
        """A test of whether a line has a difference along a box. What was not rendered is taken to have one."""
        left, top, right, bottom = self._raster.nearest_pixels(line)
        left, top = max(left, 0), max(top, 0)
        right, bottom = min(right, self._mask.width), min(bottom, self._mask.height)
        is_rendered = left < right and top < bottom
        differs = self._mask.crop((left, top, right, bottom)).getprojection()[is_sideways] if is_rendered else []

        def has_difference(box: Box) -> bool:
            x0, y0, x1, y1 = self._raster.nearest_pixels(box)
            start, end = (y0 - top, y1 - top) if is_sideways else (x0 - left, x1 - left)
            stretch = differs[max(start, 0) : max(end, 0)]
            return any(stretch) or not stretch

        return has_difference


def _picture(raster: Raster) -> Image.Image:
    return Image.frombytes("RGB", (raster.width, raster.height), raster.pixels.translate(_ONE_BLACK), "raw", "BGRX")


def _difference(picture: Image.Image, other: Image.Image) -> Image.Image:
    return ImageChops.difference(picture, other).point(3 * _NOTICED).convert("L")
