"""Everything that Word prints is read, including automatic numbers, or is reported as missing."""

import pytest

import agendaparse
from agendaparse.readers import read
from tests.readers.word.build import docx, level, numbered, p, row, table
from tests.readers.word.fragments import CHUNK, text_run
from tests.readers.word.reading import LISTS, rows_of, texts

RESOLVED = "RESOLVED that the wall be built."


def field(code: str, ends: bool = True) -> str:
    begin = f'<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText> {code} </w:instrText></w:r>'
    return begin + '<w:r><w:fldChar w:fldCharType="end"/></w:r>' * ends


def framed(content: str) -> str:
    return table(row(f"<w:tc>{content}</w:tc>"))


def problems(data: bytes) -> list[str]:
    return [note.message for note in read(data).notes if note.code == "content-not-read"]


def printed(data: bytes) -> list[str]:
    return [text for text in texts(data) if text]


@pytest.mark.parametrize(
    ("middle", "last"),
    [
        (numbered(text_run("Withdrawn", "<w:strike/>")), "3. Last"),
        (numbered(""), "3. Last"),
        (numbered("").replace("</w:pPr>", "<w:rPr><w:vanish/></w:rPr></w:pPr>"), "2. Last"),
        (numbered("").replace("</w:pPr>", "<w:sectPr/></w:pPr>"), "2. Last"),
    ],
)
def test_only_printed_paragraphs_use_up_a_list_number(middle, last):
    assert printed(docx(numbered("First") + middle + numbered("Last"), {"numbering": LISTS}))[-1] == last


def test_a_list_that_starts_with_a_sublevel():
    assert texts(docx(numbered("Sub", depth=1) + numbered("Top"), {"numbering": LISTS})) == ["(a) Sub", "2. Top"]


def test_a_zero_padded_format():
    padded = level(0, "custom", "27/%1").replace('"custom"', '"custom" w:format="001, 002, 003, ..."')
    lists = f'<w:abstractNum w:abstractNumId="0">{padded}</w:abstractNum>'
    lists += '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
    assert texts(docx(numbered("Moorings"), {"numbering": lists})) == ["27/001 Moorings"]


@pytest.mark.parametrize(
    ("codes", "labels"),
    [
        (["AUTONUM"] * 2, ["1.", "2."]),
        ([r"AUTONUMLGL \e"] * 2, ["1", "2"]),
        (["AUTONUMOUT"] * 2, ["I.", "II."]),
        ([r"AUTONUM \* alphabetic"] * 2, ["a.", "b."]),
        ([r"LISTNUM LegalDefault \l 1", r"LISTNUM LegalDefault \l 2"], ["1.", "1.1."]),
        ([r"SEQ minute \r 41", "SEQ minute", "SEQ table"], ["41", "42", "1"]),
    ],
)
def test_numbering_fields(codes, labels):
    body = "".join(p(field(code) + text_run(" Fees")) for code in codes)
    assert texts(docx(body)) == [f"{label} Fees" for label in labels]


def test_text_after_an_unclosed_field():
    assert printed(docx(p(field("XE Wall", ends=False)) + p(field("PAGE")) + p(RESOLVED))) == [RESOLVED]


@pytest.mark.parametrize(
    "chunk",
    [
        docx(p(RESOLVED)),
        docx(CHUNK, files={"chunk": docx(p(RESOLVED))}),
        f"<html><body><p>{RESOLVED}</p></body></html>".encode(),
        f"Content-Type: multipart/related; boundary=b\n\n--b\nContent-Type: text/html\n\n<p>{RESOLVED}".encode(),
        RESOLVED.encode(),
    ],
    ids=["docx", "nested", "html", "mhtml", "text"],
)
def test_an_embedded_file_is_read_in_its_place(chunk):
    data = docx(p("Before.") + CHUNK + p("After."), files={"chunk": chunk})
    assert (texts(data), problems(data)) == (["Before.", RESOLVED, "After."], [])


