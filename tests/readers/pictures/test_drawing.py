"""Rules are told from the strokes that blurred letters make."""

import numpy as np
import pytest

from agendaparse.readers.pictures.drawing import background_of, contrast_of_marks, rules_of
from agendaparse.readers.scan.components import Rect

DPI = 216
LINES = [Rect(20, 40, 150, 80), Rect(160, 40, 260, 80)]


@pytest.mark.parametrize(
    ("y", "end", "is_rule"),
    [(60, 280, False), (74, 145, False), (74, 280, True)],
    ids=["through two cells", "an underline", "under the row"],
)
def test_a_horizontal_stroke(y, end, is_rule):
    pixels = np.full((120, 300, 3), 255, np.uint8)
    pixels[y : y + 2, 25:end] = 0
    background = background_of(pixels, DPI)
    rules = rules_of(pixels, contrast_of_marks(pixels, background, DPI), background, LINES, DPI)
    assert bool(rules.horizontal) == is_rule
