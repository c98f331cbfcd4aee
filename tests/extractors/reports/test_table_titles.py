"""Small tables and their captions in the body of a report."""

from dataclasses import replace

import pytest

from tests.extractors.reports.build import items, report, report_of, table

TOP = "Report to: Cabinet\nTitle: Harbour Plan\n# Summary\nThe harbour is underspent.\n"
ROWS = "| Service | Variance\n| Quay | 1,200\n| Ferry | 3,400\n"


def test_the_title_under_the_number_of_a_table_heads_no_section():
    found = report(f"{TOP}# Table 1\n# Harbour Variances\n{ROWS}Fuel was cheap.\n# Background\nIt is old.")
    assert found.tables[0].title == "Table 1 Harbour Variances"
    assert found.executive_summary == "The harbour is underspent. Fuel was cheap."


@pytest.mark.parametrize(
    ("line", "expected"),
    [("Harbour Variances", "Table 1 Harbour Variances"), ("£000", "Table 1"), ("Fuel was cheap.", "Summary")],
)
def test_a_plain_title_under_the_number_of_a_table_is_its_caption(line, expected):
    assert report(f"{TOP}# Table 1\n{line}\n{ROWS}").tables[0].title == expected


@pytest.mark.parametrize(
    "above",
    [
        "# Table 1 Last Year\n# Harbour Variances",
        f"{ROWS}# Table 1\n# Harbour Variances",
        "# Table 1\n# 2. Harbour Variances",
    ],
)
def test_a_heading_after_another_caption_stays_one(above):
    assert report(f"{TOP}{above}\n{ROWS}").tables[-1].title.removeprefix("2. ") == "Harbour Variances"


@pytest.mark.parametrize(("words", "count"), [("Total of the", 1), ("being the total of the", 0)])
def test_sums_before_their_names_are_a_table(words, count):
    sums = table(["£40m", f"{words} loans"], ["£12m", f"{words} grants"], ruled=False)
    assert len(report_of([*items(TOP), replace(sums, method="tagged")]).tables) == count


@pytest.mark.parametrize(
    "between",
    [
        f"# Table 1: Last Year\n{ROWS}Fuel was cheap.",
        f"# Chart of last year\n{ROWS}Fuel was cheap.",
        "# PLEASE NOTE:\nFuel was cheap.",
        "# Figure 1: Visits\nVisits rose.",
        "# The ferry will not run in winter.\nFuel was cheap.",
    ],
)
def test_a_table_without_a_caption_has_the_heading_of_its_section(between):
    assert report(f"{TOP}# Spending\n{between}\n{ROWS}").tables[-1].title == "Spending"
