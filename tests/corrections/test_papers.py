"""A correction stays with its own paper and record when the split or the extent of a text changes."""

import pytest

from agendaparse.corrections import Change, Corrections, correct
from agendaparse.models import AgendaPack
from tests.corrections.places import at, codes

NOTED, SOLD = "That the report be noted.", "That the old pier be sold."


def report(title, *texts, **fields):
    return {"title": title, "recommendations": [{"text": text} for text in texts], **fields}


def corrected(reports, *changes, **parts):
    return correct(AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "reports": reports, **parts}), changes)


def texts(pack):
    return [[entry.text for entry in paper.recommendations] for paper in pack.reports]


def edit(index, read=NOTED, **saved):
    path = f"reports[{index}].recommendations[0].text"
    return Change(action="correct", path=path, read=read, value="Right", **{"record": {"text": read}} | saved)


@pytest.mark.parametrize(
    ("changes", "expected", "warnings"),
    [
        ([edit(0)], [NOTED, NOTED, SOLD], ["unplaced"]),
        ([edit(0, SOLD)], [NOTED, NOTED, "Right"], []),
        ([edit(0, within=[{"title": "Lido"}])], [NOTED, "Right", SOLD], []),
        ([edit(0, within=[{"title": "Gone"}])], [NOTED, NOTED, SOLD], ["unplaced"]),
        ([edit(1), edit(2, SOLD)], [NOTED, "Right", "Right"], []),
        ([edit(0), edit(1)], ["Right", "Right", SOLD], []),
        ([edit(1), edit(2)], [NOTED, NOTED, SOLD], ["unplaced", "unplaced"]),
        ([edit(1, within=[])], [NOTED, "Right", SOLD], []),
        ([edit(0), edit(1, SOLD)], [NOTED, NOTED, "Right"], ["unplaced"]),
    ],
)
def test_the_same_words_in_two_reports(changes, expected, warnings):
    pack = corrected([report("Hall", NOTED), report("Lido", NOTED), report("Pier", SOLD)], *changes)
    assert (texts(pack), codes(pack)) == ([[text] for text in expected], warnings)


@pytest.mark.parametrize("now", ["Right", "That the report be noted and sent to every parish."])
def test_a_record_that_has_changed_does_not_pass_its_correction_on(now):
    assert texts(corrected([report("Hall", now), report("Lido", NOTED)], edit(0)))[1] == [NOTED]


def test_another_report_with_the_same_words_does_not_stand_for_an_added_record():
    change = Change(action="add", path="reports[0].recommendations", value={"text": NOTED}, record={"title": "Lido"})
    assert texts(corrected([report("Hall", NOTED), report("Lido")], change)) == [[NOTED], [NOTED]]


@pytest.mark.parametrize(
    ("index", "first", "within", "left"),
    [
        (1, [NOTED], None, [SOLD]),
        (0, [], None, [SOLD]),
        (0, [NOTED], None, []),
        (0, [NOTED], [{"title": "Hall"}], [SOLD]),
        (1, [], [{"title": "Pier"}], []),
    ],
)
def test_a_record_that_was_struck_out_of_the_report_before(index, first, within, left):
    path = f"reports[0].recommendations[{index}]"
    change = Change(action="strike", path=path, record={"text": SOLD}, within=within, **at(9))
    pack = corrected([report("Hall", *first), {"title": "Pier", "recommendations": [{"text": SOLD} | at(9)]}], change)
    deleted = [] if within else ["outdated"]
    assert (texts(pack)[1], codes(pack)) == (left, ["unplaced"] if left else deleted)


@pytest.mark.parametrize(
    ("earlier", "box"), [([report("Hall", SOLD)], {}), ([report("Hall"), report("Lido", SOLD)], at(9))]
)
def test_a_strike_does_not_pass_to_a_newly_found_report(earlier, box):
    change = Change(action="strike", path="reports[0].recommendations[0]", record={"text": NOTED}, **box)
    pack = corrected([*earlier, {"title": "Pier", "recommendations": [{"text": NOTED} | box]}], change)
    assert (texts(pack)[-1], codes(pack)) == ([NOTED], ["unplaced"])


RAISED = "That the charges for hiring the {} be raised by a tenth from next April"


