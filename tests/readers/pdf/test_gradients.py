"""Fills that are read from the rendered page."""

import io

from pikepdf import Dictionary, Name, Pdf

from agendaparse.readers import read


def test_a_shared_gradient_is_read_on_every_page_and_a_highlight_on_none():
    pdf = Pdf.new()
    ramp = Dictionary(FunctionType=2, Domain=[0, 1], N=1, C0=[1, 0, 0], C1=[1, 0, 0])
    shading = Dictionary(ShadingType=2, ColorSpace=Name.DeviceRGB, Coords=[0, 0, 600, 0], Function=ramp)
    resources = Dictionary(Pattern=Dictionary(P=pdf.make_indirect(Dictionary(PatternType=2, Shading=shading))))
    form = pdf.make_stream(
        b"/Pattern cs /P scn 9 9 80 24 re f", Subtype=Name.Form, BBox=[0, 0, 99, 99], Resources=resources
    )
    corners = [100, 124, 180, 124, 100, 100, 180, 100]
    for _ in range(2):
        page = pdf.add_blank_page()
        page.Contents = pdf.make_stream(b"/X Do 1 g 100 100 80 24 re f")
        page.Resources = Dictionary(XObject=Dictionary(X=form))
        page.Annots = [Dictionary(Subtype=Name.Highlight, Rect=[100, 100, 180, 124], QuadPoints=corners, C=[1, 1, 0])]
    pdf.save(saved := io.BytesIO())
    pages = read(saved.getvalue(), ocr=False).pages
    assert [{shape.fill for shape in page.shapes} - {0xFFFFFF} for page in pages] == [{0xFF0000}] * 2
