"""Dense bold letters are told from the paper and from the fill of the next row."""

import numpy as np

from agendaparse.readers.pictures.segments import darkness_of


def stems(height):
    """Strokes of two shades, which cover more than the paper does."""
    return np.tile(np.array([255, 255, 255, 255, 150, 150, 0, 0, 60], np.uint8)[None, :, None], (height, 8, 3))


def test_bold_letters_that_fill_a_line_are_ink():
    assert (darkness_of(stems(20))[:, :9] > 127).tolist() == [[False] * 6 + [True] * 3] * 20


def test_the_fill_of_the_row_above_is_no_ink():
    part = stems(20)
    part[:3] = 90
    assert darkness_of(part).any(axis=1).tolist() == [False] * 3 + [True] * 17
