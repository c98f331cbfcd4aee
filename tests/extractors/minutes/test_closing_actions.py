"""A list of the meeting's actions after the last item."""

import pytest

import agendaparse

OPENING = """Harnwell Town Council

Minutes of the meeting held on 4 June 2030

Present: Cllrs Ann Ash (Chair) and Bo Elm

1. Apologies

There were none.

2. Footpaths

The stile is broken.

"""
ACTIONS = "| Action | Owner |\n| --- | --- |\n| Report the stile | Clerk |\n| Order a new bench | Bo Elm |\n"
PAYMENTS = "| Payee | Amount |\n| --- | --- |\n| Ash Fencing | £40.00 |\n| Quay Stores | £6.00 |\n"


def last_items(above, table=ACTIONS, title="Finance"):
    """The number, title and count of actions of the third minute and any after it."""
    text = f"{OPENING}3. {title}\n\nThe accounts were approved.\n\n{above}\n\n{table}"
    (minutes,) = agendaparse.parse(text.encode(), form="markdown").minutes
    return [(item.number, item.title, len(item.actions)) for item in minutes.items[2:]]


@pytest.mark.parametrize(
    "heading", ["Action list summary", "Summary of outstanding actions", "Actions for follow-up at next meeting"]
)
@pytest.mark.parametrize("ending", ["", ":", "\n\nNew this month"])
def test_a_summary_of_actions_is_an_item_of_its_own(heading, ending):
    assert last_items(heading + ending) == [("3", "Finance", 0), (None, heading, 2)]


def test_a_table_under_a_bare_label_belongs_to_its_minute():
    assert last_items("Actions:") == [("3", "Finance", 2)]


@pytest.mark.parametrize("title", ["Matters Arising", "Review of Actions"])
def test_an_item_about_actions_keeps_its_list(title):
    assert [number for number, _, _ in last_items("Action log", title=title)] == ["3"]


def test_a_heading_needs_a_table_of_actions():
    assert last_items("Action log", table=PAYMENTS) == [("3", "Finance", 0)]
