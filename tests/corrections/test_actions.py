"""Corrections that were saved before tasks in sentences were read."""

import pytest

from agendaparse.corrections import correct
from agendaparse.models import AgendaPack
from tests.corrections.changes import change
from tests.corrections.places import at

PATH = "minutes[0].items[0].actions"
SENTENCE = "The Clerk will write to the county about the drains."
TASK = {"text": SENTENCE, "owner": "The Clerk", "basis": "narrative"}


def corrected(pier, correction, lido=()):
    items = [{"title": "Pier", "actions": pier}, {"title": "Lido", "actions": lido}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    return [(action.text, action.basis) for action in correct(pack, [correction]).minutes[0].actions()]


def addition(**value):
    return change("add", PATH, value=value, record={"title": "Pier"})


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        (SENTENCE, SENTENCE),
        ("Write to the county", SENTENCE),
        ("Send the county a letter on the drains", "Send the county a letter on the drains"),
    ],
)
def test_an_added_task_that_is_now_read_is_listed_once(text, kept):
    assert corrected([TASK], addition(text=text, owner="Clerk")) == [(kept, "narrative")]


@pytest.mark.parametrize(
    "added",
    [
        {"text": "Write to the county about the lamps", "owner": "Clerk"},
        {"text": "Show the county the drains", "owner": "Cllr Ash"},
        {"text": "Show the county the drains", "owner": "Clerk", "basis": "cue"},
        {"text": "Show the county the drains", "owner": "Clerk"} | at(300),
    ],
)
def test_another_task_is_added_before_those_in_sentences(added):
    assert corrected([TASK | at(100)], addition(**added)) == [(added["text"], "cue"), (SENTENCE, "narrative")]


def test_an_action_that_was_lengthened_takes_in_the_sentence():
    cued = {"text": "Oil the gate.", "owner": "Clerk"}
    longer = f"Oil the gate. {SENTENCE}"
    correction = change("correct", f"{PATH}[0].text", read=cued["text"], value=longer, record=cued)
    assert corrected([cued, TASK], correction) == [(longer, "cue")]


def test_deleting_a_cued_action_spares_the_same_sentence_in_another_minute():
    strike = change("strike", f"{PATH}[0]", record={"text": SENTENCE, "owner": "The Clerk"})
    assert corrected([], strike, lido=[TASK]) == [(SENTENCE, "narrative")]
