"""Tables that touch are parted where their columns change."""

import pytest

from agendaparse.document import Table
from tests.layout.build import layout_pages, page, rule, run, vertical_rule

FIRST = (60, 120, 300, 400, 500)
OTHER = (60, 160, 260, 400, 500)
THIRD = (60, 100, 220, 440, 500)
MERGED = (60, 300, 500)


def shapes_of_tables(*parts, gap=0):
    """The rows and columns of the tables that are found among parts, each given as its lines and number of rows."""
    runs, shapes, top = [], [], 200
    for edges, rows in parts:
        shapes += [rule(edges[0], edges[-1], top + 20 * row) for row in range(rows + 1)]
        shapes += [vertical_rule(x, top, top + 20 * rows) for x in edges]
        runs += [run("Pier", x + 4, top + 20 * row + 14) for row in range(rows) for x in edges[:-1]]
        top += 20 * rows + gap
    (layout,) = layout_pages(page(runs, shapes=shapes))
    return [(len(item.rows), item.width) for item in layout.items if isinstance(item, Table)]


@pytest.mark.parametrize("gap", [0, 2, 4, 8])
def test_tables_with_other_columns_are_parted(gap):
    assert shapes_of_tables((FIRST, 3), (OTHER, 2), (THIRD, 2), gap=gap) == [(3, 4), (2, 4), (2, 4)]


@pytest.mark.parametrize(
    "parts",
    [
        [(FIRST, 2), (OTHER, 2), (FIRST, 2)],
        [(FIRST, 3), (MERGED, 3)],
        [(FIRST, 5), (OTHER, 1)],
        [(OTHER, 1), (FIRST, 5)],
        [(FIRST, 3), ((60, 160, 300, 400, 500), 3)],
    ],
    ids=["an inner table", "merged cells", "an odd last row", "an odd first row", "one moved line"],
)
def test_one_table_with_irregular_rows_stays_whole(parts):
    assert [rows for rows, _ in shapes_of_tables(*parts)] == [6]
