"""Plans that are typed, or drawn without rules. Each item stays under the date of its own meeting."""

import io

import pytest
from reportlab.pdfgen.canvas import Canvas

from agendaparse import parse, parse_text
from tests.support.limits import known_limit

TITLE = "Harbour Committee Work Plan 2031/32"
JUNE = "4 June 2031"
AUTUMN = "Autumn 2031"
PLAN = {JUNE: ["Fees", "Dredging"], AUTUMN: ["Pier lease"]}
SPACED = f"{JUNE}   {AUTUMN}\nFees          Pier lease\nDredging"
BARRED = f"{JUNE} | {AUTUMN}\nFees | Pier lease\nDredging |"


def planned(pack):
    return {entry.date_raw: list(entry.items) for plan in pack.work_plans for entry in plan.entries}


def drawn(*columns, title=TITLE, leading=12):
    """Parse a page with a text in each column, 150 points apart."""
    file = io.BytesIO()
    canvas = Canvas(file)
    canvas.setFont("Helvetica", 10)
    canvas.drawString(50, 740, title)
    for column, text in enumerate(columns):
        for row, line in enumerate(text.split("\n")):
            canvas.drawString(50 + 150 * column, 700 - leading * row, line)
    canvas.save()
    return parse(file.getvalue())


@pytest.mark.parametrize("mark", ["", "# "], ids=["text", "Markdown"])
@pytest.mark.parametrize(
    "table",
    [
        SPACED,
        BARRED,
        BARRED.replace("\n", "\n\n"),
        f"{BARRED}\nHarbour Dues\nThe dues rise in May.",
        f"{BARRED}\nPage 7",
        f"{JUNE}\t{AUTUMN}\nFees\tPier lease\nDredging",
        f"{JUNE}\t{AUTUMN}\nFees; Dredging\tPier lease",
        f"{JUNE} | Fees; Dredging\n{AUTUMN} | Pier lease",
        f"{JUNE}     Fees; Dredging\n{AUTUMN}     Pier lease",
        f"Meeting\tItems\n{JUNE}\tFees; Dredging\n{AUTUMN}\tPier lease",
    ],
)
def test_two_typed_meetings(mark, table):
    assert planned(parse_text(f"{mark}{TITLE}\n\n{table}\n\nDates may change.")) == PLAN


@pytest.mark.parametrize("separator", ["\t", " | "])
def test_an_empty_first_column(separator):
    table = "May 2031,June 2031,July 2031\n,Fees,Lamps".replace(",", separator)
    assert planned(parse_text(f"{TITLE}\n\n{table}")) == {"May 2031": [], "June 2031": ["Fees"], "July 2031": ["Lamps"]}


@pytest.mark.parametrize("row", ["Fees | Lamps | Buoys", "£40.00 | £52.00", "9 July 2031 | 7.00 pm"])
def test_a_surplus_cell_figures_or_dates_give_no_items(row):
    assert not any(planned(parse_text(f"{TITLE}\n\n{JUNE} | {AUTUMN}\n{row}")).values())


def test_a_season_heads_a_plain_list():
    assert planned(parse_text("\n\n".join([TITLE, JUNE, "Fees", "Dredging", AUTUMN, "Pier lease"]))) == PLAN


@pytest.mark.parametrize("table", [SPACED, BARRED])
def test_a_typed_plan_in_a_pdf(table):
    assert planned(drawn(table)) == PLAN


@pytest.mark.parametrize(
    "note",
    ["", "\n\nDates may change.", "\n\nContact: Ann Ash", "\nAsk the harbour office about any of the items above"],
)
def test_two_drawn_meetings(note):
    assert planned(drawn(f"{JUNE}\nFees\nDredging{note}", f"{AUTUMN}\nPier lease")) == PLAN


@pytest.mark.parametrize("leading", [12, 20])
def test_wrapped_titles(leading):
    pack = drawn(f"{JUNE}\nHarbour Safety Plan Annual\nReport\nFees", f"{AUTUMN}\nLease\n(Stage 1)", leading=leading)
    assert planned(pack) == {JUNE: ["Harbour Safety Plan Annual Report", "Fees"], AUTUMN: ["Lease (Stage 1)"]}


def test_cells_that_almost_touch_do_not_end_the_plan():
    pack = drawn(f"{JUNE}\nFees\nHarbour Safety Plan Annual Test\nBuoys", f"{AUTUMN}\nLease\nLamps\nFerry")
    assert planned(pack)[AUTUMN] == ["Lease", "Lamps", "Ferry"]


def test_titles_that_wrap_in_text():
    table = f"{JUNE}   {AUTUMN}\nReview of     Pier lease\nDues          (Stage 1)\nFees"
    expected = {JUNE: ["Review of Dues", "Fees"], AUTUMN: ["Pier lease (Stage 1)"]}
    assert planned(parse_text(f"{TITLE}\n\n{table}")) == expected


