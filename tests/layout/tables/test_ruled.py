"""The ruled-grid reader on each way a table is drawn."""

from itertools import pairwise

import pytest

from agendaparse.document import Box, Shape
from agendaparse.layout.tables.grid import GridCache, could_be_table
from agendaparse.layout.tables.ruled import find_ruled_tables
from tests.layout.tables.build import BOLD, ROWS, XS, YS, Canvas, texts_of


def tables(canvas: Canvas):
    return [found.table for found in find_ruled_tables(canvas.page, canvas.page.runs)]


def only_table(canvas: Canvas):
    found = tables(canvas)
    assert len(found) == 1
    return found[0]


def double_rules(canvas: Canvas) -> None:
    canvas.grid()
    canvas.grid([x + 1.5 for x in XS], [y + 1.5 for y in YS])


def filled_bars(canvas: Canvas) -> None:
    for y in YS:
        canvas.page.shapes.append(Shape("rule", Box(XS[0], y, XS[-1], y + 0.5), fill=0))
    for x in XS:
        canvas.page.shapes.append(Shape("rule", Box(x, YS[0], x + 0.5, YS[-1]), fill=0))


def cell_by_cell(canvas: Canvas) -> None:
    for top, bottom in pairwise(YS):
        for x0, x1 in pairwise(XS):
            canvas.frame(x0, top, x1, bottom)


def dotted(canvas: Canvas) -> None:
    for y in YS:
        for x in range(int(XS[0]), int(XS[-1]), 2):
            canvas.horizontal_rule(y, x, x + 1.0)
    for x in XS:
        for y in range(int(YS[0]), int(YS[-1]), 2):
            canvas.vertical_rule(x, y, y + 1.0)


def fills_only(canvas: Canvas) -> None:
    for i, (top, bottom) in enumerate(pairwise(YS)):
        for x0, x1 in pairwise(XS):
            canvas.area(x0, top, x1 - 0.5, bottom - 0.5, 0xDDDDDD if i == 0 else 0xF4F4F4)


def no_outer_border(canvas: Canvas) -> None:
    for y in YS[1:-1]:
        canvas.horizontal_rule(y, XS[0], XS[-1])
    for x in XS[1:-1]:
        canvas.vertical_rule(x, YS[0], YS[-1])


def drawn_twice(canvas: Canvas) -> None:
    canvas.grid()
    canvas.grid()


@pytest.mark.parametrize(
    "draw", [Canvas.grid, double_rules, filled_bars, cell_by_cell, dotted, fills_only, no_outer_border, drawn_twice]
)
def test_reads_a_grid_however_it_is_drawn(draw):
    canvas = Canvas().fill()
    draw(canvas)
    table = only_table(canvas)
    assert texts_of(table) == ROWS
    assert table.method == "ruled"
    assert table.ruled


def test_consumes_only_the_runs_inside_the_table():
    canvas = Canvas().grid().fill()
    inside = {id(run) for run in canvas.page.runs}
    canvas.write(50, 80, "A heading above")
    canvas.write(50, 210, "Text below the table goes on.")
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert {id(run) for run in found.runs} == inside


def test_keeps_empty_cells():
    canvas = Canvas().grid().fill([["Ref", "", "Status"], ["", "", ""], ["1.2", "", ""]])
    assert texts_of(only_table(canvas)) == [["Ref", "", "Status"], ["", "", ""], ["1.2", "", ""]]


def test_merges_cells_across_and_down():
    canvas = Canvas()
    for y in (100, 190):
        canvas.horizontal_rule(y, 50, 450)
    canvas.horizontal_rule(130, 150, 450)
    canvas.horizontal_rule(160, 50, 150)
    canvas.horizontal_rule(160, 300, 450)
    for x in (50, 150, 450):
        canvas.vertical_rule(x, 100, 190)
    canvas.vertical_rule(300, 130, 190)
    canvas.write(55, 120, "KPIs")
    canvas.write(160, 120, "RAG rating")
    canvas.write(160, 150, "Latest")
    canvas.write(310, 150, "Previous")
    spans = {cell.text: (cell.rowspan, cell.colspan) for cell in only_table(canvas).cells if cell.text}
    assert spans == {"KPIs": (2, 1), "RAG rating": (1, 2), "Latest": (2, 1), "Previous": (1, 1)}


