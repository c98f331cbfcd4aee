"""Money in a table that prints few pound signs or none, and the counts beside it."""

import pytest

from agendaparse.grammar.tables.money_columns import read_money

BANDS = "Parish|Band A|Band B|Band C;Ashby|1,320.30|1,540.35|1,760.40"


@pytest.mark.parametrize(
    ("caption", "table", "expected"),
    [
        ("Council tax", BANDS, 1760.4),
        (None, BANDS, 1760.4),
        ("Council tax base", BANDS, "not money"),
        ("Homes", BANDS, "not money"),
        ("Mooring fees", "Boat|Summer|Winter;Small|12.50|8.25", 8.25),
        ("Mooring fees", "Boat|Summer|Increase;Small|12.50|4.25", "not money"),
        ("Mooring fees", "Boat|Summer|Berths;Small|12.50|40", "not money"),
        ("Mooring fees", "Boat|Summer £000|Winter;Small|12.50|8.25", "not money"),
        ("Income from fees", "Boat|Summer|Winter;Small|12.50|8.25", "not money"),
        (None, "Boat|Summer|Winter;Small|12.50|8.25", "not money"),
        (None, "Boat|Summer|Winter;Small|£12.50|8.25", 8.25),
        (None, "Boat|Summer;Small|£1,200;Medium|1,400;Large|1,900", 1900),
        (None, "Boat|Summer;Small|12.50;Medium|£14.00;Large|19.25", 19.25),
        (None, "Boat||Summer;Small|£|1,200", 1200),
        (None, "Boat||Summer|Winter;Small|£|12.50|8.25", 8.25),
        ("Capital grants", "Source|2030/31;Lottery|2,418,300", "unclear"),
        ("Visitors", "Place|2030/31;Pier|2,418,300", "not money"),
        ("Number of grants", "Source|2030/31;Lottery|2,418", "not money"),
        ("Grants", "Source|2030/31;Lottery|24", "not money"),
        (None, "Service|Budget 2030/31;Piers|2,418", "unclear"),
        (None, "Service|£ 2030/31 Budget;Piers|2,418", 2418),
        ("Summary of reserve movements", "Fund|2030/31;Piers|2,418", "unclear"),
        ("Grants to clubs", "Ward|2030/31;Ash|2,418", "unclear"),
        ("Grant applications received", "Ward|2030/31;Ash|2,418", "not money"),
        ("Households in debt", "Ward|2030/31;Ash|2,418", "not money"),
        ("Population estimates", "Ward|2030/31;Ash|2,418", "not money"),
        (None, "Measure|Outturn 2030/31;Pier visits|2,418", "not money"),
        (None, "Branch|Loans 2030/31;Quay|2,418", "not money"),
        ("Mooring fees", "Boat|Summer|Duration;Small|12.50|1.30", "not money"),
        ("Dwellings for council tax", BANDS, "not money"),
        ("Council tax for dwellings", BANDS, 1760.4),
        (None, "Ward|Surgery|Totals;Ash|Quay|2,418", "not money"),
        ("Grants", "Ward|Surgery|Totals;Ash|Quay|2,418", 2418),
        (None, "Kind|Total;Salaries|2,418", 2418),
        (None, "Ward|Health|Crime|Skills|Housing|Air|Income;Ash|9|8|7|6|5|2,418", "not money"),
        (None, "Ward|Health|Crime|Skills|Housing|Air|Income;Ash|9|8|7|6|5|24.18", 24.18),
        ("Budget", "Ward|Health|Crime|Skills|Housing|Air|Income;Ash|9|8|7|6|5|2,418", 2418),
        (None, "Hall|Weddings|Parties|Income;Ash|9|8|2,418", 2418),
        ("Reserves", "Fund|Forecast (M);Piers|2.5", 2_500_000),
        ("Piers", "Name|Span (m);East|2.5", "not money"),
        (None, "Item|2030/31 £m|2031/32;Piers|2.5|2.6", 2_600_000),
        ("Savings (£000)", "Service|Saving 2031/32|Berths;Piers|120|12", "unclear"),
        ("Savings (£000)", "Service|Saving 2031/32|Transfers;Piers|120|12", 12_000),
        ("Savings (£000)", "Service|Saving 2031/32|Berths;Piers|120|1,200", 1_200_000),
        ("Savings (£000)", "Service|Piers|Berths;Staff|120|12", 12_000),
        (None, "Body|A|B;County|£1,020|£1,190;Town|£140|£163;Homes in each|9,310|11,420", "not money"),
        (None, "Body|A;County|£1,020.00;Town|£140.00;Homes in each|9,310", "not money"),
        (None, "Body|A;County|£1,020;Town|£140;Police|310", 310),
        (None, "Body|A|B;County|£10.00|£11.00;Town|£1.00|£2.00;Police|3.50|4.50", 4.5),
        (None, "Body|A|B;County|£10|£11;Town|£1|£2;Total|11|13", 13),
    ],
)
def test_the_last_cell_is_money_only_if_its_table_shows_that(caption, table, expected):
    headers, *rows = (row.split("|") for row in table.split(";"))
    cell = list(read_money(headers, rows, [caption]))[-1][-1]
    assert (cell.amount.pounds or ("unclear" if cell.is_money else "not money")) == expected


def test_a_number_that_names_its_row_is_no_money():
    rows = read_money(["Bedrooms", "Rent"], [["1", "96.40"], ["2", "108.15"]], ["Weekly rents (£)"])
    assert [[cell.is_money for cell in row] for row in rows] == [[False, True]] * 2
