"""PDFs that were printed from spreadsheets: one sheet is one table, and each value is under its header."""

from itertools import accumulate

import pytest

from agendaparse.document import Tag
from tests.layout.tables.build import PLAIN, Canvas, Tagger
from tests.layout.tables.spreadsheets import SPACER, parse_pages, parse_sheet, print_sheet, tables_of, workbook

every_way = pytest.mark.parametrize("lines", ["none", "borders", "gridlines"])
tagged_or_not = pytest.mark.parametrize("tagged", [True, False])


def rows_of(sheet):
    """The rows of a sheet that have text, each with all its cells."""
    rows = [line.removeprefix("*") for line in sheet.split("\n") if line]
    return [row + "|" * (rows[0].count("|") - row.count("|")) for row in rows]


CASH_BOOK = """
*Date|Payee|Wages|Repairs|Grants|VAT|Total
02/06/2031|Oak Joinery||500.00||100.00|600.00
05/06/2031|P Reed|380.10||||380.10
11/06/2031|Dock Rowers|||150.00||150.00

03/07/2031|Fen Glazing||45.00||9.00|54.00
05/07/2031|P Reed|381.10||||381.10

*|Totals|761.20|545.00|150.00|109.00|1,565.20
"""
MONTHS = """
*|May|June|July|Total

*Office
Wages|410|411|412|1233
Audit||180||180
Postage|12|||12

*Parks
Mowing|320|321||641
Trees|||875|875
"""
SPACED = """
*Item|Code||Actual||Budget
Wages|A||4,810||4,950
Insurance|B||612||640
Election|C||||900
Grass|D||2,210||2,300
"""
LABELS_INSIDE = """
*Last year||This year|Budget
9,000.00|Precept|9,500.00|9,500.00
14.20|Interest|19.85|
|Lottery grant|450.00|
310.00|Rents|320.00|315.00
"""


@every_way
@tagged_or_not
@pytest.mark.parametrize(
    ("sheet", "widths"),
    [(CASH_BOOK, [60, 120, 60, 60, 60, 60, 60]), (MONTHS, [120, 60, 60, 60, 60]), (LABELS_INSIDE, [70, 150, 100, 100])],
    ids=["cash book", "months", "labels inside"],
)
def test_values_stay_under_their_headers_across_empty_cells_and_blank_rows(sheet, widths, lines, tagged):
    assert tables_of(parse_sheet(sheet, widths, lines, tagged=tagged)) == [rows_of(sheet)]


@every_way
@tagged_or_not
def test_spacer_columns_do_not_split_a_table(lines, tagged):
    pack = parse_sheet(SPACED, [120, 40, SPACER, 60, SPACER, 60], lines, tagged=tagged)
    assert tables_of(pack) == [
        [
            "Item|Code|Actual|Budget",
            "Wages|A|4,810|4,950",
            "Insurance|B|612|640",
            "Election|C||900",
            "Grass|D|2,210|2,300",
        ]
    ]


def test_a_header_with_its_own_borders_is_joined_across_a_spacer_column():
    sheet = "*Old|Older||Item|New\n*£|£||Name|£\n\n900|800||Precept|950\n140|130||Rents|190"
    (table,) = tables_of(parse_sheet(sheet, [60, 60, SPACER, 120, 60], "borders", tagged=False))
    assert table == ["Old £|Older £|Item Name|New £", "900|800|Precept|950", "140|130|Rents|190"]


def test_two_lists_side_by_side_stay_two_tables():
    sheet = "*Receipts|Sum||Payments|Sum\nPrecept|900||Wages|400\nRents|310||Audit|180"
    assert len(tables_of(parse_sheet(sheet, [100, 60, SPACER, 100, 60], "borders", tagged=False))) == 2


@pytest.mark.parametrize(
    "between",
    ["These were paid later.", "7.2 Grants", "Other sums that the council paid in the same month", "\n\n\n\n"],
)
def test_grids_with_text_or_much_space_between_them_are_not_joined(between):
    sheet = f"*Payee|Net|Total\nOak Joinery|500|600\n{between}\nFen Glazing|45|54\nP Reed|381|381"
    assert len(tables_of(parse_sheet(sheet, [300, 60, 60], "borders", tagged=False))) == 2


