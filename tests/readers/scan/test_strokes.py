"""Correcting bars and dashes by their ink."""

import pytest

pytest.importorskip("cv2")

from agendaparse.readers.scan.components import find_components
from agendaparse.readers.scan.image import to_grey
from agendaparse.readers.scan.strokes import fix_strokes, trim_underlined
from agendaparse.readers.scan.words import Word
from tests.readers.scan.draw import blank, word

# Left, top, right and bottom. The baseline is at 30.
STEM = (5, 0, 9, 30)
FLAG = (0, 3, 5, 7)
HEAD = (0, 0, 14, 2)
FOOT = (0, 28, 14, 30)


def corrected(text, strokes, *, gap=12, box=(50, 70, 64, 100)):
    page = blank(300, 200)
    for left, top, right, bottom in strokes:
        page[70 + top : 70 + bottom, 50 + left : 50 + right] = 0
    misread = Word(text, *box, 100, 40, 50, 1)
    fix_strokes([misread, word("against", misread.x1 + gap)], find_components(to_grey(page)))
    return misread.text


@pytest.mark.parametrize(
    ("text", "strokes", "expected"),
    [
        ("|", [STEM, FLAG], "1"),
        ("|", [STEM, FOOT], "1"),  # a thin flag fades
        ("|,", [STEM, FLAG, FOOT], "1,"),
        ("|", [STEM], "I"),
        ("|", [STEM, HEAD, FOOT], "I"),
        ("|", [STEM, (2, 3, 5, 5)], "I"),  # a speck
        ("|", [(6 - step, 5 * step, 10 - step, 5 * step + 5) for step in range(6)], "I"),  # italic
        ("|", [(5, 3, 9, 38)], "|"),  # a printed bar hangs below the line
        ("|", [(5, -20, 9, 30)], "|"),
        ("|", [(5, 18, 9, 30)], "|"),
        ("|", [STEM, (12, 0, 14, 30)], "|"),
        ("~", [(0, 18, 20, 20)], "–"),
        ("~—", [(0, 18, 20, 20)], "–"),
        ("~", [(0, 15, 18, 21)], "~"),
        ("--", [(0, 18, 6, 19), (8, 18, 14, 19)], "--"),
    ],
)
def test_a_stroke_is_read_by_its_shape(text, strokes, expected):
    assert corrected(text, strokes) == expected


def test_only_a_one_needs_no_word_beside_it():
    assert corrected("|", [STEM, FLAG], gap=100) == "1"
    assert corrected("|", [STEM], gap=100) == "|"


def test_an_i_may_end_a_line():
    to_the_left = -(word("against", 0).x1 + 26)
    assert corrected("|", [STEM], gap=to_the_left) == "I"


@pytest.mark.parametrize("left", [52, 60])
def test_the_box_of_a_bar_may_be_beside_its_ink(left):
    assert corrected("|", [STEM], box=(left, 70, left + 1, 100)) == "I"


@pytest.mark.parametrize(("line", "left"), [(1, 167.5), (2, 90)])
def test_a_word_with_the_box_of_its_underline_stays_in_order(line, left):
    underlined = Word("CLOCK", 90, 78, 250, 104, 100, 30, 90, line)
    trim_underlined([word("TOWN", 100), underlined, word("–", 260, line=line)])
    assert (underlined.x0, underlined.x1) == (left, 250)
