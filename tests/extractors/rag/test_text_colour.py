"""Statuses shown by the colour of the text."""

from __future__ import annotations

from agendaparse.document import Style, Table
from agendaparse.extractors.rag.structure import read_structure
from tests.extractors.rag.builders import COLOURS, read_one, table


def inked(*colours: str, header: str = "RAG") -> Table:
    rows = [[f"Bins missed in ward {i}", "40", "38"] for i, _ in enumerate(colours)]
    made = table(["Measure", "Target", header], *rows)
    for cell, colour in zip([c for c in made.cells if c.column == 2 and c.row], colours, strict=True):
        cell.blocks[0].style = Style("Arial", 10.0, False, False, COLOURS.get(colour, 0))
    return made


def test_figures_in_green_amber_and_red_rate_their_rows():
    rated = read_one(inked("G", "A", "R", "G"))
    assert [row.status for row in rated.rows] == ["green", "amber", "red", "green"]
    assert {row.status_source for row in rated.rows} == {"colour"}


def test_sums_in_red_are_only_negative():
    assert read_structure(inked("R", "black", "R", "R", header="Variance")) is None
    assert read_structure(inked("R", "R", "R", "R", header="Variance")) is None
