"""Compare each set of minutes in an archive with the others of its council, to find records that are lost."""

from __future__ import annotations

import datetime as dt
from bisect import bisect, bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from itertools import pairwise
from operator import itemgetter
from typing import TYPE_CHECKING, Final

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import LINK_WARNINGS
from agendaparse.archive.query.rows import Row
from agendaparse.exporters.full_text.passages import passages_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import is_plausible_name
from agendaparse.grammar.names.keys import surname_of
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.text import fold, folded_words
from agendaparse.inspection.checks.approvals import YEAR, Approval, find_approvals
from agendaparse.matching.people.posts import MEMBER_STATUSES
from agendaparse.matching.titles import same_title
from agendaparse.models import AgendaPack, Diagnostic, Where
from agendaparse.pipeline.checks.minutes import stems_and_counts
from agendaparse.pipeline.checks.votes import absent_voters
from agendaparse.tabular.citation import lines_of_row
from agendaparse.utils.grouping import group_by, group_pairs

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive


MIN_REGULAR_MEETINGS = 2  # other meetings within a year that list a regular member
MAX_TOP_CHARS = 2000  # before the first item; more than that is business whose headings were not found
MAX_MISSING_NUMBERS = 300  # a longer jump is a new series
MAX_MISPRINT: Final = dt.timedelta(days=6)  # between the printed date of the last meeting and its real date

_BEFORE_SURNAME: Final = rf"(?:^|[,;:&|]|\b(?:and|(?i:{ANY_TITLE})|\p{{L}}|%s)\b\.?)\s*"


@dataclass(eq=False)
class _Meeting:
    """A row of `meetings` that has minutes, with its rows of `attendance` and `minutes`."""

    row: Row
    attendance: list[Row] = field(default_factory=list)
    minutes: list[Row] = field(default_factory=list)

    @property
    def date(self) -> dt.date:
        return self.row["meeting_date"] or dt.date.min

    @cached_property
    def numbers(self) -> list[tuple[str, int]]:
        """The pattern and the serial number of each minute."""
        return list(filter(None, stems_and_counts([minute["number"] for minute in self.minutes])))


_Finding = tuple[_Meeting, Diagnostic]


def compare_meetings(archive: Archive) -> dict[str, list[Diagnostic]]:
    """Return what is missing from each pack of an archive, or before it. A pack without findings has an empty list."""
    meetings = _meetings(archive)
    identified = (meeting for meeting in meetings if meeting.row["meeting_key"] and meeting.row["council"])
    councils = _grouped(identified, "council")
    accounted_for = _accounted_for(archive)
    findings = [*_nobody_present(meetings, archive), *_nothing_decided(meetings, archive)]
    for council in councils:
        findings += (*_unlisted_members(council, archive.pack), *_missing_minutes(council, accounted_for))
        findings += _number_gaps(council)
    by_pack: dict[str, list[Diagnostic]] = defaultdict(list)
    for row in archive.tables["diagnostics"].filter(is_in("code", LINK_WARNINGS)).rows("pack", "code", "message"):
        # Linking finds these, so they are in no stored result.
        by_pack[row["pack"]].append(Diagnostic(code=row["code"], message=row["message"]))
    for meeting, diagnostic in findings:
        by_pack[meeting.row["pack"]].append(diagnostic)
    for pack in set(archive.tables["people"].where(record_table="votes").to_arrow("pack")["pack"].to_pylist()):
        with suppress(OSError, ValueError, KeyError):  # a damaged result must not stop the check
            by_pack[pack] += absent_voters(archive.pack(pack).minutes)
    return by_pack


def _meetings(archive: Archive) -> list[_Meeting]:
    """The meetings that have minutes, by date."""
    tables = archive.tables
    meetings = {row["id"]: _Meeting(row) for row in tables["meetings"].where(source="minutes").rows()}
    for row in tables["attendance"].as_printed().rows("meeting", "name", "status", "substituting_for"):
        meetings.get(row["meeting"], _Meeting({})).attendance.append(row)
    texts = tables["minutes"].filter(pc.match_substring(pc.field("title"), "minute", ignore_case=True))
    text_of = {row["id"]: row["text"] for row in texts.rows("id", "text")}
    for row in tables["minutes"].rows("id", "meeting", "number", "title", "page", "label", "first_line", "last_line"):
        meetings.get(row["meeting"], _Meeting({})).minutes.append(row | {"text": text_of.get(row["id"])})
    return sorted(meetings.values(), key=lambda meeting: (meeting.date, meeting.row["id"]))


