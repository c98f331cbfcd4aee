"""Aligned tables of numbers, and text that only resembles them."""

import pytest

from agendaparse.layout.aligned_tables.numeric import find_numeric_tables, join_typed_rows
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.layout.tables.build import Canvas, texts_of
from tests.layout.tables.spreadsheets import parse_pages, tables_of


def tables_in(rows, xs, step=14):
    canvas = Canvas()
    for i, row in enumerate(rows):
        for x, words in zip(xs, row, strict=False):
            if words:
                canvas.write(x, 100 + step * i, words)
    return [f.table for f in find_numeric_tables(lines_of(canvas.page.runs, 1))]


def test_aligned_numbers_are_a_table():
    rows = [
        ["Balance brought forward", "1,204.50", "980.00"],
        ["Receipts", "310.25", "400.10"],
        ["Payments", "-86.00", "-75.40"],
    ]
    (table,) = tables_in(rows, [60, 300, 400])
    assert texts_of(table) == rows
    assert (table.method, table.ruled) == ("aligned", False)


@pytest.mark.parametrize(
    ("top", "heading", "columns", "count"),
    [
        (["", "Old", "New"], "NET EFFECT OF THE PLAN ON RESERVES", 3, 5),
        (["", "Old", "New"], "The effect on reserves is shown here", 3, 3),
        (["", "", "Annex"], "NET EFFECT OF THE PLAN ON RESERVES", 3, 3),
        (["", "Annex"], "NET EFFECT OF THE PLAN ON RESERVES", 2, 3),
    ],
)
def test_a_long_heading_of_the_first_group_does_not_cut_off_the_header(top, heading, columns, count):
    body = [["Pay", "1.0", "1.2"], ["Fees", "3.0", "3.1"], ["Grants", "4.5", "4.0"]]
    (table,) = tables_in([top, [heading], *(row[:columns] for row in body)], [60, 300, 400])
    assert len(table.rows) == count


def test_a_heading_between_rows_stays_a_row():
    rows = [["Pay", "1.0"], ["Prices", "2.5"], ["Other income", ""], ["Fees", "3.0"], ["Grants", "4.5"]]
    (table,) = tables_in(rows, [60, 300])
    assert [row[0].text for row in table.rows] == ["Pay", "Prices", "Other income", "Fees", "Grants"]


@pytest.mark.parametrize(
    ("label", "below", "is_wrapped"),
    [
        ("Bills paid within", "30 days", True),
        ("Bills paid", "2031 estimates", False),
        ("Money paid in", "200 Allotments", False),
    ],
)
def test_a_label_that_breaks_off_may_continue_with_a_number(label, below, is_wrapped):
    rows = [["Pay", "1.0"], [label, "2.5"], [below, ""], ["Fees", "3.0"], ["Grants", "4.5"]]
    (table,) = tables_in(rows, [60, 300], step=12)
    labels = [f"{label} {below}"] if is_wrapped else [label, below]
    assert [row[0].text for row in table.rows] == ["Pay", *labels, "Fees", "Grants"]


def test_a_numbered_heading_above_is_not_part_of_the_table():
    rows = [["5.", "Finance"], ["", "J Orme", "£212.50"], ["", "Village Hall", "£18.00"], ["", "Greenway", "£145.00"]]
    (table,) = tables_in(rows, [60, 90, 300])
    assert texts_of(table) == [row[1:] for row in rows[1:]]


