"""A corrected cell follows its row into today's tables, and the rest of the saved grid replaces nothing."""

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections import Corrections, correct
from tests.corrections.changes import at, change, codes
from tests.corrections.decided_item import ITEM, pack

HEAD = ["Berth", "Fee", "Deposit"]
NORTH = ["North", "412", "50"]
SOUTH = ["South", "365", "50"]
SLIP = ["Slipway", "Day", "Week"]
CRANE = ["Crane", "75", "75"]
OTHER = ["Dock", "365", "50"]
SAVED = [NORTH, SOUTH, SLIP, CRANE]


def saved_change(cells):
    value = [[cells.get((row, column), text) for column, text in enumerate(texts)] for row, texts in enumerate(SAVED)]
    return change("correct", f"{ITEM}.tables[0].rows", record={"columns": HEAD}, where=at(100), read=SAVED, value=value)


def pack_of(grids):
    return pack(tables=[m.Table(columns=columns, rows=rows, where=at(100)) for columns, *rows in grids])


def changed(grids, cells):
    """The new text of each cell that changes, by its table, row (0 for the headings) and column, and the warnings."""
    result = correct(pack_of(grids), [saved_change(cells)])
    after = [[table.columns, *table.rows] for table in result.minutes[0].items[1].tables]
    differences = {
        (table, row, column): text
        for table, (old_rows, rows) in enumerate(zip(grids, after, strict=True))
        for row, (old_texts, texts) in enumerate(zip(old_rows, rows, strict=True))
        for column, (old, text) in enumerate(zip(old_texts, texts, strict=True))
        if old != text
    }
    return differences, codes(result)


SPLIT = [[HEAD, NORTH, SOUTH], [SLIP, CRANE]]


@pytest.mark.parametrize(
    ("grids", "cell", "expected"),
    [
        (SPLIT, (1, 1), (0, 2, 1)),
        (SPLIT, (3, 2), (1, 1, 2)),
        (SPLIT, (2, 1), (1, 0, 1)),  # the row is now the headings
        ([[["Place", "", ""], OTHER, SOUTH, HEAD, *SAVED, OTHER]], (1, 1), (0, 5, 1)),  # joined, with a twin
        ([[["", *row] for row in (HEAD, *SAVED)]], (3, 2), (0, 4, 3)),
        ([[[str(number), *row] for number, row in enumerate((HEAD, *SAVED))]], (1, 1), (0, 2, 2)),
        ([[HEAD, NORTH, ["South quay", "365", "50"], CRANE]], (1, 1), (0, 2, 1)),
        ([[HEAD, ["North", "472", "50"], SOUTH, SLIP, CRANE]], (1, 1), (0, 2, 1)),  # the better reading stays
    ],
)
def test_only_the_corrected_cell_changes(grids, cell, expected):
    assert changed(grids, {cell: "9"}) == ({expected: "9"}, [])


@pytest.mark.parametrize(
    ("grids", "expected", "code"),
    [
        ([[HEAD, NORTH, OTHER, CRANE]], {}, "correction-unplaced"),
        ([[HEAD, *SAVED, *SAVED]], {}, "correction-unplaced"),
        ([[HEAD, ["South east", "365", "50"], ["South west", "365", "50"]]], {}, "correction-unplaced"),
        ([[HEAD[:2], ["South", "365 50"]]], {}, "correction-unplaced"),
        ([[HEAD, NORTH, ["South", "9", "50"]]], {}, "correction-agreed"),
        ([[HEAD, NORTH, ["South", "865", "50"]]], {(0, 2, 1): "9"}, "correction-outdated"),
    ],
)
def test_a_cell_that_is_gone_doubtful_or_read_otherwise_is_reported(grids, expected, code):
    assert changed(grids, {(1, 1): "9"}) == (expected, [code])


def test_each_cell_of_one_grid_has_its_own_fate():
    grids = [[HEAD, ["North", "112", "50"], SOUTH], [SLIP]]
    assert changed(grids, {(0, 1): "6", (1, 1): "7", (2, 1): "8", (3, 1): "9"}) == (
        {(0, 1, 1): "6", (0, 2, 1): "7", (1, 0, 1): "8"},
        ["correction-outdated", "correction-unplaced"],
    )


def test_a_table_in_another_place_is_left_alone():
    parsed = pack(tables=[m.Table(columns=HEAD, rows=SAVED[:2], where=at(400))])
    assert codes(correct(parsed, [saved_change({(1, 1): "9"})])) == ["correction-unplaced"]


@pytest.mark.parametrize(
    ("field", "read", "value"),
    [("rows", SAVED, SAVED[1:]), ("colours", [[None] * 3] * 4, [["red"] * 3] * 4)],
)
def test_a_grid_that_has_no_cells_to_find_replaces_no_other_grid(field, read, value):
    parsed = pack_of(SPLIT)
    result = correct(
        parsed, [change("correct", f"{ITEM}.tables[0].{field}", record={"columns": HEAD}, read=read, value=value)]
    )
    assert (result.minutes, codes(result)) == (parsed.minutes, ["correction-unplaced"])


def test_the_review_page_has_the_cell_in_its_new_table():
    saved = Corrections(sha256="0" * 64, changes=[saved_change({(3, 2): "95"})])
    page = agendaparse.review(pack_of(SPLIT), corrections={saved.sha256: saved})
    assert '"steps":["minutes",0,"items",1,"tables",1,"rows"],"value":[["Crane","75","95"]]' in page
