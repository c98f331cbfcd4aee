"""The view of text as rows, columns and cells."""

import pytest

from agendaparse.document import Block, Box
from agendaparse.document.rows import (
    TextCell,
    entry_beside,
    grid_cells,
    group_into_columns,
    group_into_rows,
    in_one_column,
    is_next_row,
    printed_blocks,
    with_positions,
)
from tests.extractors.minutes.build import table


def cell(text, x, y, page=1):
    return TextCell(text, page, Box(x, y, x + 40, y + 10), Block(text=text))


def texts(groups):
    return [[one.text for one in group] for group in groups]


def test_rows_go_down_each_page_and_from_left_to_right():
    cells = [cell("d", 0, 100, page=2), cell("b", 200, 98), cell("c", 0, 112), cell("a", 0, 100)]
    assert texts(group_into_rows(cells)) == [["a", "b"], ["c"], ["d"]]


def test_columns_go_from_left_to_right():
    cells = [cell("b", 200, 0), cell("a", 0, 0), cell("c", 3, 12)]
    columns = group_into_columns(cells, lambda one: one.box, lambda a, b: in_one_column(a, b, 8))
    assert texts(columns) == [["a", "c"], ["b"]]


def test_a_table_without_geometry_has_the_same_rows_as_a_printed_one():
    items = [Block(text="Present"), table(["Ash\nElm", "Chair"], ["", "Clerk"])]
    assert texts(group_into_rows(grid_cells(with_positions(items)))) == [
        ["Present"],
        ["Ash", "Chair"],
        ["Elm"],
        ["Clerk"],
    ]


@pytest.mark.parametrize(("height", "entry"), [(5, 0), (29, 0), (30, 1), (99, 2)])
def test_the_entry_beside_a_height(height, entry):
    assert entry_beside([10, 30, 60], height) == entry


@pytest.mark.parametrize(("y", "page", "is_next"), [(3, 1, False), (12, 1, True), (16, 1, False), (12, 2, False)])
def test_the_next_row_is_lower_on_the_same_page_and_within_a_step(y, page, is_next):
    assert is_next_row(cell("a", 0, 0), cell("b", 0, y, page), 1.5) is is_next


def test_copies_and_tables_lead_to_the_printed_blocks_once():
    source, grid = Block(text="Present"), table(["Ash", "Elm"])
    items = [source.copy(), source.copy(), Block(table=grid), grid]
    assert [block.text for block in printed_blocks(items)] == ["Present", "Ash", "Elm"]
