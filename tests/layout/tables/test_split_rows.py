"""A row that ReportLab splits between pages, with no rule under the repeated header."""

from io import BytesIO

import pytest

from agendaparse import parse

platypus = pytest.importorskip("reportlab.platypus")


@pytest.mark.parametrize("sentences", [40, 70], ids=["two pages", "three pages"])
@pytest.mark.parametrize("alignment", ["TOP", "BOTTOM"])
def test_the_row_is_whole(alignment, sentences):
    update = " ".join(
        f"Gate {number} of the flight was checked by a diver and found sound." for number in range(sentences)
    )
    rows = [("L1", "Weed", "Green", "Done."), ("L2", "Inspect", "Red", update), ("L3", "Paint", "Amber", "Begun.")]
    cells = [[ref, platypus.Paragraph(title), status, platypus.Paragraph(note)] for ref, title, status, note in rows]
    style = [("GRID", (0, 0), (-1, -1), 0.5, "black"), ("VALIGN", (0, 0), (-1, -1), alignment)]
    header = ["Ref", "Action", "Status", "Update"]
    table = platypus.Table([header, *cells], [40, 120, 60, 170], style=style, repeatRows=1, splitInRow=1)
    platypus.SimpleDocTemplate(file := BytesIO()).build([table])
    (found,) = parse(file.getvalue()).rag_tables
    assert [(row.ref, row.title, row.status.title(), row.commentary) for row in found.rows] == rows
