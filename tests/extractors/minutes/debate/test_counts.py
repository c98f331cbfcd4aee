"""A count belongs to the side beside it or above it, however it is printed."""

from dataclasses import replace

import pytest

from tests.extractors.minutes.build import table
from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, motions_of, summaries, summary, typed_minute
from tests.support.limits import known_limit

RESOLVED = "\nRESOLVED that the pier be let."


def sides_of(text):
    """The count and the number of voters of each side."""
    item, _ = typed_minute(f"{MOTION}A vote was taken.\n{text}")
    [motion] = item.motions
    vote = motion.vote
    return vote and [(side.count, len(side.people)) for side in (vote.ayes, vote.noes, vote.abstentions)]


@pytest.mark.parametrize(
    "text",
    [
        "FOR|5\nAGAINST|3\nABSTENTIONS|1",
        "For:|5\nAgainst:|3\nAbstain:|1\nAbsent:|4\nTOTAL:|13",
        "For|-|5\nAgainst|-|3\nAbstentions|-|1",
        "For|five\nAgainst|three\nAbstentions|one",
        "For|(5)\nAgainst|(3)\nAbstentions|(1)",
        "For the motion|5 votes\nAgainst the motion|3 votes\nAbstentions|1 vote",
        "5|For\n3|Against\n1|Abstention",
        "For|Against|Abstain\n5|3|1",
        "For|Against|Abstain|Total\n5|3|1|9",
        "For\n5\nAgainst\n3\nAbstain\n1",
        "For [5]\nAgainst [3]\nAbstain [1]",
        "For ...... 5\nAgainst ...... 3\nAbstain ...... 1",
        "For (the motion)|Against|Abstain\n(5)|(3)|(1)",
        "For letting the pier|5\nAgainst|3\nAbstain|1",
        "Yes = 5\nNo = 3\nAbstain = 1",
        "Votes for letting the pier: 5\nVotes against letting the pier: 3\nAbstentions: 1",
        "It was carried by five (5) votes to three (3), with 1 (one) abstention.",
        "It was carried with (5) for, (3) against and (1) abstention.",
        "Vote: (5) For (3) Against (1) Abstain",
        "The vote was [5] for, [3] against, [1] abstention.",
        "For: (5) Against: (3) Abstain: (1)",
        "Cllrs voting for|5\nCllrs voting against|3\nCllrs abstaining|1",
        "(Voting: For, 5; Against, 3; Abstentions, 1)",
        "On a vote, 5 voted “For”, 3 voted 'against' and 1 abstained.",
        "For: 5 Against: 3 Abstain: 1 Total: 9",
        "For: 5\nAgainst: 3\nAbstain: 1\nTotal 9",
        "For: 5\nAgainst: 3\nAbstain: 1\nSpoilt: 1",
        "For: 5\nAgainst: 3\nAbstain: 1\nDecision",
    ],
)
def test_counts_without_names(text):
    assert sides_of(text + RESOLVED) == [(5, 0), (3, 0), (1, 0)]


@pytest.mark.parametrize(
    "text",
    [
        "For:\n{}\n(4 votes)\nAgainst:\n{}\n(3 votes)",
        "For:\n{}\n4\nAgainst:\n{}\n3",
        "For: {} (four)\nAgainst: {} (three)",
        "For: {} [4 Councillors]\nAgainst: {} [3 Councillors]",
        "For|{}    |4\nAgainst|{}    |3",
        "For|4|{}\nAgainst|3|{}",
        "Those voting for the pier being let:\n{} ..... 4\nThose voting against the pier being let:\n{} ..... 3",
        "For the Leader's new harbour lease (4)\n{}\nAgainst the Leader's new harbour lease (3)\n{}",
        "On a recorded vote there were 4 votes for ({}) and 3 against ({}).",
    ],
)
def test_counts_with_names(text):
    text = text.format("Cllrs Ash, Elm, Pine and Teak", "Cllrs Fir, Oak and Yew")
    assert sides_of(text + RESOLVED) == [(4, 4), (3, 3), (None, 0)]


