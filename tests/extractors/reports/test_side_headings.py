"""Sections that are rows of the title block's grid."""

import pytest

from agendaparse.extractors.reports.grids import grid_kind, grid_kind_at_top
from tests.extractors.reports.build import para, report_of, table


def test_rows_with_sections_do_not_count_against_a_title_block():
    grid = table(
        ["Title", "Fees"], ["Author", "Jo Reed"], ["Month", "May"], ["Summary", "Fees rise."],
        ["Financial Implications", "It pays."], ["Legal Implications", "It is lawful."], ["Timing", "Soon"],
    )  # fmt: skip
    assert grid_kind(grid) == "labels"


def test_a_subheading_beside_a_side_heading_is_not_a_label():
    grid = table(["Title", "Fees"], ["Author", "Jo Reed"], ["Financial Implications", "First season:"])
    grid.cells[-1].blocks.append(para("Income doubles."))
    assert [found.text for found in report_of([grid]).implications] == ["First season: Income doubles."]


def test_a_known_label_beside_a_side_heading_is_read():
    grid = table(["Title", "Fees"], ["Author", "Jo Reed"], ["Summary", "Fees rise.", "Wards: Quay"])
    assert report_of([grid]).wards == "Quay"


@pytest.mark.parametrize(
    ("rows", "is_title_block"),
    [
        ([["Author", "Jo Reed"], ["Fees rise."], ["Costs fall."], ["Berths fill."]], True),
        ([["Author", "Jo Reed"], ["Berths", "40"], ["Buoys", "12"], ["Slips", "3"]], False),
        ([["Author: Jo Reed"], ["Berths", "40"], ["Buoys", "12"], ["Slips", "3"]], False),
    ],
)
def test_half_the_rows_of_a_title_block_are_labelled_apart_from_text(rows, is_title_block):
    assert (grid_kind(table(["Title", "Fees"], *rows)) == "labels") is is_title_block


@pytest.mark.parametrize(("corner", "kind"), [("", None), ("Item", "labels")])
def test_a_numbered_row_under_a_header_is_not_a_title_block(corner, kind):
    assert (
        grid_kind_at_top(table([corner, "Title", "Leader", "Date"], ["1", "Tides", "Jo", "May"], header=True)) == kind
    )
