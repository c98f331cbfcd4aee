"""Which columns of a table are money, and which cells are payments."""

import pytest

from agendaparse.grammar.tables.money_columns import column_units, read_money
from agendaparse.grammar.tables.payments import MoneyEntry, are_payments
from agendaparse.models import Table


def grid(text):
    return [[cell.strip() for cell in line.split("|")] for line in text.split(";")] if text else [[]]


@pytest.mark.parametrize(
    ("title", "header", "rows", "units"),
    [
        (None, "Item|Amount", "Seat|650", [None, "£"]),
        (None, "Item|Net|VAT|Total", "Seat|100|20|120", [None, "£", "£", "£"]),
        (None, "Item|Total", "Seat|650", [None, "£"]),
        (None, "Item|£", "Seat|650", [None, "£"]),
        (None, "Invoice|Invoice value|Amount (inc. VAT)", "7731|650|780", [None, "£", "£"]),
        (None, "Cheque No.|Payee|Amount", "100231|Ash Ltd|650.00", [None, None, "£"]),
        ("Payments over £500", "Chq|Payee|Cost", "100231|Ash Ltd|650", [None, None, "£"]),
        ("Payments (£)", "Year|Invoice no|Paid", "2031|7731|650", [None, None, "£"]),
        ("Cheques for approval", "", "100231|Ash Ltd|650.00", [None, None, "£"]),
        ("Cheques for approval", "", "100231|Ash Ltd|650", [None, None, "£"]),
        ("Cheques for approval", "", "Ash Ltd|650.00|100231", [None, "£", None]),
        ("Savings, £000", "Service|Amount", "Parks|12", ["£000", "£000"]),
        (None, "Fund|Held", "Roof|£900;Hall|£40;Pond|75", [None, "£"]),
        (None, "Ward|Flats|Houses|Total", "Ash|12|30|42", [None, None, None, None]),
        ("Number of complaints", "Service|Total", "Parks|12", [None, None]),
        (None, "Site|Net dwellings|Amount of land", "Mill|12|3.25", [None, None, None]),
        ("Schemes costing over £500", "Scheme|Homes", "Mill|12", [None, None]),
    ],
)
def test_units_of_columns(title, header, rows, units):
    assert column_units(grid(header)[0], grid(rows), [title]) == units


@pytest.mark.parametrize(
    ("title", "header", "rows", "payments"),
    [
        ("Payments", "Payee|Net|VAT|Gross", "Ash Ltd|500.00|100.00|600.00;Total|500.00|100.00|600.00", [600]),
        ("Payments", "Payee|Amount|VAT", "Ash Ltd|600.00|100.00", [600]),
        (None, "Cheque|Payee|Amount", "100231|Ash Ltd|650;100232|Oak Ltd|50;||700", [650, 50]),
        ("Bills to pay", "", "Total Gas Ltd|650.00;Balance of fence contract|50.00", [650, 50]),
        ("Bills to pay", "", "Total Audit LLP|650.00;Elm Fencing|50.00", [650, 50]),
        ("Payments", "", "Ash Ltd|1.00;Oak Ltd|2.00;Total March outlay|3.00", [1, 2]),
        ("Payments", "", "Balance b/f|9,000.00;Ash Ltd|650.00;Closing balance|8,350.00", [650]),
        ("Payments", "", "Ash Ltd|650.00;Receipts|;Precept|9,000.00;Payments|;Oak Ltd|5.00", [650, 5]),
        ("Cash book", "Detail|Receipts|Payments|Balance", "Precept|900.00||900.00;Ash Ltd||650.00|250.00", [650]),
        ("Taliadau", "", "Onnen Cyf|£650.00;Cyfanswm|£650.00", [650]),
        ("Payments received", "From|Amount", "Ash Ltd|650.00", []),
        ("Bank balances", "Account|Amount", "Deposit|9,000.00", []),
        ("Budget", "Service|Amount", "Parks|9,000", []),
        ("Income and expenditure", "Heading|Amount", "Parks|9,000", []),
    ],
)
def test_payments_leave_out_totals_and_balances(title, header, rows, payments):
    cells = [cell for row in read_money(grid(header)[0], grid(rows), [title]) for cell in row]
    assert [cell.amount.pounds for cell in cells if cell.payment] == payments