@pytest.mark.parametrize(
    ("rows", "xs"),
    [
        pytest.param(
            [
                ["1.", "Apologies", ""],
                ["2.", "Minutes of the last meeting", "(Pages 1 - 4)"],
                ["3.", "Work Plan", "(Pages 5 - 6)"],
            ],
            [60, 90, 400],
            id="agenda",
        ),
        pytest.param(
            [["13.", "Minutes"], ["14.", "Declarations of interest"], ["15.", "Work Plan"], ["16.", "Update"]],
            [60, 100],
            id="minutes with numbers in the margin",
        ),
        pytest.param(
            [["2693.", "Apologies"], ["2694.", "Declarations of interest"], ["2695.", "Minutes"], ["2696.", "Finance"]],
            [60, 100],
            id="four-digit minute numbers",
        ),
        pytest.param(
            [
                ["Thursday, 30th January", "Ask for:", "Perpetua Wigeon"],
                ["Council Chamber", "Telephone:", "01632 960043"],
                ["County Hall", "Email:", "p@example.uk"],
            ],
            [60, 250, 350],
            id="contact block",
        ),
        pytest.param(
            [["Introduction", "4"], ["Recommendations", "5"], ["Revenue Budget", "6"], ["Schools", "8"]],
            [60, 450],
            id="table of contents",
        ),
        pytest.param(
            [["Introduction .............", "4"], ["Budget ..................", "2"], ["Annex ..............", "6"]],
            [60, 450],
            id="leaders",
        ),
        pytest.param(
            [["Mr A Brack", "Mr N Alder"], ["Mrs C Wick", "Mr G Rowan"], ["Mr D Tarrow", "Mr T Orme"]],
            [60, 300],
            id="list of names",
        ),
    ],
)
def test_aligned_text_that_is_not_a_table(rows, xs):
    assert tables_in(rows, xs) == []


def test_prose_is_not_a_table():
    words = "The harbour expects to spend £14.2m on dredging and to raise another £11.6m in fees."
    assert tables_in([[words]] * 6, [60]) == []


def test_headers_on_several_lines_are_one_row():
    rows = [
        ["", "Budget", "Actual"],
        ["Service", "£000", "£000"],
        ["Parks", "120", "118"],
        ["Roads", "(4)", "-"],
        ["Halls", "65", "1,071"],
    ]
    (table,) = tables_in(rows, [60, 300, 400])
    assert texts_of(table)[0] == ["Service", "Budget £000", "Actual £000"]
    assert all(cell.header for cell in table.rows[0])


def test_a_title_across_the_page_is_not_a_header():
    rows = [["Income and expenditure for the year ended 31 March, all funds of the council together"]]
    rows += [["Parks", "120", "118"], ["Roads", "4", "-"], ["Halls", "65", "1,071"]]
    (table,) = tables_in(rows, [60, 300, 400])
    assert len(table.rows) == 3


def test_a_title_above_mixed_columns_is_not_a_header():
    canvas = Canvas()
    canvas.write(160, 86, "Quays to be mended from 2030/31 until 2034/35")
    for i, row in enumerate(
        [
            ["Quay", "Berths", "Start", "Owner"],
            ["North", "8", "2030", "Orne Ferries"],
            ["South", "11", "2031", "Council"],
            ["East", "14", "2030", "Orne Ferries"],
        ]
    ):
        for x, words in zip([60, 180, 260, 340], row, strict=True):
            canvas.write(x, 100 + 14 * i, words)
    (table,) = (f.table for f in find_numeric_tables(lines_of(canvas.page.runs, 1)))
    assert texts_of(table)[0] == ["Quay", "Berths", "Start", "Owner"]


def test_blank_lines_and_headings_do_not_split_a_table():
    canvas = Canvas()
    for y, row in [(100, ["Parks", "120"]), (114, ["Roads", "4"]), (150, ["Central costs"]), (190, ["Staff", "65"])]:
        for x, words in zip([60, 300], row, strict=False):
            canvas.write(x, y, words)
    (table,) = (f.table for f in find_numeric_tables(lines_of(canvas.page.runs, 1)))
    assert texts_of(table) == [["Parks", "120"], ["Roads", "4"], ["Central costs", ""], ["Staff", "65"]]


