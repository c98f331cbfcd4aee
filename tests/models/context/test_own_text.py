"""A record that is kept, copied or pickled holds no text of other records, nor any that an edit removed."""

import copy
import gc
import pickle
import weakref

import pytest

from agendaparse import AgendaPack, parse_text
from agendaparse.models import RagPeriod, RagRow

MINUTES = """# Elmbury Town Council

Minutes of the meeting of the Council held on 4 June 2030

Present: Cllrs Ash (Chair), Elm, Oak, Yew and Fir

## 1. Pier

Cllr Elm moved, seconded by Cllr Oak, that the pier be let to Mr Sprat.

Cllr Yew moved an amendment, seconded by Cllr Fir, that the lease be short. It was lost by 1 vote to 4.

The motion was carried by 4 votes to 1.

## 2. Boathouse

The tenant has been unwell since Easter.

The motion was moved by Cllr Elm and seconded by Cllr Oak, and was carried by 4 votes to 1.

RESOLVED that the rent of Mr Whelk be waived.

## 3. Grievance

The Clerk has complained of the harbour master.
"""
WARNING = {"code": "decision-unclaimed", "message": "It quotes “a secret”.", "minutes_index": 0, "item_index": 2}


@pytest.fixture
def pack():
    return AgendaPack.model_validate(parse_text(MINUTES).model_dump() | {"diagnostics": [WARNING]})


def has(record, word):
    """Whether a word is in the pickle or in a view of a record, or of its deep copy."""
    return any(
        word.encode() in pickle.dumps(one) or word in str(one) + one._repr_html_()
        for one in (record, copy.deepcopy(record))
    )


def test_a_kept_record_does_not_keep_its_paper_or_its_minute():
    pack = parse_text(MINUTES)
    item = pack.minutes[0].items[1]
    kept = [item.resolutions[0], item.motions[0], item.motions[0].vote]
    assert all("Whelk" in str(record) for record in kept)
    others = [weakref.ref(record) for record in (item, *pack.sections[0].blocks)]
    del pack, item
    gc.collect()
    assert not any(reference() for reference in others)
    assert not any(has(record, "unwell") for record in kept)


AMENDED = """Minutes of the Harbour Committee held on 7 May 2030

1. Pier

Cllr Elm moved, seconded by Cllr Oak, that the pier be let.

Cllr Yew moved an amendment, seconded by Cllr Fir, that the lease be short. The amendment was carried.

The substantive motion was carried by 4 votes to 1.

RESOLVED that the pier be let on a short lease.
"""


@pytest.mark.parametrize(("text", "count"), [(MINUTES, 3), (AMENDED, 3)])
def test_a_motion_and_its_vote_look_the_same_without_their_pack(text, count):
    pack = parse_text(text)
    motions = [motion for item in pack.minutes[0].items for motion in item.motions]
    kept = [*motions, *filter(None, (motion.vote for motion in motions))]
    views = list(map(str, kept))
    assert len(motions) == count
    assert "worded as in the decision" in views[2]
    assert not any("was read" in view or "not read" in view for view in views)
    del pack
    gc.collect()
    for records in (kept, copy.deepcopy(kept), pickle.loads(pickle.dumps(kept))):
        assert list(map(str, records)) == views


def test_a_motion_that_is_given_a_text_forgets_that_of_its_decision(pack):
    assert not has(pack.minutes[0].items[1].motions[0].model_copy(update={"text": "that a rent be waived."}), "Whelk")


def test_a_pickle_has_no_text_of_other_records(pack):
    pier, boathouse, _ = pack.minutes[0].items
    for record, word in [
        (pier, b"Whelk"),
        (pier.motions[1], b"Sprat"),
        (pier.motions[1].vote, b"Sprat"),
        (boathouse.motions[0], b"unwell"),
        (boathouse.resolutions[0], b"unwell"),
    ]:
        assert word not in pickle.dumps(record)


