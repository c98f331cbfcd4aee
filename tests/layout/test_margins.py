"""Distinguishing manual line breaks from wrapped lines."""

import pytest

from agendaparse.layout.lines import lines_of
from agendaparse.layout.margins import next_word_fitted
from tests.layout.build import lines


@pytest.mark.parametrize(
    ("above", "below", "limit", "expected"),
    [
        ("The clerk", "Moot Hall", 400.0, True),
        ("Minutes of the County Council, which met on", "Tuesday in the old hall", 0.0, False),
    ],
)
def test_whether_the_next_word_fitted(above: str, below: str, limit: float, expected: bool) -> None:
    first, second = lines_of(lines(above, below), 1)
    assert next_word_fitted(first, second, limit or first.box.x1) is expected
