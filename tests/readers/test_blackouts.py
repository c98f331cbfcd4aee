"""Words that are blacked out reach no result, in any format. Light text on a dark fill stays."""

from io import BytesIO

import pytest
from pikepdf import Dictionary, Name, Pdf
from PIL import Image

import agendaparse
from agendaparse.readers import read
from tests.readers.pdf.build import pdf_of, text
from tests.readers.word.build import docx, p, row, table
from tests.readers.word.fragments import CHUNK, text_run

SENTENCE = "The tenant, Quigley, has paid no rent."
LINE = text(SENTENCE)  # the name is from 153.4 to 187.3
BAR = "153.3 697 34.1 12 re f "


def assert_blacked_out(data: bytes, **options) -> None:
    pack = agendaparse.parse(data, ocr=False, **options)
    assert "uigle" not in pack.to_json()
    assert pack.to_markdown().replace(" , ", " ").replace(",,", ",").endswith("The tenant, has paid no rent.\n")
    assert [one.code for one in pack.diagnostics].count("invisible-text-removed") == 1


def assert_whole(data: bytes, **options) -> None:
    pack = agendaparse.parse(data, ocr=False, **options)
    assert SENTENCE in pack.to_markdown()
    assert "invisible-text-removed" not in [one.code for one in pack.diagnostics]


def annotated(kind: str, content: str = LINE, **entries) -> bytes:
    with Pdf.open(BytesIO(pdf_of(content))) as pdf:
        corners = [153.3, 709, 187.4, 709, 153.3, 697, 187.4, 697]
        entries = {"Rect": [153.3, 697, 187.4, 709], "Border": [0, 0, 0], **entries}
        if kind == "Highlight":
            entries["QuadPoints"] = corners
        pdf.pages[0].Annots = [pdf.make_indirect(Dictionary(Type=Name.Annot, Subtype=Name(f"/{kind}"), **entries))]
        pdf.save(out := BytesIO())
    return out.getvalue()


BLACKED_OUT_PDFS = {
    "highlight": pdf_of(BAR + LINE),
    "bar": pdf_of(LINE + BAR),
    "bar that leaves the tips of letters": pdf_of(LINE + "153.3 699.5 34.1 6.5 re f"),
    "bar over blue text": pdf_of("0 0 1 rg " + LINE + "0 g " + BAR),
    "black ink": pdf_of("q 0 0 0 1 k " + BAR + "Q " + LINE),
    "thick line": pdf_of(LINE + "12 w 153.3 703 m 187.4 703 l S"),
    "slanted shape": pdf_of(LINE + "153.3 697 m 187.4 696 l 187.4 709 l 153.3 710 l f"),
    "picture": pdf_of(LINE + "q 34.1 0 0 12 153.3 697 cm /P Do Q", picture=Image.new("RGB", (1, 1))),
    "rectangle annotation": annotated("Square", C=[0, 0, 0], IC=[0, 0, 0]),
    "highlight annotation": annotated("Highlight", C=[0, 0, 0]),
    "text layer of a scan": pdf_of(text(SENTENCE, more="3 Tr") + BAR),
}
READABLE_PDFS = {
    "white on black": pdf_of("90 697 300 12 re f 1 g " + LINE),
    "yellow on black": pdf_of("90 697 300 12 re f 1 1 0 rg " + LINE),
    "black on grey": pdf_of("0.5 g 90 697 300 12 re f 0 g " + LINE),
    "translucent bar": pdf_of(LINE + "/Half gs " + BAR),
    "yellow annotation": annotated("Highlight", C=[1, 1, 0]),
    "frame annotation": annotated("Square", C=[0, 0, 0], Border=[0, 0, 1]),
    "hidden annotation": annotated("Square", IC=[0, 0, 0], F=2),
}


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
@pytest.mark.parametrize("name", BLACKED_OUT_PDFS)
def test_blacked_out_in_a_pdf(name, engine):
    assert_blacked_out(BLACKED_OUT_PDFS[name], engine=engine)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
@pytest.mark.parametrize("name", READABLE_PDFS)
def test_readable_in_a_pdf(name, engine):
    assert_whole(READABLE_PDFS[name], engine=engine)


