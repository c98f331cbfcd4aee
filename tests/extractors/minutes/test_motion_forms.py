"""Who moved what, and what came of it, in the forms of many clerks."""

from __future__ import annotations

import pytest

from tests.extractors.minutes.build import minutes_of

HEAD = "**PRESENT: Councillors Ann Ash (AA), Ben Elm (BE), Cy Fir (CF) and Di Oak (DO)**\n**1. BUSINESS**\n"


def told(text: str) -> list[tuple[str, str | None, str | None]]:
    """Kind, words and outcome of each motion."""
    items = minutes_of(f"{HEAD}{text}\n**2. ROADS**\nNothing.").items
    return [(motion.kind, motion.text, motion.outcome) for motion in items[0].motions]


@pytest.mark.parametrize(
    ("text", "words", "outcome"),
    [
        ("The minutes were approved and signed.\nProposed: AA 2nd: BE", None, "carried"),
        ("The minutes were approved and signed. Proposed: AA 2nd: BE", None, "carried"),
        ("It was resolved that the clerk be paid Prop: CF 2nd: BE", "that the clerk be paid", "carried"),
        ("Members agreed proposed by AA seconded by BE that a bench be bought.", "that a bench be bought.", "carried"),
        ("RESOLVED (proposed Cllr Ash, seconded Cllr Elm) to buy a mower.", "to buy a mower.", "carried"),
        ("Ben Elm was elected chairman, proposed by Cllr Ash, seconded by Cllr Fir.", None, "carried"),
        ("It was moved by Cllr Ash that it be sold; seconded Cllr Elm; NOT CARRIED.", "that it be sold", "lost"),
        ("A proposal by Cllr Ash, seconded by Cllr Elm, to sell it was lost (2 for, 4 against).", "to sell it", "lost"),
        ("Cllr Ash proposed the fee be £9 and this was seconded by Cllr Elm. Carried.", "the fee be £9", "carried"),
        ("Cllr Ash proposed, seconded by Cllr Elm, that it be let and this was carried.", "that it be let", "carried"),
        (
            "Cllr Ash moved, and Cllr Elm seconded, that it be let, but this was not supported.",
            "that it be let",
            "lost",
        ),
        ("Proposed: Cllr Ash\nSeconded: Cllr Elm\nVote: 5-0 Carried", None, "carried"),
        (
            "Proposed by Cllr. A. Ash, seconded by Cllr. B. Elm and agreed, that it be let.",
            "that it be let.",
            "carried",
        ),
        ("Proposed by Cllr Ash, seconded by Cllr Elm and carried that it be let.", "that it be let.", "carried"),
        ("Proposed by Cllr Ash\nSeconded by Cllr Elm and agreed that\nthe hall be let.", "the hall be let.", "carried"),
        ("Approved – BE Seconded – AA", None, "carried"),
        ("The minutes were approved by Cllr Ash and seconded by Cllr Elm with one amendment.", None, "carried"),
        ("Proposed and seconded – Ann Ash and Ben Elm", None, None),
        (
            "Cynigiwyd gan y Cyng. Ash, eiliwyd gan y Cyng. Elm gyda phawb yn gytûn y dylid ei osod.",
            "y dylid ei osod.",
            "carried",
        ),
    ],
)
def test_one_motion(text: str, words: str | None, outcome: str | None) -> None:
    assert [(found, came) for _, found, came in told(text)] == [(words, outcome)]


def test_an_amendment_lost_and_the_motion_carried_in_one_paragraph() -> None:
    assert told(
        "Councillor Ash moved and Councillor Elm seconded that the fence be mended. An amendment that it be painted "
        "was moved by Councillor Fir and seconded by Councillor Oak. The amendment was put and lost. The original "
        "motion was then put and carried."
    ) == [("original", "that the fence be mended.", "carried"), ("amendment", None, "lost")]


def test_what_was_agreed_above_was_another_motion() -> None:
    first, second = told(
        "Moved by Councillor Ash, seconded by Councillor Elm, that it be let.\nThe motion was agreed.\n"
        "Proposed by Councillor Fir, seconded by Councillor Oak"
    )
    assert (first[2], second[2]) == ("carried", None)


def test_a_decision_against_the_votes_is_of_another_motion() -> None:
    assert told(
        "Moved by Councillor Ash, seconded by Councillor Elm, that the licence be refused.\nFor (1): Councillor Ash\n"
        "Against (3): Councillors Elm, Fir and Oak\nRESOLVED: That the licence be granted."
    ) == [("original", "that the licence be refused.", "lost")]


