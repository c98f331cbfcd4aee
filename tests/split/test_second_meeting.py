"""Minutes with their own title, date and attendance are another meeting, even in the middle of a page."""

import pytest

import agendaparse
from agendaparse.pipeline.layout import lay_out_pack
from tests.layout.build import document, page, run
from tests.split.build import split
from tools.folders import FIXTURES

TITLE = "Minutes of the meeting held on"
FIRST = ["HARBOUR COMMITTEE", f"{TITLE} 7 May 2030", "Present: Cllrs Ash, Elm and Oak"]
ITEM = ["1. Moorings", "Resolved: That work start."]


def printed_minutes(lines):
    runs = [
        run(line, 72, 70 + 24 * row, size=10, bold=line.isupper() or line[0].isdigit())
        for row, line in enumerate(lines)
    ]
    return [paper for paper in split(lay_out_pack(document(page(runs))), {}).papers if paper.kind == "minutes"]


def typed_minutes(lines):
    return agendaparse.parse_text("\n\n".join(lines)).minutes


@pytest.mark.parametrize("read", [printed_minutes, typed_minutes])
@pytest.mark.parametrize(
    ("between", "count"),
    [
        ([*ITEM, "CHAIRMAN", "HARBOUR COMMITTEE", f"{TITLE} 4 June 2030"], 2),
        ([*ITEM, f"{TITLE} 2 April 2030"], 2),
        ([*ITEM, "PIER COMMITTEE", f"{TITLE} 7 May 2030"], 2),
        ([*ITEM, "Notes of a meeting of the Harbour Committee held on 4 June 2030"], 2),
        ([*ITEM, "At a meeting of the Harbour Committee held on 4 June 2030"], 2),
        ([*ITEM, "HARBOUR COMMITTEE", "Tuesday 4 June 2030"], 2),
        (["MOORINGS", ITEM[1], f"{TITLE} 4 June 2030"], 2),
        (FIRST[:2], 1),
        ([*ITEM, "PIER COMMITTEE", "2 May 2030"], 1),
        ([*ITEM, "Resumed on 9 May 2030"], 1),
        ([*ITEM, "Site visit on 2 May 2030"], 1),
        ([*ITEM, "2. Minutes of the Pier Committee held on 2 May 2030"], 1),
    ],
)
def test_a_second_list_of_those_present(read, between, count):
    lines = [*FIRST, *between, "Present: Cllrs Ash and Yew", "3. Slipway", "Resolved: That it be cleaned."]
    assert len(read(lines)) == count


@pytest.mark.parametrize(
    ("between", "below", "count"),
    [
        (["2. Playground", "Notes of a site meeting held on 2 May 2030"], "The swing is broken.", 1),
        (["These notes were read:", "Notes of a site meeting held on 2 May 2030"], "The swing is broken.", 1),
        (["2. The meeting closed at 9 pm", f"{TITLE} 2 April 2030"], "1. Slipway", 2),
        (["PART 2", "Confidential minutes of the meeting held on 7 May 2030"], "2. Staff", 1),
        (["Meeting held on 4 June 2030"], "1. Slipway", 2),
    ],
)
def test_a_title_inside_the_items_starts_no_meeting(between, below, count):
    lines = [*FIRST, *ITEM, *between, "Present: Cllrs Ash and Yew", below, "Resolved: That it be noted."]
    assert len(printed_minutes(lines)) == count


@pytest.mark.parametrize(
    ("title", "is_reported"),
    [
        ("Pier Committee, 2 May 2030", True),
        ("Minutes of the Parish Meeting, which followed", True),
        ("Minutes of the Parish Meeting which was held afterwards", True),
        ("Minutes of the meeting that was held afterwards", True),
        ("Minutes of the site visit were noted.", False),
        ("Site visit on 2 May 2030", False),
        ("The meeting resumed.", False),
    ],
)
def test_a_meeting_that_stays_in_the_minutes_is_reported(title, is_reported):
    lines = [*FIRST, *ITEM, title, "Present: Cllrs Ash and Yew", "2. Slipway", "Resolved: That it be cleaned."]
    pack = agendaparse.parse_text("\n\n".join(lines))
    assert len(pack.minutes) == 1
    assert any("Another meeting" in found.message for found in pack.diagnostics) == is_reported


def test_a_remark_on_attendance_is_no_second_list():
    lines = [*FIRST, *ITEM, "A public meeting was held on 2 May 2030.", "Attendance was poor."]
    assert "section-uncertain" not in [found.code for found in agendaparse.parse_text("\n\n".join(lines)).diagnostics]


def test_a_heading_on_attendance_is_no_first_list():
    pack = agendaparse.parse(FIXTURES / "forms/pages/attendance.html")
    assert "section-uncertain" not in [found.code for found in pack.diagnostics]
