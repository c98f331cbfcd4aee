"""The marks of single lines."""

import pytest

from agendaparse.grammar.paper_marks import Mark, marks_in


@pytest.mark.parametrize(
    ("text", "marks"),
    [
        ("Prepared by Jo Fir", {Mark.AUTHOR, Mark.WRITER}),
        ("Lead Officer - Jo Fir", {Mark.AUTHOR}),
        ("Chief Officer – Parks", set()),
        ("--- Report: Fees ---", {Mark.REPORT_HEADING}),
        ("Officer report", {Mark.REPORT_HEADING}),
        ("Police report", {Mark.REPORT_TOPIC}),
        ("Background paper", set()),
        ("Item 2 - Minutes of 4 May", {Mark.ITEM_HEADING, Mark.MINUTES_HEADING}),
        ("Minutes will be taken by Jo Fir", set()),
        ("Agenda, minutes and reports", set()),
        ("Members are asked to agree.", {Mark.RECOMMENDATION}),
        ("Members are requested to attend.", set()),
        ("Decision: Approved", {Mark.DECISION}),
        ("Decision: Pending", set()),
        ("The motion was carried.", {Mark.DECISION}),
        ("The work was carried out.", set()),
        ("Attendance was poor.", set()),
        ("The meeting closed at 9 pm.", {Mark.CLOSE}),
        ("The Committee rose at 1.00 pm for lunch.", set()),
    ],
)
def test_marks_of_a_line(text, marks):
    assert marks_in(text) == marks
