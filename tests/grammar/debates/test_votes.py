"""Counts, sides, outcomes and divisions in single sentences."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.debates.roll_calls import parse_division, parse_side
from agendaparse.grammar.debates.votes import (
    NUMBER_WORDS,
    outcome_of,
    parse_number,
    parse_vote,
)

VOTES = [
    ("CARRIED (9 councillors voting in favour, none against with 2 abstentions)", (9, 0, 2), "carried"),
    ("CARRIED (8 councillors voting in favour and 3 against. There were 2 abstentions)", (8, 3, 2), "carried"),
    ("LOST (3 councillors voting in favour, 7 against).", (3, 7, None), "lost"),
    ("CARRIED with 7 members voting FOR, 2 AGAINST and 3 ABSTAINING", (7, 2, 3), "carried"),
    ("11 For 7 Against", (11, 7, None), None),
    ("For 11 Against 7", (11, 7, None), None),
    ("For: 11 Against: 7 Abstentions: 2", (11, 7, 2), None),
    ("FOR 10; AGAINST 2; ABSTENTIONS 0", (10, 2, 0), None),
    ("For - 5, Against - 2, Abstain - 1", (5, 2, 1), None),
    ("carried by 10 votes to 3", (10, 3, None), "carried"),
    ("carried by 10 votes, to 3 votes, with 1 abstention", (10, 3, 1), "carried"),
    ("The motion was carried by seven votes to two with one abstention", (7, 2, 1), "carried"),
    ("defeated by 10 votes to 3", (3, 10, None), "lost"),
    ("lost by 3 votes to 5", (3, 5, None), "lost"),
    ("5 in favour; 2 against; 1 abstained", (5, 2, 1), None),
    ("voting was 7 for, 2 against and no abstentions", (7, 2, 0), None),
    ("the motion was carried with 14 votes for and 8 against.", (14, 8, None), "carried"),
    ("Pleidleisiodd pedwar o blaid ac un yn erbyn. Derbyniwyd y cynnig.", (4, 1, None), "carried"),
]


@pytest.mark.parametrize(("text", "counts", "outcome"), VOTES)
def test_counts(text, counts, outcome):
    vote = parse_vote(text)
    assert tuple(vote.counts.get(side) for side in ("ayes", "noes", "abstentions")) == counts
    assert outcome_of(text) == outcome


@pytest.mark.parametrize("text", ["CARRIED unanimously", "All in favour", "agreed nem con", "All Members agreed"])
def test_unanimous(text):
    vote = parse_vote(text)
    assert vote.unanimous
    assert not vote.counts


@pytest.mark.parametrize("text", ["Members were unanimous in their support.", "It was unanimous that it was agreed."])
def test_unanimous_support_is_a_vote(text):
    assert parse_vote(text).unanimous


@pytest.mark.parametrize(
    "text",
    [
        "The report was noted.",
        "It cost £400.",
        "They were unanimous in their opinion.",
        "Members were unanimous that the hall was too cold.",
        "The group unanimously felt that it was dear.",
        "The unanimous view was that it was dear.",
    ],
)
def test_ordinary_text_has_no_vote(text):
    assert parse_vote(text) is None


@pytest.mark.parametrize(
    ("text", "side", "count", "rest"),
    [
        ("For (14)", "ayes", 14, ""),
        ("Against (45)", "noes", 45, ""),
        ("Abstain (4)", "abstentions", 4, ""),
        ("ABSTAIN: 0", "abstentions", 0, ""),
        ("Abstentions: None", "abstentions", 0, ""),
        ("For: Cllrs Ash, Elm", "ayes", None, "Cllrs Ash, Elm"),
        ("Members voting for the motion (2): Ash, Elm", "ayes", 2, "Ash, Elm"),
        ("Noes: 7 - Cllr Ash", "noes", 7, "Cllr Ash"),
        ("Against – 3", "noes", 3, ""),
        ("NO", "noes", None, ""),
        ("There voted against the motion:", "noes", None, ""),
        ("There abstained from voting:", "abstentions", None, ""),
    ],
)
def test_side(text, side, count, rest):
    found = parse_side(text)
    assert (found.side, found.count, found.names) == (side, count, rest)


@pytest.mark.parametrize(
    "text", ["For the avoidance of doubt, the Council", "For information", "No councillors attended", "Yesterday"]
)
def test_ordinary_text_is_not_a_side(text):
    assert parse_side(text) is None


@pytest.mark.parametrize(
    ("text", "outcome"),
    [
        ("The amendment fell.", "lost"),
        ("The motion was not carried.", "lost"),
        ("The amendment was withdrawn.", "withdrawn"),
        ("The item was deferred.", "deferred"),
        ("Gwrthodwyd y gwelliant.", "lost"),
        ("The clock stopped.", None),
    ],
)
def test_outcome(text, outcome):
    assert outcome_of(text) == outcome


@given(st.integers(0, 99), st.integers(0, 99), st.integers(0, 99))
def test_generated_counts_are_read_back(ayes, noes, abstentions):
    for text in (
        f"For: {ayes} Against: {noes} Abstentions: {abstentions}",
        f"{ayes} votes for, {noes} against and {abstentions} abstentions",
    ):
        assert parse_vote(text).counts == {"ayes": ayes, "noes": noes, "abstentions": abstentions}


@given(st.sampled_from(sorted(NUMBER_WORDS)))
def test_numbers_in_words(word):
    assert parse_number(word.upper()) == NUMBER_WORDS[word]


@pytest.mark.parametrize("text", ["The vote was held on 12/03/2024.", "Approved 12/03/24.", "The vote is on 5/3/24."])
def test_a_date_is_not_a_vote(text):
    assert parse_vote(text) is None


@pytest.mark.parametrize(
    ("text", "division"),
    [
        ("2 Members voted for the amendment and 4 for the motion, which was declared carried.", (4, 2)),
        ("Three members voted for the motion and two members for the amendment.", (3, 2)),
        ("For the motion: 7. For the amendment: 5.", (7, 5)),
        ("the MOTION received 32 votes and the AMENDMENT received 20 votes, with 3 abstentions.", (32, 20)),
        ("Amendment - 3 votes Motion - 5 votes", (5, 3)),
        ("For the motion (2) - the Convener and Councillor Ash; For the amendment (1) - Councillor Fir.", (2, 1)),
        ("On a vote, 5 were for the motion and 4 against.", None),
        ("10 for the motion, 5 against, and 3 for the amendment and 12 against.", None),
    ],
)
def test_division(text, division):
    counts = {side.reference.kind: side.count for side in parse_division(text)}
    assert counts == (dict(zip(("motion", "amendment"), division, strict=True)) if division else {})
