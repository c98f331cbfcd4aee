"""Only those who sent apologies and stayed away have that status, and the chair is whoever presided."""

import pytest

from tests.extractors.minutes.build import minutes_of

TITLE = "# Hazelmoor District Council\nMinutes of the meeting held on 3 March 2031\n"


def attendance(text, present="Councillors Ash (Chair), Elm and Fir"):
    return minutes_of(f"{TITLE}Present: {present}\n**1. Apologies**\n{text}\n**2. Pier**\nNoted.").attendance


@pytest.mark.parametrize(
    "more",
    [
        ". There were no apologies from Councillor Yew.",
        ". Apologies had not been received from Councillors Yew and Box.",
        ", but no apologies were received from Councillor Yew.",
        ". Councillor Elm had given apologies but in the end was able to come.",
        ". Councillor Elm sent apologies as he would join the meeting later.",
        "; and for lateness from Councillors Elm and Fir.",
        " and Councillor Elm attended the meeting on behalf of Councillor Oak.",
        " (Councillor Elm substituting).",
        " and Councillors Elm and Fir would be late.",
        ".\nThese Members said that they would be substituting:\nCouncillor Elm for Councillor Oak.",
        ", substitute Councillor Elm.",
        " and Councillor Elm was the substitute.",
        " and Councillor Elm attended on his behalf.",
        ".\nSubstitutes: Councillor Elm",
    ],
)
def test_who_did_not_send_apologies(more):
    found = attendance(f"Apologies were received from Councillor Oak{more}")
    assert [one.person.name for one in found if one.status == "apologies"] == ["Oak"]


@pytest.mark.parametrize(
    ("elm", "more"),
    [
        ("Elm, (Vice-Chair), In the Chair", ""),
        ("Elm (Vice-Chair) (in the Chair)", ""),
        ("Elm (Vice-Chair in the Chair)", ""),
        ("Elm (Vice-Chair)", "Councillor Elm took the chair."),
        ("Elm (Vice-Chair)", "In her absence the Vice-Chair took the chair."),
        ("Elm", "Councillor Elm was elected Chair for the meeting."),
    ],
)
def test_the_chair_is_whoever_presided(elm, more):
    found = attendance(
        f"Apologies were received from Councillor Oak (Chair). {more}", f"Councillor {elm}\nCouncillor Fir"
    )
    assert [one.person.name for one in found if one.role == "chair"] == ["Elm"]
