"""The last day of a reporting period, which is known only if its year is printed."""

import pytest

from agendaparse.grammar.tables.periods import last_day


@pytest.mark.parametrize(
    ("period", "expected"),
    [
        ("Quarter 3, 2031/32", "2031-12-31"),
        ("Q4 (2031-32)", "2032-03-31"),
        ("Half Year 1 2031/32", "2031-09-30"),
        ("Year End 2031/32", "2032-03-31"),
        ("Quarter 2, 1st July 2031 - 30th Sept 2031", "2031-09-30"),
        ("Quarter 2, July to September 2032", "2032-09-30"),
        ("Quarter 2, 1999/00", "1999-09-30"),
        ("Quarter 2 2032", "None"),  # of the calendar or of a financial year
        ("Quarter 2", "None"),
    ],
)
def test_last_day_of_a_period(period: str, expected: str) -> None:
    assert str(last_day(period)) == expected
