# ruff: noqa: E501  (one example per line)
"""Recorded votes in sentences, lists and tables."""

from dataclasses import replace

import pytest

from agendaparse.document import Cell, Table
from agendaparse.extractors.minutes.blocks import working_copy
from agendaparse.extractors.minutes.debate.vote_tables import read_vote_table
from agendaparse.grammar.names.parse import parse_people
from agendaparse.layout.blocks import blocks_of
from agendaparse.models import Motion
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, SECOND_AMENDMENT, motions_of, summary
from tests.extractors.minutes.samples import FOUR_MEMBERS, PREAMBLE, TOWN_COUNCIL
from tests.layout.build import run

MARKS = [("✓", ""), ("X", ""), ("✔", "✗"), ("ü", ""), ("\uf0fc", ""), ("√", "-"), ("/", "")]
SIDES = [
    "**There voted for the motion:**\nCouncillors Ash, Beech and Elm ........ 3\n**There voted against the motion:**\nCouncillor Oak ........ 1\n",
    "**YES**\nAsh, Beech, Elm 3\n**NO**\nOak 1\n",
]
COMPOUND_NAMES = "**PRESENT: Councillors Ann De Vere, Ben Oak Jr, Kim-su Elm and Gil Fir**\n**1. DUES**\n"
MOVED = "Councillor Elm moved, seconded by Councillor Fir, that dues be raised."


RECORDED = [
    ["In Favour: Crs Ash, Elm and Yew\nAbstained: Cr Oak\nAgainst: Cr Fir carried 3/1"],
    [table(["For", ""], ["Ann Ash", "Ben Elm"], ["Eve Yew", ""]), table(["Against", ""], ["Cy Fir", ""]), table(["Abstain", ""], ["Di Oak", ""])],
    ["For: Councillors Ash, Elm and Yew\nAgainst: Councillor Fir\nAbstained: Councillor Oak"],
    ["YES - 3\nAsh, Elm and Yew\nNO - 1\nFir\nABSTAIN - 1\nOak"],
    ["FOR: 3 as follows:-", table(["Ash, A.\nElm, B.", "Yew, E."]), "AGAINST: 1 as follows:-\nFir, C.\nABSTENTIONS: 1 as follows:-\nOak, D."],
    ["3 Councillors voted in favour of the motion.\nCouncillors Ash, Elm and Yew.\n1 Councillor voted against the motion.\nCouncillor Fir.\n1 Councillor abstained.\nCouncillor Oak."],
    ["Those voting for the motion were Councillors Ash, Elm and Yew (3). Those voting against were Councillor Fir (1). Those abstaining: Councillor Oak (1)."],
    ["Councillors Ash, Elm and Yew voted in favour. Councillor Fir voted against. Councillor Oak abstained."],
    ["For 3\nAgainst 1\nAbstain 1\nVotes for the motion: (3 votes)\nCllr Ash\nCllr Elm\nCllr Yew\nVotes against the motion (votes 1)\nCllr Fir\nAbstentions\nCllr Oak"],
    ["For (3): Ann Ash Ben Elm Eve Yew\nAgainst (1): Cy Fir\nAbsent (1): Gil Box\nAbstain (1): Di Oak"],
    [table(["For (3)", "Against (1)", "Abstain (1)", "Absent"], ["Ann Ash\nBen Elm", "Cy Fir", "Di Oak", "Gil Box"], ["Eve Yew", "", "", ""])],
    [table(["For", "A Ash, B Elm and E Yew", "3"], ["Against", "C Fir", "1"], ["Abstain", "D Oak", "1"], ["Conflict Of Interests", "None", "0"])],
    [table(["Ann Ash", "For", "Di Oak", "Abstain"], ["Ben Elm", "For", "Eve Yew", "For"], ["Cy Fir", "Against", "Gil Box", "Absent"])],
    *(
        [table(["Ward", "Councillor", "For", "Against", "Abstain"], *(["Quay Side", name, *(mark if at == side else blank for at in range(3))] for name, side in (("Ann Ash", 0), ("Ben Elm", 0), ("Cy Fir", 1), ("Di Oak", 2), ("Eve Yew", 0))), ["", "Total", "3", "1", "1"])]
        for mark, blank in MARKS
    ),
]  # fmt: skip


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def motions_with_compound_names(text: str) -> tuple[Motion, ...]:
    return minutes_of(f"{COMPOUND_NAMES}{text}\n**2. ROADS**\nNothing.").items[0].motions


