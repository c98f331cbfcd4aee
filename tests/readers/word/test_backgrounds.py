"""Text in the colour of its text box, table style or page is left out. Text on any other colour stays."""

import io
import zipfile

import pytest

import agendaparse
from agendaparse.readers import read
from tests.readers.word.build import STYLES, docx, p, packed, row, table
from tests.readers.word.fragments import text_run
from tests.readers.word.shapes import NO_FILL, floating, inline, old_shape, picture, shape, solid
from tests.support.limits import known_limit

NAVY = "1F3864"
PLACE = (0, 30, 200, 40)
OPENING = p("One tenant has paid no rent.")
THEME = f"""<a:themeElements xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"><a:clrScheme name="a">
<a:lt1><a:sysClr val="window" lastClr="FFFFFF"/></a:lt1><a:accent1><a:srgbClr val="{NAVY}"/></a:accent1>
</a:clrScheme></a:themeElements>"""
STYLED = '<wps:style><a:fillRef idx="{}"><a:schemeClr val="accent1"/></a:fillRef></wps:style>'
SHADING = f'<w:shd w:val="clear" w:fill="{NAVY}"/>'
BANNER = f'<w:style w:type="paragraph" w:styleId="Banner"><w:name w:val="Banner"/><w:pPr>{SHADING}</w:pPr></w:style>'


def name(colour: str = "FFFFFF", more: str = "") -> str:
    return p(text_run("Quigley", f'<w:color w:val="{colour}"/>{more}'))


def file_of(body: str, styles: str = BANNER, **parts: str) -> bytes:
    section = '<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>' if "header" in parts else ""
    return docx(OPENING + body + p() + section, {"styles": STYLES + styles, "theme": THEME, **parts})


def box(fill: str, colour: str = "FFFFFF", style: str = "") -> str:
    return p(floating(shape(fill, name(colour), style=style), PLACE))


def not_drawn(markup: str) -> str:
    return markup.replace("<wp:docPr", '<wp:docPr hidden="1"')


def old_box(attributes: str, colour: str = "FFFFFF", fill: str = "") -> str:
    return p(
        old_shape(PLACE, attributes, f"{fill}<v:textbox><w:txbxContent>{name(colour)}</w:txbxContent></v:textbox>")
    )


def styled_table(at: tuple[int, int], part: str, look: str, more: str = "", cell: str = "", heads: int = 0) -> bytes:
    """A table of five rows and three columns with the white name in one cell, and a style that shades one part."""
    shaded = f"<w:tcPr>{SHADING}</w:tcPr>"
    shaded = f'<w:tblStylePr w:type="{part}">{shaded}</w:tblStylePr>' if part else shaded
    bands = f'<w:tblPr><w:tblStyleRowBandSize w:val="{2 if "wide" in look else 1}"/>{COLUMN_BANDS}</w:tblPr>'
    style = f'<w:style w:type="table" w:styleId="Grid"><w:name w:val="Grid"/>{bands}{shaded}</w:style>'
    own = f"<w:tc><w:tcPr>{cell}</w:tcPr>{name()}</w:tc>"
    rows = [row(*(own if (down, across) == at else "Plot" for across in range(3))) for down in range(5)]
    rows[:heads] = [one.replace("<w:tr>", "<w:tr><w:trPr><w:tblHeader/></w:trPr>") for one in rows[:heads]]
    options = f"<w:tblLook {look.removesuffix('wide')}/>" if look else ""
    return file_of(table(*rows, properties=f'<w:tblStyle w:val="Grid"/>{more}{options}', grid=(2000,) * 3), style)


def on_page(background: str, colour: str, settings: str = "<w:displayBackgroundShape/>") -> bytes:
    with zipfile.ZipFile(io.BytesIO(file_of(name(colour), settings=settings))) as archive:
        parts = {part: archive.read(part).decode() for part in archive.namelist()}
    return packed({part: xml.replace("<w:body>", f"{background}<w:body>") for part, xml in parts.items()})


