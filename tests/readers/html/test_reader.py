"""Web pages: their content, styles, lists and tables."""

from base64 import b64encode
from html import unescape
from pathlib import Path

import pytest

import agendaparse
from agendaparse.document import Block, Table
from agendaparse.errors import NotAPdfError
from agendaparse.readers import read
from agendaparse.readers.html.reader import read_html

MEETING_PAGE = Path(__file__).parents[3] / "fixtures" / "forms" / "meeting-page.html"


def blocks(text: str) -> list[Block]:
    return [item for item in read_html(text).items if isinstance(item, Block)]


def table(text: str) -> Table:
    return next(item for item in read_html(text).items if isinstance(item, Table))


def test_headings_lists_and_links() -> None:
    found = blocks(
        "<h2>Title</h2><ol start=3 type=a><li>one<ul><li>deep</li></ul></li><li>two</li></ol>"
        "<p>See <a href='https://x.example'>here</a></p>"
    )
    assert [(b.kind, b.label, b.text) for b in found] == [
        ("heading", None, "Title"),
        ("list_item", "c.", "one"),
        ("list_item", "•", "deep"),
        ("list_item", "d.", "two"),
        ("paragraph", None, "See here"),
    ]
    assert found[-1].links == ("https://x.example",)


def test_spans_and_colours() -> None:
    found = table(
        "<table><tr><th rowspan=2>Ref</th><th colspan=2>Quarter</th></tr><tr><th>Now</th><th>Last</th></tr>"
        "<tr><td>1</td><td style='background:#0f0'>G</td><td bgcolor='red'></td></tr></table>"
    )
    assert [(c.row, c.column, c.rowspan, c.colspan) for c in found.cells[:4]] == [
        (0, 0, 2, 1),
        (0, 1, 1, 2),
        (1, 1, 1, 1),
        (1, 2, 1, 1),
    ]
    assert [cell.fill for cell in found.rows[2]] == [None, 0x00FF00, 0xFF0000]


def test_alternative_text_counts_only_in_an_otherwise_empty_cell() -> None:
    found = table(
        "<table><tr><th>Status</th><th>Note</th></tr>"
        "<tr><td><img alt='Red'></td><td>Late <img alt='icon'></td></tr></table>"
    )
    assert [cell.text for cell in found.rows[1]] == ["Red", "Late"]


def test_layout_tables_are_text() -> None:
    assert [b.text for b in blocks("<table><tr><td><p>One</p><p>Two</p></td></tr></table>")] == ["One", "Two"]


def test_site_navigation_is_furniture() -> None:
    page = (
        "<header>Elmbury</header><nav><a href=x>Home</a></nav><p>Words</p><footer>Cookies</footer><script>x()</script>"
    )
    assert [(b.text, b.tag) for b in blocks(page)] == [
        ("Elmbury", "Artifact"), ("Home", "Artifact"), ("Words", "P"), ("Cookies", "Artifact"),
    ]  # fmt: skip


def test_css_sets_bold_and_hides_text() -> None:
    found = blocks("<p><span style='font-weight:700'>Heavy</span></p><p style='display:none'>x</p><p><u>Under</u></p>")
    assert [(b.text, b.bold, b.underlined) for b in found] == [("Heavy", True, False), ("Under", False, True)]


@pytest.mark.parametrize(
    "data",
    [
        '<meta charset="windows-1252"><p>Caf\xe9</p>'.encode("cp1252"),
        "\ufeff<p>Café</p>".encode(),
        "<html><p>Café</p>".encode("utf-16"),
    ],
)
def test_encodings(data: bytes) -> None:
    assert [item.text for item in read(data, form="html").items] == ["Café"]


@pytest.mark.parametrize("data", [b"<html></html>", b"<!DOCTYPE html><html><body><script>1</script></body></html>"])
def test_a_page_without_text_is_rejected(data: bytes) -> None:
    with pytest.raises(NotAPdfError):
        read(data)


@pytest.mark.extended
def test_deeply_nested_markup_does_not_raise() -> None:
    read_html("<div>" * 20_000 + "words")
    read_html("<table><tr><td>" * 2_000 + "words")


