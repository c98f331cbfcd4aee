"""A front sheet gives the same venue and members whether or not the text of a cell wraps."""

import io

import pytest
from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import Paragraph, SimpleDocTemplate, Table

import agendaparse
from tools.accuracy.pack_forms import TABLE_STYLE

BODY = ParagraphStyle("body", spaceAfter=8)
VENUE = "Council Chamber, Old Custom House, Fishmarket Quay, Wendmouth"
WIDE = 310


def table(rows, widths):
    cells = [[[Paragraph(line, BODY) for line in cell.split("\n")] for cell in row] for row in rows]
    return Table(cells, widths, style=TABLE_STYLE, spaceAfter=20)


def front_sheet(date_width=WIDE, reserve="Councillor Una Rowan", reserve_width=220, venue=VENUE):
    details = [["Tuesday, 9th September, 2031, at 10.00 am", "Ask for:", "Di Fir"], [venue, "Tel:", "01632 960111"]]
    members = [["Membership", "Reserves"], ["Councillor Ann Ash\nCouncillor Bo Elm", reserve]]
    top = [Paragraph(line, BODY) for line in ("Wendmouth Borough Council", "PARKS COMMITTEE")]
    tables = [table(details, [date_width, 55, 85]), table(members, [200, reserve_width])]
    agenda = [Paragraph(line, BODY) for line in ("Agenda", "1. Apologies", "2. Minutes", "3. Work Plan")]
    saved = io.BytesIO()
    SimpleDocTemplate(saved).build([*top, *tables, *agenda])
    return agendaparse.parse(saved.getvalue(), ocr=False)


@pytest.mark.parametrize("width", [WIDE, 250, 200, 180, 150, 125])
def test_the_venue_below_a_date(width):
    meeting = front_sheet(date_width=width).meeting
    assert (str(meeting.date), meeting.venue) == ("2031-09-09", VENUE)


def test_a_venue_that_wraps_without_a_comma():
    venue = "Council Chamber, Upper Wendmouth Magna"
    assert front_sheet(date_width=190, venue=venue).meeting.venue == venue


@pytest.mark.parametrize(
    ("reserve", "width", "names"),
    [
        ("Councillor Edith Yewdale", 110, ["Edith Yewdale"]),
        ("Councillor Edith Yewdale (Labour)", 110, ["Edith Yewdale"]),
        ("Councillor Edith Yewdale\nCouncillor Cy Oak", 110, ["Edith Yewdale", "Cy Oak"]),
        ("Bartholomew Yewdale\nCy Oak", 90, ["Bartholomew Yewdale", "Cy Oak"]),
        ("Councillor Yewdale<br/>Quayside", 220, ["Yewdale"]),
        ("Councillor Cy Oak<br/>Quayside", 110, ["Cy Oak"]),
        ("Councillor Yewdale<br/>Labour", 110, ["Yewdale"]),
        ("Councillor Yewdale<br/>Cy Oak", 110, ["Yewdale", "Cy Oak"]),
    ],
)
def test_a_name_in_a_narrow_cell(reserve, width, names):
    members = front_sheet(reserve=reserve, reserve_width=width).membership
    assert {member.person.name for member in members} == {"Ann Ash", "Bo Elm", *names}
