"""A paragraph with words under a bar of redaction is left out. No other shape or picture takes any words."""

import io

import pytest
from PIL import Image

import agendaparse
from agendaparse.errors import TooLargeError
from agendaparse.readers import read
from agendaparse.readers.word import covers
from tests.readers.word.build import docx, p, row, table
from tests.readers.word.fragments import text_run
from tests.readers.word.shapes import NO_FILL, floating, inline, old_shape, picture, shape, solid
from tests.support.limits import known_limit

SECTION = '<w:sectPr><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:left="1440" w:right="1440" w:top="1440"/></w:sectPr>'
OPENING = p("One tenant has paid no rent.")
WORDS = text_run("The tenant is Quigley")
NAME = (65, 0, 42, 13)  # the place of the last of these words
NEXT_NAME = (65, 13, 42, 13)
BAR = floating(shape(), NAME)
PHOTO = inline(picture("photo.jpg"), 200, 100)
PROSE = "The committee heard that the roof of the hall has leaked since the storm in March, and asked for quotes. "
LABEL = p("Redacted")
OLD_LABEL = f"<v:textbox><w:txbxContent>{LABEL}</w:txbxContent></v:textbox>"
BOX = floating(shape(solid("FFFFFF"), p(WORDS)), (200, 0, 200, 38))
SYSTEM_BLACK = '<a:solidFill><a:sysClr val="windowText" lastClr="000000"/></a:solidFill>'
LIGHTER = '<a:lumMod val="{}"/><a:lumOff val="{}"/>'
HSL = '<a:solidFill><a:hslClr hue="0" sat="0" lum="{}"/></a:solidFill>'
STOP = '<a:gs pos="{}"><a:srgbClr val="{}"/></a:gs>'
GRADIENT = f"<a:gradFill><a:gsLst>{STOP.format(0, '000000')}{STOP.format(100000, '{}')}</a:gsLst></a:gradFill>"
OLD_BLACK = 'fillcolor="black"'
ROOM = p("", '<w:spacing w:line="1200" w:lineRule="exact"/>')  # 60 points in Word, but one line in our layout


def over(drawing: str, properties: str = "") -> str:
    return p(drawing + WORDS, properties)


def aligned(side: str, width: float, origin: str = "margin paragraph") -> str:
    bar = floating(shape(), (0, 0, width, 13), origin=origin)
    return bar.replace("<wp:posOffset>0</wp:posOffset>", f"<wp:align>{side}</wp:align>", 1)


def above(drawing: str) -> str:
    return p(drawing) + ROOM + p(WORDS)


def in_cell(content: str) -> str:
    return table(row("Plot", "Name"), row("7", f"<w:tc>{content}</w:tc>"), grid=(3000, 3000))


