"""Plain text whose lines break at any point."""

import pytest

from agendaparse.readers.text.ragged_lines import is_ragged, ragged_paragraphs
from tests.support.limits import known_limit

RAGGED = """The clerk
reported that the contractor had been asked to repair the roof of the hall.
Members
asked whether the insurers had agreed to meet most of the cost of the work.
It was
confirmed that the Harbour Master would write to the tenants before the winter.
"""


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
        "Type of paper: / Routine | Written by: / Ann Ash",
        "The plan titled “Safer / Moorings” was received.",
        "6.   Petition / - Mill Lane",
        known_limit(
            "Ann / Ash | Bo / Elm", reason="Lines are rejoined by their wording, so names are divided wrongly."
        ),
    ],
)
def test_ragged_lines_are_rejoined(paragraphs):
    found = ragged_paragraphs(RAGGED + paragraphs.replace(" / ", "\n").replace(" | ", "\n"))
    assert " | ".join(map(" / ".join, found[3:])) == paragraphs
