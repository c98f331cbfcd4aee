"""The closing words of minutes: when the meeting started and ended, and the date of the next one."""

import datetime as dt
from collections.abc import Sequence
from itertools import takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, TimeText, find_dates, find_times, starts_with_date
from agendaparse.grammar.meetings.minutes_words import CONCLUDED, MAY_CONCLUDE, SIGNATURE
from agendaparse.grammar.meetings.signing import may_be_in_signature
from agendaparse.grammar.meetings.times import find_meeting_times, may_have_time
from agendaparse.grammar.sentences import is_finished, sentence_end
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import make_date

EARLIEST_END_HOUR = 10  # a meeting that ends "at 9.30" ends in the evening
MAX_DAYS_TO_NEXT_MEETING = 730  # a later date has a misprinted year

_BEGAN = regex.compile(
    r"""
    \b (?<! (?:last|previous)\s )
      (?: meeting,?\s+ (?:(?:was|having)\s+)? (?:started|commenced|opened|began|convened)  # The meeting began
        | (?<!re-) (?:opened|started|commenced) \s (?:the\s)? (?:meeting|proceedings)      # She opened the meeting
        | declared \s (?:the\smeeting\s)? open (?<=meeting.{0,20})
        | welcomed \s \w+ \s to\sthe\smeeting (?=\sat\s\d)
        | called \s (?:the\s(?:\w+\s)?meeting\s)? to\sorder )
    (?! \s (?:to|for) \s (?:the\s)? (?:public|floor) ) [\s,:–-]+ (?:at\s+)?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_REMARK = regex.compile(r"\b(?:that|who|said|would|will)\b")  # a time after it is that of something else
_ENDED = regex.compile(
    r"""
    (?: \b(?:and|then)      # was adjourned from 1.00 pm to 1.45 pm and ended at 4.00 pm
      | [,)]                # The meeting, which was adjourned at 1.00 pm, closed at 4.00 pm
    ) \s+ (?:(?:it|finally)\s+)? (?:ended|closed|concluded|finished|rose) \s+ at\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_BREAK = regex.compile(  # "The Committee adjourned at 7.30 pm for ten minutes"
    r"\badjourned\b.{0,60}?\b(?:for\s+(?:\w+\s+){0,3}(?:minutes|break|lunch|refreshments)|re-?convened|resumed)\b",
    regex.IGNORECASE,
)
_CLOSING_STEMS = ("clos", "ended", "conclu", "finish", " rose", "adjourned", "her business", "i ben")
_MEETING_ENDS = regex.compile(
    r"""
      \bmeeting\ (?:was\ |then\ |declared\ )*(?:closed|ended|concluded|finished|rose)\b(?!\ that|\ to\b)
    | (?<!\b(?:a|the|in)\ )\bclosed\ (?:the\ )?meeting\b(?!\ to\b)    # not "in a closed meeting"
    | \bclosure\ of\ (?:the\ )?meeting\b(?!\ to\b) | \bbeing\ no\ (?:further|other)\ business | cyfarfod\ i\ ben
    | \bno\ further\ business\W*$
    """,
    regex.VERBOSE,
)
_MEETING_AS_SUBJECT = regex.compile(r"meeting|business|session|proceedings|\bchair\w* closed at")
_NO_SUBJECT = regex.compile(r"\W*(?:time |clos|conclu|ended|finish)")
_AT = regex.compile(r"\W*(?:at\s+)?", regex.IGNORECASE)  # "At 9.15 pm the Chair closed the meeting"
_CLOCK = r"\d\d? (?:[.:]\d\d)? \s? (?:[ap]\.?m\.?|noon|hrs)?"
_SPAN = regex.compile(
    rf"""[(\[]? (?: (?:the|meeting|duration|length|times?|of|lasted|ran|from) [\s:–-]{{1,3}} ){{0,5}}  # "(Meeting: "
    {_CLOCK} \s? (?:[-–—]|to|until) \s? {_CLOCK} [)\].]{{0,2}}                                  # "7.00 - 9.15 pm)"
    """,
    regex.IX,
)
_NEXT = regex.compile(r"\bnext\s+(?:\p{L}+\s+)?meeting\b", regex.IGNORECASE)
_DEADLINE = regex.compile(r"\b(?:by|before)\s*$", regex.IGNORECASE)  # "Items for the next meeting by 3 May"
NEXT_LABEL = regex.compile(
    r"""
    (?:(?:dates?|time|day)\b.{0,30}\bof\s+)? (?:the\s+)?next\s+(?:\p{L}+\s+){0,3}?meetings?\s*
    (?:[:\-–(]|$|\b(?:is|will|on)\b)""",
    regex.IGNORECASE | regex.VERBOSE,
)
"""The label "Date of next meeting:". It does not match "The next meeting of the Forum", which is another body's."""