COVERED = {
    "black bar": over(BAR),
    "bar with an empty text": over(floating(shape(text=p(" ")), NAME)),
    "bar in the system's black": over(floating(shape(SYSTEM_BLACK), NAME)),
    "bar in a named black": over(floating(shape('<a:solidFill><a:prstClr val="black"/></a:solidFill>'), NAME)),
    "bar in a lighter black": over(floating(shape(solid("000000", LIGHTER.format(95000, 5000))), NAME)),
    "bar in a darkened white": over(floating(shape(solid("FFFFFF", '<a:lumMod val="5%"/>')), NAME)),
    "opaque bar": over(floating(shape(solid("000000", '<a:alpha val="100000"/>')), NAME)),
    "bar in linear channels": over(floating(shape('<a:solidFill><a:scrgbClr r="0" g="0" b="0"/></a:solidFill>'), NAME)),
    "bar without lightness": over(floating(shape(HSL.format(0)), NAME)),
    "bar that shades from black to black": over(floating(shape(GRADIENT.format("000000")), NAME)),
    "bar upside down": over(floating(shape(turn=180), NAME)),
    "bar that is askew": over(floating(shape(turn=359), NAME)),
    "bar on its side": over(floating(shape(turn=90), (79.5, -14.5, 13, 42))),
    "bar from the left margin": over(floating(shape(), (137, 0, 42, 13), origin="leftMargin paragraph")),
    "bar at the left": over(BAR.replace("<wp:posOffset>825500</wp:posOffset>", "<wp:align>left</wp:align>")),
    "bar at the right": over(aligned("right", 450)),
    "bar in the centre": over(aligned("center", 100), '<w:jc w:val="center"/>'),
    "bar at the left of the page": over(aligned("left", 400, "page paragraph")),
    "old bar at the right": over(old_shape((0, 0, 450, 13), OLD_BLACK, style="mso-position-horizontal:right")),
    "bar in a shade of black": over(floating(shape(solid("000000", '<a:shade val="50000"/>')), NAME)),
    "bar in a deep shade": over(floating(shape(solid("404040", '<a:shade val="5000"/>')), NAME)),
    "bar in a saturated black": over(floating(shape(solid("000000", '<a:satMod val="130000"/>')), NAME)),
    "old bar in short digits": over(old_shape(NAME, 'fillcolor="#000"')),
    "old opaque bar": over(old_shape(NAME, OLD_BLACK, '<v:fill opacity="65536f"/>')),
    "old bar upside down": over(old_shape(NAME, OLD_BLACK, style="rotation:11796480fd")),
    "old bar that is askew": over(old_shape(NAME, OLD_BLACK, style="rotation:65536fd")),
    "old bar in pixels": over(old_shape(NAME, OLD_BLACK, style="WIDTH: 56px")),
    "rounded bar": over(floating(shape(outline="roundRect"), NAME)),
    "bar from the paragraph above": p(floating(shape(), NEXT_NAME)) + p(WORDS),
    "bar from the paragraph below": p(WORDS) + p(floating(shape(), (65, -13, 42, 13))),
    "bar from the edge of the page": over(floating(shape(), (137, 0, 42, 13), origin="page paragraph")),
    "bar below a space": over(floating(shape(), (65, 24, 42, 13)), '<w:spacing w:before="480"/>'),
    "bar in double spacing": over(BAR, '<w:spacing w:line="480"/>'),
    "bar after a space": p("", '<w:spacing w:after="480"/>') + over(BAR),
    "bar on a later line": p(floating(shape(), (0, 26, 420, 13)) + text_run(PROSE * 2) + WORDS),
    "bar on the only word of a cell": in_cell(p(floating(shape(), (0, 0, 45, 13)) + text_run("Quigley"))),
    "block on several paragraphs": p(floating(shape(), (0, 0, 300, 128))) + p("Plot 7") * 8 + p(WORDS),
    "labelled box": p(floating(shape(solid("FFFFFF"), LABEL), (60, 13, 70, 14))) + p(WORDS),
    "labelled box in a cell": in_cell(over(floating(shape(solid("FFFFFF"), LABEL), (60, 0, 70, 14)))),
    "bar beside an icon": p(BAR + WORDS + inline(shape(), 8, 8)),
    "label in brackets": over(floating(shape(text=p(text_run("[RED") + text_run("ACTED]"))), NAME)),
    "old bar": over(old_shape(NAME, 'fillcolor="black [3213]"')),
    "old text box": over(old_shape(NAME, 'type="#_x0000_t202"', OLD_LABEL, kind="shape")),
}
SEEN = {
    "frame": over(floating(shape(NO_FILL), NAME)),
    "tint": over(floating(shape(solid("000000", '<a:alpha val="40000"/>')), NAME)),
    "grey bar": over(floating(shape(solid("000000", LIGHTER.format(50000, 50000))), NAME)),
    "bar with much lightness": over(floating(shape(HSL.format(80000)), NAME)),
    "bar in a tint of black": over(floating(shape(solid("000000", '<a:tint val="20000"/>')), NAME)),
    "bar in a shade of white": over(floating(shape(solid("FFFFFF", '<a:shade val="50000"/>')), NAME)),
    "bar in the centre, beside the words": over(aligned("center", 100)),
    "bar that shades to white": over(floating(shape(GRADIENT.format("FFFFFF")), NAME)),
    "bar in a pale grey": over(floating(shape(solid("FFFFFF", '<a:lumMod val="95%"/>')), NAME)),
    "bar that is centred on its line": over(
        BAR.replace("<wp:posOffset>0</wp:posOffset>", "<wp:align>center</wp:align>")
    ),
    "old transparent bar": over(old_shape(NAME, 'fillcolor="transparent"')),
    "bar whose opacity is missing": over(floating(shape(solid("000000", "<a:alpha/>")), NAME)),
    "slanting bar": over(floating(shape(turn=30), NAME)),
    "bar that is not drawn": over(BAR.replace("<wp:docPr", '<wp:docPr hidden="1"')),
    "old bar that is not drawn": over(old_shape(NAME, OLD_BLACK, style="visibility:hidden")),
    "old bar at the top of the page": over(old_shape(NAME, OLD_BLACK, style="mso-position-vertical-relative:page")),
    "old bar that is centred": over(old_shape(NAME, OLD_BLACK, style="mso-position-vertical:center")),
    "shape behind": over(floating(shape(), NAME, behind=1)),
    "shape that text wraps around": over(floating(shape(), NAME, wrap="TopAndBottom")),
    "line": over(floating(shape(outline="line"), NAME)),
    "rule": over(floating(shape(), (0, 10, 200, 1))),
    "tick": over(floating(shape(), (20, 0, 10, 12))),
    "thick rule": above(floating(shape(), (0, 28, 450, 8))),
    "shape that is higher than a page": over(floating(shape(), (0, 0, 200, 2000))),
    "bar that touches the last word": p(floating(shape(), (100, 0, 90, 13)) + WORDS),
    "bar that is aligned": over(BAR.replace("<wp:posOffset>825500</wp:posOffset>", "<wp:align>right</wp:align>")),
    "black disc": over(floating(shape(outline="ellipse"), NAME)),
    "black square": over(floating(shape(), (20, 0, 18, 18))),
    "turned bar": over(floating(shape(turn=90), (-90, 0, 200, 13))),
    "deleted bar": p(f'<w:del w:id="1" w:author="A">{BAR}</w:del>{WORDS}'),
    "bar beside the words": over(floating(shape(), (100, 0, 200, 13))).replace("Quigley", "Quigley."),
    "bar in an empty line": p(floating(shape(), NAME)) + p(WORDS),
    "bar in the next cell": table(row(f"<w:tc>{p(WORDS)}</w:tc>", f"<w:tc>{p(BAR)}</w:tc>"), grid=(3000, 3000)),
    "bar at the top of the page": over(floating(shape(), NAME, origin="column page")),
    "block in empty lines": p(floating(shape(), (0, 0, 300, 200)))
    + p("", '<w:spacing w:line="300" w:lineRule="exact"/>') * 13
    + p(WORDS),
    "bar on a picture in its paragraph": p(floating(shape(), NEXT_NAME) + PHOTO) + p(WORDS),
    "bar on a picture below": p(floating(shape(), (65, 26, 42, 13))) + p(PHOTO) + p(WORDS),
    "bar on a picture in a table": p(floating(shape(), (65, 45, 42, 13))) + in_cell(p(PHOTO)) + p(WORDS),
    "bar below the end of a page": p(floating(shape(), NEXT_NAME) + '<w:r><w:br w:type="page"/></w:r>' + WORDS),
    "bar above the start of a page": p(WORDS)
    + p("<w:r><w:lastRenderedPageBreak/></w:r>" + floating(shape(), (65, -13, 42, 13))),
    "words of a box": p(floating(shape(), NEXT_NAME) + BOX) + p() * 3,
    "words of a box in a cell": in_cell(p(floating(shape(), NEXT_NAME) + BOX) + p() * 3),
    "words of a frame": p(floating(shape(), NEXT_NAME))
    + p(WORDS, '<w:framePr w:w="3000" w:x="6000" w:hAnchor="page"/>'),
    "bar on a dotted line": p(floating(shape(), (130, 0, 90, 13)) + WORDS + text_run(" " + "." * 60)),
    "label without a fill": over(floating(shape(NO_FILL, LABEL), NAME)),
    "label on a tint": over(floating(shape(solid("FFFFFF", '<a:alpha val="40000"/>'), LABEL), NAME)),
    "crest beside a table": p(floating(picture("photo.jpg"), (0, 0, 90, 80)))
    + table(row(f"<w:tc>{p(WORDS)}</w:tc>"), properties='<w:jc w:val="right"/>', grid=(4000,)),
    "signature above a name": above(floating(picture("photo.jpg"), (0, 0, 110, 55))),
    "number of the item": above(floating(shape(solid("FFFFFF"), p("Agenda Item 5")), (0, 20, 100, 24))),
    "number of the item on black": above(floating(shape(text=p("Agenda Item 5")), (0, 20, 100, 24))),
    "mark of an edition": above(floating(shape(solid("FFFFFF"), p("Redacted copy")), (0, 20, 100, 24))),
    "box to fill in": above(floating(shape(solid("FFFFFF")), (0, 20, 100, 24))),
    "band of colour": above(floating(shape(solid("00B050")), (0, 20, 100, 24))),
    "old signature": above(old_shape((0, 0, 110, 55), OLD_BLACK, '<v:imagedata r:id="photo.jpg"/>')),
    "bar in the right margin": over(floating(shape(), (137, 0, 42, 13), origin="rightMargin paragraph")),
    "hidden bar": over(BAR.replace("<w:r>", "<w:r><w:rPr><w:vanish/></w:rPr>")),
    "old bar in the line": over(old_shape(NAME, OLD_BLACK, style="position:static")),
    "old frame": over(old_shape(NAME, f'{OLD_BLACK} filled="f"')),
    "old frame of LibreOffice": over(old_shape(NAME, OLD_BLACK, '<v:fill on="false"/>')),
    "old tint": over(old_shape(NAME, OLD_BLACK, '<v:fill opacity=".3"/>')),
    "old shape behind": over(old_shape(NAME, OLD_BLACK, style="z-index:-1")),
    "old shape that text wraps around": over(old_shape(NAME, OLD_BLACK, '<w10:wrap type="topAndBottom"/>')),
    "old shape at the right": over(old_shape(NAME, OLD_BLACK, style="mso-position-horizontal:right")),
    "old turned bar": over(old_shape((-90, 0, 200, 13), OLD_BLACK, style="rotation:90")),
    "old bar of an absurd size": over(old_shape(NAME, OLD_BLACK, style=f"width:{'9' * 308}in")),
    "old arrow": over(old_shape(NAME, f'{OLD_BLACK} type="#_x0000_t32"', kind="shape")),
}


