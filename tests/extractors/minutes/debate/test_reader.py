# ruff: noqa: E501  (one example per line)
"""The movers and the outcome of a motion, in the wordings of different councils."""

import pytest

from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.debate.build import motions_of, summary
from tests.extractors.minutes.samples import ATTENDANCE, FOUR_MEMBERS, INITIALS_KNOWN, TITLE_BLOCK, TOWN_COUNCIL
from tests.support.limits import known_limit

SECONDER_FIRST = "Councillor Ash, seconded by Councillor Elm, moved that the fee be waived."
MOTION_MOVED = "Councillor Ash moved and Councillor Elm seconded the motion."


def movers_and_outcomes(minutes):
    return [
        (one.kind, one.proposer and one.proposer.name, one.seconder and one.seconder.name, one.outcome)
        for item in minutes.items
        for one in item.motions
    ]


def motion_texts(text: str) -> list[tuple[str, str | None, str | None]]:
    """Kind, words and outcome of each motion."""
    items = minutes_of(f"{INITIALS_KNOWN}{text}\n**2. ROADS**\nNothing.").items
    return [(motion.kind, motion.text, motion.outcome) for motion in items[0].motions]


def summary_with_seconder(motion):
    people = "/".join(person.name for person in (motion.proposer, motion.seconder) if person)
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    assert all(side.count in (None, len(side.people)) for side in sides if side.people)
    counts = "-".join(str(side.count) for side in sides if side.count is not None)
    return " ".join(part for part in (motion.kind, people, motion.outcome, counts) if part)


def item_of(text, title="LIBRARY"):
    return minutes_of(ATTENDANCE, f"**1. {title}**", *text.split(" | ")).items[0]


@pytest.mark.parametrize(
    ("body", "motions"),
    [
        (
            "It was RESOLVED by 3 votes to 1 to award £750.\nProposed by: Cllr Ash Seconded by: Cllr Elm",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Mr J Ash, seconded by Ms B Elm, moved that the plan be approved.\nAs an amendment, Dr C Fir, seconded by Mr D Oak, moved that the plan be deferred.\n"
            "The motion received 2 votes and the amendment received 3 votes.",
            [("original", "Mr J Ash", "Ms B Elm", "lost"), ("amendment", "Dr C Fir", "Mr D Oak", "carried")],
        ),
        (
            "Councillor Ash introduced the item, moved the officer recommendation and made a statement.\nCouncillor Elm seconded the motion.\nRESOLVED: To adopt it.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Cllr Ash moved refusal. The motion was seconded by Cllr Elm.\nThe motion was carried by 4 votes to 3.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Councillor Ash moved a proposal to replace the bus shelter, seconded by Councillor Elm.\nThe proposal was carried.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Mr J Ash, seconded by Ms B Elm, moved that the plan be approved.\nAs an amendment, Dr C Fir, seconded by Mr D Oak, moved that the plan be deferred.\n"
            "Abstentions motion (1): Mr T Yew\nFor the amendment (2): Dr C Fir and Mr D Oak",
            [("original", "Mr J Ash", "Ms B Elm", None), ("amendment", "Dr C Fir", "Mr D Oak", None)],
        ),
    ],
)
def test_movers_and_outcomes_are_read(body, motions):
    assert (
        movers_and_outcomes(minutes_of(TITLE_BLOCK + "Present: Councillors Ash and Elm\n**1. Business**\n" + body))
        == motions
    )


def test_presenting_a_motion_moves_it():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Cllrs Ash and Elm\n**1. Pond**\nCllr Ash presented his motion on the pond. It was seconded by Cllr Elm."
    )
    assert movers_and_outcomes(minutes) == [("original", "Ash", "Elm", None)]


def test_the_mayor_is_found_by_office_when_another_member_chairs():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Councillors Ash (Chair), Elm (Mayor) and Fir\n**1. Minutes**\nSigned.\n**2. Trees**\nThe Mayor moved that they be felled. Councillor Fir seconded it."
    )
    assert movers_and_outcomes(minutes) == [("original", "Elm", "Fir", None)]


def test_empty_labels_for_movers_do_not_absorb_the_next_heading():
    minutes = minutes_of(
        TITLE_BLOCK + "**1. Minutes**\nRESOLVED: That they be signed.\nProposed by:\nSeconded by:\n**2. Trees**\nNoted."
    )
    assert [one.title for one in minutes.items] == ["Minutes", "Trees"]


@pytest.mark.parametrize(
    ("sentence", "outcome"),
    [
        ("Proposed: Cllr Ash Seconded: Cllr Elm CARRIED", "carried"),
        ("The minutes were accepted, proposed by Cllr Ash and seconded by Cllr Elm.", "carried"),
        ("Cllr Ash proposed that the matter be deferred to June, seconded Cllr Elm, carried.", "carried"),
        ("Cllr Ash proposed that the bench be sold, seconded by Cllr Elm, defeated.", "lost"),
        ("Cllr Ash proposed the sale of the bench, seconded by Cllr Elm.", None),
    ],
)
def test_the_outcome_beside_the_movers(sentence, outcome):
    (found,) = movers_and_outcomes(
        minutes_of(
            TITLE_BLOCK + "PRESENT: Cllrs Ash, Elm and Oak\n**1. Business**\n" + sentence + "\n**2. Trees**\nNone."
        )
    )
    assert found[1:] == ("Ash", "Elm", outcome)


