"""Cells near the edge of a page are not page numbers or running heads."""

import pytest

from tests.layout.tables.build import Canvas
from tests.layout.tables.spreadsheets import parse_pages, tables_of

XS = [60.0, 260.0, 330.0, 400.0, 470.0]
BODY = [["Opening", "26.4", "23.9", "20.7"], ["Harbour", "1.6", "2.4", "0.8"], ["Closing", "24.8", "21.5", "19.9"]]


def paper(count):
    pages = [Canvas(number) for number in range(1, count + 1)]
    for number, canvas in enumerate(pages):
        canvas.write(60, 300 + 9 * number, f"The council has reviewed service {number + 101}, and proposes no change.")
    return pages


def draw(canvas, rows, *, ruled, top=30.0):
    xs = XS[: len(rows[0]) + 1]
    ys = [top + 18 * line for line in range(len(rows) + 1)]
    canvas.fill(rows, xs, ys)
    if ruled:
        canvas.grid(xs, ys)


@pytest.mark.parametrize("ruled", [True, False], ids=["ruled", "aligned"])
@pytest.mark.parametrize("years", [["31/32", "32/33", "33/34"], ["31/32", "32/33"]])
def test_years_at_the_top_of_a_page_are_not_its_number(years, ruled):
    pages = paper(36)
    rows = [["", *years], *(row[: len(years) + 1] for row in BODY)]
    draw(pages[34], rows, ruled=ruled)
    pages[35].write(60, 40, "There are no legal implications.")
    assert tables_of(parse_pages(pages)) == [["|".join(row) for row in rows]]


def test_a_row_of_figures_at_the_foot_of_each_page_keeps_those_that_count_up():
    pages = paper(2)
    for number, canvas in enumerate(pages, 1):
        draw(
            canvas,
            [
                ["Craft", "Old", "New", "Lost"],
                *BODY,
                [f"Skiff {'AB'[number - 1]}", str(number), str(70 * number), str(95 * number)],
            ],
            ruled=False,
            top=720,
        )
    assert [table[-1] for table in tables_of(parse_pages(pages))] == ["Skiff A|1|70|95", "Skiff B|2|140|190"]


def test_the_numbers_of_rows_that_count_up_with_the_pages_stay_in_their_table():
    pages = paper(2)
    for number, (canvas, risk) in enumerate(zip(pages, ("Flood", "Fire"), strict=True), 1):
        draw(canvas, [[str(number), risk], *([f"{risk} {row[0]}", "Yes"] for row in BODY), [risk, "No"]], ruled=True)
    rows = [row for table in tables_of(parse_pages(pages)) for row in table]
    assert {"1|Flood", "2|Fire"} <= set(rows)


def test_a_page_number_in_the_box_of_a_footer_is_still_removed():
    pages = paper(3)
    for number, canvas in enumerate(pages, 1):
        canvas.grid(XS[:3], [795, 813]).fill([["Harbour Board", str(number)]], XS[:3], [795, 813])
    (section,) = parse_pages(pages).sections
    assert [block.text[:11] for block in section.blocks] == ["The council"] * 3


def long_list(header, top):
    """Four pages with a header at the top of each, and rows of sums from a height."""
    pages = [Canvas(number) for number in range(1, 5)]
    for page, canvas in enumerate(pages):
        for line, row in enumerate(header):
            canvas.fill([row], XS, [30 + 13 * line, 0])
        for line, letter in enumerate("ABCDEFGH"):
            sums = [f"{1000 + 331 * page + 17 * line + column:,}" for column in range(1, len(header[0]))]
            canvas.fill([[f"{letter}{'aeio'[page]}ton", *sums]], XS, [top + 14 * line, 0])
    return [table[0] for table in tables_of(parse_pages(pages))]


def test_a_header_of_two_texts_on_each_page_is_no_running_head():
    assert long_list([["Scheme", "Cost"]], 45) == ["Scheme|Cost"]
    assert long_list([["", "2031/32", "2032/33"], ["", "£000", "£000"]], 58) == ["|2031/32 £000|2032/33 £000"]


def test_a_running_head_of_two_texts_is_no_header():
    assert long_list([["Cabinet", "May"]], 70) == [""]


def test_a_running_head_directly_above_sums_is_no_header():
    assert long_list([["Cabinet", "12 May 2031"]], 45) == [""]
    assert long_list([["Elmstow Council", "Appendix A"]], 45) == [""]


def test_a_count_of_pages_directly_above_sums_is_removed():
    pages = [Canvas(number) for number in range(1, 4)]
    for number, canvas in enumerate(pages, 1):
        rows = [[f"{name}{'aei'[number - 1]}", f"{number},{len(name)}50"] for name in ("Ash", "Birch", "Larches")]
        draw(canvas, [["Budget book", f"{number}/3"], *rows], ruled=False)
    assert not [row for table in tables_of(parse_pages(pages)) for row in table if "/" in row]