@pytest.mark.parametrize("action", ["correct", "strike"])
@pytest.mark.parametrize(
    ("part", "shared", "field", "before", "now"),
    [
        ("agenda", {"number": "2"}, "title", "Context", "Lido Fees"),
        ("agenda", {}, "title", RAISED.format("hall"), RAISED.format("lido")),
        ("agenda", {}, "title", RAISED.format("plot 4. Rents"), RAISED.format("plot 5. Rents")),
        ("agenda", {"number": "2", "description": RAISED}, "title", "Lido Map in Colour", "Fees for the Lido"),
        ("membership", {"role": "chair"}, "person", {"name": "Town Hall"}, {"name": "Ann Ash"}),
    ],
)
def test_a_change_whose_text_is_gone_is_reported(action, part, shared, field, before, now):
    path = f"{part}[0].{field}" if action == "correct" else f"{part}[0]"
    value = {"name": "Right"} if field == "person" else "Right"
    change = Change(action=action, path=path, record=shared | {field: before}, read=before, value=value)
    pack = corrected([], change, **{part: [shared | {field: now}]})
    assert (pack.corrections, len(codes(pack))) == ((), 1)


@pytest.mark.parametrize(("before", "now"), [(("5.", "1."), ("1.", "2.")), (("(a)", "(c)"), ("(a)", "(b)"))])
def test_a_correction_applies_although_the_clauses_have_other_labels(before, now):
    clauses = "{} That the hall be let from next April. {} That the rent be reviewed after three years."
    read = clauses.format(*before)
    path = "reports[0].recommendations[0].text"
    change = Change(action="correct", path=path, record={"text": read}, read=read, value=SOLD)
    assert texts(corrected([report("Hall", clauses.format(*now))], change)) == [[SOLD]]


@pytest.mark.parametrize(
    ("index", "record", "pages", "left"),
    [
        (1, {"title": "Pier"}, [], 1),
        (0, {"author": "Ida Fenn"}, [], 1),
        (0, {"title": "Pier"}, [4], 1),
        (0, {"title": "Pier"}, [], 0),
        (1, {"title": "Pier"}, [3], 0),
    ],
)
def test_striking_a_false_part_does_not_delete_the_whole_paper(index, record, pages, left):
    whole = report("Pier", SOLD, author="Ida Fenn", where=[{"page": 3}, {"page": 4}] if pages else [])
    change = Change(action="strike", path=f"reports[{index}]", record=record, where=[{"page": page} for page in pages])
    pack = corrected([whole], change)
    assert (len(pack.reports), "unplaced" in codes(pack)) == (left, bool(left))


@pytest.mark.parametrize(
    ("added", "authors", "warnings"),
    [
        (report("Pier Sale", SOLD), [None], ["agreed"]),
        (report("PIER SALE", f"{SOLD} {NOTED}"), [None], ["agreed"]),
        (report("Pier Sale", author="Ida Fenn"), ["Ida Fenn"], []),
        (report("Report: Pier Sale", SOLD), [None], ["outdated"]),
        (report("Pier Sale", "To ask three agents for a valuation."), [None, None], []),
        (report("Pier Sale", SOLD, agenda_item="9"), [None, None], []),
        (report("Lido", SOLD, NOTED), [None, None], []),
    ],
)
def test_an_added_report_that_is_now_found(added, authors, warnings):
    parsed = report("Pier Sale", SOLD, NOTED, agenda_item="4")
    pack = corrected([parsed], Change(action="add", path="reports", value=added))
    assert ([paper.author for paper in pack.reports], codes(pack)) == (authors, warnings)


def test_added_minutes_that_are_now_found():
    heading = {"committee": "Cabinet", "date": "2035-04-02"}
    change = Change(action="add", path="minutes", value=heading | {"items": [{"title": "Pier"}]})
    parsed = heading | {"items": [{"title": title} for title in ("Apologies for Absence", "Pier", "Lido Fees")]}
    assert [len(minutes.items) for minutes in corrected([], change, minutes=[parsed]).minutes] == [3]