def test_a_non_rectangular_cell_is_split_into_rows():
    canvas = Canvas()
    for y in (100, 130, 160):
        canvas.horizontal_rule(y, 50, 300)
    for x in (50, 300):
        canvas.vertical_rule(x, 100, 160)
    canvas.vertical_rule(150, 100, 130)
    canvas.page.shapes.pop(1)  # the line between the rows …
    canvas.horizontal_rule(130, 150, 300)  # … is drawn only on the right
    canvas.write(55, 120, "a")
    canvas.write(155, 120, "b")
    canvas.write(55, 150, "c")
    table = only_table(canvas)
    assert sum(cell.rowspan * cell.colspan for cell in table.cells) == 4


def test_fill_is_the_last_area_drawn_over_the_middle():
    canvas = Canvas().fill()
    canvas.area(50, 100, 450, 190, 0xEEEEEE)
    canvas.area(300, 130, 450, 160, 0x00B050)
    canvas.area(300, 160, 450, 190, 0xFF0000)
    canvas.area(50, 160, 150, 190, 0xFFFFFF)
    canvas.grid()
    fills = [[cell.fill for cell in row] for row in only_table(canvas).rows]
    assert fills == [[0xEEEEEE] * 3, [0xEEEEEE, 0xEEEEEE, 0x00B050], [None, 0xEEEEEE, 0xFF0000]]


def test_finds_the_fill_of_an_empty_cell_and_of_a_merged_one():
    canvas = Canvas()
    canvas.horizontal_rule(100, 50, 450)
    canvas.horizontal_rule(130, 50, 450)
    canvas.horizontal_rule(160, 50, 450)
    for x in (50, 450):
        canvas.vertical_rule(x, 100, 160)
    canvas.vertical_rule(300, 100, 130)
    canvas.area(300, 100, 450, 130, 0xFFC000)
    canvas.area(50, 130, 450, 160, 0xDEEAF6)
    canvas.write(55, 120, "Cut row")
    canvas.write(55, 150, "Road Safety", BOLD)
    assert [(cell.text, cell.fill) for cell in only_table(canvas).cells] == [
        ("Cut row", None),
        ("", 0xFFC000),
        ("Road Safety", 0xDEEAF6),
    ]


def test_puts_icons_in_their_cell():
    canvas = Canvas().grid().fill([["Measure", "", "DoT"], ["Calls answered", "Green", ""]])
    arrow = Shape("drawing", Box(360, 138, 375, 153), fill=0, points=((360, 138), (375, 153), (367, 138)))
    canvas.page.shapes.append(arrow)
    cells = {(cell.row, cell.column): cell for cell in only_table(canvas).cells}
    assert cells[1, 2].drawings == [arrow]
    assert all(not cell.drawings for position, cell in cells.items() if position != (1, 2))


def test_rotated_stamps_are_excluded_and_rotated_headers_kept():
    canvas = Canvas().grid(ys=[100, 170, 200, 230]).fill(ROWS, ys=[100, 170, 200, 230])
    canvas.page.runs = [run for run in canvas.page.runs if run.text != "Ref"]
    heading = canvas.write_rotated(80, 110, "Reference", 270)
    stamp = canvas.write_rotated(60, 120, "Page 16", 90, in_xobject=True)
    crossing = canvas.write_rotated(120, 160, "Agenda Item 7", 90)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    taken = {id(run) for run in found.runs}
    assert id(heading) in taken
    assert not {id(stamp), id(crossing)} & taken
    assert texts_of(found.table)[0] == ["Reference", "Measure", "Status"]


