"""Applications reported one after the other in one schedule: each begins with its number and the facts of the case."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.reports.case_labels import CASE_NUMBER, FACTS_OF_A_CASE
from agendaparse.roles.papers.cases import HEAD, case_number
from agendaparse.split.paper import Paper

_ABOVE = 4  # of the facts: those that may stand above the number and never close a report


def cases_in(paper: Paper) -> list[Paper]:
    """The parts of a schedule, one for each application that begins on its pages; the paper itself where it has one."""
    starts: list[int] = []
    last: str | None = None
    for place, item in enumerate(paper.items):
        if not isinstance(item, Table) and not CASE_NUMBER.match(item.text):
            continue
        texts = [text for other in paper.items[place : place + HEAD] for text in _texts(other)][:HEAD]
        if not isinstance(item, Table) and not any(map(find_reference, texts[:2])):
            continue
        number = case_number(texts)
        if number is not None and number != last:
            while starts and place - 1 > starts[-1] and _leads(paper.items[place - 1]):
                place -= 1
            starts.append(place)
            last = number
    if len(starts) < 2:
        return [paper]
    ends = [0, *starts[1:], len(paper.items)]
    return [replace(paper, items=paper.items[a:b]) for a, b in pairwise(ends)]


def _leads(item: Item) -> bool:
    """Whether a line above the number of an application belongs to its head: "Item 2", or where the site is."""
    if not isinstance(item, Block):
        return False
    return named_item(item.text) is not None or any(fact.match(item.text) for fact in FACTS_OF_A_CASE[:_ABOVE])


def _texts(item: Item) -> list[str]:
    return [f"{block.label} {block.text}".strip() if block.label else block.text for block in blocks_in([item])]
