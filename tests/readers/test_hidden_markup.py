"""Words that the markup of a Word file or a web page hides reach no result. Those that can be seen stay."""

import pytest

import agendaparse
from agendaparse.readers import read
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


def shape(kind: str, more: str = "") -> str:
    drawn = f'<v:{kind} xmlns:v="urn:schemas-microsoft-com:vml" style="position:absolute" {more}/>'
    return p(f"<w:r><w:pict>{drawn}</w:pict></w:r>")


def logo(behind: int, width: int = 900_000) -> str:
    content = f'<d:extent cx="{width}" cy="900000"/><d:wrapNone/>'
    anchor = f'<d:anchor xmlns:d="urn:drawing" behindDoc="{behind}">{content}</d:anchor>'
    return p(f"<w:r><w:drawing>{anchor}</w:drawing></w:r>")


WHITE = colour("FFFFFF")
OUTLINE = '<e:textOutline xmlns:e="urn:effects">{}</e:textOutline>'


@pytest.mark.parametrize(
    ("body", "is_seen"),
    [
        (sentence("<w:vanish/>"), False),
        (sentence(colour("808080") + shading("808080")), False),
        (sentence(colour("FFFF00") + '<w:highlight w:val="yellow"/>'), False),
        (sentence(colour("D9D9D9"), shading("D9D9D9")), False),
        (sentence(colour("808080") + shading("808080") + '<w:highlight w:val="none"/>'), False),
        (cell(sentence(WHITE)), False),
        (cell(sentence(colour("D9E2F3")), shading("D9E2F3")), False),
        (shape("line") + sentence(WHITE), False),
        (logo(behind=0) + sentence(WHITE), False),
        (logo(behind=1) + sentence(WHITE), True),
        (shape("rect") + sentence(WHITE), True),
        (cell(sentence(WHITE), shading("1F3864")), True),
        (cell(cell(sentence(WHITE)) + p(text_run("")), shading("1F3864")), True),
        (sentence(WHITE, shading("FFFFFF", "pct70")), True),
        (sentence(colour("808080") + shading("D9D9D9")), True),
        (sentence(WHITE + "<w:outline/>"), True),
        (sentence(WHITE + OUTLINE.format('<e:solidFill><e:srgbClr e:val="000000"/></e:solidFill>')), True),
        (sentence(WHITE + OUTLINE.format("<e:noFill/>")), False),
        (sentence(colour("000000") + "<w:shadow/>" + shading("000000")), False),
    ],
)
def test_word(body, is_seen):
    assert_read(docx(body), is_seen)


@pytest.mark.parametrize(
    ("body", "header", "is_seen"),
    [
        (sentence(WHITE), logo(behind=1, width=7_000_000), True),
        (sentence(WHITE), shape("rect"), True),
        (sentence(WHITE), logo(behind=1), False),
        (sentence(WHITE), shape("shape", 'type="#_x0000_t136"'), False),
        (p("One tenant has paid no rent."), sentence(WHITE), False),
        (p("One tenant has paid no rent."), logo(behind=1) + sentence(WHITE), True),
    ],
    ids=["banner", "old banner", "logo", "watermark", "white header", "white header on its logo"],
)
def test_white_type_and_a_header(body, header, is_seen):
    section = '<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>'
    assert_read(docx(body + section, {"header": header}), is_seen)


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


