"""The known limits of the view `payments`. Each row has some papers, a query and the right answer."""

import pytest

from tests.archive.limits import agenda, answer, minutes
from tests.support.limits import known_limit

PAYEES = "select payee from payments"
TABLE = "| Payee | Details | Amount |\n| --- | --- | --- |\n| Oak Ltd | Gate | £12.50 |\n| Yew Ltd | Paint | £8.00 |"
STATEMENT = "| | |\n| --- | --- |\n| Payments | |\n| Salaries | £900.00 |\n| Grants | £50.00 |\n| Insurance | £70.00 |"
JULY = "2 July 2030"


def paid(text, **heading):
    return minutes(("Finance", f"RESOLVED that these payments be made:\n\n{text}"), **heading)


PAYMENTS = [
    ([("m.md", paid(TABLE))], PAYEES, ["Oak Ltd", "Yew Ltd"]),
    known_limit(
        [("m.md", minutes(("Finance", STATEMENT)))],
        "select count(*) from payments",
        [0],
        reason='The rows of a financial statement are payments if it has no column headers and a row "Payments".',
    ),
    known_limit(
        [("m.md", paid("101 Oak Ltd £12.50 Village Gate Yew Ltd £8.00 paint Fir Ltd £9.00 nails"))],
        PAYEES,
        ["Fir Ltd", "Oak Ltd", "Yew Ltd"],
        reason="In a list of cheques without line breaks, capitals decide where a purpose ends and a payee starts.",
    ),
    known_limit(
        [("a.md", agenda("Apologies", "To approve these payments:\n\n   Oak Ltd £12.50\n\n   Yew Ltd £8.00"))],
        PAYEES,
        ["Oak Ltd", "Yew Ltd"],
        reason="Payments that an agenda or a report lists as lines of text, and not as a table, are missed.",
    ),
    known_limit(
        [("a.md", paid(TABLE)), ("b.md", paid(TABLE + "\n| Fir Ltd | Nails | £1.00 |", date=JULY))],
        PAYEES,
        ["Fir Ltd", "Oak Ltd", "Yew Ltd"],
        reason="A payment without a cheque number counts twice if two meetings list it. `complete` is usually false.",
    ),
]


@pytest.mark.parametrize(("saves", "sql", "expected"), PAYMENTS)
def test_the_payments_are_right(tmp_path, saves, sql, expected):
    assert answer(tmp_path, saves, sql) == expected
