"""Find all the furniture among the lines of a text. Stamps come first, because they show where pages end."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar.furniture.bare_numbers import find_bare_page_numbers
from agendaparse.grammar.furniture.lines import FurnitureText, TextLine
from agendaparse.grammar.furniture.running_heads import find_running_heads
from agendaparse.grammar.furniture.stamps import find_stamps
from agendaparse.grammar.values import parse_int


def find_furniture(lines: Sequence[TextLine]) -> dict[int, FurnitureText]:
    """Return the furniture by the index of its line, in order."""
    found = find_stamps(lines)
    for index in find_bare_page_numbers(lines, found):
        found[index] = FurnitureText("page_number", str(parse_int(lines[index].text)))
    for index in find_running_heads(lines, found):
        found[index] = FurnitureText("running_head")
    return dict(sorted(found.items()))
