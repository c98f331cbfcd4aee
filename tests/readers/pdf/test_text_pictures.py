"""Scans with typed stamps, and tables pasted as pictures."""

import pypdfium2
import pytest

import agendaparse
from agendaparse.readers import read
from agendaparse.readers.scan import availability
from tests.readers.pdf.build import pdf_of, text

needs_ocr_engine = pytest.mark.skipif(availability.ocr_missing() is not None, reason="OCR is not installed")

ROWS = [
    ("Ref", "Action", "RAG", "Progress"),
    ("B1", "Repair the harbour wall", "Red", "The contractor has withdrawn"),
    ("B2", "Open the new library", "Green", "Opened on time in the spring"),
    ("B3", "Resurface Mill Lane", "Amber", "Delayed by the wet weather"),
]
EDGES = (2, 40, 190, 250, 438)
STAMPS = text("Agenda Item 4", 450, 770) + text("Page 7", 280, 25)
MINUTES = [
    "Minutes of the meeting of the Harbour Committee held on 9 March 2027",
    "Present: Councillors Orla Finch (Chair), Piers Lamb and Nadia Rook",
]


def picture_of(content: str, size: tuple[int, int]):
    document = pypdfium2.PdfDocument(pdf_of(content, size=size))
    picture = document[0].render(scale=3).to_pil().convert("RGB")
    document.close()
    return picture


def table_picture():
    content = ""
    for row, cells in enumerate(ROWS):
        for left, right, cell in zip(EDGES, EDGES[1:], cells, strict=False):
            content += f"{left} {74 - 24 * row} {right - left} 24 re S " + text(cell, left + 4, 82 - 24 * row)
    return picture_of(content, (440, 100))


def chart_picture():
    axis = "".join(
        text(str(20 * i), 5, 25 + 20 * i) + f"0.8 G 25 {28 + 20 * i} m 430 {28 + 20 * i} l S " for i in range(4)
    )
    bars = "".join(
        f"0 g {text(f'Mar-2{i}', 40 + 65 * i, 10)} 0.6 g {40 + 65 * i} 28 35 {20 + 7 * i} re f " for i in range(6)
    )
    return picture_of(axis + bars, (440, 100))


def report_with(picture, on_it: str = "") -> bytes:
    prose = text("Progress of the action plan", y=700) + text("That the progress be noted.", y=500)
    return pdf_of(prose + "q 440 0 0 100 80 560 cm /P Do Q " + on_it, picture=picture)


def scan(extra_content: str = "") -> bytes:
    page = picture_of("".join(text(line, 80, 650 - 30 * i) for i, line in enumerate(MINUTES)), (600, 800))
    return pdf_of("q 600 0 0 800 0 0 cm /P Do Q " + STAMPS + extra_content, picture=page)


def codes(pack) -> list[str]:
    return [diagnostic.code for diagnostic in pack.diagnostics]


def test_a_scan_with_typed_stamps_is_reported_without_ocr():
    pack = agendaparse.parse(scan(), ocr=False)
    assert pack.source.text_layer == "none"
    assert "no-text-layer" in codes(pack)


def test_the_hidden_text_of_a_stamped_scan_is_kept():
    layer = "".join(text(line, 80, 650 - 30 * i, "3 Tr") for i, line in enumerate(MINUTES))
    pack = agendaparse.parse(scan(layer), ocr=False)
    assert pack.source.text_layer == "ocr"
    assert len(pack.minutes[0].attendance) == 3


def test_a_title_on_a_cover_picture_is_native_text():
    assert read(scan(text("Annual Report", 250, 400))).text_layer == "native"


@pytest.mark.extended
@needs_ocr_engine
def test_a_scan_with_typed_stamps_is_recognised():
    document = read(scan())
    texts = [run.text.strip() for run in document.pages[0].runs]
    assert document.text_layer == "ocr"
    assert "Harbour Committee" in " ".join(texts)
    assert " ".join(texts).count("Page 7") == 1


def test_a_pasted_table_is_reported_without_ocr():
    (note,) = read(report_with(table_picture()), ocr=False).notes
    assert (note.code, note.page, note.box) == ("picture-not-read", 1, (80, 140, 520, 240))


@pytest.mark.parametrize("mode", ["3 Tr", "0 Tr"], ids=["hidden", "visible"])
def test_a_few_words_on_a_pasted_table_do_not_keep_it_from_ocr(mode):
    data = report_with(table_picture(), text("Repair the harbour wall", 124, 618, mode))
    assert "picture-not-read" in [note.code for note in read(data, ocr=False).notes]


def test_a_pasted_table_with_figures_centred_beside_wrapped_labels_is_reported():
    content = ""
    for bottom in (4, 36, 68):
        content += text("Loans to the harbour trust and to the ferry company", 6, bottom + 17)
        content += text("that are due within the year", 6, bottom + 5) + text("1,204.50", 380, bottom + 11)
    (note,) = read(report_with(picture_of(content, (440, 100))), ocr=False).notes
    assert note.code == "picture-not-read"


def test_a_pasted_chart_is_not_reported():
    assert read(report_with(chart_picture())).notes == []


@pytest.mark.extended
@pytest.mark.needs("pictures")
def test_a_pasted_table_is_recognised():
    pack = agendaparse.parse(report_with(table_picture()))
    assert [(row.ref, row.status) for row in pack.rag_tables[0].rows] == [
        ("B1", "red"),
        ("B2", "green"),
        ("B3", "amber"),
    ]
    assert "ocr-used" in codes(pack)
