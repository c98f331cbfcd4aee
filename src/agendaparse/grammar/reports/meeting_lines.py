"""Parse the lines of a heading or title block that name a body, a date or both."""

import datetime as dt
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import with_bracket_closed

EDGE_PUNCTUATION = " -–—,:;|.()"
"""Punctuation around a value."""


EMPTY_VALUES = frozenset(("", "none", "n/a", "not applicable", "no", "na", "nil", "tbc", "-", "not required"))
"""Values that mean that a field is empty."""
_MARKS_BEFORE_DATE = " -–—,:(|\t\n"
_WORDS_BEFORE_DATE = frozenset(("on", "of", "at", "held", "meeting", "dated", "the", "its", "to", "be"))
_ARTICLE = regex.compile(r"^the\s+(?=\S)", regex.IGNORECASE)
_TO_BODY = regex.compile(r"(?<!\s)(?:,\s*|\s+)to\s+(?:(?:an?\s+|the\s+)?meeting\s+of\s+)?(?:the\s+)?", regex.IGNORECASE)
_ITS_CLERK = regex.compile(
    r"""
    \b (?: (?:clerk|secretary|advis[eo]r) \s+ to (?:\s+the)?  # "Clerk to Cabinet"
         | solicitor \s+ to \s+ the                           # "Solicitor to the Council"
       ) \s+ \w+ $
    """,
    regex.IX,
)
_MAX_AUTHOR_CHARS = 300
_CONJUNCTION = regex.compile(r"^(?:and|&|then)\s+")
_MAX_BODY_WORDS = 14
_LETTERS = regex.compile(r"\p{L}+")
_DATE_WORDS = frozenset(("at", "on", "date", "of", "for", "meeting", "the", "dated", "held", "to", "be", "this"))
_BEFORE_BODY = regex.compile(
    rf"""
    ^(?: (?:(?:the|honou?rable|(?:his|her)\s+worship)\s+)*(?:chair\p{{L}}*|mayor|warden|president)\s+(?:and|&)\s+
         members(?:\s+of|,)?\s+                                                           # Mayor and Members of
       | (?:(?:public|open)\s+)?(?:report\s+)?to\s*:?\s+(?:the\s+)?
         (?:(?:chair\p{{L}}*|convener|mayor|leader)\s+and\s+)?(?:members|{CLLRS})\s+of\s+  # To the Members of
       | (?:(?:public|open)\s+)?report\s+(?:to|for)\s+                                    # Report to
       | (?:an?\s+)?(?:meeting|record\s+of\s+decisions?)\s+of\s+                        # Meeting of
    )?(?:the\s+)?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_AFTER_BODY = regex.compile(
    r"""
    [-–—(]\s?for\s(?:decision|information|discussion)\b.*          # Finance Committee - For decision
    | \s(?:to\sbe|date(?:\sof\smeeting)?)$ | /$                  # Cabinet to be [held on ...], Cabinet / [4 May]
    | \b\d{1,2}(?:[.:]\d\d)?\s?[ap]\.?m\.?$                # Cabinet, 7.00pm [4 May]
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


class AuthorLine(NamedTuple):
    """The author of a report, and the body and date that the same line names."""

    author: str
    committee: str | None = None
    date: dt.date | None = None


def parse_author_line(text: str) -> AuthorLine:
    """Split "the Head of Parks to the Leisure Committee, 4 May 2031" into its author, body and date."""
    author = text
    committee = None
    date = None
    for match in _TO_BODY.finditer(text[:_MAX_AUTHOR_CHARS]):
        body, date = body_and_date(text[match.end() :])
        if is_committee(title_case(body)) and not _ITS_CLERK.search(text):
            author = text[: match.start()]
            committee = body
            break
    else:
        before, date = body_and_date(text)
        if date is not None and before:
            author = before
    if not author.casefold().startswith("the leader"):
        author = _ARTICLE.sub("", author)
    return AuthorLine(author, committee, date)


def title_case(text: str) -> str:
    """A name in title case, if it is printed in capitals."""
    return text.title() if text.isupper() else text


def body_and_date(text: str) -> tuple[str, dt.date | None]:
    """The body and the date of "Cabinet - 30 January 2025"."""
    dates = find_dates(text)
    if not dates:
        return text.strip(EDGE_PUNCTUATION), None
    first = dates[0]
    before = before_date(text[: first.start])
    return before, first.date


def body_words(text: str, default_year: int | None = None) -> str:
    """The words that may name the body in a title line, without its date, its time and words such as "Meeting of"."""
    if dates := find_dates(text, default_year=default_year):
        text = before_date(text[: dates[0].start]) or text[dates[0].end :]
    name = _AFTER_BODY.sub("", _BEFORE_BODY.sub("", text.strip(EDGE_PUNCTUATION))).strip(" -–—,:;|.")
    return with_bracket_closed(name)


def before_date(text: str) -> str:
    """The text before a date, without the punctuation and words that introduce the date ("Cabinet, held on the")."""
    text = text.rstrip(_MARKS_BEFORE_DATE)
    while text:
        head, _, last = text.rpartition(" ")
        if last.casefold() not in _WORDS_BEFORE_DATE:
            break
        text = head.rstrip(_MARKS_BEFORE_DATE)
    return text.strip(EDGE_PUNCTUATION)


def bodies_with_dates(text: str) -> list[tuple[str, dt.date | None]]:
    """Read "Cabinet - 4 May 2031 and Council - 9 June 2031" as two meetings, or "Cabinet" as one without a date."""
    dates = find_dates(text)
    if not dates:
        return [(body, None)] if is_committee(body := text.strip(EDGE_PUNCTUATION)) else []
    found: list[tuple[str, dt.date | None]] = []
    start = 0
    for date in dates:
        body = _CONJUNCTION.sub("", before_date(text[start : date.start])) or (found[-1][0] if found else "")
        if body and len(body.split()) <= _MAX_BODY_WORDS:
            found.append((body, date.date))
        start = date.end
    return found


def is_date_line(text: str) -> bool:
    """Whether a line is a date, with or without a time, and nothing else."""
    dates = find_dates(text)
    if len(dates) != 1:
        return False
    rest = text[: dates[0].start] + " " + text[dates[0].end :]
    for time in sorted(find_times(rest), key=lambda found: -found.start):
        rest = rest[: time.start] + " " + rest[time.end :]
    words = _LETTERS.findall(rest)
    return all(word.casefold() in _DATE_WORDS for word in words)
