"""The council's name on one line with the title of the minutes."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.meetings.publishers import split_council_and_title

BODY = "\n\nPresent: Councillors Ann Ash (Chair) and Bo Elm\n\n1. Pier\n\nRESOLVED: That it be painted.\n"


@pytest.mark.parametrize("mark", ["# ", ""], ids=["Markdown", "plain text"])
@pytest.mark.parametrize(
    ("title", "committee"),
    [
        pytest.param("Minutes of Meeting 7th May 2030", "Ambry Town Council", id="the council"),
        pytest.param("Minutes of the Pier Committee held on 7 May 2030", "Pier Committee", id="a committee"),
        pytest.param("DRAFT MINUTES OF THE PIER COMMITTEE HELD ON 7 MAY 2030", "Pier Committee", id="a draft"),
    ],
)
def test_the_council_and_the_committee_are_both_read(mark, title, committee):
    [minutes] = parse_text(f"{mark}Ambry Town Council {title}{BODY}").minutes
    assert (minutes.council, minutes.committee) == ("Ambry Town Council", committee)


@pytest.mark.parametrize(
    "line",
    ["To sign the Ambry Town Council Minutes of 7 May", "Ambry Town Council minutes of 7 May are online"],
    ids=["words before the council", "lower case"],
)
def test_a_mention_of_minutes_is_one_line(line):
    assert split_council_and_title(line) == [line]


def test_draft_is_not_part_of_the_councils_name():
    [minutes] = parse_text(f"# Draft Ambry Town Council Minutes of the meeting held on 7 May 2030{BODY}").minutes
    assert minutes.council == "Ambry Town Council"
