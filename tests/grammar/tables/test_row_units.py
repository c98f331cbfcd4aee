"""A charge, a count or a rate at the foot of a budget is not in its thousands."""

import pytest

from agendaparse.grammar.tables.money_columns import read_money

THOUSANDS = ("£000", "21,250", "4,480", "16,770")
MILLIONS = ("£m", "21.2", "4.4", "16.8")


@pytest.mark.parametrize(
    ("column", "label", "text", "expected"),
    [
        (THOUSANDS, "Band D council tax", "336.58", 336.58),
        (THOUSANDS, "Council tax at Band D", "337", 337),
        (THOUSANDS, "Average weekly rent", "98.40", 98.4),
        (MILLIONS, "Harbour share of the Band D bill", "1,336.58", 1336.58),
        (THOUSANDS, "Mooring", "£12.50", 12.5),
        (THOUSANDS, "Mooring", "12.50", "unclear"),
        (THOUSANDS, "Tax as Band D equivalent", "336.58", "unclear"),
        (THOUSANDS, "Band D equivalent properties", "52,900", "not money"),
        (MILLIONS, "Estimated tax base for 2031/32", "52,900", "not money"),
        (THOUSANDS, "Council tax base number", "52,900", "not money"),
        (MILLIONS, "Assumed collection rate", "98.6", "not money"),
        (THOUSANDS, "Rate of interest", "4.5", "not money"),
        (THOUSANDS, "Rise in Band D", "410", 410_000),
        (THOUSANDS, "Change in collection rate", "120", 120_000),
        (THOUSANDS, "Collection rate", "250", 250_000),
        (THOUSANDS, "Tax base - growth", "95", 95_000),
        (THOUSANDS, "Tax base growth", "95", 95_000),
        (THOUSANDS, "Investment properties", "310", 310_000),
        (THOUSANDS, "Lamps", "12.5", 12_500),
        (THOUSANDS, "Band D council tax", "£1.2m", 1_200_000),
        (MILLIONS, "Debt to income ratio", "3.8", "not money"),
        (MILLIONS, "Interest cover (times)", "3.8", "not money"),
        (MILLIONS, "Levy of 0.2p in the £", "2.4", 2_400_000),
        (MILLIONS, "Lamps", "0.25", 250_000),
    ],
)
def test_the_last_row_has_its_own_unit_or_that_of_its_column(column, label, text, expected):
    header, *figures = column
    *above, (_, cell) = read_money(["Item", header], [*(["Piers", figure] for figure in figures), [label, text]])
    assert (cell.amount.pounds or ("unclear" if cell.is_money else "not money")) == expected
    assert {row[1].amount.unit for row in above} == {header}
