"""The header, rows and notes of tables of figures, with and without rules."""

import pytest

from agendaparse.document import Tag
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.layout.charts import plot_areas
from agendaparse.layout.stages import lay_out
from agendaparse.layout.tables.grid import GridCache
from agendaparse.layout.tables.unread_grids import unread_grids
from tests.layout.build import document
from tests.layout.tables.build import BOLD, XS, YS, Canvas, Tagger
from tests.layout.tables.spreadsheets import parse_pages, parse_sheet, print_sheet, tables_of

WIDTHS = [170, 90, 90, 90]
BODY = "Harbour|5.2|5.6\nFerries|1.3|1.2\nParks|0.9|1.0"
ROWS = BODY.split("\n")


def drawn(sheet, lines="gridlines"):
    return parse_sheet(sheet, WIDTHS[: max(line.count("|") for line in sheet.split("\n")) + 1], lines, tagged=False)


@pytest.mark.parametrize(
    ("top", "header"),
    [
        ("*Service|Budget|Forecast\n|£m over plan|£m over plan", "Service|Budget £m over plan|Forecast £m over plan"),
        ("*Service|Budget|Forecast\n*||£m net of grants", "Service|Budget|Forecast £m net of grants"),
        ("*Service|Budget|Forecast\n|£ p|£ p", "Service|Budget £ p|Forecast £ p"),
        ("*|31.3.31|31.3.32\n*|Actual|Plan\n*|£m|£m", "|31.3.31 Actual £m|31.3.32 Plan £m"),
        ("*|Budget|", "|Budget|"),
        ("*Service||", "Service||"),
    ],
)
def test_a_row_of_units_or_of_one_text_is_in_the_header(top, header):
    assert tables_of(drawn(f"{top}\n{BODY}")) == [[header, *ROWS]]


@pytest.mark.parametrize("row", ["|n/a|n/a", "Piers|Not set|Not set", "*Piers||"])
def test_a_first_row_without_figures_is_not_in_the_header(row):
    (table,) = tables_of(drawn(f"*Service|Budget|Forecast\n{row}\n{BODY}\nRoads|1.0|1.0"))
    assert table[:2] == ["Service|Budget|Forecast", row.removeprefix("*")]


def test_the_heading_of_one_of_several_groups_is_no_header():
    assert tables_of(drawn(f"*Spending||\n{BODY}\n*Grants||\n{BODY}"))[0][:2] == ["", "Spending||"]


@pytest.mark.parametrize(
    ("last", "is_note"),
    [
        ("*Net of the ferry grant", True),
        ("(† net of the grant)", True),
        ("Source: harbour accounts", True),
        ("+ Growth", False),
        ("Notes and coins in hand", False),
    ],
)
def test_a_footnote_is_no_row(last, is_note):
    (table,) = drawn(f"*Service|Budget|Forecast\n{BODY}\n {last}").sections[0].tables
    assert (table.notes, len(table.rows)) == ((last, 3) if is_note else (None, 4))


def test_a_table_that_is_folded_in_two_has_both_headers():
    parts = [["Band|A|B|C", "Ratio|6/9|7/9|8/9", "Tax|60.00|70.00|80.00"], ["Band|E|F|G", "Ratio|11/9|13/9|15/9"]]
    parts[1].append("Tax|110.00|130.00|150.00")
    assert tables_of(drawn("\n".join("*" + "\n".join(part) for part in parts))) == parts


@pytest.mark.parametrize(
    ("sheet", "is_table"),
    [
        ("*Service|Budget for the year\nHarbour|£5,200\nFerries|£1,300", True),
        ("Harbour|5,200|5,600\nFerries|1,300|1,200", True),
        ("*Service|Budget|Forecast\nHarbour|5.2|5.6", True),
        ("*Service|Posts|Filled|Vacant\nHarbour|52|50|2\nFerries|13|12|1", True),
        ("*Band A|Band B|Band C\n£60.00|£70.00|£80.00", True),
        ("*Calls|Visits|Repairs\n60.5%|70.5%|80.5%\nUp|Down|Up", False),
        ("Harbour|£5,200\nFerries|£1,300", False),
        ("*Service|Budget for the year\nHarbour|£5,200", False),
        ("*Side|Votes|Pairs\nFor|5|1\nAgainst|2|1", False),
    ],
)
def test_one_or_two_rows_without_rules(sheet, is_table):
    rows = sheet.removeprefix("*").split("\n")
    expected = rows if sheet.startswith("*") else ["", *rows]
    assert tables_of(drawn(sheet, "none")) == ([expected] if is_table else [])


