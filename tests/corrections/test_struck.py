"""A record that was struck out stays out when it is parsed differently, and its neighbours stay in."""

import pytest

from agendaparse.corrections import Change, correct
from agendaparse.corrections.find import Found
from agendaparse.corrections.struck import find_struck
from agendaparse.models import AgendaPack
from tests.corrections.places import at, codes

MOVED = {"kind": "original", "outcome": "carried", "proposer": {"name": "Ash"}, "seconder": {"name": "Elm"}}
POND = {"kind": "resolved", "text": "That the pond be cleaned."}
LONGER = {"text": "That the pond be cleaned. That a bench be bought for the green and a tree planted."}
ANN = {"person": {"name": "Ann Hale"}, "status": "present"}
INTEREST = {"person": {"name": "Hale"}, "interest": "A member of the trust that owns the pond and the land around it"}


def pack_with(*items, attendance=()):
    items = [{"title": f"Item {number}", **item} for number, item in enumerate(items)]
    minutes = {"items": items, "attendance": attendance}
    return AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [minutes]})


def strike(path, record):
    return Change(action="strike", path=f"minutes[0].{path}", record=record, where=record.get("where", ()))


@pytest.mark.parametrize(
    ("field", "saved", "now", "left", "code"),
    [
        ("motions", MOVED, [MOVED | {"kind": "substantive"}], 0, "outdated"),
        ("motions", MOVED | at(9), [MOVED | {"outcome": "lost"} | at(9, 40)], 0, "outdated"),
        ("motions", MOVED | at(9), [MOVED | {"seconder": {"name": "Oak"}} | at(9)], 0, "outdated"),
        ("motions", {"outcome": "lost"} | at(9), [MOVED | at(9), MOVED | at(90)], 1, "outdated"),
        ("motions", MOVED, [MOVED | {"seconder": None}], 1, "unplaced"),
        ("motions", MOVED, [MOVED | {"kind": kind} for kind in ("amendment", "substantive")], 2, "unplaced"),
        ("motions", MOVED | at(9), [MOVED | at(90)], 1, "unplaced"),
        ("resolutions", POND | at(9), [{"text": "That the pond be cleaned in May."} | at(9)], 0, "outdated"),
        ("resolutions", POND | at(9), [LONGER | at(9, 40)], 1, "unplaced"),
        ("resolutions", POND | at(9), [LONGER | at(90)], 1, "agreed"),
        ("resolutions", POND | at(9), [{"text": "To buy salt."} | at(9)], 1, "agreed"),
        ("declarations", INTEREST | at(9), [INTEREST | {"person": {"name": "Reed"}} | at(9)], 1, "agreed"),
    ],
)
def test_a_record_of_an_item(field, saved, now, left, code):
    corrected = correct(pack_with({field: now}), [strike(f"items[0].{field}[0]", saved)])
    assert (len(getattr(corrected.minutes[0].items[0], field)), codes(corrected)) == (left, [code])


@pytest.mark.parametrize(
    ("now", "left", "code"),
    [
        (ANN | {"status": "apologies"}, 0, "outdated"),
        (ANN | {"person": {"name": "Mary Ann Hale"}}, 1, "unplaced"),
        (ANN | {"person": {"name": "Tom Hale"}}, 1, "agreed"),
    ],
)
def test_one_of_several_people_on_a_line(now, left, code):
    corrected = correct(pack_with(attendance=[now | at(9)]), [strike("attendance[0]", ANN | at(9))])
    assert (len(corrected.minutes[0].attendance), codes(corrected)) == (left, [code])


@pytest.mark.parametrize(
    ("saved", "now", "left", "code"),
    [
        (POND, [POND], [0], "outdated"),
        (POND, [POND] * 2, [1, 1], "unplaced"),
        (POND | at(9), [POND | at(90)], [1], "agreed"),
    ],
)
def test_the_same_words_in_another_item(saved, now, left, code):
    pack = pack_with({}, *({"resolutions": [one]} for one in now))
    corrected = correct(pack, [strike("items[0].resolutions[0]", saved)])
    assert ([len(item.resolutions) for item in corrected.minutes[0].items[1:]], codes(corrected)) == (left, [code])


