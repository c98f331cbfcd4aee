"""A declaration is linked to its business only where that is certain."""

from unittest.mock import Mock

import pytest

import agendaparse
from agendaparse.matching import interests
from agendaparse.models import Minutes

TITLES = ("Pier Lease", "Swimming Baths: Opening Hours", "31/00412/FUL - 2 Mill Lane", "Pier Lighting")


def pack_with(declared, *, first=1, during="", titles=TITLES):
    text = "# Hazelmoor District Council\n\nMinutes of the meeting held on 3 March 2031\n\n"
    text += f"Present: Councillors Ash (Chair), Elm and Fir\n\n## {first}. Declarations of Interest\n\n{declared}\n\n"
    for at, title in enumerate(titles, start=1):
        text += f"## {first + at}. {title}\n\nRESOLVED that it be approved.\n\n{during if at == 1 else ''}\n\n"
    return agendaparse.parse(text.encode())


def linked(pack):
    stored = Minutes.model_validate_json(pack.minutes[0].model_dump_json())
    return [int(item.number) for item in stored.items if stored.declarations_for(item)]


@pytest.mark.parametrize(
    ("business", "first", "expected"),
    [
        ("items 2 and 3", 1, [2, 3]),
        ("item 5 on the agenda", 1, [5]),
        ("item 5 and left the room", 1, [5]),
        ("item 5", 3, []),  # the minutes are not numbered like the agenda
        ("minute 5", 3, [5]),
        ("agenda item 4 (minute 6)", 3, [6]),
        ("item 2 (Swimming Baths)", 1, [3]),
        ("item 2 (Cemetery Fees)", 1, []),
        ("item 9", 1, []),
        ("application 31/00412", 40, [43]),
        ("application 31/00413/FUL", 40, []),
        ("the item on the pier lease, as a tenant", 40, [41]),
        ("the pier", 40, []),
        ("the budget as a user of the Swimming Baths", 40, []),
        ("item 2 of the last meeting", 1, []),
    ],
)
def test_the_business_of_a_declaration(business, first, expected):
    assert linked(pack_with(f"Councillor Elm declared an interest in {business}.", first=first)) == expected


def test_the_business_may_come_before_the_name():
    assert linked(pack_with("On application 31/00412/FUL, Councillor Elm said that he knew the agent.")) == [4]


def test_a_heading_may_give_the_agendas_number():
    titles = ("Pier Lease (Item 3)", "Baths (Item 2)")
    assert linked(pack_with("Councillor Elm declared an interest in item 3.", titles=titles)) == [2]


def test_a_number_alone_is_not_enough_after_a_change_of_order():
    assert (
        linked(pack_with("Cllr Elm declared an interest in item 3.", during="The order of business was varied.")) == []
    )


@pytest.mark.parametrize(
    ("business", "expected"), [("this item", [2]), ("the next item", [3]), ("item 5", [5]), ("item 9", [])]
)
def test_a_declaration_during_an_item(business, expected):
    assert linked(pack_with("None.", during=f"Councillor Elm declared an interest in {business}.")) == expected


def test_a_standing_item_is_not_the_business_of_a_declaration_below_another_heading():
    during = "Staffing matters\n\nCouncillor Elm declared an interest as a cousin of the Clerk."
    pack = pack_with("None.", during=during, titles=("Election of Vice-Chair", "Pier"))
    assert pack.minutes[0].items[1].declarations
    assert linked(pack) == []


def test_an_item_may_be_given_by_its_number():
    minutes = pack_with("Councillor Elm declared an interest in item 2.").minutes[0]
    assert minutes.declarations_for(2) == minutes.items[0].declarations != ()
    with pytest.raises(ValueError, match="no item 99"):
        minutes.declarations_for(99)


@pytest.mark.parametrize(
    ("during", "withdrew"),
    [
        ("Having declared an interest, Councillor Elm left the room.", True),
        ("Having declared an interest, Councillor Fir left the room.", None),
        ("Councillor Elm left the meeting at 8 pm.", None),
    ],
)
def test_the_withdrawal_may_be_minuted_under_the_business(during, withdrew):
    minutes = pack_with("Councillor Elm declared an interest in item 2.", during=during).minutes[0]
    assert [one.withdrew for one in minutes.declarations_for(2)] == [withdrew]


@pytest.mark.parametrize(
    ("text", "warnings"),
    [
        ("Councillor Elm declared an interest. The same went for Councillor Fir.", 1),
        ("Councillor Elm declared an interest as a cousin of Councillor Fir.", 0),
        ("Councillor Ash reminded Members of the code. Councillor Fir had no interest.", 0),
        ("None. The Clerk read a letter from Councillor Fir.", 0),
    ],
)
def test_a_member_whom_no_record_explains_is_reported(text, warnings):
    messages = [one.message for one in pack_with(text).diagnostics if one.code == "declaration-unclaimed"]
    assert ["Fir" in message for message in messages] == [True] * warnings


def test_a_meeting_is_linked_once_and_a_changed_copy_again(monkeypatch):
    minutes = pack_with("Councillor Elm declared an interest in item 2.").minutes[0]
    monkeypatch.setattr(interests, "_find_links", find := Mock(wraps=interests._find_links))
    assert [len(minutes.declarations_for(item)) for item in minutes.items] == [0, 1, 0, 0, 0]
    assert find.call_count == 1
    assert not minutes.model_copy(update={"items": minutes.items[1:]}).declarations_for(2)
