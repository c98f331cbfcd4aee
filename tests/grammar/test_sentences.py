"""The sentence splitter, and how a line ends."""

import pytest

from agendaparse.grammar.sentences import last_sentence, sentences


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
