"""The text inside drawn charts."""

import pytest

from agendaparse.document import Box, Shape
from tests.layout.build import BODY, blocks, layout_pages, page, rule, run, wrapped

FRAME = Shape("frame", Box(80, 200, 520, 480), stroke=0)
PLOT_AREA = Shape("area", Box(95, 245, 500, 460), fill=0xEEEEEE)
BANNER = Shape("area", Box(190, 205, 350, 280), fill=0xEEEEEE)
AXIS = rule(130, 400, 420)
PIE = Shape("drawing", Box(200, 280, 340, 420), fill=0x3366CC)


def column(*values, step=40):
    return [run(value, x=100, y=260 + step * at, size=9) for at, value in enumerate(values)]


def bars(*lengths, sideways=False):
    if sideways:
        return [Shape("area", Box(140, 270 + 40 * at, 140 + n, 290 + 40 * at), fill=1) for at, n in enumerate(lengths)]
    return [Shape("area", Box(140 + 50 * at, 420 - n, 160 + 50 * at, 420), fill=1) for at, n in enumerate(lengths)]


SCALE = column("30%", "20%", "10%", "0%")


@pytest.mark.parametrize(
    ("shapes", "runs", "expected"),
    [
        pytest.param([FRAME], SCALE, True, id="a scale in a frame"),
        pytest.param([FRAME, PLOT_AREA], SCALE, True, id="a plot area below the title"),
        pytest.param([AXIS], SCALE, True, id="a scale without a frame"),
        pytest.param([AXIS], column("£1,000", "£500", "£0", "-£500"), True, id="a scale of sums"),
        pytest.param([FRAME, PIE], [], True, id="a pie"),
        pytest.param([FRAME, PIE], [run("Q1 Q2 " * 12, x=90, y=450, size=9)], True, id="a long row of labels"),
        pytest.param([FRAME, *bars(40, 90, 70)], [], True, id="upright bars"),
        pytest.param([FRAME, *bars(40, 90, 70, sideways=True)], [], True, id="sideways bars"),
        pytest.param([FRAME], [], False, id="only a frame"),
        pytest.param([FRAME], column("10", "20", "30", "40"), False, id="numbers that rise"),
        pytest.param([FRAME], column("90", "70", "60", "10"), False, id="a column of figures"),
        pytest.param([FRAME], [*SCALE[:3], run("0%", x=100, y=450, size=9)], False, id="rows of different heights"),
        pytest.param([FRAME, *bars(90, 90, 90, sideways=True)], [], False, id="shaded rows"),
        pytest.param([FRAME, PIE], wrapped(BODY, x=90, y=435, width=420), False, id="a panel with a logo"),
        pytest.param([Shape("frame", Box(30, 30, 565, 812), stroke=0), PIE], [], False, id="the border of a page"),
        pytest.param([BANNER, Shape("drawing", Box(290, 230, 335, 275))], [], False, id="a banner with an icon"),
    ],
)
def test_the_title_of_a_chart_is_marked(shapes, runs, expected):
    headings = [run("Harbour Income", y=180, bold=True), run("Fees by Year", x=220, y=225, bold=True)]
    (only,) = layout_pages(page([*headings, *runs], shapes=shapes))
    marked = {block.text: block.in_chart for block in blocks(only)}
    assert (marked["Harbour Income"], marked["Fees by Year"]) == (False, expected)


def label(text, x=300, y=300, size=9):
    return run(text, x, y, size=size)


TICKS = ["30%", "20%", "10%", "0%"]
TITLE = label("Fees by Year", 220, 225, size=14)
BOLD_KEY = run("Boats", 300, 450, size=9, bold=True)
SLICES = [PIE, Shape("drawing", Box(270, 280, 340, 350), fill=0xCC6633)]
SHARES = [label("Boats, 70%", 120, 300), label("Cars, 30%", 380, 302)]
GRID = [rule(130, 400, 257 + 40 * at) for at in range(4)]


