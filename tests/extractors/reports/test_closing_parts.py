"""The officers' advice, their details and the record at the end of a report."""

import pytest

from tests.extractors.reports.build import grid, heading, items, report, report_of

TOP = "Report to: Cabinet\nTitle: Harbour Plan\n# 1. Background\n1.1 The channel has silted up.\n"


def advice(title, subheading):
    found = report(f"{TOP}# 2. {title}\n2.1 It costs £9,000.\n## {subheading}\n2.2 A licence is needed.")
    return [implication.text for implication in found.implications]


@pytest.mark.parametrize("subheading", ["Director of Legal and Governance", "Head of Law", "Legal"])
def test_each_adviser_under_a_joint_heading_gives_an_implication(subheading):
    assert advice("Financial and Legal Implications", subheading) == ["It costs £9,000.", "A licence is needed."]


@pytest.mark.parametrize(
    ("title", "subheading"),
    [
        ("Financial Implications", "Director of Finance"),
        ("Financial and Legal Implications", "Head of Harbours"),
        ("Financial and Legal Implications", "Financial Year 2031"),
    ],
)
def test_another_subheading_only_divides_the_advice(title, subheading):
    assert advice(title, subheading) == [f"It costs £9,000. {subheading} A licence is needed."]


@pytest.mark.parametrize("label", ["Chief Officer", "Director"])
def test_a_senior_officer_among_the_contacts_keeps_name_and_number(label):
    found = report(
        f"""{TOP}Report Author: Bo Elm - Harbour Manager
        Tel: 01632 960111
        {label}: Jo Fir - Director of Place
        Tel: 01632 960222"""
    )
    assert [(officer.name, officer.telephone) for officer in found.contact_officers] == [
        ("Bo Elm", "01632 960111"),
        ("Jo Fir", "01632 960222"),
    ]


def test_the_closing_record_gives_fields_and_no_part_of_the_outline():
    record = grid(
        "*Report deadline | 2 May 2030",
        "*Key decision report | Yes",
        "*Background information / *Harbour studies | Survey of the Channel",
        "*Appendices | Appendix 1 - Chart",
    )
    found = report_of([*items(TOP), heading("Report History"), record])
    assert "Report History" not in [part.heading for part in found.content]
    assert [paper.title for paper in found.background_papers] == ["Survey of the Channel"]
    assert (found.key_decision, found.appendices) == (True, ("Appendix 1 - Chart",))


HISTORY = (
    "*Report deadline | 2 May 2030",
    "*Date sent | 1 May 2030",
    "*Key decision report | Yes",
    "*Appendices | None",
)


@pytest.mark.parametrize(
    ("title", "rows", "titles"),
    [
        ("Report History", HISTORY, ["Report History"]),
        ("Report History", HISTORY[1:], []),
        ("Timetable", HISTORY, []),  # it is text of that section
    ],
)
def test_a_closing_record_with_unread_values_is_a_table(title, rows, titles):
    found = report_of([*items(TOP), heading(title), grid(*rows)])
    assert [table.title for table in found.tables] == titles
    assert found.key_decision is True


@pytest.mark.parametrize(
    ("rows", "count"),
    [
        ("| HS - Harbour Services | FS - Ferry Services |\n| PS - Pier Services | TS - Tide Services |", 1),
        ("| Name | Post | Office |\n| Bo Elm | Clerk | Quay |\n| Jo Fir | Pilot | Pier |", 0),
        ("| Desk | Hours | Line |\n| Quay | Days | 01632 960111 |\n| Pier | Nights | Closed |", 0),
    ],
)
def test_a_table_under_the_contacts_is_kept_unless_it_lists_them(rows, count):
    found = report(f"{TOP}# Contact details\nAnn Ash, Clerk\n{rows}")
    assert [table.title for table in found.tables] == [None] * count


def test_a_table_of_one_row_is_kept_once():
    (total,) = report(TOP + "| Total | 345.0 | 290.0 |\nThe pier is old.\n" * 2).tables
    assert total.rows == (("Total", "345.0", "290.0"),)


def test_a_table_below_the_closing_record_is_not_repeated_in_it():
    below = ("*Officers consulted |  | ", "*Officer | *Asked | *Replied", "Clerk | Yes | No", "Pilot | Yes | Yes")
    record = grid(*(f"{row} | " for row in ("*Report author | Ann Ash", "*Version | Final", *HISTORY[:3])), *below)
    record.cells[-12].colspan = 3
    history, consulted = report_of([*items(TOP), heading("Audit Trail"), record]).tables
    assert (history.rows[-1][0], consulted.rows[-1][0]) == ("Key decision report", "Pilot")
