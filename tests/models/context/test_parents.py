"""A record knows its minute, which is neither stored nor compared."""

import copy
import pickle

import pytest

from agendaparse import Action, Application, Declaration, MinuteItem, Motion, Resolution

RECORDS = {
    "declarations": Declaration(who="All"),
    "motions": Motion(text="That it be let"),
    "resolutions": Resolution(text="That it be noted"),
    "applications": Application(reference="30/1"),
    "actions": Action(text="Write"),
}
ITEM = MinuteItem(number="7", title="Pier", **{name: [record] for name, record in RECORDS.items()})


@pytest.mark.parametrize("name", RECORDS)
def test_frames_and_displays_name_the_minute(name):
    records = getattr(ITEM, name)
    others = {"resolutions": ["number", "title"], "applications": ["minute_number", "record_title"]}
    assert records.to_frame(brief=False)[others.get(name, ["minute_number", "minute_title"])].iloc[0].tolist() == [
        "7",
        "Pier",
    ]
    assert "Pier" in str(records)
    assert "Pier" in str(records[0])


def test_a_loaded_or_copied_record_has_its_minute():
    loaded = MinuteItem.model_validate_json(ITEM.model_dump_json())
    for item in (loaded, pickle.loads(pickle.dumps(ITEM)), copy.deepcopy(ITEM)):
        assert item.actions[0].minute_title == "Pier"


def test_the_minute_is_not_stored_or_compared():
    alone = Action(text="Write")
    assert alone.minute_title is None
    assert {alone} == set(ITEM.actions)
    assert alone.model_dump_json() == ITEM.actions[0].model_dump_json()


def test_correcting_a_title_leaves_the_original_unchanged():
    corrected = ITEM.model_copy(update={"title": "Quay"})
    assert (corrected.actions[0].minute_title, ITEM.actions[0].minute_title) == ("Quay", "Pier")


def test_a_record_that_is_copied_alone_keeps_its_minute():
    action = ITEM.actions[0]
    for copied in (action.model_copy(), copy.deepcopy(action), pickle.loads(pickle.dumps(action))):
        assert copied.minute_title == "Pier"


def test_the_variables_of_a_record_are_its_fields():
    assert vars(ITEM.actions[0]).keys() == Action.model_fields.keys()


def test_a_copy_may_have_values_that_are_not_records():
    assert ITEM.model_copy(update={"actions": [{"text": "Ring"}]}).actions[0] == {"text": "Ring"}
