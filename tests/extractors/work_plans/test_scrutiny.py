"""Scrutiny work programmes: dates without a year, and the tables around them that are not plans."""

import datetime

import pytest

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.work_plans.label import label_work_plans
from agendaparse.extractors.work_plans.records import build_work_plans
from agendaparse.grammar.tables.plan_dates import infer_dates
from tests.extractors.rag_tables.builders import codes, heading, paper, paragraph, table

TITLE = "Housing Scrutiny Work Programme 2031/32"
EXPECTED = [("2031-07-15", ("Damp", "Rents")), ("2032-02-03", ("Repairs",))]


def rows(*lines, **options):
    return table(*(line.split(" ; ") for line in lines), **options)


def entries(*items, kind="work_plan", title=None):
    plans = build_work_plans(label_work_plans([paper(*items, kind=kind, title=title)]), Context())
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
    "a second part with the header repeated": [
        rows("Date ; Item ; Purpose", "15 July ; Damp ; To review"),
        rows("Date ; Item ; Purpose", " ; Rents ; To note", "3 February ; Repairs ; To hear"),
    ],
    "a list for each meeting": [
        *(heading("15 July"), paragraph("• Damp"), paragraph("Tenants will attend."), paragraph("• Rents")),
        *(heading("3 February"), paragraph("• Repairs"), heading("Items to be scheduled"), paragraph("• Garages")),
    ],
    "a blank header and a note among the dates": [
        rows("Housing Scrutiny ; < ; <", " ; Date ; ", "1 ; Tuesday 15 July ; • Damp", " ;  ; • Rents",
             " ; To be arranged ; ", "2 ; Tuesday 3 February ; • Repairs")
    ],
    "no header, with officers": [
        rows("15 July ; Damp ; Ann Roe", " ; Rents ; Bo Lee", "3 February ; Repairs ; Bo Lee", header=False)
    ],
    "unknown headers": [
        rows("Scrutiny activity ; Objective ; Timing", "Damp ; To review ; 15 July", "Rents ; To note ; 15 July",
             "Repairs ; To hear ; 3 February")
    ],
    "a column for each kind of business": [
        rows("Date ; Pre-decision scrutiny ; Monitoring", "15 July ; Damp ; Rents", "3 February ; None ; Repairs")
    ],
    "items between semicolons": [rows("Date ; Business", "15 July ; Damp; Rents", "3 February ; Repairs")],
    "a time and a venue under the date": [
        rows("Date ; Topic", "15 July ; Damp", "7.00 pm, Town Hall ; Rents", "3 February ; Repairs")
    ],
    "dates of entry and of the last report": [
        rows("Date of entry ; Topic ; Last considered ; Next due", "2 May ; Damp ; 3 June ; 15 July",
             "2 May ; Rents ; 4 June ; 15 July", "9 May ; Repairs ;  ; 3 February")
    ],
    "a column of dates for each body": [
        rows("Topic ; Officer ; Date of Council ; Date of Scrutiny", "Damp ; Ann ; 30 July ; 15 July",
             "Rents ; Bo ;  ; 15 July", "Repairs ; Bo ;  ; 3 February")
    ],
    "one header over numbers and titles": [
        rows("Meeting ; Item ; < ; Expected outcomes", "15 July ; 1 ; Damp ; Drier homes", "^ ; 2 ; Rents ; Fair rents",
             "3 February ; 1 ; Repairs ; Less waiting")
    ],
    "deadlines, times and venues under the dates": [
        rows(" ; 15 July ; 3 February", " ; 7.00 pm ; 6.30pm", "Report deadline ; 1 July ; 20 January",
             "Items ; Damp|Rents ; Repairs", "Venue ; Town Hall ; Library")
    ],
    "ditto marks": [rows("Date ; Topic", "15 July ; Damp", '" ; Rents', "3 February ; Repairs")],
    "a grid of notes": [
        rows("Item ; 15 July ; 3 February", "Damp ; Report ; ", "Rents ; Update ; ", "Repairs ;  ; Briefing")
    ],
    "a revised date": [
        rows("Topic ; Original date ; Revised date", "Damp ; 3 June ; 15 July", "Rents ; 15 July ; ",
             "Repairs ; 3 February ; ")
    ],
    "a line for each meeting": [paragraph("15 July: Damp; Rents"), paragraph("3 February – Repairs")],
    "a date after each item": [*map(paragraph, ["• Damp (15 July)", "• Rents (15 July)", "• Repairs (3 February)"])],
    "plain lines": [*map(paragraph, ["15 July", "Damp", "Rents", "3 February", "Repairs"])],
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
    ("texts", "title", "paper_date", "expected"),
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
        (
            ["Tuesday 15 July", "Monday 14 October", "Tuesday 2 December", "Tuesday 3 February"],  # one is mistyped
            "Plan 2031/32",
            None,
            ["2031-07-15", "2031-10-14", "2031-12-02", "2032-02-03"],
        ),
        (["Not before 15 July"], "Plan 2031/32", None, []),
    ],
)
def test_years(texts, title, paper_date, expected):
    assert [str(date) for date in infer_dates(texts, [title], paper_date).values()] == expected