# Each motion as `summary` gives it, then the number of names for, against and abstaining if there are any.
VOTES = [
    (MOTION + AMENDMENT + "There voted for the motion - the Convener and Councillors Elm and Yew (3); and for the amendment - Councillors Fir and Oak (2) - whereupon the motion was carried.", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + "For: Councillors Ash, Elm and Yew; Against: Councillors Fir and Oak, and the motion was carried.", "original Ash carried 3/2/0"),
    (MOTION + "For: Cllr Ash; Cllr Elm. Cllr Yew\nAgainst: Cllr Fir\nThe motion was carried.", "original Ash carried 3/1/0"),
    (MOTION + AMENDMENT + "The Chair put the words moved by Councillor Fir to the vote.\nFor 2, against 3.", "original Ash; amendment Fir lost 2-3"),
    (MOTION + AMENDMENT + "By roll call, the following members voted for the amendment: Councillors Fir, Oak and Yew.\nThe following members voted for the motion: Councillors Ash and Elm.\nWith 3 members for the amendment and 2 members for the motion, the amendment was carried.", "original Ash lost 2-3 2/3/0; amendment Fir carried 3-2 3/2/0"),
    (MOTION + AMENDMENT + "On a vote being taken, the MOTION received 3 votes and the AMENDMENT received 2 votes, with no abstentions. The MOTION was therefore CARRIED, the votes having been cast as follows:-\nFor the Motion:\nMrs A Ash, Mr B Elm and Ms E Yew.\nFor the Amendment:\nMr C Fir and Ms D Oak.", "original Ash carried 3-2-0 3/2/0; amendment Fir lost 2-3-0 2/3/0"),
    (MOTION + AMENDMENT + "On a vote by roll call, 2 members voted for the amendment, 2 for the motion and 1 abstained. There being an equality of votes, the Provost used his casting vote in favour of the motion, which was declared carried.", "original Ash carried 2-2-1; amendment Fir lost 2-2-1"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "On a vote being taken between the first and second amendments, 3 members voted for the first amendment and 2 for the second amendment. On a further vote between the motion and the first amendment, 4 voted for the motion and 1 for the amendment.", "original Ash carried 4-1; amendment Fir lost 1-4; amendment Yew lost 2-3"),
    (MOTION + "Councillors Ash, Elm and Yew voted FOR the motion (3);\nCouncillors Fir and Oak voted AGAINST the motion (2);\nThe motion was therefore declared CARRIED.", "original Ash carried 3-2 3/2/0"),
    (MOTION + "On being put to the meeting, with 3 voting FOR and 2 AGAINST, the proposal was declared CARRIED. The voting was as follows:\nFOR (3)\nAldermen\nAsh\nCouncillors\nElm\nYew\nAGAINST (2)\nCouncillors\nFir\nOak", "original Ash carried 3-2 3/2/0"),
    (MOTION + "For the motion: Councillors Ash, Elm and Yew – 3 votes.\nAgainst the motion: Councillors Fir and Oak – 2 votes.\nAbstentions: None.\nThe motion was CARRIED.", "original Ash carried 3-2-0 3/2/0"),
    (MOTION + "FOR: 3 votes (Councillors Ash, Elm and Yew)\nAGAINST: 1 vote (Councillor Fir)\nABSTAIN: 1 vote (Councillor Oak)", "original Ash carried 3-1-1 3/1/1"),
    (MOTION + "3 members voted for the motion (Cllrs Ash, Elm and Yew), 1 member voted against (Cllr Fir) and 1 abstained (Cllr Oak).", "original Ash carried 3-1-1 3/1/1"),
    (MOTION + "The motion was carried with Councillors Ash, Elm and Yew voting in favour and Councillors Fir and Oak voting against.", "original Ash carried 3/2/0"),
    (MOTION + "Councillors Ash, Elm and Yew voted in favour, Councillor Fir voted against and Councillor Oak abstained.", "original Ash carried 3/1/1"),
    (MOTION + "The motion, having been put, was won by a majority.", "original Ash carried"),
    (MOTION + "Agree: 4\nDisagree: 1\nAbstain: 0", "original Ash carried 4-1-0"),
    (MOTION + "Agree - 1\nDisagree - 4", "original Ash lost 1-4"),
    (MOTION + "Agree: 4, Disagree: 1, Abstain: 0", "original Ash carried 4-1-0"),
    (MOTION + "Agree (4): Councillors Ash, Elm, Oak and Yew\nDisagree (1): Councillor Fir", "original Ash carried 4-1 4/1/0"),
    ("The survey of residents gave these answers.\nAgree: 62%\nDisagree: 38%", ""),
    ("The survey of residents gave these answers.\nAgree: 62\nDisagree: 38", ""),
    (MOTION + "The Council divided: Ayes 3, Noes 2.", "original Ash carried 3-2"),
    (MOTION + "The Labour Group amendment was moved by Councillor Fir and seconded by Councillor Oak.\nThe Green Group amendment was moved by Councillor Yew and seconded by Councillor Oak.\nThe Labour Group amendment was put to the vote and lost.\nThe Green Group amendment was put to the vote and carried.", "original Ash; amendment Fir lost; amendment Yew carried"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "Both amendments were put to the vote and lost.\nThe motion was carried.", "original Ash carried; amendment Fir lost; amendment Yew lost"),
    (MOTION + "Voting: 3 – For 2 – Against 1 – Abstention", "original Ash carried 3-2-1"),
    (MOTION + "3 – In favour\n2 – Against", "original Ash carried 3-2"),
    (MOTION + "In favour: 2\nNot in favour: 3", "original Ash lost 2-3"),
    (MOTION + "Vote: Yes 3, No 2, Abstain 1", "original Ash carried 3-2-1"),
    (MOTION + "The vote was tied 2-2. The Chair gave her casting vote against.", "original Ash lost 2-2"),
    (MOTION + "For recommendation (4) – 2\nCllr Ash and Cllr Elm.\nAgainst recommendation (4) – 1\nCllr Fir.", "original Ash carried 2-1 2/1/0"),
    (MOTION + "Present and voting: 5. For: 3. Against: 2.", "original Ash carried 3-2"),
    (MOTION + AMENDMENT + "In terms of Standing Order 22.12, the amendment was accepted as an addendum to the motion.\nDecision\nTo approve the adjusted motion by Councillor Ash.", "original Ash; amendment Fir"),
    (MOTION + AMENDMENT + "Voting\nThe voting was as follows:\nFor the motion (as adjusted) - 3 votes\nFor the amendment - 2 votes\n(For the motion (as adjusted): Councillors Ash, Elm and Yew.\nFor the amendment: Councillors Fir and Oak.)", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + AMENDMENT + "On a division, the amendment was supported by 2 members and the motion by 3.", "original Ash carried 3-2; amendment Fir lost 2-3"),
    (MOTION + AMENDMENT + "On a vote being taken, the amendment was carried by 3 votes to 2 for the motion.", "original Ash lost 2-3; amendment Fir carried 3-2"),
    (MOTION + AMENDMENT + "The amendment was voted upon and declared carried (3 votes to 2). The amendment having become the substantive motion was then voted upon and declared carried (4 votes to 1).", "original Ash; amendment Fir carried 3-2; substantive carried 4-1"),
    (MOTION + "RESOLVED that the pier be let.\n(Note: 4 Members voted in favour and 1 against.)", "original Ash carried 4-1"),
    (MOTION + "Councillors who voted for the motion: A Ash, B Elm, E Yew\nCouncillors who voted against the motion: C Fir\nCouncillors who abstained: D Oak", "original Ash carried 3/1/1"),
    (MOTION + "The motion was put to the vote and was carried by a majority of 4 to 1.", "original Ash carried 4-1"),
    ("Councillor Ash proposed that Councillor Elm be elected Chair, seconded by Councillor Fir.\nCouncillor Oak proposed that Councillor Yew be elected Chair, seconded by Councillor Fir.\nOn a vote, Councillor Elm received 3 votes and Councillor Yew 2.\nRESOLVED that Councillor Elm be elected Chair.", "original Ash carried 3-2; original Oak lost 2-3"),
    ("Councillor Ash formally moved and Councillor Elm formally seconded the motion.\nAn amendment in the names of Councillors Fir and Oak was moved and seconded.\nThe amendment was lost.\nThe motion was carried.", "original Ash carried; amendment Fir lost"),
    ("On the motion of Councillor Ash, Council RESOLVED that the pier be let.", "original Ash carried"),
    ("Councillor Ash moved, and it was duly seconded, that the pier be let. On a vote this was lost.", "original Ash lost"),
    (MOTION + AMENDMENT + "For the amendment: Councillors Fir and Oak (2)\nAgainst the amendment: Councillors Ash, Elm and Yew (3)\nFor the motion: Councillors Ash, Elm and Yew (3)\nAgainst the motion: Councillors Fir and Oak (2)", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + AMENDMENT + "A recorded vote was taken on the amendment:\nFor: Councillors Fir and Oak (2)\nAgainst: Councillors Ash, Elm and Yew (3)\nThe amendment was LOST.\nA recorded vote was then taken on the motion:\nFor: Councillors Ash, Elm and Yew (3)\nAgainst: Councillors Fir and Oak (2)\nThe motion was CARRIED.", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + "Whereupon it was moved by Councillor Fir, seconded by Councillor Oak, as an amendment, that the pier be sold.\nOn being put to the vote, the amendment was negatived.\nThe original Motion was then put to the vote and carried.", "original Ash carried; amendment Fir lost"),
    (MOTION + AMENDMENT + "Following a vote the amendment was defeated (For: 2, Against: 3, Abstain: 0) and the motion was then agreed (For: 4, Against: 0, Abstain: 1).", "original Ash carried 4-0-1; amendment Fir lost 2-3-0"),
    ("It was proposed and seconded that the pier be let, and on being put to the vote there were 4 for and 1 against.", "original carried 4-1"),
    ("Councillor Ash moved refusal on highway grounds, seconded by Councillor Elm. On being put to the vote this was lost by 2 votes to 3.\nCouncillor Fir then moved approval, seconded by Councillor Oak, and this was carried by 3 votes to 2.", "original Ash lost 2-3; original Fir carried 3-2"),
    ("Agreed: The accounts were agreed on the proposal of Councillor Ash, seconded by Councillor Elm.", "original Ash carried"),
    (MOTION + "RESOLVED that the pier be let.\nRESOLVED that the rent be £5.\nVoting: 3 for, 2 against.", "original Ash carried; original carried 3-2"),
]  # fmt: skip


