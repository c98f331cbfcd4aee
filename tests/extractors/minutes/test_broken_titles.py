"""Titles on the first line of the paragraph that holds their text."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.layout.blocks import blocks_of
from agendaparse.roles.minutes import label_minutes
from tests.layout.build import lines

TEXT = ("The pond had been cleaned by many people and", "no more had to be done.")
TITLES = ["Apologies for absence", "Village pond", "Trees in the lane", "Finance", "Next meeting"]


def test_a_title_on_the_first_line() -> None:
    blocks: list[Block] = []
    for at, title in enumerate(TITLES):
        runs = lines(f"{at + 1}. {title}", *TEXT, y=100 + 60 * at)
        blocks += blocks_of(runs, 1)
    found = label_minutes(blocks).items
    assert [(item.number, item.title) for item in found] == [(str(n), title) for n, title in enumerate(TITLES, 1)]
