"""A key whose symbols and words are separate blocks."""

from agendaparse.extractors.rag_tables.legend import read_key
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.layout.tables.build import Canvas


def test_a_symbol_is_defined_by_the_words_to_its_right():
    printed = [(80, "Within tolerance"), (230, "Worse than target"), (50, "●"), (200, "▲")]
    blocks = [make_block(lines_of([Canvas().write(x, 100, text)], 1)) for x, text in printed]
    assert read_key(blocks).symbols == {"●": "amber", "▲": "red"}
