"""Word files are read as they would be printed."""

import io

import pytest
from PIL import Image

import agendaparse
from agendaparse.document import Document, Table
from agendaparse.errors import DamagedError, EncryptedError, NotAPdfError
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.readers.word.build import STYLES, W, cell, docx, level, numbered, p, packed, part, row, table
from tests.readers.word.reading import LISTS, blocks, items, rows_of, texts

BORDERS = (
    "<w:tblBorders>"
    + "".join(f'<w:{side} w:val="single"/>' for side in ("top", "left", "bottom", "right", "insideH", "insideV"))
    + "</w:tblBorders>"
)


def furniture(document: Document) -> list[tuple[str, str]]:
    return [(one.kind, one.text) for page in lay_out_pack(document).pages for one in page.furniture]


def test_list_numbers_match_what_word_prints() -> None:
    body = [
        numbered("Apologies"),
        numbered("Finance"),
        numbered("Payments", depth=1),
        numbered("Precept", depth=1),
        numbered("Rates", depth=2),
        p("Some words between them."),
        numbered("Planning"),
        numbered("Applications", depth=1),
        numbered("A point", name=2),
        numbered("Counted anew", name=3),
    ]
    assert texts(docx("".join(body), {"numbering": LISTS})) == [
        "1. Apologies", "2. Finance", "(a) Payments", "(b) Precept", "2.b.i Rates", "Some words between them.",
        "3. Planning", "(a) Applications", "• A point", "7. Counted anew",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("number_format", "label"),
    [
        ("upperLetter", "C"), ("lowerRoman", "iii"), ("upperRoman", "III"), ("decimalZero", "03"), ("ordinal", "3rd"),
        ("cardinalText", "Three"), ("ordinalText", "Third"), ("anything", "3"),
    ],
)  # fmt: skip
def test_number_formats(number_format: str, label: str) -> None:
    numbering = f"""<w:abstractNum w:abstractNumId="0">{level(0, number_format, "%1)")}</w:abstractNum>
    <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>"""
    found = blocks(docx("".join(map(numbered, ("One", "Two", "Three"))), {"numbering": numbering}))
    assert (found[-1].label, found[-1].text) == (f"{label})", "Three")


def test_a_style_supplies_heading_level_and_numbering() -> None:
    numbering = f"""<w:abstractNum w:abstractNumId="0">{level(0, "decimal", "%1.", '<w:pStyle w:val="Item"/>')}
    </w:abstractNum><w:num w:numId="4"><w:abstractNumId w:val="0"/></w:num>"""
    styles = f"""{STYLES}<w:style w:type="paragraph" w:styleId="Item"><w:name w:val="Agenda item"/>
    <w:basedOn w:val="Kop1"/><w:pPr><w:numPr><w:numId w:val="4"/></w:numPr></w:pPr></w:style>"""
    styled = '<w:pStyle w:val="Item"/>'
    unnumbered = f'{styled}<w:numPr><w:numId w:val="0"/></w:numPr>'
    data = docx(p("Welcome", styled) + p("Plain", unnumbered), {"numbering": numbering, "styles": styles})
    assert [(b.kind, b.label, b.text, b.bold) for b in blocks(data)] == [
        ("heading", "1.", "Welcome", True), ("heading", None, "Plain", True),
    ]  # fmt: skip


def test_a_paragraph_keeps_its_own_level_in_the_list_of_its_style() -> None:
    styles = f"""{STYLES}<w:style w:type="paragraph" w:styleId="Clause"><w:name w:val="Clause"/>
    <w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr></w:style>"""
    clause = '<w:pStyle w:val="Clause"/>'
    sub_clause = f'{clause}<w:numPr><w:ilvl w:val="1"/></w:numPr>'
    body = p("Mend the pier", clause) + p("by June", sub_clause) + p("Let the huts", clause)
    found = blocks(docx(body, {"numbering": LISTS, "styles": styles}))
    assert [block.label for block in found] == ["1.", "(a)", "2."]


def test_tracked_deletions_are_kept_as_struck_text() -> None:
    changed = (
        "<w:r><w:t xml:space='preserve'>That the grant be </w:t></w:r>"
        "<w:del w:id='1'><w:r><w:delText>£500</w:delText></w:r></w:del>"
        "<w:ins w:id='2'><w:r><w:t>£750</w:t></w:r></w:ins>"
        "<w:r><w:t>.</w:t></w:r>"
    )
    (block,) = blocks(docx(f"<w:p>{changed}</w:p>"))
    assert (block.text, block.struck) == ("That the grant be £750.", ("£500",))


