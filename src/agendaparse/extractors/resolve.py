"""Values that one part of a pack takes from another, and names converted from display capitals."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.text import fold
from agendaparse.models import Meeting, Minutes, RagTable, Report

# A committee that minutes call by no more than this is the one the pack is for.
_BARE_BODIES = frozenset({"committee", "the committee", "sub-committee", "panel", "board", "council"})


def settle_meeting(meeting: Meeting | None) -> Meeting | None:
    """The meeting with its names as names: "CABINET" was set in capitals for display."""
    if meeting is None:
        return None
    return meeting.model_copy(update=_named(meeting, "council", "committee", "venue"))


def settle_minutes(minutes: Sequence[Minutes], meeting: Meeting | None) -> tuple[Minutes, ...]:
    """Minutes with their names as names; in a pack they are its council's where they do not say whose."""
    return tuple(_settled(one, meeting) for one in minutes)


def settle_tables(tables: Sequence[RagTable], reports: Sequence[Report]) -> tuple[RagTable, ...]:
    """Rated tables with the title their report prints, where it is the only one under the item."""
    titles: dict[str, list[str]] = {}
    for report in reports:
        if report.agenda_item and report.title:
            titles.setdefault(report.agenda_item, []).append(report.title)
    unique = {item: found[0] for item, found in titles.items() if len(found) == 1}
    return tuple(
        table.model_copy(update={"report": unique.get(table.agenda_item or "", table.report)}) for table in tables
    )


def _settled(minutes: Minutes, meeting: Meeting | None) -> Minutes:
    changes = _named(minutes, "council", "committee", "venue")
    if meeting is not None:
        if minutes.date is not None and minutes.date == meeting.date:
            changes["agenda_item"] = None  # the minutes of this very meeting are no paper of it
        if minutes.council is None:
            changes["council"] = meeting.council
        if meeting.committee and (minutes.committee is None or fold(minutes.committee) in _BARE_BODIES):
            changes["committee"] = meeting.committee
    return minutes.model_copy(update=changes)


def _named(record: Meeting | Minutes, *fields: str) -> dict[str, str | None]:
    values = ((field, getattr(record, field)) for field in fields)
    return {field: name_case(value) for field, value in values if value}