def with_names(motion) -> str:
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    named = [len(side.people) for side in sides]
    return f"{summary(motion)} {'/'.join(map(str, named))}" if any(named) else summary(motion)


@pytest.mark.parametrize("layout", RECORDED)
def test_the_voters_are_read_from_each_layout(layout):
    (motion,) = motions_of(MOTION, "A recorded vote was taken.", *layout, "The motion was carried.")
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions)
    surnames = [sorted(max(one.name.replace(",", "").split()[::-1], key=len) for one in side.people) for side in sides]
    assert surnames == [["Ash", "Elm", "Yew"], ["Fir"], ["Oak"]]
    assert all(side.count in (None, len(side.people)) for side in sides)
    assert motion.outcome == "carried"


def test_a_roll_call_table():
    minutes = minutes_of(
        PREAMBLE + "**1. Ferry**\nMoved by Cllr Ash and seconded by Cllr Elm that the ferry run late.\n",
        table(
            ["Councillor", "For", "Against", "Abstain"],
            ["Ash", "X", "", ""],
            ["Elm", "X", "", ""],
            ["Oak", "", "X", ""],
        ),
        "The motion was carried by 2 votes to 1.\n**2. Trees**\nNone.\n",
    )
    vote = minutes.items[0].motions[0].vote
    assert [p.name for p in vote.ayes.people] == ["Ash", "Elm"]
    assert (vote.ayes.count, vote.noes.count) == (2, 1)


