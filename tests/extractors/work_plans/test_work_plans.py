"""Work programmes and forward plans in the forms councils print them."""

import datetime

import pytest

from agendaparse import parse_text
from agendaparse.document import Item
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.work_plans.label import label_work_plans
from agendaparse.extractors.work_plans.records import build_work_plans
from agendaparse.models import WorkPlan
from agendaparse.models.section import SectionKind
from tests.extractors.rag_tables.builders import heading, paper, paragraph, table
from tests.support.limits import known_limit

JUNE, JULY = datetime.date(2025, 6, 12), datetime.date(2025, 7, 10)


def read_plans(*items: Item, kind: SectionKind = "work_plan") -> tuple[WorkPlan, ...]:
    return build_work_plans(label_work_plans([paper(*items, kind=kind)]), Context({}, {}))


def read_plan(*items: Item, kind: SectionKind = "work_plan") -> WorkPlan:
    (plan,) = read_plans(*items, kind=kind)
    return plan


def entries(plan: WorkPlan) -> list[tuple[datetime.date | None, tuple[str, ...]]]:
    return [(entry.date, entry.items) for entry in plan.entries]


def test_dates_over_columns() -> None:
    plan = read_plan(
        heading("People Work Plan 2025/26 (as at 28.05.2025)"),
        table(["12 June 2025", "10 July 2025", "18 September 2025"], ["Grants|• Leisure centre", "Annual report", ""]),
    )
    assert (plan.title, plan.as_at) == ("People Work Plan 2025/26", datetime.date(2025, 5, 28))
    assert entries(plan) == [
        (JUNE, ("Grants", "Leisure centre")),
        (JULY, ("Annual report",)),
        (datetime.date(2025, 9, 18), ()),
    ]
    assert plan.register == ()


def test_columns_whose_dates_are_not_fixed_keep_their_items() -> None:
    dates = ["To be confirmed", "12 June 2025", "Date TBC", "10 July 2025"]
    plan = read_plan(heading("Work plan"), table(dates, ["Fees", "Grants", "Budget", "Risk"]))
    assert entries(plan) == [(None, ("Fees",)), (JUNE, ("Grants",)), (None, ("Budget",)), (JULY, ("Risk",))]


def test_dates_over_columns_with_labelled_rows() -> None:
    plan = read_plan(
        heading("Work plan"),
        table(["", "12 June 2025", "10 July 2025"], ["Standing", "Minutes", "Actions"], ["Reports", "Budget", "Risk"]),
    )
    assert entries(plan) == [(JUNE, ("Minutes", "Budget")), (JULY, ("Actions", "Risk"))]


def test_seasons_are_not_dates() -> None:
    plan = read_plan(heading("Work Programme"), table(["Summer 2025", "Autumn 2025"], ["Parks", "Budget"]))
    assert [(entry.date, entry.date_raw, entry.items) for entry in plan.entries] == [
        (None, "Summer 2025", ("Parks",)),
        (None, "Autumn 2025", ("Budget",)),
    ]


def test_dates_in_the_first_column() -> None:
    plan = read_plan(
        heading("Work Programme"),
        table(["12 June 2025", "• Budget|• Waste"], ["10 July 2025", "• Annual report"], header=False),
    )
    assert entries(plan) == [(JUNE, ("Budget", "Waste")), (JULY, ("Annual report",))]


def test_dates_merged_over_rows_or_printed_once() -> None:
    headers = ["Meeting", "Topic", "Lead officer"]
    rows = ["12 June 2025", "Budget", "Ann Roe"], ["^", "Waste", "Bo Lee"], ["10 July 2025", "Report", "Cy Day"]
    once = ["12 June 2025", "Budget", "Ann Roe"], ["", "Waste", "Bo Lee"], ["10 July 2025", "Report", "Cy Day"]
    for body in (rows, once):
        plan = read_plan(heading("Work Programme"), table(headers, *body))
        assert entries(plan) == [(JUNE, ("Budget", "Waste")), (JULY, ("Report",))]
        assert [entry.lead_officer for entry in plan.register] == ["Ann Roe", "Bo Lee", "Cy Day"]


