# ruff: noqa: E501  (one example per line)
"""Lists of payments in minutes, from the printed lines to `is_payment` and the warnings."""

from textwrap import wrap

import pytest

import agendaparse
from agendaparse.grammar.tables.payments import continues_other_sum
from agendaparse.tabular.rows import rows_of
from tests.readers.pdf.build import pdf_of
from tests.support.limits import known_limit

START = """# Marlbeck Parish Council
# Minutes of the meeting held on 4 May 2031
Present: Cllrs Ash and Birch
## 1. Apologies
There were none.
## 2. Finance
"""
END = "\n## 3. Footpaths\nThe stile was mended.\n"


def parsed(text):
    """Parse minutes with some lines under "Finance". Each line is a paragraph, except the rows of a table."""
    return agendaparse.parse((START + text + END).replace("\n", "\n\n").replace("|\n\n|", "|\n|").encode())


def printed(*lines):
    """Parse a page without tags. A line that starts with "*" is bold, and "|" is a tab."""
    content = ""
    start = [
        "*Marlbeck Parish Council",
        "*Minutes of the meeting held on 4 May 2031",
        "Present: Cllrs Ash and Birch",
        "",
    ]
    for row, line in enumerate([*start, "*1. Apologies", "There were none.", "", "*2. Finance", *lines, "", "*4. Footpaths", "The stile was mended."]):  # fmt: skip
        shown = " -3000 ".join(f"({part})" for part in line.removeprefix("*").split("|"))
        content += f"BT /{'B' if line[:1] == '*' else 'F1'} 10 Tf 72 {700 - 12 * row} Td [{shown}] TJ ET "
    return agendaparse.parse(pdf_of(content), ocr=False)


def payments(pack):
    return [cell["pounds"] for cell in rows_of(pack)["table_cells"] if cell["is_payment"]]


def warnings(pack):
    return [one.code for one in pack.diagnostics if one.code.startswith("payments")]


def table(*rows):
    lines = [f"|{row}|" for row in rows]
    return "\n".join([lines[0], "|" + "---|" * (rows[0].count("|") + 1), *lines[1:]])