def without_part(data: bytes, kind: str) -> bytes:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return packed({part: archive.read(part).decode() for part in archive.namelist() if kind not in part})


def old_group(style: str) -> str:
    """A group of a line, and a navy box with the white name."""
    text = f"<v:textbox><w:txbxContent>{name()}</w:txbxContent></v:textbox>"
    members = f'<v:line style="position:absolute"/><v:rect fillcolor="navy" style="{style}">{text}</v:rect>'
    return p(old_shape(PLACE, content=members, kind="group"))


OLD_SHAPE = old_shape(PLACE, 'fillcolor="black"', style="z-index:0").removeprefix("<w:r>").removesuffix("</w:r>")
OLD_COPY = f'<mc:AlternateContent><mc:Choice Requires=""/><mc:Fallback>{OLD_SHAPE}</mc:Fallback></mc:AlternateContent>'
COLUMN_BANDS = '<w:tblStyleColBandSize w:val="1"/>'
HEADED, PLAIN, ALL = 'w:val="0420"', 'w:val="0600"', 'w:val="01E0"'
PAGE = f'<w:background w:color="{NAVY}"/>'
TEXTURE = '<v:background xmlns:v="urn:schemas-microsoft-com:vml"><v:fill type="tile"/></v:background>'

HIDDEN = {
    "white box": file_of(box(solid("FFFFFF"))),
    "box in the theme's white": file_of(box(solid("bg1"))),
    "navy on a navy box": file_of(box(solid(NAVY), NAVY)),
    "navy on the fill of a box's style": file_of(box("", NAVY, STYLED.format(1))),
    "clear box on a blank page": file_of(box(NO_FILL)),
    "box that names no fill": file_of(box("")),
    "box whose style has no fill": file_of(box("", style=STYLED.format(0))),
    "box in the system's white": file_of(box('<a:solidFill><a:sysClr val="window" lastClr="FFFFFF"/></a:solidFill>')),
    "line behind": file_of(p(floating(shape(outline="line"), PLACE, behind=1)) + name()),
    "no page colour to display": on_page("", "FFFFFF"),
    "box that is not drawn": file_of(not_drawn(box(solid(NAVY)))),
    "member of a group that is not drawn": file_of(
        box(solid(NAVY)).replace("<wps:wsp>", '<wps:wsp><wps:cNvPr id="3" name="Box" hidden="1"/>')
    ),
    "old box that is not drawn": file_of(old_box('fillcolor="navy"').replace("z-index", "visibility:hidden;z-index")),
    "shape behind that is not drawn": file_of(not_drawn(p(floating(shape(), PLACE, behind=1))) + name()),
    "member of an old group that is not drawn": file_of(old_group("visibility:hidden")),
    "picture in the line": file_of(p(inline(picture("photo"), 200, 100)) + name()),
    "header that the file lacks": without_part(file_of(name(), header=p()), "header"),
    "old frame behind": file_of(p(old_shape(PLACE, 'filled="f"', style="z-index:-1")) + name()),
    "old logo in a header": file_of(name(), header=p(old_shape((0, 0, 60, 60), 'fillcolor="black"'))),
    "navy on a box in the name of that colour": file_of(old_box('fillcolor="navy"', "000080")),
    "old box": file_of(old_box("")),
    "navy on an old navy box": file_of(old_box(f'fillcolor="#{NAVY} [1604]"', NAVY)),
    "old box of LibreOffice": file_of(old_box("", fill='<v:fill type="solid"/>')),
    "copy of a shape for old readers": file_of(p(f"<w:r>{OLD_COPY}</w:r>") + name()),
    "old clear box": file_of(old_box('filled="f" fillcolor="black"')),
    "old shape in front": file_of(p(old_shape(PLACE, 'fillcolor="black"')) + p() * 6 + name()),
    "frame behind": file_of(p(floating(shape(NO_FILL), PLACE, behind=1)) + name()),
    "below a shaded header row": styled_table((1, 1), "firstRow", HEADED),
    "header row that is switched off": styled_table((0, 1), "firstRow", PLAIN),
    "above a shaded last row": styled_table((3, 1), "lastRow", ALL),
    "beside a shaded column": styled_table((1, 1), "firstCol", ALL),
    "between bands": styled_table((2, 1), "band1Horz", HEADED),
    "between wide bands": styled_table((3, 1), "band1Horz", HEADED + "wide"),
    "bands that are switched off": styled_table((0, 1), "band1Horz", PLAIN),
    "beside a corner": styled_table((0, 1), "nwCell", ALL),
    "cell that clears its shading": styled_table(
        (0, 1), "firstRow", HEADED, cell='<w:shd w:val="clear" w:fill="auto"/>'
    ),
    "navy on a navy page": on_page(PAGE, NAVY),
    "page colour that is not displayed": on_page(PAGE, "FFFFFF", settings=""),
    "one point": file_of(name("000000", '<w:sz w:val="2"/>')),
}
SEEN = {
    "navy box": file_of(box(solid(NAVY))),
    "box in the theme's navy": file_of(box(solid("accent1"))),
    "box in a darkened white": file_of(box(solid("bg1", '<a:lumMod val="50000"/>'))),
    "navy fill of a box's style": file_of(box("", style=STYLED.format(1))),
    "gradient of a box's style": file_of(box("", NAVY, STYLED.format(3))),
    "clear box on a shape": file_of(p(floating(shape(), (0, 30, 200, 80))) + box(NO_FILL)),
    "clear box on a picture": file_of(box(NO_FILL) + p(inline(picture("photo"), 200, 100))),
    "clear box on shading": file_of(box(NO_FILL) + p("", SHADING) * 6),
    "clear box on a shaded style": file_of(box(NO_FILL) + p("", '<w:pStyle w:val="Banner"/>') * 6),
    "clear box on a header": file_of(box(NO_FILL), header=p("", SHADING)),
    "member of an old group": file_of(old_group("")),
    "box in a colour that the theme lacks": file_of(box(solid("accent6"))),
    "box in an unusual old shape": file_of(old_box("").replace("v:rect", "v:arc")),
    "page in an automatic colour": on_page('<w:background w:color="auto"/>', "FFFFFF"),
    "old navy box": file_of(old_box('fillcolor="navy"')),
    "old box that its fill colours": file_of(old_box("", fill='<v:fill color="navy"/>')),
    "old clear box on shading": file_of(old_box('filled="False"') + p("", SHADING) * 6),
    "old tint": file_of(old_box(f'fillcolor="#{NAVY}"', NAVY, '<v:fill opacity=".2"/>')),
    "old gradient": file_of(old_box("", fill='<v:fill type="gradient" color2="black"/>')),
    "shape behind": file_of(p(floating(shape(), (0, 0, 200, 80), behind=1)) + name()),
    "old shape behind": file_of(p(old_shape((0, 0, 200, 80), 'fillcolor="black"', style="z-index:-1")) + name()),
    "banner in front of a header": file_of(name(), header=p(floating(shape(), (0, 0, 400, 200)))),
    "old banner in front of a header": file_of(name(), header=p(old_shape((0, 0, 400, 200), 'fillcolor="black"'))),
    "header on a shape of the body": file_of(p(floating(shape(), (0, -90, 400, 90), behind=1)), header=name()),
    "box whose fill names no colour": file_of(box("<a:solidFill/>")),
    "header row": styled_table((0, 1), "firstRow", HEADED),
    "header row by name": styled_table((0, 1), "firstRow", 'w:firstRow="1"'),
    "header row by default": styled_table((0, 1), "firstRow", ""),
    "second header row": styled_table((1, 1), "firstRow", HEADED, heads=2),
    "header row of a white table": styled_table((0, 1), "firstRow", HEADED, '<w:shd w:val="clear" w:fill="FFFFFF"/>'),
    "last row": styled_table((4, 1), "lastRow", ALL),
    "first column": styled_table((2, 0), "firstCol", ALL),
    "last column": styled_table((2, 2), "lastCol", ALL),
    "corner": styled_table((4, 0), "swCell", ALL),
    "band": styled_table((3, 1), "band1Horz", HEADED),
    "second band": styled_table((2, 1), "band2Horz", HEADED),
    "wide band": styled_table((2, 1), "band1Horz", HEADED + "wide"),
    "band of columns": styled_table((2, 1), "band1Vert", ALL),
    "whole table": styled_table((2, 1), "", PLAIN),
    "navy page": on_page(PAGE, "FFFFFF"),
    "textured page": on_page(f'<w:background w:color="FFFFFF">{TEXTURE}</w:background>', "FFFFFF"),
    "three points": file_of(name("000000", '<w:sz w:val="6"/>')),
}


