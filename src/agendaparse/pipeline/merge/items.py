"""Assign the papers of a meeting that were published as separate files to their agenda items."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.matching.attachments import as_appendix
from agendaparse.matching.copies.editions import MeetingFile
from agendaparse.matching.items import Item, Match
from agendaparse.matching.meeting import FileMatches, match_meeting
from agendaparse.matching.papers import MeetingName, appendix_heading
from agendaparse.matching.titles import same_body
from agendaparse.models import AgendaPack, Meeting, Minutes, RagTable, Report, Section


def assign_items(files: Sequence[MeetingFile], meeting: Meeting | None) -> tuple[list[Item], list[MeetingFile]]:
    """Return the items of a meeting, and its files with `agenda_item` set on each record whose item is certain."""
    name = MeetingName(meeting.council, meeting.committee, meeting.date) if meeting else MeetingName(None, None, None)
    files = [replace(file, minutes=_own_minutes(file.pack, name)) for file in files]
    items, matches = match_meeting(files, name)
    return items, [replace(file, pack=_assigned(file.pack, found)) for file, found in zip(files, matches, strict=True)]


def _own_minutes(pack: AgendaPack, meeting: MeetingName) -> tuple[int, ...]:
    return tuple(
        index
        for index, minutes in enumerate(pack.minutes)
        if meeting.date and minutes.date == meeting.date and same_body(minutes.committee, meeting.committee)
    )


def _assigned(pack: AgendaPack, found: FileMatches) -> AgendaPack:
    update = {
        name: tuple(
            _with_item(record, found.records.get(f"{name}/{i}")) for i, record in enumerate(getattr(pack, name))
        )
        for name in ("minutes", "reports", "rag_tables", "sections")
    }
    if appendix_heading(pack) is not None:
        update["sections"] = tuple(map(as_appendix, update["sections"]))
    return pack.model_copy(update=update)


def _with_item[R: (Minutes, Report, RagTable, Section)](record: R, match: Match | None) -> R:
    if match is None or not (match.item.number or match.item.other_numbers):
        return record
    update: dict[str, object] = {"agenda_item": match.item.number}
    if isinstance(record, Report) and record.pages is None:
        update["pages"] = next((entry.pages for entry in match.item.entries if entry.pages), None)
    return record.model_copy(update=update)