def test_an_amount_in_the_same_run_as_its_label_is_a_separate_cell():
    rows = [["Larchford", "1,208.09", "9.44"], ["Ash", "4.48", "8.56"], ["Total", "12.57", "18.00"]]
    canvas = Canvas()
    for i, row in enumerate(rows):
        for x, words in zip([60, 120, 200], row, strict=True):
            canvas.write(x, 100 + 14 * i, words)
    joined = canvas.page.runs[0]
    joined.text, joined.box = "Larchford 1,208.09", joined.box._replace(x1=canvas.page.runs[1].box.x1)
    del canvas.page.runs[1]
    (table,) = (f.table for f in find_numeric_tables(lines_of(canvas.page.runs, 1)))
    assert texts_of(table) == rows


def test_payments_typed_with_spaces_are_read_by_their_columns():
    canvas = Canvas()
    for y, row in enumerate(
        [
            [(60, "Ann Ash and Sons"), (156, "Larch"), (300, "£ 48.00")],
            [(60, "Oak Council"), (133, "Costs of the election"), (290, "£ 105.00")],
            [(60, "Joe Elm"), (150, "Work on the seat"), (296, "£ 15.00")],
            [(150, "(payable to the hall)")],
            [(60, "The bus company, a donation as asked for"), (304, "£ 65.00")],
        ]
    ):
        for x, words in row:
            canvas.write(x, 100 + 14 * y, words)
    (table,) = find_numeric_tables(lines_of(canvas.page.runs, 1))
    assert texts_of(table.table) == [
        ["Ann Ash and Sons", "Larch", "£ 48.00"],
        ["Oak Council", "Costs of the election", "£ 105.00"],
        ["Joe Elm", "Work on the seat (payable to the hall)", "£ 15.00"],
        ["The bus company, a donation as asked for", "", "£ 65.00"],
    ]


def test_paragraphs_that_are_rows_of_one_table_are_joined():
    canvas = Canvas()
    rows = [
        ["The council resolved to pay:"],
        ["Mill", "£ 5.88", "Sand"],
        ["Joe Elm £ 250.00", "", "Site"],
        ["Green", "£ 64.00", "Grass"],
    ]
    for y, row in enumerate(rows):
        for x, words in zip([60, 115, 200], row, strict=False):
            if words:
                canvas.write(x, 100 + 14 * y, words)
    paragraph, table = join_typed_rows([make_block([line]) for line in lines_of(canvas.page.runs, 1)])
    assert paragraph.text == "The council resolved to pay:"
    assert texts_of(table) == [
        ["Mill", "£ 5.88", "Sand"],
        ["Joe Elm", "£ 250.00", "Site"],
        ["Green", "£ 64.00", "Grass"],
    ]


def test_headers_in_one_run_are_split_at_the_headers_below():
    canvas = Canvas()
    rows = [
        (100, [75], ["Forecast Forecast Q3 Forecast Outturn Current"]),
        (112, [76, 86.6, 98, 108.8, 117.5], ["£000's"] * 5),
        *((y, [16, 78.5, 88.5, 101, 110, 119.5], ["Parks", *["(511)"] * 5]) for y in (126, 140, 154)),
    ]
    for y, starts, texts in rows:
        for start, words in zip(starts, texts, strict=True):
            canvas.write(start * 4.5, y, words)
            run = canvas.page.runs[-1]
            run.box = run.box._replace(x1=(start + (49 if len(words) > 9 else 5.5)) * 4.5)
    (table,) = (f.table for f in find_numeric_tables(lines_of(canvas.page.runs, 1)))
    headers = ["Forecast", "Forecast", "Q3 Forecast", "Outturn", "Current"]
    assert texts_of(table)[0] == ["", *(f"{header} £000's" for header in headers)]


def test_a_label_may_wrap_below_its_numbers():
    rows = [["Fees paid within", "12.5"], ["two weeks", ""], ["Grants", "4.0"], ["Rents", "7.5"]]
    (table,) = tables_in(rows, [60, 300], step=12)
    assert texts_of(table) == [["Fees paid within two weeks", "12.5"], ["Grants", "4.0"], ["Rents", "7.5"]]