@pytest.mark.parametrize("case", [*HIDDEN, *SEEN])
def test_text_on_its_background(case):
    pack = agendaparse.parse((HIDDEN | SEEN)[case])
    assert "paid no rent" in pack.to_markdown()
    assert ("Quigley" in pack.to_json()) == (case in SEEN)
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) == (case in HIDDEN)


def test_an_icon_has_no_size_of_type():
    icon = inline(shape(), 10, 10).replace("<w:r>", '<w:r><w:rPr><w:sz w:val="2"/></w:rPr>')
    assert len(read(file_of(p(icon))).pages[0].shapes) == 1


@pytest.mark.parametrize("drawing", [inline(shape(), 10, 10), inline(shape(text=name()), 200, 40)], ids=["icon", "box"])
@pytest.mark.parametrize("mark", ["<w:vanish/>", "<w:strike/>"])
def test_a_drawing_goes_with_its_run(drawing, mark):
    data = file_of(p(text_run("Rated ") + drawing.replace("<w:r>", f"<w:r><w:rPr>{mark}</w:rPr>", 1)))
    (page,) = read(data).pages
    assert not page.shapes
    assert "Quigley" not in [run.text for run in page.runs]


def test_a_small_text_box_is_no_icon():
    (page,) = read(file_of(p(inline(shape(text=name()), 50, 20)))).pages
    assert not page.shapes
    assert "Quigley" in [run.text for run in page.runs]


