"""Merging the squares of a grid into cells."""

import pytest

from agendaparse.layout.tables.edges import Edge
from agendaparse.layout.tables.regions import find_regions


def cells_of(picture: str) -> tuple[list[tuple[int, ...]], list[int]]:
    """The cells of a grid that has a line wherever two different letters meet. Rows are separated by spaces."""
    rows = picture.split()
    squares = {(x, y): letter for y, row in enumerate(rows) for x, letter in enumerate(row)}
    horizontal = [
        Edge(y + 1, x, x + 1, True) for (x, y), letter in squares.items() if squares.get((x, y + 1)) != letter
    ]
    vertical = [Edge(x + 1, y, y + 1, True) for (x, y), letter in squares.items() if squares.get((x + 1, y)) != letter]
    return find_regions(range(len(rows[0]) + 1), range(len(rows) + 1), horizontal, vertical)


@pytest.mark.parametrize(
    ("picture", "regions", "indices"),
    [
        ("ab cd", [(0, 0, 1, 1), (0, 1, 1, 1), (1, 0, 1, 1), (1, 1, 1, 1)], [0, 1, 2, 3]),
        ("aab aac", [(0, 0, 2, 2), (0, 2, 1, 1), (1, 2, 1, 1)], [0, 0, 1, 0, 0, 2]),
        ("a a", [(0, 0, 2, 1)], [0, 0]),
        # An area that is not a rectangle is split by row, even if it has as many squares as one.
        ("aa ab", [(0, 0, 1, 2), (1, 0, 1, 1), (1, 1, 1, 1)], [0, 0, 1, 2]),
        ("baa aac", [(0, 0, 1, 1), (0, 1, 1, 2), (1, 0, 1, 2), (1, 2, 1, 1)], [0, 1, 1, 2, 2, 3]),
    ],
)
def test_cells(picture, regions, indices):
    assert cells_of(picture) == (regions, indices)
