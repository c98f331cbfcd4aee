"""Text that cannot be read is replaced by OCR or reported."""

import io

import pytest
from pikepdf import Dictionary, Name, Pdf

from agendaparse import parse, parse_text
from agendaparse.document import Box, Image, Page
from agendaparse.readers import read
from agendaparse.readers.scan.selection import needs_ocr
from agendaparse.readers.undecodable import has_undecodable_words
from tests.layout.build import lines, run
from tests.readers.pdf.build import pdf_of, text
from tests.support.limits import known_limit

SOUND = "The surveyor had found that the rails of the pier were sound but rusty."
DECISION = "That the pier be painted in the spring."


def glyphs(words):
    """The numbers that most TrueType fonts give to these characters."""
    return "".join(chr(ord(letter) - 29) for letter in words)


def with_unmapped_line(words=DECISION):
    unmapped = f"BT /G 10 Tf 100 680 Td <{glyphs(words).encode('utf-16-be').hex()}> Tj ET"
    pdf = Pdf.open(io.BytesIO(pdf_of(text(SOUND) + unmapped)))
    system = Dictionary(Registry="Adobe", Ordering="Identity", Supplement=0)
    inner = Dictionary(Type=Name.Font, Subtype=Name.CIDFontType2, BaseFont=Name.Arial, CIDSystemInfo=system, DW=500)
    pdf.pages[0].Resources.Font.G = Dictionary(
        Type=Name.Font, Subtype=Name.Type0, BaseFont=Name.Arial, Encoding=Name("/Identity-H"), DescendantFonts=[inner]
    )
    pdf.save(saved := io.BytesIO())
    return saved.getvalue()


@pytest.mark.parametrize(
    "words",
    [
        glyphs(DECISION),
        glyphs("Harbour dues"),
        glyphs("640"),
        glyphs("PLANNING APPEALS"),
        glyphs("Cllr Smith left."),
        " ".join(map(glyphs, DECISION.split())),
        "".join(f"(cid:{ord(glyph)})" for glyph in glyphs(DECISION)),
        glyphs("the ") + " " + glyphs("tide "),
        ":DUGHQ¶V",
        "ƚŚĞ\x03ƉŝĞƌ",
        "\x01\x03\x04\x05 \x06\x03\x07\x08!\x0e\x0f\x04\x10 \x11\x07\x05\x12",
        "".join(chr(0xF000 + ord(letter)) for letter in DECISION),
        "\ufffd\ufffd\ufffd\ufffd " * 5,
        known_limit(glyphs("Pier"), reason="One word or digit in a font without a character map may not be noticed."),
        known_limit(
            "Uibu uif qjfs cf qbjoufe", reason="A line whose font maps its glyphs to the wrong letters is not noticed."
        ),
    ],
)
def test_glyph_numbers_are_undecodable(words):
    assert has_undecodable_words(f"{SOUND} {words} {SOUND}")


@pytest.mark.parametrize(
    "words",
    [
        "Harold\x03Read\x03Hall",
        "REPORT\x03OF\x03THE\x03CLERK\x03ON\x03OLD\x03BOATS",
        "\uf0b7HMRC \uf0b7DVLA",
        "CLERK\x03",
        "the o\x0ece of the Commi\ufffdee",
        "\uf0fc \uf0fb " * 20,
        "\x01\x03\x04\x05 \x06\x07\x08\x0e",
        "see ¶V",
        "\x01HMRC \x01DVLA",
        "CLLR ASH\x0bCLLR ELM\x0bCLERK",
        "HMRC\x07DD\x07",
        "12/05/2030\x031,250.00\x03(31.50)",
        "WKH Fencing",
        "(cid:127) Commi(cid:425)ee",
    ],
)
def test_sound_text_may_have_control_codes(words):
    assert not has_undecodable_words(f"{SOUND} {words} {SOUND}")


@pytest.mark.parametrize("engine", ["auto", "pdfplumber"])
def test_one_undecodable_line_is_reported(engine):
    notes = read(with_unmapped_line(), ocr=False, engine=engine).notes
    assert [(note.code, note.page) for note in notes] == [("text-undecodable", 1)]


