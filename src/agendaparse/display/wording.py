"""The phrases that displays use for people, meetings, decisions and pages."""

import datetime as dt
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from agendaparse.display.view import Line, shortened
from agendaparse.models import (
    Attendance,
    AttendanceStatus,
    Contact,
    Declaration,
    Diagnostic,
    Meeting,
    RagRow,
    RagTable,
    Table,
    Where,
)
from agendaparse.models.citation import Citation
from agendaparse.models.common import Record, describe_lines
from agendaparse.models.context.parents import origin_of, warning_codes
from agendaparse.models.navigation import file_name
from agendaparse.utils.plurals import plural

ATTENDED: dict[AttendanceStatus, str] = {
    "present": "Present", "virtual": "Attending remotely", "also_present": "Also present", "officer": "Officers",
    "apologies": "Apologies", "absent": "Absent",
}  # fmt: skip
DECISIONS = {"resolved": "RESOLVED", "recommended": "RECOMMENDED", "noted": "NOTED"}
_WITHOUT_CUE = {"resolved": "Decided", "recommended": "Recommended", "noted": "Noted"}
FROM_PICTURE = "read from a picture"
WITHDREW = {True: "left the room", False: "stayed", None: None}


def decision_label(kind: str, basis: str | None) -> str:
    """Our label for a decision, which need not be its printed cue. Capitals are kept for one that has a cue."""
    return (_WITHOUT_CUE if basis in ("narrative", "motion") else DECISIONS)[kind]


def declarer(declaration: Declaration) -> str:
    """Who declared an interest."""
    return str(declaration.person) if declaration.person else declaration.who or "Members"


def interest_details(declaration: Declaration) -> tuple[str | None, str | None, str | None]:
    """The class of an interest, its items and whether the member left."""
    kind = declaration.kind
    items = declaration.items
    numbers = f"{plural('item', len(items))} {', '.join(items)}" if items else None
    return kind and kind.replace("_", "-"), numbers, WITHDREW[declaration.withdrew]


def warning_line(record: object) -> Line | None:
    """The mark of a record whose minute has a warning."""
    origin = origin_of(record)
    return review_line(warning_codes(record), first_messages(origin.diagnostics))


def review_line(codes: str | None, messages: Mapping[str, str]) -> Line | None:
    """The same mark for some `warning_codes`, given their messages."""
    if not codes:
        return None
    listed = codes.split("; ")
    in_words = " ".join(messages[code] for code in listed if code in messages) or "Some of this may have been misread."
    return Line(needs_review(listed, messages), "flagged", for_readers=f"Needs review: {in_words}")


def needs_review(codes: Iterable[str], messages: Mapping[str, str]) -> str:
    """Each code after its message, if that is known: "Needs review: No date was found (field-missing)"."""
    reasons = (f"{messages[code].removesuffix('.')} ({code})" if code in messages else code for code in codes)
    return f"Needs review: {'; '.join(reasons)}"


def first_messages(diagnostics: Sequence[Diagnostic]) -> dict[str, str]:
    """The message of the first warning or error of each code."""
    return {found.code: found.message for found in reversed(diagnostics) if found.severity != "info"}


def meeting_of(record: object) -> str:
    """The body and the date of a record's meeting, or nothing if it is in no pack."""
    origin = origin_of(record)
    return joined((body_name(origin.committee, origin.council), short_date(origin.date)))


def council_and_meeting_of(record: object) -> str:
    """The same after the name of the council, for a heading, which may be sent on without its pack."""
    return joined((origin_of(record).council, meeting_of(record)))


def index_line(index: int, of: str = "") -> Line:
    """How a programmer takes an entry from a list: "[0]", or "near[0]"."""
    return Line(f"{of}[{index}]", for_readers="")


def source_line(record: Record) -> Line:
    """The name of the file that a record is from, if that is known."""
    return Line(file_name(record) or "", "faint")


def file_and_page(record: Record) -> str:
    """Where a record starts: "pack.pdf, p. 7"."""
    return ", ".join(filter(None, (file_name(record), cited(record.where))))


def meeting_status(meeting: Meeting) -> str | None:
    """The words for a meeting that does not take place on its date, or None."""
    if meeting.not_held == "moved":
        return f"MOVED to {short_date(meeting.moved_to)} from this date" if meeting.moved_to else "POSTPONED"
    return meeting.not_held and "CANCELLED"


def attendee(entry: Attendance) -> str:
    """A person at a meeting, with their role."""
    notes = [{"chair": "Chair", "vice_chair": "Vice-Chair"}[entry.role]] if entry.role else []
    if entry.position:
        notes.append(entry.position)
    if entry.substituting_for:
        notes.append(f"for {entry.substituting_for!s}")
    return str(entry.person) + (f" ({', '.join(notes)})" if notes else "")


def contact_line(contact: Contact) -> str:
    """An officer and their contact details."""
    return ", ".join(filter(None, (contact.name, contact.role, contact.telephone, contact.email)))