def test_an_added_minute_whose_decision_is_now_found_with_clauses():
    text = "(a) the pier be sold"
    added = {"title": "Pier", "resolutions": [{"text": text}]}
    change = Change(action="add", path="minutes[0].items", value=added, record={"committee": "Cabinet"})
    parsed = {"title": "Pier", "resolutions": [{"text": text, "clauses": [{"label": "a", "text": text[4:]}]}]}
    assert codes(corrected([], change, minutes=[{"committee": "Cabinet", "items": [parsed]}])) == ["agreed"]


CUT = "That the lease of the kiosk in"
WHOLE = f"{CUT} Annex C be renewed for another ten years."
MEMBER = {"person": {"name": "Ash"}, "role": "member"}


@pytest.mark.parametrize(
    ("path", "before", "now", "field", "warnings"),
    [
        ("reports[0].recommendations", {"text": CUT, "to": "Cabinet is asked"}, {"text": WHOLE}, "text", ["outdated"]),
        ("reports[0].recommendations", {"text": CUT}, {"text": WHOLE, "lead_in": "To agree:"}, "to", []),
        ("reports[0].recommendations", {"text": "Buy oars nets"}, {"text": "Buy • oars • nets"}, "text", []),
        ("reports", {"author": "Ida Fenn Jo Teal"}, {"author": "Ida Fenn; Jo Teal"}, "author", []),
        ("agenda", {"title": "Lamps Mend the lamps"}, {"title": "Lamps: Mend the lamps"}, "title", []),
        ("membership", MEMBER | {"party": "Harbour"}, MEMBER | {"party": "Harbour First Group"}, "ward", []),
        ("minutes", {"committee": "Open Spaces Panel"}, {"committee": "Parks and Open Spaces Panel"}, "venue", []),
    ],
)
def test_a_text_that_is_now_longer_or_punctuated(path, before, now, field, warnings):
    parts = {"reports": [{"recommendations": [now]}]} if "." in path else {"reports": [], path: [now]}
    reports = parts.pop("reports")
    change = Change(action="correct", path=f"{path}[0].{field}", read=before.get(field), value="Right", record=before)
    pack = corrected(reports, change, **parts)
    assert ([entry.path for entry in pack.corrections], codes(pack)) == ([change.path], warnings)
    assert corrected(reports, Change(action="strike", path=f"{path}[0]", record=before), **parts).corrections


def test_corrections_without_within_keep_their_mark():
    assert Corrections(sha256="0" * 64, changes=[Change(action="strike", path="agenda[0]")]).mark == "93c2ebac"


@pytest.mark.parametrize(("page", "expected"), [(3, ["Right", NOTED]), (5, [NOTED, "Right"]), (4, [NOTED, NOTED])])
def test_a_page_without_a_box_identifies_the_report(page, expected):
    reports = [{"recommendations": [{"text": NOTED, "where": [{"page": number}]}]} for number in (3, 5)]
    assert texts(corrected(reports, edit(0, where=[{"page": page}]))) == [[text] for text in expected]


@pytest.mark.parametrize(("now", "then", "text"), [(at(9), at(9), "Right"), (at(9), {}, NOTED), ({}, at(9), NOTED)])
def test_boxes_tell_the_same_words_apart_if_both_results_have_them(now, then, text):
    reports = [report("Hall", recommendations=[{"text": NOTED, **now}]), report("Lido", NOTED)]
    assert texts(corrected(reports, edit(0, **then))) == [[text], [NOTED]]


@pytest.mark.parametrize(("lead_in", "text"), [("The Cabinet is asked", NOTED), ("Officers advise", "Right")])
def test_a_record_with_the_corrected_value_is_the_saved_one_if_its_other_fields_agree(lead_in, text):
    saved = {"text": NOTED, "lead_in": "The Cabinet is asked"}
    hall = report("Hall", recommendations=[{"text": "Right", "lead_in": lead_in}])
    assert texts(corrected([hall, report("Lido", recommendations=[saved])], edit(0, record=saved)))[1] == [text]


def test_the_meeting_is_found_however_differently_it_is_read():
    saved = {"venue": "Hall", "committee": "Cabinet"}
    made = Change(action="correct", path="meeting.venue", read="Hall", value="Quay", record=saved)
    assert corrected([], made, meeting={"venue": "Lido", "committee": "Harbour Board"}).meeting.venue == "Quay"
