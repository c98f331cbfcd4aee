"""Positioned text is left out if it is hidden, unless it may lie on something or be the text layer of a page."""

import pytest

import agendaparse
from agendaparse.readers import read
from tests.support.limits import known_limit

PICTURE = '<img src="page.png" style="position:absolute;left:0;top:0" width="892" height="1262">'
BOX = '<div style="position:absolute;left:0;top:40px;width:400px;{}"></div>'
NAVY = BOX.format("height:60px;background:navy")


def lines(style: str, behind: str = "") -> str:
    """A page of positioned lines, as a converter writes it."""
    return f"""<html><head><title>Rent of Quigley</title>
    <style>p {{ position: absolute; margin: 0 }} .name {{ {style} }}</style></head><body>
    <div style="position:relative;width:892px;height:1262px;background:white">{behind}
    <p style="top:20px;left:108px">One tenant has paid no rent.</p>
    <p style="top:60px;left:108px" class="name">Quigley</p></div></body></html>"""


def prose(style: str, behind: str = "") -> str:
    """An ordinary page with one positioned element."""
    name = f'<p style="position:absolute;top:40px;{style}">Quigley</p>'
    return f"<html><body><p>One tenant has paid no rent.</p>{behind}{name}</body></html>"


# `pdftohtml -i` drops the fill of a cell. The grey of its page shows the white type, in spite of the stray `br`.
POPPLER = (
    lines("color:white").replace(";background:white", "").replace("</head><body", '<br></head><body bgcolor="#A0A0A0"')
)
# The script of pdf2htmlEX hides a page until it is scrolled to, and a browser saves it so.
OUT_OF_VIEW = (
    lines("} .pc { position:absolute;width:100%;height:100% } @media screen { .pc { display:none } ")
    .replace('<p style="top:60px', '<div class="pc"><p style="top:60px')
    .replace("</div>", "</div></div>")
)
CASES = [
    (lines("display:none"), False),
    (lines("visibility:hidden"), False),
    (lines("font-size:0"), False),
    (lines("color:white"), False),
    (lines("color:black;background:black", PICTURE), False),
    (lines("visibility:hidden", PICTURE), False),
    (lines("font-size:0", PICTURE), False),
    (lines(""), True),
    (lines("color:white", NAVY), True),
    (lines("").replace("<body>", '<body style="visibility:hidden">'), True),  # until a script has loaded
    (prose("").replace("<body>", '<body style="visibility:hidden">'), True),
    (POPPLER, True),
    (lines("font-size:1px;transform:matrix(16,0,0,16,0,0)"), True),
    (prose("color:white"), False),
    (prose("color:white", BOX.format("height:60px;background:#fff;border:1px solid")), False),
    (prose("color:transparent", PICTURE), False),
    (prose("opacity:0", PICTURE), False),
    (prose("color:navy"), True),
    (prose("color:white", NAVY), True),
    (prose("color:white", BOX.format("height:60px;background:linear-gradient(navy,teal)")), True),
    (prose("color:white", BOX.format("border-top:60px solid navy")), True),
    (prose("color:white", BOX.format("box-shadow:0 0 0 4em navy")), True),
    (prose("color:white", '<svg><rect width="300" height="90"/></svg>'), True),
    (prose("color:white", "<style>body::before{content:'';display:block;height:9em;background:navy}</style>"), True),
]
ON_WHAT_THE_FILE_LACKS = [
    lines("color:transparent", PICTURE),
    lines("color:transparent"),  # a viewer's text layer, without its canvas
    lines("color:#000000;opacity:0.000000"),  # as `pdftohtml` writes the plain black type of many a pack
    lines("color:white", "<canvas></canvas>"),
    lines("color:white", BOX.format("height:900px;background:url(page.png)")),
    OUT_OF_VIEW,
    lines("color:white", PICTURE),
    lines("color:white").replace("position", "-x").replace(";background:white", ""),  # MuPDF's, without its style sheet
    prose("color:white", PICTURE),
    prose("color:white", '<link rel="stylesheet" href="site.css">'),
]


@pytest.mark.parametrize(
    ("markup", "is_kept"),
    [
        *CASES + [(markup, True) for markup in ON_WHAT_THE_FILE_LACKS],
        known_limit(
            prose("color:white;left:600px", NAVY),
            False,
            reason="White positioned text is kept if the file has any picture or colour.",
        ),
        known_limit(
            prose("position:static;margin-top:-50px;color:white", '<img src="navy.png" height="90">'),
            True,
            reason="White text is left out if only a negative margin puts it on a picture.",
        ),
    ],
    ids=lambda _: "",
)
def test_positioned_text(markup, is_kept):
    pack = agendaparse.parse(markup.encode())
    assert "paid no rent" in pack.to_markdown()
    assert ("Quigley" in pack.to_markdown(), "Quigley" in pack.to_json()) == (is_kept, is_kept)
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) != is_kept


def test_a_page_keeps_its_positions_and_its_bookmarks_lose_the_words():
    outline = '<ul><li><a href="#1">Rent of Quigley</a></li></ul>'
    document = read(lines("visibility:hidden").replace("<body>", f"<body>{outline}").encode())
    assert [run.text for run in document.pages[0].runs] == ["One tenant has paid no rent."]
    assert [entry.title for entry in document.outline] == ["Rent of"]


def test_a_hidden_part_of_an_ordinary_page_may_be_as_high_as_it():
    assert "Quigley" not in agendaparse.parse(prose("height:100%;display:none").encode()).to_json()


def test_a_page_whose_lines_are_all_hidden():
    pack = agendaparse.parse(lines("} p { visibility:hidden").replace("<body>", "<body>Rent").encode())
    assert "Quigley" not in pack.to_json()
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics)


@pytest.mark.parametrize(
    ("opening", "colour", "is_kept"),
    [
        ('<br></head><body bgcolor="black" text="white">', "", True),
        ('<br></head><body bgcolor="navy">', "white", True),
        ("<script>popup.write('<body bgcolor=#000000>')</script></head><body>", "", True),
        ('<br></head><body bgcolor="#FFFFFF">', "white", False),
        ('</head><body bgcolor="navy">', "navy", False),
    ],
)
def test_a_colour_of_the_body_that_the_parser_drops_hides_nothing(opening, colour, is_kept):
    markup = f'<html><head>{opening}<p>The tenant is <font color="{colour}">Mrs Quigley</font></p></body></html>'
    assert ("Quigley" in agendaparse.parse(markup.encode()).to_json()) == is_kept
