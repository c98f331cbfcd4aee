"""Scorecards with a row for each measure and period."""

import pytest

from tests.extractors.rag_tables.builders import heading, read_one, table

HEADER = ["Indicator", "Period", "Target", "Actual", "RAG"]


def scorecard(first, second):
    return [
        ["Berths let", first, "90", "94", "Green"],
        ["Berths let", second, "90", "71", "Red"],
        ["Lamps lit", first, "40", "30", "Red"],
        ["Lamps lit", second, "40", "41", "Green"],
    ]


@pytest.mark.parametrize(
    ("title", "first", "second", "expected"),
    [
        ("Harbour", "Q1 2031/32", "Q2 2031/32", "Q2 2031/32"),
        ("Harbour", "Q2 2031/32", "Q1 2031/32", "Q2 2031/32"),
        ("Harbour", "Q4 2030/31", "Q1 2031/32", "Q1 2031/32"),
        ("Harbour", "May 2031", "June 2031", "June 2031"),
        ("Harbour", "Q1", "Q2", "Q2"),
        ("Harbour, Quarter 2 2031/32", "Q1", "Q2", "Quarter 2 2031/32"),
        ("Harbour, Quarter 2 2031/32", "August 2031", "September 2031", "Quarter 2 2031/32"),
        ("Harbour, Quarter 2 2030/31 onwards", "Q1 2031/32", "Q2 2031/32", "Q2 2031/32"),
    ],
)
def test_the_period_is_that_of_the_results(title, first, second, expected):
    assert read_one(heading(title), table(HEADER, *scorecard(first, second))).period == expected


@pytest.mark.parametrize("year", ["", " 2031/32"])
def test_a_period_without_results_and_a_measure_that_lags_do_not_count(year):
    rows = scorecard(f"Q1{year}", f"Q2{year}")
    rows[3][3:] = ["", ""]
    rows.insert(2, ["Berths let", f"Q3{year}", "90", "", ""])
    assert read_one(table(HEADER, *rows)).period == f"Q2{year}"


@pytest.mark.parametrize("order", [(0, 1, 2, 3, 4), (1, 0, 2, 3, 4)])
def test_rows_may_be_sorted_by_period(order):
    rows = [HEADER, *sorted(scorecard("Q1 2031/32", "Q2 2031/32"), key=lambda row: row[1])]
    found = read_one(table(*([row[n] for n in order] for row in rows)))
    assert [(row.title, row.actual, row.previous) for row in found.rows] == [
        ("Berths let", "71", "94"),
        ("Lamps lit", "41", "30"),
    ]
    assert found.period == "Q2 2031/32"


def test_a_task_that_recurs_in_a_timetable_keeps_each_row():
    rows = ([month, task, "Green"] for month in ("May 2031", "June 2031") for task in ("Test lamps", "Dredge"))
    assert len(read_one(table(["Month", "Task", "RAG"], *rows)).rows) == 4


def test_a_check_at_another_site_keeps_its_row():
    rows = [
        ["May 2031", "Fire drill", "North pier", "60%", "Red"],
        ["May 2031", "Lamp test", "Slipway", "99%", "Green"],
        ["June 2031", "Fire drill", "Boat shed", "100%", "Green"],
        ["June 2031", "Lamp test", "South pier", "90%", "Amber"],
    ]
    found = read_one(table(["Month", "Description", "Site", "Result", "RAG"], *rows))
    assert [row.status for row in found.rows] == ["red", "green", "green", "amber"]


def test_references_are_no_periods_and_indicators_need_no_results():
    measures = [["H1", "Berths let"], ["H2", "Lamps lit"]]
    rows = ([*measure, *result] for result in (["Q1", "Red"], ["Q2", "Green"]) for measure in measures)
    found = read_one(table(["Ref", "Indicator", "Quarter", "RAG"], *rows))
    assert (found.period, [row.status for row in found.rows]) == ("Q2", ["green", "green"])