def test_lines_rotated_upwards_are_read_left_to_right():
    canvas = Canvas().grid(ys=[100, 180, 200]).fill([["", "x", "y"], ["1", "2", "3"]], ys=[100, 180, 200])
    canvas.write_rotated(92, 110, "second line", 270)
    canvas.write_rotated(70, 110, "First and", 270)
    assert only_table(canvas).cells[0].text == "First and second line"


def test_a_frame_round_the_page_is_not_a_table():
    canvas = Canvas()
    canvas.frame(20, 20, 575, 822)
    canvas.write(60, 100, "Prose")
    assert tables(canvas) == []


def test_reads_a_table_inside_a_page_frame():
    canvas = Canvas().grid().fill()
    for y in (20, 822):
        canvas.horizontal_rule(y, 20, 575)
    for x in (20, 575):
        canvas.vertical_rule(x, 20, 822)
    assert texts_of(only_table(canvas)) == ROWS


def test_boxes_rules_and_underlines_are_not_tables():
    canvas = Canvas()
    canvas.frame(50, 100, 500, 200)
    canvas.write(60, 120, "A paragraph in a box is a paragraph.")
    canvas.write(60, 150, "A second line of it.")
    for y in (250, 300, 420):  # separators of a title block
        canvas.horizontal_rule(y, 50, 500, 1.5)
        canvas.write(50, y + 20, "Report of")
        canvas.write(150, y + 20, "Chief Officer People and Places")
    for y, words in ((500, "First link"), (515, "Second link"), (530, "A third link")):
        run = canvas.write(60, y, words)
        canvas.horizontal_rule(y + 2, run.box.x0, run.box.x1)
    assert tables(canvas) == []


def test_a_stack_of_boxes_is_not_a_table():
    canvas = Canvas()
    for top in (100, 150, 200):
        canvas.frame(50, top, 500, top + 50)
        canvas.write(60, top + 20, "Words in a box")
    assert tables(canvas) == []


def test_highlighted_words_are_not_a_table():
    canvas = Canvas()
    x = 60.0
    for words in ("Key", " ", "decision", " ", "over", " ", "£500k"):
        run = canvas.write(x, 120, words)
        run.box = run.box._replace(x1=x + max(2.7, 5.0 * len(words)))
        canvas.area(run.box.x0, 110, run.box.x1, 124, 0xE6E6E6)
        x = run.box.x1
    assert tables(canvas) == []


def test_links_underlined_up_to_the_border_do_not_cut_the_row():
    xs, ys = [50.0, 200.0, 400.0], [100.0, 160.0]
    canvas = Canvas().grid(xs, ys)
    canvas.write(50.5, 115, "Ann Other")
    link = canvas.write(50.5, 135, "ann.other@example.gov.uk")
    canvas.horizontal_rule(137, link.box.x0 - 0.8, link.box.x1 + 0.8)
    canvas.vertical_rule(link.box.x1 + 2, 137, 137.2)
    canvas.write(205, 115, "Lead Directors")
    assert len(only_table(canvas).rows) == 1


def test_a_rule_from_a_label_to_its_figure_is_no_underline():
    canvas = Canvas().grid([50.0, 300.0, 400.0], [100.0, 114.0, 128.0, 142.0])
    for baseline, label, figure in ((111, "Item", "Cost"), (125, "Budget", "9,500"), (139, "Pressures", "")):
        canvas.write(51, baseline, label)
        if figure:
            canvas.write(399 - 5 * len(figure), baseline, figure)
    assert texts_of(only_table(canvas)) == [["Item", "Cost"], ["Budget", "9,500"], ["Pressures", ""]]


def test_a_chart_is_not_a_table():
    canvas = Canvas()
    for i in range(5):
        canvas.horizontal_rule(100 + 40 * i, 100, 400)
        canvas.write(70, 103 + 40 * i, str(10 * i))
    canvas.vertical_rule(100, 100, 260)
    for i in range(4):
        canvas.area(120 + 60 * i, 140, 150 + 60 * i, 260, 0x4472C4)
    assert tables(canvas) == []