def test_dates_as_heading_rows() -> None:
    plan = read_plan(
        heading("Forward Plan"),
        table(["Report", "Author"], ["Thursday 12 June 2025"], ["Budget", "Ann"], ["10 July 2025"], ["Risk", "Bo"]),
    )
    assert entries(plan) == [(JUNE, ("Budget",)), (JULY, ("Risk",))]


def test_a_date_over_the_names_of_columns() -> None:
    rows = [["12 June 2025"], ["Report", "Author"], ["Budget", "Ann"], ["10 July 2025"], ["Risk", "Bo"]]
    assert entries(read_plan(heading("Forward Plan"), table(*rows))) == [(JUNE, ("Budget",)), (JULY, ("Risk",))]


def test_items_in_one_cell_are_paired_with_their_officers() -> None:
    columns = ["Meeting", "Item", "Officer"]
    rows = [["12 June 2025", "Budget|Waste", "Ann Ash|Bo Elm"], ["10 July 2025", "Parks", "Ann Ash"]]
    plan = read_plan(heading("Forward Plan"), table(columns, *rows))
    assert entries(plan) == [(JUNE, ("Budget", "Waste")), (JULY, ("Parks",))]
    assert [entry.lead_officer for entry in plan.register] == ["Ann Ash", "Bo Elm", "Ann Ash"]


def test_decision_taker_and_date_in_one_column() -> None:
    columns = ["Matter for decision", "Decision maker and date", "Officer to contact", "Key decision"]
    rows = [["Lorries", "Cabinet|12 June 2025", "Ann Ash", "Yes"], ["Budget", "Council|10 July 2025", "Bo Elm", "Yes"]]
    plan = read_plan(heading("Forward Plan"), table(columns, ["June 2025"], *rows))
    assert entries(plan) == [(JUNE, ("Lorries",)), (JULY, ("Budget",))]
    assert [entry.decision_taker for entry in plan.register] == ["Cabinet", "Council"]


def test_a_date_above_the_table_of_its_items() -> None:
    columns = ["Title", "Decision maker", "Lead officer"]
    plan = read_plan(
        heading("Forward Plan"),
        *(heading("12 June 2025"), table(columns, ["Budget", "Cabinet", "Ann Ash"])),
        *(heading("10 July 2025"), table(columns, ["Parks", "Cabinet", "Bo Elm"])),
    )
    assert entries(plan) == [(JUNE, ("Budget",)), (JULY, ("Parks",))]


def test_dates_as_headings() -> None:
    plan = read_plan(
        heading("Work Programme 2025"),
        heading("12 June 2025"),
        paragraph("• Budget"),
        paragraph("• Waste"),
        heading("10 July 2025"),
        paragraph("• Annual report"),
    )
    assert entries(plan) == [(JUNE, ("Budget", "Waste")), (JULY, ("Annual report",))]


def test_register() -> None:
    plan = read_plan(
        heading("Anytown Borough Council - Forward Plan of Key Decisions"),
        paragraph("This update published 20 May 2025"),
        table(
            ["Lead Officer", "Title and summary of Decision", "Meeting date", "Decision taker", "Report Type"],
            ["Ann Roe", "**Bus stops**|To approve the scheme.|Non Key|Open", "12 June 2025", "Cabinet", "Decision"],
            ["Bo Lee", "**Land at Mill Lane**|To sell it.|Part exempt 3", "12 June 2025", "Cabinet", "Decision"],
            ["Cy Day", "**Car parks**|To note.|Key|Exempt 3", "10 July 2025", "Leader", "Information"],
        ),
        table([""], ["Lead Officer", "Title and summary of Decision", "Meeting date", "Decision taker", "Report Type"]),
    )
    assert plan.title == "Forward Plan of Key Decisions"
    assert plan.as_at == datetime.date(2025, 5, 20)
    assert entries(plan) == [(JUNE, ("Bus stops", "Land at Mill Lane")), (JULY, ("Car parks",))]
    first, second, third = plan.register
    assert (first.title, first.summary, first.key_decision, first.exempt) == (
        "Bus stops",
        "To approve the scheme.",
        False,
        False,
    )
    assert (first.lead_officer, first.decision_taker, first.kind, first.date_raw) == (
        "Ann Roe",
        "Cabinet",
        "Decision",
        "12 June 2025",
    )
    assert (second.key_decision, second.exempt) == (None, True)
    assert (third.key_decision, third.exempt) == (True, True)
    assert first.cells["Title and summary of Decision"] == "Bus stops To approve the scheme. Non Key Open"