def test_a_page_with_only_preformatted_text_is_read_as_plain_text() -> None:
    text = "Marlbeck Council\n\n1.   Car parks &amp; paths      (Pages 3 - 4)\n     To note.\n\f2.   Close\n\f"
    page = f"<!DOCTYPE html><html><head><title>Agenda</title></head><body>\n<pre>\n{text}</pre>\n</body></html>"
    found, plain = read(page.encode()), read(unescape(text).encode(), form="text")
    runs = [[(run.text, run.box, run.style) for run in page.runs] for page in (*found.pages, *plain.pages)]
    assert (runs[:2], found.page_count, found.measured) == (runs[2:], 2, False)
    assert not found.has_source_lines  # they would not be the lines of the HTML
    assert (found.media_type, found.properties) == ("text/html", {"Title": "Agenda"})


def test_manual_line_breaks_split_a_paragraph() -> None:
    found = blocks("<p>From: Ada Pell, Leader<br>Ned Vane, Director</p><p>To: Cabinet</p>")
    assert [(b.text, b.after_line_break) for b in found] == [
        ("From: Ada Pell, Leader", False), ("Ned Vane, Director", True), ("To: Cabinet", False),
    ]  # fmt: skip


def test_bold_spans_in_a_plain_paragraph() -> None:
    (mixed,) = blocks("<p>1. <b>Date:</b> 7 April <b>Ward:</b> Mill</p>")
    assert (mixed.bold, mixed.bold_spans) == (False, ("Date:", "Ward:"))
    (label,) = blocks("<p><b>Item No.</b> 7</p>")
    assert (label.bold, label.lead) == (False, "Item No.")
    (heading,) = blocks("<p>7 <b>Car parks</b></p>")
    assert (heading.bold, heading.lead) == (True, "")


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("Ask ned.vane@marl beck.gov.example now", "Ask ned.vane@marlbeck.gov.example now"),
        ("Ask ned@marlbeck .gov.example", "Ask ned@marlbeck.gov.example"),
        ("<a href='mailto:ned@marlbeck.gov.example'>ned@marl beck.gov.example</a>", "ned@marlbeck.gov.example"),
        ("Ask ned@marlbeck.gov.example or the clerk.", "Ask ned@marlbeck.gov.example or the clerk."),
    ],
)
def test_split_addresses_are_joined(html: str, text: str) -> None:
    assert [b.text for b in blocks(f"<p>{html}</p>")] == [text]


def test_struck_words_keep_their_gaps() -> None:
    (block,) = blocks("<p><s>(2)</s> <s>Endorse</s> <s>it</s> Note it</p>")
    assert (block.text, block.struck) == ("Note it", ("(2) Endorse it",))


def test_an_icon_has_its_colour_and_description() -> None:
    icon = "<svg aria-label='Better'><g><path d='M0 10 L5 0 L10 10 Z' fill='#008000'/></g></svg>"
    (shape,) = table(f"<table><tr><td>Way</td><td>{icon}</td></tr></table>").cells[1].drawings
    assert (shape.kind, shape.fill, shape.alt) == ("drawing", 0x008000, "Better")


def test_one_column_of_header_cells_is_plain_text() -> None:
    found = blocks("<table><tr><th>01 Ada Pell</th></tr><tr><th>02 Ned Vane</th></tr></table>")
    assert [(b.text, b.bold) for b in found] == [("01 Ada Pell", False), ("02 Ned Vane", False)]


def test_the_council_in_the_title_is_the_author() -> None:
    page = read_html("<title>Marlbeck Borough Council > Meetings > Details</title><p>Words</p>")
    assert page.properties["Author"] == "Marlbeck Borough Council"


def test_an_articles_metadata_is_furniture_but_its_title_is_not() -> None:
    found = blocks(
        "<main><article><header class='entry-header'><h1>Minutes</h1><div class='entry-meta'>by clerk</div></header>"
        "<p>Words</p><div class='sharedaddy'><a href=x>Share</a></div></article></main>"
    )
    assert [(b.text, b.tag) for b in found] == [
        ("Minutes", "H"), ("by clerk", "Artifact"), ("Words", "P"), ("Share", "Artifact"),
    ]  # fmt: skip


