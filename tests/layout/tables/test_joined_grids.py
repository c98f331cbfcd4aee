"""Blank rows interrupt the borders of a spreadsheet, also on a page without its header."""

import pytest

from agendaparse.document import Table
from tests.layout.build import layout_pages, page, rule, run, vertical_rule

EDGES = (60, 200, 340, 480)
PAYMENT = ("Reed Fencing", "Gate", "£31.50")


@pytest.mark.parametrize(
    ("above", "next_row", "expected"),
    [
        ([], PAYMENT, 1),
        ([], ("Payer", "Purpose", "Amount"), 2),
        ([run("These sums were noted.", y=170)], PAYMENT, 2),
    ],
)
def test_blocks_without_a_header_are_one_table_if_they_open_a_later_page(above, next_row, expected):
    runs, shapes = list(above), []
    for top, first in (200, PAYMENT), (275, next_row):
        shapes += [rule(EDGES[0], EDGES[-1], top + 20 * row) for row in range(4)]
        shapes += [vertical_rule(x, top, top + 60) for x in EDGES]
        for row, cells in enumerate([first, PAYMENT, PAYMENT]):
            runs += [run(text, x + 4, top + 20 * row + 14) for x, text in zip(EDGES, cells, strict=False)]
    (layout,) = layout_pages(page(runs, shapes=shapes, number=2))
    assert sum(isinstance(item, Table) for item in layout.items) == expected
