"""Forms of heading, numbering and membership that principal councils use. All names are invented."""

import datetime as dt

import pytest

from agendaparse import parse
from agendaparse.extractors.agenda.label import label_agenda
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.meetings.names import body_in_heading
from agendaparse.grammar.numbers.pages import find_page_range, item_stamp
from agendaparse.models.agenda import full_numbers
from tests.extractors.front_sheets import context, paper_of, read_agenda, read_meeting, read_membership
from tests.support.limits import known_limit

TITLES = ("Apologies for Absence", "Declarations of Interest", "Minutes", "Parking Charges")
ITEMS = "\n# AGENDA\n1. Apologies\n2. Minutes\n3. Close"
WOLD = "Wold District Council"


def meeting_page(top, title="", numbers=("1.", "2.", "3.", "4.")):
    rows = "".join(
        f"<tr><td>{number}</td><td><p><b>{name}</b></p><p>Minutes:</p><p>RESOLVED that it be noted.</p></td></tr>"
        for number, name in zip(numbers, TITLES, strict=True)
    )
    table = f"<table class='mgItemTable'><tr><th>No.</th><th>Item</th></tr>{rows}</table>"
    return parse(f"<html><head><title>{title}</title></head><body>{top}{table}</body></html>".encode())


@pytest.mark.parametrize(
    ("top", "title", "council", "committee"),
    [
        ("<h1>Agenda, decisions and minutes</h1><h2>Cabinet - Wednesday, 27th March, 2030 9.30 am</h2>", "",
         None, "Cabinet"),
        ("<h1>Meeting documents</h1><h2>Council<br>Wednesday, 27th March, 2030 2.15 pm</h2>", "", None, "Council"),
        ("<h1>Meeting documents</h1><h2>Health Sub-Committee (WDC)<br>Wednesday 27 March 2030</h2>", "",
         None, "Health Sub-Committee (WDC)"),
        ("<h2>Mid Wold, Ash &amp; the Islands Area Committee - Wednesday, 27 March 2030 10:00 am</h2>", "",
         None, "Mid Wold, Ash & the Islands Area Committee"),
        ("<p><a href='/'>Home</a> &gt; <a href='/c'>Your Council</a> &gt; Agenda</p><h1>Agenda and minutes</h1>",
         f"{WOLD} - Agenda for Council on Wednesday, 27th March, 2030, 7.30 pm", WOLD, "Council"),
        (f"<p>A {WOLD} website</p><p><a href='/d'>Council and democracy</a></p><h1>Agenda and minutes</h1>",
         "Agenda for Planning on Wednesday, 27th March, 2030, 10.00 am", WOLD, "Planning"),
        ("<p><a href='/c'>Meet the Cabinet</a></p><h1>Agenda</h1><p>Venue: Council Chamber, Town Hall</p>",
         f"Agenda for Pensions Board on Wednesday 27 March 2030, 6.00 pm | {WOLD}", WOLD, "Pensions Board"),
    ],
)  # fmt: skip
def test_saved_meeting_pages(top, title, council, committee):
    pack = meeting_page(top, title)
    for found in (pack.meeting, *pack.minutes):
        assert (found.council, found.committee, found.date) == (council, committee, dt.date(2030, 3, 27))
    assert len(pack.minutes) == 1