@pytest.mark.parametrize(
    ("shapes", "runs", "labels"),
    [
        pytest.param([FRAME], [TITLE, *SCALE, label("Boats", y=450)], [*TICKS, "Boats"], id="a scale and a key"),
        pytest.param([FRAME], [label("Fees", y=460, size=14), *SCALE], TICKS, id="a title below"),
        pytest.param([FRAME], [label("Fees", y=225), *SCALE], TICKS, id="a title in the type of the labels"),
        pytest.param(
            [FRAME],
            [*(label(name, 100 + 150 * at, 225, size=10) for at, name in enumerate(["Bus", "Car", "Van"])), *SCALE],
            ["Bus", "Car", "Van", *TICKS],
            id="a larger key and no title",
        ),
        pytest.param([FRAME], [TITLE, *SCALE, label("Fees rose in May.", y=450)], TICKS, id="a note"),
        pytest.param([FRAME], [TITLE, *SCALE, label("• Fees rose by a third", y=450)], TICKS, id="a point"),
        pytest.param([FRAME], [TITLE, *SCALE, label("Figure 2: Fees", y=450)], TICKS, id="a caption"),
        pytest.param([FRAME], [TITLE, *SCALE, label("Source: census", y=450)], TICKS, id="a source"),
        pytest.param([FRAME], [TITLE, *SCALE, label("Fees are higher in May", y=450)], TICKS, id="a clause"),
        pytest.param(
            [FRAME], [label("Fees in each year", y=225), *SCALE, BOLD_KEY], TICKS, id="a title and a bold key"
        ),
        pytest.param(
            [FRAME],
            [TITLE, *SCALE, label("Next Steps", y=300, size=11), label("Fees rose in May.", y=340, size=11)],
            TICKS,
            id="commentary beside the plot",
        ),
        pytest.param([FRAME], [TITLE, *column("150", "100", "50", "0")], ["150", "100", "50", "0"], id="plain numbers"),
        pytest.param([FRAME, *SLICES], [TITLE, *SHARES], ["Boats, 70%", "Cars, 30%"], id="a pie"),
        pytest.param([FRAME, *bars(40, 90, 70)], [TITLE, *SHARES], ["Boats, 70%", "Cars, 30%"], id="bars"),
        pytest.param([FRAME, PIE], [TITLE, *SHARES], [], id="a panel with an icon"),
        pytest.param([FRAME, *SLICES], [TITLE, label("Cabinet, 4 June 2030")], [], id="a title block with a logo"),
        pytest.param(GRID, [label("Fees", y=240), *SCALE, label("Boats", y=400)], [*TICKS, "Boats"], id="no frame"),
        pytest.param(bars(40, 90, 70), SCALE, TICKS, id="bars without rules or a frame"),
        pytest.param([PIE], SCALE, TICKS, id="a line without rules or a frame"),
        pytest.param(GRID, [*SCALE, label("Next Steps", 100, 410, size=12)], TICKS, id="a heading under the plot"),
        pytest.param(GRID, [*SCALE, run("Next Steps", 100, 410, size=9, bold=True)], TICKS, id="a small heading"),
        pytest.param(GRID, [*SCALE, label("3. Next steps", 100, 410)], TICKS, id="a numbered line under the plot"),
        pytest.param(GRID, [*SCALE, label("• Boats up", 100, 410)], TICKS, id="a short point under the plot"),
        pytest.param(GRID, [*SCALE, label("The causes:", 100, 410)], TICKS, id="a lead-in under the plot"),
        pytest.param(GRID, [*SCALE, label("Ferry fares", 440, 320)], TICKS, id="text beside the plot"),
        pytest.param([AXIS], SCALE, [], id="figures that fall, and no plot"),
    ],
)
def test_the_labels_of_a_chart_are_marked(shapes, runs, labels):
    (only,) = layout_pages(page(runs, shapes=shapes))
    marked = [block for block in blocks(only) if block.is_chart_label]
    assert sorted(block.text for block in marked) == sorted(labels)
    assert all(block.kind == "paragraph" and block.label is None for block in marked)


def test_a_bold_label_is_no_heading():
    (only,) = layout_pages(page([TITLE, *SCALE, BOLD_KEY], shapes=[FRAME]))
    assert (blocks(only)[-1].text, blocks(only)[-1].kind) == ("Boats", "paragraph")