def test_an_inferred_year_is_reported():
    ctx = Context()
    front = paper(paragraph("Tuesday 15 July 2031"), kind="front_sheet")
    plan = paper(heading("Work programme"), *LAYOUTS["a row for each meeting"], kind="work_plan")
    (found,) = build_work_plans(label_work_plans([front, plan]), ctx)
    assert [(str(entry.date), entry.date_raw) for entry in found.entries][1] == ("2032-02-03", "3 February")
    assert codes(ctx) == ["plan-year-inferred"]


def test_a_plan_may_be_titled_only_by_its_committee_and_year():
    title = heading("Housing Scrutiny Commission 2031/32")
    plan = rows("Date ; Items", "15 July ; Damp|Rents", "3 February ; Repairs|Voids")
    assert [date for date, _ in entries(title, plan, kind="other")] == ["2031-07-15", "2032-02-03"]
    assert entries(title, rows("Date ; Venue", "15 July ; Town Hall", "3 February ; Library"), kind="other") == []


@pytest.mark.parametrize("text", ["TBC", "No items", "Meeting cancelled", "Nothing planned yet", "(None at present)"])
def test_a_placeholder_is_not_an_item(text):
    layouts = [
        [rows("Date ; Items", "15 July ; No Mow May", f"3 February ; {text}")],
        [rows("15 July ; 3 February", f"No Mow May ; {text}")],
        [heading("15 July"), paragraph("No Mow May"), heading("3 February"), paragraph(text)],
        [paragraph("15 July: No Mow May"), paragraph(f"3 February: {text.strip('()')}")],
    ]
    for layout in layouts:
        assert entries(heading(TITLE), *layout) == [("2031-07-15", ("No Mow May",)), ("2032-02-03", ())]


def test_items_without_a_meeting_are_in_the_register_only():
    plan = rows("Item ; Date ; Lead", "Damp ; 15 July ; Ann Roe", "Garages ;  ; Bo Lee")
    (found,) = build_work_plans(label_work_plans([paper(heading(TITLE), plan, kind="work_plan")]), Context())
    assert [entry.items for entry in found.entries] == [("Damp",)]
    assert [entry.title for entry in found.register] == ["Damp", "Garages"]


def test_an_item_may_be_planned_for_several_meetings():
    plan = rows("Topic ; Lead ; Meeting dates", "Damp ; Ann Roe ; 15 July|3 February")
    assert entries(heading(TITLE), plan) == [("2031-07-15", ("Damp",)), ("2032-02-03", ("Damp",))]


def test_a_month_may_head_a_list():
    items = [heading("July"), paragraph("• Damp"), heading("February"), paragraph("• Repairs")]
    assert entries(heading(TITLE), *items) == [("None", ("Damp",)), ("None", ("Repairs",))]


def test_the_next_numbered_section_ends_the_list_of_a_numbered_meeting():
    meeting, groups = heading("Meeting on 15 July"), heading("Task groups")
    meeting.label, groups.label = "1.", "2."
    items = [meeting, paragraph("• Damp"), groups, paragraph("• Garages")]
    assert entries(heading(TITLE), *items) == [("2031-07-15", ("Damp",))]


def test_lettered_points_belong_to_the_item_above_them():
    plan = rows("Date ; Items", "15 July ; Damp:|surveys|repairs|Rents|Voids")
    for block, label in zip(plan.rows[1][1].blocks[1:], ("(a)", "(b)"), strict=False):
        block.label, block.kind = label, "list_item"
    assert entries(heading(TITLE), plan) == [("2031-07-15", ("Damp", "Rents", "Voids"))]


def test_the_title_at_the_top_of_an_appendix_needs_no_emphasis():
    items = [paragraph("Appendix 1"), paragraph(TITLE), *LAYOUTS["a table for each meeting"]]
    assert entries(*items, kind="appendix") == EXPECTED


def test_an_item_typed_as_two_paragraphs_is_one():
    plan = rows("Meeting ; Agenda items", "15 July ; Damp|Rents for|new tenants", "3 February ; Repairs")
    assert entries(heading(TITLE), plan)[0] == ("2031-07-15", ("Damp", "Rents for new tenants"))