@pytest.mark.parametrize(
    "text",
    [
        "For the new lease: Mr Ian Birch\nAgainst the new lease: Mrs Jo Larch",
        "For the pier itself: 5\nFor the slipway: 3",
        "Members spoke: (1) for the pier, (2) against the hut.",
        "Benches|5\nBins|3",
    ],
)
def test_speakers_and_other_figures_are_no_vote(text):
    assert sides_of(text) is None


def test_an_empty_side_does_not_take_the_number_of_the_next_paragraph():
    assert sides_of("For|5\nAgainst|3\nAbstain\n7|The Clerk would write.") == [(5, 0), (3, 0), (None, 0)]


def test_an_empty_cell_moves_no_count_to_another_side():
    assert sides_of("FOR|5\nAGAINST|-\nABSTAIN|3" + RESOLVED) == [(5, 0), (None, 0), (3, 0)]
    assert sides_of("For|Against|Abstain\n5||3" + RESOLVED) is None


@pytest.mark.parametrize(
    "rows", ["Motion|5 votes\nAmendment|3 votes", "Motion|5\nAmendment|3", "Motion|Amendment\n5|3"]
)
def test_a_division_may_be_in_rows(rows):
    item, _ = typed_minute(f"{MOTION}{AMENDMENT}A vote was taken.\n{rows}{RESOLVED}")
    assert summaries(item) == "original Ash carried 5-3; amendment Fir lost 3-5"


@pytest.mark.parametrize("heading", ["Vote: For", "For letting the pier"])
def test_cells_may_have_other_words_and_a_unit(heading):
    [motion] = motions_of(MOTION, table([heading, "5 votes"], ["Against", "3 votes"]))
    assert summary(motion) == "original Ash carried 5-3"


def test_two_votes_that_layout_made_one_table_stay_apart():
    rows = table(
        ["For", "3"], ["Against", "5"], ["Vote on the motion:", ""], ["For", "6"], ["Against", "4"], ruled=False
    )
    found = motions_of(MOTION + AMENDMENT, replace(rows, method="aligned"))
    assert list(map(summary, found)) == ["original Ash carried 6-4", "amendment Fir lost 3-5"]


def test_a_cue_below_the_movers_may_call_the_vote_unanimous():
    [motion] = motions_of(
        "It was proposed by Cllr Ash, seconded by Cllr Elm and\nRESOLVED UNANIMOUSLY: That it be let."
    )
    assert (motion.outcome, motion.vote.unanimous) == ("carried", True)


@pytest.mark.parametrize(
    ("lead_in", "expected"),
    [
        ("The replies to the consultation were as follows:", "original Ash carried"),
        ("The following letters were received:", "original Ash carried"),
        ("The results of the survey were:", "original Ash carried"),
        ("The replies were read out.", "original Ash carried 9-2"),
        ("Following consultation, the result was:", "original Ash carried 9-2"),
        ("The consultation response was put to the vote:", "original Ash carried 9-2"),
        ("The replies were read, and Members divided as follows:", "original Ash carried 9-2"),
    ],
)
def test_rows_that_count_replies_are_no_vote(lead_in, expected):
    item, _ = typed_minute(f"{MOTION}{lead_in}\nFor|9\nAgainst|2{RESOLVED}")
    assert summaries(item) == expected


@pytest.mark.parametrize(
    ("line", "count"),
    [
        ("Cllr Reed", 3),
        known_limit(
            "Tom Reed", 3, reason="An untitled name that is not in the attendance may be left out without a warning."
        ),
    ],
)
def test_the_voters_of_a_side_with_a_name_on_each_line(line, count):
    assert sides_of(f"For:\nCllr Ash\nCllr Elm\nAgainst:\nCllr Fir\n{line}\nCllr Oak{RESOLVED}")[1][1] == count
