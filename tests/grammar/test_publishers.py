"""The publisher's name in a heading."""

import pytest

from agendaparse.grammar.meetings.publishers import council_in_letterhead, organisation_in_heading


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("AMBRY COUNTY COUNCIL – RECORD OF DECISION", "AMBRY COUNTY COUNCIL"),
        ("Shire of Ambry", "Shire of Ambry"),
        ("City of Ambry Parks Commission", None),
        ("Response to Elm District Council", None),
    ],
)
def test_a_letterhead(text: str, name: str | None) -> None:
    assert council_in_letterhead(text) == name


@pytest.mark.parametrize("text", ["Ambry County Hall", "Minutes of the Trust", "Ambry College Road"])
def test_a_place_is_no_organisation(text: str) -> None:
    assert organisation_in_heading(text) is None
