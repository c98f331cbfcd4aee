"""Agendas and minutes have the same exempt items."""

import pytest

import agendaparse
from agendaparse.grammar.meetings.exclusions import ends_meeting

OUT = "That the press and public be excluded from the meeting"
AGENDA = "<h1>Cabinet</h1><p>Date: 6 May 2031</p><p>Time: 7 pm</p><p>Venue: Quay Hall</p><h1>Agenda</h1>"
MINUTES = "<h1>Minutes of the Cabinet held on 6 May 2031</h1><p>Present: Councillors Ash (Chair), Elm and Oak</p>"


def exempt(head, business):
    """The numbers of the exempt items. Each entry is "title > text" or "# heading", and the first is item 2."""
    html, number = head, 0
    for entry in ["Apologies", *business.split(" | ")]:
        title, _, text = entry.partition(" > ")
        text = text or ("RESOLVED that it be noted." if head == MINUTES else "To consider a report.")
        if title[0] != "#":
            number += 1
        html += f"<h2>{title[2:]}</h2>" if title[0] == "#" else f"<h3>{number}. {title}</h3><p>{text}</p>"
    pack = agendaparse.parse(f"<html><body>{html}</body></html>".encode())
    items = pack.minutes[0].items if head == MINUTES else pack.agenda
    assert len(items) == number
    return " ".join(item.number for item in items if item.exempt)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("head", [AGENDA, MINUTES], ids=["agenda", "minutes"])
@pytest.mark.parametrize(
    ("business", "expected"),
    [
        ("Mooring Fee Exemption | Exempt Vehicles | Confidential Waste | Harbour Plan Part 2 | Restricted Byway", ""),
        ("Social Exclusion and Public Health | Pier", ""),
        ("Pier (Exempt) | Ferry | Confidential: Staffing | Exempt Minutes", "2 4 5"),
        (f"Exclusion of the Public > {OUT}. | Pier | Ferry | Date of next meeting", "3 4"),
        (f"Exempt Business > {OUT} for the following items. | Pier | Ferry", "3 4"),
        (f"Exclusion of the Public > {OUT} for the following item. | Pier | Ferry", "3"),
        (f"Procedure > {OUT} for items 4 to 5 and 7. | Pier | Ferry | Dock | Quay | Slip", "4 5 7"),
        (f"Pier > {OUT} for this item. | Ferry", "2"),
        (f"Exclusion of the Public > {OUT}. | Declarations of Interest | Pier | # EXEMPT ITEMS | Ferry", "5"),
        ("Exclusion of the Public > To identify business that needs it. | Pier", ""),
        ("Exempt Items > To decide whether a report has exempt information in it. | Pier", ""),
        ("# PART II | Pier | # ITEMS FOR INFORMATION | Ferry | # OPEN SESSION | Dock", "2 3"),
        ("Pier | # ITEMS TO BE CONSIDERED IN PRIVATE | Ferry", "3"),
    ],
)
def test_both_papers(head, business, expected):
    assert exempt(head, business) == expected


@pytest.mark.parametrize(
    ("business", "expected"),
    [
        ("Exclusion of the Public > There was no need to exclude the public. | Pier", ""),
        ("Exclusion of the Public > The press would be excluded if prices came up. | Pier", ""),
        (f"Procedure > {OUT} for item 4 on the agenda (item 3 of these minutes). | Pier | Ferry", "3"),
        ("Pier > Cllr Ash moved that the press and public be excluded. The motion was lost. | Ferry", ""),
        ("Pier > RESOLVED that the public be excluded from the pier. | Ferry", ""),
        (f"Exclusion of the Public > {OUT}. | Pier > It was let. The public were readmitted. | Ferry", "3"),
    ],
)
def test_minutes_record_what_happened(business, expected):
    assert exempt(MINUTES, business) == expected


@pytest.mark.parametrize(
    ("text", "ends"),
    [
        ("The meeting closed at 9.15 pm.", True),
        ("Chair closed meeting 9.15 pm", True),
        ("Closed meeting at 9.15 pm", True),
        ("Closed Meeting (7.10 pm)", False),
        ("Return from Closed Meeting (7.40 pm)", False),
    ],
)
def test_a_closed_meeting_is_not_the_close_of_the_meeting(text, ends):
    assert ends_meeting(text) == ends
