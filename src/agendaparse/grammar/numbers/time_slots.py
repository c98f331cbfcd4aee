"""The times of a timetable, which are printed where items have their numbers."""

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int

MIN_TIMED_ITEMS = 3  # that make a list of items a timetable

_TIME = r"(?:[01]?\d|2[0-3])[.:][0-5][05](?:\s?[ap]\.?m\b\.?)?"
TIME_SLOT: regex.Pattern[str] = regex.compile(
    rf"{_TIME}(?:\s*(?:[-–—]|to)\s*{_TIME})?(?:\s*[-–—:]\s+|\s+|$)", regex.IGNORECASE
)
"""A time or a period at the start of a title: "10.00 ", "2:15 pm – 2:30 pm: "."""


def are_times(labels: Sequence[str]) -> bool:
    """Whether what look like the numbers of items are the times of a timetable: "10.00", "10.15", "11.30"."""
    return len(labels) >= MIN_TIMED_ITEMS and all(map(TIME_SLOT.fullmatch, labels)) and not _are_serial(labels)


def _are_serial(labels: Sequence[str]) -> bool:
    """Whether numbers count items before a fixed part, such as the year: "1.00", "2.00"; "07.25", "08.25".

    A timetable with slots of whole hours is short, and seldom starts at one o'clock.
    """
    counts, _, endings = zip(*(label.strip().partition(".") for label in labels), strict=True)
    if len(set(endings)) > 1 or not all(map(str.isdecimal, (*counts, *endings))):
        return False
    first = parse_int(counts[0]) or 0
    return first <= 1 or (len(labels) > MIN_TIMED_ITEMS and parse_int(counts[-1]) == first + len(labels) - 1)


def start_with_times(titles: Sequence[str]) -> bool:
    """Whether most titles start with a time."""
    return len(titles) >= MIN_TIMED_ITEMS and 2 * sum(TIME_SLOT.match(title) is not None for title in titles) > len(
        titles
    )