def _grouped(meetings: Iterable[_Meeting], *columns: str) -> list[list[_Meeting]]:
    groups = group_by(meetings, lambda meeting: tuple(fold(meeting.row[column] or "") for column in columns))
    return list(groups.values())


def _finding(meeting: _Meeting, code: str, message: str, row: Row | None = None) -> _Finding:
    place = row or meeting.row
    lines = lines_of_row(place)
    where = (Where(page=place["page"], label=place["label"], lines=lines),) if place["page"] or lines else ()
    return meeting, Diagnostic(code=code, message=message, where=where)


def _nobody_present(meetings: Sequence[_Meeting], archive: Archive) -> Iterator[_Finding]:
    """Some bodies publish no list. So the parser must have expected one, or the body's other minutes must have one."""
    files = archive.tables["files"].rows("pack", "review_reasons")
    incomplete = {row["pack"] for row in files if "field-missing" in (row["review_reasons"] or ())}
    for body in _grouped(meetings, "council", "committee"):
        has_lists = any(meeting.row["attendance_read"] and meeting.row["council"] for meeting in body)
        for meeting in body:
            if not meeting.row["attendance_read"] and (has_lists or meeting.row["pack"] in incomplete):
                yield _finding(meeting, "nobody-present", "Nobody was read as present.")


def _nothing_decided(meetings: Sequence[_Meeting], archive: Archive) -> Iterator[_Finding]:
    """Nearly every meeting decides something, if only to approve its last minutes."""
    deciding = set(archive.tables["decisions"].to_arrow("minute")["minute"].to_pylist())
    for meeting in meetings:
        if deciding.isdisjoint(minute["id"] for minute in meeting.minutes):
            date = meeting.row["meeting_date"] or "an unknown date"
            yield _finding(meeting, "nothing-decided", f"No decision was read in the minutes of {date}.")


def _unlisted_members(council: Sequence[_Meeting], load: Callable[[str], AgendaPack]) -> Iterator[_Finding]:
    """The regular members whose surname is at the top of a set of minutes, and in none of its lists."""
    members = _members_by_surname(council)
    for meeting in council:
        if not meeting.row["attendance_read"]:
            continue
        listed = [name for row in meeting.attendance for name in (row["name"], row["substituting_for"]) if name]
        top = _top_of(meeting, load)
        searched = top.replace("'", "")
        missed = []
        for surname, entries in members.items():
            if len(surname) > 1 and surname in searched and (spellings := _regular_spellings(entries, meeting.date)):
                missed += _unlisted(surname, spellings, listed, top)[:1]
        if missed:
            yield _finding(meeting, "member-unlisted", f"Printed at the top, but in no list: {', '.join(missed)}.")


def _members_by_surname(council: Sequence[_Meeting]) -> dict[str, list[tuple[dt.date, str]]]:
    """The date and the name of each entry for a member in the attendance lists."""
    return group_pairs(
        (surname_of(row["name"]), (meeting.date, row["name"]))
        for meeting in council
        for row in meeting.attendance
        if row["status"] in MEMBER_STATUSES and is_plausible_name(row["name"])
    )


def _regular_spellings(entries: Sequence[tuple[dt.date, str]], date: dt.date) -> list[str]:
    """The names in a surname's entries within a year of a date, if it is listed regularly on other dates."""
    start = bisect(entries, date - YEAR, key=itemgetter(0))
    end = bisect(entries, date + YEAR, key=itemgetter(0))
    near = [(other, name) for other, name in entries[start:end] if other != date]
    if len({other for other, _ in near}) < MIN_REGULAR_MEETINGS:
        return []
    return sorted({name for _, name in near}, key=lambda name: (-len(name), name))


def _unlisted(surname: str, spellings: Sequence[str], listed: Sequence[str], top: str) -> list[str]:
    """The spellings of a surname that the top of some minutes has, and that no listed name accounts for."""
    if namesakes := [name for name in listed if surname == surname_of(name) or surname in folded_words(name)]:
        others = (
            name
            for name in spellings
            if not any(same_person(name, namesake) or name in namesake for namesake in namesakes)
        )
        return [name for name in others if regex.search(rf"(?<![\w.]\.? )\b{regex.escape(fold(name))}\b", top)]
    # A surname may be an ordinary word ("Village Hall"), so it must follow a title, a given name or a separator.
    given = "|".join(regex.escape(word) for name in spellings for word in fold(name).split()[:-1]) or "mr"
    is_printed = regex.search(rf"(?m){_BEFORE_SURNAME % given}{regex.escape(surname)}\b", top.replace("'", ""))
    return list(spellings) if is_printed else []