def file_of(body: str, **parts: str) -> bytes:
    Image.new("RGB", (40, 10)).save(photo := io.BytesIO(), "JPEG")
    return docx(
        OPENING + p() + body + p() + p("The meeting closed.") + SECTION, parts, files={"photo.jpg": photo.getvalue()}
    )


@pytest.mark.parametrize("case", [*COVERED, *SEEN])
def test_words_and_a_shape(case):
    pack = agendaparse.parse(file_of((COVERED | SEEN)[case]))
    assert "paid no rent" in pack.to_markdown()
    assert "meeting closed" in pack.to_markdown()
    assert ("Quigley" in pack.to_json()) == (case in SEEN)
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) == (case in COVERED)


def test_only_the_covered_paragraph_goes():
    data = file_of(p("Plot 7 is overgrown and untended.") + COVERED["labelled box"] + p("Notice was served on him."))
    texts = [run.text for run in read(data).pages[0].runs]
    assert texts[1:-1] == ["Plot 7 is overgrown and untended.", "Redacted", "Notice was served on him."]


def test_a_heap_of_bars_on_the_same_words_is_refused(monkeypatch):
    monkeypatch.setattr(covers, "MAX_COMPARISONS", 100)
    read(file_of(over(BAR) * 20))
    with pytest.raises(TooLargeError, match="beside shapes"):
        read(file_of(over(BAR * 101)))


