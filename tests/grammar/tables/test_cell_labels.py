"""The label and the year of a table's last cell."""

import pytest

from agendaparse.grammar.tables.cell_labels import label_rows

LONG = "Licences for boats" + ", whatever their size" * 6


@pytest.mark.parametrize(
    ("table", "label", "year"),
    [
        ("Item|2030-31 £m;Piers|5", "Piers · 2030-31 £m", "2030/31"),
        ("Year|Dues £;2030/31|5", "2030/31 · Dues £", "2030/31"),
        ("Year|Dues £;2030|5", "2030 · Dues £", None),
        ("Item|2031/32;Savings of 2030/31|5", "Savings of 2030/31 · 2031/32", "2031/32"),
        ("Item|Last year;Savings of 2030/31|5", "Savings of 2030/31 · Last year", None),
        ("Item|March 2032;Savings of 2030/31|5", "Savings of 2030/31 · March 2032", None),
        ("2029/30|Item|2030/31;(3,000)|Piers|5", "Piers · 2030/31", "2030/31"),
        ("Band|£;D|5", "Band D · £", None),
        ("Band|Share|£;A|6/9|5", "Band A · 6/9 · £", None),
        ("No.|Item|VAT?|£;7|Piers|Y|5", "Piers · £", None),
        ("Item|Old|New;Piers|n/a|5", "Piers · New", None),
        ("Item|£;Piers|;Staff|4;Boats|;Fuel|5", "Fuel · £", None),
        ("Item|£;Piers|;Staff|4;Boats|;Staff|5", "Boats · Staff · £", None),
        ("Item|VAT?|£;Piers||;Staff|N|4;Boats|N|;Staff|N|5", "Boats · Staff · £", None),
        ("Item|£;Piers|;Staff|4;Oars|n/a;Staff|5", "Piers · Staff · £", None),
        (f"Item|£;Piers|;Staff|4;{LONG}|;Staff|5", f"{LONG} · Staff · £", None),
        (f"Item|£;Piers|;Staff|4;Boats|;{LONG}|;Staff|5", "Boats · Staff · £", None),
        ("Item|£;Boats|;Staff|4;|4", "Boats · £", None),
        ("Site|Hire|£;Pier|Day|1;|Week|4;Quay|Day|2;|Week|5", "Quay · Week · £", None),
        ("Item|Budget;|2030/31;|£000;Piers|5", "Piers · Budget 2030/31 £000", "2030/31"),
        ("Item|2030/31;Piers|4;Item|2031/32;Boats|5", "Boats · 2031/32", "2031/32"),
        ("Item|2030/31 Net|VAT|2031/32 Net|VAT;Piers|5|1|10|2", "Piers · 2031/32 VAT", "2031/32"),
        ("Item|2030/31|2031/32|Total;Piers|5|5|10", "Piers · Total", None),
        ("Item|2030/31|Growth|2031/32|Total;Piers|5|1|6|11", "Piers · Total", None),
    ],
)
def test_a_cell_is_named_by_its_row_and_column(table, label, year):
    headers, *rows = (row.split("|") for row in table.split(";"))
    last = label_rows(headers, rows)[-1]
    assert (last.label(len(headers) - 1), last.year(len(headers) - 1)) == (label, year)
