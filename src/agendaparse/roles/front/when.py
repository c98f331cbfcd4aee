"""Find the date and time of the meeting, and the date on which its agenda was published."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, DateText, TimeText, find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.times import find_meeting_times
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.unlabelled import name_in_place
from agendaparse.roles.front.lines import Front, is_ahead
from agendaparse.roles.front.statements import statements_of
from agendaparse.roles.front.years import days_around, in_its_year

MEETING_WORDS = regex.compile(
    r"\b(?:meeting(?!\s+rooms?\b)|meet|met|summons|summoned|held|attend|convened|assembly|notice|[cg]yfarfod|[cg]ynhelir|[cg]ynhaliwyd|gynnal)\b",
    regex.IGNORECASE,
)
"""Words of a sentence that announces a meeting."""

PUBLISHED = regex.compile(
    r"\b(?:des?patch(?:ed)?|dis?patch(?:ed)?|publish(?:ed)?|publication|issued?|dated|posted|agenda\s+date"
    r"|date\s+of\s+(?:publication|des?patch|dispatch|issue|(?:this\s+)?(?:agenda|notice|summons)))\b"
    r"(?:\s+(?:date|on|this|the|agenda))*\s*[:\-–]?\s*(?:on|this|the)?\s*$"
    r"|\bdyddiad\s+(?:cyhoeddi|anfon)\s*:?\s*$",
    regex.IGNORECASE,
)
"""Words before the date an agenda was sent out."""

_OTHER_DATE = regex.compile(
    r"\b(?:amended|revised|updated|by|before|after|until|deadline|no\s+later\s+than|later\s+than|noon\s+on|minutes\s+of|(?:meeting|held)\s+on\s+the"
    r"|last\s+meeting|previous|since|from|next\s+meeting|act|regulations|effect)\b[^.]{0,40}$",
    regex.IGNORECASE,
)
_NEXT = regex.compile(r"\bdates?\s+of\s+(?:the\s+|our\s+)?next\b", regex.IGNORECASE)  # but "The next meeting is on"
_TITLED = regex.compile(  # "Minutes of the Events Committee 3 June 2031"
    r"\s*(?:(?:draft|public|open|unconfirmed|approved|the)\s+){0,2}(?:minutes?|notes|decisions|agenda)\s+(?:ex\p{L}+\s+)?(?:of|for|from|(?:taken|made)\s+(?:at|by))\s(?!.*\b(?:last|previous|will)\b)",
    regex.IGNORECASE,
)
_END_TIME = regex.compile(
    r"\b(?:end(?:s|ing)?|finish\w*|close[sd]?|conclude\w*|until|till|no\s+later|register|by|before)\b[^.]{0,25}$",
    regex.I,
)
_TIME_LABEL = regex.compile(
    r"(?:meeting\s+time|time\s+of\s+(?:the\s+)?meeting|start(?:ing)?\s+time|start|time|commencing|commences|amser)\s*[:\-–]*\s*",
    regex.I,
)
_ONLY_TIME = regex.compile(
    r"(?:(?:commencing|starting|beginning|to\s+commence)\s+)?(?:at|am|@|from)?\s*", regex.IGNORECASE
)
_SENTENCE_END = regex.compile(r"(?<=(?:\p{L}{3}|\d\d|[)”\"])[.!?])\s+(?=\P{Ll})")  # not in "7.30 p.m. on"
_DATED = regex.compile(r"(?:signed|dated?|this|day|on|of|the|\s)+", regex.IGNORECASE)
_PIECES = regex.compile(r"\s*(?:[,;:()]|\s[-–—])\s*")
_FULL_STOP = regex.compile(r"(?<=\p{Ll}\p{Ll}|\d\d)\.\s+(?=\p{Lu})")
_LEAD_TIME = regex.compile(r"\b(?:held|start\s*time|commenc\w+|begin\w*|starts?|starting)\b", regex.IGNORECASE)
OF_MEETING = 5.0  # the weight of a date in a sentence about a meeting
MAX_EXTRA_CHARS = 8  # beside a date that still counts as alone on its line
MAX_NOTICE_DAYS = 120  # days between an agenda's date and its meeting


@dataclass(slots=True)
class MeetingDate:
    """A candidate for the date of the meeting, with its evidence.

    Attributes:
        date: The date as found.
        line: The line it begins on.
        text: The statement it was found in.
        lines: The lines of that statement.
        weight: Evidence that it is the date of the meeting.
    """

    date: DateText
    line: Block
    text: str
    lines: list[Block]
    weight: float


def find_meeting_dates(front: Front, properties: Mapping[str, str]) -> list[MeetingDate]:
    """Every date before the items that may be the meeting's, the likeliest first.

    A date without a year is used only if no full date is tied to a meeting, since a letter has its own date.
    """
    found = _moments(front)
    if found and found[0].weight >= OF_MEETING:
        return found
    days: list[dt.date] = []
    for moment in _moments(front, default_year=LEAP_YEAR):
        if moment.date.year_from != "default" or (found and moment.weight < OF_MEETING):
            continue
        days = days or days_around(front, properties)
        date = in_its_year(moment.date, days)
        if date is not None:
            return [replace(moment, date=date)]
    return found or list(_of_running_heads(front))


def announced(moments: list[MeetingDate]) -> MeetingDate | None:
    """The date that a notice announces. Of bare dates it is the latest, since a letter predates its meeting."""
    if not moments or moments[0].weight >= OF_MEETING:
        return moments[0] if moments else None
    return max((one for one in moments if one.weight == moments[0].weight), key=lambda one: one.date.date)


def _of_running_heads(front: Front) -> Iterator[MeetingDate]:
    """The dates in the running head."""
    for line in front.head_lines:
        for date in find_dates(line.text):
            yield MeetingDate(date, line, line.text, [line], 1.0)


def _moments(front: Front, default_year: int | None = None) -> list[MeetingDate]:
    found: list[MeetingDate] = []
    for statement in statements_of(front):
        if (not statement.ahead and not front.letter) or len(statement.text) > 1500:
            continue
        for date in find_dates(statement.text, default_year=default_year):
            line = _line_with(statement.lines, date)
            weight = _weight(date, statement.text, line)
            if weight > 0:
                found.append(MeetingDate(date, line, statement.text, statement.lines, weight))
    return sorted(found, key=lambda moment: -moment.weight)


def _line_with(lines: list[Block], date: DateText) -> Block:
    for line in lines:
        if date.raw in line.text:
            return line
    words = date.raw.split()
    tail = " ".join(words[-2:])
    return next((line for line in lines if tail in line.text), None) or next(
        (line for line in lines if words[0] in line.text), lines[0]
    )


def _weight(date: DateText, text: str, line: Block) -> float:
    before = text[: date.start]
    sentence = _SENTENCE_END.split(before)[-1]
    if PUBLISHED.search(before) or _NEXT.search(sentence):
        return 0.0
    titled = _TITLED.match(sentence) is not None
    if _OTHER_DATE.search(sentence) and not MEETING_WORDS.search(sentence) and not titled:
        return 0.0
    weight = 0.0
    if titled or MEETING_WORDS.search(sentence) or MEETING_WORDS.search(text[date.end : date.end + 40]):
        weight = OF_MEETING + 0.5 * titled
    elif len(text) - len(date.raw) < 70 or (not before.strip() and find_meeting_times(text[date.end :])):
        weight = 3.0
        head = before.strip().rstrip(" -–—,:")
        if is_committee(head):
            weight = OF_MEETING
    elif len(line.text) - len(date.raw) < 40:
        weight = 2.5
    if weight and find_meeting_times(text[date.end : date.end + 60]):
        weight += 2.0
    if not MEETING_WORDS.search(sentence) and len(text.split()) > 25:
        weight -= 3.0
    return weight


def time_of(front: Front, moments: list[MeetingDate], chosen: MeetingDate | None) -> tuple[TimeText, Block] | None:
    """The start time of the meeting, and its line."""
    same = [moment for moment in moments if chosen is not None and moment.date.date == chosen.date.date]
    for moment in same:
        for time in (*_times_after(moment), *_times_before(moment)):
            return time, next((line for line in moment.lines if time.raw in line.text), moment.line)
    for line in front.ahead:
        label = _TIME_LABEL.match(line.text)
        for text, value in front.values_of(line, label.end()) if label is not None else ():
            if times := find_meeting_times(text) or find_meeting_times(f"at {text}"):
                return times[0], value
    under = [below for moment in same if (below := front.below(moment.line)) is not None]
    for line in (*under, *front.ahead):
        times = find_meeting_times(line.text)
        if times and not _END_TIME.search(line.text[: times[0].start]):
            around = line.text.replace(times[0].raw, "").strip(" .,")
            beside = len(around) < 60 and any(line is one for one in under)  # "Village Hall at 7.30 pm"
            if beside or _ONLY_TIME.fullmatch(around) or (_LEAD_TIME.search(around) and len(around) < 200):
                return times[0], line
    return None


def _times_after(moment: MeetingDate) -> Iterator[TimeText]:
    year = 4 if moment.text[: moment.date.end][-4:].isdecimal() else 0  # "5 May 2031 19.00"
    rest = moment.text[moment.date.end - year : moment.date.end + 110]
    for time in find_meeting_times(rest):
        if not _END_TIME.search(rest[: time.start]):
            yield time


def _times_before(moment: MeetingDate) -> Iterator[TimeText]:
    sentence = moment.text[max(0, moment.date.start - 160) : moment.date.start]
    cut = max((m.end() for m in _FULL_STOP.finditer(sentence)), default=0)
    for time in reversed(find_meeting_times(sentence[cut:])):
        if not _END_TIME.search(sentence[cut:][: time.start]):
            yield time


def published_on(front: Front, meeting: dt.date | None) -> tuple[DateText, Block] | None:
    """The date on which the agenda was published, and its line."""
    for line in front.lines:
        for date in find_dates(line.text):
            before = line.text[: date.start]
            if PUBLISHED.search(before):
                return date, line
    for line in front.lines:
        if len(line.text) < 40 and PUBLISHED.search(line.text.rstrip(" :") + " ") and not find_dates(line.text):
            for text, value in front.values_of(line, len(line.text)):
                if dates := find_dates(text):
                    return dates[0], value
    return _standing_alone(front, meeting)


def _standing_alone(front: Front, meeting: dt.date | None) -> tuple[DateText, Block] | None:
    """A date on its own line that is not the meeting's: by the signature, or else above the address."""
    for line in (*front.behind, *front.ahead):
        dates = find_dates(line.text)
        if len(dates) != 1 or dates[0].date == meeting or line.sources[0].label is not None:
            continue
        rest = line.text.replace(dates[0].raw, " ").strip(" .,:-–")
        if len(rest) > MAX_EXTRA_CHARS if is_ahead(line) else not _is_signature(rest):
            continue
        if MEETING_WORDS.search(rest) or _OTHER_DATE.search(rest):
            continue
        if find_meeting_times(rest) or dates[0].year_from != "printed":
            continue
        if meeting is None or front.letter or 0 < (meeting - dates[0].date).days <= MAX_NOTICE_DAYS:
            return dates[0], line
    return None


def _is_signature(text: str) -> bool:
    """Whether the words beside a date only name the signatory: "P Fern, Parish Clerk"."""
    pieces = [piece for piece in _PIECES.split(text) if piece]
    return all(_DATED.fullmatch(piece) or name_in_place(piece) or is_job_title(piece) for piece in pieces)
