"""The columns of `items` that sum up an item's minute and reports."""

import pytest

from agendaparse import AgendaPack
from tests.archive.query.text_archive import archive_of
from tests.archive.small import ELMBURY

HEADING = {"council": ELMBURY, "committee": "Cabinet", "date": "2030-06-04"}
TWELVE_WORDS = "that the pier be let to the anglers for ten years from"


def item_of(folder, minute, **records):
    minutes = HEADING | {"items": [{"number": "1", "title": "Pier"} | minute]}
    agenda = [{"number": "1", "title": "Pier"}]
    pack = AgendaPack(source={"sha256": "0" * 64}, meeting=HEADING, agenda=agenda, minutes=[minutes], **records)
    (row,) = archive_of(folder, {"a.md": pack}).tables["items"].rows()
    return row


@pytest.mark.parametrize(
    ("counts", "decision", "expected"),
    [
        ({"item 1": 1}, {"text": "that it be let."}, False),
        ({"item 1": 1}, {"text": "that it be"}, True),
        ({"item 1": 1}, {"text": "that it be ..."}, True),
        ({"item 1": 1}, {"text": TWELVE_WORDS}, False),
        ({"item 1": 1}, {"text": "It was noted.", "kind": "noted", "basis": "narrative"}, True),
        ({"item 1": 1}, {"text": "It was agreed.", "basis": "narrative"}, False),
        ({"item 1": 1}, {"text": "the report.", "kind": "noted"}, False),
        ({"item 2": 1}, {"text": "that it be"}, False),
        ({}, {"text": "that it be"}, None),
    ],
)
def test_a_shortened_minute_is_cut_short_unless_it_has_a_whole_decision(tmp_path, counts, decision, expected):
    warning = {"code": "page-text-shortened", "message": "The page has a link.", "counts": counts}
    assert item_of(tmp_path, {"resolutions": [decision]}, diagnostics=[warning])["cut_short"] is expected


@pytest.mark.parametrize(("outcomes", "expected"), [(["lost", "carried"], True), (["lost"], False), ([], False)])
def test_a_carried_motion_decides_an_item(tmp_path, outcomes, expected):
    motions = [{"text": "Let it.", "outcome": outcome} for outcome in outcomes]
    assert item_of(tmp_path, {"motions": motions})["decided"] is expected


@pytest.mark.parametrize(("count", "has_reference"), [(1, True), (2, False)])
def test_an_item_has_the_reference_of_its_only_application(tmp_path, count, has_reference):
    applications = [{"reference": f"30/0041{number}/FUL"} for number in range(count)]
    assert (item_of(tmp_path, {"applications": applications})["reference"] is not None) is has_reference


def test_the_other_bodies_of_an_item_leave_out_its_own(tmp_path):
    decisions = [{"text": "that it be let.", "to": body} for body in ("Audit Committee", "Cabinet", None)]
    assert item_of(tmp_path, {"resolutions": decisions})["other_bodies"] == ["Audit Committee"]