@pytest.mark.parametrize(
    ("text", "paid"),
    [
        (
            "These payments were agreed:\nOak Ltd £12.50\nClerk, wages - £300\nElm & Co (gate) £1,200.00 by cheque",
            [12.5, 300, 1200],
        ),
        ("One invoice was passed for payment:\n- Oak Ltd £12.00 (VAT £2.00)", [12]),
        ("Bills to pay\n£12.50 Oak Ltd\n£30.00 Elm Ltd", [12.5, 30]),
        ("Bills to pay\nOak Ltd 10.00 2.00 12.00\nClerk 300.00\nTotal 312.00", [12, 300]),
        ("Bills to pay\nOak Ltd £10.00 plus VAT £2.00 = £12.00\nElm Ltd £60.00 including VAT of £10.00", [12, 60]),
        ("Bills to pay\nOak Ltd £10.00 + £2.00 VAT", [10]),
        ("Bills to pay\nClerk £320.00, being wages £300.00 and travel £20.00", [320]),
        ("Bills to pay\nOak Ltd £50.00\nOak Ltd, returns £20.00 CR\n£30.00", [50, -20]),
        ("Bills to pay: Oak Ltd £12.50; Elm Ltd £30; Clerk £4. 50 - it was so agreed.", [12.5, 30, 4.5]),
        ("Bills to pay - Oak 10.00 2.00 12.00 Elm 5.00 0.00 5.00 Total 15.00 2.00 17.00", [12, 5]),
        ("Cheques: £1.00 Oak Ltd £2.00 Elm Ltd £3.00 total", [1, 2]),
        ("Bills to pay\nOak Ltd net £10.00 VAT £2.00 total £12.00", [12]),
        (
            "Bills to pay\na) Oak Ltd £1.00\nb) Insurance which is due in June £2.00\nc) The hall was hired for £3.00\nd) Elm Ltd £4.00",
            [1, 2, 4],
        ),
        ("Payments totalling £3.00 were agreed.\nOak Ltd £1.00\nElm Ltd £2.00", [1, 2]),
        ("Bills to pay\nOak Ltd £45-20\nElm Ltd £36,00\nAsh Ltd £8:50", [45.2, 36, 8.5]),
        ("Bills to pay\nOak Ltd £1, 200.00\nElm Ltd £1 300.00\nAsh Ltd £1.400.00", [1200, 1300, 1400]),
        ("Bills to pay\n2.1 Oak Ltd £12.50\n2.2 Elm Ltd £30.00", [12.5, 30]),
        ("Oak Ltd £12.50\nElm Ltd £30.00\nThe above payments were agreed.", [12.5, 30]),
        (
            "Payments\nOak Ltd £12.50\nCllr Ash declared an interest and left the room.\nA Ash, paint £8.00\nTotal £20.50",
            [12.5, 8],
        ),
        ("The bank balance was noted and the following cheques were signed:\nOak Ltd £12.50", [12.5]),
        (
            "Payments\n" + table("Payee|Amount", "Oak Ltd|£50.00", "Oak Ltd|20.00 CR") + "\nElm Ltd £5.00\n£35.00",
            [50, -20, 5],
        ),
        ("Payments\n" + table("Payee|Amount", "Oak Ltd|£50.00", "Elm Ltd|£6.00 (with VAT)"), [50, 6]),
        ("Payments\n" + table("Payee|Amount", "Oak Ltd<br>Elm Ltd|£50.00<br>£6.00"), [50, 6]),
        ("Chq No. Payee Details Amount\n101 Oak Ltd gate 12.50\n102 Elm Ltd seat 30.00", [12.5, 30]),
        ("Chq 101 Oak Ltd £12.50\nDD Elm Ltd £30.00", [12.5, 30]),
        ("Oak Ltd £12.50\nElm Ltd £30.00\nIt was agreed that these be paid.", [12.5, 30]),
        ("It was agreed to settle the undernoted accounts:\nOak Ltd £12.50", [12.5]),
        ("Expenses approved:\nA Ash, paint £12.50", [12.5]),
        (
            "The following items of expenditure were agreed:\n(a) £12.50 to Oak Ltd; and\n(b) £30.00 to Elm Ltd.",
            [12.5, 30],
        ),
        (table("Date|Name|Paid in|Paid out|Balance", "1 May|Oak Ltd||12.50|87.50", "2 May|Rent|5.00||92.50"), [12.5]),
        (
            "Payments\n" + table("Code|Bank|Details|Supplier|Total", "Grounds|Current account|Gate|Oak Ltd|12.50"),
            [12.5],
        ),
        (
            "Payments\n"
            + table("Name|Details|£", "Oak Ltd|Gate|12.50", "Elm Ltd||30.00", "Receipts||£", "Hall|Rent|5.00"),
            [12.5, 30],
        ),
        # Other amounts are not payments.
        ("Money in: rent £5.00\nMoney out: Oak Ltd £12.50", [12.5]),
        ("Debits\nOak Ltd £12.50\nCredits\nRent £5.00", [12.5]),
        ("The fees payable next year are as follows:\nPlot £40.00\nBurial £240.00", []),
        ("Outgoings:\nOak Ltd £12.50\nIncomings:\nRent £5.00", [12.5]),
        ("Payments\nOak Ltd £12.50\nCredit - interest £5.00", [12.5]),
        (
            "Payments\n"
            + table("Name|£", "Oak Ltd|12.50", "The following sums had been received since April:|", "Rent|5.00"),
            [12.5],
        ),
        ("The following budget was set:\nExpenditure\nWages £900.00\nMowing £300.00", []),
        (table("Service|Income|Expenditure", "Hall|£900.00|", "Mowing||£300.00"), []),
        ("Prices from DD - Oak Ltd £12.50, Elm Ltd £30.00, by invoice", []),
        ("Payments\nOak Ltd £12.50\nReceipts\nPrecept £9,000.00\nInterest £2.00", [12.5]),
        ("Receipts: Precept £9,000.00\nPayments: Oak Ltd £12.50", [12.5]),
        ("Payments in\nPrecept £9,000.00\nPayments out\nOak Ltd £12.50", [12.5]),
        ("Payments\nOak Ltd £12.50\nGrant received £500.00\nHMRC income tax £40.00", [12.5, 40]),
        ("Payments\nOak Ltd £12.50\nCurrent account £900.00\nPlay area fund £50.00", [12.5]),
        ("Payments\nOak Ltd £12.50\nThe balance is now £900.00.\nThe bank opens at 9.30 am", [12.5]),
        ("Payments\nOak Ltd £12.50\n**Hall hire charges**\nEvenings £20.00", [12.5]),
        ("The payment was queried. Three quotes were obtained:\nOak Ltd £12.50\nElm Ltd £30.00", []),
        ("The county had paid its grant into the account last month.\nProject fund £600.00\nHall fund £50.00", []),
        ("Payments\nApproved the scheme in paragraph 2.14", []),
        ("Payments\nOak Ltd £1.00\nElm Ltd £2.00\nTotal £3.00\nMarlbeck Bank £900.00", [1, 2]),
        ("Payments\nOak Ltd £1.00\nReceipts in May £2.00\nInterest £3.00", [1]),
        ("Payments\nOak Ltd £1.00\nLeaving £900.00", [1]),
        ("Fees\nBurial £200.00\nPlot £30.00", []),
        known_limit(
            "Payments\n" + table("Item|Budget", "Mowing|£120.00", "Hall|£45.50"),
            [120, 45.5],
            reason="A list with figures under 'Budget' (or 'Actual', under 'Expenditure'), and no column such as "
            "'Payee' or 'Amount', is taken for a budget. It raises payments-unclaimed.",
        ),
        known_limit(
            "Payments\n"
            + table("Payee|Amount|Payee|Amount", "Oak Ltd|£12.50|Elm Ltd|£30.00", "Yew Ltd|£9.00|Fir Ltd|£4.00"),
            [12.5, 30, 9, 4],
            reason="Of two lists side by side in one table, only one is read. This raises payments-unclaimed.",
        ),
        known_limit(
            "Payments\nOak Ltd £12.50\nElm Ltd £45-50\nYew Ltd £9.00",
            [12.5, 45.5, 9],
            reason="Pence after a hyphen are taken for a range. This raises payments-unclaimed.",
        ),
        known_limit(
            "Receipts: Hall hire £40.00, Rent £15.00 Payments: Oak Ltd £12.50, Elm Ltd £30.00",
            [12.5, 30],
            reason="A list of payments can be missed if it shares a paragraph with the receipts.",
        ),
    ],
)
def test_payments_are_found_whatever_separates_the_columns(text, paid):
    assert payments(parsed(text)) == paid