@pytest.mark.parametrize(
    "restore",
    [
        copy.copy,
        copy.deepcopy,
        lambda item: item.model_copy(update={"exempt": True}),
        lambda item: pickle.loads(pickle.dumps(item)),
    ],
)
def test_a_copy_of_a_minute_has_its_debate_after_the_original_has_gone(restore):
    item = restore(parse_text(MINUTES).minutes[0].items[1])
    gc.collect()
    assert "Whelk" in str(item.motions[0])
    assert "Whelk" in str(item.motions[0].vote)


def test_minutes_forget_a_removed_item_and_its_warning(pack):
    minutes = pack.minutes[0]
    public = minutes.model_copy(update={"items": minutes.items[:2]})
    for word in ("complained", "Grievance", "secret"):
        assert (has(minutes, word), has(public, word)) == (True, False)


def test_a_warning_stays_with_its_item_when_others_are_removed(pack):
    minutes = pack.minutes[0].model_copy(update={"items": pack.minutes[0].items[:0:-1]})
    assert [len(minutes.diagnostics_for(item)) for item in minutes.items] == [1, 0]


def test_the_items_of_edited_minutes_name_the_new_body(pack):
    assert "Cabinet · 4 Jun 2030" in str(pack.minutes[0].model_copy(update={"committee": "Cabinet"}).items[0])


def test_an_edited_minute_keeps_its_warning_without_the_quotation(pack):
    item = pack.minutes[0].items[2].model_copy(update={"title": "Staff", "paragraphs": ()})
    assert "decision-unclaimed" in str(item)
    assert not any(has(item, word) for word in ("complained", "Grievance", "secret"))
    assert "secret" in str(pack.minutes[0].items[2])


def test_the_records_of_a_minute_forget_its_old_title(pack):
    assert not has(pack.minutes[0].items[1].model_copy(update={"title": "Rents"}), "Boathouse")


def test_a_motion_is_worded_by_its_decision_as_that_now_is(pack):
    item = pack.minutes[0].items[1]
    decision = item.resolutions[0].model_copy(update={"text": "that a rent be waived."})
    edited = item.model_copy(update={"paragraphs": (), "resolutions": (decision,)})
    assert not has(edited, "Whelk")
    for now, before in zip(
        (edited.motions[0], edited.motions[0].vote), (item.motions[0], item.motions[0].vote), strict=True
    ):
        assert "a rent be waived" in str(now)
        assert "Whelk" in str(before)


def test_a_vote_forgets_the_old_wording_of_its_motion(pack):
    motion = pack.minutes[0].items[0].motions[1]
    edited = motion.model_copy(update={"text": "that it be long."})
    assert "be long" in str(edited.vote)
    assert (has(motion, "be short"), has(edited, "be short")) == (True, False)


def test_a_pack_forgets_what_is_removed_from_its_minutes_and_its_section(pack):
    (minutes,), (section,) = pack.minutes, pack.sections
    public = {
        "minutes": (minutes.model_copy(update={"items": minutes.items[:2]}),),
        "sections": (section.model_copy(update={"blocks": section.blocks[:-2]}),),
    }
    emptied = section.model_copy(update={"blocks": None})
    assert not has(pack.model_copy(update=public), "complained")
    assert not has(pack.model_copy(update=public | {"sections": ()}), "complained")
    assert not has(pack.model_copy(update=public | {"sections": (emptied,)}).minutes[0], "complained")


def test_the_periods_of_a_row_forget_its_old_cells():
    cells = {"Q1 £000": "5", "Notes": "The harbour master is unwell."}
    row = RagRow(title="Fees", cells=cells, history=[RagPeriod(period="Q1", actual="5")])
    edited = row.model_copy(update={"cells": {"Q1 £m": "5"}})
    assert (has(row, "unwell"), has(edited, "unwell")) == (True, False)
    restored = pickle.loads(pickle.dumps(edited))
    assert [one.history[0].actual_value.number for one in (row, edited, restored)] == [5e3, 5e6, 5e6]