def test_reads_several_tables_on_a_page_top_down():
    canvas = Canvas()
    for shift in (300, 0):
        ys = [y + shift for y in YS]
        canvas.grid(XS, ys).fill([[str(shift), "a", "b"]], XS, ys)
    assert [table.cells[0].text for table in tables(canvas)] == ["0", "300"]


def test_reads_a_single_row_after_a_page_break():
    canvas = Canvas().grid(XS, [50.0, 85.0]).fill([["", "end of the row before it.", ""]], XS, [50.0, 85.0])
    canvas.area(300, 50, 450, 85, 0x00B050)
    table = only_table(canvas)
    assert [cell.fill for cell in table.cells] == [None, None, 0x00B050]


def test_skips_the_area_of_a_tagged_table():
    canvas = Canvas().grid().fill()
    assert find_ruled_tables(canvas.page, canvas.page.runs, [Box(50, 100, 450, 190)]) == []


def test_a_page_without_shapes_has_no_ruled_tables():
    canvas = Canvas()
    canvas.write(50, 100, "Prose")
    assert tables(canvas) == []


def test_splits_stacked_numbers_without_rules_into_rows():
    xs, ys = [50.0, 200.0, 300.0, 400.0], [100.0, 130.0, 260.0]
    canvas = Canvas().grid(xs, ys).fill([["", "2025-26", "2026-27"]], xs, ys)
    for i, (name, *numbers) in enumerate(
        [("Pay", "1.0", "-2.5"), ("Prices", "10.0", "0.0"), ("Growth", "7.2", "3.3"), ("TOTAL", "18.2", "0.8")]
    ):
        for x, words in zip(xs, [name, *numbers], strict=False):
            canvas.write(x + 5, 150 + 25 * i, words)
    assert texts_of(only_table(canvas)) == [
        ["", "2025-26", "2026-27"],
        ["Pay", "1.0", "-2.5"],
        ["Prices", "10.0", "0.0"],
        ["Growth", "7.2", "3.3"],
        ["TOTAL", "18.2", "0.8"],
    ]


def test_joins_words_broken_by_a_narrow_column():
    xs, ys = [50.0, 90.0, 300.0], [100.0, 150.0, 170.0]
    canvas = Canvas().grid(xs, ys).fill([["Revenu\ne \nBudget", "Detail"], ["97.5", "Other pressures"]], xs, ys)
    assert only_table(canvas).cells[0].text == "Revenue Budget"


def test_grids_are_cached():
    cache = GridCache()
    canvas = Canvas().grid().fill()
    assert [tuple(grid.box) for grid in cache.on(canvas.page)[0] if could_be_table(grid)] == [(50, 100, 450, 190)]
    canvas.page.shapes.clear()
    canvas.page.shapes.append(Shape("drawing", Box(500, 10, 510, 20), fill=0))
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs, drawn=cache)
    assert texts_of(found.table) == ROWS
    cache.forget(canvas.page)
    assert [grid for grid in cache.on(canvas.page)[0] if could_be_table(grid)] == []


@pytest.mark.parametrize("rotation", [90, 270])
def test_a_sideways_table_is_read_in_text_order(rotation):
    canvas = Canvas().grid()
    for c, texts in enumerate(zip(*ROWS, strict=True)):
        for r, words in enumerate(texts):
            # Reading upwards, the first column is at the foot; downwards, the first row is at the right.
            position = (r, 2 - c) if rotation == 270 else (2 - r, c)
            canvas.write_rotated(XS[position[0]] + 50, YS[position[1]] + 3, words[:4], rotation)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table) == [[words[:4] for words in row] for row in ROWS]


def test_aligned_lines_between_two_rules_are_separate_rows():
    canvas = Canvas()
    for y in (100, 118, 193):
        canvas.horizontal_rule(y, 50, 450)
    rows = [
        ["Action", "Lead", "RAG"],
        ["Mend it", "Parks", "Green"],
        ["Lay it", "Streets", "Red"],
        ["Cut it", "Trees", "Red"],
        ["Sow it", "Parks", "Green"],
    ]
    for i, row in enumerate(rows):
        for x, words in zip(XS, row, strict=False):
            canvas.write(x, 112 + 18 * i, words)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table) == rows


