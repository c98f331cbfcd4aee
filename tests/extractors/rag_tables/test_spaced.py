"""RAG tables whose columns are made with spaces, as text and as PDF."""

from io import BytesIO

import pytest

from agendaparse import parse, parse_text
from tests.readers.pdf.build import page_of, pdf_of, text

ROWS = [
    ("Ref", "Action", "Lead", "Status"),
    ("L1", "Grease 12 gates", "Lock staff", "Amber"),
    ("L2", "Weed", "Clerk", "Green"),
    ("L3", "Paint the swing bridge.", "CRT", "Red"),
]
EXPECTED = [(ref, title, lead, status.lower()) for ref, title, lead, status in ROWS[1:]]
SHORT = "Ref Action Status\nL1 Oil the gates Red\nL2 Weed the path Green"


def rows_of(pack):
    return [(row.ref, row.title, row.lead, row.status) for table in pack.rag_tables for row in table.rows]


def drawn(lines):
    return "".join(text(line, 50, 700 - 14 * number) for number, line in enumerate(lines))


@pytest.mark.parametrize("font", ["Helvetica", "Times-Italic", "Courier"])
@pytest.mark.parametrize("pattern", ["{}  {}  {}  {}", "{}      {}      {}      {}", "{:6}{:26}{:13}{}"])
def test_any_font_and_gap(font, pattern):
    canvas = pytest.importorskip("reportlab.pdfgen.canvas").Canvas(BytesIO())
    canvas.setFont(font, 10)
    for number, row in enumerate(ROWS):
        canvas.drawString(50, 700 - 14 * number, pattern.format(*row))
    assert rows_of(parse(canvas.getpdfdata())) == EXPECTED


def test_each_space_may_be_drawn_by_itself():
    lines = [") Tj ( ) Tj ( ) Tj (".join(row) for row in ROWS]
    assert rows_of(parse(pdf_of(drawn(lines)))) == EXPECTED


@pytest.mark.parametrize(("y", "size"), [(716, 16), (740, 10), (600, 10)], ids=["larger", "far above", "far below"])
def test_a_centred_line_is_not_a_wrapped_cell(y, size):
    page = text("Canal Plan", 250, y, f"/F1 {size} Tf") + drawn(map("  ".join, ROWS))
    assert rows_of(parse(pdf_of(page))) == EXPECTED


def test_padding_places_empty_and_wrapped_cells_in_a_proportional_font():
    rows = [ROWS[0], ("L1", "Grease the", "", "Amber"), ("", "gates", "", ""), *ROWS[2:]]
    page = drawn("{:6}{:26}{:13}{}".format(*row).rstrip() for row in rows)
    assert rows_of(parse(pdf_of(page))) == [("L1", "Grease the gates", None, "amber"), *EXPECTED[1:]]


def test_a_first_row_may_be_under_its_headers_by_chance():
    pack = parse_text("Project   RAG\nWeir   Green\nNew visitor moorings   Amber")
    assert [row.title for row in pack.rag_tables[0].rows] == ["Weir", "New visitor moorings"]


@pytest.mark.parametrize(
    "page",
    [
        pytest.param(text("The status is Green", more="3.1 Tw"), id="justified"),
        pytest.param(text("It was mown.  Mill Green"), id="after a sentence"),
        pytest.param(text("The  fair was held on the Green"), id="no status is set apart"),
        pytest.param("BT /F1 10 Tf 50 700 Td [(Mill) -556 (Green)] TJ ET", id="no space is written"),
    ],
)
def test_prose_has_no_typed_columns(page):
    assert {run.typed_spaces for run in page_of(page).runs} == {0}


@pytest.mark.parametrize(
    ("source", "title", "status"),
    [
        pytest.param(SHORT, "Weed the path", "green", id="plain"),
        pytest.param(SHORT.replace("Red", "Green"), "Weed the path", "green", id="all green"),
        pytest.param(SHORT.replace("\n", "\n\n"), "Weed the path", "green", id="empty lines"),
        pytest.param(f"{SHORT}\nL3 Mow Mill Green Amber", "Mow Mill Green", "amber", id="a colour in the title"),
        pytest.param(f"{SHORT}\nL3 Dredge Not started", "Dredge", "not_started", id="words"),
        pytest.param(f"{SHORT}\nThe plan is reviewed monthly.", "Weed the path", "green", id="above a sentence"),
        pytest.param(f"{SHORT}\n4. Finance", "Weed the path", "green", id="above a heading"),
        pytest.param(f"{SHORT}\n\n4. Legal implications N/A", "Weed the path", "green", id="above an empty field"),
        pytest.param("No. Project RAG Comment\n1 Weir Red\n2 Lock Green On track", "Lock", "green", id="a comment"),
    ],
)
def test_single_spaces(source, title, status):
    for pack in (parse_text(source), parse(pdf_of(drawn(source.split("\n"))))):
        last = pack.rag_tables[0].rows[-1]
        assert (last.title, last.status) == (title, status)


@pytest.mark.parametrize(
    "source",
    [
        pytest.param(SHORT.replace("Action", "Action Owner"), id="a column beside the title"),
        pytest.param(SHORT.replace("Status", "Status Target"), id="a column of figures"),
        pytest.param(f"{SHORT}\nBeside Top Lock", id="a wrapped title"),
        pytest.param(f"{SHORT}\n\nand the verge", id="wrapped after an empty line"),
        pytest.param(f"{SHORT}\n\nBridges\nL3 Paint Red", id="more rows"),
        pytest.param(f"{SHORT}\nL3 Mow the Green", id="half a title"),
        pytest.param(f"{SHORT}\nL3 Dredge Amber/Green", id="a status between two colours"),
        pytest.param(SHORT.replace("Status", "Status Comment") + " Was Red", id="two colours"),
    ],
)
def test_unclear_single_spaces_give_a_warning_and_no_rows(source):
    pack = parse_text(source)
    assert not pack.rag_tables
    assert "warning" in {diagnostic.severity for diagnostic in pack.diagnostics}


def test_names_of_places_are_not_statuses():
    assert not parse_text("Ref Project Status\n1 Mill Green\n2 Weir Green").rag_tables