@pytest.mark.parametrize(
    ("text", "codes"),
    [
        ("Payments\nOak Ltd £12.50\nElm Ltd £30.00\nTotal £42.50", []),
        ("Payments\nOak Ltd £12.50\nElm Ltd £30.00\nTotal £52.50", ["payments-total-mismatch"]),
        ("Payments\nOak Ltd £12.50\nElm Ltd £30.00\n£52.50", ["payments-total-mismatch"]),
        ("Cheques\nOak Ltd £1.00\nElm Ltd £2.00\nSub-total £3.00\n**Direct debits**\nGas £4.00\nTotal £7.00", []),
        ("Payments\nOak Ltd £12.50\nElm Ltd £30.00\nIt was agreed that payments of £42.50 be made.", []),
        (
            "Payments\nOak Ltd £12.50\nElm Ltd £30.00\nIt was agreed that payments of £52.50 be made.",
            ["payments-unclaimed"],
        ),
        ("Payments\nOak Ltd £1.00\nElm Ltd £2.00\nTotal £3.00\nAsh Ltd £2.00", ["payments-unclaimed"]),
        ("Payments\nOak Ltd £12.50\nElm Ltd £20-45\nAsh Ltd £2.00", ["payments-unclaimed"]),
        ("Payments\nIt was agreed that £30.00 be paid to Elm Ltd.", ["payments-unclaimed"]),
        ("Payments\nOak Ltd £12.50\nAfter this payment the account will stand at £900.00.", []),
        ("Payments\nOak Ltd £12.50\nReceipts\nPrecept £9,000.00\nTotal £9,500.00", []),
        ("Clerk, salary £301.15\nOak Ltd £12.50", ["payments-unclaimed"]),
        (
            "Receipts and payments\n" + table("Name|Amount", "Clerk, salary|-£301.15", "Rent|£5.00"),
            ["payments-unclaimed"],
        ),
        ("New salary £301.15", []),
        ("Budget\nClerk, salary £3,001.15\nMowing £300.00", []),
        ("Unpresented cheques\nChq 101 Oak Ltd £12.50\nChq 102 Elm Ltd £30.00", []),
    ],
)
def test_incomplete_payments_are_reported(text, codes):
    assert warnings(parsed(text)) == codes


@pytest.mark.parametrize(
    "rows",
    [
        "101\tOak Ltd\tGate\t£12.50\n102\tElm and Willow Limited\tSeat\t£30.00\n103\tAsh\tPaint for the hall\t£5.00",
        "Oak Ltd\t12.50\nElm and Willow Limited\t\t30.00\nAsh\t\t\t\t\t\t5.00\nTotal\t\t47.50",
        "Oak Ltd      Gate      12.50\nElm and Willow Limited      Seat      30.00\nAsh      Hall paint      5.00",
        "Name\tReceipts\tPayments\nOak Ltd\t\t12.50\nRent of the field\t9.00\t\nElm and Willow\t\t30.00\nAsh\t\t5.00",
    ],
)
def test_rows_of_plain_text_stay_together(rows):
    text = f"{START}Payments approved:\n\n{rows}\n{END}".replace("## ", "\n").replace("# ", "")
    pack = agendaparse.parse(text.encode())
    assert (pack.source.media_type, payments(pack), warnings(pack)) == ("text/plain", [12.5, 30, 5], [])


def test_an_amount_that_is_paid_twice_is_not_a_running_head():
    assert payments(parsed("Payments\ni) Clerk, April\n£300.00\nii) Clerk, May\n£300.00\niii) Oak Ltd\n£12.50")) == [300, 300, 12.5]  # fmt: skip


def test_a_header_that_is_run_in_is_no_part_of_the_first_row():
    pack = parsed("Bills to pay: Payee Details Net VAT Total Oak Ltd gate 10.00 2.00 12.00 Elm Ltd 5.00 0.00 5.00")
    assert pack.minutes[0].items[1].tables[0].rows[0] == ("Oak Ltd gate", "10.00", "2.00", "12.00")


