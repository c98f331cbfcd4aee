"""The amount that was paid in each row of a list."""

import pytest

from agendaparse.grammar.tables.amounts_paid import PrintedPayment, amounts_paid
from agendaparse.grammar.tables.payments import pounds_of


def paid(header, *rows):
    """The amounts of a list whose second column is printed as paid. "|" divides the cells."""
    cells = [row.split("|") for row in rows]
    return amounts_paid(header.split("|"), [PrintedPayment(row, 1, pounds_of(row[1])) for row in cells])


@pytest.mark.parametrize(
    ("header", "row", "pounds"),
    [
        ("Payee|Net|VAT", "Oak Ltd|50.00|10.00", 60),
        ("Payee|Net|VAT", "Oak Ltd|50.00|3.10", 53.1),
        ("Payee|Net|VAT", "Oak Ltd|50.00|", 50),
        ("Payee|Net|VAT", "Oak Ltd refund|-50.00|-10.00", -60),
        ("Payee|Amount|VAT", "Oak Ltd|50.00|10.00", 60),
        ("Payee|Amount|VAT", "Oak Ltd|100.00|17.50", 117.5),
        ("Payee|Amount ex VAT|VAT", "Oak Ltd|50.00|3.10", 53.1),
        ("", "Oak Ltd|£50.00|£10.00", 60),
        ("", "Oak Ltd|£50.00|+ £10.00 VAT", 60),
        ("", "Oak Ltd|£50.00|(plus VAT of £10)", 60),
        # The VAT is included, or there is none
        ("Payee|Amount|VAT", "Oak Ltd|60.00|10.00", 60),
        ("Payee|Gross|VAT", "Oak Ltd|50.00|10.00", 50),
        ("Payee|Amount paid|VAT", "Oak Ltd|50.00|3.10", 50),
        ("Payee|Amount|Goods|VAT", "Oak Ltd|53.10|50.00|3.10", 53.1),
        ("Payee|Amount|VAT No", "Oak Ltd|50.00|10", 50),
        ("Payee|Amount|Balance", "Oak Ltd|50.00|10.00", 50),
        ("Payee|Amount|VAT included", "Oak Ltd|50.00|3.10", 50),
        ("Payee|Amount", "Oak Ltd £50 + VAT|£60.00", 60),
        ("Payee|Amount", "Essex VAT Services|£60.00", 60),
        ("Payee|Net pay", "A Ash|50.00", 50),
        ("Payee|Amount|VAT", "Oak Ltd|117.50|17.50", 117.5),
        ("Payee|Amount", "Oak Ltd + £10.00 VAT|£60.00", 60),
        # Nothing shows that the printed amount is not what was paid
        ("Payee|Amount|VAT", "Oak Ltd|50.00|3.10", 50),
        ("Payee|Net", "Oak Ltd|50.00", 50),
        # The list does not show the amount
        ("Payee|Net of VAT", "Oak Ltd|50.00", None),
        ("Payee|Amount ex VAT", "Oak Ltd|50.00", None),
        ("", "Oak Ltd|£50.00|plus VAT", None),
        ("Payee|Amount", "Oak Ltd + VAT|£50.00", None),
    ],
)
def test_an_amount_has_its_vat(header, row, pounds):
    assert paid(header, row) == [pounds]


def test_one_row_shows_that_the_amounts_of_a_list_include_their_vat():
    assert paid("Payee|Amount|VAT", "Oak Ltd|60.00|10.00", "Elm Ltd|50.00|3.10") == [60, 50]


def test_one_row_shows_that_the_amounts_of_a_list_lack_their_vat():
    assert paid("Payee|Amount|VAT", "Oak Ltd|50.00|10.00", "Elm Ltd|50.00|3.10") == [60, 53.1]


@pytest.mark.parametrize(
    ("rows", "pounds"),
    [
        (["Oak Ltd|-50.00", "Elm Ltd|-6.00"], [50, 6]),
        (["Oak Ltd|-50.00", "Elm Ltd|-6.00", "Fir Ltd|9.00"], [50, 6, None]),
        (["Annual return|-50.00"], [50]),
        (["Credit card|-50.00"], [50]),
        (["Oak Ltd|50.00", "Elm Ltd|-6.00"], [50, -6]),
        (["Oak Ltd refund|-50.00", "Elm Ltd credit note|-6.00"], [-50, -6]),
    ],
)
def test_only_a_credit_is_negative(rows, pounds):
    assert paid("Payee|Amount", *rows) == pounds