def test_a_line_with_a_list_marker_is_not_the_rest_of_the_label_above():
    rows = [["i) Hall hire", "12.50"], ["ii) Grass cutting,", ""], ["Second quarter", "40.00"], ["iii) Rent", "7.50"]]
    (table,) = tables_in(rows, [60, 300], step=12)
    assert "Grass" not in texts_of(table)[0][0]


@pytest.mark.parametrize(
    ("top", "names", "expected"),
    [
        (",,East,,West", "Plan,Cost,Plan,Cost", "East Plan,East Cost,West Plan,West Cost"),
        (",,East,,West", "Plan,Cost,Fees,Cost", "Plan,East Cost,Fees,West Cost"),
        (",,East,,West", "Cost,Cost,Cost,Cost", "Cost,East Cost,Cost,West Cost"),
        (",,Net,,Net", "Plan,Cost,Plan,Cost", "Plan,Net Cost,Plan,Net Cost"),
        (",Old,Net,New,Net", "Plan,Cost,Plan,Cost", "Old Plan,Net Cost,New Plan,Net Cost"),
        (",,,East,West", "Plan,Cost,Plan,Cost", "Plan,Cost,East Plan,West Cost"),
    ],
)
def test_a_short_header_names_the_whole_of_a_group_of_columns_that_repeats(top, names, expected):
    body = [[name, "10.0", "20.0", "30.0", "40.0"] for name in ("Pay", "Fuel", "Rent")]
    (table,) = tables_in([top.split(","), ["Item", *names.split(",")], *body], [60, 200, 280, 360, 440])
    assert texts_of(table)[0][1:] == expected.split(",")


def test_a_group_of_columns_includes_those_whose_headers_touch():
    top = ["", "", "East", "", "", "West", ""]
    names = ["Item", *["Permanent Temporary", "", "All"] * 2]
    body = [[name, *["1,000.0"] * 6] for name in ("Pay", "Fuel", "Rent")]
    (table,) = tables_in([top, names, *body], [40, 120, 178, 260, 340, 398, 480])
    assert texts_of(table)[0][1:4] == ["East Permanent", "East Temporary", "East All"]


def headers_above(lines, xs):
    """The headers of a table with figures at `xs`, under lines that are each given as texts by position."""
    body = [{40: name} | dict.fromkeys(xs, "10.0") for name in ("Pay", "Fuel", "Rent")]
    canvas = Canvas()
    for number, line in enumerate([*lines, *body]):
        for x, text in line.items():
            canvas.write(x, 100 + 14 * number, text)
    found = find_numeric_tables(lines_of(canvas.page.runs, 1))
    return texts_of(found[-1].table)[0][1:]


def test_other_columns_may_follow_the_groups_that_repeat():
    names = {200: "Plan", 260: "Cost", 320: "Plan", 380: "Cost", 440: "year"}
    found = headers_above([{260: "May", 380: "June", 440: "Full"}, names], names)
    assert found == ["May Plan", "May Cost", "June Plan", "June Cost", "Full year"]


UNITS = {200: "£000", 250: "£000"}


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([{200: "Previous Year"}, UNITS], ["Previous Year £000"] * 2),
        ([{190: "Net cost", 235: "Net fees"}, UNITS], ["Net cost £000", "Net fees £000"]),
        ([{190: "Cost of the works"}, UNITS], ["Cost of the works £000"] * 2),
        ([{200: "Harbour works"}, {200: "Plan", 250: "Cost"}], ["Harbour works Plan", "Harbour works Cost"]),
        (
            [{200: "Harbour works"}, {200: "June", 250: "June"}, {200: "2030", 250: "2031"}],
            ["Harbour works June 2030", "Harbour works June 2031"],
        ),
    ],
)
def test_headers_that_touch_are_not_one_that_spans_their_columns(lines, expected):
    assert headers_above(lines, UNITS) == expected