def test_deleting_an_item_does_not_hide_a_later_deletion():
    changes = [strike("items[0]", {"title": "Item 0"}), strike("items[1].resolutions[0]", POND)]
    corrected = correct(pack_with({}, {"resolutions": [POND]}, {}), changes)
    assert [item.resolutions for item in corrected.minutes[0].items] == [(), ()]


def test_a_record_is_corrected_and_then_deleted():
    edit = Change(action="correct", path="minutes[0].items[0].resolutions[0].kind", value="noted", record=POND)
    corrected = correct(pack_with({"resolutions": [POND]}), [edit, strike("items[0].resolutions[0]", POND)])
    assert corrected.minutes[0].items[0].resolutions == ()


@pytest.mark.parametrize("parsed", ["That the pond be cleaned.", "That the mill pond be cleaned."])
def test_a_record_that_replaces_a_deleted_one_is_kept(parsed):
    right = {"kind": "resolved", "text": "That the mill pond be cleaned."}
    added = Change(action="add", path="minutes[0].items[0].resolutions", value=right, record={"title": "Item 0"})
    pack = pack_with({"resolutions": [{"text": parsed}]})
    corrected = correct(pack, [added, strike("items[0].resolutions[0]", POND)])
    assert [one.text for one in corrected.minutes[0].decisions()] == [right["text"]]


BARN = {"reference": "35/0071/F", "site": "2 Weir Road, Orle", "proposal": "Conversion of a barn to a dwelling"}


@pytest.mark.parametrize(
    ("saved", "left", "expected"),
    [
        (BARN, 0, []),
        (BARN | {"proposal": BARN["proposal"] + " 35/0080"}, 1, ["unplaced"]),
        (BARN | {"proposal": BARN["proposal"] + " 35/0080/F The Old Forge, Mill Lane, a porch"}, 1, ["unplaced"]),
        ({"reference": BARN["reference"], "site": BARN["site"]}, 0, ["outdated"]),
        (BARN | {"outcome_raw": "No objection"}, 1, ["unplaced"]),
    ],
)
def test_an_application_that_has_been_repaired_is_not_deleted_silently(saved, left, expected):
    corrected = correct(
        pack_with({"applications": [BARN | at(9)]}), [strike("items[0].applications[0]", saved | at(9))]
    )
    assert (len(corrected.minutes[0].items[0].applications), codes(corrected)) == (left, expected)


def test_a_record_with_slightly_other_words_is_deleted_with_a_warning():
    saved = {"text": "The Clerk to have the pond cleaned before the fair in May. Cllr Elm"}
    pack = pack_with({"actions": [{"text": saved["text"].removesuffix(" Cllr Elm")}]})
    corrected = correct(pack, [strike("items[0].actions[0]", saved)])
    assert (corrected.minutes[0].items[0].actions, codes(corrected)) == ((), ["outdated"])


@pytest.mark.parametrize(
    ("place", "left", "code"), [(at(9, 90), 0, "outdated"), (at(9, 200), 1, "unplaced"), (at(300, 90), 1, "agreed")]
)
def test_a_table_with_another_title_is_identified_by_its_box(place, left, code):
    pack = pack_with({"tables": [{"title": "Fees", "rows": [["Hall", "£9"]]} | place]})
    corrected = correct(pack, [strike("items[0].tables[0]", {"title": "Next steps"} | at(9, 90))])
    assert (len(corrected.minutes[0].items[0].tables), codes(corrected)) == (left, [code])


def test_a_table_without_a_box_is_identified_by_its_title():
    pack = pack_with({"tables": [{"title": "Fees", "rows": [["Hall", "£9"]]}]})
    assert codes(correct(pack, [strike("items[0].tables[0]", {"title": "Next steps"})])) == ["agreed"]


@pytest.mark.parametrize(("top", "match"), [(160, "changed"), (300, "same")], ids=["its second half", "another table"])
def test_a_struck_table_that_is_now_two_gets_a_warning(top, match):
    def table(index, columns, top, bottom):
        where = [{"page": 1, "bbox": [50, top, 500, bottom]}]
        return Found(("reports", 0, "tables", index), {"columns": columns, "where": where})

    first = table(0, ["Berth", "Fee"], 100, 150)
    known = [first, table(1, ["Stall", "Rent"], top, top + 40)]
    assert find_struck(known, table(0, ["Berth", "Fee"], 100, 200)) == (match, first)
