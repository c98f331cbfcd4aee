"""A denial removes a value. A denied record stays, with a warning on its minute."""

import pytest

from tests.model_reader.samples import with_minute

GARAGE = "31/0402/FUL - 9 Mill Lane - Erection of a garage."
MOVED = "Councillor Elm proposed and Councillor Fir seconded that the ferry be sold."
RECORDS = {
    "declarations": ("Councillor Elm declared a pecuniary interest in the tolls.", "A declaration", "one by Elm"),
    "motions": (f"{MOVED} This was lost.", "A motion", "one (Elm, lost)"),
    "resolutions": ("RESOLVED that it be let.", "A decision", "“that it be let.”"),
    "actions": ("Action: Clerk to order signs.", "An action", "“Clerk to order signs.”"),
    "applications": (f"{GARAGE} No objection.", "An application", "“31/0402/FUL”"),
}


def reports(pack):
    found = pack.minutes[0].diagnostics_for(4)
    return [(note.severity, note.message) for note in found if note.code == "model-disagrees"]


@pytest.mark.parametrize("name", RECORDS)
def test_a_denied_record_stays_with_one_warning(tmp_path, name):
    text, kind, described = RECORDS[name]
    pack = with_minute(text, {name: []}, tmp_path)
    assert len(getattr(pack.minutes[0].item(4), name)) == 1
    message = f"{kind} in minute 4: the model reads none, and the rules read {described}, which was kept."
    assert reports(pack) == [("warning", message)]


@pytest.mark.parametrize("given", [None, [{"text": "@Words that are not printed"}]], ids=["silent", "misquoted"])
def test_only_an_empty_list_is_a_denial(tmp_path, given):
    pack = with_minute(RECORDS["actions"][0], {"actions": given}, tmp_path)
    assert (len(pack.minutes[0].item(4).actions), reports(pack)) == (1, [])


def test_a_task_in_a_sentence_is_not_denied(tmp_path):
    pack = with_minute("Cllr Elm offered to ring the harbour master.", {"actions": []}, tmp_path)
    assert (len(pack.minutes[0].item(4).actions), reports(pack)) == (1, [])


@pytest.mark.parametrize(("names", "voters"), [([], 0), (None, 2)])
def test_voters_can_be_denied(tmp_path, names, voters):
    text = f"{MOVED}\n\nFor: Councillors Ash and Elm\n\nAgainst: Councillor Fir\n\nThe motion was carried."
    pack = with_minute(text, {"motions": [{"mover": "@Elm^ferry", "ayes": {"names": names}}]}, tmp_path)
    vote = pack.minutes[0].item(4).motions[0].vote
    assert (len(vote.ayes.people), len(vote.noes.people)) == (voters, 1)


def test_a_denied_wording_is_reported(tmp_path):
    pack = with_minute(MOVED, {"motions": [{"mover": "@Elm^ferry", "text": ""}]}, tmp_path)
    assert pack.minutes[0].item(4).motions[0].text is None
    message = "A motion's wording in minute 4: the model reads none, and the rules read “that the ferry be sold.”."
    assert reports(pack) == [("info", message)]


def test_a_denied_comment_is_reported(tmp_path):
    case = {"reference": "@31/0402/FUL", "outcome_words": ""}
    pack = with_minute(f"{GARAGE} No objection.", {"applications": [case]}, tmp_path)
    assert pack.minutes[0].item(4).applications[0].outcome_raw is None
    assert [message.partition(":")[0] for _, message in reports(pack)] == [
        "The comment on the application “31/0402/FUL”"
    ]
