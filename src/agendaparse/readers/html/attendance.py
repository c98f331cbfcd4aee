"""Read the attendance tables of a meeting page: one table for each status, or one with a column for it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.absence_words import APOLOGY
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.names.titles import CLLR
from agendaparse.readers.html.pagers import is_pager
from agendaparse.readers.html.tables import cell_text, rows_of

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_NAME_HEADER = regex.compile(rf"(?:name|attendee|member|{CLLR}|officer|person)s?", regex.IGNORECASE)
_STATUS_HEADER = regex.compile(r"attendance|status|expected|present\??", regex.IGNORECASE)
_ROLE_HEADER = regex.compile(r"role|position|office|capacity|title", regex.IGNORECASE)
_ORDINARY_MEMBER = regex.compile(rf"(?:{COMMITTEE}|council)?\s*members?", regex.IGNORECASE)
_NO_ENTRIES = regex.compile(r"No\s\p{Ll}|None\b|There\s(?:are|were)\sno\b")
# How headings and cells word each status. The first match counts.
_STATUSES = {
    "Apologies": regex.compile(rf"(?i)apolog|ymddiheur|^{APOLOGY}\b"),
    "Absent": regex.compile(
        r"""\b absen[ct]                                            # "Absent", "Absence"
          | \b not\ (?:be\ )? (?:present|attend|in\ attendance)     # "Did not attend", "Will not be present"
          | \b unable\ to                                           # "Unable to come"
          | \b non? [- ]? attend                                    # "Non-attendance"
        """,
        regex.IX,
    ),
    "Also present": regex.compile(r"(?i)also present|\bothers?\b(?! officers)|guest|observer|visiting"),
    "In attendance": regex.compile(r"(?i)in attendance|officers?\b"),
    "Present": regex.compile(r"(?i)\bpresent\b|\battend|presennol"),
}
_PRINTED_ORDER = ("Present", "Also present", "In attendance", "Apologies", "Absent")


class ListedAttendee(NamedTuple):
    """The label that minutes would list a person under, and the person's name with any role in brackets."""

    status: str
    name: str


def read_attendance(table: HtmlElement, heading: str) -> list[ListedAttendee] | None:
    """The people in a table of names, who may be none; None for any other table.

    Args:
        table: The element.
        heading: The heading above it, which gives the status unless a column does.
    """
    rows = [row for row, _ in rows_of(table)]
    if len(rows) < 2 or _NAME_HEADER.fullmatch(cell_text(rows[0][0])) is None:
        return None
    entries = [row for row in rows[1:] if not _is_message(row)]
    if not entries:
        return [] if attendance_kind(heading) is not None else None
    header = list(map(cell_text, rows[0]))
    status_column = _column(header, _STATUS_HEADER)
    role_column = _column(header, _ROLE_HEADER)
    attendees: list[ListedAttendee] = []
    for row in entries:
        texts: dict[int | None, str] = dict(enumerate(map(cell_text, row)))
        name = texts[0]
        role = texts.get(role_column)
        status = attendance_kind(texts.get(status_column, heading))
        if name and status is not None:
            has_role = role and _ORDINARY_MEMBER.fullmatch(role) is None
            attendees.append(ListedAttendee(status, f"{name} ({role})" if has_role else name))
    return attendees or None


def _is_message(row: Sequence[HtmlElement]) -> bool:
    """Whether a row is the site's own: its pager, or "No apologies have been recorded."."""
    return len(row) == 1 and (is_pager(row[0]) or _NO_ENTRIES.match(cell_text(row[0])) is not None)


def _column(header: Sequence[str], wording: regex.Pattern[str]) -> int | None:
    return next((index for index, text in enumerate(header) if index and wording.fullmatch(text)), None)


def attendance_kind(text: str) -> str | None:
    """The status in a heading or cell such as "Did not attend" or "Present, as expected"; None if it has none."""
    return next((status for status, wording in _STATUSES.items() if wording.search(text)), None)


def attendance_blocks(attendees: Sequence[ListedAttendee]) -> Iterator[Block]:
    """The lists of attendees as minutes print them: "Present: A, B"."""
    for status in _PRINTED_ORDER:
        if names := [attendee.name for attendee in attendees if attendee.status == status]:
            yield Block("paragraph", f"{status}: {', '.join(names)}", lead=f"{status}:", tag="P")
