"""Distinguish manual line breaks from wrapped lines by the room that is left on the line."""

from __future__ import annotations

from agendaparse.document import Line, Segment
from agendaparse.layout.tolerances import WORD_WIDTH_SLACK

_SPACE_CHARS = 1.5  # allowed for the space before a word, in average characters


def next_word_fitted(above: Line | Segment, below: Line | Segment, limit: float) -> bool:
    """Whether the first word of the line below would have fitted on the line above, up to the margin `limit`."""
    text = below.text
    character_width = below.box.width / max(len(text), 1)
    return above.box.x1 + (len(text.split(" ", 1)[0]) + _SPACE_CHARS) * character_width * WORD_WIDTH_SLACK < limit