def test_a_header_in_plain_cells_names_the_columns():
    rows = ("Day|Name|Receipts|Payments", "1 May|Oak Ltd||12.50", "2 May|Rent|5.00|")
    cells = "".join(f"<tr><td>{row.replace('|', '</td><td>')}</td></tr>" for row in rows)
    start, end = ("".join(f"<p>{line.lstrip('# ')}</p>" for line in text.split("\n")) for text in (START, END))
    assert payments(agendaparse.parse(f"<html><body>{start}<table>{cells}</table>{end}</body></html>".encode())) == [12.5]  # fmt: skip


def test_expenditure_under_a_budget_is_not_paid():
    assert payments(parsed("Budget\nExpenses\nWebsite £71.88\nHall £20.00")) == []
    pack = parsed("Nothing to report.\n## 3. Budget\nExpenditure\nWages £900.00\nMowing £300.00")
    assert (payments(pack), warnings(pack)) == ([], [])


@pytest.mark.parametrize(
    ("text", "paid"),
    [
        ("J Ash salary £412.60\nHMRC £103.20\nOak Ltd mowing £300.00", [412.6, 103.2, 300]),
        ("Lumen Energy – street lighting – £61.18\nVillage Hall – room hire – £24.00", [61.18, 24]),
        ("Approved: J Ash wages £412.60; Oak Ltd insurance £300.00.", [412.6, 300]),
        ("001204 J Ash £40.00\n001205 Oak Ltd £300.00", [40, 300]),
        ("Current account £4,210.55\nJ Ash salary £412.60\nOak Ltd hedge £30.00\nReceipts: J Elm hall hire £12.50", [412.6, 30]),
        (table("Supplier|Description|Net|VAT|Total", "Oak Ltd|Mowing|250.00|50.00|300.00", "Inkwell|Toner|31.50|6.30|37.80"), [300, 37.8]),
        (table("Details|Income|Expenditure", "J Ash salary||£412.60", "Allotment rent|£22.50|", "Elm Ltd toner||£37.80"), [412.6, 37.8]),
        ("Expenses\nWebsite £71.88\nHall £20.00", [71.88, 20]),
        ("March expenditure\nWebsite £71.88\nHall £20.00", [71.88, 20]),
        ("Payments\nOak Ltd gate 12.50 Elm Ltd seat 30.00 total", [12.5, 30]),
        ("Oak Ltd – mowing – £2,412.00\nElm Ltd – mowing – £1,995.00", []),
        ("Prices for the work:\nOak Ltd – hedge – £812.40\nElm Ltd – grass – £1,044.00", []),
        ("HMRC VAT refund £412.77\nJ Elm, burial £250.00\nBank interest £3.19", []),
        ("Salary £5,200\nInsurance £650\nGrass cutting £2,400", []),
        ("101 Salaries £5,200.00\n102 Insurance £650.00", []),
        ("Year to date\nClerk's salary £3,112.40\nStreet lighting £644.08", []),
        ("Earmarked funds\nElections £1,500.00\nLighting repairs £822.40", []),
        ("Payments In\nTennis Club – insurance – £146.78\nBowls Club – water – £14.67", []),
        ("Current account £1,067.03 (with £565.62 for repairs)\nProject fund £200.00", []),
        ("Northbank £4,210.55\nBuilding society £12,000.18", []),
    ],
)  # fmt: skip
def test_the_rows_decide_under_a_heading_that_does_not_say(text, paid):
    pack = parsed(text)
    assert (payments(pack), warnings(pack)) == (paid, [])


@pytest.mark.parametrize(
    "text",
    [
        "Hall hire £30.00\nPrinting £12.85",
        "101 Salaries £5,212.80\n102 Insurance £650.33",
        "Tennis Club – insurance contribution – £146.78\nBowls Club – share of water – £14.67",
        "Oak Ltd – mowing – £2,412.50\nElm Ltd – mowing – £1,995.00",
        table("Details|Income|Expenditure", "Insurance||£388.21", "Allotments|£22.50|"),
    ],
)
def test_doubtful_costs_are_reported_but_not_read(text):
    pack = parsed(text)
    assert (payments(pack), warnings(pack)) == ([], ["payments-unclaimed"])


@pytest.mark.parametrize(
    ("text", "pounds", "is_complete"),
    [
        (table("Payee|Net|VAT", "Oak Ltd|250.00|50.00", "Elm Ltd|31.50|6.30"), [300, 37.8], True),
        (table("Payee|Amount|VAT", "Oak Ltd|300.00|50.00", "Elm Ltd|4.20|0.20"), [300, 4.2], True),
        (table("Payee|Net|VAT|Gross", "Oak Ltd|250.00|50.00|300.00", "Elm Ltd|31.50|6.30|37.80"), [300, 37.8], True),
        (table("Payee|Amount", "Oak Ltd|-£250.00", "Elm Ltd|-£31.50"), [250, 31.5], True),
        ("Oak Ltd £250.00 + £50.00 VAT\nElm Ltd £31.50 plus VAT £6.30\nTotal £337.80", [300, 37.8], True),
        ("Oak Ltd £250.00 + £50.00 VAT\nElm Ltd £31.50\nTotal £400.00", [300, 31.5], False),
        (table("Payee|Amount", "Oak Ltd|£250.00 + £50.00 VAT", "Elm Ltd|£31.50"), [300, 31.5], True),
        ("Oak Ltd £250.00 + VAT\nElm Ltd £31.50", ["null", 31.5], False),
    ],
)
def test_a_payment_is_the_amount_that_was_paid(text, pounds, is_complete):
    frame = parsed(f"Payments\n{text}").to_frame("payments")
    assert frame.pounds.astype(object).fillna("null").tolist() == pounds
    assert set(frame.complete) == {is_complete}


