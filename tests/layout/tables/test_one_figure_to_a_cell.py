"""Each figure has its own cell, its sign and its whole label, however little is drawn between them."""

import pytest

import agendaparse
from agendaparse.document import Tag
from tests.layout.tables.build import BOLD, Canvas, Tagger
from tests.layout.tables.spreadsheets import parse_pages, parse_sheet, tables_of

NAMES = ["Pier", "Quay", "Slip", "Dock"]
XS = [50, 200, 300, 400]
HEADER = [(50, "Site"), (260, "Old"), (360, "New")]


def printed(*lines, canvas=None):
    """A page with a line for each list of positions and texts. The first is bold."""
    canvas = canvas or Canvas()
    for number, line in enumerate(lines):
        for x, text in line:
            canvas.write(x, 200 + 14 * number, text, *([] if number else [BOLD]))
    return canvas


def rows_of(canvas, roots=()):
    return [row for table in tables_of(parse_pages([canvas], roots)) for row in table[1:]]


def test_amounts_that_a_word_space_separates_are_two_cells():
    lines = ([(50, name), (240, "1,210.50 1,621.57")] for name in NAMES)
    assert rows_of(printed([(50, "Site"), (255, "Old"), (305, "New")], *lines))[0] == "Pier|1,210.50|1,621.57"


@pytest.mark.parametrize(("count", "row"), [(4, "Pier|110.25|Oak Road|40.50"), (2, "Pier|110.25 Oak Road|40.50")])
def test_an_amount_is_parted_from_a_name_if_other_lines_have_both_there(count, row):
    texts = ["110.25 Oak Road"] * count + ["Not yet let"] * (4 - count)
    lines = ([(50, name), (200, text), (350, "40.50")] for name, text in zip(NAMES, texts, strict=True))
    assert rows_of(printed([(50, "Site"), (205, "Rent"), (260, "Gate"), (350, "Water")], *lines))[0] == row


@pytest.mark.parametrize("leaders", [" " + "." * 20, "." * 32, " . . . . . . . .", "………"])
def test_dot_leaders_are_not_in_the_label(leaders):
    lines = ([(50, name + leaders), (250, "1,250"), (350, "1,310")] for name in NAMES)
    assert rows_of(printed(HEADER, *lines))[0] == "Pier|1,250|1,310"


def test_dot_leaders_may_run_up_to_the_figure():
    lines = ([(50, name + "." * 36 + "1,250")] for name in NAMES)
    assert rows_of(printed([(50, "Site"), (255, "Cost")], *lines))[0] == "Pier|1,250"


def test_a_list_of_contents_is_no_table():
    lines = ([(50, name + "." * 36), (260, page)] for name, page in zip(NAMES, "3927", strict=True))
    assert rows_of(printed([(50, "Contents")], *lines)) == []


def test_a_ruled_table_has_no_dot_leaders_beside_its_figures():
    pack = parse_sheet("*Site|Old|New\nPier ......|12|13\nSigned ......||", [170, 90, 90], "gridlines", tagged=False)
    assert tables_of(pack)[0][1:] == ["Pier|12|13", "Signed ......||"]


@pytest.mark.parametrize("is_ruled", [False, True])
@pytest.mark.parametrize("sign", ["-", "Cr"])
def test_a_sign_at_the_left_of_a_cell_belongs_to_its_figure(sign, is_ruled):
    canvas = Canvas().grid(XS, [189 + 14 * row for row in range(6)]) if is_ruled else Canvas()
    lines = ([(52, name), (250, "1,250"), (305, sign), (350, "1,310")] for name in NAMES)
    assert rows_of(printed(HEADER, *lines, canvas=canvas))[0].replace(" ", "") == f"Pier|1,250|{sign}1,310"


@pytest.mark.parametrize("others", ["-", "1,250"])
@pytest.mark.parametrize("x", [268, 278])
def test_a_dash_in_a_column_of_its_own_is_nil(others, x):
    lines = ([(50, name), (275 - 5 * len(others), others), (350, "1,310")] for name in NAMES[1:])
    assert rows_of(printed(HEADER, [(50, "Pier"), (x, "-"), (350, "1,310")], *lines))[0] == "Pier|-|1,310"


