"""The sentence splitter, and how a line ends."""

import pytest

from agendaparse.grammar.sentences import ends_mid_phrase, last_sentence, sentences


@pytest.mark.parametrize(
    ("text", "expected"),
    [("Review of", True), ("ROADS AND", True), ("Roads -", True), ("Appendix A", False), ("Common land", False)],
)
def test_ends_mid_phrase(text, expected):
    assert ends_mid_phrase(text) is expected


@pytest.mark.parametrize(
    "expected",
    [
        ["Cllr. Ash of No. 2 St. Anne's Lane spoke.", "Mr. J. Elm replied."],
        ["It was lost.", "4 voted for it."],
        ["Is it “safe?”", "It is."],
    ],
)
def test_sentences(expected):
    assert [sentence for _, sentence in sentences(" ".join(expected))] == expected
    assert last_sentence(" ".join(expected)) == expected[-1]
