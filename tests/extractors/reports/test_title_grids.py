"""Title blocks without borders or structure tags, where only positions pair labels with values."""

import datetime as dt

import pytest

from agendaparse.extractors.reports.label import label_report
from tests.extractors.reports.build import para, report_of, table
from tests.layout.build import layout_pages, page, run

PROSE = "The Council grits forty kilometres of footway whenever frost is forecast."
TITLE, COMMITTEE, DATE = "Winter Gritting of Footways", "Highways Scrutiny Committee", "4 November 2031"


def items(*rows):
    """Lay out rows of (x, text) over a short body; "*" marks bold text, and an empty row is a blank line."""
    body = [[], [(72, "*1. Purpose")], [], [(72, f"1.1 {PROSE}")]]
    runs = [
        run(text.removeprefix("*"), x, 80 + 14 * index, bold=text.startswith("*"))
        for index, row in enumerate([*rows, *body])
        for x, text in row
    ]
    return layout_pages(page(runs))[0].items


GRIDS = {
    "labels wrap beside their values": [
        [(72, "*Report"), (220, TITLE)],
        [(72, "*Title")],
        [(72, "*For Consideration"), (220, COMMITTEE)],
        [(72, "*By")],
        [(72, "*Date of"), (220, DATE)],
        [(72, "*Decision")],
        [(72, "*Will this be a Key"), (220, "Yes")],
        [(72, "*Decision?")],
    ],
    "labels above their values": [
        [(72, "*REPORT TITLE")],
        [(72, TITLE)],
        [],
        [(72, "*FOR SUBMISSION TO"), (300, "*DATE"), (440, "*KEY DECISION")],
        [(72, "Highways Scrutiny"), (300, DATE), (440, "Yes")],
        [(72, "Committee")],
    ],
    "two pairs in a row": [
        [(72, "*Committee"), (170, "Highways Scrutiny"), (340, "*Date"), (400, DATE)],
        [(170, "Committee")],
        [(72, "*Subject"), (170, TITLE)],
        [(72, "*Key"), (170, "Yes")],
    ],
    "an answer that is a label elsewhere": [
        [(72, "*Meeting:"), (260, COMMITTEE)],
        [(72, "*Date:"), (260, DATE)],
        [(72, "*Title:"), (260, TITLE)],
        [(72, "*Key or Non-Key Decision:"), (260, "Key")],
    ],
    "unlabelled rows over a grid": [
        [(240, f"*{COMMITTEE}")],
        [(280, f"*{DATE}")],
        [],
        [(72, f"*{TITLE}")],
        [],
        [(72, "*Relevant Cabinet"), (260, "*Wards Affected"), (420, "*Key Decision")],
        [(72, "*Member(s)")],
        [(72, "Cllr Rosa Birch"), (260, "Quay"), (420, "Yes")],
    ],
    "an address over the labels": [
        [(380, "Resources Directorate")],
        [(360, "7 Mill Yard, Ambry AM1 1AA")],
        [],
        [(72, f"Meeting of: {COMMITTEE}")],
        [],
        [(72, f"Date: {DATE}")],
        [],
        [(72, "Key decision: Yes")],
        [],
        [(72, f"*Subject: {TITLE}")],
    ],
}


@pytest.mark.parametrize("name", GRIDS)
def test_every_grid_gives_the_same_fields(name):
    found = report_of(items(*GRIDS[name]))
    assert (found.title, found.committee, found.date) == (TITLE, COMMITTEE, dt.date(2031, 11, 4))
    assert found.key_decision is True


def test_the_runner_up_and_the_margin_are_kept():
    choice = label_report(items(*GRIDS["labels above their values"])).title_choice
    assert choice.best.name != "layout"
    assert choice.runner_up is not None
    assert choice.margin > 0


def test_answers_in_adjacent_rows_are_not_joined():
    rows = [[(72, "*Subject:"), (260, TITLE)], [(72, "*Key decision:"), (260, "No")]]
    found = report_of(items(*rows, [(72, "*Full Council decision:"), (260, "No")]))
    assert (found.header["Key decision"], found.header["Full Council decision"]) == ("No", "No")


def test_a_department_beside_the_date_is_not_the_title():
    rows = [
        [(72, "*AMBRY AND BUTE COUNCIL"), (400, "*HARBOUR BOARD")],
        [],
        [(72, "*MARINE SERVICES"), (400, f"*{DATE}")],
        [],
        [(72, "*PIER DUES")],
    ]
    found = report_of(items(*rows))
    assert (found.title, found.committee) == ("PIER DUES", "HARBOUR BOARD")


def test_a_long_description_in_the_cell_of_the_title_is_only_in_the_header():
    grid = table(["Title", "North Pier"], ["Author", "Jo Reed"], ["Date", "4 May 2031"])
    grid.cells[1].blocks += [para("to consist of:"), para("Repairs to the decking and the railings, " * 12)]
    found = report_of([grid])
    assert found.title == "North Pier"
    assert "railings" in found.header["Title"]