def test_a_wrong_total_is_reported_under_its_own_heading():
    rows = ("Payments In|", "Grant|£90.00", "Payments Out|", "Oak Ltd|£12.50", "Elm Ltd|£30.00", "Total|£52.50")
    (message,) = [one.message for one in parsed(table(*rows)).diagnostics if one.code.startswith("payments")]
    assert "“Payments Out” add up to £42.50" in message


def test_ragged_columns_are_a_table_with_their_header():
    pack = printed("Payee|Details|Amount", "Oak Ltd|Gate|12.50", "Elm and Willow Limited|Seat by the pond|30.00", "Total|42.50")  # fmt: skip
    (found,) = pack.minutes[0].items[1].tables
    assert found.columns == ("Payee", "Details", "Amount")
    assert found.rows[1:] == (("Elm and Willow Limited", "Seat by the pond", "30.00"), ("Total", "", "42.50"))
    assert (payments(pack), warnings(pack)) == ([12.5, 30], [])


def test_a_wrapped_sentence_is_not_a_row():
    lines = ["Cheques signed:", "Oak Ltd 12.50", "Elm Ltd 30.00", "The clerk said that the new seat by the pond on the village green would cost", "about 400.00 in all."]  # fmt: skip
    assert payments(printed(*lines)) == [12.5, 30]


def test_a_resolution_keeps_the_payments_that_it_lists():
    pack = parsed("RESOLVED that these invoices be paid:\n- Oak Ltd £12.50\n- Elm Ltd £30.00")
    assert pack.minutes[0].items[1].resolutions[0].text.endswith("Oak Ltd £12.50 • Elm Ltd £30.00")
    assert payments(pack) == [12.5, 30]


def test_a_line_of_payments_is_not_an_item():
    text = "Marlbeck Parish Council\nMinutes of the meeting held on 4 May 2031\nPresent: Cllrs Ash and Birch\nAPOLOGIES\nThere were none.\nPAYMENTS\nOak Ltd £12.50\nHMRC PAYE 30.00\nElm Ltd £5.00\nFOOTPATHS\nThe stile was mended."  # fmt: skip
    pack = agendaparse.parse(text.replace("\n", "\n\n").encode())
    assert [item.title for item in pack.minutes[0].items] == ["APOLOGIES", "PAYMENTS", "FOOTPATHS"]
    assert payments(pack) == [12.5, 30, 5]


def test_an_item_with_an_amount_in_its_title_may_follow_a_list():
    pack = parsed("Payments\nOak Ltd £12.50\nElm Ltd £30.00\n## 3. Grant of £500.00\nIt was refused.")
    assert pack.minutes[0].items[2].title == "Grant of £500.00"
    assert payments(pack) == [12.5, 30]


def test_markdown_prints_a_list_once():
    assert parsed("Payments\nOak Ltd £12.50\nElm Ltd £30.00").minutes[0].to_markdown().count("12.50") == 1


def test_details_that_wrap_above_their_amount_stay_in_the_row():
    pack = printed("Cheques signed:", "Oak Ltd, gate by the pond,", "Cheque 101|12.50", "Elm Ltd|30.00")
    assert pack.minutes[0].items[1].tables[0].rows[0] == ("Oak Ltd, gate by the pond, Cheque 101", "12.50")


def test_a_heading_with_a_tab_after_its_number_is_not_a_column_header():
    pack = printed("Nothing to report.", "", "*3|Invoices", "Oak Ltd 12.50", "Elm Ltd 30.00")
    assert "Invoices" in [item.title for item in pack.minutes[0].items]
    assert payments(pack) == [12.5, 30]


LIST = "Payments\nOak Ltd £12.50\nElm Ltd £30.00\n"
RUN_ON = "Payee Cheque No Net VAT Gross Oak Ltd 100101 12.50 12.50 Elm Ltd 100102 25.00 5.00 30.00"
CHEQUES = table("Payee|Cheque|Gross", "Oak Ltd|101|12.50", "Elm Ltd|102|30.00")
REMARK = "The Clerk had compared the books with the statements for each month of the spring, and had then sent copies of both to all members and to the auditor. "