@pytest.mark.parametrize(("word", "is_payee"), [("Limited", True), ("LTD", True), ("plc", True), ("limited", False)])
def test_a_company_suffix_shows_that_a_row_has_a_payee(word, is_payee):
    rows = [
        MoneyEntry((f"Ash {word} insurance",), ("£12.34",)),
        MoneyEntry((f"Oak {word} grass cutting",), ("£56.78",)),
    ]
    assert are_payments(rows, ["Finance"]) == is_payee


def test_the_line_above_a_table_can_call_it_payments():
    (row,) = read_money((), [["Ash Ltd", "650.00"]], context=["These invoices were approved:", "Finance"])
    assert row[1].payment


def test_a_frame_knows_the_unit_of_an_amount_column():
    table = Table(columns=("Cheque", "Amount"), rows=(("100231", "650.00"),))
    assert table.to_frame().attrs["units"] == {"Amount": "£"}


@pytest.mark.parametrize(
    ("title", "header", "rows", "pounds"),
    [
        (None, "Site|Old £’m|New £(000)|All £bn", "Quay|1|2|3", [1e6, 2e3, 3e9]),
        ("Works (£m)", "£000|Old|New £", "Quay|1|2", [1e3, 2]),
        ("Works (£m)", "Site|Spend to date|FTE|Height|Rise %", "Quay|1|2|3.5m|4", [1e6]),
        ("Works (£m)", "Line|Old", "Levy|1;Band D (£)|2;Number of homes|3;Rise (%)|4;Cut of 2%|5", [1e6, 2, 5e6]),
        ("Budget (£000)", "Service|Budget|Staff|Pupil numbers|Staff in post", "Quay|1|2|3|4", [1e3]),
        ("Budget (£000)", "Service|Employees|Premises", "Quay|1|2", [1e3, 2e3]),
        ("Works after a 3% rise", "Site|Cost|Budget", "Quay|1|2.5m", [1, 2.5e6]),
        ("Works to the nearest £000", "Site|Cost", "Quay|4,000", [4000]),
        (None, "Site|Cost (000s)|Visitors (000s)", "Quay|1|2", [1e3]),
        (None, "Site|Old £000|New £000|Total|Price", "Quay|1|2|3|4", [1e3, 2e3, 3e3]),
        (None, "Site|Old", "Revenue|£000;Quay|1;Capital|£m;Slip|2", [1e3, 2e6]),
        ("Revenue in £000 and capital in £m", "Site|Cost", "Quay|1", []),
        ("Works in millions of pounds by site", "Item|Cost", "Quay|2", [2e6]),
        ("Figures are in thousands throughout", "Item|Cost", "Quay|2", [2e3]),
        ("All figures are thousands of pounds", "Item|Cost", "Quay|2", [2e3]),
        ("Table 1. Thousands of pounds", "Item|Cost", "Quay|2", [2e3]),
        (None, "Item|Cost thousands of pounds|Net revenue budget millions", "Quay|2|3", [2e3, 3e6]),
        ("Works (£000)", "Last year|Site|This year", "1|Quay|2;3|Slip|4", [1e3, 2e3, 3e3, 4e3]),
        ("Works (£000)", "Site|(£000) (£m)|", "Quay|1|2", []),
        ("Floods cost thousands of pounds", "Item|Cost", "Pump|£250", [250]),
        ("Million Trees project", "Item|Cost", "Stakes|£250", [250]),
        ("Floods have cost thousands of pounds", "Item|Cost", "Pump|£250", [250]),
        ("The fair brings in thousands", "Item|Cost", "Tent|250", [250]),
        ("Works, thousands of pounds", "Item|Cost", "Quay|2", [2e3]),
        ("Works in millions unless stated", "Item|Cost", "Quay|2", [2e6]),
        ("Works (£m)", "Site|Cost", "Quay|£1,200,000;Slip|£25,000", []),
        ("Works (£000)", "Line|Site|Visitor Centre", "2.9|Quay|1;2.10|Slip|2", [1e3, 2e3]),
        ("Charges (£)", "Room|Hourly rate|Interest rate", "Hall|12.50|4.5", [12.5]),
        (None, "Site|All figures in £m Old|New", "Quay|1|2", [1e6, 2e6]),
        (None, "Site|Old £.000|New £,000|Gap £000 / %", "Quay|−297,562|(2)|3", [-297_562e3, -2e3, 3e3]),
        (None, "Site|2031/32", "Quay|£2m;Slip|500k", [2e6, 5e5]),
        (None, "Site|Cost", "Quay|$ 1,200;Slip|300", []),
        ("Payments", "Payee|Amount", "Ash Inc|$12.00;Oak Ltd|30.00", [30]),
        ("Cheques signed", "", "Ash Ltd £20.00|412;Oak Ltd £9.50|420", []),
        ("Cheques signed", "", "Ash Ltd|20|412;Oak Ltd|95|414;Elm Ltd|7|417", [20, 95, 7]),
        ("Works ($000)", "Site|Cost", "Quay|1", []),
        ("Cheques signed", "", "412|Ash Ltd;413|Oak Ltd;414|Elm Ltd", []),
        ("Cheques signed", "", "412|Ash Ltd £20.00;420|Oak Ltd £9.50", []),
    ],
)
def test_the_nearest_unit_wins(title, header, rows, pounds):
    amounts = [cell.amount for row in read_money(grid(header)[0], grid(rows), [title]) for cell in row]
    assert [amount.pounds for amount in amounts if amount and amount.pounds] == pounds


