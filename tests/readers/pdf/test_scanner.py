"""The runs and shapes that the PDFium engine reads from the objects of a page."""

import io

import pytest
from pikepdf import Dictionary, Name, Pdf
from pypdfium2 import PdfDocument

from agendaparse.readers import read
from agendaparse.readers.pdf.appearance import Appearances
from agendaparse.readers.pdf.scanner import PageScanner
from tests.readers.pdf.build import page_of, pdf_of, small_objects, text
from tools.folders import FIXTURES


def test_a_run_has_box_baseline_and_style() -> None:
    (run,) = page_of("1 0 0 rg " + text("Cabinet")).runs
    assert run.text == "Cabinet"
    assert run.baseline == 100
    assert run.box.top == pytest.approx(92.4, abs=0.01)
    assert run.box.x0 == pytest.approx(100, abs=1)
    assert run.box.x1 == pytest.approx(100 + 35.6, abs=1.5)
    assert (run.style.font, run.style.size, run.style.colour) == ("Helvetica", 10, 0xFF0000)


@pytest.mark.parametrize(
    ("matrix", "rotation"), [("1 0 0 1", 0), ("0 -1 1 0", 90), ("-1 0 0 -1", 180), ("0 1 -1 0", 270)]
)
def test_rotation_is_that_of_the_text_matrix(matrix: str, rotation: int) -> None:
    (run,) = page_of(f"BT /F1 12 Tf {matrix} 300 400 Tm (Page 16) Tj ET").runs
    assert run.rotation == rotation
    assert run.box.contains(300, 400, slack=2)
    assert (run.box.width > run.box.height) == (rotation in (0, 180))


def test_a_rotated_page_is_read_as_displayed() -> None:
    page = page_of("BT /F1 12 Tf 0 1 -1 0 50 100 Tm (Landscape) Tj ET", rotate=90)
    assert (page.width, page.height) == (800, 600)
    (run,) = page.runs
    assert run.rotation == 0
    assert run.box.x0 == pytest.approx(100, abs=1.5)
    assert run.baseline == 50


def test_invisible_clipped_and_outlying_text_is_hidden() -> None:
    page = page_of(
        text("seen")
        + text("invisible", y=680, more="3 Tr")
        + "0 Tr "
        + text("off the page", x=700)
        + text("below", y=-50)
        + "q 0 0 50 800 re W n "
        + text("clipped", y=600)
        + "Q q 90 590 200 40 re W n "
        + text("inside", y=600)
        + "Q q 0 0 600 800 re W n 0 0 600 590 re W n "
        + text("twice", y=600)
        + "Q"
    )
    assert {run.text.strip(): run.hidden for run in page.runs} == {
        "seen": False,
        "invisible": True,
        "off the page": True,
        "below": True,
        "clipped": True,
        "inside": False,
        "twice": True,
    }


def test_clip_inside_a_form_moves_with_it() -> None:
    form = "q 0 0 100 20 re W n " + text("stamp", x=5, y=5) + "Q q 0 0 100 20 re W n " + text("gone", x=5, y=50) + "Q"
    page = page_of("/X Do", form=form, form_matrix=(1, 0, 0, 1, 400, 700))
    assert [(run.text, run.hidden, run.in_xobject) for run in page.runs] == [
        ("stamp", False, True),
        ("gone", True, True),
    ]
    assert page.runs[0].box.x0 == pytest.approx(405, abs=1)


def test_marked_content_ids_in_a_form_are_not_those_of_the_page() -> None:
    form = "/P <</MCID 3>> BDC " + text("inner") + " EMC"
    assert page_of("/X Do", form=form).runs[0].mcid is None
    assert page_of("/P <</MCID 8>> BDC /X Do EMC", form=form).runs[0].mcid == 8


@pytest.mark.parametrize(
    ("operators", "texts"),
    [
        # Columns, tabs and labels: some producers move on without writing a space.
        ("[(Budget) -6000 (Actual) -9000 (Variance 2024)] TJ", ["Budget", "Actual", "Variance 2024"]),
        ("[(\\(Pages 7 - 36\\)) -900 (Sam Tarrow)] TJ", ["(Pages 7 - 36)", "Sam Tarrow"]),
        ("[(1. ) -2000 (Apologies)] TJ", ["1.", "Apologies"]),
        ("[(13.) -1100 (Minutes)] TJ", ["13.", "Minutes"]),
        ("[(Whole position 432.3 ) -2100 (455.6 ) -2100 (+23.3)] TJ", ["Whole position 432.3", "455.6", "+23.3"]),
        ("[(Reason: ) -1000 (Affects all wards)] TJ", ["Reason:", "Affects all wards"]),
        ("[(Status) 12000 (Indicator)] TJ", ["Status", "Indicator"]),  # moves back to the left
        ("(Ann Ash        Larch for the seat) Tj", ["Ann Ash", "Larch for the seat"]),  # spaces typed to reach a column
        # Justified lines, with spaces and without.
        ("20 Tw (Mr Smith, Mrs Jones, Mr Green) Tj", ["Mr Smith, Mrs Jones, Mr Green"]),
        ("[(The) -900 (report) -900 (was) -900 (noted)] TJ", ["The report was noted"]),
    ],
)
def test_a_run_is_split_at_columns_and_tabs(operators: str, texts: list[str]) -> None:
    assert [run.text for run in page_of(f"BT /F1 10 Tf 100 700 Td {operators} ET").runs] == texts


def test_a_run_is_split_at_the_rule_between_two_cells() -> None:
    page = page_of("0 G 143.5 690 m 143.5 720 l S BT /F1 10 Tf 100 700 Td [(Town Pol ) -200 (Green ) -200 (Met)] TJ ET")
    assert [run.text for run in page.runs] == ["Town Pol", "Green Met"]


