"""Which texts of a cell are numbers."""

import pytest

from agendaparse.grammar.tables.cell_numbers import has_only_numbers, is_amount, is_figure, is_numeric, is_numeric_data

TESTS = (is_amount, is_figure, is_numeric_data, is_numeric, has_only_numbers)


@pytest.mark.parametrize(
    ("texts", "passed"),
    [
        (["1,250", "(£1.2m)", "£1.2bn", "45p", "Cr 1,250", "-£40", "3.5 FTE", "12.5%*", "120 cr"], TESTS),
        (["7", "<5%"], TESTS[1:]),
        (["-", "n/a", "nil", "TBC"], TESTS[2:]),
        (["2031", "£000"], TESTS[3:]),
        (["1,200 1,400", "12 (5%)"], (is_numeric_data, has_only_numbers)),
        (["", "4b", "2031/32", "12 days", "12 - 15", "40m²", "Band 4"], ()),
    ],
)
def test_what_a_cell_is(texts, passed):
    for text in texts:
        assert tuple(test for test in TESTS if test(text)) == passed, text
