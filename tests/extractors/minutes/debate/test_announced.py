# ruff: noqa: E501  (one example per line)
"""The wording of a motion that is printed apart from its movers, and words that are no wording."""

import pytest

from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, motions_of, typed_minute
from tests.support.limits import known_limit

LET = "That the pier be let."
SOLD = "That the pier be sold."
MOVERS = "The motion was moved by Councillor Ash and seconded by Councillor Elm.\n"
BARE_MOVERS = "Proposed Councillor Ash, seconded Councillor Elm.\n"
BARE_AMENDMENT = "Councillor Fir moved an amendment, seconded by Councillor Oak.\n"
SPEECH = "Councillor Yew spoke about the rust.\n"
CARRIED = "The motion was carried.\n"
LOST = "The amendment was lost.\n"


def wordings(text):
    return [motion.text for motion in motions_of(text)]


# fmt: off
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        # Above the movers
        (f"The Council considered the following Notice of Motion:\n{LET}\n{SPEECH}{MOVERS}{CARRIED}", [LET]),
        (f"The following motion had been sent in by Councillor Ash.\n“{LET}”\n{MOVERS}{CARRIED}", [LET]),
        (f"Motion from Councillor Ash\n{LET}\n{SPEECH}{MOVERS}RESOLVED that the pier be let.", [LET]),
        (f"{MOTION}Notice had been given of the following amendment:\n{SOLD}\n{BARE_AMENDMENT}{LOST}", ["that the pier be let.", SOLD]),
        (f"Members had before them a motion from Councillor Ash in these terms:\n{LET}\n{MOVERS}{CARRIED}", [LET]),
        (f"Amendment\n{SOLD}\n{SPEECH}{BARE_AMENDMENT}{LOST}", [SOLD]),
        (f"Motion\nThis Council notes that rust spreads.\nCouncillor Yew reported it in May.\n{LET}\n{SPEECH}{MOVERS}", [f"This Council notes that rust spreads. Councillor Yew reported it in May. {LET}"]),
        (f"Members had before them a motion in these terms:\n“{LET}” {MOVERS}{CARRIED}", [LET]),
        (f"The following motion had come from Councillor Ash:\n{LET}\n{SPEECH}{BARE_MOVERS}{CARRIED}", [LET]),
        (f"Members saw the following motion:\n{LET}\nThis was proposed by Councillor Ash and seconded by Councillor Elm.", [LET]),
        (f"Members saw the following motion:\n{LET}\nCouncillor Yew said that the ferry had been withdrawn.\n{MOVERS}", [LET]),
        (f"The motion before the meeting was as follows:\n{LET}\n{MOVERS}{CARRIED}", [LET]),
        (f"The following motion was referred from the Council:\n{LET}\n{MOVERS}{CARRIED}", [LET]),
        (f"Members saw the following motion:\n{LET}\nCouncillor Yew had an interest in this item and withdrew.\n{MOVERS}", [LET]),
        # Below them
        (f"{MOVERS}The motion was that from April the pier be let.\n{CARRIED}", ["that from April the pier be let."]),
        (f"Councillor Ash moved the following motion, seconded by Councillor Elm:\nThis Council notes the rust.\nThis Council resolves to let the pier.\n{CARRIED}", ["This Council notes the rust. This Council resolves to let the pier."]),
        (f"{MOVERS}{SPEECH}The motion read:\n{LET}\n{CARRIED}", [LET]),
        (f"{MOVERS}The text of the motion is set out below.\n{LET}\nRESOLVED accordingly.", [LET]),
        (f"{BARE_AMENDMENT}The amendment was that the pier be sold.\n{LOST}", ["that the pier be sold."]),
        (f"{BARE_AMENDMENT}The amendment was as follows:\n{SOLD}\nCouncillor Yew moved a further amendment, seconded by Councillor Elm.", [SOLD, None]),
        (f"Councillor Fir proposed the following amendment. Councillor Oak seconded it.\n{SOLD}\n{LOST}", [SOLD]),
        ("Councillor Fir proposed the following amendment.\nCouncillor Oak seconded it.\n“The pier is too dear to keep.”", ["The pier is too dear to keep."]),
        (f"{BARE_AMENDMENT}Replace “let” with “sold”.\n{LOST}", ["Replace “let” with “sold”."]),
        (f"{BARE_AMENDMENT}Councillor Fir explained the amendment, which was as follows:\n{SOLD}\n{LOST}", [SOLD]),
        (f"Councillor Ash moved the motion set out below, seconded by Councillor Elm.\nThe pier is old. This Council agrees to let it.\n{CARRIED}", ["The pier is old. This Council agrees to let it."]),
        (f"Councillor Ash moved the following motion, seconded by Councillor Elm:\nPier rents\nThis Council agrees to let the pier.\n{CARRIED}", ["Pier rents This Council agrees to let the pier."]),
        # Below the result
        (f"Councillor Ash moved the following recommendation, which was seconded by Councillor Elm and agreed:\n{LET}", [LET]),
        (f"Councillor Ash moved and Councillor Elm seconded a motion, which was carried as set out below:\n{LET}", [LET]),
        (f"The following amendment was moved by Councillor Fir, seconded by Councillor Oak and lost:\n{SOLD}", [SOLD]),
        (f"{MOTION}{AMENDMENT}The amendment was carried.\nThe substantive motion was as follows:\n{SOLD}\nOn being put to the vote it was carried.", ["that the pier be let.", "that the pier be sold.", SOLD]),
        # Without movers
        (f"Motion on behalf of the Quay Group\n{LET}\nAmendment on behalf of the Harbour Group\n{SOLD}\nOn being put the amendment was lost.\n{CARRIED}", [SOLD, LET]),
        (f"Motion by Councillor Ash\n{LET}\nAmendment by Councillor Fir\n{SOLD}\nThe motion received 3 votes and the amendment 2.", [LET, SOLD]),
        known_limit(
            f"The Council considered the following Notice of Motion:\n{LET}\n"
            f"{SPEECH}Proposed Cllr Ash, seconded Cllr Elm.\n{CARRIED}",
            [LET],
            reason="An announced wording is left out if bare movers follow a speech and the announcement does not "
            "name the mover.",
        ),
        known_limit(
            f"Councillor Fir had given notice of the following motion:\n{LET}\n{SPEECH}{MOVERS}{CARRIED}",
            [LET],
            reason="An announced wording is left out if another member moves it.",
        ),
        known_limit(
            f"{MOVERS}The motion sought to sell the pier.\n{CARRIED}",
            ["to sell the pier."],
            reason="A motion that is only described has no text.",
        ),
    ],
)
def test_an_announced_wording_goes_to_its_question(text, expected):
    assert wordings(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        f"{MOVERS}The following points on the motion were made:\n• That the pier was old.\n{CARRIED}",
        f"{MOVERS}The motion was debated and the views were as follows:\n• That the pier was old.\n{CARRIED}",
        f"{MOVERS}The motion was carried for these reasons:\n• That the pier was old.",
        f"{MOVERS}The motion was carried, and the Chair said:\n“We shall miss the pier.”",
        f"{MOVERS}The motion was lost, and Members turned to the advice:\n{SOLD}",
        f"{BARE_AMENDMENT}The amendment was carried and the Committee resolved:\n{SOLD}",
        f"Cabinet considered the following motion:\n{SOLD}\nCouncillor Ash moved the recommendations, seconded by Councillor Elm.\n{CARRIED}",
        f"Proposal:\nA kiosk on the pier\nApplicant: Mr Teak\n{MOVERS}{CARRIED}",
        f"{MOVERS}Motion on piers\nThe piers of the county are old.\n{CARRIED}",
        f"At its last meeting the Council passed the following motion:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"Motion by Councillor Ash\n{LET}\nMotion by Councillor Fir\n{SOLD}\n{CARRIED}",
        f"Notice had been given of the following amendment:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"Members saw the following motion:\n{LET}\nRESOLVED that the pier be let.\n{MOVERS}{CARRIED}",
        # A result, or the place of the wording
        f"{MOVERS}The motion was: LOST",
        f"{MOVERS}The motion was “NOT CARRIED”.",
        f"{MOVERS}The motion was:\nREFERRED TO CABINET",
        f"{MOVERS}The motion was that set out in the agenda.\n{CARRIED}",
        f"{MOVERS}The motion was that of the Quay Group.\n{CARRIED}",
        # The motion of another meeting
        f"The motion at the last meeting was as follows:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"{MOVERS}The motion from last year was that the pier be sold.\n{CARRIED}",
        f"{MOVERS}The motion adopted by the County Council read:\n{SOLD}\n{CARRIED}",
        f"Oxmere Town Council had passed the following motion:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"The following motion will go to the county conference:\n{SOLD}\n{MOVERS}{CARRIED}",
        # A motion that was set aside
        f"The following motion was not proceeded with:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"Members saw the following motion:\n{SOLD}\nIt was not seconded.\n{MOVERS}{CARRIED}",
        f"The following motion was ruled out of order:\n{SOLD}\n{MOVERS}{CARRIED}",
        f"Members saw the following motion:\n{SOLD}\nCouncillor Fir withdrew it.\n{MOVERS}{CARRIED}",
        f"Members saw the following motion:\n{SOLD}\nCouncillor Ash moved the second motion, seconded by Councillor Elm.\n{CARRIED}",
        f"Members saw the following motion:\n{SOLD}\nMembers felt that it was too soon. {BARE_MOVERS}{CARRIED}",
        f"Members saw the following motion:\n{SOLD}\nMembers felt that it was too soon.\n{BARE_MOVERS}{CARRIED}",
        f"The following motion had come from Councillor Fir:\n{SOLD}\nCouncillor Ash moved her motion, seconded by Councillor Elm.",
    ],
)
def test_other_text_is_not_the_wording(text):
    assert wordings(text) == [None]