def stacked(*columns):
    """The rows that are read from a tagged row. Each line of a column is a paragraph, unless it starts with a space."""
    tagger = Tagger(Canvas())
    table = Tag("Table", [Tag("THead", tagger.table([["Service", "Budget", "Forecast"]]).children)])
    cells = [Tag("TD") for _ in columns]
    for cell, column, x in zip(cells, columns, XS, strict=False):
        for number, text in enumerate(column.split("|")):
            if text and not text.startswith(" "):
                cell.children.append(Tag("P"))
            if text:
                cell.children[-1].children.append(tagger.write(text.strip(), x + 5, 140 + 12 * number))
    table.children.append(Tag("TR", cells))
    return ["|".join(row) for row in read_printed(tagger.reader().table(table)).rows]


@pytest.mark.parametrize(
    ("columns", "rows"),
    [
        (["Piers|Ferries|Parks", "5.2||0.9", "5.6|1.2|1.0"], ["Piers|5.2|5.6", "Ferries||1.2", "Parks|0.9|1.0"]),
        (["Piers|Ferries", "5%|6%", "n/a|7%"], ["Piers|5%|n/a", "Ferries|6%|7%"]),
        (["Grants|Piers|Ferries", "|5.2|1.3", "||1.2"], ["Grants||", "Piers|5.2|", "Ferries|1.3|1.2"]),
        (["North| Pier|Ferries", "|5.2|1.3", "||1.2"], ["North Pier|5.2|", "Ferries|1.3|1.2"]),
        (["Calls taken in| a minute", "85%|90%", "80%"], ["Calls taken in a minute|85% 90%|80%"]),
        (["Piers|Ferries", "5.2|(4%)", "5.6"], ["Piers Ferries|5.2 (4%)|5.6"]),
    ],
)
def test_rows_in_one_tagged_row_are_parted_by_their_height(columns, rows):
    assert stacked(*columns) == rows


def test_a_band_without_rules_has_the_columns_of_its_table():
    canvas = Canvas().grid(XS, [130, 160, 190]).grid([XS[0], XS[-1]], [100, 130, 190, 220])
    rows = [
        ["Site", "Day", "Week"],
        ["Inner", "12.50", "60.00"],
        ["Outer", "10.50", "48.00"],
        ["Total", "23.00", "108"],
    ]
    canvas.fill(rows, XS, [*YS, 220])
    assert tables_of(parse_pages([canvas])) == [["|".join(row) for row in rows]]


def test_tagged_headers_end_at_the_first_row_of_amounts():
    tagger = Tagger(canvas := Canvas().grid(XS[:3], [*YS, 220]))
    rows = [["Source", "Amount"], ["Grants", "31.625"], ["Levy", "3.747"], ["Loans", "9.100"]]
    tag = tagger.table(rows, XS, [*YS, 220])
    for cell in (cell for row in tag.children for cell in row.children):
        cell.role = "TH"
    assert tables_of(parse_pages([canvas], [tag])) == [["|".join(row) for row in rows]]


@pytest.mark.parametrize(("rule_offset", "count"), [(-3, 0), (10, 1)])
def test_falling_figures_are_a_scale_if_they_are_level_with_the_lines(rule_offset, count):
    canvas = Canvas()
    for top in (100, 400):
        canvas.frame(80, top - 20, 520, top + 160)
        for n, key in enumerate(["Moorings", "Ferries", "Tolls", "Fuel", "Rents"]):
            canvas.write(92, top + 30 * n, f"{80 - 20 * n}%")
            canvas.horizontal_rule(top + 30 * n + rule_offset, 122, 400)
            canvas.write(425, top + 30 * n, key, BOLD)
    assert min(len(tables_of(parse_pages([canvas]))), 1) == count


