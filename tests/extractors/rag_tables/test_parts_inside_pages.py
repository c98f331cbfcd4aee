"""A ruled table whose header is repeated, or whose row is cut, in the middle of a page."""

import pytest

from agendaparse import parse
from tests.extractors.rag_tables.builders import read_one, table
from tests.pipeline.printing import typeset

WIDTHS = [(50, 200, 100, 100), (70, 160, 90, 130), (50, 200, 100, 100)]  # so that layout does not join the parts
HEADER = "**Ref**\t**Action**\t**Lead**\t**Status**"
FIRST = f"# Action Plan\n\n{HEADER}\nH1\tDredge\tClerk\tGreen\nH2\tPaint the railings along\tWarden\tAmber"
LAST = f"{HEADER}\nH4\tPrint a guide\tClerk\tRed\nH5\tLight the quay\tClerk\tGreen"


def rows_of(text):
    return [{row.ref: row.title for row in table.rows} for table in parse(typeset(text, WIDTHS)).rag_tables]


def test_the_end_of_a_row_may_have_a_grid_of_its_own():
    (rows,) = rows_of(f"{FIRST}\n\n\tthe north quay\t\t\n\n{LAST}")
    assert (list(rows), rows["H2"]) == (["H1", "H2", "H4", "H5"], "Paint the railings along the north quay")


@pytest.mark.parametrize("row", ["\tSigned\t\t", "Note\tsee the map\t\t"])
def test_another_grid_is_not_the_end_of_a_row(row):
    assert rows_of(f"{FIRST}\n\n{row}") == [{"H1": "Dredge", "H2": "Paint the railings along"}]


def test_the_rows_above_a_repeated_header_are_kept():
    (rows,) = rows_of(f"{FIRST}\n\nH3\tMend the wall\tWarden\tRed\n{LAST}")
    assert list(rows) == ["H1", "H2", "H3", "H4", "H5"]


@pytest.mark.parametrize("row", ["Colours\tRed\tAmber\tGreen", "Quays\t\t\t"])
def test_a_key_or_a_title_above_a_repeated_header_is_no_row(row):
    assert [ref for rows in rows_of(f"{FIRST}\n\n{row}\n{LAST}") for ref in rows] == ["H1", "H2", "H4", "H5"]


def test_a_part_without_a_header_continues_after_a_column_of_two_fields():
    first = table(
        ["Ref", "Action", "Lead and Target Date", "Status"],
        ["H1", "Dredge", "Clerk|June 2030", "Green"],
        ["H2", "Paint the railings", "Warden|July 2030", "Amber"],
    )
    later = table(["H3", "Mend the wall", "Warden|May 2031", "Red"], header=False)
    found = read_one(first, later)
    assert [(row.ref, row.status) for row in found.rows] == [("H1", "green"), ("H2", "amber"), ("H3", "red")]
