"""The actions and tables of a minute."""

from dataclasses import replace

import pytest

from agendaparse import parse_text
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.samples import PREAMBLE
from tests.support.limits import known_limit

ACTIONS = {"Pond": "Clerk", "Trees": "On-going", "Roads": "None", "Finance": "AA"}


def test_a_status_in_the_action_column_is_not_an_owner() -> None:
    rows = [[f"{n}.", f"**{title}**\nThis was reported.", owner] for n, (title, owner) in enumerate(ACTIONS.items(), 1)]
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", "", "Action"], *rows))
    assert [[action.owner for action in item.actions] for item in minutes.items] == [["Clerk"], [None], [], ["AA"]]


def test_actions_are_cited_in_their_column():
    layout = table(["No.", "Minute", "Action"], ["1.", "Clock\nIt has stopped.", "Order a clock: Clerk"], ruled=False)
    for cell in layout.cells:
        cell.blocks = [replace(b, pages=(cell.column + 1,)) for b in cell.blocks]
    (action,) = minutes_of(PREAMBLE, layout).items[0].actions
    assert (action.text, action.owner, action.where[0].page) == ("Order a clock", "Clerk", 3)


def test_a_data_table_is_kept_and_makes_no_decision():
    minutes = minutes_of(
        PREAMBLE + "**1. Grants**\nThe following applications were considered:\n",
        table(["Club", "Decision"], ["Rowers", "Committee resolved to fund the boat."], ["Bowlers", "Rejected."]),
        "RESOLVED: That the grants be paid.\n**2. Trees**\nNone.\n",
    )
    (layout,) = minutes.items[0].tables
    assert (layout.columns, len(layout.rows)) == (("Club", "Decision"), 2)
    assert [r.text for r in minutes.items[0].resolutions] == ["That the grants be paid."]


def test_the_task_may_precede_its_owner() -> None:
    minutes = minutes_of(
        "**1. Clock**\nThe clock had stopped. Action: Town Clerk\n**2. Hall**\nAll was well. Action: None."
    )
    assert [(one.owner, one.text) for one in minutes.items[0].actions] == [("Town Clerk", "The clock had stopped.")]
    assert not minutes.items[1].actions


def test_a_long_table_of_outcomes_stays_in_its_minute() -> None:
    rows = [[name, "Repairs by the north lodge. " * 9, "Approved"] for name in ("Gate", "Bench")]
    minutes = minutes_of("**1. Apologies**\nNone.\n**2. Repairs**", table(["Item", "Description", "Outcome"], *rows))
    assert [(item.title, len(item.tables)) for item in minutes.items] == [("Apologies", 0), ("Repairs", 1)]


@pytest.mark.parametrize(
    "rows",
    [
        "Monday      Quay        £12.00\nTuesday     Slipway     £14.00\nFriday      Pier        £16.00",
        known_limit(
            "Monday      Quay        Ann Ash\nTuesday     Slipway     Bo Elm\nFriday      Pier        Cy Oak",
            reason="A table without borders is read as text, unless its rows have amounts, RAG colours or "
            "application numbers.",
        ),
    ],
)
def test_rows_of_plain_text_are_a_table(rows):
    head = "Minutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash and Elm"
    assert parse_text(f"{head}\n\n1. Rota\n\n{rows}\n\n2. Pier\n\nNone.").minutes[0].items[0].tables
