"""Tables with no paragraph between them."""

import pytest

from tests.readers.word.build import docx, row, table
from tests.readers.word.reading import items

SIDES = "".join(f'<w:{side} w:val="single"/>' for side in ("top", "left", "bottom", "right"))
HEADER = row("Payee", "Details", "Amount")
PAYMENT = row("Reed Fencing", "Gate", "£31.50")


@pytest.mark.parametrize(
    ("following", "expected"),
    [
        ([[PAYMENT, PAYMENT]], 1),
        ([[HEADER, PAYMENT]], 1),
        ([[row("Total", "£31.50")], [PAYMENT, PAYMENT]], 1),
        ([[row("June")], [PAYMENT, PAYMENT]], 1),
        ([[row("Item", "Subject", "Decision"), row("1", "Pier", "Agreed")]], 2),
        ([[row("1", "Pier"), row("2", "Lamps")], [row("3", "Dues"), row("4", "Steps")]], 2),
    ],
)
def test_another_header_or_other_columns_start_a_table(following, expected):
    borders = f"<w:tblBorders>{SIDES}</w:tblBorders>"
    body = "".join(table(*rows, properties=borders) for rows in [[HEADER, PAYMENT], *following])
    assert len(items(docx(body))) == expected
