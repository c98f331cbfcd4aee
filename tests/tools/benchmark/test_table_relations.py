"""The score of a table by its adjacency relations."""

import pytest

from tools.benchmark.table_relations import GridCell, Relation, Score, comparable, compare, relations

pytestmark = pytest.mark.extended


def grid(*rows: str) -> list[GridCell]:
    """Cells of a drawn grid: one letter a cell, a dot for an empty one."""
    return [GridCell(r, c, text.strip(".")) for r, row in enumerate(rows) for c, text in enumerate(row)]


def test_neighbours_right_and_below():
    assert set(relations(grid("ab", "cd"))) == {
        Relation("a", "b", "right"),
        Relation("c", "d", "right"),
        Relation("a", "c", "below"),
        Relation("b", "d", "below"),
    }


def test_empty_cells_are_skipped():
    found = relations(grid("a.b", "...", "c.."))
    assert set(found) == {Relation("a", "b", "right"), Relation("a", "c", "below")}


def test_a_spanning_cell_has_each_neighbour_once():
    cells = [GridCell(0, 0, "a", colspan=2), GridCell(1, 0, "b"), GridCell(1, 1, "c"), GridCell(0, 2, "d", rowspan=2)]
    found = relations(cells)
    assert found.total() == 5
    assert set(found) == {
        Relation("a", "b", "below"),
        Relation("a", "c", "below"),
        Relation("a", "d", "right"),
        Relation("b", "c", "right"),
        Relation("c", "d", "right"),
    }


def test_equal_texts_are_counted_each_time():
    found = relations(grid("00", "00"))
    assert found == {Relation("0", "0", "right"): 2, Relation("0", "0", "below"): 2}
    assert compare(relations(grid("00")), found) == Score(1, 1, 4)


def test_a_table_of_one_cell_or_none_has_no_relations():
    assert not relations(grid("a"))
    assert not relations([])
    assert compare(relations([]), relations([])).f1 == 1.0


def test_words_are_compared_without_space_case_and_form():
    assert comparable(" Total\u00a0 £\n000 ") == comparable("TOTAL£000")
    assert comparable("ﬁrst") == comparable("First")
    assert comparable("a-b") != comparable("ab")


def test_a_merged_column_loses_its_own_relations_only():
    wanted = relations(grid("abc", "def"))
    merged = [GridCell(0, 0, "a"), GridCell(0, 1, "bc"), GridCell(1, 0, "d"), GridCell(1, 1, "ef")]
    score = compare(relations(merged), wanted)
    assert score == Score(right=1, found=4, wanted=7)
    assert (score.precision, score.recall) == (0.25, pytest.approx(1 / 7))
    assert Score(1, 2, 4) + Score(1, 2, 4) == Score(2, 4, 8)


def test_measures_of_nothing():
    assert Score(0, 0, 4).recall == 0.0
    assert Score(0, 0, 4).f1 == 0.0
    assert Score(0, 3, 0).precision == 0.0
