"""The heading of a councillor's written report: who wrote it, for which meeting and when."""

import datetime as dt
from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH, parse_date
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.grammar.text import contains_any

_TIER = r"(?:county|district|borough|ward|city|unitary|town|parish|local)"
_MEMBER = ANY_CLLR
_REPORT = r"(?:(?:monthly|annual|quarterly|written|short|brief)\s+)?(?:reports?|updates?|newsletter)"
_PERIOD = rf"(?:\d{{1,2}}(?:st|nd|rd|th)?\s+)?(?:{MONTH}|spring|summer|autumn|winter)\.?"
_HEADING = regex.compile(
    rf"""
    (?: {_REPORT}\s+(?:from|of|by)\s+(?:the\s+)?
        (?P<who>(?:{_TIER}\s+)?{_MEMBER}\b[^\d–—:(]{{0,60}}?)                     # Report from Cllr Ada Brook
      | (?P<who>(?:{_TIER}\s+)?{_MEMBER}\.?\s+\p{{Lu}}[^\d–—:(]{{2,50}}?)
        (?:[’']s?)?\s*[-–—:,]?\s*{_REPORT}                                       # Cllr Ada Brook's monthly report
      | (?:the\s+)?(?:{_TIER}\s+)+{_MEMBER}(?:[’']s?)?\s+{_REPORT}                # County Councillor's Report
    )
    (?:\s*[-–—:,]?\s*(?:to|for)\s+(?:the\s+)?
       (?P<body>\p{{Lu}}[^\d–—:(]{{3,70}}?(?:council|meeting|assembly)))?          # ... to Ambry Parish Council
    (?:\s*[-–—:,(]*\s*(?:for\s+)?
       (?:(?:{_PERIOD}[\s,/-]*)+(?:\d{{2,4}})?|\d[\d./-]+)\)?)?                    # ... - May 2031
    [\s.:]*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_FROM = regex.compile(r"^(?:report\s+)?(?:from|by|of)\s*:?\s+", regex.IGNORECASE)
_TIER_PREFIX = regex.compile(rf"^{_TIER}\s+(?={_MEMBER})", regex.IGNORECASE)


class MemberReport(NamedTuple):
    """The fields in the heading of a councillor's report."""

    title: str
    author: str | None
    committee: str | None
    date: dt.date | None


def read_member_heading(lines: Sequence[str]) -> MemberReport | None:
    """Read the lines at the head of a report; None unless one of them is the heading of a councillor's report."""
    for line in lines:
        match = _HEADING.fullmatch(line) if contains_any(line.casefold(), MEMBER_TITLE_WORDS) else None
        if match is None:
            continue
        candidates = [(match["who"] or "").strip(" ,-–"), *(_FROM.sub("", other) for other in lines if other != line)]
        author = next((text for text in candidates if starts_with_person(_TIER_PREFIX.sub("", text))), None)
        date = next(filter(None, map(parse_date, (line, *lines))), None)
        return MemberReport(line.strip(), author, match["body"], date)
    return None
