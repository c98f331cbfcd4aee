"""Which rows stand under which header: across pages, inside one grid, and where a header is printed again."""

import pytest

from agendaparse.document import Tag
from tests.layout.tables.build import Canvas
from tests.layout.tables.spreadsheets import parse_pages, parse_sheet, print_sheet, tables_of

WIDTHS = [170, 90, 90, 90]
HEADER = "Moorings|Old £000|New £000"
FIRST = f"*{HEADER}\nSkiff|1,250|1,310\nSloop|480|505"
ROWS = "Stall|41.20|44.00\nPitch|11.10|9.50"


def on_two_pages(first, second, widths=WIDTHS[:3], second_widths=None):
    pages = [Canvas(1), Canvas(2)]
    print_sheet(pages[0], first, widths, "gridlines")
    print_sheet(pages[1], second, second_widths or widths, "gridlines")
    return tables_of(parse_pages(pages))


def in_one_grid(sheet, widths=WIDTHS[:3]):
    return tables_of(parse_sheet(sheet, widths, "gridlines", tagged=False))


@pytest.mark.parametrize("read", [on_two_pages, lambda *parts: in_one_grid("\n".join(parts))], ids=["pages", "grid"])
@pytest.mark.parametrize(
    ("top", "header"),
    [
        ("*Markets|Old £000|New £000", "Markets|Old £000|New £000"),
        ("Markets|Old £000|New £000", "Markets|Old £000|New £000"),
        ("*Reserve|Opening £m|Closing £m", "Reserve|Opening £m|Closing £m"),
        ("Reserve|Opening £m|Closing £m", "Reserve|Opening £m|Closing £m"),
        ("*Reserve|Opening|Closing\n*|£m|£m", "Reserve|Opening £m|Closing £m"),
        ("*Fund|2030/31|2031/32", "Fund|2030/31|2031/32"),
        ("*Moorings (continued)|Old £000|New £000", None),
        ("*Moorings|Old £'000|New (£000)", None),
        ("Bond|Up to £2m|Up to £3m", None),
        ("Tolls|On request|On request", None),
        ("*Tolls|By law|By law", None),
        ("Tolls|Not set|Varies", None),
        ("*Income|£000|£000", None),
    ],
)
def test_another_header_starts_another_table(read, top, header):
    assert [table[0] for table in read(FIRST, f"{top}\n{ROWS}")] == [HEADER, *filter(None, [header])]


@pytest.mark.parametrize(("lines", "tagged"), [("none", True), ("borders", False)], ids=["tags", "grids"])
@pytest.mark.parametrize(
    ("top", "count"),
    [("", 1), ("*Income|£000|£000\n", 1), ("*Market|Resident|Visitor\n", 2), ("Reserve|Opening £m|Closing £m\n", 2)],
)
def test_rows_after_a_blank_row_continue_a_sheet_unless_they_have_a_header(lines, tagged, top, count):
    assert len(tables_of(parse_sheet(f"{FIRST}\n\n{top}{ROWS}", WIDTHS[:3], lines, tagged=tagged))) == count


@pytest.mark.parametrize("top", ["", f"*{HEADER}\n", f"{HEADER}\n", "*Moorings|Old £'000|New (£000)\n"])
def test_a_table_continues_over_a_page_with_or_without_its_header(top):
    assert on_two_pages(FIRST, top + ROWS) == [f"{FIRST[1:]}\n{ROWS}".split("\n")]


def test_plain_names_in_bold_are_a_header_at_the_top_of_a_page():
    assert on_two_pages(FIRST, f"*Market|Resident|Visitor\n{ROWS}")[1][0] == "Market|Resident|Visitor"


@pytest.mark.parametrize("top", ["Swim|Free|Half price", "Tolls|Not set|Varies"])
def test_words_at_the_top_of_a_page_are_a_row_even_if_the_header_is_plain(top):
    assert len(on_two_pages(FIRST.removeprefix("*"), f"{top}\n{ROWS}")) == 1


def test_a_bold_header_alone_does_not_continue_a_grid_of_words():
    sheet = "*Name|Role|Ward\nAnn Roe|Chair|North\n\n*Task|Owner|Due"
    assert tables_of(parse_sheet(sheet, WIDTHS[:3], "borders", tagged=False))[0] == [
        "Name|Role|Ward",
        "Ann Roe|Chair|North",
    ]


