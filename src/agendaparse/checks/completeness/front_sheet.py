"""Checks of the meeting, the membership and the agenda against the text of the front sheet."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

from agendaparse.checks.completeness.findings import implausible, missing_fields
from agendaparse.checks.completeness.headings import check_headings
from agendaparse.checks.completeness.printed import is_open_meeting, lines_of
from agendaparse.checks.completeness.values import check_bodies, check_names, check_titles
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.names.person import name_shaped
from agendaparse.models import AgendaPack, Diagnostic

_CHAIR = regex.compile(r"\((?:chair|chairman|chairperson|convener)\)", regex.IGNORECASE)
_VICE_CHAIR = regex.compile(r"\((?:vice|deputy|depute)[ -]?(?:chair|convener)\w*\)", regex.IGNORECASE)
_MEMBERS = regex.compile(r"(?:committee\s)?member(?:s|ship)\b", regex.IGNORECASE)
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


def _lists_members(text: str) -> bool:
    """Whether a text has the heading of a membership list, with something like a name beside or below it."""
    for line, below in pairwise(text.splitlines()):
        label = read_list_label(line) if _MEMBERS.match(line) else None
        first = (label.rest or below).partition(",")[0] if label is not None and label.is_heading else ""
        if name_shaped(" ".join(first.split()[:2])):
            return True
    return False


def check_front_sheet(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report what the front sheet prints and the meeting, membership or agenda lacks."""
    sheet = next((section for section in pack.sections if section.kind == "front_sheet"), None)
    if sheet is None:
        return
    meeting, text = pack.meeting, "\n".join(lines_of(sheet.blocks))
    ranges = sum(item.pages is not None for item in pack.agenda)
    values = {
        "date": meeting and meeting.date,
        "committee": (meeting and meeting.committee) or is_open_meeting(sheet.blocks),
        "items": pack.agenda,
        "chair": any(member.role == "chair" for member in pack.membership) or not _CHAIR.search(text),
        "vice-chair": any(member.role == "vice_chair" for member in pack.membership) or not _VICE_CHAIR.search(text),
        "membership": pack.membership or not _lists_members(text),
        "page ranges": len(_PAGE_RANGE.findall(text)) <= ranges,
    }
    yield from missing_fields("front sheet", values, sheet.where)
    if meeting is not None:
        yield from check_bodies(meeting.committee, meeting.council, sheet.where)
    yield from check_names(member.person for member in pack.membership)
    yield from check_titles(pack.agenda)
    yield from check_headings(pack.agenda, sheet.blocks, "agenda")
    for item in pack.agenda:
        if _NOT_IN_TITLE.search(item.title):
            yield implausible("agenda item", item.title, "has a page range or a file size in its title", item.where)
