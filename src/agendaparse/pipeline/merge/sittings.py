"""Refuse the agendas of two meetings, or keep their files apart. A pack has the item numbers of only one."""

from collections.abc import Iterator, Sequence
from itertools import combinations

from agendaparse.errors import UsageError
from agendaparse.matching.copies.editions import Edition, MeetingFile
from agendaparse.matching.sittings import (
    Outline,
    are_two_meetings,
    find_sittings,
    has_item_for,
    shared_business,
    start_of,
)
from agendaparse.matching.titles import same_body, spaced_stem
from agendaparse.models import AgendaPack, Diagnostic, Meeting
from agendaparse.pipeline.merge.agendas import merge_diagnostic


def require_one_meeting(files: Sequence[MeetingFile]) -> None:
    """Raise `UsageError` if two agendas are for different meetings.

    One that was moved has another date. A revision or a supplement with the same business may have another heading.
    """
    agendas = [agenda for agenda in _agendas(files) if not agenda[0].for_old_date]
    for (file, meeting, outline), (other_file, other, other_outline) in combinations(agendas, 2):
        issues = {(either.is_supplement, Edition(either).marks.version) for either in (file, other_file)}
        if len(issues) > 1 and shared_business(outline, other_outline) == 1:
            continue
        has_same_committee = same_body(meeting.committee, other.committee)
        is_addition = _adds_to(file.pack, other_file.pack) or _adds_to(other_file.pack, file.pack)
        is_one_body = same_body(meeting.council, other.council) and (has_same_committee or is_addition)
        is_other_body = not is_one_body and outline.is_welsh == other_outline.is_welsh
        if len({meeting.date, other.date} - {None}) > 1 or is_other_body or are_two_meetings(outline, other_outline):
            raise UsageError(
                f"The files are of two meetings: {_described(file, meeting)} and {_described(other_file, other)}.",
                remedy="Parse the files of each meeting separately, or put them all in an archive with `batch`.",
            )


def _adds_to(late: AgendaPack, main: AgendaPack) -> bool:
    """Whether a list that names only its council is a supplement for the same hour, by its heading or its numbers."""
    meeting, other = late.meeting, main.meeting
    if meeting is None or other is None or meeting.committee != meeting.council:
        return False
    starts_later = main.agenda[0].number == "1" and late.agenda[0].number not in ("1", None)
    return (meeting.supplement or starts_later) and len({meeting.time, other.time} - {None}) < 2


def _described(file: MeetingFile, meeting: Meeting) -> str:
    known = filter(None, (meeting.council, meeting.committee, meeting.date, meeting.time and f"{meeting.time:%H:%M}"))
    return f"{file.name or 'one file'} ({', '.join(map(str, known))})"


def _agendas(files: Sequence[MeetingFile]) -> Iterator[tuple[MeetingFile, Meeting, Outline]]:
    for file in files:
        if (meeting := file.pack.meeting) and (titles := tuple(item.title for item in file.pack.agenda if item.title)):
            yield file, meeting, Outline(titles, meeting.time, is_partial=meeting.supplement)


def by_meeting(files: Sequence[MeetingFile], diagnostics: list[Diagnostic]) -> list[list[MeetingFile]]:
    """Group files by meeting, the earliest first, and warn if there are several.

    A separate paper goes to the only meeting that has its title. The other papers are the last group.
    """
    outlines = dict(_outlines(files))
    sittings = find_sittings(outlines)
    if len(sittings) < 2:
        return [list(files)]
    groups: list[list[MeetingFile]] = [[] for _ in range(len(sittings) + 1)]
    for file in files:
        titles = [spaced_stem(file.name), *(report.title for report in file.pack.reports)]
        own = [index for index, sitting in enumerate(sittings) if file in map(outlines.get, sitting)]
        named = [index for index, sitting in enumerate(sittings) if has_item_for(titles, sitting)]
        if own:
            groups[own[0]].append(file)
        elif len(named) == 1:
            groups[named[0]].append(file)
        else:
            groups[-1].append(file)
    if not all(groups[:-1]):  # one file has the minutes of both
        return [list(files)]
    times = ", ".join(f"{start:%H:%M}" if (start := start_of(sitting)) else "no time" for sitting in sittings)
    message = (
        f"The files are of {len(sittings)} meetings on one day ({times}). Only the items and papers of the first have "
        "item numbers. Parse the files of each meeting separately."
    )
    diagnostics.append(merge_diagnostic("files-disagree", message))
    return [group for group in groups if group]


def _outlines(files: Sequence[MeetingFile]) -> Iterator[tuple[Outline, MeetingFile]]:
    """The agendas and minutes for the committee and date of the latest agenda."""
    agendas = list(_agendas(files))
    if not agendas:
        return
    day = agendas[-1][1]
    for file, meeting, outline in agendas:
        if meeting.date == day.date and same_body(meeting.committee, day.committee):
            yield outline, file
    for file in files:
        for minutes in file.pack.minutes:
            if day.date and minutes.date == day.date and same_body(minutes.committee, day.committee):
                yield Outline.of_minutes(minutes), file


def with_other_meeting(pack: AgendaPack, other: AgendaPack) -> AgendaPack:
    """Add the records of another meeting to a pack, without the item numbers, which mean other items there."""
    numbers = dict.fromkeys(("minutes", "reports", "rag_tables", "sections"), "agenda_item") | {"agenda": "number"}
    update = {name: getattr(pack, name) + getattr(other, name) for name in ("work_plans", "corrections")}
    for name, number in numbers.items():
        update[name] = (
            *getattr(pack, name),
            *(record.model_copy(update={number: None}) for record in getattr(other, name)),
        )
    return pack.model_copy(update=update)
