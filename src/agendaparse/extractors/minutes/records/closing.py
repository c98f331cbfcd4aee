"""The closing words of minutes: when the meeting ended, and when the next one is."""

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import zip_longest

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.outline import Outline
from agendaparse.extractors.minutes.records.next_meeting import find_next_meeting
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.closing_words import end_time, span_above_signature, start_time, time_above_signature
from agendaparse.grammar.meetings.minutes_words import CONCLUDED, NEXT_MEETING

LAST_BLOCKS = 8  # at the end of the last items, in which closing words are looked for
FIRST_BLOCKS = 2  # of the first item, which may give the start time
MAX_CLOSING_CHARS = 300  # of a block that gives the end time

_CLOSING_TITLE = regex.compile(r"clos|duration|meeting (?:was )?(?:concluded|ended|adjourned)", regex.IGNORECASE)
_THIS_MEETING = regex.compile(
    r"""
      (?: ^ \W? | ,\  | \b the\ (?:council\ )? )
      meeting \b (?! \ of \b )    # "Meeting closed at 9 pm", "the council meeting ended"
    | ^ closed                    # "Closed at 9 pm"
    | ^ (?:the\ )? \w+ \ rose \b  # "The Committee rose at 9 pm"
    """,
    regex.IX,
)


@dataclass(slots=True)
class Closing:
    """The times of a meeting and the date of the next, as given outside the title block of its minutes."""

    commenced: dt.time | None = None
    concluded: dt.time | None = None
    next_meeting: dt.date | None = None


def read_closing(outline: Outline) -> Closing:
    """Read the closing words of minutes."""
    body = [block for item in outline.items[-2:] for block in item.body]
    last = [block for index, block in enumerate(body) if _is_in_ending(body, index)]
    found = _times([*outline.closing, *last, *_titled(outline, NEXT_MEETING), *_titled(outline, _CLOSING_TITLE)])
    ending = [block.text for block in (*last, *outline.closing)]
    if found.concluded is None and (span := span_above_signature(ending)) is not None:
        found.commenced = found.commenced or span.time
        found.concluded = span.until
    found.concluded = found.concluded or time_above_signature(ending)
    first = next((at for at, item in enumerate(outline.items) if item.sources), 0)  # with a heading
    opening = [*outline.preamble, *(block for item in outline.items[: first + 1] for block in item.body[:FIRST_BLOCKS])]
    found.commenced = found.commenced or next(filter(None, (start_time(block.text) for block in opening)), None)
    found.next_meeting = find_next_meeting(outline, [*body, *outline.closing], [*last, *outline.closing])
    return found


def _is_in_ending(body: Sequence[Block], index: int) -> bool:
    """Whether a block is one of the last or below them, or has closing words."""
    return index >= len(body) - LAST_BLOCKS or body[index].has_role(RoleName.CLOSING)


def _titled(outline: Outline, title: regex.Pattern[str]) -> list[Block]:
    """The blocks of the items whose title matches a pattern."""
    return [block for item in outline.items if title.search(item.title or "") for block in (*item.sources, *item.body)]


def _times(blocks: Sequence[Block]) -> Closing:
    """The first start time and the first end time that some blocks give. A body that rose may have sat again."""
    found = Closing()
    is_over = False
    texts = [block.text for block in blocks if len(block.text) < MAX_CLOSING_CHARS]
    for text, below in zip_longest(texts, texts[1:], fillvalue=""):
        found.commenced = found.commenced or start_time(text)
        is_label = CONCLUDED.fullmatch(text) is not None  # "Meeting closed" above "21:15hrs"
        may_end = found.concluded is None or (not is_over and _THIS_MEETING.search(text))
        if may_end and (ended := end_time(f"{text}: {below}" if is_label else text)) is not None:
            found.concluded = max(ended.until or ended.time, found.concluded or dt.time.min)
            is_over = " rose " not in text and " adjourned " not in text
            if ended.until is not None:  # "Duration of meeting: 6.30 pm to 7.45 pm"
                found.commenced = found.commenced or ended.time
    return found