def test_a_bar_that_ends_with_a_narrow_letter():
    (page,) = read(pdf_of("100 697 11.2 12 re f " + text("Ali, the tenant"))).pages
    assert [run.text for run in page.runs] == [", the tenant"]


@pytest.mark.parametrize("rotate", [90, 180, 270])
def test_blacked_out_on_a_rotated_page(rotate):
    (page,) = read(pdf_of(BAR + LINE, rotate=rotate)).pages
    assert [run.text for run in page.invisible] == ["Quigley"]


@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
def test_words_under_a_white_annotation(engine):
    assert_blacked_out(annotated("Square", Rect=[153.3, 696, 191, 709], IC=[1, 1, 1]), engine=engine)


@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
def test_text_printed_over_covered_text_is_kept(engine):
    content = text("Sale of the pound") + "q 1 g 90 696 200 14 re f Q " + text("Sale put off")
    assert [run.text.strip() for run in read(pdf_of(content), engine=engine).pages[0].runs] == ["Sale put off"]


BLACK, WHITE = '<w:color w:val="000000"/>', '<w:color w:val="FFFFFF"/>'
HIGHLIGHT, SHADING = '<w:highlight w:val="black"/>', '<w:shd w:val="clear" w:fill="000000"/>'


def sentence(name: str, others: str = "") -> str:
    return text_run("The tenant, ", others) + text_run("Quigley", name) + text_run(", has paid no rent.", others)


@pytest.mark.parametrize(
    "body",
    [p(sentence(HIGHLIGHT)), p(sentence(BLACK + SHADING)), p(sentence(BLACK, WHITE), SHADING)],
    ids=["highlight", "run shading", "paragraph shading"],
)
def test_blacked_out_in_word(body):
    assert_blacked_out(docx(body))


def test_a_black_cell_in_word():
    cells = "".join(
        f"<w:tc><w:tcPr>{SHADING}</w:tcPr>{p(text_run(words, colour))}</w:tc>"
        for words, colour in (("Tenant", ""), ("Plot", WHITE), ("Quigley", BLACK))
    )
    assert [run.text.strip() for run in read(docx(table(row(cells)))).pages[0].runs if run.text.strip()] == [
        "Tenant",
        "Plot",
    ]


@pytest.mark.parametrize(
    "body",
    [
        p(sentence(WHITE + HIGHLIGHT)),
        p(sentence('<w:highlight w:val="yellow"/>')),
        p(sentence(SHADING)),  # the automatic colour turns white
        p(sentence(BLACK + '<w:highlight w:val="yellow"/>'), SHADING),
    ],
)
def test_readable_in_word(body):
    assert_whole(docx(body))


def page(name: str, paragraph: str = "") -> bytes:
    rules = "<style>.redacted { background: #000; color: #000 } .light { color: white }</style>"
    return f"<html>{rules}<body><p {paragraph}>The tenant, {name}, has paid no rent.</p></body></html>".encode()


@pytest.mark.parametrize(
    "data",
    [
        page("<span style='background:black;mso-highlight:black'>Quigley</span>"),
        page("<mark style='BACKGROUND-COLOR: rgb(0, 0, 0)'><a href='mailto:quigley@x.example'>Quigley</a></mark>"),
        page("<span class=redacted>Quigley</span>"),
        page("<span style='background:#000'>Quigley</span>", "style='color:#333'"),
        page("<font color=black>Quigley</font>", "class=light style='background:black'"),
        docx(CHUNK, files={"chunk": page("<span class=redacted>Quigley</span>")}),
    ],
)
def test_blacked_out_on_a_web_page(data):
    assert_blacked_out(data)


@pytest.mark.parametrize(
    "data",
    [
        page("<span class=light style='background:black'>Quigley</span>"),
        page("<span style='background:black;color:ivory'>Quigley</span>"),
        page("<span style='background:black'>Quigley</span>", "class=light style='background:navy'"),
        page("<span style='background:rgba(0, 0, 0, 0.05)'>Quigley</span>"),
        page("<span style='background:#0000'>Quigley</span>"),
        page("<link rel=stylesheet href=a.css>Quigley", "style='background:black'"),  # whose rules may make it white
    ],
)
def test_readable_on_a_web_page(data):
    assert_whole(data)