FEES = [["Berth", "Day", "Week"], ["Inner", "12.50", "60.00"], ["Outer", "10.50", "48.00"]]


def test_a_grid_of_figures_that_is_in_no_table_is_reported():
    tagger = Tagger(canvas := Canvas().grid([x + 100 for x in XS]))
    inner = tagger.table(FEES, [x + 100 for x in XS])
    record = Tag("TR", [tagger.cell("31/12", 20, 115), Tag("TD", [inner]), tagger.cell("Clerk", 560, 115)])
    (found,) = [d for d in parse_pages([canvas], [Tag("Table", [record])]).diagnostics if d.code == "table-not-read"]
    assert found.where[0].page == 1


def test_a_grid_that_is_read_or_has_no_figures_is_not_reported():
    assert "table-not-read" not in [d.code for d in parse_pages([Canvas().grid().fill(FEES)]).diagnostics]
    page = Canvas().grid().fill().page
    assert not list(unread_grids(page, GridCache().on(page)[0], []))


def test_columns_without_a_rule_between_them_are_parted_where_their_headers_are():
    canvas = Canvas().grid([50, 150, 450])
    canvas.fill([["Berth"], ["Inner"], ["Outer"]])
    for y, day, week in [
        (113, "Day", "Fee for a week in the summer season"),
        (143, "12.50", "60.00"),
        (173, "10.50", "48.00"),
    ]:
        canvas.write(230 - 5 * len(day), y, day)
        canvas.write(440 - 5 * len(week), y, week)
    assert tables_of(parse_pages([canvas]))[0][:2] == [
        "Berth|Day|Fee for a week in the summer season",
        "Inner|12.50|60.00",
    ]


HEADER = "*Service|Budget|Forecast|Variance"
GROUP = "Harbour|5,200|5,600|400\nFerries|1,300|1,200|-100"


@pytest.mark.parametrize("lines", ["none", "borders"])
@pytest.mark.parametrize(
    ("sheet", "count"),
    [
        (f"{HEADER}\n{GROUP}\n\n*Income|£|£|£\n{GROUP}", 1),
        (f"{HEADER}\n{GROUP}\n\n*Reserves|-|-|-\n{GROUP}", 1),
        (f"{HEADER}\n{GROUP}\n\n*Capital|Note 2\n{GROUP}", 1),
        (f"{HEADER}\n{GROUP}\n\n*Capital\n\n{GROUP}\n\n*Total|9,000|9,100|100", 1),
        (f"{HEADER}\n\n*|£000|£000|£000\n\n{GROUP}\n\n{GROUP}", 1),
        (f"{HEADER}\n{GROUP}\n\n*Capital|£m|£m|£m\n{GROUP}", 2),
        (f"{HEADER}\n{GROUP}\n\n*Capital|2031|2032|2033\n{GROUP}", 2),
        (f"{GROUP}\n\n{GROUP}", 2),
    ],
)
def test_a_block_of_a_sheet_stays_under_the_header_unless_it_has_its_own(sheet, count, lines):
    canvas = Canvas()
    blocks = print_sheet(canvas, sheet, [150, 60, 60, 60], lines)
    assert len(tables_of(parse_pages([canvas], [Tag("Document", [Tag("P"), *blocks])]))) == count


@pytest.mark.parametrize("names", ["31.03.31|31.03.32|31.03.33", "2%|3%|4%", "1|2|3"])
def test_a_header_of_numbers_starts_another_table(names):
    canvas = Canvas()
    blocks = print_sheet(canvas, f"{HEADER}\n{GROUP}\n\n*Reserves|{names}\n{GROUP}", [150, 60, 60, 60], "borders")
    first, _ = tables_of(parse_pages([canvas], [Tag("Document", [Tag("P"), *blocks])]))
    assert first[1:] == GROUP.split("\n")


@pytest.mark.parametrize("heading", ["Source: Loans", "+ Growth agreed in the year", "# Schemes that grants fund"])
def test_the_heading_of_a_group_is_no_footnote(heading):
    assert tables_of(drawn(f"*Service|Budget|Forecast\n{BODY}\n{heading}\n{BODY}"))[0][4] == f"{heading}||"