def _top_of(meeting: _Meeting, load: Callable[[str], AgendaPack]) -> str:
    """The folded text before the first item, without the venue. It is empty if the stored result has no text."""
    try:
        passages = passages_of(load(meeting.row["pack"]))
    except OSError, ValueError, KeyError:
        return ""
    top = next(
        (passage for passage in passages if passage.section.kind == "minutes" and passage.date == meeting.date), None
    )
    if top is None or top.starts_item:
        return ""
    text = "\n".join(block.full_text for block in top.blocks)[:MAX_TOP_CHARS].replace(meeting.row["venue"] or "\0", "")
    return "\n".join(map(fold, regex.split(r"[\n\t]", text)))


def _accounted_for(archive: Archive) -> Callable[[_Meeting, Approval], bool]:
    """A test of whether the archive may have the minutes that a meeting approved, or a notice that there are none.

    A council that was inferred may be wrong, so it rules nothing out. A printed name may have more or fewer words.
    """
    files = archive.tables["files"].rows("pack", "council_from")
    certain = {row["pack"] for row in files if row["council_from"] in ("front", "user", "spelling")}
    rows = archive.tables["all_meetings"].rows("pack", "source", "council", "committee", "meeting_date", "not_held")
    by_date = group_by(
        (row for row in rows if row["source"] == "minutes" or row["not_held"]), itemgetter("meeting_date")
    )

    def may_be_same_council(row: Row, other: Row) -> bool:
        is_known = other["council"] and {row["pack"], other["pack"]} <= certain
        return not is_known or same_title(other["council"], row["council"])

    return lambda meeting, approval: any(
        may_be_same_council(meeting.row, other) and approval.may_be_of(other["committee"])
        for other in by_date.get(approval.date, ())
    )


def _missing_minutes(
    council: Sequence[_Meeting], accounted_for: Callable[[_Meeting, Approval], bool]
) -> Iterator[_Finding]:
    """The approved minutes that the archive lacks, apart from those before its first."""
    for body in _grouped(council, "committee"):
        for before, meeting in zip((None, *body), body, strict=False):
            approvals = [(approval, row) for row in meeting.minutes for approval in find_approvals(row, meeting.row)]
            dates = {approval.date for approval, _ in approvals}
            for approval, row in _distinct(approvals):
                date = approval.date
                is_misprint = before is not None and before.date not in dates and _may_be(date, before.date)
                if date > council[0].date and not accounted_for(meeting, approval) and not is_misprint:
                    message = f"The minutes of {date} ({approval.committee}) were approved, but are not in the archive."
                    yield _finding(meeting, "minutes-missing", message, row)


def _distinct(approvals: Sequence[tuple[Approval, Row]]) -> list[tuple[Approval, Row]]:
    """One approval for each date and body, by date. If an item gives a date twice, it may name the body only once."""
    named = {(approval.date, row["id"]) for approval, row in approvals if approval.is_named}
    distinct = {
        (approval.date, approval.committee): (approval, row)
        for approval, row in approvals
        if approval.is_named or (approval.date, row["id"]) not in named
    }
    return [distinct[key] for key in sorted(distinct)]


def _may_be(printed: dt.date, real: dt.date) -> bool:
    """Whether a date may be a misprint of another: a few days out, or with only the month or the year wrong."""
    same_day = printed.day == real.day and (printed.month == real.month or printed.year == real.year)
    return abs(printed - real) <= MAX_MISPRINT or (same_day and printed < real)


def _number_gaps(council: Sequence[_Meeting]) -> Iterator[_Finding]:
    """The numbers between one meeting's last minute and the next one's first. Committees may share a series."""
    dates = [meeting.date for meeting in council]
    for body in _grouped((meeting for meeting in council if meeting.numbers), "committee"):
        for before, meeting in pairwise(body):
            stem, last = before.numbers[-1]
            next_stem, first = meeting.numbers[0]
            if stem != next_stem or not 1 < first - last <= MAX_MISSING_NUMBERS:
                continue
            between = council[bisect_left(dates, before.date) : bisect(dates, meeting.date)]
            used = {number for held in between for number in held.numbers}
            if missing := [number for number in range(last + 1, first) if (stem, number) not in used]:
                subject = (
                    f"Minute {missing[0]} is" if len(missing) == 1 else f"Minutes {missing[0]} to {missing[-1]} are"
                )
                message = f"{subject} missing after the meeting of {before.date}."
                yield _finding(meeting, "minute-series-gap", message, meeting.minutes[0])
