"""Whether a line or a paragraph continues in the next one."""

import pytest

from agendaparse.grammar.sentences import continues_sentence, ends_mid_phrase


@pytest.mark.parametrize(
    ("text", "expected"),
    [("Review of", True), ("ROADS AND", True), ("Roads -", True), ("Appendix A", False), ("Common land", False)],
)
def test_ends_mid_phrase(text, expected):
    assert ends_mid_phrase(text) is expected


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [("It was", "agreed", True), ("It was agreed:", "to pay", False), ("Roads", "The Chair spoke.", False)],
)
def test_continues_sentence(above, below, expected):
    assert continues_sentence(above, below) is expected