def test_the_second_engine_does_not_hide_undecodable_text_by_dropping_it():
    notes = read(with_unmapped_line("1,250.00 " * 8), ocr=False).notes
    assert [note.code for note in notes] == ["no-text-layer"]


@pytest.mark.parametrize(
    ("recognised", "confidence", "code"),
    [
        ([SOUND, "That it be painted."], 95, "ocr-used"),
        ([SOUND, "Th@t it b3 painted."], 70, "text-undecodable"),
        (["The surveyor"], 95, "text-undecodable"),
    ],
)
def test_a_reliable_and_complete_reading_replaces_the_page(monkeypatch, recognised, confidence, code):
    pytest.importorskip("cv2")
    from agendaparse.readers.scan import runner

    reading = Page(1, 600, 800, lines(*recognised), confidence=confidence)
    monkeypatch.setattr("agendaparse.readers.pdf.ocr_missing", lambda: None)
    monkeypatch.setattr(runner, "find_tesseract", runner.Tesseract)
    monkeypatch.setattr(runner, "read_page", lambda *_: (reading, []))
    document = read(with_unmapped_line("That it be painted."))
    assert [note.code for note in document.notes] == [code]
    assert (document.pages[0].runs == reading.runs) is (code == "ocr-used")


def test_a_page_of_gibberish_is_reported_without_ocr():
    assert "text-undecodable" in parse(pdf_of(text("7K#H &R+X 3*4 " * 7, x=20)), ocr=False).quality.reasons


@pytest.mark.parametrize(
    "row", ["DC/30/12 HW1 2AB", "Roads £1.2m -£0.3m", "Ash ash@example.org www.example.org", "Ash * *", "KPI1 Q1 Q2"]
)
def test_a_table_of_codes_is_not_reported(row):
    assert not read(pdf_of("".join(text(row, y=700 - 20 * line) for line in range(9))), ocr=False).notes


def test_text_from_such_a_pdf_is_reported():
    assert "text-undecodable" in parse_text(f"{SOUND}\n" * 9 + glyphs(DECISION)).quality.reasons


def test_a_blank_file_is_reported():
    assert parse(pdf_of(""), ocr=False).quality.reasons == ("nothing-recognised",)


def test_an_unread_page_is_not_called_blank():
    strips = "".join(f"q 300 0 0 14 60 {y} cm BI /W 1 /H 1 /BPC 8 /CS /G ID a EI Q\n" for y in (600, 500, 400))
    assert parse(pdf_of(strips), ocr=False).quality.reasons == ("no-text-layer",)


@pytest.mark.parametrize(
    ("count", "width", "height", "runs", "expected"),
    [
        (3, 300, 14, [], True),
        (3, 300, 14, [run("Page 2", y=820)], True),
        (3, 300, 14, [run(SOUND, y=400)], False),
        (2, 300, 14, [], False),  # a letterhead and a footer
        (9, 14, 14, [], False),  # icons
        (9, 300, 1, [], False),  # rules
        (3, 300, 90, [], False),  # photographs
    ],
)
def test_a_page_with_a_picture_for_each_line_needs_ocr(count, width, height, runs, expected):
    images = [Image(Box(60, 90 * row, 60 + width, 90 * row + height)) for row in range(count)]
    assert needs_ocr(Page(1, 595, 842, runs, images=images)) is expected


@pytest.mark.parametrize(
    ("step", "drop", "expected"),
    [(24, 0, True), (19, 1, True), (90, 0, False), (24, 14, False)],
    ids=["words", "uneven words", "grid of icons", "stairs of icons"],
)
def test_a_page_with_a_picture_for_each_word_needs_ocr(step, drop, expected):
    corners = [(60 + step * word, 90 * row + drop * (word % 2)) for row in range(3) for word in range(5)]
    images = [Image(Box(x, y, x + 20, y + 14)) for x, y in corners]
    assert needs_ocr(Page(1, 595, 842, [], images=images)) is expected


def test_pictured_lines_beside_a_photograph_need_ocr():
    strips = [Image(Box(170, top, 400, top + 14)) for top in (100, 130, 160)]
    assert needs_ocr(Page(1, 595, 842, [], images=[Image(Box(60, 90, 160, 200)), *strips]))
