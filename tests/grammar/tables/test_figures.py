"""The frame of a printed table has one scale in a column, and references as text."""

import pytest

from agendaparse import Table


@pytest.mark.parametrize(
    ("header", "cells", "expected", "unit"),
    [
        ("Cost", "£500k £1.2m £750", [500_000, 1_200_000, 750], "£"),
        ("Cost", "£0.5m £1.2m", [0.5, 1.2], "£m"),
        ("Cost £000", "4 - (2)", [4, -2], "£000"),
        ("Cost", "£500k - £1m 4%", [500_000, 1_000_000, 4], None),
        ("Cost", "£1m 4%", [1, 4], None),
        ("Rise", "1.5% 4%", [1.5, 4], "%"),
        ("Visits", "1.2m 3M", [1.2, 3], None),
        ("Visits", "1.2m 500k", ["1.2m", "500k"], None),
        ("Visits", "1.2m 900", ["1.2m", "900"], None),
        ("Score", "1.1 1.10 2CR", [1.1, 1.1, -2], None),
        ("Balance £", "40Dr 505² 6[1] 8‡", [40, 505, 6, 8], "£"),
        ("Area", "40m² 50m²", ["40m²", "50m²"], None),
        ("Hours", "7.5 2", [7.5, 2], None),
        ("Ref", "1.1 1.10", ["1.1", "1.10"], None),
        ("Para", "(1) (2)", ["(1)", "(2)"], None),
        ("Average no.", "1.5 2.5", [1.5, 2.5], None),
        ("Change in number", "(3) 4", [-3, 4], None),
        ("Ref", "1 2", [1, 2], None),
        ("Account", "0412 1413", ["0412", "1413"], None),
        ("Berths", "1 two", ["1", "two"], None),
        ("Berths", "- -", ["-", "-"], None),
    ],
)
def test_a_column_is_numeric_only_if_nothing_is_lost(header, cells, expected, unit):
    frame = Table(columns=("Site", header), rows=[("Quay", cell) for cell in cells.split()]).to_frame()
    assert (frame[header].dropna().tolist(), frame.attrs["units"].get(header)) == (expected, unit)


@pytest.mark.parametrize(
    ("cell", "expected"), [("Cr 12", -12), ("CR 1,250", -1250), ("Dr 40", 40), ("CR 1", "CR 1"), ("CR7", "CR7")]
)
def test_a_credit_may_be_marked_before_its_figure(cell, expected):
    assert Table(columns=("Site", "Entry"), rows=[("Quay", cell)]).to_frame()["Entry"].tolist() == [expected]


@pytest.mark.parametrize(("header", "expected"), [("Task", "1.10"), ("FTE", 1.1), ("Fee £", 1.1)])
def test_a_first_column_has_references_unless_it_measures(header, expected):
    assert Table(columns=(header, "Site"), rows=[("1.10", "Quay")]).to_frame()[header].tolist() == [expected]


def test_a_count_of_staff_below_sums_of_money_is_not_in_pounds():
    frame = Table(rows=[("Revenue", "£2.5m"), ("Capital", "£1m"), ("Full-time equivalent posts", "61.5")]).to_frame()
    assert (frame["column 2"].tolist(), frame.attrs["units"]) == ([2.5, 1, 61.5], {})


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("4.5 3.25", [4.5, 3.25]),
        ("4.5 4.2", [4.5, 4.2]),
        ("101.50 99.10 7", [101.5, 99.1, 7]),
        ("(12) 4", [-12, 4]),
        ("-1.5 1,002.5", [-1.5, 1002.5]),
        ("1 1.9 - 1.11 2.1", ["1", "1.9", "-", "1.11", "2.1"]),
        ("3.4 1.10", ["3.4", "1.10"]),
    ],
)
def test_a_first_column_is_text_only_if_it_numbers_the_rows(cells, expected):
    table = Table(columns=("North", "Site"), rows=[(cell, "Quay") for cell in cells.split()])
    assert table.to_frame().North.tolist() == expected