def test_a_deleted_paragraph_has_no_number() -> None:
    deleted = numbered("<w:del><w:r><w:delText>Withdrawn</w:delText></w:r></w:del>")
    data = docx(numbered("First") + deleted + numbered("Second"), {"numbering": LISTS})
    assert [text for text in texts(data) if text] == ["1. First", "2. Second"]


def test_a_colour_behind_all_of_a_short_text_is_the_fill_of_its_cell() -> None:
    shade = '<w:shd w:val="clear" w:fill="FFC000"/>'
    highlight = '<w:highlight w:val="red"/>'
    coloured = [p("61%", shade), p("62%", "", shade), p("63%", "", highlight)]
    emphasised = [p("64%", "", highlight) + p("so far"), p("This figure has yet to be audited.", "", highlight)]
    data = docx(table(*(row("Berths", f"<w:tc>{content}</w:tc>") for content in (*coloured, *emphasised))))
    (found,) = [item for item in items(data) if isinstance(item, Table)]
    assert [cells[1].fill for cells in found.rows] == [0xFFC000, 0xFFC000, 0xFF0000, None, None]


def test_cells_that_are_merged_across_and_down() -> None:
    merged = cell("Budget", '<w:vMerge w:val="restart"/><w:shd w:val="clear" w:fill="00FF00"/>')
    data = docx(
        table(
            row(cell("Year 2024", '<w:gridSpan w:val="2"/>'), "Note"),
            row(merged, "Roads", "a"),
            row(cell("", "<w:vMerge/>"), "Parks", "b"),
            grid=(2000, 2000, 2000),
        )
    )
    assert rows_of(data) == [["Year 2024", "Note"], ["Budget", "Roads", "a"], ["Parks", "b"]]
    (found,) = [item for item in items(data) if isinstance(item, Table)]
    spans = {cell.text: (cell.row, cell.column, cell.rowspan, cell.colspan, cell.fill) for cell in found.cells}
    assert spans["Year 2024"] == (0, 0, 1, 2, None)
    assert spans["Budget"] == (1, 0, 2, 1, 0x00FF00)
    assert spans["Parks"] == (2, 1, 1, 1, None)


def test_a_text_box_is_read_once() -> None:
    words = f"<w:txbxContent>{p('Summons')}</w:txbxContent>"
    box = f"<w:drawing>{words}</w:drawing>"
    old = f"<w:pict>{words}</w:pict>"
    both = f"<mc:AlternateContent><mc:Choice>{box}</mc:Choice><mc:Fallback>{old}</mc:Fallback></mc:AlternateContent>"
    assert texts(docx(f"<w:p><w:r>{both}</w:r><w:r><w:t>To all members</w:t></w:r></w:p>")) == [
        "To all members", "Summons",
    ]  # fmt: skip


def test_repeated_headers_and_footers_are_furniture() -> None:
    margins = '<w:headerReference w:type="default" r:id="header"/><w:footerReference w:type="default" r:id="footer"/>'
    parts = {"header": p("Elmbury Parish Council"), "footer": p("Page 1")}
    section = f"<w:sectPr>{margins}</w:sectPr>"
    long = "".join(p(f"Words {number}") for number in range(100))
    assert furniture(read(docx(long + section, parts))) == [
        ("running_head", "Elmbury Parish Council"), ("running_foot", "Page 1"),
    ]  # fmt: skip
    assert texts(docx(p("Words") + section, parts)) == ["Elmbury Parish Council", "Words"]


def test_a_note_is_marked_and_follows_the_text() -> None:
    notes = '<w:footnote w:id="2"><w:p><w:r><w:footnoteRef/></w:r><w:r><w:t> Net of VAT.</w:t></w:r></w:p></w:footnote>'
    body = '<w:p><w:r><w:t>Cost £40</w:t></w:r><w:r><w:footnoteReference w:id="2"/></w:r></w:p>'
    assert texts(docx(body + p("More."), {"footnotes": notes})) == ["Cost £40¹", "More.", "¹ Net of VAT."]