def test_the_copy_of_a_text_box_for_old_readers_is_not_read():
    text = f"<wps:txbx><w:txbxContent>{name()}</w:txbxContent></wps:txbx>"
    both = f'<mc:Choice Requires="wps">{text}</mc:Choice><mc:Fallback>{text}</mc:Fallback>'
    data = file_of(box(solid(NAVY)).replace(text, f"<mc:AlternateContent>{both}</mc:AlternateContent>"))
    assert [run.text for run in read(data).pages[0].runs].count("Quigley") == 1


@pytest.mark.parametrize(
    ("data", "is_seen"),
    [
        pytest.param(file_of(name()), False, id="blank page"),
        known_limit(
            file_of(p(floating(shape(), (0, 400, 200, 80), behind=1)) + name()),
            False,
            reason="White text is kept if any filled shape or picture is behind the text of its file.",
        ),
        known_limit(
            file_of(box(NO_FILL) + p() * 20 + p("Plots", SHADING)),
            False,
            reason="White text in a box without a fill is kept if its file has any picture or colour.",
        ),
        known_limit(
            file_of(name(), header=p(floating(shape(), (0, 0, 200, 200)))),
            True,
            reason="White text is left out if it lies on a shape of a header that is under 75 mm long.",
        ),
    ],
)
def test_white_text_is_read_only_on_a_colour(data, is_seen):
    assert ("Quigley" in agendaparse.parse(data).to_json()) == is_seen
