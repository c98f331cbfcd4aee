"""The indents, blank lines and tables of the text that `print` shows."""

import pytest

from agendaparse.display.plain import MAX_TABLE_CHARS, to_text
from agendaparse.display.view import DisplayPart, DisplayTable, Entry, Heading, Line, Outline, OutlineLine

PIER = Line("The pier leaks.")
CLAUSES = [OutlineLine("Mend it:", "1."), OutlineLine("in May", "(a)", depth=1)]

LAYOUTS = {
    "heading": (
        [PIER, Heading("Cabinet", "Pier", ["In May", Line(""), Line("2 votes", "faint")]), PIER],
        ["The pier leaks.", "", "Cabinet", "Pier", "In May", "2 votes", "", "The pier leaks."],
    ),
    "part": (
        [PIER, DisplayPart("Costs", [Line("£40")], note="p. 2")],
        ["The pier leaks.", "", "Costs · p. 2", "£40"],
    ),
    "section": ([DisplayPart("Costs", [Line("£40")], is_section=True, note="1 sum")], ["Costs (1 sum)", "£40"]),
    "section without a note": ([DisplayPart("Costs", [Line("£40")], is_section=True)], ["Costs", "£40"]),
    "part with a heading": ([DisplayPart("Report", [Heading("", "Pier")])], ["Pier"]),
    "part without a title": ([PIER, DisplayPart("", [Line("£40")])], ["The pier leaks.", "£40"]),
    "entry after a part": ([DisplayPart("Costs", [Line("£40")]), Entry("Ferry")], ["Costs", "£40", "", "Ferry"]),
    "entry after a fold": (
        [PIER, DisplayPart("Costs", [Line("£40")], summary=(), is_folded=True), Entry("Ferry")],
        ["The pier leaks.", "Costs", "Ferry"],
    ),
    "margins": (
        [Entry("Pier", [Line("It leaks.\nIt is old.")], "9"), Entry("Ferry\nand fares", margin="10")],
        ["9   Pier", "    It leaks.", "    It is old.", "10  Ferry", "    and fares"],
    ),
    "margin alone": ([Entry("", margin="9")], ["9"]),
    "nested entry": (
        [Entry("Motion", [PIER]), Entry("Amendment", [DisplayPart("Costs", [Line("£40")])], style="nested")],
        ["Motion", "  The pier leaks.", "  Amendment", "    Costs", "    £40"],
    ),
    "outline": ([Outline(CLAUSES)], ["1. Mend it:", "    (a) in May"]),
    "outline below its cue": ([Outline(CLAUSES, "Agreed")], ["[Agreed]", "  1. Mend it:", "      (a) in May"]),
    "outline after its cue": (
        [Outline([OutlineLine("that we:"), CLAUSES[0]], "Agreed")],
        ["[Agreed] that we:", "  1. Mend it:"],
    ),
    "table": (
        [DisplayTable(("work", "lead", "cost"), [(["Pier", "and slipway"], None, "£40")])],
        ["work         cost", "Pier         £40", "and slipway"],
    ),
    "table without names": ([PIER, DisplayTable((), [("Pier", "£40")])], ["The pier leaks.", "Pier  £40"]),
    "table without values": ([PIER, DisplayTable(("work",), [(None,)])], ["The pier leaks."]),
    "groups": (
        [DisplayTable((), [("Pier",), ("Quay",), ("Hall",)], groups=["Port", "Port", None])],
        ["[Port]", "Pier", "Quay", "[(no group)]", "Hall"],
    ),
    "rows left out": (
        [DisplayTable((), [("Pier",)], total=2)],
        ["Pier", "… 1 more row not shown. For all of a list, use its to_frame()."],
    ),
}


@pytest.mark.parametrize(("body", "lines"), LAYOUTS.values(), ids=LAYOUTS)
def test_a_view_is_printed_in_these_lines(body, lines):
    assert to_text(DisplayPart("", body)).split("\n") == lines


def table_lines(heading, *rows):
    return to_text(DisplayPart("", [DisplayTable(heading, rows)])).split("\n")


def test_a_table_has_columns_as_long_as_they_fit():
    widest = "x" * (MAX_TABLE_CHARS - len("  cost"))
    assert table_lines(("work", "cost"), (widest, "£40"))[1:] == [f"{widest}  £40"]
    assert table_lines(("work", "cost"), (f"{widest}x", "£40")) == ["- cost: £40", f"  work: {widest}x"]


def test_the_last_column_may_run_on():
    note = "x" * 2 * MAX_TABLE_CHARS
    assert table_lines(("work", "note"), ("Pier", note)) == ["work  note", f"Pier  {note}"]


def test_a_row_of_a_wide_table_leaves_out_its_empty_cells():
    note = "x" * MAX_TABLE_CHARS
    lines = table_lines(("", "note", "cost"), ("H1", [note, "Ask again."], "£40"), (None, "Done.", None))
    assert lines == ["- H1 · cost: £40", f"  note: {note}", "    Ask again.", "- note: Done."]