def test_register_with_key_and_exempt_columns() -> None:
    plan = read_plan(
        heading("Forward Plan"),
        table(
            ["Decision", "Date of decision", "Decision maker", "Key", "Open or exempt"],
            ["Pay policy", "Not before 1 July 2025", "Council", "No", "Open"],
            ["Sale of depot", "10 July 2025", "Cabinet", "Yes", "Exempt"],
        ),
    )
    assert [(e.title, e.date, e.date_raw, e.key_decision, e.exempt) for e in plan.register] == [
        ("Pay policy", None, "Not before 1 July 2025", False, False),
        ("Sale of depot", JULY, "10 July 2025", True, True),
    ]
    assert [entry.date_raw for entry in plan.entries] == ["Not before 1 July 2025", "10 July 2025"]


def test_forms() -> None:
    def form(title: str, date_text: str) -> Item:
        return table(
            ["Decision title:", title],
            ["Decision maker:", "Cabinet"],
            ["Date of decision:", date_text],
            ["Key decision?", "Yes"],
            ["Contact officer:", "Ann Roe"],
            header=False,
        )

    plan = read_plan(heading("Forward Plan"), form("Local Plan", "12 June 2025"), form("Sale of depot", "10 July 2025"))
    assert entries(plan) == [(JUNE, ("Local Plan",)), (JULY, ("Sale of depot",))]
    assert plan.register[0].decision_taker == "Cabinet"
    assert plan.register[0].key_decision is True


def test_in_a_report_only_under_its_heading() -> None:
    programme = table(["Date", "Item"], ["12 June 2025", "Budget"], ["10 July 2025", "Risk"])
    assert read_plans(heading("Events"), programme, kind="report") == ()
    assert len(read_plans(heading("Work Programme"), programme, kind="report")) == 1
    assert read_plans(heading("Work Programme"), paragraph("x"), heading("Events"), programme, kind="report") == ()
    assert read_plans(heading("Work Programme"), programme, kind="minutes") == ()


def test_tables_that_are_not_plans() -> None:
    assert (
        read_plans(heading("Programme of meetings"), table(["Committee", "June", "July"], ["Cabinet", "12", "10"]))
        == ()
    )
    assert read_plans(heading("Work Programme"), table(["Cost", "£"], ["Bench", "100"])) == ()
    assert (
        read_plans(
            paragraph("The forward plan is attached."),
            table(["Item", "Date"], ["Bench", "12 June 2025"]),
            kind="report",
        )
        == ()
    )


MATRIX = [["Report", "Lead officer", "12 June 2025", "10 July 2025"], ["Accounts", "Finance", "✓", ""]]


def test_ticks_under_dates() -> None:
    plan = read_plan(heading("Audit Work Programme"), table(*MATRIX, ["Risk register", "Policy", "●", "X"]))
    assert entries(plan) == [(JUNE, ("Accounts", "Risk register")), (JULY, ("Risk register",))]
    assert plan.register == ()


def test_shaded_squares_and_months() -> None:
    plan = read_plan(
        heading("Annual work programme"),
        table(["Topic", "Jun", "July", "Sept 25"], ["Parks", "#B", "", "#B"], ["Budget", "", "#B", ""]),
    )
    assert [(entry.date, entry.date_raw, entry.items) for entry in plan.entries] == [
        (None, "Jun", ("Parks",)),
        (None, "July", ("Budget",)),
        (None, "Sept 25", ("Parks",)),
    ]


def test_a_column_shaded_from_top_to_bottom_marks_nothing() -> None:
    plan = read_plan(
        heading("Annual work programme"),
        table(["Topic", "Jun", "July"], ["Parks", "#B", "x"], ["Budget", "#B", "x"], ["Roads", "#B", ""]),
    )
    assert [(entry.date_raw, entry.items) for entry in plan.entries if entry.items] == [("July", ("Parks", "Budget"))]


def test_words_under_dates_are_not_ticks() -> None:
    assert read_plans(heading("Work plan"), table(*MATRIX, ["Chair", "", "Minutes", ""])) == ()


