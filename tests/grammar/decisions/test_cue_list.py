"""One entry in `VERBS` teaches a cue, wherever it stands. A new entry is tried here without a new example."""

import pytest

from agendaparse.grammar.decisions import cues
from tests.extractors.minutes.decision_samples import parsed

WORDING = "That the fees stay the same."


def wordings(text):
    return [text[cue.end :] for cue in cues.find_cues(text)]


@pytest.mark.parametrize("word", sorted(cues.VERBS.built_in.keys() - cues._PRESENT_TENSE))
def test_each_cue_labels_a_paragraph_and_each_verb_any_sentence(word):
    openings = [""] if word in cues._NOUNS else ["", "Fees are low. "]
    for before in openings:
        for cue in (word.upper(), word.capitalize()):
            assert wordings(f"{before}{cue}: {WORDING}") == [WORDING]


@pytest.mark.parametrize("word", cues._CAPITAL_CUES)
def test_each_verb_in_capitals_gives_a_decision(word):
    for form in ("IT WAS {}:", "{}: |", "Fees are low. IT WAS {}:", "Fees are low and the Committee {}"):
        minutes = parsed(f"{form.format(word)} {WORDING}").minutes[0]
        assert [decision.text for decision in minutes.decisions()] == [WORDING], form


@pytest.mark.parametrize(
    "text",
    [
        "Porch at 4 Mill Lane. Decision: Granted",
        "The appeal is open. Received: to date £400.",
        "Porch at 4 Mill Lane. Decision: to be confirmed",
        "The District Council has met. Decision: to refuse the porch.",
        "The Inspector has written. Decision: that the appeal be dismissed.",
        "The District Council has met. Determined: to refuse the porch.",
        "The bench has come. Ordered: 4 May",
        "The club is determined to stay.",
        "The club is DETERMINED to stay.",
    ],
)
def test_the_same_words_elsewhere_are_no_cue(text):
    assert wordings(text) == []
