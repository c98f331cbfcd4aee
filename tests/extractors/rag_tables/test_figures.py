"""A row's figures cover one span, and its dates and polarity come from the right words."""

import pytest

import agendaparse
from tests.extractors.rag_tables.builders import heading, read_one, table, tables
from tests.support.limits import known_limit


def scorecard(columns):
    rows = [[title, *columns.values(), status] for title, status in (("Berths let", "Green"), ("Lamps lit", "Red"))]
    return table(["Indicator", *columns, "Status"], *rows)


def first_row(columns):
    return read_one(scorecard(columns)).rows[0]


@pytest.mark.parametrize(
    "columns",
    [
        {"Q2 actual": "110", "YTD actual": "210", "YTD target": "200"},
        {"Target to date": "200", "Q1": "100", "Q2": "110", "Cumulative": "210"},
        {"Q2 target": "200", "Q2 actual": "210", "YTD target": "400", "YTD actual": "390"},
        {"YTD target": "400", "Target": "200", "Q2 actual": "210"},
        {"Target 2029/30": "200", "Outturn 2028/29": "7", "Q3": "90", "Q4": "80", "Outturn 2029/30": "210"},
        {"Annual target": "200", "Q3": "90", "Q4": "80", "Year to date": "210"},
        {"Outturn 2028/29": "7", "Annual target": "200", "Q3": "90", "Q4": "210"},
        {"Year end target": "400", "Profiled target": "200", "Actual": "210"},
        {"Profiled target": "200", "End of year target": "400", "Actual": "210"},
    ],
    ids=", ".join,
)
def test_target_and_actual_cover_the_same_span(columns):
    row = first_row(columns)
    assert (row.target, row.actual) == ("200", "210")


@pytest.mark.parametrize(
    ("title", "end"),
    [
        ("Quarter 2 Harbour Scorecard 2029/30", "2029-09-30"),
        ("2029-30 Harbour Scorecard: Q4", "2030-03-31"),
        ("Scorecard Q2 (July - September) 2029/30", "2029-09-30"),
        ("Harbour Plan 2028-2032: Quarter 2 2029/30", "2029-09-30"),
        ("Scorecard Q1 & Q2 2029/30", "2029-09-30"),
        ("Scorecard Quarters 3 and 4 2029/30", "2030-03-31"),
        ("Scorecard Q1-Q3 2029/30", "2029-12-31"),
        ("Quarter 2 review of the Harbour Plan 2028-32", "None"),
        ("Quarter 4 results for 2029/30 and targets for 2030/31", "None"),
        ("Quarter 4 results and targets for 2030/31", "None"),
    ],
)
def test_the_end_of_the_period_in_a_title(title, end):
    assert str(read_one(heading(title), scorecard({"Target": "5", "Actual": "6"})).period_end) == end


@pytest.mark.parametrize("header", ["Desired trend", "Direction of improvement", "Target direction", "Preferred DoT"])
@pytest.mark.parametrize(("text", "lower"), [("Down", True), ("Increasing", False), ("↓", True)])
def test_a_desired_direction_is_neither_trend_nor_target(header, text, lower):
    row = first_row({header: text, "Target": "5", "Actual": "6"})
    assert (row.lower_is_better, row.direction, row.target) == (lower, None, "5")


@pytest.mark.parametrize("header", ["Completion due by", "Due for completion", "Action due", "Estimated completion"])
def test_headers_of_deadlines(header):
    assert first_row({header: "March 2031"}).due == "March 2031"


@pytest.mark.parametrize("header", ["Responsible officer and target date", "Who / When"])
@pytest.mark.parametrize(
    ("text", "lead", "due"),
    [
        ("Harbour Master|March 2031", "Harbour Master", "March 2031"),
        ("June Ash, by 4 June 2031", "June Ash", "by 4 June 2031"),
        ("Clerk (31/03/31)", "Clerk", "31/03/31"),
        ("Clerk Ongoing until May 2031", "Clerk", "Ongoing until May 2031"),
        ("Q3 2030/31 - Clerk", "Clerk", "Q3 2030/31"),
        ("Clerk before May 2031", "Clerk", "before May 2031"),
        ("Clerk April to June 2031", "Clerk", "April to June 2031"),
        ("April Elm", "April Elm", None),
    ],
)
def test_an_owner_and_a_date_in_one_cell_are_separated(header, text, lead, due):
    rows = ["Let the berths", text, "Green"], ["Light the lamps", "Clerk May 2031", "Red"]
    row = read_one(table(["Action", header, "Status"], *rows)).rows[0]
    assert (row.lead, row.due) == (lead, due)


@pytest.mark.parametrize(
    ("text", "actual"),
    [("100 75 50 25 0", None), ("0% 20% 40% 60% Q1 Q2", None), ("1,500 1,000 500 0", None), ("2 of 4", "2 of 4")],
)
def test_the_axis_of_a_chart_is_no_result(text, actual):
    assert first_row({"Target": "5", "Actual": text}).actual == actual


@pytest.mark.parametrize("mark", ["• ", "•", "▪"])
def test_a_list_item_with_its_own_bullet_gets_no_second(mark):
    cell = f"<p>Done at:</p><ul><li>{mark}North Quay</li></ul>"
    text = f"## Plan\n\nAction\tStatus\tProgress\nLight the quays\tGreen\t{cell}\nMend the pier\tRed\tNot begun.\n"
    assert agendaparse.parse_text(text).rag_tables[0].rows[0].commentary == "Done at: • North Quay"


@pytest.mark.parametrize("other", [{"Amount due for year": "£40"}, {"Required by": "Audit Committee"}])
def test_headers_that_only_resemble_deadlines(other):
    assert first_row({"Deadline": "March 2031"} | other).due == "March 2031"


def test_a_rate_is_that_of_the_quarter_that_is_rated():
    rows = ["Berths let", "90%", "95%", "85%", "Green"], ["Lamps lit", "90%", "70%", "91%", "Red"]
    found = read_one(table(["Indicator", "Annual target", "Q4", "YTD", "Q4 RAG"], *rows))
    assert [row.actual for row in found.rows] == ["95%", "70%"]


def test_the_ordinary_target_is_preferred_to_a_stretch_target():
    assert first_row({"Stretch target": "99%", "Target": "90%", "Actual": "95%"}).target == "90%"


@pytest.mark.parametrize(
    ("printed", "field", "expected"),
    [
        ("Measure,Target,Forecast,RAG; Bins emptied,90%,85%,#A; Calls answered,70%,75%,#G", "actual", None),
        known_limit(
            "Measure,Target,Elsewhere,RAG; Bins emptied,90%,85%,#A; Calls answered,70%,75%,#G",
            "actual",
            None,
            reason="The only figures like a target are its result, unless their header is known to mean something "
            "else, such as a forecast.",
        ),
    ],
)
def test_a_field_of_the_first_row(printed, field, expected):
    assert getattr(read_one(*tables(printed)).rows[0], field) == expected
