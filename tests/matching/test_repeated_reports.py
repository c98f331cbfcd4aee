"""A decision belongs to the report whose recommendation it repeats."""

import datetime as dt

import pytest

from agendaparse import models as m
from agendaparse.matching.repeated_reports import repeated_reports
from tests.archive.papers import archive_of, minutes, report, saved_page

PLAN = "That the harbour renewal plan be agreed, and a safety board be led by an outside pilot."
SLIPWAY = "That fishing boat owners be able to book the slipway online at weekends."


def paper(title, asked, number=None, label="Paper No."):
    text = report(title).replace("That the Cabinet support the scheme.", asked)
    return text.replace("Report of:", f"{label} {number}\n\nReport of:") if number else text


def decisions(folder, papers):
    with archive_of(folder, papers) as archive:
        return {row["file"]: row["decision"] for row in archive.tables.recommendation_outcomes.rows()}


def test_wording_outweighs_a_like_title(tmp_path):
    papers = {
        "a.md": paper("Making harbour services better", PLAN),
        "b.md": paper("Fishing Harbour Renewal Working Group", SLIPWAY),
        "minutes.md": minutes(("Harbour Renewal Plan", f"RESOLVED: {PLAN}")),
    }
    assert decisions(tmp_path, papers) == {"a.md": PLAN, "b.md": None}


@pytest.mark.parametrize("has_agenda", [False, True])
def test_wording_outweighs_a_misprinted_number(tmp_path, has_agenda):
    first, second = "Making harbour services better", "Fishing Working Group"
    decided = [
        ("Harbour (Paper No. 30-412)", f"RESOLVED: {PLAN}"),
        ("Boats (Paper No. 30-411)", f"RESOLVED: {SLIPWAY}"),
    ]
    papers = {"a.md": paper(first, PLAN, "30-411"), "b.md": paper(second, SLIPWAY, "30-412"), "m.md": minutes(*decided)}
    if has_agenda:
        titles = ("Apologies", f"{second} (Paper No. 30-412)", f"{first} (Paper No. 30-411)")
        papers["page.html"] = saved_page(*((title, "") for title in titles))
    assert decisions(tmp_path, papers) == {"a.md": PLAN, "b.md": SLIPWAY}


def test_a_misprinted_number_gives_no_link_to_the_other_report(tmp_path):
    papers = {
        "a.md": paper("Making harbour services better", PLAN, "30-411"),
        "b.md": paper("Fishing Working Group", SLIPWAY, "30-412"),
        "minutes.md": minutes(("Harbour (Paper No. 30-412)", f"RESOLVED: {PLAN}")),
    }
    assert decisions(tmp_path, papers) == {"a.md": PLAN, "b.md": None}


@pytest.mark.parametrize(
    ("label", "first", "second"), [("Paper No.", "30-411", "30-412"), ("Agenda Item", "5", "6")], ids=["paper", "item"]
)
def test_wording_outweighs_swapped_numbers_whatever_the_titles(tmp_path, label, first, second):
    papers = {
        "a.md": paper("Asset Repairs", PLAN, first, label),
        "b.md": paper("Income Review", SLIPWAY, second, label),
        "m.md": minutes(
            (f"Port ({label} {second})", f"RESOLVED: {PLAN}"), (f"Quay ({label} {first})", f"RESOLVED: {SLIPWAY}")
        ),
    }
    assert decisions(tmp_path, papers) == {"a.md": PLAN, "b.md": SLIPWAY}


@pytest.mark.parametrize(("number", "expected"), [("5", None), ("6", PLAN), (None, PLAN)])
def test_a_report_keeps_the_minute_with_its_item_number_unless_that_is_misprinted(tmp_path, number, expected):
    papers = {
        "a.md": paper("Making harbour services better", PLAN, number, "Agenda Item"),
        "b.md": paper("Income Review", SLIPWAY, "6", "Agenda Item"),
        "m.md": minutes(("Harbour (Agenda Item 6)", f"RESOLVED: {PLAN}")),
    }
    assert decisions(tmp_path, papers) == {"a.md": PLAN, "b.md": expected}


@pytest.mark.parametrize(
    ("title", "number", "other_number", "expected"),
    [
        ("Port", "6", "6", {0}),
        ("Income", "6", "6", set()),  # the title agrees with the number, so the words are a formula
        ("Port", "7", "6", set()),  # its own report is missing
        ("Port", None, None, set()),
        ("Port", "5", "5", set()),  # the number already leads to the report
    ],
)
def test_a_number_is_misprinted_only_if_it_is_that_of_another_report(title, number, other_number, expected):
    reports = [
        m.Report(title=own, agenda_item=item, recommendations=[m.Recommendation(text=text)])
        for own, item, text in [("Asset Repairs", "5", PLAN), ("Income Review", other_number, SLIPWAY)]
    ]
    minute = m.MinuteItem(title=title, agenda_item=number, resolutions=[m.Resolution(text=PLAN)])
    assert set(repeated_reports(m.Minutes(items=[minute]), reports)) == expected


@pytest.mark.parametrize(
    ("reports", "items", "expected"),
    [
        ([("Harbour", PLAN)], [("Pier", SLIPWAY), ("Port", PLAN)], {1}),
        ([("Harbour", PLAN), ("Harbour", PLAN)], [("Port", PLAN)], {0}),
        ([("Harbour", PLAN), ("Harbour Board", PLAN)], [("Port", PLAN)], set()),
        ([("Harbour", PLAN)], [("Pier", PLAN), ("Port", PLAN)], set()),
        ([("Harbour", PLAN)], [("Harbour", SLIPWAY), ("Port", PLAN)], set()),
        ([("Ferry", PLAN)], [("Port", PLAN)], set()),
        ([("Harbour", "That the harbour be noted.")], [("Port", "That the harbour be noted.")], set()),
        ([("Harbour", PLAN, dt.date(2030, 5, 7))], [("Port", PLAN)], set()),
    ],
)
def test_a_formula_points_to_no_report(reports, items, expected):
    asked = [
        m.Report(title=title, recommendations=[m.Recommendation(text=text)], date=next(iter(date), None))
        for title, text, *date in reports
    ]
    decided = [m.MinuteItem(title=title, resolutions=[m.Resolution(text=text)]) for title, text in items]
    assert set(repeated_reports(m.Minutes(items=decided, date=dt.date(2030, 6, 4)), asked)) == expected


def test_a_formula_does_not_take_a_report_from_the_minute_that_has_its_number(tmp_path):
    formula = "That the contents of the quarterly monitoring report be noted and referred to the Scrutiny Committee."
    deferral = "That the item be deferred."
    papers = {
        "a.md": paper("Housing Performance", formula, "5", "Agenda Item"),
        "b.md": paper("Treasury Update", "That the position be noted.", "6", "Agenda Item"),
        "m.md": minutes(
            ("Homes (Agenda Item 5)", f"RESOLVED: {deferral}"), ("Investments (Agenda Item 6)", f"RESOLVED: {formula}")
        ),
    }
    assert decisions(tmp_path, papers) == {"a.md": deferral, "b.md": formula}
