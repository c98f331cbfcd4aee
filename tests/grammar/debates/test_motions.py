# ruff: noqa: E501  (one example per line)
"""Who moved and seconded what."""

import pytest

from agendaparse.grammar.debates.motions import find_moves, is_procedural, strip_quotes
from agendaparse.grammar.names.parse import PersonText

ASH_ELM = [
    ("Mr Ash proposed, and Mr Elm seconded that Mr Oak be elected. No one else was named.", "original",
     "that Mr Oak be elected."),
    ("Mr Ash proposed and Mr Elm seconded the following amendment to the motion printed in paragraph 5:", "amendment", None),
    ("The recommendation was moved by Mr Ash and seconded by Mr Elm. On being put to the vote it was CARRIED.", "original",
     None),
    ("Recommendation 4B was moved by Mr Ash and seconded by Mr Elm.", "original", None),
    ("Proposed: Mr Ash Seconded: Mr Elm", "original", None),
    ("(Prop Mr Ash, Sec Mr Elm)", "original", None),
    ("On the motion of Mr Ash, seconded by Mr Elm, it was RESOLVED to approve the minutes.", "original", "to approve the minutes."),
    ("It was proposed by Mr Ash and seconded by Mr Elm that the minutes be approved. All agreed.", "original",
     "that the minutes be approved."),
    ("Mr Ash, seconded by Mr Elm, moved that the programme be approved.", "original", "that the programme be approved."),
    ("As an amendment Mr Ash, seconded by Mr Elm, moved that the road be left out.", "amendment", "that the road be left out."),
    ("Mr Ash moved, and Mr Elm seconded, as an amendment, that paragraph 2 be deleted.", "amendment",
     "that paragraph 2 be deleted."),
    ("Mr Ash proposed, and Mr Elm seconded, that the words “by 2034” be added to the first part.", "amendment",
     "that the words “by 2034” be added to the first part."),
    ("Mr Ash moved that standing orders be suspended, seconded by Mr Elm.", "procedural", "that standing orders be suspended"),
    ("Mr Ash introduced the report and proposed the recommendations, which Mr Elm seconded.", "original", None),
    ("Mr Ash proposed, and Mr Elm seconded the motion that “This Council asks for lamps.”", "original",
     "This Council asks for lamps."),
]  # fmt: skip


@pytest.mark.parametrize(("text", "kind", "wording"), ASH_ELM)
def test_a_motion_moved_and_seconded(text, kind, wording):
    (move,) = find_moves(text)
    assert (move.proposer.name, move.seconder.name) == ("Mr Ash", "Mr Elm")
    assert move.kind == kind
    assert move.text == wording
    assert move.formal


def test_movers_in_welsh():
    (move,) = find_moves(
        "Cynigiwyd gan y Cynghorydd Dewi Onnen ac eiliwyd gan y Cynghorydd Mair Llwyfen fod y cyngor yn talu."
    )
    assert (move.proposer.name, move.seconder.name) == ("Dewi Onnen", "Mair Llwyfen")
    assert move.proposer.office == move.seconder.office == "Cynghorydd"
    assert move.text == "fod y cyngor yn talu."


def test_an_amendment_seconded_later():
    (move,) = find_moves("Councillor Ash moved an amendment to the plan as follows:")
    assert (move.kind, move.seconder, move.follows, move.formal) == ("amendment", None, True, True)
    (seconding,) = find_moves("The amendment was seconded by Councillor Elm.")
    assert (seconding.proposer, seconding.seconder.name, seconding.kind) == (None, "Elm", "amendment")


def test_a_known_name_without_title():
    (move,) = find_moves(
        "Councillor Ash moved an amendment which was seconded by Tilda Elm.", [PersonText("Tilda Elm")]
    )
    assert move.seconder.name == "Tilda Elm"


@pytest.mark.parametrize(
    "text",
    [
        "Councillor Ash proposed a visit to the site.",
        "It was proposed that the group be chaired by Councillor Ash.",
        "The Executive Director proposed another way.",
        "Mr Ash moved house in 2019.",
    ],
)
def test_a_suggestion_is_not_a_formal_motion(text):
    assert not any(move.formal for move in find_moves(text))


def test_procedural_motions():
    assert is_procedural("that the question be now put")
    assert is_procedural("that the press and public be excluded")
    assert not is_procedural("that the hedge be cut")


@pytest.mark.parametrize(
    ("text", "stripped"),
    [("“All of it.”", "All of it."), ('"All of it."', "All of it."), ("the “words” kept", "the “words” kept")],
)
def test_quotation_marks_around_a_motion(text, stripped):
    assert strip_quotes(text) == stripped


def test_the_nominee_is_not_a_mover() -> None:
    names = [PersonText(name=name, raw=name) for name in ("Ash", "Elm", "Fir")]
    (move,) = find_moves("Cllr Ash, proposed by Cllr Elm, seconded by Cllr Fir.", names)
    assert (move.proposer and move.proposer.name, move.seconder and move.seconder.name) == ("Elm", "Fir")


@pytest.mark.parametrize(
    ("text", "movers"),
    [
        ("Proposed by S. Ash, seconded by O. Elm.", ("S. Ash", "O. Elm")),
        ("Proposed SA, seconded OE. ACTION Clerk", ("SA", "OE")),
        ("Approved. Proposed: Ann Ash Seconded: Bo Elm", ("Ann Ash", "Bo Elm")),
    ],
)
def test_movers_need_no_title(text: str, movers: tuple[str, str]) -> None:
    (move,) = find_moves(text)
    assert move.proposer is not None
    assert move.seconder is not None
    assert (move.proposer.name, move.seconder.name) == movers
