"""A name is the text in its position, whatever its words. In the cases, " / " separates paragraphs."""

import pytest

import agendaparse

DISTRICT = "Ambry District Council"
PARISH = "Ambry Parish Council"
RECORD = (
    "Present: Councillors Ann Ash (Chair) and Bo Elm / ## 1. Apologies / None. / ## 2. Pier / RESOLVED that it be let."
)
AGENDA = "Date: 6 May 2031 / Venue: Mill Hall / ## Agenda / 1. Apologies / 2. Minutes / 3. Pier"
NAMES = [
    "Grievances",
    "Ambry in Bloom",
    "Castle Hill Together",
    "St. Elwin Area Committee",
    "Ferries Act 1957 Panel",
    "Task Group - Keeping the rural buses running through the winter months",
    "Members' Allowances Panel",
    "Staff Committee - Appeals Panel",
]


def parse(text):
    return agendaparse.parse_text(text.replace(" / ", "\n\n"))


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("council", [DISTRICT, PARISH])
@pytest.mark.parametrize("name", NAMES)
def test_a_committee_is_read_whole(council, name):
    assert parse(f"# {council} / # {name} / {AGENDA}").meeting.committee == name
    (minutes,) = parse(
        f"# {council} / Minutes of a meeting of the {name} held at Mill Hall on 6 May 2031 / {RECORD}"
    ).minutes
    assert (minutes.committee, minutes.venue) == (name, "Mill Hall")


@pytest.mark.parametrize(
    "line",
    [
        "Serving Our Village", "# Working for you", "# The Old Forge, Mill Lane", "# Parish Office", "# Annual Meeting",
        "# Clerk: Ann Ash", "# Mrs Ann Ash", "# Notice of Meeting", "# May Meeting", "# Meeting at Ambry Barn",
        "A meeting of APC will be held as follows.", "Meeting: Ordinary", "# 2031/32",
        "# Ann Ash, Parish Clerk", "# Meeting Details", "# Order of Business", "# Ambry Barn on",
        "# Cyngor Cymuned Ambri", "# Serving the Village", "# Amended Agenda", "# Precept Meeting", "# Tuesday",
        "# Municipal Year 2031/32", "# Local Government Act 1972", "# To All Councillors", "# Chairman Ann Ash",
        "# OFFICIAL", "# County of Elm", "Meeting: In Person",
    ],
)  # fmt: skip
def test_other_lines_of_a_heading_are_no_committee(line):
    assert parse(f"# {PARISH} / {line} / {AGENDA}").meeting.committee == PARISH


@pytest.mark.parametrize(
    ("lines", "committee"),
    [
        ("Committee Name: Grievances", "Grievances"),
        ("# Pier Committee – Agenda Pack", "Pier Committee"),
        ("A meeting of the Pier Committee of the Council will be held.", "Pier Committee"),
        ("A meeting of the Pier Committee is due to be held.", "Pier Committee"),
        ("A meeting of the Pier Committee has been arranged to take place.", "Pier Committee"),
        ("A meeting of the Pier (North) Committee has been arranged to take place.", "Pier (North) Committee"),
        ("A meeting of the Pier Committee - North is due to be held.", "Pier Committee - North"),
        ("A meeting of the Pier Committee - Mill Hall on Tuesday.", "Pier Committee"),
        ("# A Place to Grow", None),
        ("# Putting Residents First", None),
        ("# Nether Wessex", None),
        ("# Best Value", "Best Value"),
        ("# Harbour", "Harbour"),
        ("# Climate", "Climate"),
        ("# Elmbury", None),
        ("# Wessexshire", None),
        ("# Democratic Services", None),
        ("# Annual Meeting", "Council"),
        ("# quayside folk / # Annual Meeting", None),
        ("# Grievances / # Pier Matters", None),
    ],
)
def test_where_a_name_ends(lines, committee):
    assert parse(f"# {DISTRICT} / {lines} / {AGENDA}").meeting.committee == committee


@pytest.mark.parametrize(
    "place", ["New Ambry", "All Ambry", "Ambry by Elm", "Ambry sub Elm", "Ambry Forum", "Ambry (Elm)"]
)
def test_a_place_is_read_whole(place):
    council = f"{place} Town Council"
    meeting = parse(f"# {council} / {AGENDA}").meeting
    (minutes,) = parse(f"Minutes of a meeting of {council} held on 6 May 2031 / {RECORD}").minutes
    assert {meeting.council, meeting.committee, minutes.council, minutes.committee} == {council}


