"""Small packs without stamps or bookmarks: their items, their warnings, and papers that share a page."""

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from tests.model_reader.samples import Scripted
from tests.split.build import AGENDA, REPORT, TEXT, document, page, split
from tests.split.joining import FORMATS, flowed, front, markdown, pdf

STANDING = ("Apologies", "Minutes")
MINUTES = [
    "# Cabinet", "# Minutes of the meeting held on 2 April 2035", "Present: Councillors Ann Ash (Chair) and Bo Elm",
    "# 11. Depot Roof", "Resolved: That the roof be repaired.", "The meeting closed at 8.00 pm.",
]  # fmt: skip


def report(title, *more):
    labels = ["Report to: Cabinet", "Date: 4 June 2035", f"Subject: {title}", "Report of: Director of Place"]
    return [*labels, "# 1. Recommendation", f"1.1 That the plan for {title.lower()} be approved.", *more]


def messages(pack, code):
    return [one.message for one in pack.diagnostics if one.code == code]


@pytest.mark.parametrize(
    ("listed", "item"),
    [
        ("Pier Repairs.", "4"),
        ("Repairs to the Pier – Report by the Director of Place", "4"),
        ("Seafront (Report attached)", "4"),  # the only item between the others that promises a paper
        ("Seafront", None),
        ("Libraries (Report attached)", None),  # the report does not mention them
    ],
)
def test_a_report_gets_its_own_item_or_none(listed, item):
    last = report("Pier Repairs", "1.2 That the seafront be closed during the work.")
    papers = front(*STANDING, "Market Fees", listed), MINUTES, report("Market Fees"), last
    assert [one.agenda_item for one in agendaparse.parse(markdown(*papers)).sections] == [None, "2", "3", item]


def test_page_ranges_hold_in_a_pack_that_is_numbered_from_its_first_page():
    pages = (page(number, *texts, own=number) for number, texts in enumerate([AGENDA, REPORT, TEXT, TEXT], 1))
    papers = split(document(*pages), {"3": (2, 3), "4": (4, 4)}).papers
    assert [(one.first_page, one.agenda_item) for one in papers] == [(1, None), (2, "3"), (4, "4")]


def test_a_lost_paper_is_named_unless_the_front_sheet_is_alone():
    sheet = front(*STANDING, "Market Fees (attached)", "Pier Repairs (attached)", "Parking (to follow)")
    (message,) = messages(agendaparse.parse(markdown(sheet, report("Market Fees"))), "paper-missing")
    assert "item 4 (Pier Repairs" in message
    assert not messages(agendaparse.parse(markdown(sheet)), "paper-missing")


def test_a_list_of_those_present_inside_a_report_is_reported():
    long = report("Market Fees", *(f"2.{n} Stall {n} is let by the week." for n in range(1, 50)), *MINUTES[2:])
    pack = agendaparse.parse(markdown(front(*STANDING, "Market Fees"), long))
    assert any("a list of those present" in one for one in messages(pack, "section-uncertain"))


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("order", [1, -1], ids=["behind", "before"])
@pytest.mark.parametrize("join", FORMATS)
def test_a_bound_supplement_adds_its_item_and_paper(join, order):
    main = front(*STANDING, "Market Fees"), report("Market Fees")
    late = front("Flood Grants", heading="SUPPLEMENTARY AGENDA", first=4), report("Flood Grants")
    pack = agendaparse.parse(join(*(paper for part in (main, late)[::order] for paper in part)))
    assert [item.title for item in pack.agenda] == [*STANDING, "Market Fees", "Flood Grants"]
    assert {one.title: one.agenda_item for one in pack.reports} == {"Market Fees": "3", "Flood Grants": "4"}


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(
    "inner",
    [
        ["# Minutes of the Cabinet held on 2 April 2035", "These record the earlier decision on the market."],
        ["# Audit Trail", "Report author: Ann Ash", "Date: 1 May 2035", "Key decision: No", "Wards: All"],
        ["# Appendices", "# Appendix 1 - Fees", "# Appendix 2 - Map of the market"],
        ["# Scrutiny Committee - 8 May 2035", "# 2. Summary", "2.1 The Committee supported the new fees."],
        ["# Impact Assessment", "Title: Market Fees", "Date: 1 May 2035", "Wards: All", "# Summary", "There is none."],
        ["# 2. Pier", "Report of the Director of Place", "Wards: All", "Key decision: Yes", "Purpose: To let it."],
        ["# Minutes of the Market Forum held on 2 April 2035", "Attendance at the meeting was poor because of snow."],
    ],
    ids=["a heading", "end matter", "a list of appendices", "numbers continue", "a form", "an item", "a remark"],
)
@pytest.mark.parametrize("join", [markdown, pdf, flowed])
def test_lines_inside_a_report_start_no_paper(join, inner):
    pack = agendaparse.parse(join(front(*STANDING, "Market Fees"), report("Market Fees", *inner)))
    assert [one.kind for one in pack.sections] == ["front_sheet", "report"]


class TestPapersOnOnePage:
    FILE = flowed(
        front(*STANDING, "Market Fees", "Pier Repairs"), MINUTES, report("Market Fees"), report("Pier Repairs")
    )

    def test_each_record_finds_its_section(self):
        pack = agendaparse.parse(self.FILE)
        assert [list(one.pages) for one in pack.sections] == [[1]] * 4
        assert tuple(map(pack.section_of, (*pack.minutes, *pack.reports))) == pack.sections[1:]

    def test_a_model_is_asked_about_each(self, tmp_path):
        model = Scripted("{}")
        assert len(agendaparse.parse(self.FILE, model=model, answers=tmp_path).reports) == 2
        assert len({one.key for one in model.requests if not one.key.endswith("starts")}) == 4

    def test_inspect_says_why_each_starts(self, tmp_path):
        (file := tmp_path / "pack.pdf").write_bytes(self.FILE)
        output = " ".join(
            CliRunner().invoke(app, ["inspect", str(file), "--page", "1", "--roles", "--text"]).output.split()
        )
        assert output.count("is needed") == 3
        assert "attendance +3" in output


def test_a_plan_of_labelled_entries_is_one_paper():
    labels = ["Decision maker: Cabinet", "Date: 9 July 2035", "Lead officer: Ann Ash", "To let it for five more years."]
    plan = ["# Forward Plan of Key Decisions", *(one for n in "ABC" for one in (f"Title: Contract {n}", *labels))]
    pack = agendaparse.parse(markdown(front(*STANDING, "Forward Plan"), plan))
    assert [(one.kind, one.agenda_item) for one in pack.sections] == [("front_sheet", None), ("work_plan", "3")]


def test_a_supplement_starts_under_the_letterhead_of_the_paper_before():
    head = {"running_head": "Orlemoor District Council"}
    late = page(3, "Tuesday 4 June 2035", "SUPPLEMENTARY AGENDA", "6. Flood Grants", heading="Cabinet", **head)
    papers = split(document(page(1, *AGENDA), page(2, *REPORT, **head), late), {}).papers
    assert [one.first_page for one in papers] == [1, 2, 3]
