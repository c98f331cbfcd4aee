"""The annual meeting of the electors is a body of its own. In the cases, " / " separates paragraphs."""

import pytest

import agendaparse
from agendaparse.document import Box, Furniture
from tests.extractors.front_sheets import context, paper_of, read_meeting
from tests.support.limits import known_limit

COUNCIL = "Ambry Parish Council"
ELECTORS = "Annual Parish Meeting"
RECORD = "Present: Ann Ash (Chair) and Bo Elm / ## 1. Apologies / None. / ## 2. Pier / RESOLVED that it be let."
AGENDA = "## Agenda / 1. Apologies / 2. Minutes of the Annual Parish Meeting / 3. Pier"


def parse(text):
    return agendaparse.parse_text(text.replace(" / ", "\n\n"))


@pytest.mark.parametrize(
    "name",
    [
        ELECTORS, "Annual Town Meeting", "Ambry Annual Parish Meeting", "Annual Ambry Parish Meeting",
        "Ambry cum St. Elwin Annual Village Meeting", "Annual Meeting of the Parish", "Annual Meeting of Electors",
        "Annual Electors' Meeting", "Ambry Parish Annual Assembly",
    ],
)  # fmt: skip
@pytest.mark.parametrize("council", [COUNCIL, None])
def test_the_name_is_read_as_printed(name, council):
    top = f"# {council} / " if council else ""
    (minutes,) = parse(f"{top}Minutes of the {name} held on 6 May 2031 in Mill Hall / {RECORD}").minutes
    assert (minutes.council, minutes.committee, minutes.venue) == (council, name, "Mill Hall")
    assert parse(f"{top}# {name} / 6 May 2031 at 7 pm / {AGENDA}").meeting.committee == name


@pytest.mark.parametrize(
    "heading",
    [
        "DRAFT AGENDA FOR THE 2031 ANNUAL PARISH MEETING / 6 May 2031",
        "Ambry Parish Council Annual Parish Meeting - 6 May 2031",
        "Annual Parish Meeting of Ambry Parish Council / 6 May 2031",
        "Notice of Meeting / 22 April 2031 / Notice is given that the Annual Parish Meeting will be on 6 May 2031.",
        "All residents are invited to the Annual Parish Meeting on 6 May 2031.",
        "Annual Parish Meeting, followed by the Annual Council Meeting / 6 May 2031",
        "Annual Parish Meeting / This is not a council meeting. / 6 May 2031",
        "Annual Parish Meeting / 6 May 2031 / The council meeting starts at 8 pm.",
        "Annual Parish Meeting / 6 May 2031 / Our guests are: / Pier Committee",
        "6 May 2031 at 7 pm / Annual Parish Meeting",
        "22 April 2031 / The Annual Parish Meeting will be held on 6 May 2031 at 7 pm.",
        "Annual Parish Meeting / The annual meeting will be held on 6 May 2031.",
        "Annual Parish Meeting in the Council Meeting Room on 6 May 2031",
        "The Chair invites all electors of the parish to the Annual Parish Meeting on 6 May 2031.",
        "Agenda for the Reconvened Annual Parish Meeting / 6 May 2031",
        "Agenda for the Annual / Parish Meeting / 6 May 2031",
        known_limit(
            "Parish Meeting / 6 May 2031",
            reason="A 'Parish Meeting' without 'Annual' is taken for a meeting of the council.",
        ),
        known_limit(
            "Annual Meeting of Ambry Parish / 6 May 2031",
            reason="An 'Annual Meeting of Ambry Parish' is taken for a meeting of the council.",
        ),
    ],
)
def test_a_heading_calls_the_electors(heading):
    meeting = parse(f"# {COUNCIL} / {heading} / {AGENDA}").meeting
    assert (meeting.council, meeting.committee) == (COUNCIL, ELECTORS)


@pytest.mark.parametrize(
    "heading",
    [
        "Annual Meeting of the Parish Council / 6 May 2031",
        "Annual Parish Council Meeting / 6 May 2031",
        "Annual Meeting / 6 May 2031, following the Annual Parish Meeting",
        "Annual Meeting / 6 May 2031 / Preceded by the / Annual Parish Meeting",
        "Annual Meeting / 6 May 2031 / The Annual Parish Meeting starts at 7 pm.",
        "Annual Parish Meeting and Annual Meeting of the Council / 6 May 2031",
        "Annual Parish Meeting and AGM / 6 May 2031",
        "Annual Parish Meeting, 6 May 2031 / You are summoned to a meeting of the council at 8 pm.",
        "Annual Parish Meeting at 7 pm / Annual Meeting at 8 pm / 6 May 2031",
        "Annual Parish Meeting, 6 May 2031 at 7 pm / Annual Council Meeting, 6 May 2031 at 8 pm",
        "Agenda for the Annual Meeting and Annual Parish Meeting / 6 May 2031",
        "Annual Parish Meeting and the Annual Meeting / 6 May 2031",
        "Annual Parish Meeting and Ordinary Meeting / 6 May 2031",
        "Annual Parish Meeting & Full Council / 6 May 2031",
        "Annual Parish Meeting, 6 May 2031 / After it, you are summoned to a meeting of the council.",
        "6 May 2031 at 7 pm / The Annual Parish Meeting will be held on 20 May 2031.",
        "6 May 2031 at 7 pm / The Annual Parish Meeting will follow at 8 pm.",
        "Meeting on 6 May 2031 / Annual Parish Meeting: 20 May",
        "6 May 2031 / Please bring your reports for the Annual Parish Meeting.",
        "6 May 2031 / Venue: / Town Assembly Rooms",
    ],
)
def test_the_council_keeps_its_own_meeting(heading):
    assert parse(f"# {COUNCIL} / {heading} / {AGENDA}").meeting.committee == COUNCIL


