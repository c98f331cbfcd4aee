"""Figures in another scale start another table, so that no sum is read a thousand times too small."""

import pytest

from tests.layout.tables.build import Canvas
from tests.layout.tables.spreadsheets import parse_pages, parse_sheet, print_sheet, tables_of

WIDTHS = [170, 90, 90]
FIRST = "*Moorings|Old £000|New £000\nSkiff|1,250|1,310\nSloop|480|505"
ROWS = "Stall|41.2|44.0\nPitch|11.1|9.5"


def on_the_next_page(second):
    pages = [Canvas(1), Canvas(2)]
    for page, sheet in zip(pages, (FIRST, second), strict=True):
        print_sheet(page, sheet, WIDTHS, "gridlines")
    return parse_pages(pages)


def after_a_blank_row(second):
    return parse_sheet(f"{FIRST}\n\n{second}", WIDTHS, "borders", tagged=False)


@pytest.mark.parametrize("read", [on_the_next_page, after_a_blank_row])
@pytest.mark.parametrize(("scale", "count", "stall"), [("£m", 2, 41_200_000), ("£000", 1, 41_200)])
def test_a_row_of_units_starts_a_table_only_if_it_has_another_scale(read, scale, count, stall):
    pack = read(f"*Markets|{scale}|{scale}\n{ROWS}")
    assert len(tables_of(pack)) == count
    assert {1_250_000, stall} <= {figure.pounds for figure in pack.figures()}