def test_links_fields_and_content_controls() -> None:
    link = '<w:hyperlink r:id="x1"><w:r><w:t>the plan</w:t></w:r></w:hyperlink>'
    date = (
        '<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText>DATE \\@ "d MMMM"</w:instrText></w:r>'
        '<w:r><w:fldChar w:fldCharType="separate"/></w:r><w:r><w:t>3 May</w:t></w:r>'
        '<w:r><w:fldChar w:fldCharType="end"/></w:r>'
    )
    control = f"<w:sdt><w:sdtPr/><w:sdtContent>{p('Chosen words')}</w:sdtContent></w:sdt>"
    ticked = (
        '<w:r><w:fldChar w:fldCharType="begin"><w:ffData><w:checkBox><w:default w:val="1"/></w:checkBox></w:ffData>'
    )
    ticked += '</w:fldChar></w:r><w:r><w:fldChar w:fldCharType="end"/></w:r>'
    found = blocks(
        docx(f"<w:p>{link}</w:p><w:p>{date}</w:p>{control}<w:p>{ticked}</w:p>", links={"x1": "http://a.b/c"})
    )
    assert [block.text or block.label for block in found] == ["the plan", "3 May", "Chosen words", "☒"]
    assert found[0].links == ("http://a.b/c",)


def test_hidden_text_is_dropped_and_the_caps_property_is_applied() -> None:
    assert texts(docx(p("secret", run_properties="<w:vanish/>") + p("Agenda for all", run_properties="<w:caps/>"))) == [
        "AGENDA FOR ALL"
    ]


def test_characters_of_symbol_fonts() -> None:
    symbol = '<w:r><w:sym w:font="Wingdings" w:char="F0FC"/></w:r>'
    typed = '<w:r><w:rPr><w:rFonts w:ascii="Wingdings"/></w:rPr><w:t>ü</w:t></w:r>'
    assert [block.label for block in blocks(docx(f"<w:p>{symbol}</w:p><w:p>{typed}</w:p>"))] == ["\uf0fc", "\uf0fc"]


def test_tabs_separate_segments() -> None:
    names = "<w:r><w:t>Ann Lee</w:t><w:tab/><w:t>Tom Frost</w:t><w:tab/><w:t>Zofia Nowak</w:t></w:r>"
    stops = '<w:tabs><w:tab w:val="left" w:pos="3000"/><w:tab w:val="left" w:pos="6000"/></w:tabs>'
    (block,) = blocks(docx(p(names, stops)))
    assert [segment.text for segment in block.lines[0].segments] == ["Ann Lee", "Tom Frost", "Zofia Nowak"]


def test_a_word_in_several_runs_is_not_split_at_a_line_end() -> None:
    split = "<w:r><w:t>Hare</w:t></w:r><w:r><w:rPr><w:b/></w:rPr><w:t>field </w:t></w:r>"
    (block,) = blocks(docx(f"<w:p>{split * 40}</w:p>"))
    assert block.text == " ".join(["Harefield"] * 40)
    assert len(block.lines) > 3


def test_line_breaks_split_paragraphs_but_not_sentences() -> None:
    text = "<w:r><w:t>The Clerk</w:t><w:br/><w:t>Village Hall</w:t><w:br/><w:t>by the green</w:t></w:r>"
    assert texts(docx(f"<w:p>{text}</w:p>")) == ["The Clerk", "Village Hall by the green"]


def test_strict_open_xml_gives_the_same_result() -> None:
    strict = part("document", f"<w:body>{p('Minutes')}</w:body>").replace(
        W, "http://purl.oclc.org/ooxml/wordprocessingml/main"
    )
    assert texts(packed({"[Content_Types].xml": "<Types/>", "word/document.xml": strict})) == ["Minutes"]


def test_no_page_is_cited() -> None:
    pack = agendaparse.parse(
        docx(
            p("Elmbury Parish Council") + p("AGENDA") + numbered("Apologies") + numbered("Finance"),
            {"numbering": LISTS},
        )
    )
    assert pack.source.page_count is None
    assert pack.source.language == "en"
    assert [(item.number, item.title) for item in pack.agenda] == [("1", "Apologies"), ("2", "Finance")]
    assert {(location.page, location.bbox) for item in pack.agenda for location in item.where} == {(None, None)}
    (minutes,) = agendaparse.parse(
        docx(p("Minutes of the meeting held on 3 March 2031") + p("Present: Cllr Hale"))
    ).minutes
    assert [(location.page, location.bbox) for location in minutes.where] == [(None, None)]