def titled(kind: str, title: str | None) -> str:
    """A title after the kind of its record, unless it starts with that: "Report: Harbour Plan"."""
    if not title:
        return kind
    return title if f"{title} ".casefold().startswith(f"{kind} ".casefold()) else f"{kind}: {title}"


def long_date(date: dt.date | None) -> str:
    """A date as "Monday 3 March 2031", or nothing."""
    return f"{date:%A} {date.day} {date:%B %Y}" if date else ""


def short_date(date: dt.date | None) -> str:
    """A date as "3 Mar 2031", or nothing."""
    return f"{date.day} {date:%b %Y}" if date else ""


def date_range(first: dt.date | None, last: dt.date | None) -> str:
    """Two dates as "3 Mar 2031 to 7 Apr 2031", or one if they are the same."""
    return " to ".join(dict.fromkeys(short_date(date) for date in (first, last) if date))


def body_name(committee: str | None, council: str | None) -> str:
    """The name of the body that met, or nothing. The council itself, or "Town Council", is "Full council"."""
    if not committee:
        return ""
    name = committee.casefold()
    is_council = name in ("council", "full council") or f" {council}".casefold().endswith(f" {name}")
    return "Full council" if is_council else committee


def counted(count: int, noun: str) -> str:
    """A count with its noun, such as "3 items"; nothing for 0."""
    return f"{count:,} {plural(noun, count)}" if count else ""


def in_pounds(amount: float) -> str:
    """A sum of money: "£1,000", "£27.50" or "-£5"."""
    sign = "-" if amount < 0 else ""
    return f"{sign}£{abs(amount):,.2f}".removesuffix(".00")


def joined(parts: Iterable[object]) -> str:
    """Join the values that are not empty into one line."""
    return " · ".join(str(part) for part in parts if part)


def cited(where: Iterable[Where]) -> str:
    """The first cited page or line, as `page_name` gives it."""
    place = next((place for place in where if place.page or place.lines), None)
    return "" if place is None else page_name(place.page, place.label, place.lines[0] if place.lines else None)


def cited_table(table: Table | RagTable) -> str:
    """The pages of a table, and whether its figures depend on OCR."""
    return joined((cited_range(table.where), table.from_picture and FROM_PICTURE))


def cited_row(row: RagRow) -> str:
    """The same for a row of a RAG table in a pack."""
    return joined((cited(row.where), origin_of(row).from_picture and FROM_PICTURE))


def cited_range(where: Iterable[Where]) -> str:
    """All the pages of some evidence, as "pp. 5–6" or "PDF pp. 7–8". A single page or a text file is as in `cited`."""
    places = list(where)
    labels = {
        place.page: place.label for place in places if place.page and not place.lines and place.file == places[0].file
    }
    if len(labels) < 2:
        return cited(places)
    return _pages_name({page: labels[page] for page in (min(labels), max(labels))}, "–")


def citation_line(cited: Citation) -> Line:
    """A citation to display, as a link if the document has a URL."""
    return pages_line([cited])


def pages_line(citations: Sequence[Citation]) -> Line:
    """The first of some citations, with the other pages that they cite in its file: "pack.pdf, PDF pp. 6, 7, 9"."""
    first = citations[0]
    in_file = (cited for cited in citations if (cited.pack, cited.page_file) == (first.pack, first.page_file))
    labels = {cited.page: cited.label for cited in in_file if cited.page}
    if len(labels) > 1:
        place = _pages_name(labels, ", ")
    else:
        place = describe_lines(first.lines) if first.lines else page_name(first.page, first.label)
    file = str(replace(first, page=None, lines=None, url=None))
    return Line(f"{file}, {place}" if place else file, "faint", first.link)


def _pages_name(labels: Mapping[int, str | None], separator: str) -> str:
    """Cite several PDF pages as `page_name` cites one. They have their printed numbers if all have one."""
    pages = sorted(labels)
    numbers = separator.join(map(str, pages))
    in_pdf = f"PDF\u00a0pp.\u00a0{numbers}"
    if not all(labels.values()):
        return in_pdf
    printed = separator.join(str(labels[page]) for page in pages)
    return f"pp.\u00a0{printed}" if printed == numbers else f"pp.\u00a0{printed} ({in_pdf})"


def commentary_line(commentary: str | None) -> Line:
    """The commentary of an indicator. Only a saved page has all of a long one."""
    return Line(shortened(commentary), for_readers=commentary)


def without_pipes(excerpt: str) -> str:
    """An excerpt with dots between the cells of a table, and none between a label and its value."""
    return excerpt.replace(": | ", ": ").replace(" | ", " · ")


def page_name(page: int | None, label: str | None, line: int | None = None) -> str:
    """Cite a page: "p. 12 (PDF p. 14)", "p. 12" if a viewer counts it so too, or "PDF p. 14" if it has no number.

    A text file gives "line 212".
    """
    if line:
        return f"line\u00a0{line}"
    in_pdf = f"PDF\u00a0p.\u00a0{page}" if page else ""
    if not label:
        return in_pdf
    return f"p.\u00a0{label} ({in_pdf})" if page and label != str(page) else f"p.\u00a0{label}"