@pytest.mark.parametrize(
    "numbers",
    [
        ("156.", "157.", "158.", "159."),
        ("1829.", "1830.", "1831.", "1832."),
        ("30/53/Plan", "30/54/Plan", "30/55/Plan", "30/56/Plan"),
        ("1/30", "2/30", "3/30", "4/30"),
        ("77/30", "78/30", "79/30", "80/30"),
        ("1.", "2.", "2.1", "2.2"),
        ("1", "2", "2a", "3"),
        ("1.0", "2.0", "3.0", "4.0"),
        ("A1", "A2", "A3", "B1"),
    ],
)
def test_item_numbers_on_meeting_pages(numbers):
    agenda = meeting_page("<h2>Cabinet - Wednesday, 27 March 2030 2.00 pm</h2>", numbers=numbers).agenda
    assert [(item.number, item.title) for item in agenda] == [
        (number.rstrip("."), title) for number, title in zip(numbers, TITLES, strict=True)
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Planning Committee Members:\nCouncillors Ann Ash (Chair), Bo Elm and Cy Fir-Oak CBE\nStanding Deputies\n"
         "Councillors Di Yew BEM and Ed Ivy",
         "Ann Ash chair, Bo Elm member, Cy Fir-Oak member, Di Yew substitute, Ed Ivy substitute"),
        ("Members: Councillor Ash (Chairman), Councillors Elm (Vice-Chairman), Mrs Fir and Dr Oak\nQuorum: 5 Members",
         "Ash chair, Elm vice_chair, Mrs Fir member, Dr Oak member"),
        ("Members of the Committee\n| Ann Ash AM (Chair) | Cy Fir AM |\n| Bo Elm OBE AM (Deputy Chair) | Di Oak AM |",
         "Ann Ash chair, Bo Elm vice_chair, Cy Fir member, Di Oak member"),
        ("The Committee is made up of:\nAnn Ash (Vice-Chairman)\nBo Elm (Chairman)\nCy Fir",
         "Ann Ash vice_chair, Bo Elm chair, Cy Fir member"),
        ("To:- Councillor Ann Ash\nCouncillor Bo Elm\nContact: Cy Fir Tel. No. 01632 960406",
         "Ann Ash member, Bo Elm member"),
        ("Councillors\nAnn Ash, Mill Farm, Elmby, Tel 01632 960001\nBo Elm, The Forge Tel 01632 960002",
         "Ann Ash member, Bo Elm member"),
        ("Members\nAnn Ash*\nCouncillor Bo Elm - Cabinet Member for Housing, Planning and Green Spaces",
         "Ann Ash member, Bo Elm member"),
        ("Members\nCllr Ann Ash, Alder Holt\nCllr Bo Elm, Clean Air, Streets & Waste\nCllr Cy Fir, Cllr Di Oak",
         "Ann Ash member, Bo Elm member, Cy Fir member, Di Oak member"),
        ("Members\nCllr Ann Ash (Chair)\nCllr Bo Elm\nCllr Cy Fir, Di Oak, Eve Yew and Hal Box",
         "Ann Ash chair, Bo Elm member, Cy Fir member, Di Oak member, Eve Yew member, Hal Box member"),
        ("Members\nCllr Ann Ash, Bo Elm, Cy Fir", "Ann Ash member, Bo Elm member, Cy Fir member"),
        ("TO: The Right Worshipful the Mayor, Aldermen & Councillors of Wold City Council", ""),
    ],
)  # fmt: skip
def test_membership(text, expected):
    members = read_membership([paper_of(text + ITEMS)], context())
    assert ", ".join(f"{member.person.name} {member.role}" for member in members) == expected


@pytest.mark.parametrize(
    ("text", "council", "committee"),
    [
        ("Summons to and Agenda for the Annual County Council Meeting on 27 March 2030", None, "County Council"),
        ("# Planning applications committee\n27 Mar 2030 - 10:00", None, "Planning applications committee"),
        ("Public Document Pack\n# Council\n27 March 2030", None, "Council"),
        ("WOLD CITY COUNCIL\nThe monthly meeting of Wold City Council will be held on 27 March 2030 at 7.00 pm",
         "WOLD CITY COUNCIL", "Council"),
        ("A meeting of WOLD COUNTY COUNCIL will be held on 27 March 2030", "WOLD COUNTY COUNCIL", "County Council"),
        ("NOTICE OF MEETING\nPLANNING COMMITTEE\nWEDNESDAY, 27 MARCH 2030 AT 10.00 AM", None, "PLANNING COMMITTEE"),
        ("| Meeting | Environment Committee |\n| Date | Wednesday 27 March 2030 |", None, "Environment Committee"),
        known_limit(
            "Purpose of Ambry Town Council\nPier Committee\n27 March 2030",
            "Ambry Town Council",
            "Pier Committee",
            reason="A heading such as 'Purpose of' or 'Contact' can be taken for the start of a council's name.",
        ),
    ],
)  # fmt: skip
def test_council_and_committee(text, council, committee):
    meeting = read_meeting([paper_of(text + ITEMS)], context())
    assert (meeting.council, meeting.committee, meeting.date) == (council, committee, dt.date(2030, 3, 27))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1 Apologies\n2 Reports of the Head of Planning\n(A) Application - 30/00987 - 25 Mill Road (Pages 1 - 28)\n"
         "(B) Application - 30/01399 - The Yard (Pages 29 - 40)", ["1", "2", "A", "B"]),
        ("1. Apologies\n2. General Reports\nTo receive reports on:\na) Highways\nb) Play Area\n3. Close",
         ["1", "2", "a", "b", "3"]),
        ("1. Apologies\n2. Exclusion of the public\n# Non-public Agenda\n3. Minutes", ["1", "2", "3"]),
        ("1. Apologies\n2. Minutes of Committees\nAudit, 4 May (Pages 1 - 4)\nPlanning, 5 May (Pages 5 - 8)",
         ["1", "2", None]),
    ],
)  # fmt: skip
def test_items(text, expected):
    assert [item.number for item in read_agenda([paper_of(f"# AGENDA\n{text}")], context())] == expected


