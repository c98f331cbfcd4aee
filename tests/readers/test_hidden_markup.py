"""Words that the markup of a Word file or a web page hides reach no result. Those that can be seen stay."""

from __future__ import annotations

import pytest

import agendaparse
from tests.readers.word.build import docx, p, row, table
from tests.readers.word.fragments import text_run


def assert_read(data: bytes, is_seen: bool) -> None:
    pack = agendaparse.parse(data)
    assert "paid no rent" in pack.to_markdown()
    assert ("quigley" in pack.to_json().lower()) == is_seen
    assert any(one.code == "invisible-text-removed" for one in pack.diagnostics) != is_seen


def colour(value: str) -> str:
    return f'<w:color w:val="{value}"/>'


def shading(fill: str, pattern: str = "clear") -> str:
    return f'<w:shd w:val="{pattern}" w:fill="{fill}"/>'


def sentence(name: str, paragraph: str = "") -> str:
    return p(text_run("Tenant ") + text_run("Quigley", name) + text_run(" has paid no rent."), paragraph)


def cell(content: str, properties: str = "") -> str:
    return table(row(f"<w:tc><w:tcPr>{properties}</w:tcPr>{content}</w:tc>"))


def shape(kind: str) -> str:
    return p(
        f'<w:r><w:pict><v:{kind} xmlns:v="urn:schemas-microsoft-com:vml" style="position:absolute"/></w:pict></w:r>'
    )


WHITE = colour("FFFFFF")


@pytest.mark.parametrize(
    ("body", "is_seen"),
    [
        (sentence("<w:vanish/>"), False),
        (sentence(colour("808080") + shading("808080")), False),
        (sentence(colour("FFFF00") + '<w:highlight w:val="yellow"/>'), False),
        (sentence(colour("D9D9D9"), shading("D9D9D9")), False),
        (cell(sentence(WHITE)), False),
        (cell(sentence(colour("D9E2F3")), shading("D9E2F3")), False),
        (shape("line") + sentence(WHITE), False),
        (shape("rect") + sentence(WHITE), True),
        (cell(sentence(WHITE), shading("1F3864")), True),
        (cell(cell(sentence(WHITE)) + p(text_run("")), shading("1F3864")), True),
        (sentence(WHITE, shading("FFFFFF", "pct70")), True),
        (sentence(colour("808080") + shading("D9D9D9")), True),
    ],
)
def test_word(body, is_seen):
    assert_read(docx(body), is_seen)


MARK = '<w:r><w:rPr>{}</w:rPr><w:footnoteReference w:id="2"/></w:r>'


@pytest.mark.parametrize(
    ("mark", "is_seen"),
    [
        (MARK.format(""), True),
        (MARK.format("<w:vanish/>"), False),
        (MARK.format('<w:highlight w:val="black"/>'), False),
        (f"<w:del>{MARK.format('')}</w:del>", False),
    ],
)
def test_a_footnote_goes_with_its_mark(mark, is_seen):
    notes = {"footnotes": f'<w:footnote w:id="2">{p(text_run("The tenant is Quigley."))}</w:footnote>'}
    pack = agendaparse.parse(docx(p(text_run("One tenant has paid no rent.") + mark), notes))
    assert ("Quigley" in pack.to_json()) == is_seen


EXTERNAL = '</style><link rel="stylesheet" href="site.css"><style>'


@pytest.mark.parametrize(
    ("rules", "style", "is_seen"),
    [
        ("", "display:none", False),
        ("", "color:#fff", False),
        ("", "color:transparent", False),
        ("", "font-size:0px", False),
        ("", "opacity:0", False),
        ("", "color:gray;background:#808080", False),
        ("#name { visibility: hidden }", "", False),
        ("p > span.private { display: none }", "", False),
        (EXTERNAL, "color:red;background:red", False),
        (EXTERNAL, "color:white", True),
        ("", "font-size:0.9em;opacity:0.5", True),
        ("", "color:white;text-shadow:0 0 2px black", True),
        ("p { background: url(sea.png) }", "color:white", True),
        ("p { background: teal }", "color:white", True),
        ("span { display: none } p .private { display: inline }", "", True),
        ("span { display: none } @media (min-width: 40em) { span { display: inline } }", "", True),
        ("@media print { span { display: none } }", "", True),
        ("span::after, span:hover, td span { display: none }", "", True),
        ("span { opacity: 0; transition: opacity 1s } body { display: none }", "", True),
    ],
)
def test_web_page(rules, style, is_seen):
    head = f"<title>Rent of Quigley</title><style>{rules}</style>"
    body = f'<p>Tenant <span id="name" class="private" style="{style}">Quigley</span> has paid no rent.</p>'
    assert_read(f"<html><head>{head}</head><body>{body}</body></html>".encode(), is_seen)
