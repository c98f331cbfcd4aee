"""Clauses that put a question, count its votes or declare its outcome."""

import pytest

from agendaparse.grammar.debates.results import find_results

RESULTS = [
    ("On being put to the vote the amendment was CARRIED (8 voting in favour and 2 against with 1 abstention)",
     "carried", "amendment", {"ayes": 8, "noes": 2, "abstentions": 1}),
    ("The amendment was withdrawn on the promise of a survey.", "withdrawn", "amendment", None),
    ("Substantive Motion carried.", "carried", "substantive", None),
    ("Amendment lost.", "lost", "amendment", None),
    ("Motion carried", "carried", "motion", None),
    ("Agreed unanimously.", "carried", None, {}),
    ("Carried by 3 votes to 1.", "carried", None, {"ayes": 3, "noes": 1}),
    ("Voting: For 5, Against 2, Abstentions 1", None, None, {"ayes": 5, "noes": 2, "abstentions": 1}),
    ("The motion was not seconded and fell.", "lost", "motion", None),
]  # fmt: skip


@pytest.mark.parametrize(("text", "outcome", "subject", "counts"), RESULTS)
def test_results(text, outcome, subject, counts):
    (result,) = find_results(text)
    assert (result.outcome, result.reference.kind) == (outcome, subject)
    assert (result.vote.counts if result.vote else None) == counts


def test_a_result_names_the_paragraph_of_its_motion():
    (result,) = find_results(
        "The Chairman put the amendment printed in paragraph 17 to the vote and Members voted as follows:"
    )
    assert (result.outcome, result.reference.kind, result.reference.paragraph) == (None, "amendment", "17")


def test_a_vote_on_an_amended_motion_is_on_the_substantive_motion():
    taken, declared = find_results(
        "A vote was next held for 4B as amended. When put to the vote the recommendation was CARRIED."
    )
    assert (taken.reference.kind, declared.outcome) == ("substantive", "carried")


@pytest.mark.parametrize(
    "text",
    [
        "It was reported that since 2028 nearly £3 million had been agreed.",
        "It was recalled that the lease had been approved by the former harbour board.",
        "The town had won and lost markets and railways, apart from two branch lines.",
        "The clerk said that the proposal had been approved with the estimates but put off for 2 years.",
        "Members agreed the plan which was passed in 2010.",
    ],
)
def test_narrative_is_not_a_result(text):
    assert find_results(text) == ()
