# ruff: noqa: E501  (one example per line)
"""Lists of payments in minutes, from the printed lines to `is_payment` and the warnings."""

from __future__ import annotations

import pytest

import agendaparse
from agendaparse.archive.build.rows import rows_of
from tests.readers.pdf.build import pdf_of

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
        ("Bills to pay\nOak Ltd £10.00 + £2.00 VAT", [10, 2]),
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
        # Other amounts are not payments.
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
    ],
)
def test_incomplete_payments_are_reported(text, codes):
    assert warnings(parsed(text)) == codes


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
    assert pack.minutes[0].items[1].resolutions[0].text.endswith("Oak Ltd £12.50 Elm Ltd £30.00")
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