def test_an_approval_does_not_carry_the_motion_to_refuse() -> None:
    assert told(
        "Councillor Ash moved that the application be refused, seconded by Councillor Elm. Following a vote it was "
        "RESOLVED that the application be approved."
    ) == [("original", "that the application be refused", None)]


def test_a_quotation_over_many_paragraphs_is_moved_and_decides_nothing() -> None:
    lost = "On being put to the vote the motion was lost."
    closed = f"“This Council resolves to:\n- plant trees.\n- cut none.”\n{lost}"
    forgotten = f"“This Council notes that trees are few.\nThis Council resolves to:\na. ask for more.\n{lost}"
    found = told(
        f"Councillor Ash proposed, and Councillor Elm seconded the motion that {closed}\n"
        f"Councillor Fir proposed, and Councillor Oak seconded the motion that\n{forgotten}"
    )
    assert found == [
        ("original", "This Council resolves to: plant trees. cut none.", "lost"),
        ("original", "This Council notes that trees are few. This Council resolves to: a. ask for more.", "lost"),
    ]


def test_a_vote_without_named_movers() -> None:
    minutes = minutes_of(
        f"{HEAD}Councillor Ash proposed that the meeting go on and it was agreed unanimously.\n"
        "The recommendation was put.\nFor (1): Councillor Ash\nAgainst (3): Councillors Elm, Fir and Oak\n"
    )
    motion, recommendation = minutes.items[0].motions
    assert (motion.outcome, motion.vote.noes.people) == ("carried", ())
    assert (recommendation.proposer, recommendation.outcome, recommendation.vote.noes.count) == (None, "lost", 3)


def test_minutes_that_are_motions_headed_by_their_movers() -> None:
    minutes = minutes_of(
        "**PRESENT: Mayor Ann Ash and Councillors Ben Elm, Cy Fir and Di Oak**\n"
        "**R2032-14 B. Elm, C. Fir:**\nThat the minutes be adopted as published. Carried.\n"
        "**R2032-15 C. Fir, D. Oka:**\nTHAT we pass By-Law 9.\nRead a third time. Defeated.\n"
        "**R2032-16 D. Oak, B. Elm:**\nThat we pay £14 Carried."
    )
    assert [(item.number, item.title) for item in minutes.items] == [(f"R2032-{n}", None) for n in (14, 15, 16)]
    motions = [motion for item in minutes.items for motion in item.motions]
    assert [(motion.text, motion.outcome) for motion in motions] == [
        ("That the minutes be adopted as published.", "carried"),
        ("THAT we pass By-Law 9. Read a third time.", "lost"),
        ("That we pay £14", "carried"),
    ]
    assert [(m.proposer and m.proposer.name, m.seconder and m.seconder.name) for m in motions[:1]] == [
        ("B. Elm", "C. Fir")
    ]


def test_movers_in_brackets_by_printed_initials() -> None:
    minutes = minutes_of(
        "PRESENT: N. Ash (NA) (Chair); P. Elm (PDE); L. Fir (LF)\n**1. Bills**\n"
        "To pay the hall (£9.00). Proposed (LF) and seconded (PDE). All in favour. Approved.\n**2. Roads**\nNothing."
    )
    (motion,) = minutes.items[0].motions
    assert [one and one.name for one in (motion.proposer, motion.seconder)] == ["L. Fir", "P. Elm"]
    assert motion.outcome == "carried"


def test_each_point_of_a_list_has_its_movers() -> None:
    points = [f"- {club} - £50 (proposed by Cllr. A. Ash, seconded by Cllr. B. Elm)" for club in ("Choir", "Scouts")]
    assert told("\n".join(points)) == [("original", None, None)] * 2


def test_names_of_those_for_the_motion_and_for_the_amendment() -> None:
    motion, amendment = (
        minutes_of(
            f"{HEAD}Cllr Ash moved that it be let, seconded by Cllr Elm.\n"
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


def test_a_show_of_hands_is_not_a_vote() -> None:
    text = "Cllr Ash moved that it be let, seconded by Cllr Elm.\nCllr Fir, seconded by Cllr Oak, moved an amendment.\n"
    text += "On a show of hands, 9 Members voted for the Motion and 5 voted for the Amendment."
    assert [outcome for *_, outcome in told(text)] == ["carried", "lost"]