@pytest.mark.parametrize(
    ("below", "expected"),
    [
        (["£000 £000 £000"], "Inflation £000"),
        (["Plan Cost Left"], "Inflation Commitments Savings Plan"),
        (["June June June", "2030 2031 2032"], "Inflation Commitments Savings June 2030"),
    ],
)
def test_three_words_are_three_headers_if_nothing_else_tells_their_columns_apart(below, expected):
    xs = (200, 250, 300)
    lines = [dict(zip(xs, line.split(), strict=True)) for line in below]
    assert headers_above([{195: "Inflation Commitments Savings"}, *lines], xs)[0] == expected


def test_a_repeated_unit_is_no_group_of_columns():
    units = {200: "£000", 280: "£000", 320: "%"}
    found = headers_above([{200: "Plan", 260: "Change on plan"}, units], units)
    assert found == ["Plan £000", "Change on plan £000", "Change on plan %"]


@pytest.mark.parametrize("xs", [(200, 360), (200, 280), (200, 305, 385)], ids=["inner", "last", "only offset"])
def test_the_header_of_an_empty_column_does_not_join_its_neighbour(xs):
    assert headers_above([{200: "Plan", 280: "Fees", 360: "Cost"}], xs) == ["Plan", "Fees", "Cost"]


def test_a_header_beside_the_names_of_the_rows_makes_no_column():
    assert headers_above([{80: "Item", 200: "Plan", 280: "Cost"}], (200, 280)) == ["Plan", "Cost"]


def test_units_over_other_columns_start_another_table():
    above = [{160: "Fees", 400: "Total"}, {40: "Harbour", 160: "12.0", 400: "14.0"}]
    assert headers_above([*above, {}, {}, {200: "Plan", 250: "Cost"}, UNITS], UNITS) == ["Plan £000", "Cost £000"]


@pytest.mark.parametrize("line", [["Fees", "£000", "£000"], ["Grant", "", "", "2000"]])
def test_repeated_units_or_an_amount_like_a_year_do_not_end_a_table(line):
    body = [[name, "10.0", "20.0"] for name in ("Pay", "Fuel", "Rent")]
    assert len(tables_in([*body, line, *body], [60, 200, 280, 360])) == 1


def test_units_just_left_of_their_figures_do_not_end_a_table():
    receipts = [{40: name, 200: "10.0", 280: "20.0"} for name in ("Fees", "Hire", "Grant")]
    lines = [{200: "Plan", 280: "Cost"}, *receipts, {40: "Payments", 176: "£000", 256: "£000"}]
    assert headers_above(lines, (200, 280)) == ["Plan", "Cost"]


@pytest.mark.parametrize("minus", ["-", "−"])
def test_a_minus_before_a_currency_sign_belongs_to_the_amount(minus):
    rows = [
        ["Gate", "£", "70.00"],
        ["Paint", "£", "50.00"],
        ["Returned", f"{minus}£", "20.00"],
        ["Rates", "£", "80.00"],
    ]
    (table,) = tables_in(rows, [60, 300, 340])
    assert [cell.replace(" ", "") for cell in texts_of(table)[2]] == ["Returned", f"{minus}£20.00"]


def test_a_header_that_is_shaded_above_some_columns_stays_with_its_figures():
    canvas = Canvas()
    xs = [60, 200, 290, 380, 470]
    for left, fills in ((290, (0x80C0E0, 0xC0E0F0)), (380, (0xD09050, 0xF0D8C0))):
        canvas.area(left, 200, left + 90, 218, fills[0])
        canvas.area(left, 218, left + 90, 236, fills[1])
    canvas.fill([["", "All", "Care", "Roads"], ["", "£000", "£000", "£000"]], xs, [200, 218, 236])
    body = [["Growth", "1,700", "1,200", "500"], ["Savings", "940", "610", "330"], ["Reserves", "85", "60", "25"]]
    canvas.fill(body, xs, [246, 260, 274, 288])
    assert tables_of(parse_pages([canvas])) == [["|All £000|Care £000|Roads £000", *map("|".join, body)]]