def test_a_grid_with_a_plain_header_of_its_own_is_not_joined():
    sheet = "*Payee|Net|Total\nOak Joinery|500|600\n\nPayer|Rent|Total\nDock Rowers|45|45"
    assert len(tables_of(parse_sheet(sheet, [200, 60, 60], "borders", tagged=False))) == 2


def test_items_and_subtotals_are_two_columns_although_no_row_has_both():
    sheet = "Wages|400\nAudit|180\nOffice||580\nMowing|320\nParks||320"
    assert tables_of(parse_sheet(sheet, [120, 60, 60])) == [
        ["", "Wages|400|", "Audit|180|", "Office||580", "Mowing|320|", "Parks||320"]
    ]


RECEIPTS = """\
*Date|From|Reason||Amount
02/06/2031|Borough|Precept||6,250.00
11/06/2031|Rowers|Rent||418.20
17/06/2031|Bank|Interest||75.00"""
PAYMENTS = """\
*Date|Payee|Details|VAT|Gross
03/06/2031|Oak Joinery|Gate|140.00|840.00
09/06/2031|Fen Glazing|Pane|10.00|60.00
14/06/2031|P Reed|Wages||320.50"""


@every_way
@tagged_or_not
def test_a_second_header_starts_a_second_table(lines, tagged):
    pack = parse_sheet(f"*Receipts\n{RECEIPTS}\n\n*Payments\n{PAYMENTS}", [60, 110, 110, 60, 60], lines, tagged=tagged)
    assert tables_of(pack) == [rows_of(RECEIPTS.replace("||", "|")), rows_of(PAYMENTS)]


def test_a_repeated_header_does_not_start_a_second_table():
    pack = parse_sheet(f"{PAYMENTS}\n*July\n{PAYMENTS}", [60, 110, 110, 60, 60], "gridlines", tagged=False)
    assert len(tables_of(pack)) == 1


@pytest.mark.parametrize(
    ("titles", "notes"),
    [
        ("*Quayside accounts", None),
        ("*Quayside accounts\n*June payments\n", "June payments"),
        ("*Quayside accounts||||Annex 2\n", "Annex 2"),
    ],
)
def test_titles_inside_the_gridlines_are_not_the_header(titles, notes):
    pack = parse_sheet(f"{titles}\n{PAYMENTS}", [60, 110, 110, 60, 60], "gridlines", tagged=False)
    (table,) = pack.sections[0].tables
    assert (table.title, table.notes) == ("Quayside accounts", notes)
    assert tables_of(pack) == [rows_of(PAYMENTS)]


def test_the_upper_line_of_a_header_is_not_a_title():
    sheet = "*||Amount\n*Payee|Details|paid|VAT\nOak Joinery|Gate|840.00|140.00\nFen Glazing|Pane|60.00|10.00"
    (table,) = tables_of(parse_sheet(sheet, [110, 110, 60, 60], "gridlines", tagged=False))
    assert table[0] == "Payee|Details|Amount paid|VAT"


@pytest.mark.parametrize("below", ["", "Office\n"])
def test_a_plain_header_may_be_above_a_blank_row_or_a_heading(below):
    sheet = f"Heading|Spring|Autumn\n{below or chr(10)}Wages|410|411\nAudit|180|190\nPostage|12|14"
    assert tables_of(parse_sheet(sheet, [120, 60, 60], "gridlines", tagged=False)) == [rows_of(sheet)]


@pytest.mark.parametrize("date", ["03/06/2031", "03-Jun-31"])
def test_a_date_does_not_run_into_the_words_beside_it(date):
    sheet = f"*Date|Payee|Total\n{date}|Oak Joinery|840.00\n{date}|Fen Glazing|60.00\n{date}|P Reed|320.50"
    assert tables_of(parse_sheet(sheet, [60, 120, 60], tagged=False)) == [rows_of(sheet)]


