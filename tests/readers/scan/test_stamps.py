import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.components import find_components
from agendaparse.readers.scan.image import to_grey
from agendaparse.readers.scan.stamps import separate_stamps
from tests.readers.scan.draw import Pixels, blank, word, write

pytestmark = pytest.mark.extended

BODY = [word(text, x, y=100) for text, x in (("Minutes", 60), ("of", 200), ("the", 250), ("Cabinet", 310))]


def stamped_page(degrees: float, *, framed: bool) -> Pixels:
    """A page stamped at an angle; the frame's lines are close to the letters."""
    page = blank()
    write(page, "RECEIVED", 300, 420, 1.4, 3)
    if framed:
        cv2.line(page, (290, 432), (520, 432), (0, 0, 0), 3)
        cv2.line(page, (530, 360), (530, 440), (0, 0, 0), 3)
    matrix = cv2.getRotationMatrix2D((410, 400), degrees, 1.0)
    return np.asarray(cv2.warpAffine(page, matrix, (900, 700), borderValue=(255, 255, 255)), np.uint8)


@pytest.mark.parametrize("framed", [False, True])
@pytest.mark.parametrize(("degrees", "stamped"), [(9, True), (-7, True), (0, False)])
def test_slanted_words_are_a_stamp_with_and_without_their_frame(degrees: float, stamped: bool, framed: bool) -> None:
    found = word("RECEIVED|", 290, y=450, line=2)
    found.top, found.x1 = 345, 545
    words, stamps = separate_stamps([*BODY, found], find_components(to_grey(stamped_page(degrees, framed=framed))))
    assert stamps == ([[found]] if stamped else [])
    assert (found in words) != stamped


@pytest.mark.filterwarnings("error")
def test_marks_above_each_other_are_not_a_stamp() -> None:
    page = blank()
    for y in range(300, 480, 30):
        write(page, "8", 300, y, 0.8, 2)
    found = word("888888", 290, y=470, line=2)
    found.top = 270
    assert separate_stamps([*BODY, found], find_components(to_grey(page)))[1] == []
