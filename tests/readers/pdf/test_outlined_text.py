"""Letters drawn as shapes on a page that also has real text."""

import pytest

from agendaparse.document import Box, Shape
from agendaparse.readers.pdf.outlined_text import outlined_text_notices
from tests.layout.build import page, run

LETTERS = [4, 5.5, 3, 6, 5] * 8


def drawn(widths, top=300.0, left=72.0, fill=0):
    shapes = []
    for width in widths:
        shapes.append(Shape("drawing", Box(left, top, left + width, top + 8), fill=fill))
        left += width + 1
    return shapes


@pytest.mark.parametrize(
    ("shapes", "codes"),
    [
        pytest.param(drawn(LETTERS), ["picture-not-read"], id="a path for each letter"),
        pytest.param(drawn([30, 52, 18, 41, 25]), ["picture-not-read"], id="a path for each word"),
        pytest.param(drawn([300]), ["picture-not-read"], id="a path for the line"),
        pytest.param(drawn([300], fill=0x2A2A2A), ["picture-not-read"], id="a dark grey line"),
        pytest.param(drawn(LETTERS[:16]), ["picture-not-read"], id="a few words under the text"),
        pytest.param(drawn(LETTERS[:7]), ["picture-not-read"], id="one word under the text"),
        pytest.param(drawn(LETTERS[:7], top=192, left=30), ["picture-not-read"], id="a word before the text"),
        pytest.param(drawn([300], fill=0x3080C0), [], id="a coloured bar"),
        pytest.param(drawn([66], top=192, left=2), [], id="an arrow to the text"),
        pytest.param(drawn([8] * 40), [], id="icons"),
        pytest.param(drawn(LETTERS[:12], left=400), [], id="a logo"),
        pytest.param(drawn(LETTERS, top=30), [], id="a letterhead"),
        pytest.param(drawn(LETTERS, top=192), [], id="an effect over real text"),
    ],
)
def test_unread_lines_are_reported(shapes, codes):
    printed = page([run("Appendix A: progress of the harbour works", y=200)], shapes=shapes)
    assert [notice.code for notice in outlined_text_notices([printed])] == codes


def test_the_slanted_labels_of_a_chart_are_not_reported():
    boxes = (Box(72 + 20 * at, 300, 87 + 20 * at + at % 5 / 2, 317) for at in range(20))
    printed = page([run("Visitors by month", y=200)], shapes=[Shape("drawing", box, fill=0) for box in boxes])
    assert list(outlined_text_notices([printed])) == []