def test_movers_repeated_in_the_decision_are_not_a_second_motion():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. CAR PARK**\nCouncillor Elm proposed to defer the matter. Councillor Oak "
                         "seconded the proposal.\nThe proposal was declared CARRIED.\n**AGREED:**\nOn the proposal of "
                         "Councillor Elm, seconded by Councillor Oak, it was agreed to defer the car park.\n"
                         "**2. ROADS**\nNothing.")  # fmt: skip
    (motion,) = minutes.items[0].motions
    assert (motion.text, motion.outcome) == ("to defer the matter", "carried")
    assert [r.text for r in minutes.items[0].resolutions] == ["to defer the car park."]


def test_an_office_in_the_wording_is_not_a_mover():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. DUES**\nCouncillor Elm proposed that the Chairman write to the club, seconded by Councillor Oak.\n"
                         "**2. ROADS**\nNothing.")  # fmt: skip
    (motion,) = minutes.items[0].motions
    assert (motion.proposer.name, motion.seconder.name) == ("Elm", "Oak")


def test_all_present_agreed():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. CO-OPTION**\nCouncillor Elm proposed Mrs Fir as Secretary and was seconded by Councillor Oak. All "
                         "present agreed.\n**2. ROADS**\nNothing.")  # fmt: skip
    (motion,) = minutes.items[0].motions
    assert (motion.seconder.name, motion.outcome) == ("Oak", "carried")


@pytest.mark.parametrize(
    ("text", "wording", "outcome"),
    [
        (
            "The minutes were approved and signed.\nProposed: AA 2nd: BE",
            "The minutes were approved and signed.",
            "carried",
        ),
        (
            "The minutes were approved and signed. Proposed: AA 2nd: BE",
            "The minutes were approved and signed.",
            "carried",
        ),
        ("It was resolved that the clerk be paid Prop: CF 2nd: BE", "that the clerk be paid", "carried"),
        ("Members agreed proposed by AA seconded by BE that a bench be bought.", "that a bench be bought.", "carried"),
        ("RESOLVED (proposed Cllr Ash, seconded Cllr Elm) to buy a mower.", "to buy a mower.", "carried"),
        (
            "Ben Elm was elected chairman, proposed by Cllr Ash, seconded by Cllr Fir.",
            "Ben Elm was elected chairman",
            "carried",
        ),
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
def test_wording_and_outcome_are_read(text: str, wording: str | None, outcome: str | None) -> None:
    assert [(found, result) for _, found, result in motion_texts(text)] == [(wording, outcome)]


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
    assert motion_texts("\n".join(points)) == [("original", None, None)] * 2


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        (
            "Moved by Councillor Ash | Seconded by Councillor Elm | That it be waived. | Amendment moved by Councillor "
            "Fir | Seconded by Councillor Oak | That it be halved. | Amendment lost. | Motion carried.",
            "original Ash/Elm carried; amendment Fir/Oak lost",
        ),
        (
            f"{SECONDER_FIRST} Councillor Fir, seconded by Councillor Oak, moved as an amendment that it be halved. On a "
            "vote being taken, 3 members voted for the amendment and 4 for the motion which was declared carried.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            f"{SECONDER_FIRST} | By way of amendment, Councillor Fir, seconded by Councillor Oak, moved that it be halved. | "
            "On a division the motion was carried by 4 votes to 3.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "Motion: Councillor Ash, seconded by Councillor Elm - to waive it. | Amendment: Councillor Fir, "
            "seconded by Councillor Oak - to halve it. | The MOTION received 4 votes and the AMENDMENT 3 votes. | "
            "For the Motion: | Councillors Ash, Elm, Yew, Box | For the Amendment: | Councillors Fir, Oak, Ivy",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "Motion (Councillors Ash and Elm) | To waive it. | Amendment (Councillors Fir and Oak) | To halve it. | "
            "4 members voted for the motion and 3 for the amendment.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "MOTION by Councillor Ash (seconded by Councillor Elm): That it be waived. | The motion was carried.",
            "original Ash/Elm carried",
        ),
        (
            f"{MOTION_MOVED} | Councillor Fir moved an amendment, which Councillor Oak seconded. | On a vote the amendment "
            "was carried and became the substantive motion. On a further vote this was carried.",
            "original Ash/Elm; amendment Fir/Oak carried; substantive carried",
        ),
        ("On the motion of Councillor Ash, duly seconded, it was RESOLVED that it be waived.", "original Ash carried"),
        (
            "Councillor Ash tabled an amendment, seconded by Councillor Elm, to halve it. It was lost by 2 votes to 5.",
            "amendment Ash/Elm lost 2-5",
        ),
        (
            "There was a motion in the name of Councillor Ash, seconded by Councillor Elm. The motion was carried.",
            "original Ash/Elm carried",
        ),
        (f"{MOTION_MOVED} | FOR: 4 | AGAINST: 2 | ABSTENTIONS: 1 | CARRIED", "original Ash/Elm carried 4-2-1"),
        (f"{MOTION_MOVED} | Number of votes for: 4 | Number of votes against: 2", "original Ash/Elm carried 4-2"),
        ("A motion to waive the fee was moved, seconded, put to the vote and declared carried.", "original carried"),
        ("It was moved and seconded that the fee be waived. | RESOLVED: That it be waived.", "original carried"),
        ("It was moved, seconded and resolved that the fee be waived.", ""),
        (f"{MOTION_MOVED} Voting: 4-2-1.", "original Ash/Elm carried 4-2-1"),
        (
            f"{MOTION_MOVED} | The votes for were 4, the votes against were 2 and there was 1 abstention.",
            "original Ash/Elm carried 4-2-1",
        ),
        (
            f"{MOTION_MOVED} | FOR THE MOTION | Councillors Ash and Elm | Total: 2 | AGAINST | Councillor Yew | Total: 1",
            "original Ash/Elm carried 2-1",
        ),
        (
            f"{MOTION_MOVED} The vote was tied at 3 votes each and the Chair used her casting vote in favour.",
            "original Ash/Elm carried 3-3",
        ),
    ],
)
def test_movers_seconders_and_counts_are_read(text, motions):
    assert "; ".join(map(summary_with_seconder, item_of(text).motions)) == motions


