"""Tables and text are told from charts, photographs and logos without reading them."""

from itertools import product
from types import SimpleNamespace

import pytest
from PIL import Image

import agendaparse
from agendaparse.readers.pictures.appearance import Classifier, content_of
from tests.readers.pictures.build import (
    GRID,
    ON_THE_RIGHT,
    RENTS,
    WHITE_ON_NAVY,
    drawn,
    prose,
    report,
    side_by_side,
    size_of,
    table,
)

QUESTION = "Thinking of last summer, what did you make of the opening hours of the lido?"


def columns(canvas):
    canvas.drawString(10, 135, QUESTION)
    for step in range(5):
        canvas.drawRightString(50, 30 + 22 * step, f"£{step}0,000")
        canvas.drawString(70 + 70 * step, 16, f"March 203{step}")
        canvas.rect(80 + 70 * step, 30, 30, 15 * step + 9, fill=1)


def stacked_columns(canvas):
    for step in range(6):
        canvas.drawRightString(34, 40 + 19 * step, f"{20 * step}%")
    for step in range(7):
        x = 56 + 55 * step
        canvas.drawString(x - 4, 22, f"Mar-3{step}")
        for bottom, height, shade in ((42, 30, 0.6), (72, 45, 0.8), (117, 22, 0.7)):
            canvas.setFillGray(shade)
            canvas.rect(x, bottom, 26, height, fill=1, stroke=0)
            canvas.setFillGray(0)
            canvas.drawString(x + 3, bottom + height / 2 - 4, f"{height + step}%")


def bars(canvas):
    for step, length in enumerate((21, 83, 196, 100, 45)):
        canvas.drawRightString(130, 128 - 22 * step, "Rather too short for us")
        canvas.drawString(142 + length, 128 - 22 * step, f"{length / 4}%")
        canvas.rect(136, 126 - 22 * step, length, 11, fill=1)


def markers(canvas):
    for step in range(5):
        canvas.drawRightString(34, 40 + 14 * step, f"{step + 1},000")
    for step in range(8):
        canvas.drawString(45 + 48 * step, 24, f"Mar-3{step}")
        canvas.circle(60 + 48 * step, 57 + 28 * (step % 2), 2.5)
    canvas.drawString(120, 8, "Actual")
    canvas.drawString(220, 8, "Target")


def logo(canvas):
    canvas.setFont("Helvetica-Bold", 15)
    for line, words in enumerate(["Vale      of", "Quar     ley", "Town    Hall"]):
        canvas.drawString(4, 46 - 19 * line, words)


def map_with_key(canvas):
    for step in range(9):
        canvas.circle(90, 75, 8 * step + 4)
    for step in range(4):
        canvas.drawString(220, 120 - 16 * step, "Flood zone")
        canvas.drawString(320, 120 - 16 * step, f"{step}.5 m")


def upright_labels(canvas):
    canvas.rotate(90)
    for step in range(16):
        canvas.drawRightString(76, -40 - 22 * step, "Quarley North")
        canvas.rect(82, -40 - 22 * step, 60 - 3 * step, 6, fill=1)


def upright_labels_under_title(canvas):
    canvas.setFont("Helvetica", 14)
    canvas.drawString(130, 136, "Total of all the borrowing")
    canvas.setFont("Helvetica", 9)
    for step in range(4):
        canvas.drawRightString(30, 82 + 12 * step, f"{step}00")
    upright_labels(canvas)


