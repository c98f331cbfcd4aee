"""A corrected minute has each decision once, with its vote, also if the correction is older than `basis`."""

import pytest

from agendaparse import models as m
from agendaparse.corrections import correct
from tests.corrections.changes import at, change, codes
from tests.corrections.decided_item import ITEM, POND, pack

DRAIN, NOTED = "that the pond be drained", "The report was noted."
CARRIED = {"kind": "original", "text": DRAIN, "outcome": "carried"}


def narrative(text, **fields):
    return m.Resolution(text=text, basis="narrative", **fields)


def moved(text=DRAIN):
    decision = m.Resolution(text=text, basis="motion", motion_index=0)
    return pack(decision, motions=(m.Motion(text=text, outcome="carried"),))


def add(field, **value):
    return change("add", f"{ITEM}.{field}", record=POND, value=value)


def decided(parsed, *changes):
    corrected = correct(parsed, changes)
    assert "correction-unplaced" not in codes(corrected)
    return [(one.text, one.motion_index) for item in corrected.minutes[0].items for one in item.resolutions]


@pytest.mark.parametrize(
    ("parsed", "added", "is_same"),
    [
        ("The Committee approved the budget.", "The Committee approved the budget.", True),
        ("After a long debate the Committee approved the budget.", "that the budget be approved", True),
        ("It was agreed to buy a bench.", "Three quotes were read. It was agreed to buy a bench.", True),
        ("It was agreed to buy a bench.", "to buy a bin", False),
        (
            "Cllr Ash was appointed to the Hall Trust Board.",
            "that Cllr Elm be appointed to the Hall Trust Board",
            False,
        ),
    ],
)
def test_an_added_decision_that_is_now_found_is_not_doubled(parsed, added, is_same):
    texts = [text for text, _ in decided(pack(narrative(parsed)), add("resolutions", text=added))]
    assert texts == ([added] if is_same else [parsed, added])


def test_a_paraphrase_replaces_the_decision_in_its_place():
    parsed = pack(narrative("It was agreed to buy a bench.", where=at(200)))
    added = add("resolutions", text="that a bench be bought", where=[at(200)[0].model_dump(mode="json")])
    corrected = correct(parsed, [added])
    assert [(one.text, one.basis) for one in corrected.minutes[0].decisions()] == [(added.value["text"], "narrative")]
    assert "to buy a bench" in corrected.corrections[0].read
    assert "basis" not in added.value


def test_a_lengthened_resolution_replaces_the_sentence_that_it_gained():
    longer = f"{DRAIN}. A new fence was approved."
    made = change("correct", f"{ITEM}.resolutions[0].text", read=DRAIN, value=longer, record={"text": DRAIN})
    parsed = pack(m.Resolution(text=DRAIN), narrative("A new fence was approved."), narrative(NOTED))
    assert decided(parsed, made) == [(longer, None), (NOTED, None)]


def test_the_same_sentence_in_another_item_is_another_decision():
    parsed = pack(earlier=(narrative(NOTED),))
    assert len(decided(parsed, add("resolutions", text=NOTED))) == 2
    assert len(decided(parsed, change("strike", f"{ITEM}.resolutions[0]", record={"text": NOTED}))) == 1


@pytest.mark.parametrize(("index", "saved"), [(1, {}), (2, {"basis": "cue"})])
def test_a_resolution_is_found_after_narrative_has_shifted_it(index, saved):
    same = m.Resolution(text="no objection")
    record = {"kind": "resolved", "text": same.text, **saved}
    made = change("correct", f"{ITEM}.resolutions[{index}].text", read=same.text, value="to object", record=record)
    texts = [text for text, _ in decided(pack(narrative(NOTED), same, same, earlier=(same,)), made)]
    assert texts == [same.text, NOTED, same.text, "to object"]


def motion_field(name, value):
    return change("correct", f"{ITEM}.motions[0].{name}", read=CARRIED[name], value=value, record=CARRIED)


@pytest.mark.parametrize(
    ("parsed", "made", "expected"),
    [
        (moved(), add("resolutions", text="to drain the pond in May"), [("to drain the pond in May", 0)]),
        (moved("that the recommendation be agreed"), add("resolutions", text=DRAIN), [(DRAIN, 0)]),
        (moved(), add("resolutions", text="to fence the pond"), [(DRAIN, 0), ("to fence the pond", None)]),
        (
            pack(m.Resolution(text=DRAIN, motion_index=0), motions=(m.Motion(**CARRIED),)),
            change("correct", f"{ITEM}.resolutions[0].motion_index", read=0, record={"text": DRAIN}),
            [(DRAIN, None)],
        ),
        (pack(m.Resolution(text=f"{DRAIN} in May")), add("motions", **CARRIED), [(f"{DRAIN} in May", 0)]),
        (pack(narrative(NOTED)), add("motions", **CARRIED), [(NOTED, None), (DRAIN, 0)]),
        (pack(), add("motions", **CARRIED | {"outcome": "lost"}), []),
        (pack(), add("motions", kind="original", outcome="carried"), []),
        (pack(motions=(m.Motion(text=DRAIN),)), motion_field("outcome", "carried"), [(DRAIN, 0)]),
        (moved(), motion_field("outcome", "lost"), []),
        (moved(), motion_field("text", "that it be filled"), [("that it be filled", 0)]),
        (moved(), change("strike", f"{ITEM}.motions[0]", record=CARRIED), []),
        (moved(), change("strike", f"{ITEM}.resolutions[0]", record={"text": DRAIN, "basis": "motion"}), []),
    ],
)
def test_decisions_agree_with_motions(parsed, made, expected):
    assert decided(parsed, made) == expected


