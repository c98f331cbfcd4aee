"""A payment that several papers list counts once, and two equal payments count twice."""

import datetime as dt

import pytest

from agendaparse.archive.query.views.repeated_payments import without_repeats
from tests.archive.papers import archive_of, minutes

MAY, JUNE = dt.date(2030, 5, 7), dt.date(2030, 6, 4)


def paid(text, date=None, *, cheque=None, source=None, council="Elmbury"):
    table = source or ("minutes" if date else "sections")
    row = {"row_text": text, "pounds": 40, "payee": None, "cheque": cheque, "complete": True}
    return row | {"meeting_date": date, "record_table": table, "council": council}


YEAR = [paid("2.4.30 | Oak Ltd"), paid("3.5.30 | Oak Ltd"), paid("2.6.30 | Oak Ltd"), paid("1.12.30 | Fir Ltd")]
CASES = {
    "one cheque at two meetings": ([[paid("Oak Ltd, chq 431", MAY)], [paid("Oak Ltd (Ch. No. 000431)", JUNE)]], 1),
    "a number that one list calls a cheque": ([[paid("431 Oak Ltd", MAY)], [paid("Oak Ltd", cheque="431")]], 1),
    "two cheques": ([[paid("Oak Ltd, chq 431", MAY)], [paid("7.5.30 | Oak Ltd", cheque="432")]], 2),
    "a standing order's reference among the cheques": (
        [[paid("SO 431 | Oak Ltd", date, cheque="SO 431")] for date in (MAY, JUNE)],
        2,
    ),
    "a new cheque book": ([[paid("Oak Ltd, chq 431", MAY.replace(year=year))] for year in (2030, 2033)], 2),
    "one cheque for two invoices": ([[paid("Oak Ltd, chq 431", MAY)] * 2, [paid("Oak Ltd", cheque="431")] * 2], 2),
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


DOUBTS = {
    "a list without dates or cheques": (paid("Oak Ltd", MAY), paid("Oak Ltd"), False),
    "a list that starts just after the meeting": (paid("Oak Ltd", MAY), paid("9.5.30 | Oak Ltd"), False),
    "a list without a council": (paid("Salary", MAY, cheque="431"), paid("Fir", cheque="431", council=None), False),
    "one day's payment at two meetings": (paid("1.5.30 | Oak Ltd", MAY), paid("1.5.30 | Oak Ltd", JUNE), False),
    "a monthly payment": (paid("Oak Ltd", MAY), paid("Oak Ltd", JUNE), True),
    "the next month's report": (paid("Oak Ltd", MAY), paid("Oak Ltd", JUNE, source="reports"), True),
    "a much later list": (paid("Oak Ltd", MAY), paid("9.12.30 | Oak Ltd"), True),
    "another payee": (paid("Oak Ltd", MAY), paid("Fir Ltd"), True),
    "another cheque": (paid("Oak Ltd", MAY, cheque="431"), paid("Oak Ltd", cheque="432"), True),
    "another council": (paid("Oak Ltd", MAY), paid("Oak Ltd", council="Ashby"), True),
}


@pytest.mark.parametrize(("first", "second", "is_complete"), DOUBTS.values(), ids=DOUBTS)
def test_a_payment_that_may_be_a_repeat_is_kept_and_marked(first, second, is_complete):
    assert [row["complete"] for row in without_repeats([[first], [second]])] == [True, is_complete]


def test_a_payment_that_one_row_repeats_casts_no_doubt_on_the_others():
    assert all(row["complete"] for row in without_repeats([[paid("Oak Ltd", MAY)], YEAR]))


def test_the_view_marks_a_payment_that_may_be_a_repeat(tmp_path):
    table = "| Payee | Amount |\n| --- | --- |\n| Oak Ltd | £40.00 |\n"
    papers = {
        "may.md": minutes(("Finance", f"The following payments were approved:\n\n{table}| Yew Ltd | £5.00 |\n")),
        "year.md": f"# Elmbury District Council\n\n## Payments 2030-31\n\n{table}| Fir Ltd | £9.00 |\n",
    }
    with archive_of(tmp_path, papers) as archive:
        doubtful = [(row["payee"], row["file"]) for row in archive.tables["payments"].rows() if not row["complete"]]
    assert doubtful == [("Oak Ltd", "year.md")]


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


@pytest.mark.parametrize(
    ("first", "second", "complete"), [("Elmbury", None, False), (None, "Elmbury", False), ("Elmbury", "Ashby", True)]
)
def test_a_payment_without_a_council_may_be_any_councils(first, second, complete):
    papers = [[paid("Oak Ltd", MAY, council=first)], [paid("Oak Ltd", council=second)]]
    assert [row["complete"] for row in without_repeats(papers)] == [True, complete]
