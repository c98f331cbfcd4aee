"""List the meetings of an archive."""

import datetime as dt
from collections.abc import Iterator
from dataclasses import replace

from agendaparse.archive.query.meetings import (
    DOCUMENT_COLUMNS,
    ArchivedMeeting,
    archived_meeting,
    explain_nothing,
    matching_documents,
    meeting_id,
)
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import Tables, all_cited_files
from agendaparse.models.lists import RecordTuple
from agendaparse.runtime.collector import collector_paused
from agendaparse.utils.grouping import group_by


class ArchivedMeetings(RecordTuple[ArchivedMeeting]):
    """A tuple of meetings. A loop over it keeps nothing that they load, so it needs the memory for only one."""

    def __iter__(self) -> Iterator[ArchivedMeeting]:
        """Yield a copy of each meeting that has loaded nothing yet."""
        return (replace(meeting, tables=meeting.tables.reopened()) for meeting in tuple.__iter__(self))


@collector_paused()
def list_meetings(
    tables: Tables, council: str | None, committee: str | None, since: dt.date | None, until: dt.date | None
) -> ArchivedMeetings:
    """List the meetings in the table `meetings`; see `Archive.meetings`."""
    documents = tables["all_meetings"]
    held = tables["meetings"].rows("id", "meeting_date", "time")
    if council is not None or committee is not None:
        named = set(map(meeting_id, matching_documents(documents, council, committee, None)))
        if not named:
            explain_nothing(documents, council, committee, None)
        held = [row for row in held if row["id"] in named]
    if since or until:
        first, last = since or dt.date.min, until or dt.date.max
        held = [row for row in held if row["meeting_date"] and first <= row["meeting_date"] <= last]
    by_meeting = group_by(documents.rows(*DOCUMENT_COLUMNS), meeting_id)
    files = all_cited_files(tables.catalogue)
    meetings = (archived_meeting(tables, by_meeting[row["id"]], files) for row in sorted(held, key=_order))
    return ArchivedMeetings.of(ArchivedMeeting, meetings)


def _order(meeting: Row) -> tuple[dt.date, str, str]:
    return meeting["meeting_date"] or dt.date.max, meeting["time"] or "", meeting["id"]