MOVED_UP = "position:relative;top:-4em"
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
        ("", "background:black none repeat scroll 0% 0%", False),
        ("", "background:none 0 0 / auto repeat scroll padding-box border-box rgb(0, 0, 0)", False),
        ("", "background-image:initial;background-clip:initial;background-color:black", False),
        ("", "background:black;-webkit-text-stroke-width:0px;text-shadow:unset;color-scheme:light", False),
        ("span { background: url(sea.png) }", "background:hsl(0 0% 0%)", False),
        ("p { color: red }", "color:initial;background:#000", False),
        ("p { color: red }", "color:windowtext;background:#000", False),
        ("", "color:red;-webkit-text-fill-color:black;background:black", False),
        ("p { background: black; color: white }", "color:black;background:inherit", False),
        ("", "background:var(--bar, black)", False),
        ("", "color:white;position:static", False),
        ("", "font:0/0 serif", False),
        ("", "opacity:0%;transition:none", False),
        (EXTERNAL, "background:var(--bar, black)", True),
        ("", "background:rgba(0, 0, 0, 0.1)", True),
        ("", "background:black url(sea.png)", True),
        ("span { background: black }", "background:none", True),
        ("", "color:white;background:highlight", True),
        ("", "color:transparent;background:linear-gradient(red, blue) text", True),
        (":root { color-scheme: dark } span { background: #111 }", "", True),
        ("", "font:700 12px/0 serif", True),
        ("", "font-size:5%", True),
        ("", "font-size:-1px", True),
        ("", "left:-9999px;clip-path:inset(50% 0 0 0)", True),
        ("", "display:/* for now */none", False),
        ("", "font:700 0/0 serif", False),
        ("", "font:[bold] 12px serif", True),
        ("", "color:currentcolor;background:black", False),
        ("", "font:calc(1em + 2px)/0 serif", True),
        ("", "display:inline-block;transform:translate(0)", True),
        ("", "position:absolute;clip:rect(0, auto, auto, 0)", True),
        ("", "display:block;height:2em;overflow:hidden", True),
        (":root { --ink: #000 } td { --ink: #fff }", "color:var(--ink)", True),
        (f":root {{ --ink: rgb(255, 255, {'0' * 100}255) }}", "color:var(--ink)", True),
        ("", "font-size:1px", False),
        ("", "background:currentColor", False),
        ("", "position:absolute;left:-9999px", False),
        ("", "display:block;height:0;overflow:hidden", False),
        ("@media screen { span { display: none } }", "", False),
        ("span { display: none } @media print { span { display: inline } }", "", False),
        ("#name { visibility: hidden }", "", False),
        ("p > span.private { display: none }", "", False),
        (EXTERNAL, "color:red;background:red", False),
        ("span { display: none !important }", "display:inline", False),
        (":root { --paper: #fff }", "color:var(--paper)", False),
        ("", "display:block;text-indent:-9999px", False),
        ("", "color:white;background-image:none;text-shadow:none", False),
        ("@media print, screen { .absent, .private { display: none } }", "", False),
        ("span:not(.absent) { display: none }", "", False),
        ("", "position:absolute;clip:rect(0, 0, 0, 0)", False),
        ("span { position: absolute; clip: rect(1px 1px 1px 1px) }", "", False),
        ("", "clip-path:inset(50%)", False),
        ("", "clip-path:circle(0)", False),
        ("", "display:inline-block;transform:scaleY(0)", False),
        ("", "position:absolute;clip:rect(0, 100px, 10px, 0)", True),
        ("", "clip:rect(0, 0, 0, 0)", True),
        ("span{position:absolute;clip:rect(0 0 0 0)} @media (min-width:40em){span{position:static}}", "", True),
        ("", "clip-path:inset(5%);transform:scale(0.9)", True),
        ("", "transform:scale(0);animation:grow 1s forwards", True),
        ("#name { display: none } span { display: inline !important }", "", True),
        (":root { --ink: #fff } p { --ink: #000 }", "color:var(--ink)", True),
        ("span { background-color: white; color: white }", "background:navy", True),
        ("span { background: url(sea.png); background-color: white }", "color:white", True),
        ("p { & span { background: navy } }", "color:white", True),
        ("span, p:future { background: navy }", "color:white", True),
        ("", "display:block;text-indent:-9999px;background:url(name.png)", True),
        ("", "color:white;-webkit-text-stroke:1px black", True),
        ("", "color:transparent;background:linear-gradient(red,blue);-webkit-background-clip:text", True),
        ("", "color:white;box-shadow:inset 0 0 0 2em navy", True),
        ("html::before { content: ''; background: teal } p { background: white }", f"color:white;{MOVED_UP}", True),
        ("", f"color:white;{MOVED_UP}", False),
        (EXTERNAL, "color:white", True),
        ("", "font-size:0.9em;opacity:0.5", True),
        ("", "color:white;text-shadow:0 0 2px black", True),
        ("p { background: url(sea.png) }", "color:white", True),
        ("", "position:relative;left:-20px;height:0", True),
        ("", "opacity:0;animation:appear 1s forwards", True),
        ("</style><noscript><style>span { display: none }</style></noscript><style>", "", True),
        ("p::before { content: ''; background: teal }", "color:white", True),
        (":root { color-scheme: dark }", "color:white", True),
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