def test_columns_that_make_no_table_give_no_wrong_date():
    pack = drawn(f"{JUNE}\n\nFees", "9 July 2031\n\nLamps", title="Harbour Committee Business Planner")
    assert "Fees" not in planned(pack).get("9 July 2031", [])
    pack = parse_text(f"Harbour Committee Business Planner\n\n{SPACED}")
    assert "Fees" not in " ".join(planned(pack).get(AUTUMN, []))


def test_a_drawn_row_for_each_meeting():
    assert planned(drawn(f"{JUNE}\n\n{AUTUMN}\n\nDates may change.", "Fees; Dredging\n\nPier lease")) == PLAN


@pytest.mark.parametrize(("first", "second"), [("Pier Call-in", "Fees"), ("(a) Lamps", "(b) Fees")])
def test_titles_that_only_seem_to_wrap(first, second):
    table = f"{JUNE:20}{AUTUMN}\n{first:20}Lease\n{second:20}Ferry"
    assert len(planned(parse_text(f"{TITLE}\n\n{table}"))[JUNE]) == 2


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("May 2031|Ann Ash|The group has not met.", {}),
        ("May 2031|The group has not met.|June 2031|A plan was drafted.", {}),
        ("May 2031|Fees|Lamps", {"May 2031": ["Fees", "Lamps"]}),
        ("May 2031|How fees are set|June 2031|Lamps", {"May 2031": ["How fees are set"], "June 2031": ["Lamps"]}),
        ("May 2031|Fees|June 2031|Ash will speak.", {"May 2031": ["Fees"], "June 2031": ["Ash will speak."]}),
    ],
)
def test_a_month_above_prose_is_no_meeting(lines, expected):
    assert planned(drawn(lines.replace("|", "\n\n"))) == expected


@pytest.mark.parametrize(
    ("title", "above", "is_plan"),
    [
        ("Pier Repairs", "Work Programme\nThe builder gave these dates.\n", False),
        ("Pier Repairs", "Work Plan", False),
        ("Annual Review", "Work Programme\nThese are the next dates.\n", True),
        ("Annual Review", "Work Programme\nThe builder gave these dates.\n", False),
        ("Pier Repairs", "Work Plan\nThe builder gave these dates.\n\nDate\tStage", False),
        ("Pier Repairs", "Work Programme\nTwo more meetings are planned.\n", True),
        ("Pier Repairs", "Work Programme\nThese are the next dates.\n\nMeeting\tItems", True),
        ("Work Programme", "Work Programme\nThese are the next dates.\n", True),
        known_limit(
            "The Pier",
            "Work Programme\n",
            False,
            reason="A typed timetable under 'Work Programme' is a work plan, unless the report's title or "
            "introduction mentions a project or works.",
        ),
    ],
)
def test_the_timetable_of_a_project_is_no_plan(title, above, is_plan):
    top = f"Report to: Cabinet\nTitle: {title}\nReport of: Clerk\n\nRecommendation\nThat it be noted."
    pack = parse_text(f"{top}\n\n{above}\n{JUNE}\tNew deck\n9 July 2031\tLamps\n\nLegal Implications\nThere are none.")
    assert bool(planned(pack)) == is_plan


REVIEW = (
    "Report to: Cabinet\nTitle: Annual Review\nReport of: Clerk\n\nRecommendation\nThat it be noted.\n\nWork Programme"
)


@pytest.mark.parametrize("table", [BARRED, f"Date | Subject\n{JUNE} | Fees; Dredging\n{AUTUMN} | Pier lease"])
def test_a_report_on_something_else_may_have_a_plan(table):
    assert planned(parse_text(f"{REVIEW}\n\n{table}")) == PLAN


def test_a_ruled_plan_needs_no_word_for_meetings():
    file = io.BytesIO()
    canvas = Canvas(file)
    for row, line in enumerate(REVIEW.split("\n")):
        canvas.setFont("Helvetica-Bold" if line in ("Recommendation", "Work Programme") else "Helvetica", 10)
        canvas.drawString(50, 760 - 18 * row, line)
    canvas.setFont("Helvetica", 10)
    canvas.grid([50, 200, 400], [610, 590, 570, 550])
    for row, (date, titles) in enumerate([("Date", "Title"), (JUNE, "Fees"), (AUTUMN, "Pier lease")]):
        canvas.drawString(55, 596 - 20 * row, date)
        canvas.drawString(205, 596 - 20 * row, titles)
    canvas.save()
    pack = parse(file.getvalue())
    assert len(pack.reports) == 1
    assert planned(pack) == {JUNE: ["Fees"], AUTUMN: ["Pier lease"]}


@pytest.mark.parametrize(
    "lines", ["May 2031|Fees|Lamps|The plan will be reviewed soon.", "This is the plan.|May 2031|Fees|Lamps"]
)
def test_a_plan_with_one_month_may_have_a_sentence(lines):
    assert planned(drawn(lines.replace("|", "\n\n")))["May 2031"][:2] == ["Fees", "Lamps"]
