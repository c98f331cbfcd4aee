"""Distinguish manual line breaks from wrapped lines."""

from __future__ import annotations

import re

from agendaparse.document import Line, Segment
from agendaparse.layout.tolerances import WORD_WIDTH_SLACK

_OPEN_END = re.compile(
    r"""(?:
        \b(?:and|or|of|the|an?|to|in|for|by|with|from|at|on) | &                     # "the report of"
      | (?<=\S\ )(?:Cllrs?|Councillors?|M(?:r|rs|s|iss)|Dr)\.?(?:\ [A-Z]\.?)*        # "moved by Cllr J."
    )$""",
    re.VERBOSE,
)
_SPACE_CHARS = 1.5  # allowed for the space before a word, in average characters
_OPEN_END_CHARS = 32  # the pattern is searched for in this many characters at the end of a line


def needs_next_word(text: str) -> bool:
    """Whether a line ends in a word that cannot end a sentence, or in a name without its surname."""
    return _OPEN_END.search(text, max(len(text) - _OPEN_END_CHARS, 0)) is not None


def next_word_fitted(above: Line | Segment, below: Line | Segment, limit: float) -> bool:
    """Whether the first word of the line below would have fitted on the line above, up to the margin `limit`."""
    text = below.text
    character_width = below.box.width / max(len(text), 1)
    return above.box.x1 + (len(text.split(" ", 1)[0]) + _SPACE_CHARS) * character_width * WORD_WIDTH_SLACK < limit