def test_a_footnote_goes_with_its_covered_paragraph():
    note = f'<w:footnote w:id="2">{p("He lives in Mill Lane.")}</w:footnote>'
    mark = '<w:r><w:footnoteReference w:id="2"/></w:r>'
    found = [agendaparse.parse(file_of(p(bar + WORDS + mark), footnotes=note)).to_json() for bar in (BAR, "")]
    assert ["Mill Lane" in one for one in found] == [False, True]


@pytest.mark.parametrize(
    ("words", "fill", "width"),
    [("", 0, 40), (WORDS, 0, 18), (WORDS, 0xFF0000, 40)],
    ids=["bar alone", "square beside words", "red bar beside words"],
)
def test_a_floating_status_is_still_an_icon(words, fill, width):
    status = floating(shape(solid(f"{fill:06X}")), (200, 0, width, 18))
    (page,) = read(file_of(p(status + words))).pages
    assert [one.fill for one in page.shapes] == [fill]


def test_an_icon_stays_in_a_paragraph_that_has_a_bar_elsewhere():
    drawings = floating(shape(), (300, 0, 42, 13)) + inline(shape(solid("FF0000")), 10, 10)
    (page,) = read(file_of(p(WORDS + drawings))).pages
    assert [one.fill for one in page.shapes] == [0xFF0000]


@pytest.mark.parametrize(
    "body",
    [
        over(BAR),
        known_limit(
            over(floating(shape(solid("FFFFFF")), NAME)),
            reason='Only a black bar, or a box that says "Redacted", hides words.',
        ),
        known_limit(over(floating(shape(outline="ellipse"), (55, -5, 62, 23))), reason="Only a rectangle hides words."),
        known_limit(over(floating(shape(), (65, 3, 42, 8))), reason="A bar under 20 by 9 points hides nothing."),
        known_limit(over(floating(shape(turn=10), (60, -3, 52, 20))), reason="A bar that slants hides nothing."),
        known_limit(
            over(floating(shape(), (0, 72, 590, 120), origin="page page")),
            reason="A bar that is placed from the top of the page hides nothing.",
        ),
        known_limit(
            over(aligned("center", 550, "page paragraph")),
            reason="A bar that is centred on the page, or is placed from its right, hides nothing.",
        ),
        known_limit(
            over(floating(shape(), NAME, origin="character paragraph")),
            reason="A bar that is placed from a character hides nothing.",
        ),
        known_limit(
            p(floating(shape(), (65, 113, 42, 16))) + p(PHOTO) + p(WORDS),
            reason="A bar hides nothing if a picture lies between its paragraph and the words.",
        ),
    ],
)
def test_words_are_left_out_under_any_cover(body):
    assert "Quigley" not in agendaparse.parse(file_of(body)).to_json()