def start_time(text: str) -> dt.time | None:
    """Return the time after words such as "The meeting started at"."""
    began = _BEGAN.search(text)
    if began is None:
        return None
    end = sentence_end(text, began.end())
    remark = _REMARK.search(text, began.end(), end)
    sentence = text[: remark.start() if remark else end]
    after = (found for found in find_meeting_times(sentence) if found.end > began.end())
    return next((found.time for found in after if not _ENDED.search(text, began.end(), found.start)), None)


def end_time(text: str) -> TimeText | None:
    """Return the time after words such as "The meeting closed at". An adjournment for a break is not the end."""
    return _time_after_closing_words(text) if may_have_time(text) else None


def _time_after_closing_words(text: str) -> TimeText | None:
    closed = CONCLUDED.search(text) if MAY_CONCLUDE.search(text.lower()) else None
    ended = _ENDED.search(text, closed.end()) if closed is not None else None
    if closed is None or (ended is None and _BREAK.search(text)):
        return None
    times = [
        time
        for time in find_meeting_times(text, EARLIEST_END_HOUR)
        if time.end > closed.start() or _AT.fullmatch(text[: time.start])
        if not _NEXT.search(text, closed.end(), max(closed.end(), time.start))
    ]
    after_verb = [time for time in times if time.start >= (ended or closed).end() - 2]
    return next(iter(after_verb or times), None)


def closes_meeting(text: str) -> bool:
    """Whether a text says that the meeting closed, and not a road or a library."""
    lower = text.lower()
    if not contains_any(lower, _CLOSING_STEMS):
        return False
    if _MEETING_ENDS.search(lower):
        return _BREAK.search(text) is None
    if not may_have_time(text) or not (_NO_SUBJECT.match(lower) or _MEETING_AS_SUBJECT.search(lower)):
        return False
    return _time_after_closing_words(text) is not None


def time_above_signature(texts: Sequence[str]) -> dt.time | None:
    """Return the time if the last text before the signature is only a time, such as "9.05 pm"."""
    last = next((text for text in reversed(texts) if SIGNATURE.fullmatch(text) is None), "")
    return next((found.time for found in find_times(last) if found.raw == last and found.until is None), None)


def span_above_signature(texts: Sequence[str]) -> TimeText | None:
    """Return the start and end if the last text before the signature is only a span, such as "(7.00 - 9.15 pm)".

    Under a date or a lead-in, it is the time of another event. Unless it names the meeting, it must also be under
    the end of a minute: under "Summer fair" or "Mill Hall", it is one more detail.
    """
    for index, text in reversed(list(enumerate(texts))):
        if _SPAN.fullmatch(text):
            stands_alone = index > 0 and _may_end_minutes(texts[index - 1])
            if not (stands_alone or "meeting" in text.lower()) or _announces_event(texts[:index]):
                return None
            return next((found for found in find_meeting_times(text) if found.until is not None), None)
        if not (SIGNATURE.fullmatch(text) or may_be_in_signature(text)):
            break
    return None


def _may_end_minutes(text: str) -> bool:
    return is_finished(text) or SIGNATURE.fullmatch(text) is not None


def _announces_event(texts: Sequence[str]) -> bool:
    """Whether some texts end in a lead-in or the next meeting, or have a date below their last sentence."""
    if texts and (texts[-1].endswith(":") or _NEXT.search(texts[-1])):
        return True
    details = takewhile(lambda text: starts_with_date(text) or not text.endswith("."), reversed(texts[-2:]))
    return any(find_dates(text, default_year=LEAP_YEAR) for text in details)


def next_meeting_date(text: str, after: dt.date | None) -> dt.date | None:
    """Return the first date in a text that is after a meeting, and infer its year if that is missing or misprinted."""
    for found in find_dates(text, default_year=after.year if after else None):
        if _DEADLINE.search(text[: found.start]):
            continue
        if after is None or 0 < (found.date - after).days < MAX_DAYS_TO_NEXT_MEETING:
            return found.date
        if found.year_from == "default" or found.date > after:
            dates = (make_date(after.year + later, found.date.month, found.date.day) for later in (0, 1))
            return next((date for date in dates if date is not None and date > after), None)
    return None