SCORECARD = """
*Ref|Measure|Target|RAG|Comment
H1|Homes built|120|<green>|Ahead of plan
H2|Homes relet||<red>|

T1|Roads mended|45|<amber>|
|Paths cleared|30|<green>|Done in May
"""


@every_way
def test_a_status_that_is_only_a_colour_stays_in_its_row_and_column(lines):
    (table,) = parse_sheet(SCORECARD, [40, 150, 50, 50, 150], lines).rag_tables
    assert [(row.title, row.status) for row in table.rows] == [
        ("Homes built", "green"),
        ("Homes relet", "red"),
        ("Roads mended", "amber"),
        ("Paths cleared", "green"),
    ]


def test_an_untagged_table_of_words_continues_below_a_blank_row():
    sheet = "*Measure|Owner|RAG\nHomes built|Housing|<green>\nHomes relet|Housing|<red>\n\nRoads mended|Works|<amber>"
    (table,) = parse_sheet(sheet, [150, 80, 50], "borders", tagged=False).rag_tables
    assert [row.status for row in table.rows] == ["green", "red", "amber"]


RISKS = "*Ref|Risk|Owner|Chance|Cost\nR1|Pier floods|Harbour|2|1,200\nR2|Ferry fails|Harbour|1|300"


@pytest.mark.parametrize(
    ("key", "first"),
    [
        ("\n|Likely|2\n|Remote|1", "Likely|2"),
        ("*|Chances\n\n|Likely|2\n|Remote|1", "Chances|"),
        ("\nKey:|2 is likely|1 is remote\n|0 is closed|", "Key:|2 is likely|1 is remote"),
    ],
)
def test_a_key_below_a_table_stays_a_key(key, first):
    register, key = tables_of(parse_sheet(f"{RISKS}\n{key}", [40, 120, 80, 50, 50]))
    assert register == rows_of(RISKS)
    assert first in key


def test_sparse_rows_with_amounts_are_not_a_key():
    sheet = f"{RISKS}\n\n|Storms|||450\n|Strikes|||90"
    assert tables_of(parse_sheet(sheet, [40, 120, 80, 50, 50])) == [rows_of(sheet)]


WIDTHS = [120, 60, 60]
HEADER = "*Scheme|2031/32|2032/33\n*|£000|£000"


def test_blocks_that_are_tagged_outside_their_sheet_keep_its_header_and_scale():
    pages = Canvas(1), Canvas(2)
    header, first = print_sheet(pages[0], f"{HEADER}\n\nPier deck|410|95", WIDTHS)
    repeated, second = print_sheet(pages[1], f"{HEADER}\n\nSea wall||880\nSlipway|130|", WIDTHS)
    for row, again in zip(header.children, repeated.children, strict=True):  # one tag has the header of every page
        for cell, other in zip(row.children, again.children, strict=True):
            cell.children += other.children
    pack = parse_pages(pages, [workbook([header, first]), second])
    assert tables_of(pack) == [
        ["Scheme|2031/32 £000|2032/33 £000", "Pier deck|410|95", "Sea wall||880", "Slipway|130|"]
    ]
    assert pack.to_frame("table_cells").pounds.dropna().tolist() == [410_000, 95_000, 880_000, 130_000]


def test_a_sheet_that_is_two_pages_wide_is_one_table():
    pages = Canvas(1), Canvas(2)
    (left,) = print_sheet(pages[0], "*Scheme|Spring|Summer\nPier deck|410|95\nSea wall||880\nSlipway|130", WIDTHS)
    (right,) = print_sheet(pages[1], "*Autumn|Winter\n20|35\n|340\n65", [60, 60])
    for row, rest in zip(left.children, right.children, strict=True):
        row.children += rest.children
    assert tables_of(parse_pages(pages, [workbook([left])])) == [
        ["Scheme|Spring|Summer|Autumn|Winter", "Pier deck|410|95|20|35", "Sea wall||880||340", "Slipway|130||65|"]
    ]


