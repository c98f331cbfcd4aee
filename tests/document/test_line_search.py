"""A text is found on the fewest lines that contain it."""

import pytest

from agendaparse.document import SourceLine
from agendaparse.document.line_search import LineSearch

LINES = [SourceLine(1, "Cllrs Ann Ash,"), SourceLine(2, "Bo Elm and Cy Haw-"), SourceLine(3, "thorn")]


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        pytest.param("Ann Ash", [1], id="at the end of a line"),
        pytest.param("Bo Elm", [2], id="at the start of a line"),
        pytest.param("Cy Hawthorn", [2, 3], id="across a hyphen"),
        pytest.param("Di Fir", [1, 2, 3], id="not printed"),
        pytest.param(",", [1, 2, 3], id="no letters"),
    ],
)
def test_the_lines_of_a_text(text, numbers):
    assert [line.number for line in LineSearch(LINES).lines_with(text)] == numbers