def card(title: str, *extra_rows: list[str]) -> Item:
    return table(
        [title],
        ["Decision maker:", "Cabinet"],
        ["Date of decision:", "12 June 2025"],
        ["Reason it is a key decision:", "Spending over £500,000"],
        ["Summary:", "To buy six lorries."],
        *extra_rows,
        header=False,
    )


def test_cards_with_the_title_across() -> None:
    plan = read_plan(heading("Forward Plan"), card("New lorries"), card("Old library", ["Key decision:", "Yes"]))
    assert [(entry.title, entry.date, entry.key_decision) for entry in plan.register] == [
        ("New lorries", JUNE, None),
        ("Old library", JUNE, True),
    ]
    first = plan.register[0]
    assert (first.decision_taker, first.summary) == ("Cabinet", "To buy six lorries.")
    assert first.cells["Reason it is a key decision"] == "Spending over £500,000"


def test_cards_under_their_titles() -> None:
    rows = [["Decision maker", "Cabinet"], ["Date", "12 June 2025"], ["Lead officer", "Head of Waste"]]
    plan = read_plan(
        heading("Forward Plan"),
        heading("New lorries"),
        table(*rows, header=False),
        heading("Old library"),
        table(*rows, header=False),
    )
    assert [entry.title for entry in plan.register] == ["New lorries", "Old library"]
    assert entries(plan) == [(JUNE, ("New lorries", "Old library"))]


def test_a_form_without_a_title_is_not_an_entry() -> None:
    rows = [["Decision maker", "Cabinet"], ["Date", "12 June 2025"], ["Lead officer", "Head of Waste"]]
    assert read_plans(heading("Forward Plan"), table(*rows, header=False)) == ()


LINES = [
    "Decision maker: Cabinet",
    "Date of decision: 12 June 2025",
    "Key decision: Yes",
    "Summary: To buy six lorries",
]


def test_one_labelled_decision_is_not_a_plan() -> None:
    assert read_plans(heading("Notice of Key Decisions"), heading("New lorries"), *map(paragraph, LINES)) == ()


def test_labelled_lines_of_a_report_are_not_a_plan() -> None:
    items = [heading("Purpose"), *map(paragraph, LINES), heading("Reasons"), *map(paragraph, LINES)]
    assert read_plans(heading("A new depot"), *items, kind="report") == ()


def test_lists_of_items_beside_dates() -> None:
    plan = read_plan(
        heading("Work Programme"),
        table(
            ["Committee date", "Agenda items"], ["12 June 2025", "• Dentists|• Hospitals"], ["10 July 2025", "• Care"]
        ),
    )
    assert entries(plan) == [(JUNE, ("Dentists", "Hospitals")), (JULY, ("Care",))]
    assert plan.register == ()


def test_a_decision_column_beside_a_subject_column_is_the_summary() -> None:
    plan = read_plan(
        heading("Forward Plan"),
        table(
            ["Subject of the decision", "Decision to be taken", "Decision maker", "Date of decision"],
            ["Leisure centres", "To award a contract.", "Cabinet", "12 June 2025"],
        ),
    )
    assert [(entry.title, entry.summary) for entry in plan.register] == [("Leisure centres", "To award a contract.")]


def test_a_list_of_items_beside_a_date_and_a_deadline() -> None:
    rows = [
        ["12 June 2025", "• Ambulances|• Dentists", "28 May"],
        ["10 July 2025", "• Winter plan|• Budget", "25 June"],
    ]
    plan = read_plan(heading("Work Programme"), table(["Meeting date", "Agenda items", "Report deadline"], *rows))
    assert entries(plan) == [(JUNE, ("Ambulances", "Dentists")), (JULY, ("Winter plan", "Budget"))]


def test_empty_bullets_are_not_items() -> None:
    bullet, item = paragraph("\uf0b7"), paragraph("Damp in homes")
    plan = read_plan(heading("Work Programme"), heading("12 June 2025"), bullet, item, heading("10 July 2025"), item)
    assert entries(plan) == [(JUNE, ("Damp in homes",)), (JULY, ("Damp in homes",))]


def test_a_meeting_without_items_keeps_its_date() -> None:
    plan = read_plan(
        heading("Work Programme"), table(["Date", "Item"], ["12 June 2025", "Budget"], ["10 July 2025", ""])
    )
    assert entries(plan) == [(JUNE, ("Budget",)), (JULY, ())]


