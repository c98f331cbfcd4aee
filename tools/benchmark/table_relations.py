"""Score a table by its adjacency relations (Göbel, Hassan, Oro and Orsi, 2012).

Each non-empty cell is paired with the next non-empty cell to its right and below it. A grid that is shifted or lacks a
line keeps its correct relations, and a merged column loses only its own.
"""

import unicodedata
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal, NamedTuple

Direction = Literal["right", "below"]


class GridCell(NamedTuple):
    """A cell from any table finder. Rows and columns count from 0."""

    row: int
    column: int
    text: str
    rowspan: int = 1
    colspan: int = 1


class Relation(NamedTuple):
    """The texts of two neighbouring cells, and the direction from the first to the second."""

    one: str
    other: str
    direction: Direction


@dataclass(frozen=True)
class Score:
    """The numbers of correct, found and expected relations."""

    right: int = 0
    found: int = 0
    wanted: int = 0

    def __add__(self, other: Score) -> Score:
        return Score(self.right + other.right, self.found + other.found, self.wanted + other.wanted)

    @property
    def precision(self) -> float:
        """Share of the relations found that are right; 1 where none was found."""
        return self.right / self.found if self.found else 1.0

    @property
    def recall(self) -> float:
        """Share of the relations wanted that were found; 1 where there is none."""
        return self.right / self.wanted if self.wanted else 1.0

    @property
    def f1(self) -> float:
        """Harmonic mean of the two."""
        both = self.precision + self.recall
        return 2 * self.precision * self.recall / both if both else 0.0


def comparable(text: str) -> str:
    """Normalise text for comparison: NFKC, lower case, and no white space or soft hyphens."""
    return "".join(c for c in unicodedata.normalize("NFKC", text).casefold() if not c.isspace() and c not in "\u00ad")


def relations(cells: Iterable[GridCell]) -> Counter[Relation]:
    """The adjacency relations of a table. Empty cells are skipped, and each pair of cells counts once."""
    filled = [(cell, words) for cell in cells if (words := comparable(cell.text))]
    owner: dict[tuple[int, int], int] = {}
    for number, (cell, _) in enumerate(filled):
        for row in range(cell.row, cell.row + cell.rowspan):
            for column in range(cell.column, cell.column + cell.colspan):
                owner.setdefault((row, column), number)
    by_row: dict[int, list[int]] = {}
    by_column: dict[int, list[int]] = {}
    for row, column in sorted(owner):
        by_row.setdefault(row, []).append(owner[row, column])
    for row, column in sorted(owner):
        by_column.setdefault(column, []).append(owner[row, column])
    pairs: set[tuple[int, int, Direction]] = set()
    lines: tuple[tuple[Direction, dict[int, list[int]]], ...] = (("right", by_row), ("below", by_column))
    for direction, numbered in lines:
        for members in numbered.values():
            for one, other in pairwise(members):
                if one != other:
                    pairs.add((one, other, direction))
    return Counter(Relation(filled[one][1], filled[other][1], direction) for one, other, direction in pairs)


def compare(found: Counter[Relation], wanted: Counter[Relation]) -> Score:
    """Score the relations that were found against the ground truth."""
    return Score((found & wanted).total(), found.total(), wanted.total())
