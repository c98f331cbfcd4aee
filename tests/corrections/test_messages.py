"""A correction that is not applied as it was saved has a message that says why."""

import json
import warnings
from hashlib import sha256

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections import correct, load_corrections, with_corrections
from agendaparse.errors import UsageError
from tests.corrections.changes import change
from tests.corrections.decided_item import ITEM, POND, pack

LET = "that the old pier be let to the rowing club"
DECISION = f"{ITEM}.resolutions[0]"


@pytest.mark.parametrize(
    ("made", "words", "item"),
    [
        (change("correct", f"{ITEM}.number", record=POND, read="3", value="4"), "is now parsed as 'null'; '3' was", 1),
        (change("correct", f"{DECISION}.text", record={"text": "Go"}, read="Go"), "its record was not found", None),
        (change("strike", DECISION, record={"text": LET, "kind": "noted"}), "although it is now parsed differently", 1),
    ],
)
def test_the_message_says_what_became_of_a_correction(made, words, item):
    (note,) = correct(pack(m.Resolution(text=LET)), [made]).diagnostics
    assert words in note.message
    assert note.item_index == item


@pytest.mark.parametrize(("content", "words"), [("{}", "file: sha256: Field required"), ("[", "file: Invalid JSON")])
def test_the_error_for_another_kind_of_file_names_the_field(tmp_path, content, words):
    (tmp_path / "other.json").write_text(content)
    with pytest.raises(UsageError, match=words):
        load_corrections(tmp_path)


def test_a_dictionary_of_values_is_not_taken_for_corrections():
    assert with_corrections(pack(), {}) == pack()
    with pytest.warns(UserWarning, match="'date' is not a paper with saved corrections"):
        assert with_corrections(pack(), {"date": "2031-05-07"}) == pack()


@pytest.mark.parametrize(("corrected", "messages"), [(b"# Pier\n\nIt is old.", 0), (b"Another paper", 1)])
def test_a_file_of_corrections_need_only_be_for_one_of_several_papers(tmp_path, corrected, messages):
    file = tmp_path / "saved.json"
    file.write_text(json.dumps({"sha256": sha256(corrected).hexdigest(), "changes": []}))
    papers = [b"# Pier\n\nIt is old.", b"# Lamps\n\nThey are dim.", b"# Green\n\nIt is mown."]
    with warnings.catch_warnings(record=True, action="always") as given:
        merged = agendaparse.parse(papers, name=["pier.md", "lamps.md", "green.md"], corrections=file)
    assert sum("No corrections are applied" in str(warning.message) for warning in given) == messages
    assert [note.code for note in merged.diagnostics].count("correction-unplaced") == messages
