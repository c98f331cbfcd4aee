"""The pixels of a rendered region that tell what a reader sees: where it differs from another, or has strokes."""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager

from PIL import Image, ImageChops, ImageFilter

from agendaparse.document import Box
from agendaparse.readers.invisible import MAX_BLACK_CHANNEL, SAME_COLOUR
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.rendering import Raster

MIN_LEGIBLE_SHARE = 0.5  # of the pixels of letters, between the strokes of a pen
LETTER_RADIUS_PX = 5

_ONE_BLACK = bytes(max(value, MAX_BLACK_CHANNEL) for value in range(256))


@contextmanager
def switched_off(objects: Collection[int]) -> Iterator[None]:
    """Leave some page objects out of what is rendered meanwhile. The handle 0, of an annotation, is ignored."""
    try:
        for address in filter(None, objects):
            bindings.set_active(address, False)
        yield
    finally:
        for address in filter(None, objects):
            bindings.set_active(address, True)


class Rendering:
    """A rendered region as a picture, in which all dark colours are one black.

    Attributes:
        raster: Its place and scale.
        picture: Its pixels in RGB.
    """

    def __init__(self, raster: Raster) -> None:
        """Convert a raster. One without pixels gives an empty picture."""
        self.raster = raster
        size = (raster.width, raster.height) if raster.pixels else (0, 0)
        self.picture = Image.frombytes("RGB", size, raster.pixels.translate(_ONE_BLACK), "raw", "BGRX")


class Mask:
    """Some of the pixels of a rendered region."""

    def __init__(self, raster: Raster, pixels: Image.Image) -> None:
        """Take those pixels of a grey picture of the region that are not 0."""
        self._raster = raster
        self._pixels = pixels

    @classmethod
    def of_difference(cls, shown: Rendering, other: Rendering) -> Mask:
        """Where two renderings of a region differ to the eye."""
        return cls(shown.raster, _difference(shown.picture, other.picture, SAME_COLOUR))

    @classmethod
    def of_strokes(cls, shown: Rendering, is_sideways: bool, contrast: int, blur: float = 0.0) -> Mask:
        """Where the colour changes between two pixels along a line. A picture shows no word where it is flat."""
        picture = shown.picture.filter(ImageFilter.GaussianBlur(blur)) if blur else shown.picture
        shifted = ImageChops.offset(picture, 0, 1) if is_sideways else ImageChops.offset(picture, 1, 0)
        return cls(shown.raster, _difference(picture, shifted, contrast))

    @classmethod
    def of_black(cls, shown: Rendering) -> Mask:
        """Where a rendering is black."""
        return cls(shown.raster, shown.picture.convert("L").point(lambda grey: 255 * (grey <= MAX_BLACK_CHANNEL)))

    def __and__(self, other: Mask) -> Mask:
        """The pixels that are in both."""
        return Mask(self._raster, ImageChops.darker(self._pixels, other._pixels))

    def without_specks_of(self, whole: Mask) -> Mask:
        """The mask without the places at which it has too little of some `whole` letters for them to be read."""
        blur = ImageFilter.BoxBlur(LETTER_RADIUS_PX)
        needed = whole._pixels.filter(blur).point(lambda amount: amount * MIN_LEGIBLE_SHARE)
        lacking = ImageChops.subtract(needed, self._pixels.filter(blur))
        return self & Mask(self._raster, lacking.point(lambda amount: 0 if amount else 255))

    def along(self, line: Box, is_sideways: bool) -> Callable[[Box], bool]:
        """A test of whether a line has a pixel along a box. What was not rendered is taken to have one."""
        left, top, piece = self._crop(line)
        found = piece.getprojection()[is_sideways] if piece else []

        def has_pixel(box: Box) -> bool:
            x0, y0, x1, y1 = self._raster.nearest_pixels(box)
            start, end = (y0 - top, y1 - top) if is_sideways else (x0 - left, x1 - left)
            stretch = found[max(start, 0) : max(end, 0)]
            return any(stretch) or not stretch

        return has_pixel

    def longest_gap(self, line: Box, is_sideways: bool) -> float:
        """The length of the longest stretch of a line that has no pixel, in points."""
        _, _, piece = self._crop(line)
        gaps = bytes(piece.getprojection()[is_sideways] if piece else []).split(b"\1")
        return max(map(len, gaps)) / self._raster.scale

    def across(self, line: Box, is_sideways: bool, bands: int) -> list[float]:
        """The mean number of pixels in a row, for each of some equal bands that run along a line."""
        _, _, piece = self._crop(line)
        if piece is None:
            return [0.0] * bands
        shares = piece.resize((bands, 1) if is_sideways else (1, bands), Image.Resampling.BOX).tobytes()
        return [share / 255 * piece.size[is_sideways] for share in shares]

    def _crop(self, box: Box) -> tuple[int, int, Image.Image | None]:
        """The left and top, in pixels, of the part of a box that was rendered, and that part if there is one."""
        left, top, right, bottom = self._raster.nearest_pixels(box)
        left, top = max(left, 0), max(top, 0)
        right, bottom = min(right, self._pixels.width), min(bottom, self._pixels.height)
        return left, top, self._pixels.crop((left, top, right, bottom)) if left < right and top < bottom else None


def _difference(picture: Image.Image, other: Image.Image, contrast: int) -> Image.Image:
    """White where any channel differs by more than the contrast, and black elsewhere."""
    channels = ImageChops.difference(picture, other).point(lambda step: 255 * (step > contrast))
    return channels.convert("L").point(lambda grey: 255 * (grey > 0))
