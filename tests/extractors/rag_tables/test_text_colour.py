"""Statuses shown by the colour of the text."""

from agendaparse.document import Style, Table
from agendaparse.extractors.rag_tables.structure import read_structure
from tests.extractors.rag_tables.builders import COLOURS, read_one, table


def table_with_text_colours(*colours: str, header: str = "RAG") -> Table:
    rows = [[f"Bins missed in ward {i}", "40", "38"] for i, _ in enumerate(colours)]
    source = table(["Measure", "Target", header], *rows)
    for cell, colour in zip([c for c in source.cells if c.column == 2 and c.row], colours, strict=True):
        cell.blocks[0].style = Style("Arial", 10.0, False, False, COLOURS.get(colour, 0))
    return source


def test_green_amber_and_red_numbers_give_the_status():
    found = read_one(table_with_text_colours("G", "A", "R", "G"))
    assert [row.status for row in found.rows] == ["green", "amber", "red", "green"]
    assert {row.status_source for row in found.rows} == {"colour"}


def test_red_amounts_alone_are_not_statuses():
    assert read_structure(table_with_text_colours("R", "black", "R", "R", header="Variance")) is None
    assert read_structure(table_with_text_colours("R", "R", "R", "R", header="Variance")) is None
