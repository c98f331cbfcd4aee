"""A workbook can be read as it opens."""

import datetime as dt

import pytest

from agendaparse import AgendaPack, MinuteItem, Minutes, RagRow, RagTable, Report, Resolution, Source, Table, Where
from agendaparse.tabular.definitions.schema import TABLES

pytestmark = pytest.mark.extended

openpyxl = pytest.importorskip("openpyxl")

TEXTS = ["Let it:\n(a) now", "That the pier be let. " * 8, "THAT THE PIER BE LET. " * 8, "That it be let. " * 500]
COSTS = Table(
    columns=("Scheme", "Cost", "Grant", "Fee £000", "Rise", "Visits", "Spare"),
    rows=(("#N/A", "£1.2m", "-", "4.5", "4%", "2m"), ("=1+1", "£2m", "£5", "3", "5")),
    colours=(("red", "green", None, None, None, None), (None,) * 5),
)
CITED = [
    Table(columns=["Site"], rows=[["Quay"]], where=[Where(page=3)]),
    Table(rows=[["Quay"]], where=[Where(page=3, file="annex.pdf"), Where(page=4, file="annex.pdf")]),
    Table(rows=[["Quay"]], where=[Where(lines=(7, 7))]),
]


@pytest.fixture(scope="module", params=["with the shortcut", "by the public API alone"])
def book(request, tmp_path_factory):
    item = MinuteItem(number="1.10", title="Pier", resolutions=[Resolution(text=text) for text in TEXTS])
    rows = [
        RagRow(title="Dredge the channel " * 3, status="red", due="March 2031", lead="The Engineer of the Port"),
        RagRow(title="Paint", status="green", partners="The Port Trust, " * 9),
        RagRow(title="Mend", ref_raw="#REF!"),
    ]
    pack = AgendaPack(
        source=Source(name="pier.pdf", sha256="a" * 64),
        minutes=[Minutes(items=[item])],
        reports=[Report(title="Costs", tables=[COSTS, Table(rows=[["Quay", "4"]]), *CITED])],
        rag_tables=[RagTable(rows=rows)],
    )
    with pytest.MonkeyPatch.context() as patch:
        if request.param == "by the public API alone":
            patch.setattr("agendaparse.archive.export.worksheet._skip_conversion", lambda sheet: None)
        return openpyxl.load_workbook(pack.export(tmp_path_factory.mktemp("workbook") / "pier.xlsx")[0])


def visible_widths(sheet):
    dimensions = {cell.value: sheet.column_dimensions[cell.column_letter] for cell in sheet[1]}
    return {header: dimension.width for header, dimension in dimensions.items() if not dimension.hidden}


def cells_under(sheet, header):
    return next(cells for first, *cells in sheet.columns if first.value == header)


def test_ids_and_empty_columns_are_hidden_and_the_order_is_that_of_a_frame(book):
    sheet = book["resolutions"]
    assert list(visible_widths(sheet)) == ["number", "title", "text", "kind", "basis", "exempt", "file"]
    assert [cell.value for cell in sheet[1]] == [
        name for name in TABLES["resolutions"].frame_columns if name != "citation"
    ]
    assert "position" not in visible_widths(book["minutes"])
    assert "pounds" not in visible_widths(book["decisions"])  # its lists are empty


def test_long_text_wraps_in_a_row_that_fits_the_screen(book):
    sheet = book["decisions"]
    assert all(cell.alignment.wrap_text for cell in cells_under(sheet, "text"))
    assert [sheet.row_dimensions[row].height // 15 for row in range(2, 6)] == [2, 3, 4, 20]


def test_content_is_wider_than_context(book):
    widths = visible_widths(book["rag_rows"])
    assert widths["lead"] < widths["title"] == widths["partners"] < visible_widths(book["decisions"])["text"]


def test_a_sheet_has_a_filter_if_it_has_headers(book):
    assert book["decisions"].auto_filter.ref == book["decisions"].dimensions
    assert book["printed 2"].auto_filter.ref is None
    assert list(book["printed 2"].values) == [("Quay", 4, "pier.pdf")]


def test_statuses_and_printed_cells_have_their_colours(book):
    expected = ["00f5a3a3", "00a5dcb0", "00000000"]
    assert [cell.fill.fgColor.rgb for cell in cells_under(book["rag_rows"], "status")] == expected
    assert [cell.fill.fgColor.rgb for cell in book["printed 1"][2][:3]] == expected


def test_text_stays_text_and_figures_are_numbers(book):
    sheet = book["printed 1"]
    assert list(sheet.values)[1:] == [
        ("#N/A", 1_200_000, "-", 4.5, "4%", "2m", None, "pier.pdf"),
        ("'=1+1", 2_000_000, 5, 3, 5, None, None, "pier.pdf"),
    ]
    assert [cell.alignment.horizontal for cell in sheet[2][:2]] == ["left", "right"]
    assert sheet["A2"].data_type == cells_under(book["rag_rows"], "ref_raw")[2].data_type == "s"
    assert sheet["D2"].number_format == '"£"#,##0.0"k"'
    assert cells_under(book["resolutions"], "number")[0].value == "1.10"
    assert cells_under(book["rag_rows"], "due_date")[0].value == dt.datetime(2031, 3, 31)


def test_the_contents_link_to_every_sheet_and_mark_the_main_ones(book):
    links = cells_under(book["contents"], "table")
    assert [cell.hyperlink.location for cell in links] == [f"'{name}'!A1" for name in book.sheetnames[1:]]
    main = ["minutes", "reports", "rag_rows", "decisions"]
    assert [cell.value for cell in links if cell.font.bold] == main
    assert [sheet.title for sheet in book if sheet.sheet_properties.tabColor] == main


def test_a_printed_table_names_its_file_and_its_pages_or_lines(book):
    assert list(book["printed 3"].values) == [("Site", "file", "printed on"), ("Quay", "pier.pdf", "PDF page 3")]
    assert list(book["printed 4"].values) == [("Quay", "annex.pdf", "PDF pages 3-4")]
    assert list(book["printed 5"].values) == [("Quay", "pier.pdf", "line 7")]


def test_sums_are_readable_and_no_number_is_rounded(tmp_path):
    texts = ["That it be let.", "That £4,662 be paid.", "That £1,200 and £3.50 be paid."]
    meters = Table(columns=["Site", "Reading"], rows=[["Quay", "1234567890123456789"], ["Pier", "123456789012345"]])
    item = MinuteItem(title="Pier", resolutions=[Resolution(text=text) for text in texts], tables=[meters])
    pack = AgendaPack(source=Source(sha256="a" * 64), minutes=[Minutes(items=[item])])
    book = openpyxl.load_workbook(pack.export(tmp_path / "pier.xlsx")[0])
    assert [cell.value for cell in cells_under(book["decisions"], "pounds")] == [None, 4662, "£1,200; £3.50"]
    assert [cell.value for cell in cells_under(book["printed 1"], "Reading")] == [
        "1234567890123456789",
        123456789012345,
    ]