@pytest.mark.parametrize(
    ("heading", "council", "committee"),
    [
        (f"# {PARISH} / Minutes of the Reconvened Meeting", PARISH, PARISH),
        (f"# {PARISH} / Minutes of the Third Meeting", PARISH, PARISH),
        (f"# {PARISH} / Minutes of the Allotments Meeting", PARISH, "Allotments"),
        (f"# {PARISH} / # Leisure Services / Minutes of the meeting", PARISH, "Leisure Services"),
        (f"# {DISTRICT} / Minutes of the Budget Meeting", DISTRICT, "Council"),
        (f"# {DISTRICT} Meeting / Minutes of the meeting", DISTRICT, "Council"),
        (f"Minutes of the AGM of {PARISH}", PARISH, PARISH),
        (f"Minutes of a meeting of the Full {PARISH}", PARISH, PARISH),
        (f"Minutes of a meeting of {PARISH} and Elm Parish Council", PARISH, PARISH),
        (f"Minutes of a meeting of the Pier Working Group of {PARISH}", PARISH, "Pier Working Group"),
        (f"# Borough {PARISH} / Minutes of the Pier Committee", f"Borough {PARISH}", "Pier Committee"),
    ],
)
def test_whose_minutes_they_are(heading, council, committee):
    (minutes,) = parse(f"{heading} held on 6 May 2031 / {RECORD}").minutes
    assert (minutes.council, minutes.committee) == (council, committee)


def test_a_council_that_is_only_mentioned_is_not_the_publisher():
    assert parse(f"# Pier Committee / {AGENDA} / 4. Letter from {DISTRICT}").meeting.council is None
    heading = "Minutes of a meeting of the Parish Council held on 6 May 2031"
    assert parse(f"{heading} / {RECORD} / Write to {DISTRICT} at bins@ambry.example.").minutes[0].council is None


def test_a_name_does_not_start_in_the_sentence_before():
    heading = "Minutes of a meeting of the Parish Council held in Ambry on 6 May 2031"
    assert (
        parse(f"{heading} / {RECORD} / It floods in Ambry. The Parish Council will write.").minutes[0].council is None
    )


@pytest.mark.parametrize("title", ["Previous Minutes -", "Annex B: Minutes of", "Last Meeting Minutes:"])
def test_the_date_in_the_title_of_minutes(title):
    assert str(parse(f"# {title} 6 May 2031 / {RECORD}").minutes[0].date) == "2031-05-06"


def test_the_heading_above_an_agenda_that_is_a_typed_table():
    table = "Item No. | Title | Page No.\n1. | Minutes | 1 - 2\n2. | Interests | \n3. | Pier | 3 - 6"
    meeting = parse(f"{DISTRICT}\nPier Committee\nDate: 6 May 2031 / Agenda\n{table}").meeting
    assert (meeting.committee, str(meeting.date)) == ("Pier Committee", "2031-05-06")


def test_a_sentence_is_not_a_committee():
    (minutes,) = parse(f"Members stood in silence. / {RECORD}").minutes
    assert minutes.committee is None


@pytest.mark.parametrize("name", ["Roads Cabinet Committee", NAMES[5]])
def test_the_committee_of_a_report_is_read_whole(name):
    text = f"**PIER RENTS** / **{name} - 6 May 2031** / Report of: Treasurer / ## Recommendation / That rents rise."
    assert parse(text).reports[0].committee == name


@pytest.mark.parametrize(
    ("line", "committee"),
    [("Wessex", PARISH), ("North Ambryshire", PARISH), ("Ann Ash", PARISH), ("Open Spaces", "Open Spaces")],
)
def test_a_county_or_a_person_under_a_parish_is_not_its_committee(line, committee):
    assert parse(f"{PARISH} / {line} / {AGENDA}").meeting.committee == committee


@pytest.mark.parametrize("line", ["Harbour Users", "Climate Change"])
def test_a_districts_committee_may_be_shaped_like_a_person(line):
    assert parse(f"{DISTRICT} / {line} / {AGENDA}").meeting.committee == line


def test_full_is_no_part_of_a_name_that_is_also_printed_without_it():
    assert parse(f"Full {PARISH} / A meeting of {PARISH} will be held. / {AGENDA}").meeting.council == PARISH


def test_full_in_a_letterhead_is_part_of_the_place():
    meeting = parse(f"Full {PARISH} / A meeting of Full {PARISH} will be held. / {AGENDA}").meeting
    assert meeting.council == meeting.committee == f"Full {PARISH}"


@pytest.mark.parametrize("paper", ["Newsletter", "Statement"])
def test_a_paper_by_the_council_is_not_part_of_its_name(paper):
    assert parse(f"{paper} by {PARISH} / {AGENDA}").meeting.council == PARISH
