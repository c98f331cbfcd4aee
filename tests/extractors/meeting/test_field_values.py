"""Each value in the head of an agenda or of minutes is of its field's type, and sub-items are read whole."""

import pytest

import agendaparse

DATED = "# Cabinet | 6 May 2031 at 7 pm"
ITEMS = "# Agenda | 1. Apologies | 2. Minutes | 3. Pier"
RECORD = "Present: Councillors Ash (Chair) and Elm | # 1. Apologies | None. | # 2. Pier | RESOLVED that it be let."


def parse(*parts):
    lines = " | ".join(parts).split(" | ")
    body = "".join(f"<h2>{line[2:]}</h2>" if line[0] == "#" else f"<p>{line}</p>" for line in lines)
    return agendaparse.parse(f"<html><body>{body}</body></html>".encode())


@pytest.mark.parametrize(
    ("head", "field", "expected"),
    [
        ("# Pier Committee (6 May 2031)", "committee", "Pier Committee"),
        ("# 6 May 2031 - Pier Committee", "committee", "Pier Committee"),
        ("Meeting of the Pier Committee (06/05/31)", "committee", "Pier Committee"),
        ("# Special Meeting, Cabinet - 6 May 2031", "committee", "Cabinet"),
        ("# Cabinet - Informal Meeting | 6 May 2031", "committee", "Cabinet"),
        ("To: All Members of the Pier Board | # Pier Board | 6 May 2031", "committee", "Pier Board"),
        ("Cabinet meeting held on 6 May 2031 in Quay Hall, the agenda being as follows", "venue", "Quay Hall"),
        ("# The Minutes of the Pier Board | 6 May 2031", "committee", "Pier Board"),
        (f"{DATED} | Microsoft Teams", "venue", "Microsoft Teams"),
        ("# Town Hall Committee | 6 May 2031", "venue", None),
        ("# Town Hall Trustees | 6 May 2031", "committee", "Town Hall Trustees"),
        ("# Park Board | 6 May 2031 | Remote Meeting 7pm", "venue", "Remote Meeting"),
        (f"{DATED} | Venue: The meeting will be held via Zoom", "venue", "Zoom"),
        ("Cabinet meeting held in the Public Library on 6 May 2031", "venue", "Public Library"),
        ("CABINET MEETING HELD ON 6 MAY 2031 IN ST. OLAF HALL STARTING AT 7PM", "venue", "St. Olaf Hall"),
        ("# Cabinet | Meeting on | 6 May 2031 | at | 7 pm | in | Quay Hall", "venue", "Quay Hall"),
        ("Cabinet meeting held on 6 May 2031 in the OAK ROOM Borough Council House", "council", None),
    ],
)
def test_agendas_and_minutes_agree(head, field, expected):
    assert getattr(parse(head, ITEMS).meeting, field) == expected
    assert getattr(parse("# Minutes", head, RECORD).minutes[0], field) == expected


@pytest.mark.parametrize("rest", [ITEMS, RECORD])
def test_a_field_left_empty_is_reported(rest):
    (message,) = (
        one.message for one in parse(DATED, "Venue: Pier Board", rest).diagnostics if one.code == "value-rejected"
    )
    assert "'Pier Board' cannot be the venue" in message


def test_a_council_before_the_word_agenda_meets_itself():
    meeting = parse("# Ambry Council Agenda | 6 May 2031 at 7 pm", ITEMS).meeting
    assert (meeting.council, meeting.committee) == ("Ambry Council", "Council")


def test_a_letter_with_late_papers_is_a_supplement():
    assert parse(DATED, "I enclose two papers that were not available at the time.", ITEMS).meeting.supplement


@pytest.mark.parametrize(
    "text",
    [
        "Ask for | Ann Ashby | Direct Line | 01632 960111",
        "Lead Officer: Ann Ashby | Switchboard 01632 960000 | Tel: 01632 960111",
        "Bob Elmore | Chief Executive | Officer for this meeting: Ann Ashby | Tel: 01632 960111",
        "The public are welcome to attend, and for a seat should contact Ann Ashby on 01632 960111.",
    ],
)
def test_contacts(text):
    contacts = parse(DATED, text, ITEMS).meeting.contacts
    assert [(one.name, one.telephone) for one in contacts] == [("Ann Ashby", "01632 960111")]


def test_an_address_is_not_given_to_the_other_of_two_contacts():
    contacts = parse(DATED, "Contact: Bob Elmore or Ann Ashby Email: ashby@example.org", ITEMS).meeting.contacts
    assert [one.name for one in contacts if one.email] == ["Ann Ashby"]


@pytest.mark.parametrize(
    ("points", "numbers", "warns"),
    [
        ("(a) Deck Survey; | (b) Lamp Repairs, and | (c) Tolls.", "a b c", False),
        ("(a) Deck | (b) Lamps | (d) Tolls | (e) Kiosk", "a b d e", True),
        ("(b) Lamps | (c) Tolls", "b c", True),
        ("<b>14/31 Deck</b> | To note it. | <b>15/31 Lamps</b> | To buy them.", "14/31 15/31", False),
    ],
)
def test_sub_items(points, numbers, warns):
    pack = parse(DATED, ITEMS, points, "4. Ferry")
    assert [item.number for item in pack.agenda if item.level] == numbers.split()
    assert ("agenda-number-gap" in pack.quality.reasons) == warns


def test_a_menu_after_the_items_is_no_description():
    rows = "".join(
        f'<tr><td class="mgItemNumberCell">{n}.</td><td><p class="mgAiTitleTxt">{title}</p><p>To note.</p></td></tr>'
        for n, title in enumerate(["Apologies", "Pier"], 1)
    )
    menu = '<div><h2>More</h2><ul><li><a href="a">Bins</a></li><li><a href="b">Jobs</a></li></ul></div>'
    page = f'<html><h1>Agenda</h1><h2>Cabinet - 6 May 2031</h2><table id="mgItemTable">{rows}</table>{menu}</html>'
    assert agendaparse.parse(page.encode()).agenda[-1].description == "To note."


def test_a_note_is_no_group_and_a_kind_of_interest_is_no_item():
    rest = "4. Declarations of Interest | (a) Personal Interests | (b) Other Interests | # See overleaf | 5. Quay"
    assert [(one.number, one.group) for one in parse(DATED, ITEMS, rest).agenda[3:]] == [("4", None), ("5", None)]