def test_a_file_without_text_is_reported() -> None:
    assert "no-text-layer" in {diagnostic.code for diagnostic in agendaparse.parse(docx(p())).diagnostics}


def test_damaged_encrypted_and_other_files_raise_specific_errors() -> None:
    complete = docx(p("Minutes"))
    with pytest.raises(DamagedError, match="its end is missing"):
        read(complete[: len(complete) // 2])
    with pytest.raises(NotAPdfError, match="ZIP"):
        read(packed({"notes.txt": "Minutes"})[:40])
    with pytest.raises(DamagedError, match="the part that holds its text"):
        read(packed({"[Content_Types].xml": "<Types/>", "word/other.xml": "<a/>"}))
    locked = b"\xd0\xcf\x11\xe0" + bytes(600) + "EncryptedPackage".encode("utf-16-le")
    with pytest.raises(EncryptedError) as raised:
        read(locked)
    assert "without one" in raised.value.remedy
    with pytest.raises(NotAPdfError, match="spreadsheet"):
        read(packed({"[Content_Types].xml": "<Types/>", "xl/workbook.xml": "<a/>"}))


def test_external_entities_are_not_resolved(tmp_path) -> None:
    file = tmp_path / "entity.txt"
    file.write_text("Included")
    xml = f'<!DOCTYPE w [<!ENTITY a SYSTEM "{file.as_uri()}">]>' + part("document", f"<w:body>{p('A &a; B')}</w:body>")
    xml = xml.replace('<?xml version="1.0"?>', "", 1)
    assert texts(packed({"[Content_Types].xml": "<Types/>", "word/document.xml": xml})) == ["A"]


def test_a_table_without_cells_is_skipped() -> None:
    assert texts(docx(f"<w:tbl><w:tr/><w:tr/></w:tbl>{p('Minutes')}")) == ["Minutes"]


def drawing(alt: str = "", shape: str = "", points: int = 12) -> str:
    """The XML of an inline picture or shape."""
    namespace = "http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"
    a = "http://schemas.openxmlformats.org/drawingml/2006/main"
    side = 12700 * points
    content = (
        f"<wp:extent cx='{side}' cy='{side}'/><wp:docPr id='1' descr='{alt}'/><a:spPr xmlns:a='{a}'>{shape}</a:spPr>"
    )
    return f"<w:r><w:drawing><wp:inline xmlns:wp='{namespace}'>{content}</wp:inline></w:drawing></w:r>"


def test_icons_in_cells_give_a_status() -> None:
    disc = "<a:prstGeom prst='ellipse'/><a:solidFill><a:srgbClr val='FF0000'/></a:solidFill>"
    rows = [
        row("Action", "Status", "Direction"),
        row(
            "Repair the bridge",
            cell(drawing("Green circle&#10;&#10;Description automatically generated")),
            cell(drawing("", "<a:prstGeom prst='upArrow'/>")),
        ),
        row("Paint the hall", cell(drawing("", disc)), cell(drawing("Photograph of the hall", points=300))),
    ]
    data = docx(table(*rows, properties=BORDERS, grid=(3000, 1500, 1500)))
    (found,) = [item for item in items(data) if isinstance(item, Table)]
    icons = {(c.row, c.column): [(s.fill, s.alt) for s in c.drawings] for c in found.cells if c.drawings}
    assert icons == {(1, 1): [(None, "Green circle")], (1, 2): [(None, "up arrow")], (2, 1): [(0xFF0000, None)]}


def test_a_picture_gives_its_colour_and_a_damaged_one_none() -> None:
    Image.new("RGB", (40, 40), "red").save(picture := io.BytesIO(), "PNG")
    files = {"red.png": picture.getvalue(), "cut.png": picture.getvalue()[:50]}
    rows = [row("Paint the hall", cell(drawing("", f"<a:blip r:embed='{name}'/>"))) for name in files]
    data = docx(table(*rows, properties=BORDERS, grid=(3000, 1500)), files=files)
    (found,) = [item for item in items(data) if isinstance(item, Table)]
    assert [shape.fill for one in found.cells for shape in one.drawings] == [0xFF0000, None]
