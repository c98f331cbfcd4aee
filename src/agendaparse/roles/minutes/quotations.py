"""Quotations that run over several passages: what stands in them is moved or cited, and decided by nobody."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar.motions import find_moves
from agendaparse.grammar.person import PersonText
from agendaparse.grammar.results import find_results

LONGEST = 60  # passages


def quotation_end(body: Sequence[Block], at: int) -> int:
    """Give the passage in which a quotation closes that another leaves open.

    Args:
        body: The passages of a minute.
        at: Where it may open.

    Returns:
        The index of the passage with the closing mark, or where it was forgotten, of the last before the debate goes
        on; `at` itself where none is left open.
    """
    if not _left_open(body[at].text):
        return at
    told: int | None = None  # where the debate may go on
    for index in range(at + 1, min(len(body), at + LONGEST)):
        text = body[index].text
        if told is None and find_results(text):
            told = index
        if find_moves(text):
            return (told or index) - 1
        if text.count("”") > text.count("“") or (text[:1] == "“" and text.count("”") == 1 == text.count("“")):
            return index
    moved = any(find_moves(passage.text) for passage in body[max(0, at - 1) : at + 1])
    return told - 1 if told is not None and moved else at


def inside_quotations(body: Sequence[Block]) -> set[int]:
    """The passages that stand in a quotation opened above them."""
    found: set[int] = set()
    index = 0
    while index < len(body):
        end = quotation_end(body, index)
        found.update(range(index + 1, end + 1))
        index = end + 1
    return found


def _left_open(text: str) -> bool:
    return text.count("“") > text.count("”")


def motion_goes_on(passage: Block, taken: Sequence[Block], names: Sequence[PersonText]) -> bool:
    """Whether the words of a motion run on: the same italics, or the list that it opens."""
    if find_moves(passage.text, names) or (find_results(passage.text) and not passage.label):
        return False
    first = taken[0]
    if first.italic or first.bold:
        return (passage.italic, passage.bold) == (first.italic, first.bold)
    return passage.label is not None or passage.bullet or taken[-1].text.endswith((":", ";", ","))
