"""The label and the year of a table's last cell."""

import pytest

from agendaparse.grammar.tables.cell_labels import caption_of, label_rows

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
        ("Item|2031/32|2032/33|Total;Loan of 2030/31|5|5|10", "Loan of 2030/31 · Total", None),
        ("Year|2031/32 plan|2032/33 plan|Dues £;2030/31|5|5|10", "2030/31 · Dues £", "2030/31"),
        ("Item|2030.31;Piers|5", "Piers · 2030.31", "2030/31"),
        ("Year|Dues £;2030.31|5", "2030.31 · Dues £", "2030/31"),
        ("Fund|31 March 2031 £m;Piers|5", "Piers · 31 March 2031 £m", "2030/31"),
        ("Fund|Spent to 31 March 2031;Piers|5", "Piers · Spent to 31 March 2031", None),
        ("Item|£;Balance at 31.3.31|5", "Balance at 31.3.31 · £", "2030/31"),
        ("Item|£;2030/31|;Piers|5", "Piers · £", "2030/31"),
        (f"|Item|£;(a)|{LONG} since 2029/30 and in 2030/31|5", f"(a) · {LONG} since 2029/30 and in 2030/31 · £", None),
        (f"Item|£;{LONG} in 2030/31|5", f"{LONG} in 2030/31 · £", None),
        ("Bedrooms|Rent;1|£96;2|£108", "Bedrooms 2 · Rent", None),
        ("Type|Bedrooms|Rent;Flat|1|£96;Flat|2|£108", "Flat · Bedrooms 2 · Rent", None),
        ("Rise|Tax £;1.99%|310;2.99%|313", "Rise 2.99% · Tax £", None),
        ("Item|Piers|Boats;Staff|120|4;Staff|130|5", "Staff · Boats", None),
        ("Item|2031/32;Piers|4;Oars|New for 2030/31;Boats|5", "Boats · 2031/32", "2031/32"),
        ("Item|£;Piers|4;Oars|See the list of national harbour dues and charges 2029/30;Boats|5", "Boats · £", None),
        ("Net|VAT;10|2;20|4", "VAT", None),
        ("2030/31|2031/32;10|2;20|4", "2031/32", "2031/32"),
    ],
)
def test_a_cell_is_named_by_its_row_and_column(table, label, year):
    headers, *rows = (row.split("|") for row in table.split(";"))
    last = label_rows(headers, rows)[-1]
    assert (last.label(len(headers) - 1), last.years[-1]) == (label, year)


def labelled(table, caption=None):
    headers, *rows = (row.split("|") for row in table.split(";"))
    return label_rows(headers, rows, caption)


def test_words_after_the_figure_name_a_numbered_clause():
    assert labelled("||;(a)|£900|being the gross cost")[0].label(1) == "(a) · being the gross cost"


@pytest.mark.parametrize(
    ("caption", "table", "year"),
    [
        ("Table 2: Dues 2030/31", "Item|£;Piers|5", "2030/31"),
        ("Dues 2030/31", "Item|Budget 2030/31|Variance;Piers|5|1", "2030/31"),
        (None, "Dues 2030/31|£;Piers|5", "2030/31"),
        ("Dues 2030/31", "Item|£;Arrears of 2029/30|5", "2029/30"),
        ("Dues 2030/31 and 2031/32", "Item|£;Piers|5", None),
        ("Dues from 2030/31", "Item|£;Piers|5", None),
        ("Dues over five years, 2030/31", "Item|£;Piers|5", None),
        ("Dues 2030/31", "Item|2030/31|2031/32|Total;Piers|5|5|10", None),
        ("Halls as at 31 March 2031", "Hall|Value|Initial cost;Quay|5|4", None),
        ("Year ended 31 March 2031", "Item|2031 £|2030 £000;Piers|5|4", "2029/30"),
        ("Year ended 31 March 2031", "Item|1 April 2030;Piers|5", None),
        ("Year ended 31 March 2031", "Item|April 2030;Piers|5", None),
        ("Year ended 31 March 2031", "Item|Due by 2035;Piers|5", None),
        ("Year ended 31 December 2031", "Item|2031 £;Piers|5", None),
        ("Dues 2030/31", "Item|New|Current;Piers|5|4", None),
        ("Dues 2030/31", "Item|£;2029/30|4;2030/31|5;Total|9", None),
    ],
)
def test_a_cell_has_the_only_year_of_its_caption(caption, table, year):
    assert labelled(table, caption)[-1].years[-1] == year


@pytest.mark.parametrize("total", ["Total income", "Total piers and boats"])
def test_a_group_ends_at_its_total(total):
    rows = labelled(f"Item|£;Income|;Dues|4;{total}|4;Net cost|1;Spending|;Piers|5")
    assert [row.group for row in rows] == ["", "Income", "", "", "", "Spending"]


def test_a_stray_mark_is_no_heading():
    assert labelled("Item|£;Income|;Dues|4;²|;Rents|5")[-1].group == "Income"


@pytest.mark.parametrize(
    ("above", "introduces"),
    [("The dues are:", True), ("The dues are shown below.", True), ("Dues", True), ("Dues rose in 2030/31.", False)],
)
def test_a_sentence_is_a_caption_only_if_it_introduces_the_table(above, introduces):
    assert caption_of(None, above) == (above if introduces else None)
    assert caption_of("Table 1", above) == "Table 1"
