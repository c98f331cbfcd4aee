import cv2
import numpy as np
import pytest

from agendaparse.readers.scan.components import Components, Rect, find_components
from agendaparse.readers.scan.image import to_grey
from tests.readers.scan.draw import blank, word, write

pytestmark = pytest.mark.extended

RULE = Rect(50, 106, 400, 108)


def test_underlined_words_get_their_own_baseline() -> None:
    page = blank()
    write(page, "Minutes", 60, 100)
    underlined = word("Minutes", 60, y=108)
    find_components(to_grey(page)).remove_underlines([underlined], [RULE])
    assert underlined.baseline == pytest.approx(100, abs=2)
    assert underlined.bottom == underlined.baseline


def test_words_with_descenders_follow_their_line() -> None:
    page = blank()
    write(page, "Minutes", 60, 100)
    words = [word("Minutes", 60, y=108), word("paying,", 200, y=110), word("other", 60, y=300, line=2)]
    find_components(to_grey(page)).remove_underlines(words, [RULE])
    assert words[1].baseline == words[0].baseline
    assert words[2].baseline == 300


def test_words_without_an_underline_keep_their_baseline() -> None:
    page = blank()
    write(page, "Minutes", 60, 100)
    underlined = word("Minutes", 60, y=104)
    find_components(to_grey(page)).remove_underlines([underlined], [Rect(500, 106, 800, 108), Rect(50, 300, 400, 302)])
    assert underlined.baseline == 104


@pytest.mark.parametrize("ink_share", [0, 0.05, 0.4, 1])
def test_boxes_and_areas_are_those_of_opencv(ink_share):
    ink = 255 * (np.random.default_rng(1).random((60, 80)) < ink_share).astype(np.uint8)
    expected = cv2.connectedComponentsWithStats(ink, connectivity=8)[2][1:]
    assert Components(ink).boxes.tolist() == expected.tolist()