def test_a_table_in_an_embedded_web_page():
    page = b"<html><table><tr><th>Ref<th>Action<tr><td>A1<td>Dredge<tr><td>A2<td>Paint</table></html>"
    assert rows_of(docx(CHUNK, files={"chunk": page})) == [["Ref", "Action"], ["A1", "Dredge"], ["A2", "Paint"]]


@pytest.mark.parametrize("chunk", [rb"{\rtf1 Text}", b"PK\x03\x04 cut short", b""])
def test_an_embedded_file_that_is_not_read_is_reported(chunk):
    (problem,) = problems(docx(p("Before.") + CHUNK, files={"chunk": chunk}))
    assert "word/chunk" in problem


def test_an_embedded_spreadsheet_is_reported():
    sheet = '<o:OLEObject xmlns:o="urn:schemas-microsoft-com:office:office" ProgID="Excel.Sheet.12"/>'
    assert "Excel" in problems(docx(p(f"<w:r><w:object>{sheet}</w:object></w:r>")))[0]


def test_smartart():
    names = 'xmlns:d="{0}diagram" xmlns:a="{0}main"'.format("http://schemas.openxmlformats.org/drawingml/2006/")
    shapes = "".join(
        f"<d:pt><d:t><a:p><a:r><a:t>{text}</a:t></a:r></a:p></d:t></d:pt>" for text in ("Plan", "", "Build")
    )
    drawing = f'<w:r><w:drawing><d:relIds {names} r:dm="data"/></w:drawing></w:r>'
    data = docx(p(drawing), files={"data": f"<d:dataModel {names}><d:ptLst>{shapes}</d:ptLst></d:dataModel>".encode()})
    assert texts(data) == ["Plan", "Build"]


def test_characters_of_the_symbol_font():
    at_least = '<w:r><w:sym w:font="Symbol" w:char="F0B3"/></w:r>'
    typed = text_run("\uf035\uf030 m", '<w:rFonts w:ascii="Symbol"/>')
    assert texts(docx(p(text_run("Limit ") + at_least + typed + text_run("g")))) == ["Limit ≥50 μg"]


def test_a_drop_cap_starts_its_word():
    cap = p("T", '<w:framePr w:dropCap="drop" w:lines="3"/>', '<w:sz w:val="110"/>')
    assert texts(docx(cap + p("he Chair opened the meeting."))) == ["The Chair opened the meeting."]


def test_white_text_on_white_paper_is_left_out():
    white = '<w:color w:val="FFFFFF"/>'
    data = docx(p("Sale of the pound", run_properties=white) + p("Agenda", '<w:shd w:fill="003366"/>', white))
    assert texts(data) == ["Agenda"]
    assert [note.code for note in read(data).notes] == ["invisible-text-removed"]


@pytest.mark.parametrize("damage", ["<w:p><w:r>", "<w:p><w:r><w:t>A & B</w:t></w:r></w:p>", "</w:tc>"])
def test_malformed_xml_is_reported(damage):
    assert "damaged" in problems(docx(p("Before.") + damage + p(RESOLVED)))[0]


@pytest.mark.parametrize("depth", [13, 60])
def test_text_in_deeply_nested_tables(depth):
    body = p(RESOLVED)
    for _ in range(depth):
        body = table(row(f"<w:tc>{body}</w:tc>", ""))
    assert RESOLVED in " ".join(run.text.strip() for run in read(docx(body)).pages[0].runs)


def test_nesting_beyond_the_xml_parser_is_reported():
    body = p(RESOLVED)
    for _ in range(100):
        body = framed(body)
    assert "nested" in problems(docx(p("Before.") + body))[0]


def test_a_report_inside_a_frame_keeps_its_title_block():
    lines = ["Report to: Harbour Committee", "Date: 9 March 2027", "Report of: Harbour Master", "Subject: Moorings"]
    lines += ["1. Purpose", "To set the fees.", "2. Recommendation", "That the fees be raised."]
    body = "".join(p(line, run_properties="<w:b/>" * line[0].isdigit()) for line in lines)
    (report,) = agendaparse.parse(docx(framed(body) + p())).reports
    assert (report.title, str(report.date)) == ("Moorings", "2027-03-09")