def test_a_withdrawn_wording_is_not_the_decision_of_the_next_motion():
    item, _ = typed_minute(f"The following motion was withdrawn:\n{SOLD}\n{MOVERS}{CARRIED}")
    assert [resolution.text for resolution in item.resolutions] == [MOVERS.strip()]


def test_a_motion_keeps_its_own_wording():
    assert wordings(f"Members saw the following motion:\n{SOLD}\n{MOTION}{CARRIED}") == ["that the pier be let."]


@pytest.mark.parametrize(
    ("moved", "expected"),
    [
        ("an amendment to the recommendations in the report", None),
        ("an amendment to recommendation 2", None),
        ("a small amendment to its second half", None),
        ("the recommendations, subject to a later date", None),
        ("the motion that was on the table", None),
        ("an extra recommendation", None),
        ("the Cabinet’s proposals as printed", None),
        ("an amendment to the motion to leave out the tolls", "to leave out the tolls"),
        ("an amendment to the motion, replacing “let” with “sold”", "replacing “let” with “sold”"),
        ("a motion to let the pier", "to let the pier"),
        ("to part fund the pier", "to part fund the pier"),
        ("to board up the pier", "to board up the pier"),
        ("the parking proposal in Annex 2 be adopted", "the parking proposal in Annex 2 be adopted"),
        ("a new report on the tolls", "a new report on the tolls"),
    ],
)
def test_words_that_only_name_a_question_are_no_wording(moved, expected):
    assert wordings(f"Councillor Ash proposed {moved}, seconded by Councillor Elm.") == [expected]
# fmt: on


def test_a_subject_that_ends_in_a_full_stop_leads_into_its_clauses():
    (motion,) = motions_of(
        "The Chair proposed and Councillor Elm, Deputy Chair and Member for Parks, Piers and Tolls, seconded"
        " the motion that Cabinet.\n(a) Agree to let the pier\n(b) Note the rent\nThe motion was carried."
    )
    assert (motion.seconder.name, motion.text) == ("Elm", "(a) Agree to let the pier (b) Note the rent")
