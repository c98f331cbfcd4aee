"""The phrases that displays use for people, decisions, motions and pages."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Iterator

from agendaparse.display.view import shortened
from agendaparse.models import (
    Attendance,
    AttendanceStatus,
    Contact,
    Declaration,
    Meeting,
    MinuteItem,
    Motion,
    Where,
)
from agendaparse.models.minute_warnings import warning_codes
from agendaparse.utils.plurals import plural

MAX_MOTION_CHARS = 240  # enough to identify a motion
ATTENDED: dict[AttendanceStatus, str] = {
    "present": "Present", "virtual": "Attending remotely", "also_present": "Also present", "officer": "Officers",
    "apologies": "Apologies", "absent": "Absent",
}  # fmt: skip
DECISIONS = {"resolved": "RESOLVED", "recommended": "RECOMMENDED", "noted": "NOTED"}
_WITHOUT_CUE = {"resolved": "Decided", "recommended": "Recommended", "noted": "Noted"}
_WITHDREW = {True: "withdrew", False: "stayed", None: None}
_MOTIONS = {"original": "Motion", "amendment": "Amendment", "substantive": "Substantive motion"}


def outcome_lines(item: MinuteItem) -> Iterator[str]:
    """One line for each declaration, motion, resolution and action of a minute."""
    for declared in item.declarations:
        details = "; ".join(filter(None, interest_details(declared)))
        yield f"Declared by {declarer(declared)}{details and f' ({details})'}: {declared.interest or 'an interest'}"
    recorded = {resolution.motion_index: resolution.text.casefold() for resolution in item.resolutions}
    for index, motion in enumerate(item.motions):
        is_repeated = (motion.text or "").casefold().rstrip(".") in recorded.get(index, "")
        yield _motion_line(motion, "" if is_repeated else motion.text or "")
    for decision in item.resolutions:
        addressee = f" to {decision.to}" if decision.to else ""
        yield f"{decision_label(decision.kind, decision.basis)}{addressee}: {decision.text}"
    for action in item.actions:
        owner = ", ".join(part for part in (action.owner, action.due) if part)
        yield f"Action: {action.text}{f' ({owner})' if owner else ''}"


def decision_label(kind: str, basis: str | None) -> str:
    """The word before a decision. Capitals are kept for one that the minutes set apart with a cue."""
    return (_WITHOUT_CUE if basis in ("narrative", "motion") else DECISIONS)[kind]


def declarer(declaration: Declaration) -> str:
    """Who declared an interest."""
    return str(declaration.person) if declaration.person else declaration.who or "Members"


def interest_details(declaration: Declaration) -> tuple[str | None, str | None, str | None]:
    """The class of an interest, its items and whether the member left."""
    kind = declaration.kind
    items = declaration.items
    numbers = f"{plural('item', len(items))} {', '.join(items)}" if items else None
    return kind and kind.replace("_", "-"), numbers, _WITHDREW[declaration.withdrew]


def _motion_line(motion: Motion, text: str) -> str:
    movers = " / ".join(str(person) for person in (motion.proposer, motion.seconder) if person is not None)
    result: list[str] = [motion.outcome] if motion.outcome else []
    if motion.vote is not None:
        sides = (("for", motion.vote.ayes), ("against", motion.vote.noes), ("abstaining", motion.vote.abstentions))
        counted = [f"{side.count} {name}" for name, side in sides if side.count is not None]
        result += counted
        if motion.vote.unanimous and not counted:
            result.append("unanimously")
    text = shortened(text, MAX_MOTION_CHARS)
    head = f"{_MOTIONS.get(motion.kind, 'Procedural motion')}{f' ({movers})' if movers else ''}"
    return f"{head}: {', '.join(result) or 'no outcome recorded'}{f': {text}' if text else ''}"


def warning_note(item: MinuteItem) -> str:
    """The mark of a minute that has a warning, "Needs review: vote-count-mismatch", or nothing."""
    codes = warning_codes(item)
    return f"Needs review: {codes}" if codes else ""


def meeting_status(meeting: Meeting) -> str | None:
    """The words for a meeting that does not take place on its date, or None."""
    if meeting.not_held == "moved":
        return f"MOVED to {meeting.moved_to} from this date" if meeting.moved_to else "POSTPONED"
    return meeting.not_held and "CANCELLED"


def attendees(entries: Iterable[Attendance]) -> str:
    """List people in one line, each with their role."""
    return ", ".join(map(attendee, entries))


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


def body_name(committee: str | None, council: str | None) -> str:
    """The name of the body that met, or nothing. A meeting of the council itself is "Full council"."""
    if not committee:
        return ""
    is_council = committee.casefold() in ("council", "full council", (council or "").casefold())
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


def page_name(page: int | None, label: str | None, line: int | None = None) -> str:
    """Cite a page: "p. 12" by its printed number, or "PDF p. 14" if it has none. A text file gives "line 212"."""
    if line:
        return f"line\u00a0{line}"
    if label:
        return f"p.\u00a0{label}"
    return f"PDF\u00a0p.\u00a0{page}" if page else ""
