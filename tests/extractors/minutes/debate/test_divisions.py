# ruff: noqa: E501  (one example per line)
"""Divisions, in which members vote for either the motion or an amendment."""

import pytest

from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, motions_of, typed_minute
from tests.extractors.minutes.samples import INITIALS_KNOWN, TITLE_BLOCK, TOWN_COUNCIL

DIVISIONS = [
    "On a division, there voted:- For the motion (3) - the Convener; and Councillors Beech and Elm; For the amendment (1) - Councillor Oak.",
    "Motion - 3 votes\nAmendment - 1 vote",
    "On a vote being taken, the MOTION received 3 votes and the AMENDMENT received 1 vote, and the MOTION was CARRIED.",
]


def motion_texts(text: str) -> list[tuple[str, str | None, str | None]]:
    """Kind, words and outcome of each motion."""
    items = minutes_of(f"{INITIALS_KNOWN}{text}\n**2. ROADS**\nNothing.").items
    return [(motion.kind, motion.text, motion.outcome) for motion in items[0].motions]


def test_a_roll_call_in_columns_for_motion_and_amendment():
    roll = table(["Motion", "Amendment"], ["Councillor Ash\nCouncillor Elm\nCouncillor Yew", "Councillor Fir"])
    motion, amendment = motions_of(MOTION + AMENDMENT, roll)
    assert (motion.outcome, len(motion.vote.ayes.people), len(motion.vote.noes.people)) == ("carried", 3, 1)
    assert (amendment.outcome, len(amendment.vote.ayes.people)) == ("lost", 1)


def test_motion_and_amendment_under_headings_with_their_voters():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Councillors Ash, Elm, Fir, Oak and Yew\n**1. Minutes**\nSigned.\n**2. George Street**\n**Motion**\nTo approve the report.\n- moved by Councillor Ash, seconded by Councillor Elm\n"
        "**Amendment**\nTo continue the report.\n- moved by Councillor Oak, seconded by Councillor Yew\n**Voting**\nFor the Motion - 3 votes\nFor the Amendment - 2 votes\n"
        "(For the Motion: Councillors Ash, Elm and Fir.\nFor the Amendment: Councillors Oak and Yew.)"
    )
    motion, amendment = minutes.items[1].motions
    assert (motion.outcome, amendment.outcome, motion.vote.ayes.count, motion.vote.noes.count) == (
        "carried",
        "lost",
        3,
        2,
    )


@pytest.mark.parametrize("text", DIVISIONS)
def test_a_division_between_motion_and_amendment(text):
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT: Councillors A Ash (Convener), Beech, Elm and Oak\n", "**1. DUES**\nThe Convener moved, seconded by "
                         "Councillor Elm, that dues be raised.\nCouncillor Oak moved as an amendment, seconded by Councillor Beech, that they be "
                         f"frozen.\n{text}\n**2. ROADS**\nNothing.")  # fmt: skip
    motion, amendment = minutes.items[0].motions
    assert (motion.proposer.name, motion.text, motion.outcome) == ("A Ash", "that dues be raised.", "carried")
    assert (motion.vote.ayes.count, motion.vote.noes.count) == (3, 1)
    assert (amendment.kind, amendment.outcome) == ("amendment", "lost")


def test_a_division_in_one_paragraph_gives_the_voters() -> None:
    opening = "**PRESENT: Councillors Ash, Elm, Fir, Oak and Yew**\n**1. Conference**\n"
    minutes = minutes_of(
        f"""{opening}Councillor Ash moved, seconded by Councillor Elm:-
        that one member attend.
        Councillor Fir moved as an amendment, seconded by Councillor Oak:-
        that no action be taken.
        On a division, there voted:- For the motion by Councillor Ash (3) - Councillors Ash, Elm and Yew; For the \
amendment (2) - Councillors Fir and Oak; Declined to vote (0).
        **2. Roads**
        None."""
    )
    motion, amendment = minutes.items[0].motions
    assert (motion.outcome, amendment.outcome) == ("carried", "lost")
    assert amendment.text == "that no action be taken."
    assert motion.vote is not None
    assert [[p.name for p in side.people] for side in (motion.vote.ayes, motion.vote.noes)] == [
        ["Ash", "Elm", "Yew"],
        ["Fir", "Oak"],
    ]


def test_names_of_those_for_the_motion_and_for_the_amendment() -> None:
    motion, amendment = (
        minutes_of(
            f"{INITIALS_KNOWN}Cllr Ash moved that it be let, seconded by Cllr Elm.\n"
            "Cllr Fir, seconded by Cllr Oak, moved as an amendment that it be sold.\n"
            "The following members voted for the amendment: Councillor Fir.\n"
            "The following members voted for the motion: Councillors Ash and Elm."
        )
        .items[0]
        .motions
    )
    assert (motion.outcome, amendment.outcome) == ("carried", "lost")
    assert [len(side.people) for side in (amendment.vote.ayes, amendment.vote.noes)] == [1, 2]
    assert motion.vote is not None
    assert [len(side.people) for side in (motion.vote.ayes, motion.vote.noes)] == [2, 1]


def test_a_show_of_hands_between_motion_and_amendment_is_a_division() -> None:
    text = "Cllr Ash moved that it be let, seconded by Cllr Elm.\nCllr Fir, seconded by Cllr Oak, moved an amendment.\n"
    text += "On a show of hands, 9 Members voted for the Motion and 5 voted for the Amendment."
    assert [outcome for *_, outcome in motion_texts(text)] == ["carried", "lost"]


@pytest.mark.parametrize(
    ("votes", "decision"),
    [
        ((4, 2), "To approve the motion by Councillor Ash."),
        ((4, 2), "That the motion by Councillor Ash be adopted."),
        ((2, 4), "To approve the amendment by Councillor Fir."),
    ],
)
def test_a_decision_that_adopts_the_winner_of_a_division_is_the_only_record(votes, decision):
    item, _ = typed_minute(
        "Motion\nTo introduce a toll from January.\n- moved by Councillor Ash, seconded by Councillor Elm\n"
        "Amendment\nTo refuse any toll until June.\n- moved by Councillor Fir, seconded by Councillor Oak\n"
        f"Voting\nFor the motion - {votes[0]} votes\nFor the amendment - {votes[1]} votes\nDecision\n{decision}"
    )
    assert [(found.text, found.motion_index) for found in item.resolutions] == [(decision, votes.index(4))]