@pytest.mark.parametrize(
    ("markup", "is_seen"),
    [
        ("<table><tr><td bgcolor=black>Quigley</td><td>Mill Lane</td></tr></table>", False),
        ('<mark style="color:yellow">Quigley</mark>', False),
        ('<p style="background:black"><a href="staff.html">Quigley</a></p>', True),
        ('<div style="opacity:0"><main>Quigley has paid no rent.</main></div>', True),
        ('<mark style="color:white">Quigley</mark>', True),
        ('<table><col style="background:navy"><tr><td style="color:white">Quigley<td>Mill Lane</table>', True),
        ('<table><colgroup><col bgcolor=navy></colgroup><tr><td style="color:white">Quigley</table>', True),
        ('<table><col style="width:4em"><tr><td style="color:white">Quigley<td>Mill Lane</table>', False),
        ('<div style="color:white"><p style="color:initial">Quigley</p></div>', True),
        ('<div style="font-size:0"><font size=3>Quigley</font></div>', True),
        ('<link rel=stylesheet href=a.css><div style="font-size:0"><div class=column>Quigley</div></div>', True),
        ("<style>#arrears { display: none }</style><a aria-controls=arrears>More</a><p id=arrears>Quigley</p>", True),
        ('<p><font color="fff">Quigley</font></p>', True),  # nearly black in a browser
        ("<table><tr><td bgcolor=silver><font color=silver>Quigley</font><td>Mill Lane</table>", False),
        ('<table><tr bgcolor=navy><td>Plot<td>7<tr><td style="color:white">Quigley<td>Mill Lane</table>', False),
        ("<p>Quigley<!-- a comment --> of Mill Lane</p>", True),
        ("<p>Quigley</p><button><b hidden>Close</b></button>", True),
        ("<p>Quigley</p><nav><b hidden>Skip to the content</b></nav>", True),
        ('<link rel=stylesheet href=a.css><p><b style="background:black">Quigley</b></p>', False),
        ('<link rel=stylesheet href=a.css><p style="background:#fff;color:#fff"><b class=a>Quigley</b></p>', False),
        ('<link rel=stylesheet href=a.css><div style="background:#fff;color:#fff"><p>Quigley</p></div>', False),
        ('<p><font color="ffffff">Quigley</font></p>', False),
        ("<table><tr><td bgcolor=000000>Quigley</td><td>Mill Lane</td></tr></table>", False),
        ('<p style="color:white"><mark style="background:black">Quigley</mark></p>', False),
        ('<p><span style="font-size:0"><b style="font:inherit">Quigley</b></span></p>', False),
        ('<p><span style="font-size:0"><b style="font-size:100%">Quigley</b></span></p>', False),
        ('<p><span style="font-size:0"><b style="font:bold 2em serif">Quigley</b></span></p>', False),
        ('<p><span style="font-size:0"><b style="font-size:1rem">Quigley</b></span></p>', True),
        ('<p><span style="font-size:1px"><b style="font-size:16em">Quigley</b></span></p>', True),
        ('<p><span style="visibility:hidden"><b style="visibility:inherit">Quigley</b></span></p>', False),
        ('<p><span style="visibility:hidden"><b style="visibility:visible">Quigley</b></span></p>', True),
        ('<p><span style="background:black"><a href="staff.html">Quigley</a></span></p>', False),
        ('<p style="color:white"><a href="staff.html">Quigley</a></p>', True),
        ('<link rel=stylesheet href=a.css><div style="background:black">Quigley</div>', True),
        ('<link rel=stylesheet href=a.css><p style="background:#fff;color:#fff">Quigley</p>', False),
        ('<link rel=stylesheet href=a.css><div style="background:#fff;color:#fff"><p class=a>Quigley</p></div>', True),
    ],
)
def test_elements_of_a_web_page(markup, is_seen):
    assert_read(f"<html><body><p>One tenant has paid no rent.</p>{markup}</body></html>".encode(), is_seen)


@pytest.mark.parametrize(("style", "links"), [("background:black", ()), ("", ("https://example.org/quigley",))])
def test_a_link_on_a_web_page_goes_with_any_of_its_words(style, links):
    link = f'<a href="https://example.org/quigley">Mr <b style="{style}">Quigley</b></a>'
    (block,) = read(f"<html><body><p>{link}</p></body></html>".encode()).items
    assert block.links == links


@pytest.mark.parametrize("hint", ["<span hidden> (opens a PDF)</span>", '<span style="font-size:0"> </span>'])
def test_a_link_outlives_a_hint_for_screen_readers_or_a_hidden_space(hint):
    link = f'<a href="https://example.org/rents.pdf">Rents{hint}</a>'
    (block,) = read(f"<html><body><p>{link}</p></body></html>".encode()).items
    assert (block.text, block.links) == ("Rents", ("https://example.org/rents.pdf",))


@pytest.mark.parametrize(("covered", "has_link"), [("Quigley", False), (" ", True)])
def test_a_link_in_word_goes_with_any_of_its_words(covered, has_link):
    words = text_run("Mr ") + text_run(covered, '<w:highlight w:val="black"/>')
    link = (
        '<w:r><w:fldChar w:fldCharType="begin"/><w:instrText>HYPERLINK "https://example.org/quigley"</w:instrText>'
        '<w:fldChar w:fldCharType="separate"/></w:r>{}<w:r><w:fldChar w:fldCharType="end"/></w:r>'
    )
    assert any(run.link for run in read(docx(p(link.format(words)))).pages[0].runs) == has_link


@pytest.mark.parametrize(
    ("text", "fill", "is_kept"),
    [
        ("Green", "green", True),
        ("12", "green", True),
        ("Quigley", "green", False),
        ("12", "gray", False),
        ("12", "#101030", False),
    ],
)
def test_a_status_in_the_colour_of_its_fill_is_kept(text, fill, is_kept):
    page = f'<html><body><p>Rated <b style="color:{fill};background:{fill}">{text}</b></p></body></html>'
    (block,) = read(page.encode()).items
    assert block.text == (f"Rated {text}" if is_kept else "Rated")


def test_the_note_counts_the_hidden_words():
    (note,) = read(b"<html><body><p>Tenant <b hidden>Ann Quigley</b></p></body></html>").notes
    assert note.message == "The file has 2 invisible or covered words, left out."
