"""Split a schedule of applications into one report for each."""

from __future__ import annotations

from dataclasses import replace
from itertools import islice, pairwise

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.reports.case_labels import CASE_NUMBER, LEADING_CASE_DETAILS
from agendaparse.split.pages.cases import CASE_BLOCKS, case_number
from agendaparse.split.paper import Paper


def cases_in(paper: Paper) -> list[Paper]:
    """One part of the paper for each application that starts in it; the paper itself unless there are several."""
    starts: list[int] = []
    previous: str | None = None
    for index in range(len(paper.items)):
        number = _case_at(paper.items, index)
        if number is not None and number != previous:
            start = index
            while starts and start - 1 > starts[-1] and _is_above_number(paper.items[start - 1]):
                start -= 1
            starts.append(start)
            previous = number
    if len(starts) < 2:
        return [paper]
    return [replace(paper, items=paper.items[start:end]) for start, end in pairwise([0, *starts[1:], len(paper.items)])]


def _case_at(items: list[Item], index: int) -> str | None:
    """The number of the application whose details start with an item."""
    in_table = isinstance(items[index], Table)
    if not in_table and not CASE_NUMBER.match(items[index].text):
        return None
    blocks = islice(blocks_in(items[index : index + CASE_BLOCKS]), CASE_BLOCKS)
    texts = [f"{block.label} {block.text}".strip() if block.label else block.text for block in blocks]
    return case_number(texts) if in_table or any(map(find_reference, texts[:2])) else None


def _is_above_number(item: Item) -> bool:
    """Whether a line before the number of an application belongs to it: "Item 2", or the site."""
    if not isinstance(item, Block):
        return False
    return named_item(item.text) is not None or any(label.match(item.text) for label in LEADING_CASE_DETAILS)
