"""The interface of an OCR engine."""

from collections.abc import Sequence
from typing import Literal, Protocol

import numpy as np
from numpy.typing import NDArray

from agendaparse.readers.scan.words import Word

Pixels = NDArray[np.uint8]
"""A picture: rows of pixels, grey (two axes) or blue, green, red (three)."""

Shape = Literal["page", "block", "line"]
"""What a picture shows: a whole page, one column of lines, or one line."""


class OcrEngine(Protocol):
    """Reads the words in pictures."""

    name: str

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        """Return the words of each greyscale image (dark on light), in reading order.

        Args:
            pictures: The images. They are passed together because an engine may be slow to start.
            shape: What all of them show.
            dpi: Dots per inch.

        Raises:
            EngineError: The engine failed.
        """
        ...


class EngineError(Exception):
    """An OCR engine failed on a picture."""
