import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.components import Rect, find_components
from agendaparse.readers.scan.icons import find_icons
from agendaparse.readers.scan.image import to_grey
from agendaparse.readers.scan.words import Word
from tests.readers.scan.draw import DPI, Pixels, blank, word

pytestmark = pytest.mark.extended

CELL = Rect(100, 100, 200, 180)
ARROW = [(150, 120), (166, 140), (156, 140), (156, 160), (144, 160), (144, 140), (134, 140)]
ONE = [(146, 120), (156, 120), (156, 160), (146, 160), (146, 132), (136, 136), (136, 130)]


def page_with(outline: list[tuple[int, int]], *, filled: bool) -> Pixels:
    page = blank()
    corners = [np.array(outline, np.int32)]
    if filled:
        cv2.fillPoly(page, corners, (0, 0, 0))
    else:
        cv2.polylines(page, corners, True, (0, 0, 0), 2)
    return page


@pytest.mark.parametrize(
    ("outline", "filled", "ocr_text", "is_icon"),
    [
        (ARROW, True, "4", True),
        (ARROW, False, "4", True),  # an arrow drawn as an outline
        (ARROW, False, ">", True),
        (ARROW, False, "O", False),  # a letter
        (ONE, True, "1.", False),  # the number of an item
        (ONE, True, "1", False),  # a digit alone in its cell
    ],
)
def test_arrows_are_distinguished_from_digits(
    outline: list[tuple[int, int]], filled: bool, ocr_text: str, is_icon: bool
) -> None:
    page = page_with(outline, filled=filled)
    found = Word(ocr_text, 134, 120, 167, 161, 160, 40, 95, 1)
    other = word("Target", 400)
    shapes, words = find_icons(page, find_components(to_grey(page)), [other, found], [CELL], (255, 255, 255), DPI)
    assert (len(shapes) == 1, found not in words) == (is_icon, is_icon)
    assert other in words
