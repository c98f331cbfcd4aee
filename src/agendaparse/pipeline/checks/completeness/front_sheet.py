"""Checks of the meeting, the membership and the agenda against the text of the front sheet."""

import datetime as dt
from collections.abc import Iterator
from itertools import pairwise

from agendaparse.diagnostics.files import BETTER_TEXT
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.listed import IGNORED_PEOPLE
from agendaparse.grammar.meetings.editions import date_change
from agendaparse.grammar.names.attendees import is_formal, surname
from agendaparse.grammar.names.members import members_in
from agendaparse.grammar.names.person import name_shaped
from agendaparse.grammar.names.titles import CHAIR, VICE_CHAIR_MARK
from agendaparse.grammar.text import folded_words, words_in
from agendaparse.models import AgendaPack, Diagnostic, Section
from agendaparse.pipeline.checks.completeness.findings import about, implausible, lost_fields, missing_fields
from agendaparse.pipeline.checks.completeness.headings import check_headings
from agendaparse.pipeline.checks.completeness.printed import TITLE_BLOCKS, committee_line, first_line_with, lines_of
from agendaparse.pipeline.checks.completeness.values import check_bodies, check_names, check_titles

MIN_UNTITLED_ITEMS = 2  # an author may leave one number empty

_CHAIR = regex.compile(rf"\({CHAIR}\)", regex.IGNORECASE)
_MEMBERS = regex.compile(r"(?:committee\s)?member(?:s|ship)\b", regex.IGNORECASE)
_NO_PAPERS = regex.compile(r"^No (?:documents|agenda items) are available")  # on the web page of a meeting
_PAGE_RANGE = regex.compile(
    r"""
      \bpages?\ \d{1,4}\ ?(?:[-–]|to)\ ?\d{1,4}\b       # (Pages 5 - 12)
    | (?:^|\t)\d{1,3}\ ?[-–]\ ?\d{1,3}$                 # 5 - 12, in a column of its own
    """,
    regex.IGNORECASE | regex.MULTILINE | regex.VERBOSE,
)
_NOT_IN_TITLE = regex.compile(
    r"""
      \bpages?\ \d                  # Budget (Pages 5 - 12)
    | \ \d{1,3}\ [-–]\ \d{1,3}$     # Budget 5 - 12
    | \bPDF\ \d+\ [KM]B\b           # Budget PDF 120 KB
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def _membership_heading(lines: list[str]) -> str | None:
    """The heading of a membership list that has something like a name beside or below it."""
    for line, below in pairwise(lines):
        label = read_list_label(line) if _MEMBERS.match(line) else None
        first = (label.rest or below).partition(",")[0] if label is not None and label.is_heading else ""
        if name_shaped(" ".join(first.split()[:2])):
            return line
    return None


def _is_called_off(heading: list[str], date: dt.date | None) -> bool:
    """Whether a front sheet is the notice of a cancellation, which has no items."""
    change = date_change("\n".join(heading), date)
    return change is not None and change.kind == "cancelled"


def _line_with_lost_member(pack: AgendaPack, lines: list[str]) -> str | None:
    """A line in or just below the membership list with a titled or initialled name that is no member's."""
    surnames = {word for member in pack.membership for word in words_in(surname(member.person.name))}
    has_member = [not surnames.isdisjoint(folded_words(line)) for line in lines] if surnames else []
    for line, listed in zip(lines, pairwise([False, *has_member]), strict=False):
        label = read_list_label(line) if any(listed) else None
        if not any(listed) or (label is not None and label.role == "advising"):
            continue
        cells = (label.rest if label else line).split("\t")
        people = (
            person for cell in cells for person in members_in(cell, trusted=True) if person.office or is_formal(person)
        )
        names = (person.name for person in people if not person.position and person.name not in IGNORED_PEOPLE)
        if any(surnames.isdisjoint(folded_words(name)) for name in names):
            return line
    return None


def _unused_range(pack: AgendaPack, text: str) -> str | None:
    """A printed page range that no item has, if more are printed than were read."""
    starts = [str(item.pages.first) for item in pack.agenda if item.pages]
    printed: list[str] = _PAGE_RANGE.findall(text)
    unused = (page_range for page_range in printed if set(starts).isdisjoint(words_in(page_range)))
    return next(unused, None) if len(printed) > len(starts) else None


def check_front_sheet(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report what the front sheet prints and the meeting, membership or agenda lacks."""
    sheet = next((section for section in pack.sections if section.kind == "front_sheet"), None)
    if sheet is None:
        return
    lines = "\n".join(lines_of(sheet.blocks)).splitlines()
    yield from about("meeting", _check_meeting(pack, sheet))
    yield from about("membership", _check_membership(pack, sheet, lines))
    yield from about("agenda", _check_agenda(pack, sheet, lines))


def _check_meeting(pack: AgendaPack, sheet: Section) -> Iterator[Diagnostic]:
    meeting = pack.meeting
    yield from missing_fields("front sheet", {"date": meeting and meeting.date}, sheet.where)
    if meeting is None or not meeting.committee:
        yield from lost_fields("front sheet", {"committee": committee_line(sheet.blocks)}, sheet.where)
    if meeting is not None:
        yield from check_bodies(meeting.committee, meeting.council, sheet.where)


def _check_membership(pack: AgendaPack, sheet: Section, lines: list[str]) -> Iterator[Diagnostic]:
    roles = {member.role for member in pack.membership}
    printed = {
        "chair": None if "chair" in roles else first_line_with(_CHAIR, lines),
        "vice-chair": None if "vice_chair" in roles else first_line_with(VICE_CHAIR_MARK, lines),
        "membership": None if pack.membership else _membership_heading(lines),
        "a member": _line_with_lost_member(pack, lines),
    }
    yield from lost_fields("front sheet", printed, sheet.where)
    yield from check_names(member.person for member in pack.membership)


def _check_agenda(pack: AgendaPack, sheet: Section, lines: list[str]) -> Iterator[Diagnostic]:
    date = pack.meeting.date if pack.meeting else None
    items = pack.agenda or _is_called_off([sheet.watermark or "", *lines[:TITLE_BLOCKS]], date)
    yield from missing_fields("front sheet", {"items": items or first_line_with(_NO_PAPERS, lines)}, sheet.where)
    yield from lost_fields("front sheet", {"page ranges": _unused_range(pack, "\n".join(lines))}, sheet.where)
    yield from _check_untitled_items(pack)
    yield from check_titles(pack.agenda)
    yield from check_headings(pack.agenda, sheet.blocks, "agenda")
    for item in pack.agenda:
        if _NOT_IN_TITLE.search(item.title):
            yield implausible("agenda item", item.title, "has a page range or a file size in its title", item.where)


def _check_untitled_items(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report the numbers without titles in a text, where a PDF library wrote their column before that of the titles."""
    parents = {at for at, (item, below) in enumerate(pairwise(pack.agenda)) if below.level > item.level}
    untitled = [item for at, item in enumerate(pack.agenda) if not item.title and at not in parents]
    if len(untitled) >= MIN_UNTITLED_ITEMS and pack.source.media_type in ("text/plain", "text/markdown"):
        message = f"{len(untitled)} agenda items have no title, and others may have a wrong one. {BETTER_TEXT}"
        counts = {"items": len(untitled)}
        yield Diagnostic(code="titles-missing", message=message, where=untitled[0].where, counts=counts)
