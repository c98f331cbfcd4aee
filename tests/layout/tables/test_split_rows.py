"""A row that ReportLab splits between pages, with no rule under the repeated header."""

from io import BytesIO

import pytest

from agendaparse import parse

platypus = pytest.importorskip("reportlab.platypus")

GRID = ("GRID", (0, 0), (-1, -1), 0.5, "black")
AT_TOP = ("VALIGN", (0, 0), (-1, -1), "TOP")


def plan(sentences):
    names = (first + last for first in "BDFGHLMNPR" for last in ("ay", "ee", "en", "ob", "od", "ow", "un"))
    # With numbers in place of names, the first line of each page would look like a running header.
    update = " ".join(
        f"{next(names)} Gate of the flight was seen by a diver and found sound." for _ in range(sentences)
    )
    return [("L1", "Weed", "Green", "Done."), ("L2", "Inspect", "Red", update), ("L3", "Paint", "Amber", "Begun.")]


def read_back(rows, style, repeats_header=True):
    cells = [[ref, platypus.Paragraph(title), status, platypus.Paragraph(note)] for ref, title, status, note in rows]
    cells.insert(0, ["Ref", "Action", "Status", "Update"])
    table = platypus.Table(cells, [40, 120, 60, 170], style=style, repeatRows=int(repeats_header), splitInRow=1)
    platypus.SimpleDocTemplate(file := BytesIO()).build([table])
    (found,) = parse(file.getvalue()).rag_tables
    return [(row.ref, row.title, row.status.title(), row.commentary) for row in found.rows]


@pytest.mark.parametrize("sentences", [40, 70], ids=["two pages", "three pages"])
@pytest.mark.parametrize("style", [[GRID, AT_TOP], [GRID]], ids=["top", "bottom"])
def test_the_row_is_whole(style, sentences):
    assert read_back(plan(sentences), style) == plan(sentences)


@pytest.mark.parametrize("rows", [plan(40)[:2], plan(70)], ids=["the last page", "a middle page"])
@pytest.mark.parametrize("repeats_header", [True, False], ids=["header repeated", "one header"])
def test_one_cell_may_have_a_page_of_a_table_without_rules(rows, repeats_header):
    assert read_back(rows, [AT_TOP], repeats_header) == rows


@pytest.mark.parametrize(
    ("x", "lines", "is_comment"),
    [
        pytest.param(400, ["The diver will come", "back in May."], True, id="a comment"),
        pytest.param(400, ["Lock House", "Ambry"], False, id="an address"),
        pytest.param(470, ["Please keep this", "page."], False, id="not under a header"),
    ],
)
def test_other_text_on_the_next_page_is_not_a_cell(x, lines, is_comment):
    canvas = pytest.importorskip("reportlab.pdfgen.canvas").Canvas(BytesIO())
    for number, row in enumerate([("Ref", "Action", "Status", "Update"), *plan(0)]):
        for left, text in zip((50, 120, 300, 400), row, strict=True):
            canvas.drawString(left, 200 - 20 * number, text or "Late.")
    canvas.showPage()
    for number, line in enumerate(lines):
        canvas.drawString(x, 700 - 14 * number, line)
    assert (lines[0] in parse(canvas.getpdfdata()).rag_tables[0].rows[-1].commentary) == is_comment