def test_meeting_page() -> None:
    pack = agendaparse.parse(MEETING_PAGE)
    assert pack.meeting is not None
    assert (pack.meeting.council, pack.meeting.committee, str(pack.meeting.date)) == (
        "Eastvale County Council",
        "Cabinet",
        "2031-01-30",
    )
    assert pack.meeting.venue == "Teasel Room, Assize House, County Hall, Eastvale"
    assert [(item.number, item.reference) for item in pack.agenda] == [("16", None), ("17", None), ("18", "31/00017")]
    (minutes,) = pack.minutes
    assert minutes.agenda_item is None
    assert [item.number for item in minutes.items] == ["16", "17", "18"]
    assert [(one.person.name, one.status) for one in minutes.attendance] == [
        ("Mr H Abernethy", "apologies"),
        ("Mrs L Bagshaw", "apologies"),
    ]
    assert [len(item.resolutions) for item in minutes.items] == [0, 1, 1]
    assert not any("PDF" in item.title for item in pack.agenda)
    assert {location.page for item in pack.agenda for location in item.where} == {None}


@pytest.mark.parametrize(
    "wrapped",
    [
        "<div class='adult-social-care'>{}</div>",
        "<div class='page-header'>{}</div>",
        "<div class='comments'>{}</div>",
        "<div class='content no-sidebar'>{}</div>",
        "<div class='left-sidebar'><main>{}</main></div>",
    ],
)
def test_content_in_a_class_that_resembles_navigation_is_kept(wrapped: str) -> None:
    (found,) = blocks(wrapped.format("<p>The Committee met</p>"))
    assert (found.text, found.tag) == ("The Committee met", "P")


def test_a_split_address_keeps_its_printed_case() -> None:
    (found,) = blocks(r"<p>Ask Jo.Bloggs@ashlow .example (<a href='mailto:jo.bloggs@ashlow.example'>mail</a>)</p>")
    assert found.text == "Ask Jo.Bloggs@ashlow.example (mail)"
    assert blocks(r"<p>Ask <a href='mailto:a\g@b'>a\g @b</a></p>")[0].text == r"Ask a\g@b"


def test_styles_from_classes() -> None:
    bold, cell = "{font-weight:bold}", "{border-top-style:solid; background-color:#ff0000}"
    sheet = f"<style>/* Styles */ .T1 {bold} .A1 {cell} .menu .T2 {bold}</style>"
    rows = "<tr><td class=A1></td><td>Late</td></tr>" * 2
    page = f"{sheet}<p><span class=T1>Heavy</span></p><p class=T2>Plain</p><table border=0>{rows}</table>"
    assert [(b.text, b.bold) for b in blocks(page)] == [("Heavy", True), ("Plain", False)]
    assert (table(page).ruled, table(page).cells[0].fill) == (True, 0xFF0000)


@pytest.mark.parametrize(
    ("markup", "labels"),
    [
        # A list that starts with a nested list continues the numbering.
        ("<ol start=4><li>a</ol><p>b</p><ol><ol type=a><li>c</ol><li>d</ol>", ["4.", None, "a.", "5."]),
        # The number of a paragraph loses its prefix ("3.") in LibreOffice's export.
        (
            "<meta name=generator content='LibreOffice 7'><ol start=3><li>a<ol><li>b<li>c</ol></ol>",
            ["3.", "3.1", "3.2"],
        ),
        ("<ol start=3><li>a<ol><li>b<li>c</ol></ol>", ["3.", "1.", "2."]),
        # A printed label floats beside its words.
        ("<ol><li><p><span style='float:left'>2.1</span>a</p></li></ol>", ["2.1"]),
        ("<ul><li><p><span style='float:left'>\uf0b7</span>a</p></li></ul>", ["•"]),
    ],
)
def test_numbers_of_lists_that_word_processors_write(markup: str, labels: list[str | None]) -> None:
    assert [block.label for block in blocks(markup)] == labels


