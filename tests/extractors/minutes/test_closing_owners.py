"""The initials of owners after a paragraph."""

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of
from tests.readers.pdf.build import pdf_of

OPENING = "**PRESENT: Cllrs Ann Ash and Bo Elm**\n**1. Apologies**\nThere were none."


def actions_of(text):
    item = minutes_of(OPENING, "**2. Gate**", text).items[1]
    return [(action.owner, action.text) for action in item.actions if action.basis == "cue"]


def test_an_unmarked_note_has_no_cue():
    assert actions_of("It sticks. Clerk to order hinges.") == []


def test_initials_after_a_paragraph_own_it_if_it_gives_them_a_task():
    assert actions_of("It sticks. AA would oil it. AA/BE") == [("AA/BE", "It sticks. AA would oil it.")]
    assert actions_of("It sticks\nin winter. AA would oil it. AA") == [("AA", "It sticks in winter. AA would oil it.")]
    assert len(actions_of("Action: AA to oil it. AA")) == 1
    assert actions_of("It sticks. AA had oiled it. BE") == []
    assert actions_of("Bo Elm would oil it. Cllr. B. Elm") == []
    assert actions_of("It sticks. HCC would oil it. HCC") == []


@pytest.mark.parametrize(("ending", "expected"), [("AA/BE", ["AA/BE"]), ("Noted", [])])
def test_initials_at_the_margin_of_the_last_line_own_the_paragraph(ending, expected):
    lines = ["Minutes of the Harbour Committee held on 4 May 2031", "Present: Cllrs Ash and Elm", "1. Apologies"]
    lines += ["There were none.", "2. Gate"]
    placed = [(72, 700 - 26 * row, text) for row, text in enumerate(lines)]
    prose = (
        "The gate by the pond has been sticking since the winter, and the smith has still not found time to come and"
    )
    placed += [(72, 560, prose), (72, 548, "look at the hinges."), (510, 548, ending), (72, 520, "It rained.")]
    content = "".join(f"BT /F1 10 Tf {left} {top} Td ({text}) Tj ET " for left, top, text in placed)
    item = agendaparse.parse(pdf_of(content), ocr=False).minutes[0].items[-1]
    assert [action.owner for action in item.actions] == expected