def test_split_runs_have_the_boxes_of_their_characters() -> None:
    page = page_of("BT /F1 10 Tf 100 700 Td [(Budget) -6000 (Actual)] TJ ET")
    assert page.runs[0].box.x1 < 135
    assert page.runs[1].box.x0 == pytest.approx(100 + 31.7 + 60, abs=2)


@pytest.mark.parametrize(
    ("letters", "joined"),
    [
        (["W", "o", "r", "d", " s", "et"], "Word set"),
        (list("11.1 of 1,111"), "11.1 of 1,111"),  # narrow ink, wide advances
    ],
)
def test_letters_drawn_one_by_one_are_joined(letters: list[str], joined: str) -> None:
    page = page_of("BT /F1 10 Tf 100 700 Td " + " ".join(f"({letter}) Tj" for letter in letters) + " ET")
    assert [run.text for run in page.runs] == [joined]


def test_shapes() -> None:
    page = page_of("0 1 0 rg 100 100 80 20 re f 1 0 0 RG 10 300 m 500 300 l S 10 400 90 30 re S 0 0 5 5 re n")
    assert [(s.kind, s.fill, s.stroke) for s in page.shapes] == [
        ("area", 0x00FF00, None),
        ("rule", None, 0xFF0000),
        ("frame", None, 0xFF0000),
    ]


@pytest.mark.extended
@pytest.mark.parametrize("words", [True, False])
def test_a_page_of_thirty_thousand_objects_is_read(words: bool) -> None:
    page = page_of("".join(small_objects(30_000, words=words)))
    assert sum(len(run.text.split()) for run in page.runs) >= 300 if words else len(page.shapes) == 30_000


def test_objects_beyond_the_limit_are_skipped_and_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agendaparse.limits.MAX_PAGE_OBJECTS", 10)
    page = page_of("".join(text(f"word {i}", y=700 - 20 * i) for i in range(20)))
    assert len(page.runs) == 10
    assert "more than 10 objects" in (page.problem or "")


def test_the_limit_is_reported_although_the_second_engine_finds_the_text(monkeypatch):
    monkeypatch.setattr("agendaparse.limits.MAX_PAGE_OBJECTS", 10)
    page = page_of("".join(small_objects(20, words=False)) + text("Osier Walk"))
    assert page.runs
    assert "more than 10 objects" in page.problem


def test_words_drawn_twice_with_a_small_offset_are_bold() -> None:
    content = text("Budget") + text("Budget", 100.3) + text("Hall", y=600) + text("Hall", y=600) + text("Roof", y=500)
    assert [(run.text, run.style.bold) for run in page_of(content).runs] == [
        ("Budget", True), ("Hall", False), ("Roof", False),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("matrix", "askew"), [("1 0 0 1", False), ("1 0.03 -0.03 1", False), ("0.8 0.6 -0.6 0.8", True)]
)
def test_text_at_an_angle_is_askew(matrix: str, askew: bool) -> None:
    (run,) = page_of(f"BT /F1 12 Tf {matrix} 300 400 Tm (Wards) Tj ET").runs
    assert run.askew == askew


def test_numbered_fonts_are_named_from_their_program() -> None:
    path = FIXTURES / "packs/wickmere-parish/agenda.pdf"
    with Pdf.open(path) as pdf:
        fonts = [entry for entry in pdf.objects if isinstance(entry, Dictionary) and "/BaseFont" in entry]
        for number, font in enumerate(fonts, 1):
            font.BaseFont = Name(f"/CIDFont+F{number}")
        out = io.BytesIO()
        pdf.save(out)
    styles = [
        [(run.text, run.style.bold, run.style.italic) for run in read(source).pages[0].runs]
        for source in (path, out.getvalue())
    ]
    assert styles[0] == styles[1]
    assert len({bold for _, bold, _ in styles[0]}) == 2


def test_icons_lose_their_outlines_only_after_a_page_has_very_many_points(monkeypatch: pytest.MonkeyPatch) -> None:
    disc = "100 100 m 100 110 110 110 110 100 c 110 90 100 90 100 100 c f "
    drawn = 3 * disc + "200 200 20 20 re f"
    whole = page_of(drawn).shapes
    monkeypatch.setattr("agendaparse.readers.pdf.scanner.MAX_ICON_POINTS", 10)
    limited = page_of(drawn).shapes
    assert [len(shape.points) for shape in whole] == [7, 7, 7, 0]
    assert [len(shape.points) for shape in limited] == [7, 7, 1, 0]
    assert [(shape.kind, shape.box) for shape in limited] == [(shape.kind, shape.box) for shape in whole]


def counting(add_appearance, stored):
    def add(appearances, *arguments):
        stored.append(len(appearances._known))
        return add_appearance(appearances, *arguments)

    return add


def test_the_appearances_of_stretched_words_do_not_pile_up_from_page_to_page(monkeypatch) -> None:
    stored = []
    monkeypatch.setattr(Appearances, "_add", counting(Appearances._add, stored))
    with PdfDocument.new() as document:
        for stretch in (90, 95, 105):
            document.import_pages(PdfDocument(pdf_of(text("Cabinet", more=f"{stretch} Tz"))))
        scanner = PageScanner(document)
        assert [scanner.read(index).runs[0].text for index in range(3)] == ["Cabinet"] * 3
    assert stored == [0, 0, 0]


def test_the_same_text_has_another_size_in_a_form_that_is_scaled() -> None:
    page = page_of(text("Cabinet", 50, 100) + "/X Do", form=text("Cabinet", 50, 200), form_matrix=[2, 0, 0, 2, 0, 0])
    assert [run.style.size for run in page.runs] == [10, 20]
