"""Titles with stops in them, and numbers that are out of sequence."""

import pytest

from agendaparse import parse_text
from agendaparse.document import Block
from agendaparse.extractors.minutes.headings.titles import split_heading
from tests.extractors.minutes.build import minutes_of


@pytest.mark.parametrize(
    ("title", "mark"),
    [
        ("Grant to St. Elwin School", " - "),
        ("V.A.T. Return", ": "),
        ("S.137 GRANTS", " – "),
        ("Weir Repairs", "– "),
        ("Weir Repairs", ":-"),
        ("Plan B", ". "),
    ],
)
def test_a_run_in_title(title, mark):
    text = "Nobody had replied by the end of May."
    assert split_heading(Block(text=title + mark + text)) == (title, text)


@pytest.mark.parametrize("text", ["P.C.S.O. Ann Ash reported two thefts.", "A.B.C. Weir Survey - noted."])
def test_initials_start_no_title(text):
    assert not split_heading(Block(text=text))[0]


def test_a_title_keeps_its_address():
    assert "Mill Farm" in split_heading(Block(text="To note an appeal -Mill Farm, Weir Road, Ambry."))[0]


def outline(*headings):
    items = minutes_of(*(f"**{heading}**\nRESOLVED that the report be noted." for heading in headings)).items
    return [(item.number, item.level) for item in items if item.number]


def test_a_house_number_is_no_minute():
    found = outline("3. Apologies", "4. Planning", "40 Weir Road", "5. Finance", "6. Correspondence")
    assert found == [(number, 0) for number in "3456"]


def test_an_item_that_is_taken_first_has_no_sub_items():
    assert outline("3. Police", "1. Apologies", "2. Minutes", "4. Finance") == [(number, 0) for number in "3124"]


@pytest.mark.parametrize(("title", "numbers"), [("Next meeting", "1234"), ("Mill Row", "123")])
def test_a_usual_item_that_a_converter_made_a_bullet(title, numbers):
    text = "# Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    for heading in ("1. Minutes", "2. Finance", "3. Planning"):
        text += f"# **{heading}:**\n\nRESOLVED that the report be noted.\n\n"
    text += f"- 4 **{title}:** The Clerk will write to members.\n"
    assert [item.number for item in parse_text(text).minutes[0].items] == list(numbers)