def test_a_resolution_that_is_deleted_and_written_again_keeps_its_vote():
    parsed = pack(m.Resolution(text="that the", motion_index=0), motions=(m.Motion(**CARRIED),))
    struck = change("strike", f"{ITEM}.resolutions[0]", record={"text": "that the"})
    assert decided(parsed, struck, add("resolutions", text=DRAIN)) == [(DRAIN, 0)]


ASH = {"person": {"name": "Ash"}, "interest": "a personal interest in item 5 as an angler"}


@pytest.mark.parametrize(("name", "value"), [("kind", "pecuniary"), ("items", ["5", "7a"]), ("withdrew", False)])
def test_the_details_of_a_declaration_are_corrected(name, value):
    made = change("correct", f"{ITEM}.declarations[0].{name}", value=value, record=ASH)
    corrected = correct(pack(declarations=(m.Declaration(**ASH),)), [made])
    assert corrected.minutes[0].items[1].declarations[0].model_dump(mode="json")[name] == value


@pytest.mark.parametrize(
    ("added", "count"),
    [
        ({"interest": "as an angler"}, 1),
        ({"interest": "as a neighbour"}, 2),
        ({"interest": "as an angler", "items": ["7"]}, 2),
        ({"interest": "as an angler", "person": {"name": "Elm"}}, 2),
    ],
)
def test_an_added_declaration_that_is_now_found_is_not_doubled(added, count):
    corrected = correct(pack(declarations=(m.Declaration(**ASH),)), [add("declarations", **ASH | added)])
    assert len(corrected.minutes[0].items[1].declarations) == count


BENCH, PLAQUE = "that a bench be bought", "that a plaque be bought for the bench"


@pytest.mark.parametrize(("seen", "kept"), [([BENCH], [BENCH, PLAQUE]), ([], [PLAQUE])])
def test_an_added_decision_replaces_only_one_that_the_user_did_not_see(seen, kept):
    added = change("add", f"{ITEM}.resolutions", record=POND, read=seen, value={"text": PLAQUE, "basis": "cue"})
    assert [text for text, _ in decided(pack(narrative(BENCH)), added)] == kept


@pytest.mark.parametrize(("seen", "count"), [([DRAIN, BENCH], 2), (None, 2), ([DRAIN], 1)])
def test_a_lengthened_decision_replaces_only_one_that_the_user_did_not_see(seen, count):
    saved = {"read": DRAIN, "record": {"text": DRAIN, "basis": "cue"}, "seen": seen}
    made = change("correct", f"{ITEM}.resolutions[0].text", value=f"{DRAIN}, and {BENCH}", **saved)
    assert len(decided(pack(m.Resolution(text=DRAIN), narrative(BENCH)), made)) == count


@pytest.mark.parametrize(("seen", "count"), [([BENCH], 2), ([], 1)])
def test_a_record_is_added_twice_only_by_a_user_who_saw_the_first(seen, count):
    first = add("resolutions", text=BENCH)
    assert len(decided(pack(), first, first.model_copy(update={"read": seen}))) == count


IN_MAY = f"{DRAIN} in May"


@pytest.mark.parametrize(
    ("seen", "shown", "expected"),
    [
        ([NOTED, IN_MAY], IN_MAY, [(NOTED, None), (IN_MAY, 0)]),
        ([NOTED, IN_MAY], NOTED, [(NOTED, 0), (IN_MAY, None)]),
        ([NOTED, IN_MAY], DRAIN, [(NOTED, None), (IN_MAY, None), (DRAIN, 0)]),
        ([NOTED, IN_MAY], None, [(NOTED, None), (IN_MAY, None)]),
        ([NOTED], DRAIN, [(NOTED, None), (IN_MAY, 0)]),
    ],
)
def test_an_added_motion_gets_the_decision_that_the_page_showed(seen, shown, expected):
    made = change("add", f"{ITEM}.motions", record=POND, value=CARRIED, seen=seen, decision=shown)
    assert decided(pack(narrative(NOTED), m.Resolution(text=IN_MAY)), made) == expected


def test_a_decision_that_the_page_showed_without_a_motion_gets_none():
    made = change("add", f"{ITEM}.resolutions", record=POND, value={"text": DRAIN, "basis": "cue"}, seen=[])
    assert decided(pack(motions=(m.Motion(**CARRIED),)), made) == [(DRAIN, None)]


def test_a_decision_may_be_linked_to_an_added_motion():
    struck = change("strike", f"{ITEM}.motions[0]", record=CARRIED)
    motion = add("motions", kind="original", outcome="carried")
    decision = change("add", f"{ITEM}.resolutions", record=POND, value={"text": BENCH, "motion_index": 1}, seen=[])
    assert decided(moved(), struck, decision, motion) == [(BENCH, 0)]


@pytest.mark.parametrize(
    ("saved", "now", "count"),
    [
        ("that the pier be painted", "that the pier be painted", 0),
        ("that the pier be painted", "that the kiosk be sold", 1),
    ],
)
def test_a_deleted_decision_that_has_lost_its_cue_is_known_by_its_words(saved, now, count):
    struck = change("strike", f"{ITEM}.resolutions[0]", record={"text": saved, "basis": "cue"})
    assert len(correct(pack(narrative(now)), [struck]).minutes[0].items[1].resolutions) == count


@pytest.mark.parametrize(
    ("typed", "now", "count"), [("to paint fences", "painting the fence", 1), ("to pay 1234567", "to pay 1234599", 2)]
)
def test_words_are_compared_by_their_stems_and_numbers_in_full(typed, now, count):
    assert len(decided(pack(narrative(now)), add("resolutions", text=typed))) == count
