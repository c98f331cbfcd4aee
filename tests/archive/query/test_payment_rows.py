"""The view `payments`: whether it is complete, and what one row is."""

import datetime as dt

import pytest

from agendaparse import AgendaPack, MinuteItem, Minutes, Resolution, Source, Table

JUNE = dt.date(2030, 6, 4)


def minutes(date, *amounts, decisions=()):
    table = Table(title="Payments", columns=("Payee", "Amount"), rows=[("Oak Ltd", amount) for amount in amounts])
    item = MinuteItem(title="Finance", tables=[table], resolutions=[Resolution(text=text) for text in decisions])
    return Minutes(council="Elm Parish Council", committee="Elm Parish Council", date=date, items=[item])


def frame_of(table, *papers):
    return AgendaPack(source=Source(sha256="a" * 64), minutes=papers).to_frame(table, brief=False)


@pytest.mark.parametrize(
    ("decision", "is_complete"),
    [
        ("That the fee of £50.00 be paid", False),
        ("To make a donation to the school of £50", False),
        ("That the fee of £12.50 be paid", True),
        ("Not to pay the fee of £50", True),
        ("That £50 be made available", True),
    ],
)
def test_payments_are_incomplete_if_a_decision_orders_another(decision, is_complete):
    assert frame_of("payments", minutes(None, "£12.50", decisions=[decision])).complete.tolist() == [is_complete]


@pytest.mark.parametrize(("days", "is_complete"), [(30, True), (-30, False), (300, False), (None, False)])
def test_the_next_meeting_may_list_the_payment(days, is_complete):
    other = minutes(days and JUNE + dt.timedelta(days), "£50.00")
    frame = frame_of("payments", minutes(JUNE, "£12.50", decisions=["To pay Oak Ltd £50"]), other)
    assert (len(frame), frame.complete.all()) == (2, is_complete)


@pytest.mark.parametrize("table", ["decisions", "payments"])
def test_two_records_with_the_same_words_are_not_duplicates(table):
    frame = frame_of(table, minutes(JUNE, "£12.50", "£12.50", decisions=["That it be paid"] * 2))
    assert len(frame.drop_duplicates()) == 2


@pytest.mark.parametrize(
    ("above", "row", "payee", "row_text"),
    [
        ("J Ash|Travel to|", "|York|£9.50", "J Ash", "J Ash | Travel to York | £9.50"),
        ("J Ash|Travel|£4.00", "|York|£9.50", "", "York | £9.50"),
        ("J Ash|Travel|", "K Elm|York|£9.50", "K Elm", "K Elm | York | £9.50"),
        ("|Travel|", "|York|£9.50", "", "York | £9.50"),
        ("Payee|Details|", "|York|£9.50", "", "York | £9.50"),
    ],
)
def test_a_payment_on_two_lines_has_the_payee_of_the_first(above, row, payee, row_text):
    table = Table(title="Payments", rows=[line.split("|") for line in ("Oak Ltd|Gate|£1.25", above, row)])
    last = frame_of("payments", Minutes(items=[MinuteItem(tables=[table])]))[["payee", "row_text"]].iloc[-1]
    assert last.fillna("").tolist() == [payee, row_text]


@pytest.mark.parametrize(
    ("cells", "payee"),
    [
        (("Village Hall", "Hire"), "Village Hall"),
        (("Elm Water", "Supply"), "Elm Water"),
        (("Elm Water Ltd Supply to the allotments", ""), "Elm Water Ltd"),
        (("Village Hall roof", ""), None),
        (("Bus Shelter", "Repairs"), None),
    ],
)
def test_a_name_that_other_lists_have_as_a_payee_is_one(cells, payee):
    headed = Table(
        title="Payments", columns=("Payee", "Amount"), rows=[("Village Hall", "£5.00"), ("Elm Water Ltd", "£6.00")]
    )
    plain = Table(title="Payments", rows=[(*cells, "£7.00"), ("Wreath", "Donation", "£8.00")])
    paper = minutes(JUNE).model_copy(update={"items": (MinuteItem(title="Finance", tables=[headed, plain]),)})
    frame = frame_of("payments", paper)
    assert list(frame[frame.pounds == 7].payee.fillna("")) == [payee or ""]
