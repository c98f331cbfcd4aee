"""The repair stage joins a lone number to its text."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.common.repair import join_numbers
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.layout.build import run


def at(text, x, y, **style):
    return make_block(lines_of([run(text, x, y, **style)], 1))


def joined(*blocks, by_titles=False):
    before = repr(blocks)
    found = join_numbers(blocks, lambda block: block.full_text in ("4.", "12"), by_titles=by_titles)
    assert repr(blocks) == before
    return [(block.label, block.text) for block in found]


@pytest.mark.parametrize("text", ["Trees", "20 Mill Lane"])
def test_a_number_labels_the_text_beside_it(text):
    assert joined(at("4.", 72, 100), at(text, 140, 100)) == [("4.", text)]


def test_a_number_in_the_margin_finds_its_line_in_any_reading_order():
    blocks = at("4.", 72, 200), at("None.", 140, 100), at("Trees", 140, 200)
    assert joined(*blocks) == [(None, "None."), ("4.", "Trees")]


def test_a_number_does_not_replace_another():
    assert joined(at("4.", 72, 100), at("(a) Oaks", 140, 100)) == [("4.", ""), ("(a)", "Oaks")]


@pytest.mark.parametrize(("before", "count"), [("Meeting no:", 3), ("AGENDA:", 2)])
def test_the_value_of_a_field_is_no_label(before, count):
    assert len(joined(Block(text=before), Block(text="12"), Block(text="Date:"))) == count


@pytest.mark.parametrize("bold", [True, False])
def test_other_numbers_need_emphasised_titles(bold):
    blocks = [Block(text=text) for text in ("FC21", "Trees", "FC22", "Ponds")]
    blocks[1].bold = blocks[3].bold = bold
    assert (joined(*blocks, by_titles=True) == [("FC21", "Trees"), ("FC22", "Ponds")]) == bold


@pytest.mark.parametrize(
    ("lone", "last", "bold", "is_joined"),
    [("620", "3", True, False), ("4", "3", True, True), ("620", "1", True, True), ("620", "3", False, True)],
)
def test_a_large_number_between_consecutive_headings_labels_nothing(lone, last, bold, is_joined):
    above, below = (Block(label=label, text="Grants", bold=bold) for label in ("2", last))
    blocks = join_numbers([above, Block(label=lone), Block(text="Rowing Club"), below], lambda block: not block.text)
    assert bool(blocks[1].text) == is_joined


def test_large_numbers_that_count_on_across_headings_label_items():
    first, second, third = (Block(label=label, text="Finance", bold=True) for label in "123")
    blocks = [first, Block(label="620"), Block(text="Rents"), second, Block(label="621"), Block(text="Fees"), third]
    items = join_numbers(blocks, lambda block: not block.text)[1::2]
    assert [item.full_text for item in items] == ["620 Rents", "621 Fees"]
