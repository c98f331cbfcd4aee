"""Find the words that a picture or a drawing shows again, exactly at their place.

A printer driver that flattens transparency paints a part of the page again, over the real text. Removing that text
changes no pixel, and yet anyone can read it. A photograph or a picture of other words lacks the shapes of its letters.
"""

from collections.abc import Mapping
from itertools import groupby, product
from statistics import correlation, fmean

from PIL import Image, ImageChops, ImageFilter

from agendaparse.document import Box
from agendaparse.readers.invisible import SAME_COLOUR
from agendaparse.readers.pdf.masks import Rendering

# Correlations between letters and the page. The same words have about 0.9, and others in the same font about 0.5.
MIN_LINE_SIMILARITY = 0.75  # the mean of a line, because a short word may be like anything by chance
MIN_WORD_SIMILARITY = 0.65
MIN_SIZE_PX = 5  # smaller words all look alike
BLUR_PX = 0.6  # which evens out the ways in which two programs smooth a letter

_SHIFTS_PX = tuple(product((0, -1, 1), repeat=2))  # letters and pictures are each moved to whole pixels


class Likeness:
    """Compares the letters of some text with the finished page."""

    def __init__(self, letters: Rendering, blank: Rendering, finished: Rendering) -> None:
        """Take three renderings of one region.

        Args:
            letters: The text without any paint at its place.
            blank: The same without the text.
            finished: All the paint, but no text. Words that are typed again are read from their own text.
        """
        self._raster = finished.raster
        self._ink = _smooth_grey(ImageChops.difference(letters.picture, blank.picture))
        self._finished = _smooth_grey(finished.picture)

    def redrawn(self, boxes: Mapping[int, Box]) -> set[int]:
        """The offsets of those characters of a line whose word the page shows. `boxes` has no spaces."""
        neighbours = groupby(enumerate(boxes), key=lambda pair: pair[1] - pair[0])
        words = [tuple(offset for _, offset in word) for _, word in neighbours]
        scores = {word: self._best_similarity(Box.around(boxes[offset] for offset in word)) for word in words}
        not_blank = [scores[word] for word in words if scores[word] for _ in word]
        if not not_blank or fmean(not_blank) < MIN_LINE_SIMILARITY:
            return set()
        return {offset for word in words if scores[word] >= MIN_WORD_SIMILARITY for offset in word}

    def _best_similarity(self, word: Box) -> float:
        left, top, right, bottom = self._raster.nearest_pixels(word)
        ink = self._ink.crop((left, top, right, bottom))
        places = (self._finished.crop((left + x, top + y, right + x, bottom + y)) for x, y in _SHIFTS_PX)
        return max(_similarity(ink, place) for place in places)


def _smooth_grey(picture: Image.Image) -> Image.Image:
    return picture.convert("L").filter(ImageFilter.GaussianBlur(BLUR_PX))


def _similarity(ink: Image.Image, place: Image.Image) -> float:
    """From 0 to 1, whether the letters are darker or lighter than their background. A flat place is like nothing."""
    pixels = ink.tobytes(), place.tobytes()
    is_flat = any(max(greys) - min(greys) <= SAME_COLOUR for greys in pixels)
    return 0.0 if is_flat else abs(correlation(*pixels))