def test_rows_of_words_continue_a_grid_with_a_bold_header_after_a_blank_row():
    sheet = "*Name|Role|Ward\nAnn Roe|Chair|North\n\nBen Ash|Clerk|South\nCy Elm|Warden|East"
    assert len(tables_of(parse_sheet(sheet, WIDTHS[:3], "borders", tagged=False))) == 1


def test_a_new_title_above_the_same_header_starts_another_table():
    sheets = (f"*{title}||\n*Item|Old|New\n{rows}" for title, rows in (("Harbour", "Skiff|12|13"), ("Market", ROWS)))
    assert [table[1] for table in on_two_pages(*sheets)] == ["Skiff|12|13", "Stall|41.20|44.00"]


def test_words_in_the_first_group_are_not_the_names_of_the_columns():
    sheet = f"*Item|Old|New\n*Clubs||\nGrant|Fee|Tax\n{ROWS}\nRenewal|Fee|Tax\nBar|1.10|2.20"
    assert len(in_one_grid(sheet)) == 1


@pytest.mark.parametrize("top", ["*Term|Balance\n", ""])
def test_a_narrow_table_on_the_next_page_does_not_join_a_wide_one(top):
    wide = "*Lender|Opening|Repaid|Rate\nBanks|40.0|2.0|4.1\nCouncils|12.0|1.5|3.9"
    tables = on_two_pages(wide, f"{top}Short|6,500\nLong|21,000", WIDTHS, [350, 90])
    assert [len(table) for table in tables] == [3, 3]


@pytest.mark.parametrize(("x", "count"), [(230, 2), (360, 1)], ids=["under words", "under figures"])
def test_a_key_under_a_column_of_words_does_not_continue_a_table(x, count):
    canvas = Canvas()
    print_sheet(canvas, "*Risk|Cause|Score|Cost\nFlood|Spring tides|3|4.1\nFire|Old wiring|1|3.9", WIDTHS, "borders")
    for score, label in enumerate(["Rare", "Unlikely", "Possible", "Likely", "Certain"], 1):
        canvas.write(32, 204 + 14 * score, label)
        canvas.write(x, 204 + 14 * score, f"{score}.0")
    assert len(tables_of(parse_pages([canvas]))) == count


@pytest.mark.parametrize(("dates", "count"), [("|3 May 2030|4 May 2030", 1), ("May 2030||", 2)])
def test_a_year_marks_a_header_only_above_a_number(dates, count):
    first = "*Test|Most|North|South\nLead|1.5|0.4|0.6"
    assert len(in_one_grid(f"{first}\nTaken|{dates}\n*Gas|Limit||\nRadon|2.5|Trace|Trace", WIDTHS)) == count


@pytest.mark.parametrize("title", ["", "*The budget of the harbour for the coming year|||Annex\n"])
def test_a_bold_total_after_a_blank_row_is_no_header_of_numbers(title):
    sheet = f"{title}*Item|Old|New|Next\nPier|1,250|1,310|1,400\n\n*Net|1,250|1,310|1,400\nGrant|250|310|400"
    canvas = Canvas()
    blocks = print_sheet(canvas, sheet, WIDTHS)
    assert len(tables_of(parse_pages([canvas], [Tag("Document", blocks)]))) == 1


@pytest.mark.parametrize(
    ("header", "again", "left"),
    [
        ("*Item|Old|New", "Item|Old|New", []),
        ("*Item|Old|New", "*Item (cont.)|Old|New", []),
        ("*Item|Old|New\n*|£000|£000", "*Item|Old|New\n*|£000|£000", []),
        ("*Item|10|20", "Dues|1.0|2.0", ["Dues|1.0|2.0"]),
        ("*|Old|New", "*Markets|Old|New", ["Markets||"]),
        ("*Item|Old|New\n*|£000|£000", "|£000|£000", ["|£000|£000"]),
    ],
)
def test_a_header_that_is_typed_again_is_no_row(header, again, left):
    (table,) = in_one_grid(f"{header}\nSkiff|1,250|1,310\n{again}\n{ROWS}")
    assert table[1:] == ["Skiff|1,250|1,310", *left, *ROWS.split("\n")]


@pytest.mark.parametrize(
    ("row", "is_header"),
    [
        ("|(1)|(2)|(3)", True),
        ("1|2|3|4", True),
        ("|(a)|(b)|(c) = a + b", True),
        ("Piers|(1)|(2)|(3)", False),
        ("|(2)|(4)|(6)", False),
    ],
)
def test_a_row_of_column_numbers_is_in_the_header(row, is_header):
    (table,) = in_one_grid(f"*Item|Old|New|Sum\n{row}\nSkiff|1.25|1.31|2.56\nSloop|4.80|5.05|9.85", WIDTHS)
    assert (row not in table) == is_header