def test_a_column_of_dashes_without_a_header_is_nil_if_one_has_no_figure_after_it():
    figures = ("1,310", "1,320", "1,330", "-")
    lines = ([(50, name), (250, "1,250"), (305, "-"), (355, new)] for name, new in zip(NAMES, figures, strict=True))
    assert rows_of(printed(HEADER, *lines))[0] == "Pier|1,250|-|1,310"


@pytest.mark.parametrize("figures", [("-", "1,310"), ("1,310", "-")])
def test_a_dash_above_or_below_a_figure_is_not_its_sign(figures):
    canvas = Canvas().grid(XS, [189, 203, 217, 245])
    lines = ([(52, name), (250, "1,250"), (350, new)] for name, new in zip(NAMES, ("900", *figures), strict=False))
    assert rows_of(printed(HEADER, *lines, canvas=canvas))[1:] == [
        f"Quay|1,250|{figures[0]}",
        f"Slip|1,250|{figures[1]}",
    ]


def test_a_sign_that_wraps_beside_a_wrapped_label_stays_with_its_figure():
    canvas = Canvas().grid(XS, [189, 203, 217, 245])
    lines = [(52, "Pier"), (250, "1,250"), (350, "900")], [(52, "North Quay"), (250, "1,250"), (350, "-")]
    printed(HEADER, *lines, [(52, "Repairs"), (350, "1,310")], canvas=canvas)
    assert [row.replace("- ", "-") for row in rows_of(canvas)[1:]] == ["North Quay Repairs|1,250|-1,310"]


def test_plain_text_that_has_lost_its_alignment_is_not_cut_at_each_amount():
    lines = (f"£{hours}.50 £{hours + 2}.00 {hours}%" for hours in range(12, 18))
    text = "\n".join(["The charges for a berth are below.", "", "Charge Change Share", *lines])
    assert tables_of(agendaparse.parse(text.encode())) == []


@pytest.mark.parametrize("is_ruled", [False, True])
@pytest.mark.parametrize("figures_on", [0, 1])
@pytest.mark.parametrize(
    ("label", "count"),
    [
        (("Upkeep of the", "Town Hall"), 1),
        (("Ferry (net of Harbour", "Dues)"), 1),
        (("Money paid in", "Town Hall"), 2),
        (("Buildings", "Town Hall"), 2),
    ],
)
def test_a_label_that_breaks_off_is_one_row(label, count, figures_on, is_ruled):
    canvas = Canvas().grid(XS, [189, 203, 290]) if is_ruled else Canvas()
    figures = [(250, "1,250"), (350, "1,310")]
    wrapped = ([(52, text), *(figures if line == figures_on else [])] for line, text in enumerate(label))
    lines = [[(52, name), *figures] for name in NAMES]
    assert len(rows_of(printed(HEADER, *lines[:2], *wrapped, *lines[2:], canvas=canvas))) == len(NAMES) + count


@pytest.mark.parametrize(("text", "row"), [("1,250.5 1,310.0", "Total|1,250.5|1,310.0"), ("1 250", "Total|1 250|")])
def test_figures_on_a_band_without_rules_have_their_columns(text, row):
    canvas = Canvas().grid([50, 200, 245, 290], [189, 203, 217, 231]).grid([50, 200, 290], [231, 245])
    lines = ([(52, name), (210, "625.2"), (255, "655.0")] for name in NAMES[:2])
    printed([(52, "Site"), (210, "Old"), (255, "New")], *lines, [(52, "Total"), (208, text)], canvas=canvas)
    assert rows_of(canvas)[-1] == row


