import cv2
import pytest

from agendaparse.readers.scan.components import Rect, find_components
from agendaparse.readers.scan.image import to_grey
from agendaparse.readers.scan.stamps import find_emblems, separate_logos, without_emblems
from tests.readers.scan.draw import DPI, blank, word, write

pytestmark = pytest.mark.extended


def test_characters_recognised_inside_a_crest_are_dropped() -> None:
    page = blank()
    write(page, "Parish Council", 60, 100)
    write(page, "Ward", 690, 320)
    cv2.ellipse(page, (700, 120), (50, 60), 0, 0, 360, (0, 0, 0), 8)
    text = [word("Parish", 60, size=30), word("Council", 180, size=30)]
    rim, inside = word("S", 630, y=90, confidence=86, line=2), word("<", 690, y=130, confidence=71, line=3)
    below, confident = word("Wand", 690, y=320, confidence=80, line=4), word("Parish", 660, y=130, line=5)
    words = [*text, rim, inside, below, confident]
    emblems = find_emblems(words, find_components(to_grey(page)), DPI)
    assert len(emblems) == 1
    assert without_emblems(words, emblems) == [*text, below, confident]


def test_titles_and_page_borders_are_not_emblems() -> None:
    page = blank()
    write(page, "Forward Plan", 60, 200, 1.6, 4)
    cv2.rectangle(page, (5, 5), (890, 690), (0, 0, 0), 4)
    assert not find_emblems([word("Forward", 60, y=200, size=45)], find_components(to_grey(page)), DPI)


def test_the_lettering_of_a_logo_is_separated_from_the_titles_near_it() -> None:
    lettering = word("Council", 620, y=90, line=1)
    titles = [
        word("Harbour", 520, y=130, line=2),
        word("Board", 640, y=130, line=2),
        word("AGENDA", 620, y=170, line=3),
    ]
    words = [lettering, *titles]
    assert separate_logos(words, [Rect(560, 40, 760, 200)], 2000) == (titles, [lettering])
    assert separate_logos(words, [Rect(40, 40, 240, 200)], 2000) == (words, [])


def test_a_name_that_wraps_beside_a_crest_is_no_logo() -> None:
    words = [word("Ambry", 620, y=90, line=1), word("Parish", 520, y=130, line=2), word("Council", 640, y=130, line=2)]
    words.append(word("EXECUTIVE", 620, y=170, line=3))
    assert separate_logos(words, [Rect(560, 40, 760, 200)], 2000) == (words, [])
