"""Find the notice that a meeting was cancelled or moved, and decide whether it applies to a meeting."""

import datetime as dt
from collections.abc import Iterable, Sequence
from itertools import pairwise

from agendaparse.grammar.meetings.editions import DateChange, body_named, date_change, subject_labelled
from agendaparse.matching.copies.editions import opening_lines
from agendaparse.matching.titles import KINDS_OF_BODY, Terms, same_body, spaced_stem, terms_of
from agendaparse.models import AgendaPack, Meeting, Minutes

MAX_NOTICE_BLOCKS = 20  # of a paper that only says that a meeting is cancelled or moved

_STATUS_PATHS = ("meeting.not_held", "meeting.moved_to")


def with_status(meeting: Meeting, packs: Iterable[AgendaPack], minutes: Sequence[Minutes]) -> Meeting:
    """Set `not_held` and `moved_to` from the notices in a meeting's files. One that has minutes was held."""
    changes = [change for pack in packs if (change := _change_of(pack, meeting))]
    if not changes or any(_records(held, meeting) for held in minutes):
        return meeting.model_copy(update={"not_held": None, "moved_to": None})
    change = max(changes, key=precedence)
    return meeting.model_copy(update={"not_held": change.kind, "moved_to": change.moved_to})


def precedence(change: DateChange) -> tuple[dt.date, str]:
    """Sort key for the notices of one meeting. One that gives a new date says more than one that does not."""
    return change.moved_to or dt.date.min, change.kind


def _change_of(pack: AgendaPack, meeting: Meeting) -> DateChange | None:
    """What a file says about the date of a meeting. The agenda for the new date may mention the old one."""
    own = pack.meeting or meeting
    change: DateChange | None
    if pack.meeting and pack.meeting.not_held:
        change = DateChange(pack.meeting.not_held, own.date, own.moved_to)
    else:
        change = change_in(notice_in(pack, pack.source.name), own.date)
    return change if change and (change.date or own.date) == meeting.date else None


def _records(minutes: Minutes, meeting: Meeting) -> bool:
    is_same_day = meeting.date is not None and minutes.date == meeting.date
    return is_same_day and bool(minutes.items) and same_body(minutes.committee, meeting.committee)


def notice_in(pack: AgendaPack, name: str | None) -> str | None:
    """Return the top of a file, after its name, if that says that a meeting was cancelled or moved."""
    if pack.meeting and any(correction.path in _STATUS_PATHS for correction in pack.corrections):
        return _corrected_notice(pack.meeting)
    heading = pack.meeting or next(iter(pack.minutes), None)
    if heading is None and not _may_be_notice(pack):
        return None
    lines = opening_lines(pack)
    if heading and heading.committee:
        own = terms_of(f"{heading.council or ''} {heading.committee}")
        lines = [line for line in lines if not _is_about_other_body(line, own)]
        lines = [line for line in lines if not _is_about_event(line, own | terms_of(heading.venue))]
    if pack.meeting and name:
        lines = _changes_in_name(name) + lines
    text = "\n".join(lines)
    change = date_change(text, heading.date if heading else None)
    if not change or (isinstance(heading, Minutes) and _contradicts(heading, change)):
        return None
    return text


def _corrected_notice(meeting: Meeting) -> str | None:
    """The user's correction in the words of a notice, which is what an archive stores."""
    if meeting.not_held != "moved":
        return meeting.not_held and "Cancelled"
    return f"Postponed to {meeting.moved_to:%d/%m/%Y}" if meeting.moved_to else "Postponed"


def _may_be_notice(pack: AgendaPack) -> bool:
    """Whether a file that names no meeting is short, and is no other kind of paper."""
    if pack.reports or pack.work_plans:
        return False
    return sum(len(section.blocks) for section in pack.sections) <= MAX_NOTICE_BLOCKS


def _changes_in_name(name: str) -> list[str]:
    """The words of a file name that call a meeting off: "Cancelled" in "Agenda (Cancelled).pdf"."""
    words = [word.strip("()-") for word in spaced_stem(name).split()]
    marks = (word for word, after in pairwise([*words, ""]) if after.casefold() != "from")
    return [word for word in marks if word.casefold() in ("cancelled", "postponed")]


def _contradicts(minutes: Minutes, change: DateChange) -> bool:
    """Whether minutes show that their meeting was held, and the change is not its move to that date."""
    if minutes.date and change.moved_to == minutes.date:
        return False
    return bool(minutes.items or minutes.attendance)


def _is_about_other_body(line: str, own: Terms) -> bool:
    named = terms_of(body_named(line))
    return not named.isdisjoint(KINDS_OF_BODY) and named.isdisjoint(own - {"committee"}) and named != {"committee"}


def _is_about_event(line: str, own: Terms) -> bool:
    """Whether a line marks as cancelled something that is not named like the meeting or its venue."""
    named = terms_of(subject_labelled(line))
    return bool(named) and named.isdisjoint(own)


def change_in(notice: str | None, own: dt.date | None) -> DateChange | None:
    """Parse the result of `notice_in`, given the date of the file's own meeting."""
    return date_change(notice, own) if notice else None