WORD = """<html><head><meta name=Generator content="Microsoft Word 15 (filtered)"></head><body><div class=WordSection1>
<p class=MsoListParagraph style='text-indent:-36.0pt;mso-list:l0 level1 lfo1'><![if !supportLists]><b><span
style='mso-list:Ignore'>3.<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;&nbsp;
</span></span></b><![endif]><b>Café
licences<o:p></o:p></b></p>
<table class=MsoTableGrid border=1 style='border-collapse:collapse;border:none'><tr>
<td style='border:solid windowtext 1.0pt;background:#00B050'><p class=MsoNormal>On time</p></td>
<td style='border:solid windowtext 1.0pt'><p class=MsoNormal>&nbsp;</p></td></tr></table></div></body></html>"""


def test_html_saved_by_word() -> None:
    heading, grid = read(WORD.replace("\n", "\r\n").encode("cp1252")).items
    assert isinstance(heading, Block)
    assert isinstance(grid, Table)
    assert (heading.text, heading.bold) == ("3. Café licences", True)
    assert (grid.ruled, [(cell.text, cell.fill) for cell in grid.cells]) == (True, [("On time", 0x00B050), ("", None)])


def test_adjacent_tables_of_labels_are_joined() -> None:
    rows = "<table><tr><td>Ward:</td><td>Mill</td></tr></table>"
    (found,) = read_html(f"{rows}\n{rows}").items
    assert isinstance(found, Table)
    assert [cell.row for cell in found.cells] == [0, 0, 1, 1]
    assert len(read_html(f"{rows}<p>Words</p>{rows}").items) == 3


def test_font_sizes_from_css() -> None:
    found = blocks("<p style='font-size:14pt'><b>Clock</b></p><p>It stopped.</p>")
    assert [block.style and block.style.size for block in found] == [14.0, 12.0]


@pytest.mark.parametrize(
    ("header", "meta", "encoding"),
    [
        ("; charset=iso-8859-14", "", "iso-8859-14"),
        ("", '<meta charset="iso-8859-14">', "iso-8859-14"),
        (None, '<meta http-equiv="Content-Type" content="text/html; charset=iso-8859-14">', "iso-8859-14"),
        (None, '<meta charset="iso-8859-14">', "utf-8-sig"),  # the mark overrides the declaration
        (None, '<meta charset="iso-8859-1">', "utf-8"),
        (None, '<meta charset="utf-16">', "utf-8"),
        ("; charset=utf-16le", "", "utf-16-le"),
        ("; charset=iso-8859-14", '<meta charset="iso-8859-2">', "iso-8859-14"),
        ("; charset=rot13", "", "utf-8"),
        ("; charset=unicode", "", "utf-16"),  # as Word saves it
    ],
)
def test_the_declared_character_set_is_used(header, meta, encoding):
    data = f"<html><head>{meta}</head><body><p>Tŷ Glyndŵr</p></body></html>".encode(encoding)
    if header is not None:
        part = f"Content-Type: text/html{header}\nContent-Transfer-Encoding: base64\n\n{b64encode(data).decode()}"
        data = f'Content-Type: multipart/related; boundary="b"\n\n--b\n{part}\n--b--\n'.encode()
    assert [item.text for item in read(data).items] == ["Tŷ Glyndŵr"]


def test_a_table_inside_a_cell_keeps_its_text() -> None:
    inner = "<table><tr><td>Bench</td><td>£90</td></tr></table>"
    found = table(f"<table><tr><th>Ref</th><th>Costs</th></tr><tr><td>A</td><td>{inner}</td></tr></table>")
    assert found.rows[1][1].text == "Bench £90"


def test_css_sets_the_numbering_and_cancels_bold() -> None:
    (item,) = blocks(
        '<ol style="list-style-type: lower-roman"><li><b><span style="font-weight:normal">Noted</span></b>'
    )
    assert (item.label, item.bold) == ("i.", False)