def test_names_continue_after_a_title_at_the_end_of_a_page():
    (item,) = items_of(
        "**13. Trees**\nMr Ash proposed, and Mr Elm seconded that the oak be felled.\nFor (1)\nMr Ash\n"
        "Against (3)\nMrs Oak, Mr\nElm, Mr Pine\nMotion lost.\n**14. Minutes**\nSigned.\n"
    )[:1]
    vote = item.motions[0].vote
    assert vote is not None
    assert [person.name for person in vote.noes.people] == ["Mrs Oak", "Mr Elm", "Mr Pine"]


@pytest.mark.parametrize("separator", ["\n", " "])
def test_a_recorded_vote_after_a_colon_is_not_a_motion(separator):
    votes = separator.join(["For: Cllrs Ash, Oak and Yew (3)", "Against: Cllr Elm (1)", "Abstentions: None"])
    moved = "Cllr Ash proposed and Cllr Oak seconded the recommendations. On a recorded vote:"
    text = f"Present: Cllrs Ash, Elm, Oak and Yew\n**1. Budget**\n{moved}\n{votes}\n**RESOLVED:**\nThat it be approved."
    (motion,) = minutes_of(text).items[0].motions
    assert motion.vote is not None
    assert [(side.count, len(side.people)) for side in (motion.vote.ayes, motion.vote.noes)] == [(3, 3), (1, 1)]


