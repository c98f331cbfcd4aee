"""Line breaks judged by their wording, and text whose lines break at any point."""

from __future__ import annotations

import pytest

from agendaparse.grammar.line_breaks import Break, is_ragged, judge_break, ragged_paragraphs

RAGGED = """The clerk
reported that the contractor had been asked to repair the roof of the hall.
Members
asked whether the insurers had agreed to meet most of the cost of the work.
It was
confirmed that the Harbour Master would write to the tenants before the winter.
"""


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [
        ("The report of", "Ann Ash", Break.INSIDE),
        ("The report", "was noted.", Break.INSIDE),
        ("moved by Cllr.", "Ash", Break.INSIDE),
        ("held on 4", "May 2031", Break.INSIDE),
        ("held on 4 May", "2031.", Break.INSIDE),
        ("It was noted.", "the next", Break.END),
        ("Harbour fees", "Members met.", Break.UNKNOWN),
    ],
)
def test_a_break_is_judged_by_its_wording(above, below, expected):
    assert judge_break(above, below) is expected


def test_only_early_breaks_make_a_text_ragged():
    assert is_ragged(RAGGED)
    wrapped = "The clerk reported that the contractor had been asked to\nrepair the roof before the winter frost.\n"
    assert not is_ragged(wrapped * 5)


@pytest.mark.parametrize(
    "paragraphs",
    [
        "4.   Pier / Fees and Charges | (Paper 12)",
        "4.   Apologies | Councillors / Ash and Elm",
        "5. / Pier Fees | There were no questions.",
        "· / Fees rise in May. | · / Dues fall.",
        "That the Pier / Committee: | a.   Let / the kiosk | Carried",
        "In / Attendance | Harbour / Master",
        "Type of paper: | Routine | Written by: | Ann Ash",
        "The plan titled “Safer / Moorings” was received.",
        "6.   Petition / - Mill Lane",
    ],
)
def test_ragged_lines_are_rejoined(paragraphs):
    found = ragged_paragraphs(RAGGED + paragraphs.replace(" / ", "\n").replace(" | ", "\n"))
    assert " | ".join(map(" / ".join, found[3:])) == paragraphs
