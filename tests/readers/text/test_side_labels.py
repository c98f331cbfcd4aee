"""Plain text without layout, in which labels are above the text that they were beside."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.layout.stages import lay_out
from agendaparse.readers.text.early_labels import in_reading_order
from agendaparse.readers.text.reader import read_text
from agendaparse.readers.text.side_labels import with_side_labels

MINUTES = """Marlbeck Town Council
Minutes of the Parks Committee held on 4 May 2032 at 7.00 pm

Present:

Cllrs Ash (Chairman), Elm and Oak

1.

Apologies
There were none.

2.

3.

Minutes
Resolved: That the minutes of the last meeting be signed.

Clock
(a)

The clock has stopped and will be looked at by the clerk before the next meeting of the

committee in June.
"""


def texts(text: str) -> list[tuple[str | None, str]]:
    items = (item for page in lay_out(read_text(text)).pages for item in page.items)
    return [(item.label, item.text) for item in items if isinstance(item, Block)]


def test_numbers_are_put_beside_their_titles() -> None:
    (minutes,) = agendaparse.parse(MINUTES.encode(), form="text").minutes
    assert [(item.number, item.title) for item in minutes.items] == [
        ("1", "Apologies"),
        ("2", "Minutes"),
        ("3", "Clock"),
    ]
    assert [person.person.name for person in minutes.attendance] == ["Ash", "Elm", "Oak"]


def test_a_sentence_continues_over_an_empty_line() -> None:
    assert texts(MINUTES)[-1][1].endswith("of the committee in June.")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("To:\n\nDate:\n\nParks Committee\n\n1.\n\nClock\n", "Parks Committee"),  # it could belong to either label
        ("4\n\nThe clock has stopped.\n\n1.\n\nLamps\n\n2.\n\nTrees\n", "The clock has stopped."),  # a page number
    ],
)
def test_text_whose_label_is_unclear_stays_separate(text: str, expected: str) -> None:
    assert (None, expected) in texts(text)


def test_the_day_of_a_date_is_not_a_paragraph_number() -> None:
    text = with_side_labels("Date:\n\n4 May 2031\n\nTitle:\n\nLamps\n\nThe lamps are lit.\n")
    assert "Date:    4 May 2031" in text.split("\n")


def test_text_with_layout_is_not_rearranged() -> None:
    text = "      Agenda\n\n1.    Clock\n\n(a)\n\n      Lamps\n\n(b)\n\n      Trees\n"
    assert read_text(text).pages[0].runs[0].text == "Agenda"
    assert ("(a)", "Lamps") not in texts(text)


def test_a_lead_in_stays_above_its_list() -> None:
    text = "Present:\n\nCllr Ash\n\nRESOLVED that the Council:\n\n1) Approves the plan.\n\n2) Notes the cost.\n\nEnd\n"
    found = [item.text for page in lay_out(read_text(text)).pages for item in page.items]
    assert found.index("RESOLVED that the Council:") < found.index("Approves the plan.")


@pytest.mark.parametrize(
    ("printed", "read"),
    [
        ("•|31/8|RNLI fair|NEXT MEETING|CLOSE", "•|RNLI fair|31/8|NEXT MEETING|CLOSE"),
        ("•|31/8|Fair|LAMPS", "•|Fair|31/8|LAMPS"),
        ("•|31/8|Fair|31/9|Pier|LAMPS", "•|31/8|Fair|31/9|Pier|LAMPS"),
        ("31/8|Fair|LAMPS", "31/8|Fair|LAMPS"),
    ],
)
def test_a_minute_number_after_a_lone_bullet_moves_to_its_title(printed, read):
    groups = in_reading_order([[line] for line in printed.split("|")])
    assert "|".join(line for (line,) in groups) == read