@pytest.mark.parametrize("sides", SIDES)
def test_the_sides_of_a_recorded_vote(sides):
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. DUES**\nCouncillor Ash moved, seconded by Councillor Elm, that dues be raised. A recorded vote was "
                         f"taken:\n{sides}**2. ROADS**\nNothing.")  # fmt: skip
    (motion,) = minutes.items[0].motions
    assert [p.name for p in motion.vote.ayes.people] == ["Ash", "Beech", "Elm"]
    assert [p.name for p in motion.vote.noes.people] == ["Oak"]


def test_separate_votes_on_a_motion_and_an_amendment():
    minutes = minutes_of(
        TOWN_COUNCIL,
        FOUR_MEMBERS,
        "**1. DUES**\nCouncillor Ash moved, seconded by Councillor Elm, that dues be raised.\n"
        "For the amendment (1): Councillor Oak\nAgainst the amendment (2): Councillors Ash and Elm\n"
        "For the motion (2): Councillors Ash and Elm\nAgainst the motion (1): Councillor Oak\n**2. ROADS**\nNothing.",
    )
    ayes = [(one.kind, [p.name for p in one.vote.ayes.people]) for one in minutes.items[0].motions]
    assert ayes == [("original", ["Ash", "Elm"]), ("amendment", ["Oak"])]


@pytest.mark.parametrize(
    "roll",
    [
        "**For (3)**\nDe Vere\nOak Jr\nKim-su Elm\n**Against (1)**\nFir",
        "**For**\nDe Vere\nOak Jr\nKim-su Elm\n**Against**\nFir",
    ],
)
def test_attendees_may_be_listed_without_titles(roll: str) -> None:
    (motion,) = motions_with_compound_names(f"{MOVED}\nA recorded vote was taken:\n{roll}\nThe motion was CARRIED.")
    assert motion.vote is not None
    assert [person.name for person in motion.vote.ayes.people] == ["De Vere", "Oak Jr", "Kim-su Elm"]
    assert [person.name for person in motion.vote.noes.people] == ["Fir"]
    assert motion.outcome == "carried"


