"""Amounts in table cells."""

import pytest

from agendaparse.grammar.numbers.amounts import Amount, read_amount
from agendaparse.grammar.numbers.units import unit_of


@pytest.mark.parametrize(
    ("text", "amount"),
    [
        ("1,204.50", Amount(1204.5)),
        ("(4,022)", Amount(-4022)),
        ("-86.00", Amount(-86)),
        ("−86", Amount(-86)),
        ("£ 48.00", Amount(48, "£")),
        ("-£1.2m", Amount(-1.2, "£m")),
        ("£12k", Amount(12, "£000")),
        ("107%", Amount(107, "%")),
        ("(333%)", Amount(-333, "%")),
        (".5", Amount(0.5)),
        ("²", None),
        ("-", None),
        ("", None),
        ("12 Ash Road", None),
        ("(12", None),
        ("1,20", None),
        ("2031/32", None),
    ],
)
def test_read_amount(text, amount):
    assert read_amount(text) == amount


@pytest.mark.parametrize(
    ("text", "unit"),
    [("Budget £’000", "£000"), ("Cost (£m)", "£m"), ("Variance %", "%"), ("Sum £", "£"), ("Homes", None), (None, None)],
)
def test_unit_of(text, unit):
    assert unit_of(text) == unit


def test_a_number_without_a_unit_takes_that_of_its_column():
    assert read_amount("(12.5)", "£000").pounds == -12500
    assert read_amount("£3", "£000").pounds == 3000
    assert read_amount("7").pounds is None
