"""Decide whether a heading is that of a meeting of electors, such as an Annual Parish Meeting."""

from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.extractors.meeting.statements import MAX_OPEN_CHARS, FrontStatement, statements_of
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.meetings.names import BODY_LABEL
from agendaparse.grammar.meetings.parish_meetings import (
    ParishMeeting,
    heads_council_agenda,
    mentions_council_meeting,
    mentions_parish_meeting,
    parish_meeting_in,
    without_aside,
)
from agendaparse.grammar.text import contains_any


class ElectorsHeading(NamedTuple):
    """A meeting of electors in a heading.

    Attributes:
        meeting: Its name and place.
        lines: The lines that name it.
        top_lines: All lines of the heading, down to the end of the statement that names it.
    """

    meeting: ParishMeeting
    lines: list[Block]
    top_lines: list[Block]


def find_parish_meeting(front: FrontMatter) -> ElectorsHeading | None:
    """The meeting of electors that heads a paper. A paper for both meetings is the council's."""
    statements = [statement for statement in statements_of(front) if statement.before_items]
    statements += [FrontStatement(line.text, [line], True) for line in front.head_lines]
    if not any(contains_any(statement.text.lower(), ("annual", "assembly")) for statement in statements):
        return None
    if any(_summons_council(statement.text) for statement in statements):
        return None
    found = None
    above = ""
    top_lines: list[Block] = []
    for statement, text in _heading(statements):
        if mentions_council_meeting(text):
            return None
        if found is not None:
            continue
        top_lines += statement.lines
        if mentions_parish_meeting(text) and not _is_further_event(statement.text, above):
            found = _named_in(statement, text)
        above = f"{above[-MAX_OPEN_CHARS:]} {text}"
    if found is None or any(heads_council_agenda(block.text) for block in front.texts):
        return None
    return ElectorsHeading(*found, top_lines)


def _summons_council(text: str) -> bool:
    return "summon" in text.lower() and mentions_council_meeting(text[:MAX_OPEN_CHARS])


def _heading(statements: list[FrontStatement]) -> Iterator[tuple[FrontStatement, str]]:
    """The statements until a meeting has its date, and the next ones with that date, each without its aside."""
    names_meeting = False
    date = None
    for statement in statements:
        text = without_aside(statement.text[:MAX_OPEN_CHARS])
        dates = [found.date for found in find_dates(text)]
        if date is not None and date not in dates:
            return
        yield statement, text
        if contains_any(text.lower(), ("meeting", "assembly")) and not BODY_LABEL.fullmatch(f"{text} "):
            names_meeting = True  # unlike "Notice of Meeting", which may be above the date of the notice
        if names_meeting and dates:
            date = dates[0]


def _is_further_event(text: str, above: str) -> bool:
    """Whether a text gives another date or time than the heading above it, which has both."""
    dates = {found.date for found in find_dates(above)}
    times = {found.time for found in find_times(above)}
    if not (dates and times):
        return False
    has_other_date = any(found.date not in dates for found in find_dates(text))
    return has_other_date or any(found.time not in times for found in find_times(text))


def _named_in(statement: FrontStatement, text: str) -> tuple[ParishMeeting, list[Block]] | None:
    """The name on one line or else across several, so that a line above it is not taken for its place."""
    for line in statement.lines:
        if meeting := parish_meeting_in(line.text):
            return meeting, [line]
    meeting = parish_meeting_in(text)
    return (meeting, statement.lines) if meeting else None