def test_the_agenda_beats_a_longer_list_of_guidance_and_keeps_the_runner_up():
    guidance = [f"{number}. Kind of holding {letter}" for number, letter in enumerate("ABCDEFG", 1)]
    items = ["1. Apologies", "2. Minutes (Pages 1 - 4)", "3. Budget (Pages 5 - 9)"]
    agenda = label_agenda([paper_of("\n".join(["# AGENDA", *guidance, "Ask if you are unsure.", *items]))])
    numbered = zip(full_numbers(agenda.listed), agenda.listed, strict=True)
    assert [(number, item.title, item.pages) for number, item in numbered] == [
        ("1", "Apologies", None),
        ("2", "Minutes", (1, 4)),
        ("3", "Budget", (5, 9)),
    ]
    assert len(agenda.choice.runner_up.value) == len(guidance)
    assert agenda.choice.margin > 0


@pytest.mark.parametrize(
    ("text", "pages"),
    [
        ("Minutes - pages 3 to 14", (3, 14)),
        ("Appeals, pp. 21-24", (21, 24)),
        ("Budget Pages 5 - 8", (5, 8)),
        ("To note the figures on Pages 5 - 8", None),
        ("To correct page 4", None),
    ],
)
def test_a_range_at_the_end_of_a_title(text, pages):
    found = find_page_range(text)
    assert (found and (found.first, found.last)) == pages


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("Saturday the ninth of March 2030", 9),
        ("this twenty-first day of March, 2030", 21),
        ("THIRTY FIRST OF MARCH 2030", 31),
        ("the first of three reports in 2030", None),
    ],
)
def test_dates_in_words(text, day):
    assert parse_date(text) == (day and dt.date(2030, 3, day))


def test_the_agenda_heading_is_not_an_item_stamp():
    assert (item_stamp("AGENDA ITEMS"), item_stamp("Agenda Item B")) == (None, "B")


def saved_agenda(top="", under_last=""):
    items = "".join(f"<div>{number}.</div><div>{title}</div>" for number, title in enumerate(TITLES, 1))
    return parse(f"<html><body><h1>Parks Committee Agenda</h1>{top}{items}{under_last}</body></html>".encode())


@pytest.mark.parametrize(
    ("top", "under_last"),
    [
        ("<div>Meeting no:</div><div>12</div><div>Date:</div><div>27 March 2030</div>", ""),
        ("<div>Location:</div><div>Oak Room</div><div>40 Mill Avenue</div>", ""),
        ("", "<p>1. <a href='a'>Tariffs.pdf</a></p><p>2. <a href='b'>Car Park Map.docx</a></p>"),
    ],
    ids=["meeting number", "house number", "attachments"],
)
def test_other_numbers_on_a_saved_agenda_are_not_items(top, under_last):
    items = saved_agenda(top, under_last).agenda
    assert tuple(item.title for item in items) == TITLES


def test_bulleted_members_that_end_in_commas_keep_their_own_roles():
    names = ("Chair: Ann Ash,", "Vice-Chair: Bo Elm,", "Councillor Ida Yew,", "and Councillor Tom Fir")
    pack = saved_agenda(f"<div>Members:</div><ul>{''.join(f'<li>{name}</li>' for name in names)}</ul>")
    assert [member.role for member in pack.membership] == ["chair", "vice_chair", "member", "member"]


@pytest.mark.parametrize(
    ("line", "committee"),
    [
        ("Our Ref Harbour Committee 03.06.31", None),
        ("Ref. Cabinet", None),
        ("Reference Harbour Committee 03.06.31", None),
        ("Ein Cyf / Our Ref Harbour Committee", None),
        ("Doc Ref Harbour Committee", None),
        ("Reference Sub-Committee", "Reference Sub-Committee"),
        ("Refuse Committee", "Refuse Committee"),
    ],
)
def test_a_reference_line_names_no_committee(line, committee):
    assert body_in_heading(line) == committee
