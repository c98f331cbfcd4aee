"""Statuses as a typesetter draws them: flat or with a gradient, in tables with and without lines or tags."""

import io

import pikepdf
import pytest
import typst

import agendaparse
from agendaparse.readers import read

pytestmark = pytest.mark.extended

ROWS = [
    ("Mend the sea wall", "green"),
    ("Open the library", "red"),
    ("Plant the orchard", "amber"),
    ("Light the towpath", "green"),
    ("Sell the depot", "red"),
]
MARKS = {
    "fill": "table.cell(fill: {0})[]",
    "gradient fill": "table.cell(fill: gradient.linear({0}.lighten(60%), {0}))[]",
    "disc": "circle(radius: 5pt, fill: {0})",
    "gradient disc": "circle(radius: 5pt, fill: gradient.radial(white, {0}))",
    "square": "square(size: 9pt, fill: {0})",
    "rounded label": "box(width: 70pt, inset: 2pt, radius: 4pt, fill: {0})[Seen]",
}
STYLES = {
    "grid": "stroke: black",
    "bands": 'stroke: none, fill: (_, y) => if y == 0 { silver } else if calc.odd(y) { rgb("#e2efda") }',
    "plain": "stroke: none",
}


def typeset(mark, style, header="*Outlook*"):
    body = "".join(f"[{name}], [Ann Roe], {MARKS[mark].format(colour)}, [No news.]," for name, colour in ROWS)
    table = (
        f"#table(columns: (3fr, 2fr, 2fr, 2fr), {STYLES[style]}, [*Scheme*], [*Lead*], [{header}], [*Notes*], {body})"
    )
    return typst.compile(f"#let amber = orange\n= Appendix A\n{table}".encode())


def edited(data, edit):
    with pikepdf.open(io.BytesIO(data)) as pdf:
        edit(pdf)
        pdf.save(saved := io.BytesIO())
    return saved.getvalue()


def drop_tags(pdf):
    del pdf.Root.StructTreeRoot


def drop_status_tags(pdf):
    """Leave the cells without text untagged, as a browser does."""
    for row in pdf.objects:
        if isinstance(row, pikepdf.Dictionary) and row.get("/S") == "/TR" and not row.K[2].get("/K"):
            del row.K[2]


def rows_of(data):
    return [(row.title, row.status) for table in agendaparse.parse(data).rag_tables for row in table.rows]


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("mark", MARKS)
def test_marks_reach_their_rows(mark, style):
    data = typeset(mark, style)
    assert rows_of(data) == ROWS
    assert rows_of(edited(data, drop_tags)) == ROWS


@pytest.mark.parametrize("header", ["*Outlook*", ""])
@pytest.mark.parametrize("style", STYLES)
def test_discs_in_cells_that_have_no_tag(style, header):
    assert rows_of(edited(typeset("disc", style, header), drop_status_tags)) == ROWS


def test_a_shading_that_is_painted_through_a_clip_has_a_colour():
    def paint(pdf):
        fade = pikepdf.Dictionary(FunctionType=2, Domain=[0, 1], C0=[1, 0, 0], C1=[1, 0, 0], N=1)
        shading = pikepdf.Dictionary(
            ShadingType=2, ColorSpace=pikepdf.Name.DeviceRGB, Coords=[50, 0, 62, 0], Function=fade
        )
        pdf.pages[0].Resources.Shading = pikepdf.Dictionary(Fade=pdf.make_indirect(shading))
        pdf.pages[0].contents_add(b"q 50 50 12 12 re W n /Fade sh Q ", prepend=True)

    shape = read(edited(typeset("disc", "plain"), paint)).pages[0].shapes[-1]
    assert (shape.kind, shape.fill, shape.box.width) == ("drawing", 0xFF0000, 12)
