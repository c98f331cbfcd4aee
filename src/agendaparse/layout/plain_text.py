"""Where paragraphs end in plain text: its widths are estimates, and white of less than a line is lost."""

from __future__ import annotations

import re

from agendaparse.document import Segment
from agendaparse.grammar.text_widths import GRID_FONT, printed_length
from agendaparse.layout.breaks import JOINS

DOUBT = 0.06  # of the length of a line: as much an estimate may be wrong
PROSE = 6  # words of a line of prose

_CLOSED = re.compile(r"[.:;?!…][\"'”’)\]]*[-–—]?$")
_WHOSE_ROOM = re.compile(r"\b(?:Council|Committee|Board|Town|Village|Parish|Church|Civic|County|City|Shire)$")
_ROOM = re.compile(r"(?:Chambers?|Rooms?|Hall|Centre|Offices|Suite)\b")
_SHOUTED = re.compile(r"[^\W\d_a-z]{4,}\b")
_LEADS_IN = re.compile(r"[^\W\d_].*:[-–—]?$")


def is_on_grid(segment: Segment) -> bool:
    """Whether it is plain text."""
    return segment.runs[0].style.font == GRID_FONT


def grid_had_room(last: Segment, segment: Segment, limit: float) -> bool:
    """Whether the author broke the line: the next word would have fitted on it.

    A sentence that is not finished runs on where there is any doubt. One that ends where its line does leaves the
    question open; words in capitals, or words that lead in a list, then begin a paragraph.

    Args:
        last: The line above.
        segment: The line below.
        limit: How far right lines reach.
    """
    if last.text.isupper() and " " in last.text and not segment.text.isupper():  # a title in capitals
        return True
    if JOINS.search(last.text) or (_WHOSE_ROOM.search(last.text) and _ROOM.match(segment.text)):
        return False
    letter = last.box.width / max(printed_length(last.text), 1)
    room = limit - last.box.x1 - printed_length(" " + segment.text.split(" ", 1)[0]) * letter
    if not _CLOSED.search(last.text):
        if last.text.count(" ") < PROSE:
            return room > letter
        return room > DOUBT * last.box.width and not segment.text[0].islower()
    if _LEADS_IN.match(segment.text) or (_SHOUTED.match(segment.text) and not last.text.isupper()):
        return True
    return room > 0
