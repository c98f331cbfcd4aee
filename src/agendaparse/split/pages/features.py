"""The features from which the kind of a paper is predicted: its cue phrases and the shape of its text."""

from collections import Counter
from collections.abc import Sequence
from math import log1p

from agendaparse.document import PageLayout, Table
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, find_dates, find_times
from agendaparse.grammar.meetings.paper_words import kind_cues
from agendaparse.grammar.reports.label_features import label_count
from agendaparse.split.pages.cases import case_of
from agendaparse.split.pages.page_cache import cached_on_page

TOP_BLOCKS = 12  # in which a paper says what it is
MAX_TITLE_CHARS = 400  # of a block at the top; the rest of it is not searched
MIN_WORDS = 40  # a shorter paper counts as this long
MAX_LIST_ENTRY_CHARS = 90
SHORT_LINE_CHARS = 60
LONG_PARAGRAPH_CHARS = 300
LITTLE_TEXT_CHARS = 400  # at which the feature "little text" is 0.5
SAMPLE_PAGES = 4  # the first pages, which are read together with the last

_NUMBERED = regex.compile(r"\(?(?:\d{1,3}|[a-z])[.):]?\s+\S", regex.IGNORECASE)


def features(pages: Sequence[PageLayout], *, first: bool, title: str | None = None) -> dict[str, float]:
    """The features of a paper, each from 0 to about 1. Changing them requires fitting the weights again.

    Args:
        pages: The pages of the paper in order.
        first: Whether it starts the document.
        title: Its bookmark, or None.
    """
    printed = [page for page in pages if page.items]
    if not printed:
        return {}
    later = (*printed[1:SAMPLE_PAGES], *printed[SAMPLE_PAGES:][-1:])
    texts = [text for page in (printed[0], *later) for text in opening_texts(page)]
    top_features, cues = _first_page(printed[0])
    cues = cues + Counter(cue for page in later for cue in _page_cues(page))
    words = max(MIN_WORDS, sum(text.count(" ") + 1 for text in texts))
    found = {"always": 1.0, "first": 1.0 if first else 0.0} | top_features
    for cue, count in cues.items():
        found[f"{cue} rate"] = _saturate(100 * count / words, 1)
        found[f"{cue} count"] = _saturate(count, 1)
    found |= {f"{cue} in bookmark": 1.0 for cue in kind_cues(title or "")}
    return found | _shape(printed, texts)


@cached_on_page
def _first_page(page: PageLayout) -> tuple[dict[str, float], Counter[str]]:
    """The features of the top of a paper's first page, and the cues on all of that page."""
    texts = opening_texts(page)
    top_cues = Counter(cue for text in texts[:TOP_BLOCKS] for cue in kind_cues(text[:MAX_TITLE_CHARS]))
    short = [text for text in texts[:TOP_BLOCKS] if len(text) < MAX_TITLE_CHARS]
    found = {
        "labels": _saturate(label_count(texts), 3),
        "date at top": 1.0 if any(find_dates(text, default_year=LEAP_YEAR) for text in short) else 0.0,
        "time at top": 1.0 if any(map(_has_time_in_digits, short)) else 0.0,
        "numbered": sum(map(_is_list_entry, texts)) / len(texts),
    }
    if case_of(page) is not None:
        found["case at top"] = 1.0
    found |= {f"{cue} at top": 1.0 for cue in top_cues}
    return found, top_cues + Counter(cue for text in texts[TOP_BLOCKS:] for cue in kind_cues(text))


@cached_on_page
def _page_cues(page: PageLayout) -> list[str]:
    return [cue for text in opening_texts(page) for cue in kind_cues(text)]


def _shape(pages: Sequence[PageLayout], texts: Sequence[str]) -> dict[str, float]:
    """The length of a paper and its shares of short lines, long paragraphs, tables and digits."""
    body = "".join(texts)
    tables = sum(isinstance(item, Table) for page in pages[:SAMPLE_PAGES] for item in page.items)
    return {
        "pages": log1p(len(pages)) / 4,
        "short lines": sum(len(text) < SHORT_LINE_CHARS for text in texts) / len(texts),
        "long paragraphs": sum(len(text) > LONG_PARAGRAPH_CHARS for text in texts) / len(texts),
        "tables": _saturate(tables, 1),
        "figures": min(1.0, 5 * sum(map(body.count, "0123456789")) / (len(body) + 1)),
        "little text": 1.0 / (1 + len(body) / LITTLE_TEXT_CHARS),
    }


def _has_time_in_digits(text: str) -> bool:
    return any(time.raw[0].isdecimal() for time in find_times(text))


def _is_list_entry(text: str) -> bool:
    """Whether a block is a short numbered line, as the items of an agenda are."""
    return len(text) < MAX_LIST_ENTRY_CHARS and _NUMBERED.match(text) is not None


def _saturate(count: float, half: float) -> float:
    """Map a count to a number below 1, which is 0.5 for a count of `half`."""
    return count / (count + half)
