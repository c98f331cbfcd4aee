"""What speaks for one kind of paper or another, as numbers: signs by their words, and how the text is set."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from math import log1p

from agendaparse.document import PageLayout, Table
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, find_dates, find_times
from agendaparse.grammar.meetings.paper_words import signs_in
from agendaparse.grammar.reports.label_features import label_count
from agendaparse.roles.papers.cases import case_of

HEAD = 12  # blocks at the head of a paper, where it says what it is
MOST = 400  # letters of a block at the head that are read: a title is short
LEAST = 40  # words that a shorter paper counts as
ENTRY = 90  # most letters of an entry in a list
PAGES = 4  # pages read for the body, and the last one

_NUMBERED = regex.compile(r"\(?(?:\d{1,3}|[a-z])[.):]?\s+\S", regex.IGNORECASE)


def features(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> dict[str, float]:
    """What speaks for one kind or another, each as a number from 0 to about 1.

    Args:
        pages: The pages of a paper in order.
        first: Whether it opens the document.
        title: Its title in the outline, or None.
    """
    read = [page for page in pages if page.items]
    if not read:
        return {}
    texts = opening_texts(read[0])
    more = [text for page in (*read[1:PAGES], *read[PAGES:][-1:]) for text in opening_texts(page)]
    head = Counter(sign for text in texts[:HEAD] for sign in signs_in(text[:MOST]))
    body = head + Counter(sign for text in (*texts[HEAD:], *more) for sign in signs_in(text))
    words = max(LEAST, sum(text.count(" ") + 1 for text in (*texts, *more)))
    found = {"always": 1.0, "first": float(first), "labels": _part(label_count(texts), 3)}
    if case_of(read[0]) is not None:
        found["case at head"] = 1.0
    short = [text for text in texts[:HEAD] if len(text) < MOST]
    found["day at head"] = float(any(find_dates(text, default_year=LEAP_YEAR) for text in short))
    found["hour at head"] = float(any(time.raw[0].isdecimal() for text in short for time in find_times(text)))
    found["numbered"] = sum(map(_is_entry, texts)) / len(texts)
    for sign, told in body.items():
        found[f"{sign} often"] = _part(100 * told / words, 1)
        found[f"{sign} told"] = _part(told, 1)
    found |= {f"{sign} at head": 1.0 for sign in head}
    found |= {f"{sign} outlined": 1.0 for sign in signs_in(title or "")}
    return found | _looks(read, [*texts, *more])


def _looks(pages: Sequence[PageLayout], texts: Sequence[str]) -> dict[str, float]:
    """How the text is set: its length, short lines, tables and figures."""
    body = "".join(texts)
    tables = sum(1 for page in pages[:PAGES] for item in page.items if isinstance(item, Table))
    return {
        "pages": log1p(len(pages)) / 4,
        "short lines": sum(len(text) < 60 for text in texts) / len(texts),
        "long paragraphs": sum(len(text) > 300 for text in texts) / len(texts),
        "tables": _part(tables, 1),
        "figures": min(1.0, 5 * sum(map(str.isdigit, body)) / (len(body) + 1)),
        "little text": 1.0 / (1 + len(body) / 400),
    }


def _is_entry(text: str) -> bool:
    """Whether a block is a numbered line of a list, as the items of an agenda are."""
    return len(text) < ENTRY and _NUMBERED.match(text) is not None


def _part(count: float, half: float) -> float:
    """A count as a number below 1; `half` of it counts as a half."""
    return count / (count + half)
