"""Distinguish manual line breaks from wrapped lines."""

from __future__ import annotations

import re

from agendaparse.document import Line, Segment
from agendaparse.grammar.names.titles import ANY_TITLE

JOINS = re.compile(
    r"\b(?:and|or|of|the|an?|to|in|for|by|with|from|at|on)$|&$"
    rf"|(?<=\S ){ANY_TITLE}\.?(?: [A-Z]\.?)*$"
)
"""A word at the end of a line that needs another after it, or a name without its surname."""
LEAST = 1.12  # times the mean character width: how wide a word may be drawn


def had_room(above: Line | Segment, below: Line | Segment, limit: float) -> bool:
    """Whether the first word of the line below would have fitted on the line above, up to the margin `limit`."""
    text = below.text
    letter = below.box.width / max(len(text), 1)
    return above.box.x1 + (len(text.split(" ", 1)[0]) + 1.5) * letter * LEAST < limit
