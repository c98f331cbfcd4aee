"""Which rows of successive reports are one indicator."""

import datetime as dt

import pytest

from agendaparse.matching.indicators import ReportedRow, identify


def numbers(*reports):
    return identify([ReportedRow(*row.split("|")) for row in report] for report in reports)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("H1|Berths let", "H7|Berths let"),
        ("|Percentage of buoys repaired within five days", "|% of buoy repairs in 5 working days"),
        ("|No. of ferry trips in 2030/31", "|Number of ferry trips in 2031/32"),
        ("|Dredge the inner harbour", "H2|Dredge the inner harbour basin"),
        ("H1|Number of visits to the pier", "H1|Number of visitors to the pier"),
        ("H1|Dues collected (Q1)", "H1|Dues collected (Q2)"),
        ("|Dues collected - June", "|Dues collected - September"),
        ("H1|Dues owed at 30 June 2030", "H1|Dues owed at 31 December 2030"),
        ("H1|Dues collected (Apr-Jun)", "H1|Dues collected (Jul-Sep)"),
        ("H1|Berths re-let", "H1|Berths relet"),
        ("H1|Life boat launches", "H1|Lifeboat launches"),
        ("H1|Buoys inspected", "H1|Buoy inspections"),
        ("H1|Harbour lamps repaired on time", "h 1.|Harbour lamps fixed on time"),
        ("H1|Mooring applications decided on time", "H1|Mooring applications determined within target"),
        ("H1|Crew in harbour accomodation", "H1|Crew in harbour accommodation"),
    ],
)
def test_a_renumbered_or_reworded_row_continues_its_history(before, after):
    assert numbers([before], [after]) == [[0], [0]]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("H1|Visits to the pier", "H1|Visits to the lido"),
        ("H1|Percentage of buoys repaired within 5 days", "H1|Percentage of lamps repaired within 5 days"),
        ("H1|Major mooring applications decided in time", "H1|Minor mooring applications decided in time"),
        ("H1|Stage 1 ferry complaints upheld", "H1|Stage 2 ferry complaints upheld"),
        ("H1|Number of berths let", "H1|Percentage of berths let"),
        ("|Domestic harbour dues collected", "|Non-domestic harbour dues collected"),
        ("|Share of harbour waste sent for recycling", "|Share of harbour waste sent for burning"),
        ("H1|Share of harbour waste sent for recycling", "H1|Share of harbour waste sent for burning"),
        ("H1|New affordable quayside homes started", "H1|New affordable quayside homes completed"),
        ("H1|Reported buoys inspected and made safe", "H1|Reported pier lamps inspected and made safe"),
        ("H1|Ferry faults repaired within 2 hours", "H1|Ferry faults repaired within 2 days"),
        ("|Class A berths needing repair", "|Class B berths needing repair"),
        ("|Income from on-street parking", "|Income from off-street parking"),
        ("H1|Ferry users satisfied", "H1|Ferry users dissatisfied"),
        ("H1|Planned pier closures", "H1|Unplanned pier closures"),
        ("H1|Cars on the ferry", "H1|Carers on the ferry"),
        ("H1|Mooring applications decided in time", "H9|Houseboat mooring applications decided in time"),
        ("H1|Dues owed (£)", "H1|Dues owed (%)"),
        ("|", "|"),
    ],
)
def test_different_indicators_stay_apart(before, after):
    assert numbers([before], [after]) == [[0], [1]]


def test_a_reference_is_no_evidence_in_a_table_that_was_renumbered():
    before = ["1|Pier safety checks done", "2|Berths let"]
    assert numbers(before, ["1|Lido safety checks done", "3|Berths let"]) == [[0, 1], [2, 1]]


def test_an_indicator_that_is_split_in_two_continues_in_neither():
    after = ["|Pier safety checks done", "|Lido safety checks done"]
    assert numbers(["|Safety checks done"], after) == [[0], [1, 2]]


def test_rows_with_one_title_follow_their_tables():
    before = ["|Sickness|Parks Q1", "|Sickness|Harbour Q1"]
    assert numbers(before, ["|Sickness|Harbour Q2", "|Sickness|Parks Q2"]) == [[0, 1], [1, 0]]


def test_two_appendices_with_different_results_for_one_date_stay_apart():
    results = {"Parks": ("red", "9"), "Harbour": ("red", "11")}
    rows = [ReportedRow(None, "Sickness", table, None, dt.date(2030, 6, 30), results[table]) for table in results]
    assert identify([row] for row in rows) == [[0], [1]]


def test_a_row_of_a_renumbered_table_may_also_gain_a_word():
    before = ["1|Dredge the inner harbour", "2|Berths let"]
    assert numbers(before, ["2|Dredge the inner harbour basin", "3|Berths let"]) == [[0, 1], [0, 1]]


@pytest.mark.parametrize("ref", ["", "H1"])
def test_titles_that_a_later_table_lists_together_are_no_rewording(ref):
    whole, part = f"{ref}|Mooring applications decided", f"{ref}|Houseboat mooring applications decided"
    assert numbers([whole], [part], [whole, part]) == [[0], [1], [0, 1]]


@pytest.mark.parametrize(
    ("report", "rows", "is_same"),
    [
        ("Parks Performance Q2", ["P4|Sickness", "P5|Trees planted"], False),
        ("Parks Performance Q2", ["|Sickness", "|Trees planted"], False),
        ("Harbour Scorecard Q2", ["P4|Sickness", "P5|Buoys painted"], True),
        ("Port Performance Q2", ["P4|Sickness", "P5|Berths let"], True),
        ("Port Performance Q2", ["H1|Sickness", "H3|Buoys painted"], True),
    ],
)
def test_another_service_has_its_own_history_but_a_renamed_one_does_not(report, rows, is_same):
    reports = {"Harbour Performance Q1": ["H1|Sickness", "H2|Berths let"], report: rows}
    before, after = identify([ReportedRow(*row.split("|"), report=name) for row in reports[name]] for name in reports)
    assert (before[0] == after[0]) == is_same
