"""A budget is no list of payments, whatever heads its rows."""

import pytest

from agendaparse.grammar.tables.money_columns import read_money


@pytest.mark.parametrize(
    ("headers", "payments"),
    [
        (["Service", "Budget £", "Expenditure £"], 0),
        (["Service", "2030/31 £", "Total 2031/32 £"], 0),
        (["Service", "Net £m", "Gross £m"], 0),
        (["Service", "Net £", "Gross £"], 2),
        (["Payee", "Budget £", "Amount £"], 2),
    ],
)
def test_the_columns_outrank_a_heading(headers, payments):
    rows = [["Expenditure", "", ""], ["Piers", "50", "60"], ["Ferries", "20", "24"]]
    assert sum(cell.payment for row in read_money(headers, rows) for cell in row) == payments
    assert sum(cell.payment for row in read_money([], [headers, *rows]) for cell in row) == payments