@pytest.mark.parametrize(
    "movers",
    [
        "MOVED AND SECONDED (Councillors Ash and Elm) that it be let.",
        "It was MOVED AND SECONDED (Ash/Elm): | That it be let.",
        "It was moved and seconded by Councillors Ash and Elm respectively that it be let.",
        "Councillors Ash and Elm moved and seconded that it be let.",
        "Fees and Charges proposed and seconded by Councillors Ash and Elm.",
        "Councillor Ash, on behalf of Councillor Fir, moved that it be let, seconded by Councillor Elm.",
        "Councillor Ash made a proposal to let it, which was seconded by Councillor Elm.",
        "Councillor Ash said that she was happy to move the recommendation. Councillor Elm seconded.",
        "Councillor Ash proposed that it be let. Councillor Elm was the seconder.",
        "Councillor Ash's proposal to let it was seconded by Councillor Elm.",
        "It was proposed from the Chair and seconded by Councillor Elm that it be let.",
        "In moving the motion, Councillor Ash praised the pier. | Councillor Elm seconded the motion.",
        f"{MOTION_MOVED} | In moving the motion, Councillor Ash praised the pier.",
        "Cynigiodd y Cynghorydd Ash ac eiliodd y Cynghorydd Elm y dylid ei osod.",
    ],
)
def test_each_wording_gives_one_motion_with_both_movers(movers):
    motions = item_of(f"{movers} | The motion was lost.").motions
    assert [summary_with_seconder(motion) for motion in motions] == ["original Ash/Elm lost"]


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("LIBRARY", "Councillor Ash was happy to move the recommendation. | RESOLVED that it be let."),
        ("LIBRARY", "Councillor Ash was not prepared to move the recommendation. | The Chair thanked him."),
        ("Tribute to Councillor Ash and Councillor Elm", "The Chair spoke."),
    ],
)
def test_an_unseconded_offer_or_two_names_in_a_title_are_not_a_motion(title, text):
    item = item_of(text, title)
    assert (item.title, item.motions) == (title, ())


@pytest.mark.parametrize(("caption", "kind"), [("Motion", "original"), ("Amendment", "amendment")])
def test_a_caption_gives_kind_and_wording_to_movers_in_a_sentence(caption: str, kind: str) -> None:
    wording = "The fee is halved for pupils."
    movers = "This was moved by Councillor Elm and seconded by Councillor Ash, and was lost."
    motion = item_of(f"{SECONDER_FIRST} | {caption} | {wording} | {movers}").motions[-1]
    assert (motion.kind, motion.text, motion.outcome) == (kind, wording, "lost")


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        known_limit(
            ["Motion|For|Against", "That the pier be let|4|1", "That the gate be locked|3|2"],
            ["original carried 4-1", "original carried 3-2"],
            reason="A table of votes with a row for each motion only raises vote-unclaimed. With one row, its "
            "heading can be taken for a voter.",
        ),
        known_limit(
            ["Post|Appointed|Proposer|Seconder", "Tree Warden|Cllr Fir|Cllr Ash|Cllr Elm"],
            ["original Ash carried"],
            reason="A table of appointments with columns for proposer and seconder gives no motions.",
        ),
    ],
)
def test_motions_in_a_table(rows, expected):
    assert [summary(motion) for motion in motions_of(table(*(row.split("|") for row in rows)))] == expected