@pytest.mark.parametrize("above", [HEADER, f"{HEADER}\nSea wall|20|880"])
def test_outside_a_workbook_a_table_without_a_header_joins_the_one_above(above):
    canvas = Canvas()
    blocks = print_sheet(canvas, f"{above}\n\nPier deck|410|95\nSlipway|130|55", WIDTHS)
    assert len(tables_of(parse_pages([canvas], blocks))) == 1


def test_the_tables_of_a_word_processor_are_not_joined_if_each_has_a_header():
    canvas = Canvas()
    blocks = print_sheet(canvas, f"{HEADER}\nSea wall|20|880\n\n{HEADER}\nPier deck|410|95\nSlipway|130|55", WIDTHS)
    assert len(tables_of(parse_pages([canvas], [workbook([blocks[0], Tag("P"), blocks[1]])]))) == 2


@pytest.mark.parametrize(
    ("between", "blank_rows", "lower", "count"),
    [
        ("Harbour works", 1, "Pier deck|410|95", 1),
        ("Harbour works", 1, "Pier deck||95", 1),
        ("Table 2 Harbour works", 1, "Pier deck|410|95", 2),
        ("These are spent.", 1, "Pier deck|410|95", 2),
        ("4. Harbour works", 1, "Pier deck|410|95", 2),
        ("Harbour works", 7, "Pier deck|410|95", 2),
        ("Harbour works", 1, "Pier deck|Late|Soon", 2),
    ],
)
def test_a_heading_that_is_tagged_as_a_paragraph_does_not_end_a_sheet(between, blank_rows, lower, count):
    canvas = Canvas()
    sheet = f"{HEADER}\nSea wall|20|880\n\n{between}\n" + "\n" * blank_rows + f"{lower}\n{lower}"
    above, heading, *_, below = print_sheet(canvas, sheet, WIDTHS)
    tables = tables_of(parse_pages([canvas], [above, Tag("P", heading.leaves()), below]))
    assert len(tables) == count
    if count == 1:
        assert tables[0][1:] == ["Sea wall|20|880", f"{between}||", lower, lower]


def test_spare_empty_tags_do_not_make_a_column():
    canvas = Canvas()
    (block,) = print_sheet(canvas, "*Scheme|Cost\nPier deck|410\nSea wall\nSlipway|130", WIDTHS)
    block.children[2].children[:0] = [Tag("TD"), Tag("TD")]
    assert tables_of(parse_pages([canvas], [block])) == [["Scheme|Cost", "Pier deck|410", "Sea wall|", "Slipway|130"]]


def test_a_title_inside_the_gridlines_is_the_title_of_the_paper():
    sheet = f"*Appendix C: Quayside payments\n{PAYMENTS}"
    (section,) = parse_sheet(sheet, [60, 110, 110, 60, 60], "gridlines", tagged=False).sections
    assert section.title == "Appendix C: Quayside payments"


def test_a_shaded_margin_for_notes_is_not_a_status():
    sheet = "*Item|Budget|\nWages|4,950|<amber>\nInsurance|640|<amber>\nElection|900|<amber>\nGrass|2,300|<amber>"
    canvas = Canvas()
    print_sheet(canvas, sheet, [120, 60, 60], "gridlines")
    canvas.write(212, 189, "Up in May")
    assert not parse_pages([canvas]).rag_tables


def test_empty_cells_without_rules_between_them_do_not_share_one_fill():
    canvas = Canvas()
    sheet = "*Measure|May|June|July\nHomes built|<green>|<red>|<green>\nRoads mended|<amber>|<red>|<red>"
    blocks = print_sheet(canvas, sheet, [120, 60, 60, 60])
    canvas.grid([30, 150, 330], [150, 164, 178, 192])
    (table,) = parse_pages([canvas], [workbook(blocks)]).sections[0].tables
    assert table.colours == ((None, "green", "red", "green"), (None, "amber", "red", "red"))


