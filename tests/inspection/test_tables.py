"""The output of `inspect --table`."""

import pytest

from agendaparse.errors import UsageError
from agendaparse.inspection.tables import explain_table
from agendaparse.pipeline.layout import lay_out_pack
from tests.cli.commands import run
from tests.layout.build import document
from tests.layout.tables.build import Canvas
from tests.layout.tables.spreadsheets import print_sheet

MOORINGS = "*Moorings|Old £000|New £000\nSkiff|1,250|1,310\nSloop|480|505"


def explain(sheets, words, page=None):
    """Explain a table of a paper with a sheet on each page, on one line."""
    pages = [Canvas(number) for number in range(1, len(sheets) + 1)]
    for canvas, sheet in zip(pages, sheets, strict=True):
        print_sheet(canvas, sheet, [170, 90, 90], "gridlines")
    layout = lay_out_pack(document(*(canvas.page for canvas in pages)))
    return " ".join(explain_table(layout, page, words).split())


def test_the_finder_the_join_and_the_header_are_named():
    text = explain([MOORINGS, "*Moorings|Old £000|New £000\nYawl|41|44"], "yawl")
    assert "4 rows and 3 columns, on PDF pages 1 to 2" in text
    assert "found by its rules (find_ruled_tables in layout/tables/ruled.py)" in text
    assert "repeats 1 of its rows (_continued_columns in layout/tables/stitch.py)" in text
    assert "row 2 is not marked as a header, because it has " in text
    assert "row 1 header: Moorings | Old £000 | New £000 row 2 body: Skiff" in text


def test_the_reason_against_a_join_is_named():
    text = explain([MOORINGS, "*Reserve|Opening £m|Closing £m\nFloods|41|44"], "floods")
    assert "because it has another header (is_new_header in layout/tables/continuity.py)" in text


def test_a_split_is_named_and_so_is_the_other_table():
    text = explain([f"{MOORINGS}\nMarkets|Old £000|New £000\nStall|41|44"], "old")
    assert "layout/tables/inner_headers.py" in text
    assert "also in 2 rows" in text


@pytest.mark.parametrize(("words", "page"), [("ski", None), ("skiff", 2)])
def test_only_whole_words_on_the_page_match(words, page):
    with pytest.raises(UsageError, match="No table has the words"):
        explain([MOORINGS, "Notes"], words, page)


def test_the_command_explains_a_table_of_text(tmp_path):
    path = tmp_path / "fees.txt"
    path.write_text("Fees\n\nFee | Old | New\nBin | 52 | 55\nSofa | 30 | 32\n")
    text = " ".join(run("inspect", path, "--table", "sofa").stdout.split())
    assert "on lines 3" in text
    assert "find_bar_tables in readers/bar_tables.py" in text
    assert "row 1 is the last above the figures (_to_first_figures in layout/tables/header_rows.py)" in text
    assert "`--table` explains" in run("inspect", path, "--block", "sofa").stdout
    assert run("inspect", path, "--table", "sofa", "--block", "sofa").exit_code == 2


def test_a_header_that_markdown_marks_is_told_from_one_that_layout_finds(tmp_path):
    path = tmp_path / "fees.md"
    path.write_text("# Fees\n\n| Fee | Old |\n|---|---|\n| Bin | 52 |\n\n| Hall | Pitch |\n|---|---|\n| 30 | 32 |\n")
    text = " ".join(run("inspect", path, "--table", "pitch").stdout.split())
    assert "row 1 was already marked as a header when the table was found" in text
    assert "may have a header of its own (_continues_without_geometry in" in text
    assert "row 1 has emphasis, years or units" in explain(["*Moorings|Old|New\nSkiff|1,250|1,310"], "skiff")
