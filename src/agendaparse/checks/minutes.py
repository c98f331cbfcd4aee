"""Consistency checks of minutes: gaps in the numbering, people both present and absent, and the checks of votes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from agendaparse.checks.votes import check_votes
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.values import parse_int
from agendaparse.models import Attendance, Diagnostic, MinuteItem, Minutes

_PRESENT = frozenset({"present", "also_present", "officer"})
_ABSENT = frozenset({"apologies", "absent"})
_DIGITS = regex.compile(r"\d+")
MAX_MISSING = 20  # a longer jump is a new series


def check_minutes(minutes: Iterable[Minutes]) -> list[Diagnostic]:
    """Check every set of minutes against itself.

    Args:
        minutes: The minutes as extracted.

    Returns:
        `minute-number-gap`, `attendance-conflict` and those of `check_votes`, in printed order.
    """
    return [
        diagnostic
        for one in minutes
        for diagnostic in (*number_gaps(one), *attendance_conflicts(one), *check_votes(one))
    ]


def number_gaps(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report minute numbers that skip, repeat or go backwards."""
    before: tuple[MinuteItem, str, int] | None = None
    for item in minutes.items:
        counted = _stem_and_count(item.number)
        if counted is None:
            continue
        stem, number = counted
        if before is not None and stem == before[1] and number != before[2] + 1:
            message = _gap_message(before[0], item, before[2], number)
            if message is not None:
                yield Diagnostic(code="minute-number-gap", message=message, where=item.where)
        before = (item, stem, number)


def attendance_conflicts(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report people who are recorded as both present and absent."""
    entries = minutes.attendance
    for index, entry in enumerate(entries):
        for other in entries[index + 1 :]:
            if (
                {entry.status, other.status} & _PRESENT
                and {entry.status, other.status} & _ABSENT
                and _same(entry, other)
            ):
                yield Diagnostic(
                    code="attendance-conflict",
                    message=(
                        f"{_name(entry)} is printed as {_status(entry)} and {_name(other)} as {_status(other)}; "
                        "both are kept."
                    ),
                    where=(*entry.where, *other.where),
                )


def _stem_and_count(number: str | None) -> tuple[str, int] | None:
    """Split a minute number into its fixed pattern and the integer that counts up: ("24/#", 56) for "24/056"."""
    if number is None:
        return None
    integers = list(_DIGITS.finditer(number))
    if not integers:
        return None
    letters = regex.match(r"\p{L}", number) is not None
    counter = integers[0] if letters and len(integers) > 1 else integers[-1]
    tail = number[counter.end() :]
    if len(tail) == 1 and tail.isalpha():
        tail = ""  # 5a comes after 5
    count = parse_int(counter.group())
    return None if count is None else (number[: counter.start()] + "#" + tail, count)


def _gap_message(before: MinuteItem, item: MinuteItem, last: int, number: int) -> str | None:
    if number == last:
        return None if before.number != item.number else f"Minute number {item.number} is printed twice."
    if number < last:
        if number == 1:
            return None  # the numbering restarts
        return f"Minute {item.number} comes after minute {before.number}."
    missing = number - last - 1
    if missing > MAX_MISSING:
        return None
    names = str(last + 1) if missing == 1 else f"{last + 1} to {number - 1}"
    subject = f"number {names} is" if missing == 1 else f"numbers {names} are"
    return f"Between minutes {before.number} and {item.number} the {subject} missing."


def _same(a: Attendance, b: Attendance) -> bool:
    return same_person(a.person.name, b.person.name) is not None


def _name(entry: Attendance) -> str:
    return " ".join(part for part in (entry.person.office, entry.person.name) if part)


def _status(entry: Attendance) -> str:
    return {"also_present": "also present", "officer": "an officer present", "apologies": "having sent apologies"}.get(
        entry.status, entry.status
    )
