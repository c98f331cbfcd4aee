"""The "Status:" in a report's title block rates none of its cards."""

import pytest

from agendaparse import parse_text

REPORT = """HARBOUR PLAN
Cabinet - 4 June 2031
{}
Recommendation to Cabinet: that progress be noted.

Ref: H1
Action: Mend the pier
Status: Green

Ref: H2
Action: Fit new lamps
Status: Red
"""


@pytest.mark.parametrize(
    "fields",
    [
        "Status: For comment",
        "Status: Decision required",
        "Report of the Clerk\nStatus: Open",
        "Status: Complete\nKey Decision: No",
        "Status: Open\nAuthor: Ann Ash",
    ],
)
def test_each_card_keeps_its_own_status(fields):
    (table,) = parse_text(REPORT.format(fields)).rag_tables
    assert [(row.title, row.status) for row in table.rows] == [("Mend the pier", "green"), ("Fit new lamps", "red")]


@pytest.mark.parametrize(("status", "below"), [("Amber", "Key Decision: No"), ("Complete", "Author: Ann Ash")])
def test_a_card_may_have_the_labels_of_a_report(status, below):
    (table,) = parse_text(REPORT.format("").replace("Green", f"{status}\n{below}")).rag_tables
    assert [row.status for row in table.rows] == [status.lower(), "red"]
