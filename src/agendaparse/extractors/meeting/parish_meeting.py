"""Decide whether a heading is that of a meeting of electors, such as an Annual Parish Meeting."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.extractors.meeting.statements import MAX_OPEN_CHARS, FrontStatement, statements_of
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.names import BODY_LABEL
from agendaparse.grammar.meetings.parish_meetings import (
    ParishMeeting,
    mentions_council_meeting,
    mentions_parish_meeting,
    parish_meeting_in,
    without_aside,
)
from agendaparse.grammar.text import contains_any


def find_parish_meeting(
    front: FrontMatter, committee_lines: Sequence[Block] = ()
) -> tuple[ParishMeeting, list[Block]] | None:
    """The meeting of electors that heads a paper, with its lines. A paper for both meetings is the council's.

    Args:
        front: The text around the agenda, or the heading of minutes.
        committee_lines: The lines that name a committee. Only a meeting above them heads the paper.
    """
    statements = [statement for statement in statements_of(front) if statement.before_items]
    statements += [FrontStatement(line.text, [line], True) for line in front.head_lines]
    if not any(contains_any(statement.text.lower(), ("annual", "assembly")) for statement in statements):
        return None
    found = None
    is_heading = True  # until a committee is named, or a meeting has its date
    names_meeting = False
    for statement in statements:
        text = without_aside(statement.text[:MAX_OPEN_CHARS])
        if (is_heading or "summon" in text.lower()) and mentions_council_meeting(text):
            return None
        if any(line in committee_lines for line in statement.lines):
            is_heading = False
        if is_heading and found is None and mentions_parish_meeting(text):
            found = _named_in(statement, text)
        if contains_any(text.lower(), ("meeting", "assembly")) and not BODY_LABEL.fullmatch(f"{text} "):
            names_meeting = True  # unlike "Notice of Meeting", which may be above the date of the notice
        if names_meeting and find_dates(text):
            is_heading = False
    return found


def _named_in(statement: FrontStatement, text: str) -> tuple[ParishMeeting, list[Block]] | None:
    """The name on one line or else across several, so that a line above it is not taken for its place."""
    for line in statement.lines:
        if meeting := parish_meeting_in(line.text):
            return meeting, [line]
    meeting = parish_meeting_in(text)
    return (meeting, statement.lines) if meeting else None
