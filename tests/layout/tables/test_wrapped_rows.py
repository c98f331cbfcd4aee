"""Lines that wrap inside a drawn cell, but are tagged as rows."""

import pytest

from agendaparse.document import Block, Box, Cell, Table
from agendaparse.layout.tables.cut_rows import join_wrapped_rows


def row(number, top, texts):
    return [
        Cell(number, at, [Block(text=text)] if text else [], page=1, box=Box(100 * at, top, 100 * at + 100, top + 30))
        for at, text in enumerate(texts)
    ]


@pytest.mark.parametrize(
    ("top", "texts", "expected"),
    [
        (0, ["to farms", ""], ["Sell salt to farms"]),
        (30, ["to farms", ""], ["Sell salt", "to farms"]),
        (0, ["to farms", "12"], ["Sell salt", "to farms"]),
        (0, ["Parks", ""], ["Sell salt", "Parks"]),
    ],
)
def test_only_the_rest_of_a_sentence_in_the_same_cell_is_joined(top, texts, expected):
    table = Table([*row(0, 0, ["Sell salt", "40"]), *row(1, top, texts)], "tagged")
    assert [cells[0].text for cells in join_wrapped_rows(table).rows] == expected