def unruled_pages(head):
    """Three pages of figures, each under a line at the very top."""
    pages = [Canvas(number) for number in (1, 2, 3)]
    for page in pages:
        for x, text in head:
            page.write(x, 40, text)
        for row in range(12):
            texts = [f"Parish {page.page.number}{'abcdefghijkl'[row]}", *[f"{page.page.number},{row + 100}.50"] * 3]
            for x, text in zip((50, 250, 350, 450), texts, strict=True):
                page.write(x, 58 + 50 * row, text)
    return tables_of(parse_pages(pages))


def test_a_header_on_every_page_is_no_running_head():
    (table,) = unruled_pages([(50, "Parish"), (255, "Spring"), (355, "Summer"), (455, "Autumn")])
    assert (table[0], len(table)) == ("Parish|Spring|Summer|Autumn", 37)


def test_a_running_head_in_three_parts_is_no_header():
    (table,) = unruled_pages([(50, "Harnwell"), (255, "Precepts"), (455, "Cabinet")])
    assert table[0] == ""


def test_a_table_that_is_tagged_in_parts_is_read_from_its_grid_if_one_part_is_wrong():
    """The first part has the header of both pages, and the second has two rows in one."""
    pages = [Canvas(1), Canvas(2)]
    (first,) = print_sheet(pages[0], FIRST, WIDTHS[:3], "gridlines")
    (second,) = print_sheet(pages[1], f"*{HEADER}\nKetch|610|640\n{ROWS}", WIDTHS[:3], "gridlines")
    header, ketch, stall, pitch = second.children
    for cell, again in zip(first.children[0].children, header.children, strict=True):
        cell.children += again.children
    first.children.append(ketch)
    merged = Tag("Table", [Tag("TR", [*stall.children, *pitch.children])])
    (table,) = tables_of(parse_pages(pages, [Tag("Document", [first, merged])]))
    assert table == [HEADER, "Skiff|1,250|1,310", "Sloop|480|505", "Ketch|610|640", *ROWS.split("\n")]


def boxes(*tables, pages=1):
    """Read boxed tables, one below another or on a page each. Each is its rules and its rows."""
    canvases = [Canvas(number + 1) for number in range(pages)]
    for index, (xs, sheet) in enumerate(tables):
        rows = [row.split("|") for row in sheet.split("\n")]
        top = 200 + (0 if pages > 1 else 80 * index)
        ys = [top + 18 * line for line in range(len(rows) + 1)]
        canvases[index % pages].grid(xs, ys).fill(rows, xs, ys)
    return tables_of(parse_pages(canvases))


@pytest.mark.parametrize("pages", [1, 2])
@pytest.mark.parametrize(
    ("xs", "count"), [([50, 162, 252, 400], 2), ([50, 180, 260, 400], 2), ([50, 170, 260, 330, 400], 1)]
)
def test_a_box_with_other_rules_is_another_table(xs, count, pages):
    hall = "Hall|Note|Paid|Due\nRent|May|1,250|1,310\nHeat|June|480|505"
    below = "Clerk|July|41.20|9.00\nAudit|May|11.10|9.50"
    if len(xs) == 4:
        below = "Clerk|July|41.20\nAudit|May|11.10"
    assert len(boxes(([50, 170, 260, 330, 400], hall), (xs, below), pages=pages)) == count


def test_a_box_that_only_leaves_out_a_rule_continues_the_table():
    hall = "Hall|Paid|Due|Left\nRent|90|1,250|1,310\nHeat|70|480|505"
    assert (
        len(boxes(([50, 170, 260, 330, 400], hall), ([50, 260, 330, 400], "Clerk|41.20|9.00\nAudit|11.10|9.50"))) == 1
    )


@pytest.mark.parametrize(("pages", "count"), [(1, 2), (2, 1)])
def test_the_widths_of_columns_may_change_only_on_another_page(pages, count):
    hall = "Hall|Paid|Due\nRent|1,250|1,310\nHeat|480|505"
    below = "Clerk|41.20|9.00\nAudit|11.10|9.50"
    assert len(boxes(([50, 170, 260, 400], hall), ([50, 162, 250, 390], below), pages=pages)) == count