@pytest.mark.parametrize(
    ("rows", "totals"),
    [
        ("Quay|4.1;Slip|2.3;Total works|6.5", [2]),
        ("Quay|412.13;Slip|230.45;Harbours|642.59;Dues|-40.00;Net cost|602.59", [2, 4]),
        ("Dues|90;Upkeep|70;Surplus|20", [2]),
        ("Quay|1;Slip|2;Net zero plan|3;Buoy|5", []),
        ("Quay|1;Slip|2;Cricket net|3;Buoy|5", []),
        ("Quay|0.1;Slip|0.2;Pension deficit|0.2;Buoy|5", []),
        ("Quay|10;Total Mobility scheme|50;Slip|20;Total|80", [3]),
        ("Quay|100;Slip|200;Buoy|300", []),
        ("One day|112.25;Two days|224.50;Three days|336.75", []),
        ("Quay|90;Total Mobility scheme|5;Slip|20", []),
    ],
)
def test_rounded_and_running_totals(rows, totals):
    assert [index for index, row in enumerate(read_money(["Line", "£m"], grid(rows))) if row[0].total] == totals


def test_a_payment_may_mention_income():
    rows = grid("Ash Ltd|Income survey|50.00|50.00;Hall income||9.00|59.00;Oak Ltd|Audit of income|7.00|66.00")
    money = read_money(["Payee", "Details", "Amount", "Running total"], rows)
    assert [cell.amount.pounds for row in money for cell in row if cell.payment] == [50, 7]


def test_income_that_was_banked_is_no_payment():
    money = read_money(["Payee", "Amount"], grid("Ash Ltd|50.00;Income banked|9.00"))
    assert [row[1].payment for row in money] == [True, False]


def test_the_last_firm_is_no_total():
    money = read_money(["Contractor", "Price"], grid("Ash Ltd|£900;Oak Ltd|£950;Total Fencing|£1,200"))
    assert not any(row[0].total for row in money)


@pytest.mark.parametrize(
    ("title", "header", "count"),
    [
        ("Finance", "Item|Budget|Paid to date", 0),
        ("Finance", "Item|Budget|Amount spent", 0),
        ("Finance", "Item|Amount 2030/31|Amount 2031/32", 0),
        ("Finance", "Item|Code|Estimated cost", 0),
        ("Precept 2031/32", "Item|Code|Amount", 0),
        ("Budget and Accounts", "Item|Code|Amount", 2),
        ("Finance", "Name|Budget line|Total", 2),
    ],
)
def test_a_budget_lists_no_payments(title, header, count):
    rows = grid("Payments||;Mowing|4100|£900;Lighting|4250|£340")
    assert sum(cell.payment for row in read_money(header.split("|"), rows, (), (title,)) for cell in row) == count


@pytest.mark.parametrize(
    ("header", "figure", "payment", "paid"),
    [("Capacity", "120", "On exit", []), ("Capacity", "120", "45", [45]), ("Amount", "120", "BACS", [120]),
     ("", "£120", "BACS", [120])],
)  # fmt: skip
def test_a_column_of_payment_methods_needs_amounts_beside_it(header, figure, payment, paid):
    (row,) = read_money(["Name", header, "Payment"], [["Quay Yard", figure, payment]])
    assert [cell.amount.pounds for cell in row if cell.payment] == paid