def test_the_background_of_an_icon_does_not_split_its_cell():
    canvas = Canvas()
    canvas.grid()
    canvas.page.shapes.append(Shape("area", Box(XS[0], YS[1], XS[1], YS[2]), fill=0xFFC000))
    canvas.page.shapes.append(Shape("area", Box(XS[0] + 20, YS[1] + 8, XS[0] + 38, YS[2] + 4), fill=0xFFC000))
    (grid,), _ = GridCache().on(canvas.page)
    assert (grid.columns, grid.rows) == (len(XS) - 1, len(YS) - 1)


def test_shading_behind_each_line_of_a_filled_cell_does_not_split_it():
    canvas = Canvas().grid().fill()
    for left, right in pairwise(XS):
        canvas.area(left, YS[0], right, YS[1], 0xD0CECE)
        canvas.area(left + 5, YS[0], right - 5, YS[0] + 14, 0xD0CECE)
        canvas.area(left + 5, YS[0] + 14, right - 5, YS[0] + 24, 0xD0CECE)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table) == ROWS


@pytest.mark.parametrize(
    ("names", "rowspans"),
    [(["Calls", "Bins\nemptied", "Rents"], [1, 1, 1]), (["Calls", "", ""], [3]), (["Calls to", "the", "depot"], [3])],
)
def test_rows_of_fills_continue_through_an_unshaded_column_of_entries(names, rowspans):
    ys = [*YS, 220.0]
    canvas = Canvas().fill([["Measure", "May", "June"], *([name, "4", "5"] for name in names)], ys=ys)
    for row, (top, bottom) in enumerate(pairwise(ys)):
        for x0, x1 in pairwise(XS[1:] if row else XS):
            canvas.area(x0, top, x1, bottom, 0x00B050 if row % 2 else 0xFFC000)
    assert [cell.rowspan for cell in only_table(canvas).cells if cell.row and not cell.column] == rowspans


def grouped_sheet(top, *, is_ruled_off):
    """A table with rules only around two groups of three columns. `top` has the texts of its first line by position."""
    canvas = Canvas().grid([50, 150, 330, 510], [100, 200])
    if is_ruled_off:
        canvas.horizontal_rule(118, 150, 510)
    for x, text in top.items():
        canvas.write(x, 112, text)
    rows = [["Item", *["Plan", "Cost", "Left"] * 2], *([name, *["10.0"] * 6] for name in ("Pay", "Oil", "Rent", "Tax"))]
    return only_table(canvas.fill(rows, [50, *range(165, 510, 60)], range(118, 200, 15)))


@pytest.mark.parametrize(
    ("top", "is_ruled_off", "spans"),
    [
        ({230: "East", 410: "West"}, True, [3, 3]),
        ({230: "East", 410: "West"}, False, [3, 3]),
        ({230: "2030"}, True, [3]),
        ({230: "Full", 410: "Full"}, False, [1, 1]),
        ({90: "Site", 230: "Full", 410: "Full"}, False, [1, 1, 1]),
        ({230: "12.0", 410: "14.0"}, False, [1, 1]),
        ({170: "East", 350: "West"}, False, [1, 1]),
        ({170: "East", 290: "West"}, True, [1, 1]),
    ],
)
def test_a_header_centred_between_rules_spans_the_undrawn_columns_below(top, is_ruled_off, spans):
    table = grouped_sheet(top, is_ruled_off=is_ruled_off)
    assert [cell.colspan for cell in table.rows[0] if cell.text] == spans


def test_the_first_label_stays_in_its_row_if_the_rule_above_stops_short_of_it():
    table = grouped_sheet({55: "£000", 230: "East"}, is_ruled_off=True)
    assert [row[0] for row in texts_of(table)[:2]] == ["£000", "Item"]