def test_an_outcome_after_the_names() -> None:
    first, second = motions_with_compound_names(
        "Moved by Councillor Elm, seconded by Councillor Fir, that the words “by June” be added.\n"
        "For (1): Councillor Elm. Against (2): Councillors Fir and Oak. In the Chair: Councillor De Vere. "
        "The amendment was lost.\n"
        "Moved by Councillor Oak, seconded by Councillor Fir, that dues be raised.\n"
        "For (2): Councillors Fir and Oak. Against (1): Councillor Elm. The motion was carried."
    )
    assert (first.outcome, second.outcome) == ("lost", "carried")
    assert first.vote is not None
    assert [person.name for person in first.vote.noes.people] == ["Fir", "Oak"]


@pytest.mark.parametrize(
    "rows",
    [
        [["For (2)", "Councillors Elm and Fir"], ["Against (1)", "Councillor De Vere"]],
        [["Kim-su Elm", "For"], ["Ann De Vere", "Against"], ["Gil Fir", "For"]],
    ],
)
def test_a_table_with_a_row_for_each_side_or_member(rows: list[list[str]]) -> None:
    (motion,) = minutes_of(f"{COMPOUND_NAMES}{MOVED}", table(*rows), "The motion was CARRIED.").items[0].motions
    assert motion.vote is not None
    assert [len(side.people) for side in (motion.vote.ayes, motion.vote.noes)] == [2, 1]


def test_aligned_counts_with_an_empty_column():
    headers = [run("For", x=100, y=100), run("Against", x=200, y=100), run("Abstain", x=300, y=100)]
    runs = [*headers, run("7", x=100, y=120), run("2", x=300, y=120), run("It was carried.", y=160)]
    *sides, ayes, abstentions, result = (working_copy(block) for segment in runs for block in blocks_of([segment], 1))
    counts = replace(abstentions, label="7", sources=(*ayes.sources, *abstentions.sources))  # as a numbered paragraph
    blocks = [*sides, counts, result]
    found = read_vote_table(blocks, 0, [])
    assert {side: roll.count for side, roll in found.event.tally.sides.items()} == {"ayes": 7, "abstentions": 2}
    assert blocks[found.end] is result


def test_ticks_aligned_under_the_sides_without_a_table() -> None:
    headers = [run("Name", y=100), run("For", x=260, y=100), run("Against", x=310, y=100), run("Abstain", x=370, y=100)]
    rows = [headers]
    for at, (name, x) in enumerate([("Ann Ash", 265), ("Ben Oak", 327), ("Cy Elm", None), ("Di Fir", 388)], 1):
        rows.append([run(name, y=100 + 20 * at), *([run("X", x=x, y=102 + 20 * at)] if x else [])])
    rows.append([run("The motion was carried.", y=220)])
    blocks = [working_copy(block) for row in rows for segment in row for block in blocks_of([segment], 1)]
    found = read_vote_table(blocks, 0, parse_people("Councillors Ann Ash, Ben Oak, Cy Elm and Di Fir"))
    assert found is not None
    vote, end = found.event.tally, found.end
    assert {side: [voter.name for voter, _ in roll.voters] for side, roll in vote.sides.items()} == {
        "ayes": ["Ann Ash"],
        "noes": ["Ben Oak"],
        "abstentions": ["Di Fir"],
    }
    assert blocks[end].text == "The motion was carried."


@pytest.mark.parametrize(("text", "expected"), VOTES)
def test_votes_and_voters_are_assigned_to_their_motions(text, expected):
    assert "; ".join(map(with_names, motions_of(text))) == expected


def test_a_vote_stays_unanimous_when_its_voters_follow():
    (motion,) = motions_of(
        MOTION + "The motion was carried unanimously.\nFor: Councillors Ash, Elm and Oak\nAgainst: None"
    )
    assert motion.vote.unanimous


