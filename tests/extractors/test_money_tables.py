"""The amounts of a table are right or absent, wherever the table stands."""

import pytest

import agendaparse
from agendaparse.archive.export.excel import write_excel
from agendaparse.archive.export.rowsets import PackRows
from agendaparse.models import Table
from agendaparse.pipeline.checks.completeness.scales import check_scales

REPORT = """<h1>Elmbury District Council</h1><p>Report to: Cabinet<p>Date: 4 June 2030<p>Title: Harbour Dues
<h2>1. Recommendation</h2><p>That the dues be noted.<h2>2. Background</h2>"""
APPENDIX = "<h1>Appendix C</h1><h2>Harbour Dues</h2><p>The dues are set each spring."
MINUTES = """<h1>Elmbury Parish Council</h1><h2>Minutes of the meeting held on 4 June 2030</h2>
<p>Present: Councillors Ann Ash and Bo Elm<h2>1. Apologies</h2><p>None.<h2>2. Finance</h2>"""


def table(header, *rows):
    body = "".join("<tr><td>" + row.replace("|^", "<td rowspan=2>").replace("|", "<td>") for row in rows)
    return f"<table border=1><tr><th>{header.replace('|', '<th>')}{body}</table>"


def parse(*parts):
    return agendaparse.parse(f"<!doctype html><html><meta charset=utf-8><body>{''.join(parts)}".encode())


def pounds(pack):
    return list(pack.to_frame("table_cells")["pounds"].dropna())


COSTS = table("Site|Cost", "Quay|4.5", "Slip|2")


@pytest.mark.extended
@pytest.mark.parametrize("paper", [REPORT, APPENDIX, MINUTES], ids=["report", "appendix", "minutes"])
@pytest.mark.parametrize(
    "around",
    [
        "<p>Table 1: Works (£m)</p>{}",
        "<p>Table 1: Works<p>(in millions)</p>{}",
        "<p>The sums below are in millions of pounds.</p>{}",
        "{}<p>Table 1: Works in £ million",
    ],
)
def test_the_scale_may_be_beside_the_table(paper, around):
    assert pounds(parse(paper, around.format(COSTS))) == [4_500_000, 2_000_000]


@pytest.mark.parametrize("paper", [REPORT, APPENDIX, MINUTES], ids=["report", "appendix", "minutes"])
def test_an_unknown_scale_gives_a_warning_and_no_pounds(paper):
    pack = parse(paper, table("Site|Cost £00s", "Quay|45", "Slip|20"))
    assert pounds(pack) == []
    assert [found.code for found in pack.diagnostics].count("table-scale-unclear") == 1


@pytest.mark.parametrize(
    ("layout", "titles"),
    [
        ("{0}<p>Table 1: Old</p>{0}<p>Table 2: New", ["Table 1: Old", "Table 2: New"]),
        ("<p>Table 1: Old<p>Both are open.</p>{0}<p>Table 2: New", [None]),
        ("{0}<p>Table 1: New</p>{0}<p>Table 1 shows a rise.", [None, "Table 1: New"]),
    ],
)
def test_a_caption_between_two_tables(layout, titles):
    assert [found.title for found in parse(APPENDIX, layout.format(COSTS)).sections[0].tables] == titles


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (["Quay|^450", "Slip", "Buoy|20"], [450, 20]),
        (["<p>Quay<p>Slip|<p>450<p>1,300", "Buoy|20"], [450, 1300, 20]),
        (["Quay|- 450", "Slip|£(30)", "Buoy|20*", "Mast|7#"], [-450, -30, 20, 7]),
    ],
)
def test_each_amount_counts_once_with_its_sign(rows, expected):
    assert pounds(parse(REPORT, table("Site|Cost £", *rows))) == expected


@pytest.mark.parametrize("first", ["Free", "n/a", "On request"])
def test_a_first_row_without_figures_is_no_header(first):
    (found,) = parse(REPORT, table("Boat|Fee", f"Canoe|{first}", "Yacht|£9", "Barge|£14")).reports[0].tables
    assert found.columns == ("Boat", "Fee")


@pytest.mark.parametrize(
    ("sentence", "is_flagged"),
    [
        ("The fete made a loss of £90 because the bill for the band was high.", False),
        ("The bowls club would be asked to pay £45 for water.", False),
        ("The county makes payments of £60 to each warden.", False),
        ("The choir will soon request payment of the £80 promised to it.", False),
        ("It was proposed that an estimate of £900 might be paid from the hall fund.", False),
        ("The invoice for a service plan would be £300 plus VAT p.a.", False),
        ("The district's council tax support grant of £210 will be paid in May.", False),
        ("It was agreed to pay Ash Ltd £45 for water.", True),
        ("The Clerk was asked to pay Ash Ltd £45 for water.", True),
        ("The Clerk had paid Ash Ltd £45 for water.", True),
    ],
)
def test_only_a_payment_is_unclaimed(sentence, is_flagged):
    assert ("payments-unclaimed" in parse(MINUTES, "<p>", sentence).quality.reasons) == is_flagged


@pytest.mark.extended
def test_a_workbook_has_numbers_for_amounts_and_text_for_references(tmp_path):
    openpyxl = pytest.importorskip("openpyxl")
    pack = parse(REPORT, table("Ref|Site|Fee|Works", "2.10|Quay|£4.50|£1.2m", "2.11|Slip|£3.00|£500k"))
    (path,) = write_excel(PackRows(pack), tmp_path / "pack.xlsx")
    sheet = openpyxl.load_workbook(path)["printed 1"]
    assert [row[:4] for row in sheet.values][1:] == [("2.10", "Quay", 4.5, 1_200_000), ("2.11", "Slip", 3, 500_000)]
    assert sheet["C2"].number_format == '"£"#,##0.00'
    assert sheet.column_dimensions["D"].width > len("£1,200,000")