@pytest.mark.parametrize(
    "text",
    [
        LIST + "(including £4.00 for nails)",
        LIST + "Agreed a precept of £9000 - up from £20.10 to £21.30 a home.",
        LIST + "Yew Club £9.00 - not to be paid",
        LIST + "Yew Club £9.00 - deferred to July",
        LIST + "Deferred payments\nYew Club £9.00\nFir Club £8.00",
        LIST + "The following payments were refused:\nYew Club £9.00\nFir Club £8.00",
        LIST.replace("£30.00", "£30.00. The grant to the choir was deferred."),
        LIST.replace("Elm Ltd", "Salary (tax withheld)"),
        LIST.replace("Elm Ltd", "Elm Ltd, previously on hold"),
        LIST.replace("Elm Ltd", "Elm Ltd (contract not renewed)"),
        LIST.replace("Elm Ltd", "Elm Ltd, from the budget of £500,"),
        table("Payee|Note|Gross", "Oak Ltd|Gate|12.50", "Elm Ltd|Seat|30.00", "Yew Ltd|Cancelled|9.00"),
        f"Payments deferred from the last meeting:\n{CHEQUES}",
        f"Payments made in lieu of the August meeting:\n{CHEQUES}",
        f"Payments from commuted sums:\n{CHEQUES}",
        LIST + "Payments on hold\nYew Club £9.00\nFir Club £8.00",
        LIST + "Payments by the developer:\nSchools £9,000.00\nRoads £8,000.00",
        "Payments: Oak Ltd £12.50, Elm Ltd £30.00. A letter of thanks has been received.",
        "Payments: Oak Ltd £12.50, Elm Ltd £30.00 proposed by Cllr Ash.",
        "Grants\nOak Club £12.50\nElm Club £30.00\nBoth had written.\nThe above payments were agreed.",
        f"The income and expenditure were checked.\n{CHEQUES}",
        f"Spending was below the budget.\n{CHEQUES}",
        f"There was income of £90.00 in May.\n{CHEQUES}",
        f"The income and expenditure were checked. {RUN_ON}",
        f"Payments\nThere was income of £90.00, with £50.00 (rent), £30.00 (fees), £10.00 (sale).\n{RUN_ON}",
        f"There was income of £90.00 in May. Cheques for approval - The Clerk read them out. {RUN_ON}",
        f"{REMARK}{RUN_ON} Total 37.50 5.00 42.50 They were approved.",
        f"{REMARK}{RUN_ON} The Clerk had received a letter.",
    ],
)
def test_other_amounts_and_remarks_beside_a_list_are_accounted_for(text):
    pack = parsed(text)
    assert (payments(pack), warnings(pack)) == ([12.5, 30], [])


@pytest.mark.parametrize(
    "text",
    [
        LIST + "Yew Ltd was paid £9.00 as in its quote.",
        LIST + "A payment of £9.00 to Yew Ltd from reserves was approved.",
        LIST + "The hall was hired for £9.00.",
        LIST + "Receipts\nRent £5.00\nGifts to clubs\nYew Club £9.00\nFir Club £8.00",
        "Payments: Oak Ltd £12.50; Elm Ltd £30.00; and the Clerk was given £9.00.",
        "It was resolved to pay Oak Ltd £12.50 from reserves.",
        "Payments\nOak Ltd was given £12.50.",
        f"{REMARK}{RUN_ON} Total 47.50 5.00 52.50 They were approved.",
        f"Receipts were noted.\n{CHEQUES}",
    ],
)
def test_an_amount_that_nothing_explains_is_reported(text):
    assert warnings(parsed(text))


def test_a_purpose_after_the_amounts_stays_with_its_payment():
    pack = parsed("Payee Net VAT Gross Details Oak Ltd 10.00 2.00 12.00 New gate Elm Ltd 5.00 1.00 6.00 Seat")
    assert [(row[0], row[-1]) for row in pack.minutes[0].items[1].tables[0].rows] == [
        ("Oak Ltd", "New gate"),
        ("Elm Ltd", "Seat"),
    ]


def test_a_payment_has_the_title_of_its_own_part_of_a_table():
    rows = ("Payments In|", "Grant|£90.00", "Payments Out|", "Oak Ltd, six posts in total|£12.50")
    cells = rows_of(parsed(table(*rows)))["table_cells"]
    assert [cell["table_title"] for cell in cells if cell["is_payment"]] == ["Payments Out"]


@pytest.mark.parametrize(
    ("lead_in", "paid"),
    [
        ("Fuel bills were higher. The year closed with reserves of £950, consisting of:", []),
        ("All invoices were paid. Reserves total £950 and are split as follows:", []),
        ("Fuel bills were higher. The funds held are:", []),
        ("Fuel bills were higher. The savings of £950 are made up of:", []),
        ("Fuel bills were higher. Reserves were £950.", []),
        ("After these payments, the reserves consist of:", []),
        ("The following payments were made from reserves held for the hall:", [125, 825]),
        ("Payments made using funds held for the hall:", [125, 825]),
        ("Payments of S106 funds were as follows:", [125, 825]),
        ("Invoices paid with CIL funds as follows:", [125, 825]),
        ("Reserves stood at £4,000. The following payments were approved:", [125, 825]),
        ("The bills were approved. They were as follows:", [125, 825]),
    ],
)
def test_reserves_are_not_payments(lead_in, paid):
    assert payments(parsed(f"{lead_in}\nHall roof £125.00\nPlay area £825.00")) == paid
    assert payments(parsed(f"{lead_in}\n" + table("Item|Amount", "Hall roof|£125.00", "Play area|£825.00"))) == paid


