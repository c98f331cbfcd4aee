"""Actions without a label: "Clerk to write", and initials after a paragraph."""

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of
from tests.readers.pdf.build import pdf_of

OPENING = "**PRESENT: Cllrs Ann Ash and Bo Elm**\n**1. Apologies**\nThere were none."


def actions_of(text, title="Gate"):
    item = minutes_of(OPENING, f"**2. {title}**", text).items[1]
    return [(action.owner, action.text) for action in item.actions]


@pytest.mark.parametrize("before", ["", "It sticks. ", "It sticks; ", "Hinges - ", "Hinges: "])
@pytest.mark.parametrize("owner", ["Clerk", "The Parish Clerk", "Cllr Oak", "AA", "AA/BE", "Ann", "Bo Elm and Clerk"])
def test_a_note_gives_a_task_to_a_member_or_officer(before, owner):
    task = f"{owner} to order hinges."
    assert actions_of(f"{before}{task} It rained.") == [(owner, task)]


def test_a_note_has_its_deadline():
    item = minutes_of(OPENING, "**2. Gate**\nClerk to order hinges by 4 June.").items[1]
    assert [action.due for action in item.actions] == ["4 June"]


@pytest.mark.parametrize(
    "text",
    [
        "The Clerk will write to the club.",
        "Members asked the Clerk to write to the club.",
        "Thanks from Ann to everyone.",
        "Cllr Ash went to see it.",
        "Cllr Ash Fare to meeting - £4",
        "Highways to resurface the lane in June.",
        "HCC to resurface the lane in June.",
        "Clerk to the Council",
        "Chair to be elected in May.",
        "Cllr Ash to remain on the panel.",
        "Clerk to order hinges - done.",
        "Actions from the last meeting: Clerk to order hinges. AA to fit them.",
    ],
)
def test_other_sentences_are_no_notes(text):
    assert actions_of(text) == []


def test_a_review_of_earlier_actions_has_no_notes():
    assert actions_of("Clerk to order hinges.", title="Actions from the previous meeting") == []


def test_a_note_without_an_object_includes_what_it_refers_to():
    assert actions_of("It rained. The gate sticks. AA to follow up.") == [("AA", "The gate sticks. AA to follow up.")]
    assert actions_of("It rained. New hinges - AA to order.") == [("AA", "New hinges - AA to order.")]
    assert actions_of("BE to buy oil. AA to pay.") == [("BE", "BE to buy oil."), ("AA", "AA to pay.")]


@pytest.mark.parametrize("note", ["Clerk to report to Highways.", "Clerk to check on this by June."])
def test_a_note_may_refer_to_the_sentence_before_it(note):
    assert actions_of(f"It rained. The gate sticks. {note}") == [("Clerk", f"The gate sticks. {note}")]


def test_a_note_does_not_repeat_a_labelled_action():
    assert actions_of("Clerk to write to the club.\nAction: Write a letter.") == [(None, "Write a letter.")]


def test_initials_after_a_paragraph_own_it_if_it_gives_them_a_task():
    assert actions_of("It sticks. AA would oil it. AA/BE") == [("AA/BE", "It sticks. AA would oil it.")]
    assert actions_of("It sticks\nin winter. AA would oil it. AA") == [("AA", "It sticks in winter. AA would oil it.")]
    assert len(actions_of("Action: AA to oil it. AA")) == 1
    assert actions_of("It sticks. AA had oiled it. BE") == []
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