@pytest.mark.parametrize("name", ["Pier Committee", "Annual Town Meeting Working Group"])
def test_a_committee_that_is_named_first_meets(name):
    assert parse(f"# {COUNCIL} / # {name} / {ELECTORS} at 8 pm / 6 May 2031 / {AGENDA}").meeting.committee == name


@pytest.mark.parametrize(
    ("heading", "mention", "stored", "council"),
    [
        ("Ambry Annual Parish Assembly", "", "Ashby Parish Council", None),
        ("Ambry Parish Annual Parish Assembly", "", "Ashby Parish Council", None),
        ("Annual Ambry Parish Meeting", "", "Ashby Parish Council", None),
        ("Ambry Annual Parish Meeting", COUNCIL, "Ashby Parish Council", COUNCIL),
        ("Ambry Pier Committee", COUNCIL, "Ashby Parish Council", COUNCIL),
        ("Ambry Annual Parish Meeting", "", "Ashby and Ambry Parish Council", "Ashby and Ambry Parish Council"),
        (ELECTORS, "", "Ashby Parish Council", "Ashby Parish Council"),
        ("Ambry Area Committee", COUNCIL, "Ashby District Council", "Ashby District Council"),
        ("Ashby and Ambry Pier Committee", COUNCIL, "Ashby Parish Council", "Ashby Parish Council"),
        ("Pier Committee\nVenue: Ambry Village Hall", COUNCIL, "Ashby Parish Council", "Ashby Parish Council"),
    ],
)
def test_the_place_in_the_heading_outranks_the_properties(heading, mention, stored, council):
    paper = paper_of(f"{heading}\n6 May 2031\nAgenda\n1. The bus to Ashby\n2. To hear from {mention or 'clubs'}.")
    assert read_meeting([paper], context({"Title": stored})).council == council


def test_minutes_may_be_from_the_meeting():
    text = f"# {COUNCIL} / Minutes from the {ELECTORS} held on 6 May 2031 / {RECORD}"
    assert parse(text).minutes[0].committee == ELECTORS


@pytest.mark.parametrize(
    ("below", "committee"),
    [
        ("## A.G.M. Agenda / 1. Election of Chair / 2. Accounts", COUNCIL),
        ("4. Items for the agenda of the next council meeting", ELECTORS),
        ("The Annual Council Meeting", ELECTORS),
    ],
)
def test_a_paper_with_both_agendas_is_the_councils(below, committee):
    assert parse(f"# {COUNCIL} / # {ELECTORS} / 6 May 2031 / {AGENDA} / {below}").meeting.committee == committee


def test_a_youth_council_in_the_text_is_not_the_publisher():
    text = f"Minutes of the Ambry {ELECTORS} held on 6 May 2031 / {RECORD} / We thanked Ambry Youth Parish Council."
    assert parse(text).minutes[0].council is None


def test_the_name_may_be_only_in_the_running_head():
    paper = paper_of(f"{COUNCIL}\n6 May 2031\nAgenda\n1. Apologies\n2. Pier")
    paper.pages[0].furniture.append(Furniture("running_head", ELECTORS, 1, Box(60, 20, 300, 32)))
    assert read_meeting([paper], context()).committee == ELECTORS


@pytest.mark.parametrize(
    ("sentence", "council"),
    [
        ("Before the meeting a ranger from Ambry spoke about the dunes, and answered questions on grazing.", None),
        ("A ranger from Ambry spoke first.", None),
        ("The Chair welcomed the vicar of Ambry to the meeting on behalf of all.", None),
        ("A silence was held for the late Ambry postmaster.", None),
        ("The meeting was held in the old Ambry school.", COUNCIL),
        ("Members are summoned to attend at Ambry school.", COUNCIL),
        ("There will be a meeting at Ambry village hall.", COUNCIL),
        ("7pm in Ambry village hall.", COUNCIL),
        ("Councillors met in Ambry village hall.", COUNCIL),
        ("A ranger spoke about a meeting in Ambry.", None),
        ("The Reading Room, Ambry Green.", COUNCIL),
    ],
)
def test_only_a_sentence_that_calls_the_meeting_confirms_a_council(sentence, council):
    title = "# Minutes of a meeting of the Parish Council held on 6 May 2031"
    assert parse(f"{title} / {sentence} / {RECORD} / The ladders belong to {COUNCIL}.").minutes[0].council == council
