"""Whether a row repeats a header."""

import pytest

from agendaparse.grammar.tables.repeated_headers import repeats_header

HEADER = "Moorings|Old £000|Net budget|Band 12"


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        (HEADER, True),
        ("MOORINGS|Old (£'000)|Netbudget|Band 12", True),
        ("Moorings (continued)|Old £000|Net budget|Band 12", True),
        ("|Old £000|budget|Band 12", True),
        ("Moorings|Old £000|Net budg|Band 12", True),
        ("Moor|Old £000|Net budget|Band 12", False),
        ("Moorings|Old £000|Net budget|Band 1", False),
        ("Moorings total|Old £000|Net budget|Band 12", False),
        ("Moorings|Old £m|Net budget|Band 12", False),
        ("Moorings|||", False),
        ("|||", False),
    ],
)
def test_a_repeat_may_differ_only_as_a_copy_does(row, expected):
    assert repeats_header(dict(enumerate(row.split("|"))), dict(enumerate(HEADER.split("|")))) is expected