@pytest.mark.parametrize(
    ("header", "order"),
    [
        (["Project", "Quarter", "Milestone", "Status"], (0, 1, 2, 3)),
        (["Project", "Quarter", "Status", "Deliverable"], (0, 1, 3, 2)),
        (["Project", "Quarter", "Stage", "Status"], (0, 1, 2, 3)),
    ],
)
def test_milestones_in_different_quarters_are_different_rows(header, order):
    rows = [
        ["Pier", "Q1 2031/32", "Survey the piles", "Red"],
        ["Pier", "Q2 2031/32", "Let the tender", "Green"],
        ["Lido", "Q1 2031/32", "Agree the design", "Amber"],
        ["Lido", "Q2 2031/32", "Line the pool", "Green"],
    ]
    found = read_one(table(header, *([row[n] for n in order] for row in rows)))
    assert [row.status for row in found.rows] == ["red", "green", "amber", "green"]


@pytest.mark.parametrize(("position", "name", "texts"), [(5, "Action", "Wait Hire"), (2, "Boats", "4 7")])
def test_what_a_scorecard_adds_to_each_period_makes_no_milestones(position, name, texts):
    rows = [HEADER, *scorecard("Q1 2031/32", "Q2 2031/32")]
    added = [
        [*row[:position], text, *row[position:]] for row, text in zip(rows, [name, *texts.split() * 2], strict=True)
    ]
    assert [row.actual for row in read_one(table(*added)).rows] == ["71", "41"]


@pytest.mark.parametrize(
    ("header", "actuals", "count"),
    [
        (["Indicator", "Quarter", "Reason for variance", "Actual", "Status"], ["40", "60"], 2),
        (["Project", "Quarter", "Stage", "Actual", "Status"], ["£40", "£60"], 4),
        (["Indicator", "Quarter", "Cause", "Lead", "Status"], ["Clerk", "Clerk"], 2),
        (["Project", "Quarter", "Stage", "Actual", "Status"], ["4 May", "9 August"], 4),
        (["Project", "Quarter", "Stage", "Actual", "Status"], ["n/a", "-"], 4),
        (["Project", "Quarter", "Milestone", "Actual", "Status"], ["40", "60"], 4),
    ],
)
def test_texts_under_an_unknown_header_are_remarks_if_the_rows_are_indicators(header, actuals, count):
    rows = [
        ["Berths", "Q1 2031/32", "Wet spring", actuals[0], "Red"],
        ["Berths", "Q2 2031/32", "Regatta week", actuals[1], "Green"],
        ["Lamps", "Q1 2031/32", "Storm damage", actuals[0], "Amber"],
        ["Lamps", "Q2 2031/32", "New bulbs", actuals[1], "Green"],
    ]
    assert len(read_one(table(header, *rows)).rows) == count


@pytest.mark.parametrize(
    ("subject", "header", "figures", "titles"),
    [
        ("Description", "Cause", ["50", "40"], ["Berths", "Lamps"]),
        ("Indicator", "Issue", ["50", "40"], ["Berths", "Lamps"]),
        ("Project", "Milestone", ["50", "40"], ["Wet spring", "Regatta week", "Storm damage", "New bulbs"]),
        ("Project", "Stage", ["1 May", "4 May"], ["Wet spring", "Regatta week", "Storm damage", "New bulbs"]),
    ],
)
def test_texts_beside_figures_against_a_target_are_remarks(subject, header, figures, titles):
    rows = [
        ["Berths", "Q1 2031/32", "Wet spring", *figures, "Red"],
        ["Berths", "Q2 2031/32", "Regatta week", *figures, "Green"],
        ["Lamps", "Q1 2031/32", "Storm damage", *figures, "Amber"],
        ["Lamps", "Q2 2031/32", "New bulbs", *figures, "Green"],
    ]
    found = read_one(table([subject, "Quarter", header, "Target", "Actual", "Status"], *rows))
    assert [row.title for row in found.rows] == titles
