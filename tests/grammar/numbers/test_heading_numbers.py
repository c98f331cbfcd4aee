"""The numbers of agenda items, minutes and report sections."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.numbers.heading_numbers import (
    parse_lone_number,
    parse_number,
    parse_range,
    step_between,
    without_own_number,
)


@pytest.mark.parametrize(
    ("text", "value", "title"),
    [
        ("21 : APOLOGIES", "21", "APOLOGIES"),
        ("21.Apologies", "21", "Apologies"),
        ("21 – Apologies", "21", "Apologies"),
        ("(112) Minutes", "112", "Minutes"),
        ("No. 1 Minutes", "1", "Minutes"),
        ("Minute 151: Minutes", "151", "Minutes"),
        ("*231 Budget", "231", "Budget"),
        ("B1 Budget", "B1", "Budget"),
        ("PAR 14 Budget", "PAR 14", "Budget"),
        ("E.70/23 Budget", "E.70/23", "Budget"),
        ("SC/35/2018 Budget", "SC/35/2018", "Budget"),
        ("23/89/Plan Budget", "23/89/Plan", "Budget"),
        ("89/31To Approve the Budget", "89/31", "To Approve the Budget"),
        ("23/CAB/12 Budget", "23/CAB/12", "Budget"),
        ("45(2023/24) Budget", "45(2023/24)", "Budget"),
        ("HB(5)1 Budget", "HB(5)1", "Budget"),
        ("HB(5)3.ii Budget", "HB(5)3.ii", "Budget"),
        ("CAB(30-31)4: Budget", "CAB(30-31)4", "Budget"),
        ("Council/Min/2031/4 Budget", "Council/Min/2031/4", "Budget"),
        ("71.2.1 Budget", "71.2.1", "Budget"),
        ("6(c) Budget", "6(c)", "Budget"),
        ("XIV. Budget", "XIV", "Budget"),
        ("7. 14 Orchard Way", "7", "14 Orchard Way"),
    ],
)
def test_number_forms(text, value, title):
    number = parse_number(text)
    assert (number.value, text[number.end :]) == (value, title)


@pytest.mark.parametrize("text", ["Budget", "4 March 2031", "PART 2 EXEMPT ITEMS", "£40 a week", "LICENSING", ""])
def test_text_without_a_number(text):
    assert parse_number(text) is None


@pytest.mark.parametrize(
    ("before", "after", "step"),
    [
        ("6", "7", 1),
        ("6", "9", 3),
        ("6", "6", 0),
        ("6", "1", -5),
        ("6", "6.1", 1),
        ("6.2", "7", 1),
        ("6a", "6b", 1),
        ("12/24", "13/24", 1),
        ("24/118", "25/119", 1),
        ("A3", "B1", 1),
        ("IX", "X", 1),
        ("HB(5)2", "HB(5)3.ii", 1),
        ("6", "(7)", None),
        ("31/01234", "32/00817", None),
    ],
)
def test_steps(before, after, step):
    assert step_between(parse_number(before), parse_number(after)) == step


@pytest.mark.parametrize(
    ("text", "value"),
    [("6. (a)", "6(a)"), ("3(ii)", "3(ii)"), ("4 .1", "4.1"), ("(b)", "b"), ("*3.", "3"), ("3 Mills", None)],
)
def test_a_number_alone_in_its_cell(text, value):
    assert getattr(parse_lone_number(text), "value", None) == value


@pytest.mark.parametrize(
    ("together", "following"), [("22-24", "25"), ("31/056-058", "31/059"), ("7/31 and 8/31", "9/31")]
)
def test_the_number_after_items_taken_together(together, following):
    assert step_between(parse_range(f"{together} Fees"), parse_number(following)) == 1


@pytest.mark.parametrize(
    ("number", "title", "expected"),
    [
        ("2", "2. Fees", "Fees"),
        ("2", "2.0 Fees", "Fees"),
        ("2", "2.Fees", "Fees"),
        ("2", "2: Fees", "Fees"),
        ("2", "2 - Fees", "Fees"),
        ("2", "2 - Minutes", "Minutes"),
        ("2", "2 - People", "People"),
        ("5", "5 - Year Plan", "5 - Year Plan"),
        ("10", "10 - Minute Parking", "10 - Minute Parking"),
        ("31/2", "31/2 Fees", "Fees"),
        ("b", "b) Fees", "Fees"),
        ("2", "2 Quay Road", "2 Quay Road"),
        ("2", "2.5 Acre Field", "2.5 Acre Field"),
        ("2", "3. Fees", "3. Fees"),
        ("A", "A. Ash", "A. Ash"),
    ],
)
def test_a_number_that_is_typed_twice(number, title, expected):
    assert without_own_number(title, number) == expected


def test_a_number_that_is_typed_twice_is_in_no_title():
    items = "1. Apologies\n\nNone.\n\n2. 2. Fees\n\nNoted.\n\n3. Lido\n\nNoted."
    agenda = parse_text(f"Elmbury Town Council\n\nAgenda\n\n{items}").agenda
    [minutes] = parse_text(f"Minutes of the Cabinet held on 6 May 2031\n\nPresent: Cllr Roe\n\n{items}").minutes
    assert (agenda[1].title, minutes.items[1].title) == ("Fees", "Fees")
