"""RAG tables whose status, result or target is not in a column of its own under the usual header."""

import pytest

from agendaparse.document import Box
from tests.extractors.rag_tables.builders import paragraph, read_one, read_tables
from tests.extractors.rag_tables.row_fields import fields, rows

STATUSES = {
    "an unknown header": ["Scheme ; Outlook", "Lamps ; Off track", "Bins ; On track"],
    "a header that could be a group": ["Measure ; Outcome", "Lamps ; Below target", "Bins ; Above target"],
    "discs under progress": ["Action ; Progress ; Due", "Lamps ; 🔴 ; May", "Bins ; 🟢 ; June"],
    "before the comment": ["Action ; Progress", "Lamps ; Red – no bids came", "Bins ; Green – work has begun"],
    "after the comment": ["Action ; Progress", "Lamps ; No bids came. RAG: Red", "Bins ; Work began. RAG: Green"],
    "a tick in a column": ["Action ; Red ; Amber ; Green", "Lamps ; X ;  ; ", "Bins ;  ;  ; ✓"],
    "an amount in a column": ["Saving ; £000 ; Red ; Amber ; Green", "Lamps ; 90 ; 90 ; 0 ; -", "Bins ; 5 ;  ;  ; 5"],
    "amounts under an upper header": [
        *("Saving ; £000 ; RAG status ; < ; <", "^ ; ^ ; **Red** ; **Amber** ; **Green**"),
        *("Lamps ; 90 ; 90 ;  ; ", "Bins ; 5 ;  ;  ; 5"),
    ],
    "a total of likelihood and impact": [
        *("Risk ; Original ; < ; Current ; <", "^ ; **L** ; **Total** ; **L** ; **Total**"),
        *("Lamps ; 5 ; #R 25 ; 4 ; #R 20", "Bins ; 3 ; #A 12 ; 1 ; #G 4"),
    ],
    "heading rows": ["Measure ; Result ; Target", "Red indicators", "Lamps ; 3 ; 4", "Green", "Bins ; 5 ; 4"],
    "a coloured reference": ["Ref ; Measure ; Result ; Target", "#R K1 ; Lamps ; 3 ; 4", "#G K2 ; Bins ; 5 ; 4"],
    "options with their risks": [
        "No. ; Service ; Cost ; Benefits ; Risks ; RAG",
        "1 ; Lamps ; Rises each year ; Safer streets ; Few bidders ; Red",
        "2 ; Bins ; Known in advance ; Cleaner parks ; Slow delivery ; Green",
    ],
    "before and after mitigation": [
        "Risk ; RAG before mitigation ; Mitigation ; RAG after mitigation",
        *("Lamps ; Red ; Spares ; Red", "Bins ; Amber ; Lids ; Green"),
    ],
    "a symbol before the word": ["Action ; Status", "Lamps ; 🔴 Red", "Bins ; ● On track"],
    "a total with a status": ["Service ; Budget ; RAG", "Lamps ; 90 ; Red", "Bins ; 10 ; Green", "Total ; 100 ; Amber"],
    "lettered references": ["Action ; RAG", "1. A) Lamps ; Red", "1. B) Bins ; Green"],
    "named references": ["Action ; RAG", "Action 1: Lamps ; Red", "Action 2: Bins ; Green"],
}


@pytest.mark.parametrize("lines", STATUSES.values(), ids=STATUSES)
def test_titles_and_statuses(lines):
    assert fields(read_one(rows(*lines)), "title status") == [("Lamps", "red"), ("Bins", "green")]


RESULTS = {
    "a synonym of target": ["Measure ; Plan ; This Qtr ; RAG", "Lamps ; 95% ; 91% ; R", "Bins ; 4 ; 5 ; G"],
    "an unknown result header": ["Measure ; Target ; Figure ; RAG", "Lamps ; 95% ; 91% ; R", "Bins ; 4 ; 5 ; G"],
    "both in one cell": ["Measure ; Actual (Target) ; RAG", "Lamps ; 91% (95%) ; R", "Bins ; 5 (4) ; G"],
    "both with a slash": ["Measure ; Target / Actual ; RAG", "Lamps ; 95% / 91% ; R", "Bins ; 4 / 5 ; G"],
    "unheaded ticks": ["Measure ; Target ; Actual ; ", "Lamps ; 95% ; 91% ; ✗", "Bins ; 4 ; 5 ; ✓"],
    "a column for each measure": ["Measure ; Lamps ; Bins", "Target ; 95% ; 4", "Actual ; 91% ; 5", "RAG ; R ; G"],
    "rows for target and result": [
        "Measure ;  ; Q1 ; Q2 ; RAG",
        *("Lamps ; Target ; 94% ; 95% ; R", "^ ; Actual ; 90% ; 91% ; ^"),
        *("Bins ; Target ; 4 ; 4 ; G", "^ ; Actual ; 3 ; 5 ; ^"),
    ],
}


