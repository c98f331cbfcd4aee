"""Find the papers and minutes that are confidential, so that they are not sent to a model."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.markings import (
    MAX_MARK_CHARS,
    TITLE_BLOCKS,
    is_marking,
    mentions_exemption,
    read_markings,
)
from agendaparse.model_reader.merge.placement import LOCATING_WORDS, is_private, place_minutes
from agendaparse.model_reader.text import NumberedEntry, NumberedText, Position, words_of
from agendaparse.models import AgendaPack, MinuteItem
from agendaparse.models.section import FRONT_KINDS

TOP_BLOCKS = 3  # of any page, which can be a protective marking
MAX_TITLE_WORDS = 12

# A sentence, a numbered item, a question on a form, or the heading of the items that an open paper only lists.
_NOT_A_TITLE = regex.compile(
    r"^\W*\d|[.?]$|\b(?:items?|business|matters?|exclusion|open|public|from call.in)\b", regex.I
)
_ANSWERED_NO = regex.compile(r"[:?–—-]\s*(?:no|none|n/a|not applicable)\b\W*$", regex.IGNORECASE)
_PRIVATE_PACK = regex.compile(r"\((?:private|restricted)\b", regex.IGNORECASE)


def is_withheld(pages: Sequence[PageLayout], paper: AgendaPack) -> bool:
    """Whether a paper is marked confidential, or is in a file that is.

    Args:
        pages: Its pages.
        paper: A pack with only its section and records.
    """
    has_title_block = paper.sections[0].kind not in FRONT_KINDS  # an agenda only lists its exempt items
    public_titles = [report.title for report in paper.reports if report.title and report.exempt is False]
    return (
        any(report.exempt for report in paper.reports)
        or any(minutes.items and all(map(is_private, minutes.items)) for minutes in paper.minutes)
        or _is_private_file(paper.source.title or "")
        or any(_is_marked(page, public_titles, first=has_title_block and page is pages[0]) for page in pages)
    )


def exempt_entries(items: Sequence[MinuteItem], text: NumberedText) -> Iterator[NumberedEntry]:
    """Yield the entries of the exempt minutes of a paper, each from its heading to the next."""
    headings = [minute.heading for minute in place_minutes(items, text)]
    for index, (item, start, _) in enumerate(headings):
        if is_private(item):
            later = (heading.start.entry for heading in headings[index + 1 :] if heading.start < heading.end)
            # The next heading is found too early if the minute, or a list of contents, quotes it.
            last = max(next(later, text.entries[-1].number + 1) - 1, _last_entry(item, text, start))
            yield from (entry for entry in text.entries if entry.block and start.entry <= entry.number <= last)


def _last_entry(item: MinuteItem, text: NumberedText, start: Position) -> int:
    """The number of the entry in which the last of a minute's paragraphs and decisions ends."""
    ends = [start.entry]
    for printed in [paragraph.text for paragraph in item.paragraphs] + [decision.text for decision in item.resolutions]:
        found = text.occurrences(words := words_of(printed)[-LOCATING_WORDS:])
        ends += [text.entry_of(first + len(words) - 1).number for first in found if text.start_of(first) >= start][:1]
    return max(ends)


def _is_marked(page: PageLayout, public_titles: Sequence[str], *, first: bool) -> bool:
    """Whether a page is marked in a margin, at its top or, on a `first` page, anywhere in the title block."""
    if any(mentions_exemption(furniture.text) or may_be_marked([furniture.text]) for furniture in page.furniture):
        return True
    lines = [text for text in opening_texts(page) if text.split(": ", 1)[-1] not in public_titles]
    return may_be_marked(lines[: TITLE_BLOCKS if first else TOP_BLOCKS])


def _is_private_file(title: str) -> bool:
    """Whether the title in a file's properties marks all of it: "(Private Pack)Agenda Document for Cabinet"."""
    return _PRIVATE_PACK.match(title) is not None or mentions_exemption(title)


def may_be_marked(lines: Sequence[str]) -> bool:
    """Whether lines have a marking. Sending cannot be undone, so a title such as "Confidential Pay Review" counts."""
    readings = zip(lines, read_markings(lines), strict=True)
    return any(_is_doubtful(line[:MAX_MARK_CHARS]) if exempt is None else exempt for line, exempt in readings)


def _is_doubtful(line: str) -> bool:
    is_title = len(line.split()) <= MAX_TITLE_WORDS and _NOT_A_TITLE.search(line) is None
    is_marked = (
        is_marking(line) or is_marking(" - ".join(line.rsplit("-", 1))) or (is_title and mentions_exemption(line))
    )
    return is_marked and _ANSWERED_NO.search(line) is None
