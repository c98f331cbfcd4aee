"""The meeting in invented house styles, in short texts that test one rule each, and in the fixtures."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from agendaparse.document import Block, Box, Image, Line, Segment
from agendaparse.document.blocks import Furniture
from agendaparse.extractors.common.front_lines import BEFORE_ITEMS
from agendaparse.extractors.meeting.lines import FrontMatter, by_columns
from agendaparse.extractors.meeting.venue import venue_of
from agendaparse.grammar.field_types import FieldChooser
from agendaparse.models import Meeting
from tests.extractors.front_sheets import (
    context,
    fixture_cases,
    meeting_lines,
    paper_of,
    read_meeting,
    read_sheet,
    sheet_names,
)
from tests.support.corpus import parsed

FIXTURES = fixture_cases()
ITEMS = "# AGENDA\n1. Apologies\n2. Minutes\n3. Close"


def meeting_of(text: str) -> Meeting:
    meeting = read_meeting([paper_of(f"{text}\n{ITEMS}")], context())
    assert meeting is not None
    return meeting


@pytest.mark.parametrize("name", [name for name in sheet_names() if "meeting" in read_sheet(name).expected])
def test_house_styles(name: str) -> None:
    sheet = read_sheet(name)
    assert meeting_lines(read_meeting([sheet.paper], context())) == sheet.expected["meeting"]


@pytest.mark.parametrize(("path", "facts"), FIXTURES, ids=[f"{path.parent.name}/{path.name}" for path, _ in FIXTURES])
def test_fixtures(path: Path, facts: Path) -> None:
    expected = json.loads(facts.read_text("utf8")).get("meeting")
    found = parsed(path).model_dump(mode="json")["meeting"]
    if not expected:
        assert found is None
        return
    for name, value in expected.items():
        if name in ("contacts", "signatories"):
            assert [{key: one[key] for key in value[0]} if value else one for one in found[name]] == value
        elif name in ("council", "committee", "venue") and value is not None:
            assert str(found[name]).casefold() == value.casefold()
        else:
            assert found[name] == value


@pytest.mark.parametrize(
    "text",
    [
        "To: The Chair and Members of the Drains Committee\nYou are asked to attend on 4 June 2024 at 7 pm.",
        "To Members of the Drains Committee: Cllrs Ash and Birch\nA meeting will be held on 4 June 2024.",
    ],
)
def test_the_committee_whose_members_are_addressed(text: str) -> None:
    assert meeting_of(f"# Ashby District Council\n{text}").committee == "Drains Committee"


@pytest.mark.parametrize(
    ("line", "date", "time", "venue"),
    [
        ("Tuesday, 4 June 2024 at 6.30 pm", "2024-06-04", "18:30", None),
        ("Date: 4 June 2024\nTime: 6:30pm\nVenue: Town Hall, Ashby", "2024-06-04", "18:30", "Town Hall, Ashby"),
        ("4TH JUNE 2024 @ 7.30PM\nTHE VILLAGE HALL", "2024-06-04", "19:30", "THE VILLAGE HALL"),
        ("A meeting will be held at 7pm on 4th June 2024 in the Church Hall.", "2024-06-04", "19:00", "Church Hall"),
        ("Tuesday 4 June 2024, 2.00 - 4.30 pm\nRoom 2, Shire Hall", "2024-06-04", "14:00", "Room 2, Shire Hall"),
        ("Tuesday 4 June 2024 at 12 noon", "2024-06-04", "12:00", None),
        ("28 May 2024\nDear Councillor\nThe next meeting will be held on 4 June at 7 pm.", "2024-06-04", "19:00", None),
        ("28 May 2024\nA meeting will be held as follows:\n# Tuesday 4 June 2024\n7 pm", "2024-06-04", "19:00", None),
        (
            "Cynhelir cyfarfod yn Neuadd y Felin nos Fawrth, 4 Mehefin 2024 am 7 o'r gloch",
            "2024-06-04",
            "19:00",
            "Neuadd y Felin",
        ),
        ("4 June 2024 7:30 in the Mill Hall\n____________", "2024-06-04", "19:30", "Mill Hall"),
        ("4 June 2024 at 7.30pm in the Mill Hall\nAgenda & Summons to Councillors", "2024-06-04", "19:30", "Mill Hall"),
        ("4 June 2024\nTime: 7 pm Venue: Mill Hall", "2024-06-04", "19:00", "Mill Hall"),
        ("4 June 2024\nYou are summoned to a meeting at the Mill Hall at 19.30.", "2024-06-04", "19:30", "Mill Hall"),
        (
            "Tuesday, 4 June 2024 in Main Conference Room, Service Headquarters, Ashby commencing at 10.00 am.",
            "2024-06-04",
            "10:00",
            "Main Conference Room, Service Headquarters, Ashby",
        ),
        ("Tuesday 4 June 2024 on the rising of Cabinet", "2024-06-04", None, None),
        (
            "Dyddiad / Date: 12 Mehefin / June 2031\nAmser / Time: 10.00 am\nLleoliad / Venue: County Hall",
            "2031-06-12",
            "10:00",
            "County Hall",
        ),
        (
            "Thursday 8 March 2031\n7pm - Meeting Room 1 - Ashby Guildhall",
            "2031-03-08",
            "19:00",
            "Meeting Room 1 - Ashby Guildhall",
        ),
    ],
)
def test_date_time_and_venue(line: str, date: str, time: str | None, venue: str | None) -> None:
    meeting = meeting_of(f"# Ashby Borough Council\n# Planning Committee\n{line}")
    plain = meeting.model_dump(mode="json")
    assert (plain["date"], plain["time"], plain["venue"]) == (date, time, venue)


@pytest.mark.parametrize(
    "text",
    [
        "Deadline for questions\n31 May 2024 at 12 noon\nA meeting will be held on 4 June 2024 at 6 pm.",
        "The meeting postponed from Tuesday 21 May 2024 will now be held on 4 June 2024 at 6 pm.",
        "The meeting originally scheduled for 21 May 2024 will be held on 4 June 2024 at 6 pm.",
        "The meeting was first planned for 28 May 2024.\nTuesday 4 June 2024 at 6 pm",
        "Tuesday 4 June 2024\n6.00 pm\nA site visit will be held on 31 May 2024 at 10.00 am.",
        "Date: 4 June 2024\nTime: 6.00 pm\nThe Green Group meeting is on 3 June 2024 at 7.00 pm.",
        "A meeting held on 4 June 2024.\nTime: 6 pm\nThe minute of the meeting of 7 May 2024 was held as read.",
    ],
)
def test_the_dates_of_other_meetings_are_not_chosen(text: str) -> None:
    meeting = meeting_of(f"# Ashby Borough Council\n# Planning Committee\n{text}")
    assert (str(meeting.date), str(meeting.time)) == ("2024-06-04", "18:00:00")


def test_both_names_of_a_council_may_be_on_one_line() -> None:
    assert meeting_of("Cyngor Sir Elmfan / Elmvale County Council\n4 June 2024").council == "Elmvale County Council"


@pytest.mark.parametrize(
    ("words", "time"),
    [("at Ten o'clock forenoon", "10:00"), ("at half past seven", "19:30"), ("at a quarter to eight p.m.", "19:45")],
)
def test_a_time_in_words(words: str, time: str) -> None:
    meeting = meeting_of(f"# Ashby Parish Council\nA meeting will be held on 4 June 2024 {words}.")
    assert meeting.time is not None
    assert meeting.time.strftime("%H:%M") == time


def test_a_bilingual_letterhead_gives_the_name_in_the_language_of_the_summons() -> None:
    heads = "Cyngor Tref Elmfan\nElmvale Town Council\n"
    english = meeting_of(f"{heads}A meeting of the Planning Committee will be held on 4 June 2024 at 7 pm.")
    both = meeting_of(f"{heads}Cynhelir cyfarfod ar 4 Mehefin 2024.\nA meeting will be held on 4 June 2024.")
    assert [english.council, both.council] == ["Elmvale Town Council", "Cyngor Tref Elmfan"]


def test_fields_in_columns_are_read_down_each_column() -> None:
    rows = [
        ("Date", "Contact"),
        ("Thursday, 5 June", "Ben Elm, Scrutiny Officer"),
        ("2031 at 10 am", "Tel: 01632 960333"),
    ]
    lines = [
        line_at(text, x, 100 + 13 * row)
        for row, pair in enumerate(rows)
        for x, text in zip((60, 300), pair, strict=True)
    ]
    assert [line.text for line in by_columns(lines)] == [*(left for left, _ in rows), *(right for _, right in rows)]
    forms = [line_at("Tel:", 60, 100), line_at("01632 960333", 150, 100)]
    assert list(by_columns(forms)) == forms


def test_a_label_centred_vertically_beside_its_value() -> None:
    value = [
        line_at(text, 200, 100 + 13 * row)
        for row, text in enumerate(("Council Chamber, Town Hall", "Elm Square", "Elmby"))
    ]
    label = line_at("Venue:", 60, 113)
    found = venue_of(
        FrontMatter([line_at("Time:", 60, 70), line_at("6.00 pm", 200, 70), value[0], label, *value[1:]]),
        [],
        FieldChooser(),
    )
    assert found is not None
    assert found[0] == "Council Chamber, Town Hall Elm Square Elmby"


def line_at(text: str, x: float, y: float) -> Block:
    box = Box(x, y, x + 5 * len(text), y + 10)
    return replace(Block("paragraph", text, lines=[Line(1, [Segment(text, box, [])])]).copy(), role=BEFORE_ITEMS)


def test_a_council_over_two_lines() -> None:
    meeting = meeting_of("# ASH & ELM\n# PARISH COUNCIL\n4 June 2024")
    assert (meeting.council, meeting.committee) == ("ASH & ELM PARISH COUNCIL", "ASH & ELM PARISH COUNCIL")


@pytest.mark.parametrize(
    "line",
    ["Despatched: 28.05.24", "Published: Tuesday 28 May 2024", "Dated this 28th day of May 2024", "28 May 2024",
     "Date of publication: 28/05/2024", "Agenda issued on 28 May 2024"],
)  # fmt: skip
def test_published(line: str) -> None:
    meeting = meeting_of(f"# Ashby Borough Council\nPlanning Committee\nTuesday, 4 June 2024 at 6.30 pm\n{line}")
    assert meeting.model_dump(mode="json")["published"] == "2024-05-28"


def test_the_chairman_of_a_parish_meeting_signs() -> None:
    sheet = "Parish Meeting of Ashby\n8 May 2031 at 7 pm\n# AGENDA\n1. Minutes\n2. Accounts\nAnn O Fern\nChairman"
    found = read_meeting([paper_of(sheet)], context())
    assert found is not None
    assert [(one.name, one.role) for one in found.signatories] == [("Ann O Fern", "Chairman")]


def test_a_contact_is_not_a_signatory() -> None:
    ask = "Ann Ash, Chief Officer, Mill House\nPlease ask for:\nTom Fern, Clerk"
    sheet = f"Ashby Council\n4 June 2031\n# AGENDA\n1. Minutes\n2. Close\n{ask}"
    found = read_meeting([paper_of(sheet)], context())
    assert found is not None
    assert [(one.name, one.role) for one in found.signatories] == [("Ann Ash", "Chief Officer")]


def test_a_deadline_is_neither_the_meeting_nor_its_publication() -> None:
    meeting = meeting_of(
        "# Ashby Borough Council\nTuesday, 4 June 2024 at 6.30 pm\nSpeakers must register by noon on 3 June 2024."
    )
    assert (str(meeting.date), meeting.published) == ("2024-06-04", None)


def test_the_end_time_is_not_the_start_time() -> None:
    meeting = meeting_of("# Ashby Borough Council\nTuesday, 4 June 2024\nThe meeting is expected to end by 9.30 pm.")
    assert meeting.time is None


@pytest.mark.parametrize(
    ("line", "kind"),
    [
        ("Annual Meeting of the Council", "annual"),
        ("EXTRAORDINARY MEETING", "extraordinary"),
        ("Ordinary Meeting", "ordinary"),
        ("# Agenda for the Annual\n\n# Council Meeting", "annual"),
        ("Special Educational Needs Panel", None),
    ],
)
def test_kind(line: str, kind: str | None) -> None:
    assert meeting_of(f"# Ashby Borough Council\n{line}\n4 June 2024 at 7 pm").kind == kind


@pytest.mark.parametrize(
    ("heading", "committee"),
    [
        ("# Ashby Parish Council", "Ashby Parish Council"),
        ("# Ashby Parish Council\n# Planning Committee", "Planning Committee"),
        ("# Ashby County Council\nA meeting of the County Council will be held on 4 June 2024.", "County Council"),
        ("# Ashby District Council\n# Audit & Standards Sub-Committee (2)", "Audit & Standards Sub-Committee (2)"),
        ("# Ashby District Council\nClerk to the Council", None),
        ("# Ashby District Council\n# Planning Committee Meeting", "Planning Committee"),
        ("# Ashby District Council\n# Extraordinary Council Meeting", "Council"),
        ("# Ashby Town Council Finance Committee", "Finance Committee"),
        ("# ASHBY BOROUGH COUNCIL\n# MEETING OF CABINET", "CABINET"),
        ("A meeting of the CABINET will be held.\nAnn Ash\nChief Executive", "CABINET"),
        ("# Ashby Borough Council\nCabinet\nMember Support, Resources, Ashby Borough Council", "Cabinet"),
        ("# Ashby Fire Authority", "Ashby Fire Authority"),
        (
            "# Ash & Elm Fire Authority\nA meeting of the ASH AND ELM FIRE AUTHORITY will meet.\n# Combined Authority",
            "Ash & Elm Fire Authority",
        ),
        ("# Ashby Borough Council\n# Record of Decisions\n# Executive", "Executive"),
        ("Cynhelir cyfarfod o'r Pwyllgor Craffu yn Neuadd y Sir", "Pwyllgor Craffu"),
        ("Ashby Borough Council - Planning Committee", "Planning Committee"),
        ("Minutes of the Proceedings of a Meeting of the Planning Committee held", "Planning Committee"),
        ("Minutes of Planning, Parks and Licensing Committee held", "Planning, Parks and Licensing Committee"),
        ("Cabinet Member for Culture, Leisure & Sport", "Cabinet Member for Culture, Leisure & Sport"),
        ("Finance Committee Meeting 4 June 2024", "Finance Committee"),
        ("Meeting: Cabinet (Councillors Ash (Chair) and Elm)", "Cabinet"),
        ("Public Document Pack Agenda for Licensing Panel", "Licensing Panel"),
        ("Notice of Meeting CABINET", "CABINET"),
        ("# Ashby District Council\nA meeting of the Labour Group will be held first.", None),
        ("Meeting: Overview and Scrutiny", "Overview and Scrutiny"),
        ("A meeting of the Shareholder Group will be held.", "Shareholder Group"),
        ("# Ashby District Council\n# Development Management", "Development Management"),
        ("# Ashby District Council\n# Head of Planning", None),
        ("Decision Session - Executive Member for Roads", "Decision Session - Executive Member for Roads"),
    ],
)
def test_committee(heading: str, committee: str | None) -> None:
    assert meeting_of(f"{heading}\n4 June 2024 at 7 pm").committee == committee


def test_values_from_the_properties_get_a_diagnostic() -> None:
    title = "(Public Pack)Agenda Document for Cabinet, 04/06/2024 10:00"
    ctx = context({"Title": title, "Author": "Ashby Borough Council"})
    meeting = read_meeting([paper_of(f"Cabinet\n{ITEMS}")], ctx)
    assert meeting is not None
    assert (meeting.council, meeting.committee, str(meeting.date)) == ("Ashby Borough Council", "Cabinet", "2024-06-04")
    assert meeting.time is not None
    assert [note.code for note in ctx.diagnostics] == ["meeting-from-properties"] * 3
    assert all(f"({note.value})" in note.message for note in ctx.diagnostics)


@pytest.mark.parametrize(("more", "place"), [("", "Ambry"), (" They are in Ashby.", "Ashby")])
def test_the_text_overrides_a_council_that_only_the_properties_name(more: str, place: str) -> None:
    items = "1. To hear from Ambry Parish Council.\n2. To see the swings (ask clerk@ambry.example)."
    paper = paper_of(f"Annual Parish Meeting\nTuesday 4 June 2024\nAgenda\n{items}{more}")
    meeting = read_meeting([paper], context({"Author": "Ashby Parish Council"}))
    assert meeting.council == f"{place} Parish Council"


@pytest.mark.parametrize(("heading", "committee"), [("Pier Committee", "Pier Committee"), ("Mill Hall", "Cabinet")])
def test_a_printed_committee_overrides_the_title_of_another_meeting(heading: str, committee: str) -> None:
    ctx = context({"Title": "(Public Pack)Agenda Document for Cabinet, 11/06/2024 10:00"})
    assert read_meeting([paper_of(f"{heading}\nTuesday 4 June 2024 at 10 am\n{ITEMS}")], ctx).committee == committee


def test_a_printed_date_overrides_the_properties() -> None:
    ctx = context({"Title": "(Public Pack)Agenda Document for Cabinet, 11/06/2024 10:00"})
    meeting = read_meeting([paper_of(f"Cabinet\nTuesday 4 June 2024 at 10 am\n{ITEMS}")], ctx)
    assert meeting is not None
    assert str(meeting.date) == "2024-06-04"
    assert "meeting-conflict" in [note.code for note in ctx.diagnostics]


def test_a_wrong_weekday_is_reported() -> None:
    ctx = context()
    read_meeting([paper_of(f"Ashby Parish Council\nMonday 4 June 2024 at 7 pm\n{ITEMS}")], ctx)
    assert [note.code for note in ctx.diagnostics] == ["date-weekday-mismatch"]


def test_the_council_of_a_logo_cites_the_picture() -> None:
    paper = paper_of(f"Cabinet\n4 June 2024 at 10 am\n{ITEMS}")
    paper.pages[0].images.append(Image(Box(10, 10, 90, 40), "Logo of Ashby Borough Council"))
    ctx = context()
    meeting = read_meeting([paper], ctx)
    assert meeting is not None
    assert meeting.council == "Ashby Borough Council"
    assert [note.code for note in ctx.diagnostics] == ["alternative-text-used"]
    assert (10, 10, 90, 40) in [where.bbox for where in meeting.where]


def test_the_pages_of_a_meeting_are_cited_in_order() -> None:
    paper = paper_of(f"Cabinet\n4 June 2024 at 10 am\n{ITEMS}")
    paper.pages[0].images.append(Image(Box(10, 10, 90, 40), "Logo of Ashby Borough Council"))
    for index, block in enumerate(paper.items):
        block.pages = (2 if index else 1,)
    assert [where.page for where in read_meeting([paper], context()).where] == [1, 1, 2]


def test_a_council_named_only_in_the_text_gets_a_diagnostic() -> None:
    ctx = context()
    front = paper_of(
        "Cabinet\n4 June 2024 at 10 am\n# AGENDA\n1. Apologies\n2. Pay policy of Ashby Borough Council\n3. Close"
    )
    other = paper_of("A report to Ashby Borough Council.\nThe grant to Corby Town Council was paid.", "report")
    meeting = read_meeting([front, other], ctx)
    assert meeting is not None
    assert meeting.council == "Ashby Borough Council"
    assert [note.code for note in ctx.diagnostics] == ["council-from-text"]
    assert ctx.diagnostics[0].message.endswith(f"mentions {ctx.diagnostics[0].value}.")


@pytest.mark.parametrize(
    ("text", "name", "role", "email"),
    [
        (
            "Signed: A Ash, Clerk, 4 Mill Lane, Ashby. Email: clerk@ashby.example",
            "A Ash",
            "Clerk",
            "clerk@ashby.example",
        ),
        ("Yours sincerely\nAnn Ash", "Ann Ash", None, None),
        ("Ann Ash\nChief Executive\nDemocratic Services Officer Contact Details", "Ann Ash", "Chief Executive", None),
    ],
)
def test_signatory(text: str, name: str, role: str | None, email: str | None) -> None:
    meeting = meeting_of(f"# Ashby Parish Council\nA meeting will be held on 4 June 2024 at 7 pm.\n{text}")
    assert [(one.name, one.role) for one in meeting.signatories] == [(name, role)]
    assert [one.email for one in meeting.contacts] == ([email] if email else [])


def test_a_covering_letter() -> None:
    letter = paper_of(
        "Ashby Borough Council\n"
        "| Ask for: | Perpetua Lock |\n| Direct Dial: | 01632 960877 |\n| Date: | 6 June 2024 |\n"
        "Dear Member\n# CABINET - TUESDAY, 4 JUNE 2024\nEnclosed is a report that was not ready.\nYours sincerely\n"
        "Leofric Ash\nBorough Solicitor",
        "supplement_letter",
    )
    assert meeting_lines(read_meeting([letter], context())) == [
        "council: Ashby Borough Council",
        "committee: CABINET",
        "date: 2024-06-04",
        "published: 2024-06-06",
        "supplement: True",
        "contact: Perpetua Lock, 01632 960877",
        "signed: Leofric Ash, Borough Solicitor",
    ]


def test_standalone_minutes_have_no_meeting() -> None:
    assert read_meeting([paper_of("Minutes of the meeting held on 4 June 2024", "minutes")], context()) is None


def test_a_heading_that_became_a_running_head_beats_the_date_of_the_summons() -> None:
    paper = paper_of(f"Ann Ash, Chief Executive\nDate: 27 May 2024\n{ITEMS}")
    for text in ("Cabinet", "Tuesday 4 June 2024", "6.30 pm"):
        paper.pages[0].furniture.append(Furniture("running_head", text, 1, Box(0, 0, 9, 9)))
    meeting = read_meeting([paper], context())
    assert (str(meeting.date), str(meeting.time), str(meeting.published)) == ("2024-06-04", "18:30:00", "2024-05-27")
