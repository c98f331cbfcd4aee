"""The dates and numbers that are derived from the printed text of RAG tables and actions."""

import copy
import datetime as dt
import pickle

import pytest

from agendaparse import Action, Quantity, RagPeriod, RagRow, RagTable

END_DATES = {
    "2031-06-04": ["4th June 2031", "4.6.31", "04-Jun-31", "by Wednesday, 4 June 2031", "w/c 29 May 2031",
                   "2-4 June 2031", "4 Mehefin 2031", "4 June 2031 – done", "week ending 4/6/2031", "2031-06-04"],
    "2032-02-29": ["February 2032", "Feb-32", "Febr 2032", "02/2032", "Jan/Feb 2032", "1 May 2031 to February 2032",
                   "End of Feb '32", "Feb 2032 (was May 2031)", "Ongoing until Feb 2032", "Month 11 2031/32"],
    "2031-12-31": ["Q3 2031-32", "2031/32 (Q3)", "Q2-Q3 2031/32", "third quarter of 2031 to 2032", "end of 2031",
                   "Qtr 3 (Oct - Dec 2031)", "Q3 2031/32 (October to December)", "April to December 2031/32",
                   "April - Decem 2031/32", "31 Decem. 2031", "Dec2031"],
    "2032-03-31": ["2031/32", "2031/2032", "Year end 2031/32", "2029/30 to 2031/32", "financial year 2031 to 2032",
                   "2031/32 out-turn", "YTD March 2032"],
    None: [None, "", "Spring 2031", "Ongoing", "from May 2031", "May 2031 onwards", "May 2031 - ongoing", "March 21",
           "Q3 2031", "2031 (Q3)", "2031-2032", "2031-35", "4 June", "31 June 2031", "May 2031 and June 2032", "10/11",
           "May 2031 June 2031", "before May 2031", "2031/32 (to June)", "2031/32 (academic year)",
           "May 2031 (revised to July 2031)", "Year end 2031", "2031 (spring)", "May 2031 - June",
           "May 2031 (slipped to July 2031)", "May 2031 (new date July 2031)", "YTD 2031/32", "12 to 13"],
}  # fmt: skip
FIGURES = {
    Quantity(95, "%"): ["95%", "95.0 per cent", "95% (19 of 20)", "95%*", "c. 95%"],
    Quantity(95, "%", ">="): ["≥95%", "At least 95%", "95% or more", "95%+", "Minimum of 95%"],
    Quantity(8, "days", "<="): ["within 8 working days", "8 days or fewer", "8 days per FTE or less"],
    Quantity(1_130_000, "£"): ["£1.13m", "£1,130k", "£1.13 million per year", "1,130 (£000)"],
    Quantity(-40_000, "£"): ["-£40k", "(£40,000)"],
    Quantity(1200): ["1,200", "1.2k", "1,200 new homes", "1200 per 1,000 homes"],
    Quantity(8, "days"): ["8 days/FTE", "8 business days"],
    Quantity(3, "months"): ["3 mths"],
    Quantity(150, "seconds"): ["2 mins 30 secs", "2m 30s"],
    None: [None, "1.2m", "5-10%", "3 of 7", "5% increase", "40 fewer cars", "2:30", "2031/32", "80% 85%", "(12)"],
}  # fmt: skip


@pytest.mark.parametrize("expected", END_DATES)
def test_a_deadline_or_period_gives_its_last_day(expected):
    date = expected and dt.date.fromisoformat(expected)
    texts = END_DATES[expected]
    assert {text: RagRow(due=text).due_date for text in texts} == dict.fromkeys(texts, date)
    assert Action(text="Write", due=texts[0]).due_date == RagTable(period=texts[0]).period_end == date


@pytest.mark.parametrize("expected", FIGURES, ids=str)
def test_a_figure_gives_its_number_unit_and_bound(expected):
    texts = FIGURES[expected]
    assert {text: RagRow(target=text).target_value for text in texts} == dict.fromkeys(texts, expected)


@pytest.mark.parametrize(
    ("target", "cells", "expected"),
    [
        ("120", {"Target £000": "120", "Posts": "120"}, Quantity(120_000, "£")),
        ("120", {"Target £000": "120, Floor: 100"}, Quantity(120_000, "£")),
        ("£1.2m", {"Target £000": "£1.2m"}, Quantity(1_200_000, "£")),
        ("4%", {"Target £000": "4%"}, Quantity(4, "%")),
        ("12", {"Target (000s)": "12"}, Quantity(12_000)),
        ("12", {"Target (days)": "12"}, Quantity(12, "days")),
        ("12", {"Target (year)": "12"}, Quantity(12)),
        ("12", {"Unit": "%", "Target": "12"}, Quantity(12, "%")),
        ("12", {"Target £00s": "12"}, None),
    ],
)
def test_a_header_gives_the_unit_and_scale(target, cells, expected):
    assert RagRow(target=target, cells=cells).target_value == expected


def test_a_period_has_the_scale_of_its_column_however_the_row_is_loaded():
    row = RagRow(history=[RagPeriod(period="Q1", actual="3")], cells={"Q1 £m": "3"})
    for loaded in (
        RagRow.model_validate_json(row.model_dump_json()),
        pickle.loads(pickle.dumps(row)),
        copy.deepcopy(row),
    ):
        assert loaded.history[0].actual_value == Quantity(3_000_000, "£")
        assert set(loaded.history) == {RagPeriod(period="Q1", actual="3")}
    assert list(row.history[0].model_dump()) == list(RagPeriod.model_fields)


@pytest.mark.parametrize(
    ("target", "tolerance", "cells", "expected"),
    [
        ("Under 5%", None, {}, True),
        ("90% or more", None, {}, False),
        ("90%", "80%", {}, False),
        ("10", "12", {}, True),
        ("10", "+2", {}, True),
        ("50%", "20%", {"Floor": "20%"}, False),
        ("90%", "5%", {"Tolerance": "5%"}, None),
        ("90%", "±5%", {}, None),
        ("8", "10%", {}, None),
        ("8", None, {"Good performance is": "Low"}, True),
        ("8", None, {"Higher is better?": "No"}, True),
        (None, None, {"Measure": "Berths let (bigger is better)"}, False),
        ("8", None, {"Priority": "Low", "Notes": "We aim to minimise delays."}, None),
    ],
)
def test_lower_is_better(target, tolerance, cells, expected):
    assert RagRow(target=target, tolerance=tolerance, cells=cells).lower_is_better is expected


def test_a_frame_has_dates_and_numbers_and_no_gap_between_different_units():
    rows = [RagRow(due="May 2031", target="98%", actual="80.9%"), RagRow(target="4 mins", actual="200 secs")]
    frame = RagTable(rows=rows).to_frame(brief=False)
    assert list(frame.due_date > "2031-05-30") == [True, False]
    assert list(frame.actual_unit) == ["%", "seconds"]
    assert list(frame.gap.dropna()) == [-17.1]


def test_a_status_that_no_row_has_counts_as_zero():
    counts = RagTable(rows=[RagRow(status="green")]).counts()
    assert counts["red"] == 0
    assert counts == {"green": 1}
    with pytest.raises(KeyError):
        counts["Red"]
