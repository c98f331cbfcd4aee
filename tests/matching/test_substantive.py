"""A substantive motion says what was voted on."""

import pytest

import agendaparse
from agendaparse.corrections import Change, correct
from agendaparse.matching.derived import History, with_derived_values
from agendaparse.models import AgendaPack

ORIGINAL = {"text": "as moved"}
FINAL = {"kind": "substantive", "outcome": "carried"}
MINUTES = """# Harnwell County Council

Minutes of the meeting of the Council held on 4 June 2030

## 11. Minutes

Resolved: That the minutes of the May meeting be signed.

## 12. Harbour Budget

Cllr Elm proposed, and Cllr Oak seconded, that the dredging budget be set at £40,000.

Cllr Yew proposed, and Cllr Fir seconded, an amendment that the sum be £30,000.

The amendment was put to the vote and lost by 2 votes to 5.

The substantive motion was then put to the vote and carried by 5 votes to 2.
"""
WORDING = "that the dredging budget be set at £40,000."


def amendment(outcome):
    return {"kind": "amendment", "text": "an amendment", "outcome": outcome}


@pytest.mark.parametrize(
    ("motions", "basis", "expected"),
    [
        ([ORIGINAL, amendment("lost"), amendment("withdrawn"), FINAL], "cue", "as moved"),
        ([ORIGINAL, amendment("lost"), {"kind": "procedural", "outcome": "carried"}, FINAL], None, "as moved"),
        ([ORIGINAL, amendment("lost"), FINAL | {"text": "its own"}], "cue", "its own"),
        ([ORIGINAL, amendment("carried"), amendment("lost"), FINAL], "cue", "as decided"),
        ([ORIGINAL, amendment(None), FINAL], "cue", "as decided"),
        ([{}, amendment("lost"), FINAL], "cue", "as decided"),
        ([ORIGINAL, amendment(None), FINAL], None, None),
        ([ORIGINAL, amendment("carried"), FINAL], "motion", None),
        ([ORIGINAL | {"outcome": "lost"}, FINAL], None, None),
        ([ORIGINAL, {"kind": "substantive", "text": "its first part"}, FINAL], None, None),
        ([ORIGINAL, {"outcome": "carried"}], "cue", None),
    ],
)
def test_the_wording_of_the_last_motion(motions, basis, expected):
    decisions = [{"text": "another decision"}]
    if basis:
        decisions.append({"text": "as decided", "basis": basis, "motion_index": len(motions) - 1})
    items = [{"motions": motions, "resolutions": decisions}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    assert with_derived_values(pack, History()).minutes[0].items[0].motions[-1].text == expected


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(MINUTES)


def final_motion(pack):
    return pack.minutes[0].items[-1].motions[-1]


def test_it_cites_the_wording_and_has_no_movers(pack):
    motion = final_motion(pack)
    assert (motion.text, motion.proposer, motion.seconder) == (WORDING, None, None)
    assert ([place.lines for place in motion.where], motion.vote.where[0].lines) == ([(11, 17)], (17, 17))


def test_nothing_counts_twice(pack):
    assert len(pack.minutes[0].items[-1].resolutions) == 1
    assert [hit.citation.lines for hit in pack.search("dredging", kind="motion")] == [(11, 11)]


@pytest.mark.parametrize(
    ("index", "field", "value", "expected"),
    [
        (0, "text", "that the dredging budget be set at £45,000.", "that the dredging budget be set at £45,000."),
        (1, "outcome", "carried", None),
        (2, "text", "that the budget be agreed.", "that the budget be agreed."),
        (2, "text", None, None),
        (2, "outcome", "lost", WORDING),
    ],
)
def test_the_wording_follows_corrections(pack, index, field, value, expected):
    saved = pack.minutes[0].items[1].motions[index].model_dump(mode="json")
    path = f"minutes[0].items[1].motions[{index}].{field}"
    change = Change(action="correct", path=path, record=saved, where=saved["where"], read=saved[field], value=value)
    assert final_motion(correct(pack, [change])).text == expected


@pytest.mark.parametrize(("field", "read", "value"), [("outcome", "carried", "lost"), ("text", None, "that it be so.")])
def test_a_correction_that_was_saved_when_the_motion_had_no_text_applies(pack, field, read, value):
    path = f"minutes[0].items[1].motions[2].{field}"
    saved = FINAL | {"text": None}
    change = Change(action="correct", path=path, record=saved, where=[{"lines": [17, 17]}], read=read, value=value)
    assert getattr(final_motion(correct(pack, [change])), field) == value


@pytest.mark.parametrize(
    ("decision", "is_wording"),
    [
        ("that the meeting continue beyond ten o'clock.", False),
        ("that the Clerk would circulate the survey.", False),
        ("that dredging be given £30,000.", True),
        ("that the amended proposal be adopted forthwith.", True),
    ],
)
def test_a_passing_decision_beside_the_vote_is_no_wording(decision, is_wording):
    text = MINUTES.replace("lost by 2 votes to 5.", f"carried.\n\nRESOLVED {decision}")
    item = agendaparse.parse_text(text).minutes[0].item(12)
    assert item.motions[-1].kind == "substantive"
    assert item.motions[-1].text == (decision if is_wording else None)
    assert (item.resolutions[0].text, item.resolutions[0].motion_index) == (decision, 2 if is_wording else None)


@pytest.mark.parametrize("called", ["The motion, as amended,", "The amended motion"])
@pytest.mark.parametrize("has_lost_amendment", [True, False])
@pytest.mark.parametrize("decision", ["that the dredging budget be set at £35,000.", None])
def test_a_motion_that_is_put_as_amended_does_not_inherit_the_earlier_wording(called, has_lost_amendment, decision):
    debate = MINUTES.partition("The substantive motion" if has_lost_amendment else "Cllr Yew")[0]
    text = f"{debate}Cllr Elm was content with £35,000.\n\n{called} was put to the vote and carried by 5 votes to 2."
    final = final_motion(agendaparse.parse_text(f"{text}\n\nRESOLVED {decision}" if decision else text))
    assert (final.kind, final.text) == ("substantive", decision)


@pytest.mark.parametrize(
    ("debate", "decision"),
    [
        ("Cllr Elm was content with £35,000.", "that the dredging budget be set at £35,000."),
        ("Cllr Elm accepted a friendly amendment from Cllr Yew.", None),
        ("The report recommended less.\n\nThe amendment was put to the vote and lost.", None),
    ],
)
def test_a_substantive_motion_does_not_inherit_a_wording_that_may_not_have_been_put(debate, decision):
    text = f"{MINUTES.partition('Cllr Yew')[0]}{debate}\n\nThe substantive motion was carried by 5 votes to 2."
    final = final_motion(agendaparse.parse_text(f"{text}\n\nRESOLVED {decision}" if decision else text))
    assert (final.kind, final.text) == ("substantive", decision)


def test_a_wording_may_cite_an_act_as_amended():
    wording = "that the channel be dredged under the Harbours Act as amended."
    assert final_motion(agendaparse.parse_text(MINUTES.replace(WORDING, wording))).text == wording
