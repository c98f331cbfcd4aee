"""Times of a timetable, and the item numbers that look like them."""

import pytest

import agendaparse
from agendaparse.grammar.numbers.time_slots import are_times


@pytest.mark.parametrize(
    ("labels", "expected"),
    [
        ("10.00 10.15 11.30", True),
        ("10.00 11.00 12.00", True),
        ("10.00 11.00 14.00 15.00", True),
        ("1:00 2:00 3:00", True),
        ("1.00pm 2.00pm 3.00pm", True),
        ("1.00 2.00 3.00", False),
        ("1.00 2.00 4.00 5.00", False),
        ("07.25 08.25 09.25 10.25", False),
    ],
)
def test_are_times(labels: str, expected: bool) -> None:
    assert are_times(labels.split()) is expected


def test_minutes_keep_numbers_that_end_in_the_year() -> None:
    head = "# Minutes of the Parks Committee held on 4 May 2025\n\nPresent: Councillors Ash and Elm\n\n"
    titles = {"01.25": "Apologies", "02.25": "Mill Pond", "03.25": "Hall Roof"}
    body = "".join(f"**{number} {title}**\n\nThe Clerk reported.\n\n" for number, title in titles.items())
    items = agendaparse.parse((head + body).encode(), form="markdown").minutes[0].items
    assert {item.number: item.title for item in items} == titles
