"""What the top of a paper says about its edition, and about a meeting that was cancelled or moved."""

from __future__ import annotations

import datetime as dt
import re
from collections.abc import Iterable, Iterator
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DateText, find_dates
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import folded_words

MAX_LINE_CHARS = 400
LEAD_IN_CHARS = 60  # before a date, in which words say what it is the date of

_DRAFT = frozenset({"draft", "unconfirmed", "unapproved", "superseded"})
_APPROVED = frozenset({"approved", "confirmed", "final"})
_REVISED = frozenset({"revised", "amended", "updated", "corrected", "reissued", "republished", "replacement"})
_MARK = regex.compile(
    rf"""
    (?: ^ | [(\[:|–—-] ) \s?
    (?: (?:this|these) \s (?:\w+\s)? (?:is|are|was|were|ha(?:s|ve)\sbeen) \s (?:an?\s|the\s)? )?
    (?: (?:agenda|minutes|report) \s )?
    (?P<word> {"|".join(sorted(_DRAFT | _APPROVED | _REVISED))} )
    (?: \s (?:agenda|minutes|report|version|edition|paper|copy|pack) \b             # Revised report
      | \s? (?: $ | [)\]:|.,(–—-] | \d\d?(?!\d) | (?:on|at|to|since)\s )            # but not "Revised Budget"
    )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DECISION_NOTICE = regex.compile(
    r"(?:(?:notice|record|summary|list|statement)\sof\s(?:the\s)?decisions"
    r"|decisions?\s(?:notice|list|sheet|summary|record(?:ing)?))\b"
    r"|decisions(?:$|\s(?:of|taken|made)\b)",
    regex.IGNORECASE,
)
_REPLACES = regex.compile(
    r"\b(?:replaces|supersedes)\s(?:\w+\s){0,3}?(?:version|edition|report|agenda|minutes|paper)\b", regex.IGNORECASE
)
_VERSION = regex.compile(r"(?<![a-z])(?:version|revision|rev|v)[.:]?\s?(\d{1,2})(?!\d)", regex.IGNORECASE)
_ISSUED = regex.compile(
    r"\b(?:issued?|published|publication|d[ei]spatch(?:ed)?)(?:\s(?:date|on))?[\s:|]{0,4}$", regex.IGNORECASE
)

_MAY_BE_MARKED = re.compile(
    "|".join((*sorted(_DRAFT | _APPROVED | _REVISED), r"replac|supers|issue|publi|spatch|v(?:ersion|ision)?\W{0,2}\d"))
)

_CHANGES = r"cancell?ed|postponed|rescheduled|re-?arranged"
_CHANGED = regex.compile(
    rf"""
      \b meeting \b [^;]{{0,160}}?
      \b (?: ha(?:s|d)\s(?:now\s)?been | is(?:\snow)? | was ) \s (?P<word> {_CHANGES}|moved ) \b
    | \b meeting \s (?P<word> {_CHANGES} ) \b
    | (?: ^\W{{0,4}} | [(\[:–—-]\s? ) (?P<word> {_CHANGES} ) (?= \W{{0,4}}$ | \s?[)\]:–—-] | \s(?:to|until|meeting)\b )
    | \b notice \s of \s (?P<word> cancellation|postponement ) \b
    | \b meeting \b [^;]{{0,160}}? \b will \s (?P<word> now ) \s (?: be\sheld | take\splace ) \b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OF_SOMETHING_ELSE = regex.compile(
    r"\b(?:if|should|unless|whether|event|next|last|previous|following|items?|visits?|briefing|training|pre-meeting)\b",
    regex.IGNORECASE,
)
_MOVING = regex.compile(rf"\b(?:{_CHANGES}|moved|now|instead|new\sdate)\b", regex.IGNORECASE)
_WEEKDAY = r"\s(?:the\s)?(?:\p{L}+day,?\s(?:the\s)?)?$"
_FROM = regex.compile(
    r"\b(?:(?:postponed|rescheduled|re-?arranged|moved)\sfrom"
    rf"|(?:originally|previously)\s(?:scheduled|planned|arranged)\sfor){_WEEKDAY}",
    regex.IGNORECASE,
)
_TO = regex.compile(
    r"\b(?:to|until|(?:rescheduled|re-?arranged)\sfor|new\sdate(?:\sis|\sof|:)?"
    rf"|(?:now|will|instead)\s(?:be\sheld|take\splace)(?:\sinstead)?(?:\sat\s[\w.: ]{{1,12}})?\son){_WEEKDAY}",
    regex.IGNORECASE,
)


class EditionMarks(NamedTuple):
    """What a paper says about its edition. In each field, the greater value is the more current.

    Attributes:
        status: -1 for a draft, 1 if it is approved, else 0.
        issued: Its date of issue or revision.
        version: Its version number; 2 if it only says that it is revised, and 1 if it says nothing.
    """

    status: int = 0
    issued: dt.date | None = None
    version: int = 1


class DateChange(NamedTuple):
    """A statement that a meeting did not take place on its date.

    Attributes:
        kind: "moved" if it was put off to another date, whether or not that is given.
        date: The date on which it was not held, if that is known.
        moved_to: The new date, if that is given.
    """

    kind: Literal["cancelled", "moved"]
    date: dt.date | None
    moved_to: dt.date | None = None


def edition_marks(lines: Iterable[str]) -> EditionMarks:
    """Read the marks in the lines at the top of a paper: "REVISED REPORT (2 May 2031)", "Approved minutes"."""
    words: set[str] = set()
    versions: list[str] = []
    dates: list[dt.date] = []
    for line in (line for line in lines if len(line) <= MAX_LINE_CHARS and _MAY_BE_MARKED.search(line.casefold())):
        words.update(["revised"] if _REPLACES.search(line) else ())
        versions += _VERSION.findall(line)
        marks = list(_MARK.finditer(line))
        words.update(mark["word"].casefold() for mark in marks)
        revised = [mark.end("word") for mark in marks if mark["word"].casefold() in _REVISED]
        for date in find_dates(line):
            follows_mark = any(
                end <= date.start and set(folded_words(line[end : date.start])) <= {"on", "report", "version"}
                for end in revised
            )
            dates += [date.date] if follows_mark or _follows(_ISSUED, line, date) else []
    return _marks(words, versions)._replace(issued=max(dates, default=None))


def is_decision_notice(lines: Iterable[str]) -> bool:
    """Whether the top of a paper calls it a list of decisions, which is published before the minutes."""
    return any(_DECISION_NOTICE.match(line) for line in lines)


def marks_in_name(name: str, title: str | None) -> EditionMarks:
    """Read the marks in the name of a file ("Minutes draft v2"), except for words that are in its title."""
    words = set(folded_words(name)) - set(folded_words(title or ""))
    return _marks({"approved" if word == "signed" else word for word in words}, _VERSION.findall(name))


def _marks(words: set[str], versions: list[str]) -> EditionMarks:
    status = -1 if words & _DRAFT else 1 if words & _APPROVED else 0
    return EditionMarks(status, None, max([2 if words & _REVISED else 1, *map(int, versions)]))


def date_change(text: str, own: dt.date | None) -> DateChange | None:
    """Find out whether the top of a paper says that a meeting was cancelled or moved.

    A meeting that was adjourned did take place, and so did one that only changed its time or venue.

    Args:
        text: Its first lines.
        own: The date of the meeting that the paper is for, if that is known. It may be the old date or the new.
    """
    lines = [one for line in text.split("\n") for _, one in sentences(line[:MAX_LINE_CHARS])]
    lines = [line for line in lines if not _OF_SOMETHING_ELSE.search(_up_to_change(line))]
    words = {found["word"].casefold() for line in lines for found in _CHANGED.finditer(line)}
    dates = [(line, date) for line in lines for date in _dates_near(line, own)]
    old = next((date.date for line, date in dates if _follows(_FROM, line, date)), None)
    if not words and not old:
        return None
    moving = [(line, date) for line, date in dates if _MOVING.search(line) and date.date != old]
    new = next((date.date for line, date in moving if _follows(_TO, line, date)), None)
    if old:
        new = new or (own if own != old else None)
    else:
        others = [(line, date.date) for line, date in dates if date.date != new and not _follows(_ISSUED, line, date)]
        stated = [date for line, date in others if _CHANGED.search(line)]
        old = next(iter(stated or ([own] if own and own != new else [date for _, date in others])), None)
    if new is None and words and words <= {"moved", "now", "rescheduled", "rearranged", "re-arranged"}:
        return None  # to another time or room, or this is the meeting on its new date
    is_cancelled = new is None and any(word.startswith("cancel") for word in words)
    return DateChange("cancelled" if is_cancelled else "moved", old, new) if old or not new else None


def _up_to_change(line: str) -> str:
    found = _CHANGED.search(line)
    return line[: found.end()] if found else line


def _dates_near(line: str, own: dt.date | None) -> Iterator[DateText]:
    """The dates in a line. One without a year has that which puts it nearest to the others."""
    near = own or next((found.date for found in find_dates(line)), None)
    years = (near.year, near.year - 1, near.year + 1) if near else (None,)
    readings: dict[int, list[DateText]] = {}
    for found in (found for year in years for found in find_dates(line, default_year=year)):
        readings.setdefault(found.start, []).append(found)
    return (min(same, key=lambda one: abs(one.date - (near or one.date))) for same in readings.values())


def _follows(pattern: regex.Pattern[str], line: str, date: DateText) -> bool:
    return pattern.search(line[max(date.start - LEAD_IN_CHARS, 0) : date.start]) is not None
