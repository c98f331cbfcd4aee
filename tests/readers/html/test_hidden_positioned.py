"""Positioned text is left out if it is hidden, unless it may lie on something or is the text layer of a picture."""

from __future__ import annotations

import pytest

import agendaparse
from agendaparse.readers import read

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
CASES = [
    (lines("display:none"), False),
    (lines("visibility:hidden"), False),
    (lines("opacity:0"), False),
    (lines("font-size:0"), False),
    (lines("color:transparent"), False),
    (lines("color:white"), False),
    (lines("color:black;background:black", PICTURE), False),
    (lines("visibility:hidden", PICTURE), False),
    (lines("font-size:0", PICTURE), False),
    (lines("color:transparent", NAVY), False),
    (lines(""), True),
    (lines("color:white", NAVY), True),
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
    lines("opacity:0", PICTURE),
    lines("color:transparent", "<canvas></canvas>"),
    lines("color:transparent", BOX.format("height:900px;background:url(page.png)")),
    lines("color:white", PICTURE),
    lines("color:white").replace("position", "-x").replace(";background:white", ""),  # MuPDF's, without its style sheet
    prose("color:white", PICTURE),
    prose("color:white", '<link rel="stylesheet" href="site.css">'),
]


@pytest.mark.parametrize(
    ("markup", "is_kept"), CASES + [(markup, True) for markup in ON_WHAT_THE_FILE_LACKS], ids=lambda _: ""
)
def test_positioned_text(markup, is_kept):
    pack = agendaparse.parse(markup.encode())
    assert "paid no rent" in pack.to_markdown()
    assert ("Quigley" in pack.to_markdown(), "Quigley" in pack.to_json()) == (is_kept, is_kept)
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) != is_kept


def test_a_page_keeps_its_positions_and_its_bookmarks_lose_the_words():
    outline = '<ul><li><a href="#1">Rent of Quigley</a></li></ul>'
    document = read(lines("opacity:0").replace("<body>", f"<body>{outline}").encode())
    assert [run.text for run in document.pages[0].runs] == ["One tenant has paid no rent."]
    assert [entry.title for entry in document.outline] == ["Rent of"]


def test_a_page_whose_lines_are_all_hidden():
    pack = agendaparse.parse(lines("} p { visibility:hidden").replace("<body>", "<body>Rent").encode())
    assert "Quigley" not in pack.to_json()
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics)
