"""The times of a timetable, which are printed where items have their numbers."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex

MIN_TIMED_ITEMS = 3  # that make a list of items a timetable

_TIME = r"(?:[01]?\d|2[0-3])[.:][0-5][05](?:\s?[ap]\.?m\b\.?)?"
TIME_SLOT: regex.Pattern[str] = regex.compile(
    rf"{_TIME}(?:\s*(?:[-–—]|to)\s*{_TIME})?(?:\s*[-–—:]\s+|\s+|$)", regex.IGNORECASE
)
"""A time or a period at the start of a title: "10.00 ", "2:15 pm – 2:30 pm: "."""


def are_times(labels: Sequence[str]) -> bool:
    """Whether what look like the numbers of items are the times of a timetable: "10.00", "10.15", "11.30"."""
    return len(labels) >= MIN_TIMED_ITEMS and all(map(TIME_SLOT.fullmatch, labels))


def start_with_times(titles: Sequence[str]) -> bool:
    """Whether most titles start with a time."""
    return len(titles) >= MIN_TIMED_ITEMS and 2 * sum(TIME_SLOT.match(one) is not None for one in titles) > len(titles)