@pytest.mark.parametrize("lines", RESULTS.values(), ids=RESULTS)
def test_results_and_targets(lines):
    expected = [("Lamps", "red", "91%", "95%"), ("Bins", "green", "5", "4")]
    assert fields(read_one(rows(*lines)), "title status actual target") == expected


@pytest.mark.parametrize("text", ["Green (Amber)", "Green (was Amber)", "Green, previously amber", "Amber → Green"])
def test_a_cell_with_the_current_and_previous_status(text):
    found = read_one(rows("Measure ; RAG", f"Lamps ; {text}"))
    assert fields(found, "status previous_status direction") == [("green", "amber", None)]


def test_letters_and_digits_are_defined_by_the_key():
    key = paragraph("Key: 1 = on target; 3 = off target; C = complete")
    found = read_one(key, rows("No. ; Action ; Status", "1 ; Lamps ; 3", "2 ; Bins ; 1", "3 ; Roof ; C"))
    assert fields(found, "ref status") == [("1", "red"), ("2", "green"), ("3", "complete")]


def test_a_grey_tint_is_a_rating_only_among_coloured_ones():
    found = read_one(rows("Action ; Lead ; Status", "Lamps ; Ann ; #A In progress", "Bins ; Bo ; #silver Ongoing"))
    assert fields(found, "status") == [("amber",), ("grey",)]
    found = read_one(rows("Action ; Lead ; Status", "Lamps ; Ann ; At risk", "Bins ; Bo ; #silver Ongoing"))
    assert fields(found, "status") == [("amber",), (None,)]


def test_a_body_row_that_reads_like_a_header_continues_the_table():
    first = rows("Action ; Lead ; Status", "Lamps ; Ann Roe ; #G Completed", page=1)
    second = rows("Bins ; Project Officer ; #A In progress", "Roof ; Bo Lee ; #G Completed", page=2, header=False)
    assert fields(read_one(first, second), "title") == [("Lamps",), ("Bins",), ("Roof",)]


def test_counts_by_status_are_not_a_rag_table():
    assert (
        read_tables(rows("Service ; Total ; Red ; Amber ; Green", "Homes ; 3 ;  ;  ; 3", "Parks ; 1 ; 1 ;  ; "))[0]
        == ()
    )


def test_a_table_resumes_after_a_note():
    first = rows("Action ; Lead ; Status", "Lamps ; Ann Roe ; Green", page=1)
    second = rows("Bins ; Bo Lee ; Red", "Roof ; Bo Lee ; Amber", page=2, header=False)
    first.box = second.box = Box(50, 50, 500, 700)
    found = read_one(first, paragraph("The lamps were counted in May."), second)
    assert fields(found, "title") == [("Lamps",), ("Bins",), ("Roof",)]


def test_in_repeated_columns_the_last_result_and_status_are_current():
    found = read_one(rows("Measure ; Actual ; Status ; Actual ; Target ; Status", "Lamps ; 96 ; G ; 91 ; 95 ; R"))
    assert fields(found, "status actual") == [("red", "91")]


def test_a_saving_that_is_divided_between_colours_has_no_status():
    lines = ["Saving ; £000 ; Red ; Green", "Lamps ; 90 ; 90 ; ", "Bins ; 5 ; 2 ; 3", "Roof ; 7 ;  ; 7"]
    assert fields(read_one(rows(*lines)), "status") == [("red",), (None,), ("green",)]


def test_a_title_includes_its_subdivision():
    found = read_one(rows("Measure ; < ; RAG", "Appeals won ; Major ; Red", "^ ; Minor ; Green", "Lamps ; < ; Red"))
    assert fields(found, "title") == [("Appeals won Major",), ("Appeals won Minor",), ("Lamps",)]


def test_a_different_header_inside_a_table_starts_another():
    actions = ["Action ; Due ; Status ; Comment", "Dig ; May ; Green ; Done"]
    measures = ["**Indicator** ; **Target** ; **Actual** ; **Status**", "Calls ; 90% ; 85% ; Amber"]
    tables, _ = read_tables(rows(*actions, *measures))
    assert [fields(one, "title status actual") for one in tables] == [
        [("Dig", "green", None)],
        [("Calls", "amber", "85%")],
    ]


def test_a_forecast_is_not_a_result():
    assert fields(read_one(rows("Saving ; Target ; Forecast ; RAG", "Lamps ; 90 ; 70 ; Red")), "actual") == [(None,)]


def test_a_previous_status_shown_only_by_its_fill():
    found = read_one(rows("Project ; Previous ; Current", "Depot ; #G ; #A", "Pool ; #A ; #R"))
    assert fields(found, "status previous_status") == [("amber", "green"), ("red", "amber")]


@pytest.mark.parametrize(("header", "text"), [("RAG", "A/G"), ("On track?", "Partly")])
def test_between_two_ratings_is_amber(header, text):
    assert fields(read_one(rows(f"Action ; {header}", f"Lamps ; {text}")), "status") == [("amber",)]
