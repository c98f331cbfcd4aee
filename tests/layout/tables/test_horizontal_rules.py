"""Tables drawn with horizontal rules alone."""

from itertools import pairwise

from agendaparse.layout.tables.ruled import find_ruled_tables
from tests.layout.tables.build import ROWS, YS, Canvas, texts_of

XS = [60.0, 220.0, 320.0, 420.0]


def budget(canvas: Canvas, strip: bool = False) -> None:
    rows = [
        ["", "Budget", "Forecast", "Variance"],
        ["Social Care", "586.1", "621.6", "+35.4"],
        ["Growth", "20.9", "9.2", "+6.3"],
    ]
    for i, row in enumerate(rows):
        for x, words in zip(XS, row, strict=True):
            if words:
                canvas.write(x, 120 + 20 * i, words)
        canvas.horizontal_rule(127 + 20 * i, 55, 500)
        if strip and i:
            canvas.area(200, 108 + 20 * i, 212, 126 + 20 * i, 0x235F6F)


def test_rows_from_rules_and_columns_from_gaps():
    canvas = Canvas()
    budget(canvas)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table) == [
        ["", "Budget", "Forecast", "Variance"],
        ["Social Care", "586.1", "621.6", "+35.4"],
        ["Growth", "20.9", "9.2", "+6.3"],
    ]


def test_a_strip_of_colour_is_a_column_with_a_fill():
    canvas = Canvas()
    budget(canvas, strip=True)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table)[1] == ["Social Care", "", "586.1", "621.6", "+35.4"]
    assert [row[1].fill for row in found.table.rows] == [None, 0x235F6F, 0x235F6F]


def test_the_row_under_the_last_rule_is_included_but_not_the_text_after_it():
    canvas = Canvas()
    budget(canvas)
    for x, words in zip(XS, ["Total", "607.0", "630.8", "+41.7"], strict=True):
        canvas.write(x, 180, words)
    canvas.write(
        60, 196, "The service expects to end the year +£12.7m over its budget, mostly because of late savings."
    )
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table)[-1] == ["Total", "607.0", "630.8", "+41.7"]


def test_a_unit_line_above_the_table_is_excluded():
    canvas = Canvas()
    budget(canvas)
    canvas.horizontal_rule(108, 55, 500)
    canvas.write(420, 100, "All figures in £m")
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert len(found.table.rows) == 3


def test_a_row_may_continue_in_one_column_only():
    canvas = Canvas()
    budget(canvas)
    canvas.write(60, 180, "cut from the page before")
    canvas.horizontal_rule(187, 55, 500)
    for x, words in zip(XS, ["Roads", "1.0", "2.0", "+1.0"], strict=True):
        canvas.write(x, 200, words)
    canvas.horizontal_rule(207, 55, 500)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert [row[0].text for row in found.table.rows][-2:] == ["cut from the page before", "Roads"]


def test_label_and_value_between_rules_is_a_title_block():
    canvas = Canvas()
    for y, label, value in ((100, "By", "Deputy Leader"), (120, "To", "Cabinet"), (140, "Status", "Unrestricted")):
        canvas.write(60, y, label)
        canvas.write(160, y, value)
        canvas.horizontal_rule(y + 7, 55, 500)
    assert find_ruled_tables(canvas.page, canvas.page.runs) == []


def test_a_header_row_alone_at_the_foot_of_a_page():
    canvas = Canvas()
    canvas.horizontal_rule(790, 55, 500)
    for x, words in zip(XS, ["Directorate", "Revenue", "Revenue", "%"], strict=True):
        canvas.write(x, 805, words)
    (found,) = find_ruled_tables(canvas.page, canvas.page.runs)
    assert texts_of(found.table) == [["Directorate", "Revenue", "Revenue", "%"]]


def test_a_rule_above_a_footnote_is_not_a_table():
    canvas = Canvas()
    canvas.horizontal_rule(760, 55, 200)
    canvas.write(55, 775, "1 Figures for the mobile library are counted once in a year.")
    assert find_ruled_tables(canvas.page, canvas.page.runs) == []


def texts_between_rules(canvas):
    for y in YS:
        canvas.horizontal_rule(y, XS[0], XS[-1])
    return [texts_of(found.table) for found in find_ruled_tables(canvas.page, canvas.page.runs)]


def test_a_header_that_is_shaded_cell_by_cell_is_in_the_table_below_it():
    canvas = Canvas().fill()
    for left, right in pairwise(XS):
        canvas.area(left, YS[0], right, YS[1], 0xBDD7EE)
    assert texts_between_rules(canvas) == [ROWS]


def test_a_table_does_not_continue_across_another():
    canvas = Canvas().fill().grid(ys=[220, 250, 280]).fill(ys=[220, 250, 280]).fill(ys=[310, 340, 370, 400])
    for y in (310, 340, 370, 400):
        canvas.horizontal_rule(y, XS[0], XS[-1])
    assert texts_between_rules(canvas) == [ROWS, ROWS[:2], ROWS]
