"""Values that one part of a pack takes from another, and names converted from display capitals."""

from collections.abc import Sequence

from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.meetings.nouns import COMMITTEE_NOUNS
from agendaparse.grammar.text import fold
from agendaparse.models import Meeting, Minutes, RagTable, Report
from agendaparse.utils.grouping import group_pairs

# In minutes, these generic names refer to the pack's own committee.
_GENERIC_BODIES = frozenset({*COMMITTEE_NOUNS, "the committee", "council"})


def resolve_meeting(meeting: Meeting | None) -> Meeting | None:
    """Convert the meeting's names from display capitals: "CABINET" becomes "Cabinet"."""
    if meeting is None:
        return None
    return meeting.model_copy(update=_in_name_case(meeting, "council", "committee", "venue"))


def lacks_names(minutes: Minutes) -> bool:
    """Whether minutes leave the name of their council or committee to the pack."""
    return minutes.council is None or minutes.committee is None or fold(minutes.committee) in _GENERIC_BODIES


def resolve_minutes(minutes: Minutes, meeting: Meeting | None) -> Minutes:
    """Convert names from display capitals, and take a missing council or committee from the pack."""
    changes = _in_name_case(minutes, "council", "committee", "venue")
    if meeting is not None:
        if minutes.date is not None and minutes.date == meeting.date:
            changes["agenda_item"] = None  # the minutes of the meeting itself belong to no agenda item
        if minutes.council is None:
            changes["council"] = meeting.council
        if meeting.committee and (minutes.committee is None or _is_short_for(minutes.committee, meeting.committee)):
            changes["committee"] = meeting.committee
    return minutes.model_copy(update=changes)


def resolve_tables(tables: Sequence[RagTable], reports: Sequence[Report]) -> tuple[RagTable, ...]:
    """Give each RAG table the title of its report, if its item has only one report."""
    titles = group_pairs(
        (report.agenda_item, report.title) for report in reports if report.agenda_item and report.title
    )
    unique = {item: found[0] for item, found in titles.items() if len(found) == 1}
    return tuple(
        table.model_copy(update={"report": unique.get(table.agenda_item or "", table.report)}) for table in tables
    )


def _is_short_for(name: str, committee: str) -> bool:
    """Whether a generic name can mean a committee. The minutes of "Council" in a cabinet's pack are not its own."""
    return fold(name) in _GENERIC_BODIES and (fold(name) != "council" or "council" in fold(committee))


def _in_name_case(record: Meeting | Minutes, *fields: str) -> dict[str, str | None]:
    values = ((field, getattr(record, field)) for field in fields)
    return {field: name_case(value) for field, value in values if value}