@pytest.mark.extended
def test_a_workbook_has_pounds_if_the_rows_have_different_scales(tmp_path):
    openpyxl = pytest.importorskip("openpyxl")
    (path,) = write_excel(PackRows(parse(REPORT, table("Site|£000", "Quay|4", "Slip (£m)|2"))), tmp_path / "pack.xlsx")
    assert [row[1] for row in openpyxl.load_workbook(path)["printed 1"].values][1:] == [4_000, 2_000_000]


@pytest.mark.parametrize(("between", "is_flagged"), [("<p>Continued.</p>", True), ("<p>Table 2: Boats</p>", False)])
def test_figures_apart_from_their_header_give_a_warning(between, is_flagged):
    rest = "<table border=1><tr><td>Buoy<td>1,200<td>30<tr><td>Crane<td>2,400<td>60</table>"
    pack = parse(REPORT, table("Site|Old £000|New £000", "Quay|45|50", "Slip|20|25"), between, rest)
    assert ("table-scale-unclear" in [found.code for found in pack.diagnostics]) == is_flagged


@pytest.mark.parametrize(("page", "codes"), [(4, ["table-scale-unclear"]), (5, ["table-scale-unclear"]), (6, [])])
def test_a_scale_may_apply_up_to_the_next_page(page, codes):
    headed = Table(columns=("Site", "Cost £000"), rows=(("Quay", "45"), ("Slip", "20")), where=[{"page": 4}])
    rest = Table(rows=(("Buoy", "1,200"), ("Crane", "2,400")), where=[{"page": page}])
    pack = parse(REPORT)
    report = pack.reports[0].model_copy(update={"tables": (headed, rest)})
    assert [found.code for found in check_scales(pack.model_copy(update={"reports": (report,)}))] == codes


def test_a_merged_figure_is_in_the_row_of_its_label():
    (found,) = parse(REPORT, table("Site|Berths", "Quay|45", "|^20", "Slip")).reports[0].tables
    assert found.rows == (("Quay", "45"), ("Slip", "20"))


def test_a_header_may_go_on_in_plain_lines():
    rows = "| |Old|New|\n|---|---|---|\n|Harbour|budget|forecast|\n|Site|£000|£000|\n|Quay|4|5|\n|Slip|2|3|"
    (found,) = agendaparse.parse_text(f"# Appendix C\n\n{rows}").sections[0].tables
    assert found.columns[1:] == ("Old budget £000", "New forecast £000")


@pytest.mark.parametrize(
    "after",
    [
        "<p>Receipts<p>Hall hire<p>£30.00<p>Bowls club<p>£45.00",
        "<p>3. <b>Paths</b> – Work goes on.<p>North stile £310<p>4. <b>Pond</b> – It is full.",
    ],
)
def test_amounts_after_a_list_of_payments_are_not_unclaimed(after):
    pack = parse(MINUTES, "<p>Payments</p>", table("Payee|Amount", "Ash Ltd|£12.50", "Oak Ltd|£9.10"), after)
    assert "payments-unclaimed" not in pack.quality.reasons


def test_a_header_that_is_a_table_of_its_own_gives_a_warning():
    header = Table(title="Savings", rows=(("Site", "Old", "Core or"), ("", "£000", "grant"), ("", "", "funded")))
    figures = Table(title="Harbours", rows=(("Quay", "1,200", "Core"),))
    pack = parse(REPORT)
    report = pack.reports[0].model_copy(update={"tables": (header, figures)})
    (warning,) = check_scales(pack.model_copy(update={"reports": (report,)}))
    assert "£000" in warning.message


def test_a_table_with_a_caption_does_not_take_the_next():
    titled = COSTS.replace("<tr>", "<tr><th colspan=2>Table 1: Dues<tr>", 1)
    pack = parse(REPORT, titled, "<p>Table 2: Works (£m)<p>These follow next month.")
    assert (pack.reports[0].tables[0].title, pounds(pack)) == ("Table 1: Dues", [4.5, 2])


def test_the_labels_of_a_chart_are_not_pounds():
    chart = "<table border=1><tr><td>20,000<td>18,250<tr><td>10,000<td>9,100</table>"
    assert pounds(parse(REPORT, "<p>Reserves (£000)<p>30,000</p>", chart)) == []


@pytest.mark.parametrize(("label", "tables"), [("Status", 1), ("Appendices", 0), ("Report author", 0)])
def test_a_titled_grid_is_a_form_only_if_it_is_about_the_report(label, tables):
    rows = "".join(f"<tr><td><b>{name}</b><td>Ann Ash" for name in ("First draft", "Site visit", "Last draft", label))
    pack = parse(REPORT, f"<p>Dues rose.<table border=1><tr><th colspan=2>Progress so far{rows}</table>")
    assert len(pack.reports[0].tables) == tables


def test_a_valuation_after_the_payments_is_not_one():
    paid = "<h2>3. Payments</h2><p>Ash Ltd rope £20.10<p>Oak Ltd paint £31.40"
    pack = parse(MINUTES, paid, "<p>It was decided to value the new slipway at £9000 in the list of assets.")
    assert "payments-unclaimed" not in pack.quality.reasons