def test_a_page_with_its_own_title_and_header_does_not_continue_a_table_without_one():
    pages = Canvas(1), Canvas(2)
    widths = [60, 110, 110, 60, 60]
    print_sheet(pages[0], PAYMENTS.partition("\n")[2], widths, "gridlines")
    print_sheet(pages[1], f"*July\n{PAYMENTS.replace('/06/', '/07/')}", widths, "gridlines")
    assert tables_of(parse_pages(pages))[-1][0] == "Date|Payee|Details|VAT|Gross"


@pytest.mark.parametrize(("x", "expected"), [(107, "03/06/2031|Oak Joinery|840.00"), (170, "03/06/2031 Oak Joinery")])
def test_a_date_that_is_read_with_the_next_words_is_split_only_at_a_header(x, expected):
    canvas = Canvas()
    for left, name in [(50, "Date"), (x, "Payee"), (305, "Total")]:
        canvas.write(left, 150, name)
    for y in (164, 178, 192):
        canvas.write(52, y, "03/06/2031 Oak Joinery")
        canvas.write(300, y, "840.00")
    (table,) = tables_of(parse_pages([canvas]))
    assert table[1].startswith(expected)


def ruled_table(sheet, widths, merged=()):
    """The table of a sheet in gridlines, without the rules in `merged`, each given by its row and its column."""
    canvas = Canvas()
    print_sheet(canvas, sheet, widths)
    xs = list(accumulate(widths, initial=30.0))
    for row in range(sheet.count("\n") + 1):
        canvas.grid([x for n, x in enumerate(xs) if (row, n) not in merged], [150 + 14 * row, 164 + 14 * row])
    (table,) = parse_pages([canvas]).sections[0].tables
    return table


FIGURES = "*Name|Budget|Actual\nHall hire|1,200|1,350\nAllotments|400|380"


@pytest.mark.parametrize(
    ("above", "merged", "title", "first"),
    [
        ("*|So far", [(0, 2)], None, "Name"),
        ("*Park income\n*|So far", [(0, 1), (0, 2), (1, 2)], "Park income", "Name"),
        ("*Park income\n*Service|So far", [(0, 1), (0, 2), (1, 2)], "Park income", "Service Name"),
    ],
)
def test_the_header_of_a_group_of_figures_is_not_a_title(above, merged, title, first):
    table = ruled_table(f"{above}\n{FIGURES}", [120, 60, 60], merged)
    assert (table.title, table.columns) == (title, (first, "So far Budget", "So far Actual"))


@pytest.mark.parametrize(
    ("above", "merged"),
    [("Owner|The clerk", [(0, 1), (0, 2), (1, 2)]), ("*Summer|Annex B", [(0, 1), (0, 2)])],
)
def test_a_field_or_a_note_above_figures_is_not_their_header(above, merged):
    table = ruled_table(f"*Park income\n{above}\n{FIGURES}", [120, 60, 60], merged)
    assert table.columns == ("Name", "Budget", "Actual")


def test_a_title_may_start_in_a_second_column_of_words():
    table = ruled_table(f"*|June list\n{PAYMENTS}", [60, 110, 110, 60, 60])
    assert (table.title, table.columns[1]) == ("June list", "Payee")


def test_a_bold_record_with_a_status_does_not_start_a_second_table():
    sheet = "*Ref|Measure|Target|Status\nK1|Bins|95|Green\n*Housing\n*K2|Homes let|Monthly|Amber\nK3|Rent|97|Red"
    assert tables_of(parse_sheet(sheet, [60, 110, 60, 60], "gridlines", tagged=False)) == [rows_of(sheet)]


@pytest.mark.parametrize(
    ("text", "size", "is_title"),
    [
        ("QUAY TRUST SPENDING PLAN", 10, True),
        ("Quay trust plan for May", 12, True),
        ("Sums for the first month", 10, False),
        ("GENERAL REVENUE SPENDING", 10, False),
    ],
)
def test_a_centred_title_directly_above_a_header_is_not_part_of_it(text, size, is_title):
    canvas = Canvas()
    canvas.write(223 - len(text) * size / 4, 147, text, PLAIN._replace(size=size))
    print_sheet(
        canvas, "Item|Budget|Actual\nWages|410.00|411.00\nAudit|180.00|190.00\nPost|120.00|140.00", [124, 100, 34]
    )
    (table,) = parse_pages([canvas]).sections[0].tables
    assert (table.columns == ("Item", "Budget", "Actual")) == is_title