def lines_with_key(canvas):
    canvas.setLineWidth(3)
    canvas.lines([(30, 70, 200, 140), (200, 140, 420, 80)])
    for step in range(8):
        x, y = 20 + 220 * (step % 2), 48 - 14 * (step // 2)
        canvas.line(x, y + 3, x + 16, y + 3)
        canvas.drawString(x + 20, y, "Loans that are due later")


def judged(picture, judge=content_of):
    width, height = size_of(picture)
    return judge(picture.convert("L").resize((round(width), round(height)), Image.Resampling.HAMMING))


def shaded(*columns, rows=(0, -1)):
    return [("BACKGROUND", (column, rows[0]), (column, rows[1]), "#ccddee") for column in columns]


ONE_CHARGE = [["Band", "Charge"], ["D", "1,125.40"]]
QUARTERS = [["A1", *["1,204"] * 8]] * 6
SPACED = [["A1", *["1,204", ""] * 4]] * 6
PLAN = [["A1", *["1,204", ""] * 4]] * 8
NAMED_PLAN = [["Harbour wall repairs", *["1,204", ""] * 4]] * 8
PHASED = [["Harbour wall repairs", *[""] * year, "1,204", *[""] * (6 - year)] for year in range(7)] + [
    ["Total", *["1,204"] * 7]
]
RULE_OVER_YEARS = ("LINEBELOW", (1, 0), (-1, 0), 0.5, "black")
CENTRED_HEADERS = [
    ["", "Opening\nbudget\n2031", "New\ngrowth", "Savings\nagreed\nearlier"],
    ["Total", "239", "5", "(2)"],
]


@pytest.mark.parametrize(
    "picture",
    [
        pytest.param(lambda: table(RENTS), id="no rules"),
        pytest.param(lambda: table(RENTS, GRID, *WHITE_ON_NAVY), id="white on navy"),
        pytest.param(lambda: table(RENTS, ON_THE_RIGHT, ("BACKGROUND", (0, 1), (-1, -1), "#ccddee")), id="shaded"),
        pytest.param(lambda: table([["Band", "£"], *[["A", "1,125"]] * 3], ON_THE_RIGHT, widths=(55, 60)), id="narrow"),
        pytest.param(lambda: table(ONE_CHARGE, GRID, widths=(60, 70)), id="four cells"),
        pytest.param(lambda: table(ONE_CHARGE, GRID, *WHITE_ON_NAVY, widths=(60, 70)), id="four cells, two filled"),
        pytest.param(lambda: table([["Band", "£"], *[["A", "1,125"]] * 8], GRID, widths=(36, 40)), id="very narrow"),
        pytest.param(
            lambda: table(PHASED, ON_THE_RIGHT, RULE_OVER_YEARS, widths=(110, *[44] * 7)), id="one figure in each row"
        ),
        pytest.param(
            lambda: table([["Band", "£"], *[["A", "1,125"]] * 8], GRID, ON_THE_RIGHT, widths=None), id="tight"
        ),
        pytest.param(lambda: table(QUARTERS, *shaded(1, 3, 5, 7), widths=(90, *[40] * 8)), id="banded columns"),
        pytest.param(lambda: table(SPACED, *shaded(1, 3, 5, 7), widths=(90, *[44, 8] * 4)), id="narrow gutters"),
        pytest.param(lambda: table(PLAN, *shaded(1, 3, 5, 7, rows=(2, 3)), widths=(90, *[40] * 8)), id="a few fills"),
        pytest.param(lambda: table(NAMED_PLAN, *shaded(1, 3, 5, 7), widths=(110, *[40] * 8)), id="names and gutters"),
        pytest.param(
            lambda: table(CENTRED_HEADERS, ("VALIGN", (0, 0), (-1, -1), "MIDDLE"), widths=(60, 42, 36, 42)),
            id="close headers and one row",
        ),
    ],
)
def test_a_table(picture):
    assert judged(picture()) == "table"


FUNDS = [["Fund", "2030/31", "2031/32"], *[["Harbour wall", "-1,204", "880"]] * 4]


@pytest.mark.parametrize("style", [[], [GRID, *WHITE_ON_NAVY]])
class TestAnAwkwardTable:
    def test_in_large_type(self, style):
        picture = table(FUNDS, *style)
        assert judged(picture.resize((round(2.4 * picture.width), round(2.4 * picture.height)))) == "table"

    @pytest.mark.parametrize("degrees", [90, 270])
    def test_sideways(self, style, degrees):
        assert judged(table(FUNDS, *style).rotate(degrees, expand=True)) == "sideways table"

    @pytest.mark.parametrize("is_stacked", [False, True])
    def test_beside_a_drawing(self, style, is_stacked):
        both = side_by_side(drawn(180, 150, map_with_key), table(FUNDS, *style), is_stacked=is_stacked)
        assert judged(both) == "table beside a drawing"


TWO_COLUMNS = [row[:2] for row in FUNDS]


def ruled_chart(canvas):
    canvas.rect(40, 43, 390, 60)
    for step in range(5):
        canvas.drawRightString(36, 40 + 15 * step, f"{step + 1}0,000")
        canvas.line(40, 43 + 15 * step, 430, 43 + 15 * step)
    for step in range(8):
        canvas.drawString(45 + 48 * step, 24, f"Mar-3{step}")
    for x, y in product((60, 420), (58, 88)):
        canvas.circle(x, y, 2.5, fill=1)


@pytest.mark.parametrize(
    ("picture", "content"),
    [
        (lambda: table(ONE_CHARGE, widths=(40, 50)), "table"),
        (lambda: table(ONE_CHARGE, *WHITE_ON_NAVY, widths=(40, 50)), "table"),
        (lambda: table([["Band", "£"], *[["A", "1,125"]] * 8], widths=(36, 40)), "table"),
        (lambda: table([["Harbour wall", "1,204"]] * 4, widths=(66, 36)), "table"),
        (lambda: table(TWO_COLUMNS, widths=(80, 50)).rotate(90, expand=True), "sideways table"),
        (lambda: table(TWO_COLUMNS, GRID, widths=(80, 50)).rotate(90, expand=True), "sideways table"),
        (
            lambda: side_by_side(drawn(180, 150, map_with_key), table(TWO_COLUMNS, GRID, widths=(80, 50))),
            "table beside a drawing",
        ),
    ],
)
def test_a_table_of_two_columns(picture, content):
    assert judged(picture()) == content


def test_the_labels_of_a_chart_are_not_read_with_a_table():
    both = side_by_side(table([*FUNDS, *FUNDS[1:]]), drawn(440, 150, ruled_chart))
    assert judged(both) == "table beside a drawing"


def test_prose_above_a_small_table_is_read():
    assert judged(side_by_side(prose(), table(TWO_COLUMNS[:3], GRID, widths=(80, 50)), is_stacked=True)) == "table"


def test_numbered_paragraphs_are_text():
    lines = ["That the Council approves the budget for the coming year,", "as it is set out in the first appendix."]
    rows = [["1.", lines[0]], ["", lines[1]], ["2.", lines[0]], ["", lines[1]]]
    assert judged(table(rows, widths=(26, 290))) == "text"


def test_prose_is_text():
    assert judged(prose()) == "text"


@pytest.mark.parametrize(
    "draw",
    [
        columns,
        map_with_key,
        upright_labels,
        upright_labels_under_title,
        lines_with_key,
        ruled_chart,
    ],
)
def test_a_chart_or_map_is_neither(draw):
    assert judged(drawn(440, 150, draw)) is None


@pytest.mark.needs("pictures")
@pytest.mark.parametrize("draw", [stacked_columns, bars, markers])
def test_a_chart_whose_labels_look_like_cells_adds_no_words_and_needs_no_review(draw):
    pack = agendaparse.parse(report(drawn(440, 150, draw)))
    assert not {"ocr-used", "picture-not-read"} & {note.code for note in pack.diagnostics}
    assert not any(section.tables for section in pack.sections)


def test_a_logo_is_no_table():
    assert judged(drawn(110, 64, logo)) != "table"


@pytest.mark.parametrize("size", [18, 19, 20, 21])
def test_the_stems_of_large_letters_make_no_columns(size):
    def name(canvas):
        canvas.setFont("Helvetica", size)
        for line, words in enumerate(["Hillside Millennium Hall", "Illuminations and Hill Mill", "Hill Hall Limited"]):
            canvas.drawString(4, 56 - 23 * line, words)

    assert judged(drawn(250, 80, name)) != "table"


def test_two_lines_of_large_letters_are_not_even_doubtful():
    def name(canvas):
        canvas.setFont("Helvetica", 19)
        for line, (welsh, english) in enumerate([("Sir Cwarli", "Quarley"), ("Cwarli Fawr", "Council")]):
            canvas.drawString(4, 32 - 24 * line, welsh)
            canvas.drawString(120, 32 - 24 * line, english)

    assert judged(drawn(200, 52, name)) is None


@pytest.mark.needs("pictures")
def test_two_signatures_are_not_read_as_a_table():
    pack = agendaparse.parse(report(table([["Ann Ash", "Ben Elm"], ["Town Clerk", "Chair"]], widths=(110, 90))))
    assert not any(section.tables for section in pack.sections)


def test_a_small_grid_of_letters_is_a_table():
    assert judged(table([list("SDEB"), list("OGNA")], GRID, widths=[20] * 4)) == "table"


@pytest.mark.parametrize(
    ("rows", "widths", "content"),
    [(FUNDS, (100, 50, 50), "doubtful table"), ([["Sir", "yr", "Hall"]] * 3, (30, 30, 30), None)],
    ids=["a table", "a logo"],
)
def test_an_unlikely_picture_is_worth_reading_only_if_it_has_room_for_figures(rows, widths, content):
    unlikely = SimpleNamespace(probability=lambda _: 0.15)
    assert judged(table(rows, widths=widths), Classifier(unlikely, unlikely, unlikely).content_of) == content


def test_a_handwritten_signature_is_neither():
    def signature(canvas):
        for x, rise in ((8, 60), (20, 16), (28, -14), (36, 16), (62, 50), (76, 14), (84, 14)):
            canvas.bezier(x, 20, x + 22, 20 + rise, x - 2, 20 + rise, x + 8, 20)

    assert judged(drawn(112, 72, signature)) is None


def test_a_photograph_is_neither():
    assert content_of(Image.blend(table().convert("L"), Image.effect_noise(table().size, 10), 0.5)) is None
