"""The closing words of minutes: when the meeting ended, and when the next one is."""

from __future__ import annotations

import datetime as dt
from dataclasses import dataclass
from itertools import zip_longest

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.closing_words import (
    NEXT_LABEL,
    end_time,
    next_meeting_date,
    start_time,
    time_above_signature,
)
from agendaparse.grammar.meetings.minutes_words import CONCLUDED, NEXT_MEETING
from agendaparse.roles.minutes.outline import Outline

NEAR_THE_END = 8  # passages of the last item in which closing words may stand
OPENING = 2  # passages of the first item in which it may be told when the meeting began
LONGEST = 300  # letters of a passage that tells when a meeting ended

_OF_CLOSE = regex.compile(r"clos|duration", regex.IGNORECASE)  # the title of an item


@dataclass(slots=True)
class Closing:
    """What the end of minutes tells of the meeting."""

    commenced: dt.time | None = None
    concluded: dt.time | None = None
    next_meeting: dt.date | None = None


def read_closing(outline: Outline, date: dt.date | None) -> Closing:
    """Read the closing words.

    Args:
        outline: The minutes.
        date: The day of the meeting, after which the next one is.
    """
    found = Closing()
    under = [passage for item in outline.items[-2:] for passage in item.body]
    last = [p for at, p in enumerate(under, NEAR_THE_END - len(under)) if at >= 0 or p.has_role("closing")]
    titled = [p for h in outline.items if NEXT_MEETING.search(h.title or "") for p in [*h.sources, *h.body]]
    closed = [p for h in outline.items if _OF_CLOSE.search(h.title or "") for p in [*h.sources, *h.body]]
    said = [passage.text for passage in [*outline.closing, *last, *titled, *closed] if len(passage.text) < LONGEST]
    for text, below in zip_longest(said, said[1:], fillvalue=""):
        found.commenced = found.commenced or start_time(text)
        alone = CONCLUDED.fullmatch(text) is not None  # "Meeting closed" / "21:15hrs"
        if found.concluded is None and (ended := end_time(f"{text}: {below}" if alone else text)) is not None:
            found.concluded = ended.until or ended.time
            if ended.until is not None:  # "Duration of meeting: 6.30 pm to 7.45 pm"
                found.commenced = found.commenced or ended.time
    if outline.items and NEXT_MEETING.search(outline.items[-1].title or ""):
        titled += outline.closing
    ends = [passage.text for passage in (*last, *outline.closing)]
    found.concluded = found.concluded or time_above_signature(ends)
    opening = (start_time(passage.text) for item in outline.items[:1] for passage in item.body[:OPENING])
    found.commenced = found.commenced or next((began for began in opening if began is not None), None)
    ends = [*(passage.text for passage in under[:-NEAR_THE_END]), *ends]  # lists of tasks may stand below the label
    told = (
        at
        for at, text in enumerate(ends)
        if NEXT_LABEL.match(text) or (at >= len(under) - NEAR_THE_END and NEXT_MEETING.search(text))
    )
    following = (text for at in told for text in ends[at : at + 3])  # "Dates of next meetings:" / "20 May, 25 June"
    days = (next_meeting_date(text, date) for text in [*(passage.text for passage in titled), *following])
    found.next_meeting = next((day for day in days if day is not None), None)
    return found