@pytest.mark.parametrize("text", ["✓", "Green"])
def test_a_status_without_a_header_may_be_green_in_every_row(text):
    canvas = Canvas()
    sheet = "*Project|Lead|\nHall roof|Clerk|<green>\nPlay area|Warden|<green>\nWebsite|Clerk|<green>"
    print_sheet(canvas, sheet, [120, 60, 60], "gridlines")
    for y in (175, 189, 203):
        canvas.write(212, y, text)
    (table,) = parse_pages([canvas]).rag_tables
    assert [row.status for row in table.rows] == ["green"] * 3


RED, GREEN, PEACH, GREY = 0xFF0000, 0x00B050, 0xFCE4D6, 0xD9D9D9


def rated_rows(sheet, colours, fills, first="Ref"):
    """The RAG rows of a sheet, given the colours of some texts and the fills of some cells by row and column."""
    canvas = Canvas()
    for (row, column), fill in fills.items():
        canvas.area(30 + 100 * column, 150 + 14 * row, 130 + 100 * column, 164 + 14 * row, fill)
    blocks = print_sheet(canvas, f"*{first}|Measure|Target|Actual\n{sheet}", [100] * 4, "gridlines")
    for run in canvas.page.runs:
        run.style = run.style._replace(colour=colours.get(run.text, 0))
    (table,) = parse_pages([canvas], [workbook(blocks)]).rag_tables
    return table.rows


RESULTS = "K1|Bins emptied|90|81\nK2|Calls answered|70|75\nK3|Homes let|60|52\nK4|Rent collected|95|97"
RESULT_COLOURS = {"81": RED, "75": GREEN, "52": RED, "97": GREEN}


@pytest.mark.parametrize(
    ("fills", "status"),
    [
        ({(1, 3): PEACH}, "red"),
        ({(1, 3): 0xFFC000}, "amber"),
        ({(1, 3): PEACH, (2, 3): 0xC6EFCE, (3, 3): 0xFFC7CE}, "amber"),
    ],
)
def test_a_tint_is_only_shading_where_the_colour_of_the_text_is_the_rating(fills, status):
    assert rated_rows(RESULTS, RESULT_COLOURS, fills)[0].status == status


@pytest.mark.parametrize(
    ("row", "shaded", "is_subheader"),
    [
        ("|Housing|Town|Rural", [(3, 1)], True),
        ("|Housing||", [(3, 1)], True),
        ("K9|Housing|Town|Rural", [(3, 1)], False),
        ("|Housing|Town|Rural", [], False),
        ("|Housing|Town|Rural", [(3, 1), (4, 1)], False),
        ("|Housing|Town|Rural", [(3, 0), (3, 1), (3, 2), (3, 3)], False),
        ("|Housing|40|Later", [(3, 1)], False),
    ],
)
def test_a_shaded_subheader_is_not_a_measure(row, shaded, is_subheader):
    rows = rated_rows(RESULTS.replace("K3", f"{row}\nK3"), RESULT_COLOURS, dict.fromkeys(shaded, GREY))
    assert ("Housing" not in [row.title for row in rows]) == is_subheader


def test_codes_in_the_first_column_are_not_commentary():
    rows = rated_rows(RESULTS.replace("K", "HSG-"), RESULT_COLOURS, {}, first="Performance")
    assert [row.commentary for row in rows] == [None] * 4


def test_a_shaded_measure_is_no_subheader_among_others_without_references():
    sheet = RESULTS.replace("K3", "|Housing|Town|Rural\n")
    assert "Housing" in [row.title for row in rated_rows(sheet, RESULT_COLOURS, {(3, 1): GREY})]