def test_a_column_of_names_is_not_a_column_of_items() -> None:
    rows = [["12 June 2025", "Dentists in town", "Ann Ash"], ["10 July 2025", "Ambulance times", "Bo Elm"]]
    plan = read_plan(heading("Work Programme"), table(*rows, header=False))
    assert entries(plan) == [(JUNE, ("Dentists in town",)), (JULY, ("Ambulance times",))]


def test_items_under_an_unemphasised_date() -> None:
    blocks = [paragraph("12 June 2025"), paragraph("• Budget"), paragraph("10 July 2025"), paragraph("• Parks")]
    assert entries(read_plan(heading("Work Programme"), *blocks)) == [(JUNE, ("Budget",)), (JULY, ("Parks",))]


def test_a_column_of_items_lists_them_line_by_line() -> None:
    headers = ["Meeting date", "Agenda items", "Notes"]
    plan = read_plan(heading("Work Programme"), table(headers, ["12 June 2025", "Budget|Parks", "Early start"]))
    assert entries(plan) == [(JUNE, ("Budget", "Parks"))]


def test_decision_taker_printed_before_the_date() -> None:
    headers = ["Decision", "Decision due", "Contact"]
    plan = read_plan(
        heading("Schedule of Key Decisions"), table(headers, ["Buy lorries", "Cabinet 12 June 2025", "Ann Ash"])
    )
    assert [(entry.decision_taker, entry.date_raw) for entry in plan.register] == [("Cabinet", "12 June 2025")]


def test_an_item_without_a_meeting_is_only_in_the_register() -> None:
    dates = {"Rents": "12 June 2031", "Damp": "Autumn (tbc)", "Garages": "To be scheduled"}
    rows = ([title, date, "Ann Ash"] for title, date in dates.items())
    plan = read_plan(heading("Work Programme"), table(["Item", "Meeting date", "Lead officer"], *rows))
    assert [entry.title for entry in plan.register] == list(dates)
    assert [entry.items for entry in plan.entries] == [("Rents",), ("Damp",)]


def test_decisions_already_taken_are_not_a_plan() -> None:
    headers = ["Title", "Decision maker", "Date of decision", "Key decision"]
    register = table(headers, ["Lease of a kiosk", "Estates Surveyor", "12 June 2025", "No"])
    assert read_plans(heading("Decisions to come"), register, kind="report") != ()
    assert read_plans(heading("Delegated decisions"), register, kind="report") == ()


def test_ticks_under_quarters() -> None:
    plan = read_plan(
        heading("Audit Plan"), table(["Report", "Q1 (June)", "Q2 (Sept)"], ["Accounts", "✓", ""], ["Risk", "✓", "✓"])
    )
    assert [(entry.date_raw, entry.items) for entry in plan.entries] == [
        ("Q1 (June)", ("Accounts", "Risk")),
        ("Q2 (Sept)", ("Risk",)),
    ]


def test_labelled_lines_under_their_titles() -> None:
    plan = read_plan(
        heading("Forward Plan"), *(b for t in ("Lorries", "Parks") for b in (heading(t), *map(paragraph, LINES)))
    )
    assert entries(plan) == [(JUNE, ("Lorries", "Parks"))]
    assert [(entry.decision_taker, entry.key_decision) for entry in plan.register] == [("Cabinet", True)] * 2


def test_the_decision_field_of_a_titled_card_is_the_summary() -> None:
    rows = [
        ["New lorries"],
        ["What is the decision?", "To buy six."],
        ["Decision maker", "Cabinet"],
        ["When?", "12 June 2025"],
    ]
    (entry,) = read_plan(heading("Forward Plan"), table(*rows, header=False)).register
    assert (entry.title, entry.summary, entry.date) == ("New lorries", "To buy six.", JUNE)


@pytest.mark.parametrize(
    "title",
    [
        "Work Programme",
        known_limit("The Year Ahead", reason="A RAG table of actions is a work plan only if its title says so."),
    ],
)
def test_a_rated_table_of_actions_is_a_work_plan(title):
    rows = "|Action|Due|RAG|\n|-|-|-|\n|Mend the pier|4 June 2031|Red|\n|Dredge the basin|9 July 2031|Green|"
    assert parse_text(f"# {title}\n\n{rows}").work_plans