@pytest.mark.parametrize(
    ("above", "header", "paid"),
    [
        ("The following payments were approved:", "Item|Code|Actual", [120, 45.5]),
        ("Cheques signed:", "Item|Code|Actual (£)", [120, 45.5]),
        ("Payments", "Item|Budget|Actual", []),
        ("Expenditure", "Item|Code|Actual", []),
        ("None.\n## 3. Budget\n**Payments**", "Payee|Code|Amount", [120, 45.5]),
        ("None.\n## 3. Budget Monitoring\nExpenditure", "Item|Cheque|Amount", [120, 45.5]),
        ("None.\n## 3. Budget\n**Payments**", "Item|Code|Amount", []),
    ],
)
def test_a_word_about_budgets_does_not_outrank_the_signs_of_payment(above, header, paid):
    assert payments(parsed(f"{above}\n" + table(header, "Mowing|410|£120.00", "Hall|425|£45.50"))) == paid


@pytest.mark.parametrize(
    "text",
    [
        "Payments\nChq 000412 Ash Ltd £120.00\nChq 000413 J Elm £45.50",
        "Payments\n" + table("Supplier|Amount", "Ash|£120.00", "Elm|£45.50"),
        table("Payee|Amount", "Payments|", "Ash|£120.00", "Elm|£45.50"),
    ],
)
def test_cheques_and_payees_under_a_budget_are_payments(text):
    assert payments(parsed(f"None.\n## 3. Budget\n{text}")) == [120, 45.5]


def test_the_view_has_the_payee_before_its_minute():
    pack = parsed("Payments\n" + table("Amount|Purpose|Payee", "£840.00|Gate|Ash Fencing", "£6.00|Bank charge|"))
    frame = pack.to_frame("payments", brief=False)
    assert list(frame.filter(regex="payee|minute_")) == ["payee", "minute_number", "minute_title"]
    assert list(frame.payee.fillna("")) == ["Ash Fencing", ""]


PARTS = "£50.00 (precept), £20.00 (rents), £15.00 EDC (grant), £5.00 (refund of a payment)"


@pytest.mark.parametrize(
    "sentence",
    [
        f"There had been income received of £90.00 comprising of {PARTS} and payments of £70.00.",
        f"The receipts since the last meeting amounted to £90.00: {PARTS.replace(',', ';')} and payments of £70.00.",
        "The money received in May included the precept £50.00, rents £21.00, a grant £15.00 and interest £5.00.",
        f"The Council had received {PARTS}.",
        f"We have received {PARTS}.",
        f"Received since the last meeting were {PARTS}.",
        f"The Clerk reported receipt of {PARTS}.",
        f"There was income in May of £91.00 comprising {PARTS}.",
        "There was income received of £91.00 comprising £50.00 (precept), £21.00\n(rents), £15.00 (grant), £5.00 (fees).",
        f"In all £91.00 was received in May, made up of {PARTS}.",
        f"The Clerk reported that £91.00 had come in, namely {PARTS} and expenditure of £70.00.",
        f"Takings at the fair were £91.00, with {PARTS}.",
        f"In May the hall brought in a sum of £91.00 between {PARTS}.",
        f"The balance on 1 May stood at £91.00, comprising {PARTS}.",
    ],
)
def test_the_parts_of_income_in_a_sentence_are_not_payments(sentence):
    pack = parsed(f"Payments\n{sentence}\n{CHEQUES}")
    assert (payments(pack), warnings(pack)) == ([12.5, 30], [])


@pytest.mark.parametrize(
    "start",
    [
        "The cheques signed were £9.00 (Ash Ltd),",
        "The sums approved were £9.00 (Ash Ltd),",
        "Ash Ltd for work that was done on the pier £9.00,",
        "The float is £9.00.",
    ],
)
def test_a_verb_before_a_list_of_payments_does_not_make_it_a_report(start):
    assert payments(parsed(f"Payments\n{start} Oak Ltd £12.50, Elm Ltd £30.00, Fir Ltd £7.00"))[-3:] == [12.5, 30, 7]


@pytest.mark.parametrize("width", [60, 75, 95])
def test_income_in_a_sentence_that_wraps_is_not_paid(width):
    sentence = f"The Clerk said that in May there had been income received of £90.00 comprising of {PARTS} and payments of £70.00."
    lines = [line.replace("(", r"\(").replace(")", r"\)").replace("£", r"\243") for line in wrap(sentence, width)]
    pack = printed("*Payments", *lines, "", "Oak Ltd|12.50", "Elm Ltd|30.00")
    assert (payments(pack), warnings(pack)) == ([12.5, 30], [])


