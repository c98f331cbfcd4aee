"""Which item of the agenda a line names."""

import pytest

from agendaparse.document import Block
from agendaparse.split.contents import Contents
from tests.split.build import block

TITLES = {
    "3": "Pier Repairs Fund", "4.1": "30/00123/FUL - Tanners Barn Pound Lane", "5a": "Work Plan",
    "6": "Budget Quarter 1", "7": "Budget Quarter 2", "8": "Audit Committee",
}  # fmt: skip
CONTENTS = Contents(TITLES.items())


@pytest.mark.parametrize(
    ("line", "item", "has_number"),
    [
        ("PIER REPAIRS", "3", False),
        ("DC-30-00123", "4.1", False),
        ("Pier Repairs 2030/31", "3", False),
        ("Pier Repairs 04.05.30", "3", False),
        ("Pier Repairs 2030", "3", False),
        ("Workplan", "5a", False),
        ("Budget Quarter 2", "7", False),
        ("Item 5 (a) - Work Plan", "5a", True),
        ("Item 9 - Work Plan", "5a", False),
        ("3. Pier Repairs Fund", "3", False),
        ("4.1 30/00123/FUL Expires in May", "4.1", True),
        ("Reference: 30/00123/FUL", "4.1", False),
    ],
)
def test_a_line_names_an_item_by_its_title_or_reference(line, item, has_number):
    mention = CONTENTS.named_by(block(line))
    assert (mention.entry.number, mention.has_number) == (item, has_number)


@pytest.mark.parametrize(
    "line",
    [
        block("Pier"),
        block("Budget Quarter"),
        block("AUDIT COMMITTEE"),
        block("28/00999/FUL - Tanners Barn Pound Lane"),
        block("30/00123/FUL" + " and so on" * 11),
        Block("list_item", "Work Plan", label="•"),
    ],
)
def test_an_ambiguous_line_a_letterhead_and_running_text_name_no_item(line):
    assert CONTENTS.named_by(line) is None


def test_an_item_without_a_number_is_not_named_by_one():
    assert not Contents([(None, "Work Plan")]).named_by(block("Item 3 - Work Plan")).has_number


def test_a_word_of_very_many_titles_is_not_looked_up():
    contents = Contents([("1", "Pier Repairs Fund"), *((None, f"Pier Repairs Lot A{n} B{n}") for n in range(30))])
    assert contents.named_by(block("Pier Repairs")) is None


def test_a_paper_is_named_by_its_exact_title_above_its_text():
    assert CONTENTS.named_at_top([block("Pier Repairs"), block("Work Plan")]).entry.number == "5a"
    assert CONTENTS.named_at_top([block("The pier was built in oak."), block("Work Plan")]) is None
