"""A payment that several papers list counts once, and two equal payments count twice."""

import datetime as dt

import pytest

from agendaparse.archive.query.views.repeated_payments import without_repeats
from tests.archive.papers import archive_of, minutes

MAY, JUNE = dt.date(2030, 5, 7), dt.date(2030, 6, 4)


def paid(text, date=None, *, cheque=None, source=None, council="Elmbury"):
    table = source or ("minutes" if date else "sections")
    row = {"row_text": text, "pounds": 40, "payee": None, "cheque": cheque}
    return row | {"meeting_date": date, "record_table": table, "council": council}


YEAR = [paid("2.4.30 | Oak Ltd"), paid("3.5.30 | Oak Ltd"), paid("2.6.30 | Oak Ltd"), paid("1.12.30 | Fir Ltd")]
CASES = {
    "one cheque at two meetings": ([[paid("Oak Ltd, chq 431", MAY)], [paid("Oak Ltd (Ch. No. 000431)", JUNE)]], 1),
    "a number that one list calls a cheque": ([[paid("431 Oak Ltd", MAY)], [paid("Oak Ltd", cheque="431")]], 1),
    "two cheques": ([[paid("Oak Ltd, chq 431", MAY)], [paid("7.5.30 | Oak Ltd", cheque="432")]], 2),
    "an account number": ([[paid("Oak Ltd 431", MAY)], [paid("Oak Ltd 431", JUNE)]], 2),
    "the purpose for the payee": ([[paid("Salary", MAY, cheque="431")], [paid("Mrs Fir", cheque="431")]], 1),
    "another payee": (
        [[paid("Oak", MAY, cheque="431") | {"payee": "Oak"}], [paid("Fir", cheque="431") | {"payee": "Fir"}]],
        2,
    ),
    "another firm on the same day": ([[paid("Yew Ltd", MAY)], YEAR], 5),
    "another council": ([[paid("Oak", MAY, cheque="431")], [paid("Oak", cheque="431", council="Ashby")]], 2),
    "monthly payments and the year's list": ([[paid("Oak Ltd", MAY)], [paid("Oak Ltd", JUNE)], YEAR], 4),
    "a payment after the year": ([[paid("Fir Ltd", dt.date(2030, 12, 20))], YEAR], 5),
    "a payment long before its like": ([[paid("Fir Ltd", MAY)], YEAR], 5),
    "the year's list in a report": (
        [[paid("Oak Ltd", MAY)], [row | {"meeting_date": dt.date(2031, 1, 7)} for row in YEAR]],
        4,
    ),
    "the next month's report": (
        [
            [paid("Oak Ltd", MAY)],
            [paid(text, JUNE, source="reports") for text in ("1.5.30 | Fir", "30.5.30 | Oak Ltd")],
        ],
        3,
    ),
    "later minutes with an old date": (
        [[paid("Oak Ltd", MAY)], [paid("2.1.30 | Fir", JUNE), paid("3.6.30 | Oak Ltd", JUNE)]],
        3,
    ),
}


@pytest.mark.parametrize(("papers", "count"), CASES.values(), ids=CASES)
def test_count(papers, count):
    assert len(list(without_repeats(papers))) == count


def test_the_view_cites_the_minutes_and_keeps_the_rest_of_the_years_list(tmp_path):
    header = "| Cheque | Payee | Amount |\n| --- | --- | --- |\n"
    rows = [f"| {number} | Oak Ltd | £40.00 |\n" for number in (431, 432, 433)]
    papers = {
        "may.md": minutes(("Finance", f"The following payments were approved:\n\n{header}{rows[0]}{rows[1]}")),
        "year.md": f"# Elmbury District Council\n\n## Payments 2030-31\n\n{header}{''.join(rows)}",
    }
    with archive_of(tmp_path, papers) as archive:
        found = sorted((row["row_text"][:3], row["file"]) for row in archive.tables["payments"].rows())
    assert found == [("431", "may.md"), ("432", "may.md"), ("433", "year.md")]