@pytest.mark.parametrize(
    "row",
    [
        "HMRC income tax of",
        "Clerk against receipts for stamps of",
        "Oak Ltd income survey invoice of",
        "J Ash receipts for stamps of",
        "Low Income Trust donation of",
        "J Ash receipts including stamps",
    ],
)
def test_a_payment_may_mention_income(row):
    assert payments(parsed(f"Payments: Elm Ltd £30.00, {row} £12.50, Yew Ltd £9.00")) == [30, 12.5, 9]


def test_a_row_does_not_continue_a_sentence_on_income():
    assert continues_other_sum(["There was income of £90.00,"], "£50.00 (rent), £40.00")
    assert not continues_other_sum(["There was income of £90.00."], "£50.00 (rent), £40.00")
    assert not continues_other_sum(["There was income of £90.00"], "Oak Ltd, gate £1,200.50")
    assert not continues_other_sum(["Oak Ltd £12.50 (budget was £20)"], "Wages £50.00 and stamps £4.00")
    assert not continues_other_sum(["Oak Ltd £12.50"], "Income of £50.00 (rent), £40.00")
    assert not continues_other_sum(["There was income of £90.00"], "Payments: Oak Ltd £12.50, Elm Ltd £30.00")


def test_payments_that_end_a_sentence_on_income_are_reported_as_unclaimed():
    pack = parsed("Payments\nIncome for May was £50.00 and payments were made to Oak £12.50, Elm £30.00, Yew £4.00.")
    assert (payments(pack), warnings(pack)) == ([], ["payments-unclaimed"])


@pytest.mark.parametrize("words", ["expenditure was", "outgoings were"])
def test_spending_after_no_income_is_paid(words):
    assert payments(parsed(f"Payments\nThere was no income and {words} Oak £12.50, Elm £30.00, Yew £4.00"))[-2:] == [
        30,
        4,
    ]


@pytest.mark.parametrize(
    ("sentence", "paid"),
    [
        ("There was no income and expenditure was J Ash £10.00, Elm Ltd £21.00.", [10, 21]),
        ("The payments made were J Ash £10.00, Elm Ltd £21.00 and Oak Ltd £5.00.", [10, 21, 5]),
        ("The largest payments were Wages £900.00, Mowing £210.00.", []),
        ("Expenditure was up by £900.00, mainly mowing £210.00.", []),
        ("Expenditure was Net £900.00.", []),
    ],
)
def test_a_list_that_completes_a_sentence_keeps_its_first_payment(sentence, paid):
    assert payments(parsed(f"Payments\n{sentence}")) == paid


@pytest.mark.parametrize(
    ("last_row", "paid"),
    [
        ("J Ash|Mowing Sub Total :|£9.00 £51.50", [9]),
        ("J Ash|Mowing Total|£9.00 £51.50", [9]),
        ("J Ash|Mowing|£10.00 £12.00", [12]),
        ("J Ash|Mowing Total|£10.00 £2.00 £12.00", [12]),
        ("|Sub Total|£40.00 £42.50", []),
    ],
)
def test_a_total_in_the_cells_of_the_last_payment_is_not_paid(last_row, paid):
    rows = table("Payee|Purpose|Amount", "Oak Ltd|Gate|£12.50", "Elm Ltd|Seat|£30.00", last_row)
    assert payments(parsed(f"Payments\n{rows}")) == [12.5, 30, *paid]


def test_a_space_after_the_first_digit_does_not_cut_a_sum():
    rows = "Ash Fencing gate repair £ 1 20.00\nQuay Stores paint £ 6 0.00\nElm Mowing grass cutting £ 1 ,250.00"
    assert list(parsed(f"RESOLVED that these payments be made.\n{rows}").to_frame("payments").pounds) == [120, 60, 1250]


@pytest.mark.parametrize(
    "top",
    [
        "# Minutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash and Elm\n## 1. Finance",
        known_limit(
            "# Finance Report\nReport of: Town Clerk\n## Recommendation\nThat it be noted.\n## Finance",
            reason="Payments that are typed as lines are read in minutes only.",
        ),
    ],
)
def test_typed_payments_are_read_in_any_paper(top):
    assert payments(
        agendaparse.parse(f"{top}\nPayments\nOak Ltd £12.50\nElm Ltd £30.00".replace("\n", "\n\n").encode())
    ) == [12.5, 30]


def test_a_space_after_the_first_digit_does_not_cut_whole_pounds():
    rows = "Ash Fencing gate repair £ 1 20\nQuay Stores paint £ 1 , 250.00\nElm Mowing grass cutting £ 1 ,250"
    assert list(parsed(f"RESOLVED that these payments be made.\n{rows}").to_frame("payments").pounds) == [
        120,
        1250,
        1250,
    ]
