"""Scrutiny work programmes: dates without a year, and the tables around them that are not plans."""

from __future__ import annotations

import datetime

import pytest

from agendaparse.extractors.context import Context
from agendaparse.extractors.workplans import extract_work_plans
from agendaparse.grammar.tables.plan_dates import infer_dates
from tests.extractors.rag.making import codes, heading, paper, paragraph, table

TITLE = "Housing Scrutiny Work Programme 2031/32"
EXPECTED = [("2031-07-15", ("Damp", "Rents")), ("2032-02-03", ("Repairs",))]


def rows(*lines, **options):
    return table(*(line.split(" ; ") for line in lines), **options)


def entries(*items, kind="work_plan", title=None):
    plans = extract_work_plans([paper(*items, kind=kind, title=title)], Context())
    return [(str(entry.date), entry.items) for plan in plans for entry in plan.entries]


LAYOUTS = {
    "a row for each meeting": [rows("Meeting ; Agenda items", "15 July ; Damp|Rents", "3 February ; Repairs")],
    "numbered meetings": [
        rows("Meeting ; Date ; Item", "1 ; Tue 15 July ; Damp", " ;  ; Rents", "2 ; Tue 3 Feb ; Repairs")
    ],
    "a deadline under the date": [
        rows(
            "Dates ; Proposed item ; Directorate and officer contact",
            "15th July|Papers deadline: 2 July ; Damp ; Ann Roe",
            "^ ; Rents ; Bo Lee",
            "3rd February|Papers deadline: 20 January ; Repairs ; Bo Lee",
        )
    ],
    "numbered items": [
        rows("Date ; Item ; Subject", "15 July ; 1 ; Damp", "^ ; 2 ; Rents", "3 February ; 1 ; Repairs")
    ],
    "a column for each meeting": [rows("15 July ; 3 February", "Damp ; Repairs", "Rents ; ")],
    "a grid of fills": [
        rows("Work item ; Type ; 15-Jul ; 03-Feb", "Damp ; Review ; #G ; ", "Rents ; Update ; #G ; ",
             "Repairs ; Update ;  ; #G")
    ],
    "a heading row for each meeting": [
        rows("Item ; Lead", "Meeting 1: 15 July, 7pm", "Damp ; Ann", "Pre-decision", "Rents ; Bo",
             "3 February", "Repairs ; Bo")
    ],
    "the date in each header": [
        rows("15 July ; Purpose ; Lead officer", "Damp ; To review ; Ann", "Rents ; To note ; Bo"),
        rows("3 February ; Purpose ; Lead officer", "Repairs ; To note ; Bo"),
    ],
    "a table for each meeting": [
        paragraph("Tuesday 15 July", bold=True),
        rows("Agenda item ; Cabinet member ; External guests", "Damp ; Cllr Roe ; ", "Rents ; Cllr Lee ; "),
        paragraph("Tuesday 3 February", bold=True),
        rows("Agenda item ; Cabinet member ; External guests", "Repairs ; Cllr Roe ; "),
    ],
    "a second part without a header": [
        rows("Date ; Item ; Purpose", "15 July ; Damp ; To review the new policy"),
        rows(" ; Rents ; To note the rise", "3 February ; Repairs ; To hear from tenants", header=False),
    ],
    "a list for each meeting": [
        *(heading("15 July"), paragraph("• Damp"), paragraph("Tenants will attend."), paragraph("• Rents")),
        *(heading("3 February"), paragraph("• Repairs"), heading("Items to be scheduled"), paragraph("• Garages")),
    ],
    "bold titles with descriptions": [
        rows("Date ; Items", "15 July ; **Damp**|To review it.|**Rents**|To note them.", "3 February ; **Repairs**")
    ],
}  # fmt: skip


@pytest.mark.parametrize("items", LAYOUTS.values(), ids=LAYOUTS)
def test_layouts(items):
    assert entries(heading(TITLE), *items) == EXPECTED


@pytest.mark.parametrize("layout", ["a row for each meeting", "a list for each meeting"])
def test_in_the_body_of_the_covering_report(layout):
    assert entries(heading("Key issues"), *LAYOUTS[layout], kind="report", title=TITLE) == EXPECTED


NOT_PLANS = {
    "audit trail": rows("Lead officer ; Ann Roe", "Report title ; Rents", "Version ; Final", "Date ; 2 July 2031"),
    "title block": rows(f"Report title ; {TITLE}", "Date ; 15 July 2031", "Committee ; Housing", header=False),
    "appendices": rows("No. ; Title", "Appendix A ; Terms of reference"),
    "background papers": rows("Background papers ; Title ; Contact", "Minutes ; Last year ; Ann Roe"),
    "attendance": rows("Name ; 15 July ; 3 February", "Cllr Ann Roe ; ✓ ; ✓", "Cllr Bo Lee ; ✓ ; "),
    "distribution list": rows("Name ; Title ; No of copies", "Ann Roe ; Librarian ; 1"),
}


@pytest.mark.parametrize("other", NOT_PLANS.values(), ids=NOT_PLANS)
def test_other_tables_add_no_rows(other):
    assert entries(heading(TITLE), *LAYOUTS["a row for each meeting"], other) == EXPECTED


@pytest.mark.parametrize(
    ("texts", "title", "written", "expected"),
    [
        (["20 May", "4 Dec", "12 May"], "Plan 2031-32", None, ["2031-05-20", "2031-12-04", "2032-05-12"]),
        (["10 April", "4 June"], "Plan 2031/32", None, ["2031-04-10", "2031-06-04"]),
        (["4 February", "10 April"], "Plan 2031/32", None, ["2032-02-04", "2032-04-10"]),
        (["4 March", "2 December"], "Plan 2031", None, ["2031-03-04", "2031-12-02"]),
        (["4 November 2031", "6 January"], "Plan", None, ["2032-01-06"]),
        (["15 July", "6 January"], "Plan", datetime.date(2032, 1, 6), ["2031-07-15", "2032-01-06"]),
        (["15 July", "6 January"], "Plan", datetime.date(2032, 4, 20), ["2032-07-15", "2033-01-06"]),
        (["15/07"], "Plan 2031/32", None, ["2031-07-15"]),
        (["15 July"], "Plan", None, []),
        (["Monday 15 July"], "Plan 2031/32", None, []),  # a Tuesday in 2031
        (["Not before 15 July"], "Plan 2031/32", None, []),
    ],
)
def test_years(texts, title, written, expected):
    assert [str(date) for date in infer_dates(texts, [title], written).values()] == expected


def test_an_inferred_year_is_reported():
    ctx = Context()
    front = paper(paragraph("Tuesday 15 July 2031"), kind="front_sheet")
    plan = paper(heading("Work programme"), *LAYOUTS["a row for each meeting"], kind="work_plan")
    (found,) = extract_work_plans([front, plan], ctx)
    assert [(str(entry.date), entry.date_raw) for entry in found.entries][1] == ("2032-02-03", "3 February")
    assert codes(ctx) == ["plan-year-inferred"]