def test_a_footnote_may_be_above_the_total_if_a_row_has_its_mark():
    sheet = f"*Service|Budget|Forecast\n{BODY}\nPiers+|1.0|1.0\n+Net of the ferry grant\nTotal|8.4|8.8"
    (table,) = drawn(sheet).sections[0].tables
    assert (table.notes, len(table.rows)) == ("+Net of the ferry grant", 5)


def test_days_of_september_in_a_header_are_not_ninths():
    assert tables_of(drawn(f"*Week|6/9|13/9\n{BODY}")) == [["Week|6/9|13/9", *ROWS]]


@pytest.mark.parametrize(("zero", "count"), [(147.5, 0), (153, 1)])
def test_rising_figures_are_a_scale_if_bars_start_at_their_zero(zero, count):
    canvas = Canvas().grid(range(150, 451, 60), [100, 220])
    for n in range(5):
        text = str(100 * n)
        canvas.write(zero + 60 * n - 2.5 * (len(text) - 1), 235, text)
    for n, (label, value) in enumerate([("Tolls", 120), ("Fuel", 340), ("Rents", 220), ("Fees", 410)]):
        canvas.area(150, 105 + 30 * n, 150 + 0.6 * value, 125 + 30 * n, 0x808080)
        canvas.write(110, 118 + 30 * n, label)
        canvas.write(150 + 0.3 * value, 118 + 30 * n, str(value))
    pack = parse_pages([canvas])
    assert len(tables_of(pack)) == count
    assert "table-not-read" not in [d.code for d in pack.diagnostics]


@pytest.mark.parametrize("is_ruled", [False, True])
def test_figures_at_the_ends_of_bars_are_no_table_unless_their_rows_are_ruled(is_ruled):
    canvas = Canvas().grid([100, 148, 300], range(100, 221, 30)) if is_ruled else Canvas()
    for n, (label, value) in enumerate([("Tolls", 24), ("Fuel", 18), ("Rents", 22), ("Fees", 15)]):
        canvas.area(150, 105 + 30 * n, 150 + 2 * value, 125 + 30 * n, 0x808080)
        canvas.write(110, 118 + 30 * n, label)
        canvas.write(154 + 2 * value, 118 + 30 * n, f"{value}%")
    if is_ruled:
        assert plot_areas(canvas.page) == []
    else:
        assert tables_of(parse_pages([canvas])) == []


def test_a_label_that_fills_its_cell_is_not_parted_between_two_figures():
    tagger = Tagger(canvas := Canvas().grid(XS, YS))
    tag = tagger.table([["Scheme", "Budget", "Spent"], ["North Quay Harbour", "5.2", "5.6"], ["Parks", "0.9", "1.0"]])
    for cell, text, x in zip(tag.children[1].children, ["Lights", "1.3"], XS, strict=False):
        cell.children[0].children.append(tagger.write(text, x + 5, 157))
    assert tables_of(parse_pages([canvas], [tag]))[0][1].startswith("North Quay Harbour Lights|")


def test_a_repeated_header_with_one_name_cut_short_starts_no_table():
    rows = "Harbour|52.00|56.00|4.00\nFerries|13.00|14.00|1.00"
    assert (
        len(tables_of(drawn(f"*Service|Budget|Forecast|Net change\n{rows}\n*Service|Budget|Forecast|Net\n{rows}"))) == 1
    )


def test_a_chart_in_a_cell_stays_in_its_table():
    canvas = Canvas().grid([50, 150, 520], [100, 130, 400])
    canvas.fill([["Month", "September"], ["Summary", "Visits rose again."]], [50, 150, 520], [100, 130, 400])
    for n in range(5):
        canvas.write(170, 200 + 30 * n, f"{80 - 20 * n}%")
        canvas.horizontal_rule(197 + 30 * n, 200, 480)
    (table,) = lay_out(document(canvas.page)).pages[0].items
    assert table.rows[1][1].text.startswith("Visits rose again. 80%")