def test_one_header_cell_may_name_a_group_and_each_of_its_columns():
    canvas = Canvas().grid([50, 200, 400], [189, 217]).grid(XS, [217, 231, 245])
    lines = ([(52, name), (250, "12.50"), (350, "15.00")] for name in NAMES[:2])
    printed([(52, "Site"), (260, "Fees for 2031/32")], [(250, "Net"), (350, "Gross")], *lines, canvas=canvas)
    assert tables_of(parse_pages([canvas]))[0][0] == "Site|Fees for 2031/32 Net|Fees for 2031/32 Gross"


def test_a_turned_header_may_be_a_little_longer_than_its_cell():
    canvas = Canvas().grid(XS, [140, 203, 217, 231])
    canvas.write_rotated(250, 134, "Fixed by law", 270)
    printed(
        [(52, "Site"), (350, "Fee")], *([(52, name), (250, "Y"), (350, "15.00")] for name in NAMES[:2]), canvas=canvas
    )
    assert tables_of(parse_pages([canvas]))[0][0] == "Site|Fixed by law|Fee"


def test_stripes_divide_the_figures_beyond_their_end_although_a_row_has_none():
    canvas = Canvas()
    canvas.frame(50, 189, 400, 273)
    for left, right in ((50, 200), (200, 300), (300, 400)):
        canvas.area(left, 189, right, 203, 0xBBBBBB)
        for top in (217, 245) if right < 400 else ():
            canvas.area(left, top, right, top + 14, 0xEEEEEE)
    lines = ([(52, name), (250, "4.2"), (350, "4.6")] for name in NAMES)
    assert rows_of(printed(HEADER, [(52, "Harbour")], *lines, canvas=canvas))[1:] == [f"{n}|4.2|4.6" for n in NAMES]


def test_a_rule_above_a_total_does_not_merge_the_labels_beside_it():
    canvas = Canvas().grid(XS, [189, 203]).grid(XS[:2], [203, 245]).grid(XS[1:], [203, 231, 245])
    for top in (203, 217):
        canvas.area(200, top, 300, top + 14, 0xEEEEEE if top == 203 else 0xBBBBBB)
        canvas.area(300, top, 400, top + 14, 0xEEEEEE if top == 203 else 0xBBBBBB)
    lines = ([(52, name), (250, "4.2"), (350, "4.6")] for name in NAMES[:3])
    assert rows_of(printed(HEADER, *lines, canvas=canvas)) == [f"{name}|4.2|4.6" for name in NAMES[:3]]


@pytest.mark.parametrize(("offset", "last"), [(7, ["Yard|80|95"]), (14, ["|80|95", "Yard||"])])
def test_a_label_may_be_a_little_below_its_figures(offset, last):
    canvas = Canvas().grid(XS, [189, 203, 300])
    canvas.write(250, 270, "80")
    canvas.write(350, 270, "95")
    canvas.write(52, 270 + offset, "Yard")
    lines = ([(52, name), (250, "1,250"), (350, "1,310")] for name in NAMES)
    assert rows_of(printed(HEADER, *lines, canvas=canvas))[len(NAMES) :] == last


def test_tags_that_make_one_cell_of_each_column_are_set_aside():
    canvas = Canvas().grid(XS, [189, 260])
    tagger = Tagger(canvas)
    columns = {52: ["Site", *NAMES], 250: ["Old", *["1,250"] * 4], 350: ["New", *["1,310"] * 4]}
    cells = [
        Tag("TD", [Tag("P", [tagger.write(text, x, 200 + 14 * line) for line, text in enumerate(texts)])])
        for x, texts in columns.items()
    ]
    assert rows_of(canvas, [Tag("Table", [Tag("TR", cells)])]) == [f"{name}|1,250|1,310" for name in NAMES]


def test_rows_that_share_the_cells_under_a_header_are_not_in_it():
    canvas = Canvas().grid(XS, [189, 203, 231, 245])
    lines = ([(52, name), (250, "(1,250)"), (350, "(1,310)")] for name in NAMES[:3])
    assert rows_of(printed([(260, "2030/31"), (360, "2031/32")], *lines, canvas=canvas))[0] == "Pier|(1,250)|(1,310)"
