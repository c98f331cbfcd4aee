"""The data tables of a report, as opposed to grids that only lay out text."""

import datetime as dt
from dataclasses import replace

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports.data_tables import is_data_table
from agendaparse.extractors.reports.grids import grid_kind
from agendaparse.extractors.reports.records.build import build_data_table
from agendaparse.extractors.reports.structure import DataTable
from tests.extractors.reports import build

HEAD = "# Gritting\nReport of: Head of Streets\n"


def test_a_data_table_keeps_its_values_and_layout_grids_are_classified() -> None:
    data = build.table(
        ["Service", "Budget", "Variance"], ["Parks", "1,200", "-15"], ["Roads", "", "(3.5)"], header=True
    )
    assert grid_kind(data) is None
    assert is_data_table(data)
    record = build_data_table(DataTable(data), Context())
    assert record is not None
    assert record.columns == ("Service", "Budget", "Variance")
    assert record.to_records()[1] == {"Service": "Roads", "Budget": "", "Variance": "(3.5)"}
    assert grid_kind(build.table(["Report to:", "Cabinet"], ["Date:", "4 May 2031"])) == "labels"
    assert grid_kind(build.table(["Tom Hale", "01632 960123", "tom@example.gov.uk"])) == "contacts"
    assert grid_kind(build.table(["2.1", "Note the routes"], ["2.2", "Agree them"])) == "text"


def test_forms_are_distinguished_from_the_equality_questions() -> None:
    form = build.table(
        ["Amendment Name:", "Gritting", "Number:", "2"], ["Proposer:", "Ann Marsh", "Seconder:", "Tom Hale"]
    )
    assert grid_kind(form) == "form"
    rows = ["Does it harm?", "No", "It does not"], ["Does it help?", "Yes", "It does"]
    assert grid_kind(build.table(["Question", "Answer", "Explanation"], *rows)) is None


def test_text_rows_above_the_numbers_are_the_header() -> None:
    grid = build.table(["", "Core", "Total"], ["", "£000", "£000"], ["Parks", "1.0", "2.0"], ["Roads", "-3.0", "(4.0)"])
    record = build_data_table(DataTable(grid), Context())
    assert record is not None
    assert record.columns == ("", "Core £000", "Total £000")
    assert record.rows == (("Parks", "1.0", "2.0"), ("Roads", "-3.0", "(4.0)"))


def test_paragraph_numbers_in_a_column_are_not_a_data_table() -> None:
    text = "# REPORT DETAILS\n| 1.00 | WHY WE GRIT |\n| 1.01 | Frost came on 71 days. |\n| 1.02 | Salt is cheap. |"
    found = build.report(f"{HEAD}{text}")
    assert found.tables == ()
    assert [p.number for part in found.content for p in part.paragraphs][-2:] == ["1.01", "1.02"]


def test_not_applicable_does_not_end_a_table_header() -> None:
    grid = build.table(
        ["Assessment", "Outcome"], ["Equality", "Not needed"], ["Privacy", "Not needed"], ["Other", "N/A"]
    )
    assert len(build_data_table(DataTable(grid), Context()).rows) >= 3


def test_one_grid_with_several_titled_tables_is_split() -> None:
    names = ["Group", "Purpose", "Amount (£)"]
    rows = [["NORTH WARD", "", ""], names, ["Brass band", "New horns", "300.00"]]
    rows += [["SOUTH WARD", "", ""], names, ["Chess club", "Clocks", "120.00"]]
    found = build.report_of([build.heading("Play Committee grants 4 November 2031"), build.table(*rows)])
    assert (found.committee, found.date) == ("Play Committee", dt.date(2031, 11, 4))
    assert [table.title for table in found.tables] == ["NORTH WARD", "SOUTH WARD"]
    assert [len(table.rows) for table in found.tables] == [1, 1]


def test_a_single_cell_below_the_header_is_a_group_row() -> None:
    rows = [["Service", "2031", "2032"], ["**Direct services**", "", ""], ["Parks", "12", "14"], ["Baths", "20", "21"]]
    grid = build.table(*rows, header=True)
    grid.cells[3].set_blocks([replace(grid.cells[3].blocks[0], text="Direct services", bold=True)])
    (found,) = build.report_of([build.heading("Accounts"), build.para("The accounts follow."), grid]).tables
    assert (found.columns, found.rows[0]) == (("Service", "2031", "2032"), ("Direct services", "", ""))