def test_the_upper_line_of_a_header_may_be_above_words():
    assert ruled_table(f"*||Further\n{PAYMENTS}", [60, 110, 110, 60, 60]).columns[2] == "Further Details"


def test_the_first_field_of_a_form_is_not_its_title():
    assert ruled_table(f"Owner|The clerk\n{FIGURES}", [120, 60, 60], [(0, 2)]).title is None


@pytest.mark.parametrize(
    "rows",
    [
        "Wages|410|411\nRates|90|95\nPost|12|14\nFuel|30|31\n*Grants|Lottery|Borough\nAudit|180|190",
        "Wages|410|411\n*Parks\n*Grants|Lottery|Borough\nAudit|Later|Later\nFuel|30|31\nPost|12|14",
        "Wages|Later|Later\n*Parks\n*Grants|Lottery|Borough\nAudit|180|190",
    ],
    ids=["no heading above", "no amounts below", "no amounts above"],
)
def test_a_bold_row_of_words_is_not_always_a_second_header(rows):
    pack = parse_sheet(f"*Item|Budget|Actual\n{rows}", [120, 60, 60], "gridlines", tagged=False)
    assert len(tables_of(pack)) == 1


@pytest.mark.parametrize(
    "sheet",
    [
        "*Name|Role|Ward\nAnn Roe|Chair|North\n\n*Task|Owner|Due\nMend gate|Clerk|May",
        "Name|Role|Ward\nAnn Roe|Chair|North\n\nTask|Owner|Due\nMend gate|Clerk|May",
        "Wages|410|411\nAudit|180|190\n\nRents|310|320\nFees|12|14",
        "*Item|Cost\nAudit|180\n\nRents|310\nFees|12",
    ],
    ids=["bold headers", "plain headers", "no header", "two columns"],
)
def test_grids_are_not_joined_without_one_header_over_several_columns(sheet):
    widths = [120, 60, 60][: sheet.partition("\n")[0].count("|") + 1]
    assert len(tables_of(parse_sheet(sheet, widths, "borders", tagged=False))) == 2


def test_a_total_above_the_header_of_each_page_is_no_row_of_the_page_before():
    header = "Item|Team|Budget|Actual"
    bodies = ["Wages|Parks|410|411\nAudit|Office|180|190", "Rents|Quay|310|320\nFees|Pier|12|14"]
    canvases = [Canvas(number, 842, 595) for number in (1, 2)]
    blocks = []
    for canvas, body in zip(canvases, bodies, strict=True):
        blocks += print_sheet(canvas, f"|All|912|935\n\n*{header}\n{body}", [120, 60, 60, 60])
    assert [header, *bodies[0].split("\n")] in tables_of(parse_pages(canvases, [workbook(blocks)]))


def test_pages_that_geometry_reads_keep_the_copies_of_a_tagged_header():
    """Excel tags its header once for all pages. Here empty cells cut the rows into tables side by side."""
    pages = [Canvas(1), Canvas(2)]
    tagger = Tagger(*pages)
    years = [
        Tag("TD", [tagger.write(year, x, 150, page) for page in (1, 2)])
        for x, year in ((300, "2031/32"), (400, "2032/33"))
    ]
    blocks = [Tag("Table", [Tag("TR", years)])]
    for number, name in enumerate(["Ash", "Elm", "Fir", "Oak", "Yew", "Box"]):
        page, y = 1 + number // 3, 165 + 15 * (number % 3)
        sums = [tagger.cell(f"{number + 1},{x}", x + 10, y, page) for x in (300, 400)]
        blocks += [Tag("Table", [Tag("TR", cells)]) for cells in ([tagger.cell(name, 50, y, page)], sums)]
    pages[0].write(50, 400, "These schemes were approved in May, and the others await a report.")
    tables = tables_of(parse_pages(pages, [workbook(blocks)]))
    assert {table[0] for table in tables} == {"|2031/32|2032/33"}
    assert tables[-1][-1] == "Box|6,300|6,400"
