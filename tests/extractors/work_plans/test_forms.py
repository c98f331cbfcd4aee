"""Forward plans with a form for each decision, whose labels are in cells or in the text."""

import pytest

import agendaparse
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.work_plans.label import label_work_plans
from agendaparse.extractors.work_plans.records import build_work_plans
from tests.extractors.rag_tables.builders import heading, paper, paragraph, table
from tests.readers.pdf.build import pdf_of, text

TITLE = "Forward Plan 1 June 2031 - 30 September 2031"
DECISIONS = [("Depot lease", "15 July 2031"), ("Bus shelters", "16 Sep 2031")]
EXPECTED = [("Depot lease", "2031-07-15", "Cabinet"), ("Bus shelters", "2031-09-16", "Cabinet")]


def plans(*items):
    return build_work_plans(label_work_plans([paper(heading(TITLE), *items, kind="work_plan")]), Context())


def fields(date):
    return f"Decision maker: Cabinet|Decision due: {date}|Notice first published: 02/05/2031|Lead officer: Ann Roe"


def paragraphs(text):
    return map(paragraph, text.split("|"))


FORMS = {
    "lines in the cell of a flagged title": lambda title, date: [
        table(["No.", "Item"], ["1.", f"{title} New!|{fields(date)}"])
    ],
    "lines in the cell beside the title": lambda title, date: [
        table([f"**{title}**", fields(date)], ["To agree the terms.", "Open"], header=False)
    ],
    "lines under a plain title": lambda title, date: paragraphs(f"{title}|To agree the terms.|{fields(date)}"),
    "a labelled title": lambda title, date: paragraphs(f"Subject: {title}|{fields(date)}|Tel 01632 960111"),
    "a decision field under the title": lambda title, date: [
        heading(title),
        *paragraphs(f"Decision: To agree the terms|{fields(date)}"),
    ],
    "labels and values as separate paragraphs": lambda title, date: paragraphs(
        f"Matter for decision|{title}|Decision maker|Cabinet|Date of decision|{date}|Documents|Report"
    ),
    "labels above their values": lambda title, date: [
        table(
            [title],
            ["**Decision maker**", "**Decision date**", "**Lead officer**", "**Wards**", "**Key decision**"],
            ["Cabinet", date, "Ann Roe", "", "Yes"],
            header=False,
        )
    ],
}


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
def test_each_form_is_one_decision(form):
    (plan,) = plans(*(item for decision in DECISIONS for item in form(*decision)))
    assert [(entry.title, str(entry.date), entry.decision_taker) for entry in plan.register] == EXPECTED
    assert plan.as_at is None


def test_text_between_a_title_and_its_fields_is_the_summary():
    form = FORMS["lines under a plain title"]
    (plan,) = plans(*(item for decision in DECISIONS for item in form(*decision)))
    assert [entry.summary for entry in plan.register] == ["To agree the terms."] * 2


def test_the_period_in_the_title_of_a_plan_is_not_a_meeting():
    assert plans(paragraph("There are no key decisions in this period")) == ()


def test_labelled_lines_in_a_register_do_not_replace_its_columns():
    rows = [[f"**{title}**|Lead officer: Ann Roe|Wards: All", "Cabinet", date] for title, date in DECISIONS]
    (plan,) = plans(table(["Subject", "Decision maker", "Date"], *rows))
    assert [(entry.title, str(entry.date), entry.decision_taker) for entry in plan.register] == EXPECTED


def test_a_sentence_across_a_register_is_the_summary_of_the_item_above():
    register = table(
        ["Subject", "Decision maker", "Date"],
        ["Depot lease", "Cabinet", "15 July 2031"],
        ["To agree the terms.", "<", "<"],
    )
    assert plans(register)[0].register[0].summary == "To agree the terms."


def test_references_are_not_titles():
    rows = [[f"FP/{n}", title, "Cabinet", date] for n, (title, date) in enumerate(DECISIONS, 12)]
    (plan,) = plans(table(["Ref", "Details of the decision", "Decision maker", "Date"], *rows))
    assert [(entry.title, str(entry.date), entry.decision_taker) for entry in plan.register] == EXPECTED


def test_labelled_entries_keep_their_dates_and_restrictions():
    entries = {
        "Pier Lease": ("Decision due: 3 May 2031", "Open -"),
        "Depot Sale": ("Decision: 4 June 2031", "Fully exempt - it concerns the business affairs of a person"),
        "Bus Lanes": ("Lead officer: Ann Ash", "Part exempt -"),
    }
    content = text("Forward Plan", 100, 740, "/B 16 Tf")
    for y, (title, (date, access)) in zip((700, 600, 500), entries.items(), strict=True):
        lines = [date, "Decision maker: Cabinet Member for Harbours, Parks and Open Spaces", f"Restriction: {access}"]
        lines.append("Decision status: Awaited")
        content += text(title, 100, y, "/B 10 Tf") + "".join(text(s, 100, y - 12 * n) for n, s in enumerate(lines, 1))
    (plan,) = agendaparse.parse(pdf_of(content)).work_plans
    found = [(entry.title, entry.date and entry.date.month, entry.exempt) for entry in plan.register]
    assert found == [("Pier Lease", 5, False), ("Depot Sale", 6, True), ("Bus Lanes", None, True)]


def test_a_note_above_a_list_is_not_an_item():
    lines = [
        "# Work Programme",
        "## May 2031",
        "The start will be early",
        "- Pier Lease",
        "## June 2031",
        "- Bus Lanes",
    ]
    (plan,) = agendaparse.parse("\n\n".join(lines).encode()).work_plans
    assert [entry.items for entry in plan.entries] == [("Pier Lease",), ("Bus Lanes",)]
