"""Who voted how, in the forms that clerks print it."""

from __future__ import annotations

import pytest

from agendaparse.grammar.names.parse import parse_people
from agendaparse.layout.blocks import blocks_of
from agendaparse.models import Motion
from agendaparse.roles.minutes.blocks import working_copy
from agendaparse.roles.minutes.debate.vote_tables import read_vote_table
from tests.extractors.minutes.build import minutes_of, table
from tests.layout.build import run

HEAD = "**PRESENT: Councillors Ann De Vere, Ben Oak Jr, Kim-su Elm and Gil Fir**\n**1. DUES**\n"
MOVED = "Councillor Elm moved, seconded by Councillor Fir, that dues be raised."


def motions_of(text: str) -> tuple[Motion, ...]:
    return minutes_of(f"{HEAD}{text}\n**2. ROADS**\nNothing.").items[0].motions


@pytest.mark.parametrize(
    "told",
    [
        "**For (3)**\nDe Vere\nOak Jr\nKim-su Elm\n**Against (1)**\nFir",
        "**For**\nDe Vere\nOak Jr\nKim-su Elm\n**Against**\nFir",
    ],
)
def test_bare_names_of_those_who_attend(told: str) -> None:
    (motion,) = motions_of(f"{MOVED}\nA recorded vote was taken:\n{told}\nThe motion was CARRIED.")
    assert motion.vote is not None
    assert [person.name for person in motion.vote.ayes.people] == ["De Vere", "Oak Jr", "Kim-su Elm"]
    assert [person.name for person in motion.vote.noes.people] == ["Fir"]
    assert motion.outcome == "carried"


def test_what_came_of_it_behind_the_names() -> None:
    first, second = motions_of(
        "Moved by Councillor Elm, seconded by Councillor Fir, that the words “by June” be added.\n"
        "For (1): Councillor Elm. Against (2): Councillors Fir and Oak. In the Chair: Councillor De Vere. "
        "The amendment was lost.\n"
        "Moved by Councillor Oak, seconded by Councillor Fir, that dues be raised.\n"
        "For (2): Councillors Fir and Oak. Against (1): Councillor Elm. The motion was carried."
    )
    assert (first.outcome, second.outcome) == ("lost", "carried")
    assert first.vote is not None
    assert [person.name for person in first.vote.noes.people] == ["Fir", "Oak"]


@pytest.mark.parametrize(
    "rows",
    [
        [["For (2)", "Councillors Elm and Fir"], ["Against (1)", "Councillor De Vere"]],
        [["Kim-su Elm", "For"], ["Ann De Vere", "Against"], ["Gil Fir", "For"]],
    ],
)
def test_a_table_with_a_row_for_each_side_or_member(rows: list[list[str]]) -> None:
    (motion,) = minutes_of(f"{HEAD}{MOVED}", table(*rows), "The motion was CARRIED.").items[0].motions
    assert motion.vote is not None
    assert [len(side.people) for side in (motion.vote.ayes, motion.vote.noes)] == [2, 1]


def test_marks_under_the_sides_without_lines() -> None:
    heads = [run("Name", y=100), run("For", x=260, y=100), run("Against", x=310, y=100), run("Abstain", x=370, y=100)]
    rows = [heads]
    for at, (name, x) in enumerate([("Ann Ash", 265), ("Ben Oak", 327), ("Cy Elm", None), ("Di Fir", 388)], 1):
        rows.append([run(name, y=100 + 20 * at), *([run("X", x=x, y=102 + 20 * at)] if x else [])])
    rows.append([run("The motion was carried.", y=220)])
    passages = [working_copy(block) for row in rows for piece in row for block in blocks_of([piece], 1)]
    found = read_vote_table(passages, 0, parse_people("Councillors Ann Ash, Ben Oak, Cy Elm and Di Fir"))
    assert found is not None
    vote, end = found.event.tally, found.end
    assert {side: [voter.name for voter, _ in told.voters] for side, told in vote.sides.items()} == {
        "ayes": ["Ann Ash"],
        "noes": ["Ben Oak"],
        "abstentions": ["Di Fir"],
    }
    assert passages[end].text == "The motion was carried."