def test_a_civic_head_who_is_not_the_chair_votes_under_their_own_name():
    present = "**PRESENT: Lord Provost Ann Ash, Bailie Ben Elm (Convener), Bailie Cy Fir and Bailie Di Oak**\n"
    vote = "For: the Convener, Bailies Fir and Oak (3)\nAgainst: the Lord Provost (1)\n"
    move = "Bailie Fir moved, seconded by Bailie Oak, that the pier be let.\n"
    (motion,) = minutes_of(f"{present}**1. PIER**\n{move}{vote}**2. ROADS**\nNothing.").items[0].motions
    assert [one.name for one in motion.vote.ayes.people] == ["Ben Elm", "Fir", "Oak"]
    assert [one.name for one in motion.vote.noes.people] == ["Ann Ash"]


def test_two_lists_of_voters_are_two_votes():
    on_amendment = "For: Cllr Fir\nAgainst: Cllrs Ash, Elm and Oak\n"
    on_motion = "For: Cllrs Ash, Elm and Oak\nAgainst: Cllr Fir\n"
    motions = motions_of(MOTION, AMENDMENT, on_amendment, on_motion)
    assert [motion.vote and len(motion.vote.ayes.people) for motion in motions] == [3, 1]


@pytest.mark.parametrize(
    ("rest", "ayes", "abstentions"), [(" voted in favour", 4, 0), (" left early", 0, 0), ("", 0, 4)]
)
def test_a_sentence_after_a_count_does_not_name_its_voters(rest, ayes, abstentions):
    (motion,) = motions_of(
        f"{MOTION}The vote was 4 for, 0 against and 4 abstentions. Councillors Ash, Elm, Oak and Yew{rest}."
    )
    assert (motion.vote.ayes.count, motion.vote.abstentions.count) == (4, 4)
    assert (len(motion.vote.ayes.people), len(motion.vote.abstentions.people)) == (ayes, abstentions)


def _cells(page, *rows):
    runs = (
        run(text, x=100 + 100 * column, y=100 + 20 * at)
        for at, row in enumerate(rows)
        for column, text in enumerate(row)
        if text
    )
    return [working_copy(blocks_of([cell], page)[0]) for cell in runs]


@pytest.mark.parametrize(("page", "noes"), [(2, 2), (1, 0)])
def test_a_table_of_marks_goes_on_without_a_header_on_the_next_page(page, noes):
    first = _cells(1, ["Name", "For", "Against"], ["Ann Ash", "X"])
    cells = [Cell(*divmod(at, 3), [block]) for at, block in enumerate(first)]
    top = replace(first[0], table=Table(cells, "source", ruled=False, pages=(1,)))
    rest = _cells(page, ["Ben Elm", "", "X"], ["Cy Fir", "", "X"], ["It was lost."])
    found = read_vote_table([top, *rest], 0, parse_people("Councillors Ann Ash, Ben Elm and Cy Fir"))
    assert sum(len(side.voters) for name, side in found.event.tally.sides.items() if name == "noes") == noes
    assert found.end == 1 + 2 * noes


def test_a_header_at_the_foot_of_a_page_keeps_a_side_that_was_taken_for_a_note_in_the_margin():
    name, ayes, noes, last = _cells(1, ["Name", "For", "Against", "Abstain"])
    header = [name, ayes, replace(noes, sources=(*noes.sources, *last.sources))]
    found = read_vote_table(
        [*header, *_cells(2, ["Ann Ash", "X"], ["Ben Elm", "", "", "X"])],
        0,
        parse_people("Councillors Ann Ash and Ben Elm"),
    )
    assert {name: len(side.voters) for name, side in found.event.tally.sides.items()} == {"ayes": 1, "abstentions": 1}


@pytest.mark.parametrize(("line", "ayes"), [("**Eve Yew**", 3), ("Yew", 3), ("Ash Lane", 2)])
def test_the_attendance_decides_whether_a_line_below_a_column_is_a_voter(line, ayes):
    opening = "**PRESENT: Councillors Ann Ash, Ben Elm, Cy Fir and Eve Yew**\n**1. DUES**\nMill Lane has paid.\n"
    votes = table(["For", "Against"], ["Ann Ash", "Cy Fir"], ["Ben Elm", ""])
    (motion,) = minutes_of(opening + MOVED, votes, f"{line}\nThe motion was CARRIED.").items[0].motions
    assert len(motion.vote.ayes.people) == ayes
