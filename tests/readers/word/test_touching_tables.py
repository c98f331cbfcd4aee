"""Tables with no paragraph between them."""

import pytest

from tests.readers.word.build import cell, docx, row, table
from tests.readers.word.reading import items
from tests.support.limits import known_limit

SIDES = "".join(f'<w:{side} w:val="single"/>' for side in ("top", "left", "bottom", "right"))
BORDERS = f"<w:tblBorders>{SIDES}</w:tblBorders>"
HEADER = row("Payee", "Details", "Amount")
PAYMENT = row("Reed Fencing", "Gate", "£31.50")
MERGED = row(cell("Wages", '<w:gridSpan w:val="2"/>'), "£90.00")
ITEMS = [row("Ref", "Business", "Who"), row("1", "Pier", "Clerk")]


@pytest.mark.parametrize(
    ("following", "expected"),
    [
        ([[PAYMENT, PAYMENT]], 1),
        ([[HEADER, PAYMENT]], 1),
        ([[MERGED, MERGED]], 1),
        ([[row("1", "Pier")], [row("2", "Lamps")]], 2),
        ([[row("Ref", "Business", "Upshot"), ITEMS[1]]], 2),
        ([ITEMS, [row("2", "Dues"), row("3", "Steps")]], 2),
        ([[row("Total", "£31.50")], [PAYMENT, PAYMENT]], 1),
        ([[row("June")], [PAYMENT, PAYMENT]], 1),
        ([[row("Item", "Subject", "Decision"), row("1", "Pier", "Agreed")]], 2),
        ([[row("1", "Pier"), row("2", "Lamps")], [row("3", "Dues"), row("4", "Steps")]], 2),
        known_limit(
            [[row("Plot", "Tenant", "Rent"), row("North", "Ash", "£20.00")]],
            2,
            reason="A touching table with equally many columns is more rows, unless its header has usual names.",
        ),
    ],
)
def test_another_header_or_other_columns_start_a_table(following, expected):
    body = "".join(table(*rows, properties=BORDERS) for rows in [[HEADER, PAYMENT], *following])
    assert len(items(docx(body))) == expected


def test_payments_between_numbered_rows_do_not_divide_them():
    parts = [[row("1", "Pier"), row("2", "Payments")], [HEADER, PAYMENT], [row("3", "Lamps")]]
    assert len(items(docx("".join(table(*rows, properties=BORDERS) for rows in parts)))) == 1


@pytest.mark.parametrize(
    "above",
    [
        ITEMS,
        known_limit(
            [row("1", "Pier"), row("2", "Payments")],
            reason="A table that touches numbered rows without a header is read as more of them.",
        ),
    ],
)
def test_a_table_below_numbered_rows_is_a_table_of_its_own(above):
    body = "".join(
        table(*rows, properties=BORDERS)
        for rows in [above, [row("Item", "Subject", "Decision"), row("1", "Pier", "Agreed")]]
    )
    assert len(items(docx(body))) == 2
