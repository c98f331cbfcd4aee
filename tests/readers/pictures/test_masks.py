"""The morphology of masks."""

import pytest
from PIL import Image

from agendaparse.readers.pictures.masks import ACROSS, closed, ends, grown, mask_of, opened, spread, starts

ROW = 0b0001111100110100000


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (opened(ROW, 2, ACROSS), 0b0001111100110000000),
        (opened(ROW, 5, ACROSS), 0b0001111100000000000),
        (opened(ROW, 6, ACROSS), 0),
        (closed(ROW, 2, ACROSS), 0b0001111100111100000),
        (closed(ROW, 3, ACROSS), 0b0001111111111100000),
        (spread(0b100, 3, ACROSS), 0b11100),
        (grown(0b100, 1, ACROSS), 0b1110),
        (starts(ROW, ACROSS), 0b0001000000100100000),
        (ends(ROW, ACROSS), 0b0000000100010100000),
        (opened(0x81_80_C0, 3, 8), 0x80_80_80),
    ],
)
def test_an_operation(found, expected):
    assert found == expected


def test_a_mask_starts_at_the_top_left_and_pads_its_rows():
    picture = Image.frombytes("L", (3, 2), bytes([10, 9, 19, 20, 15, 0]))
    assert mask_of(picture, range(10, 20)) == 0b10100000_01000000
