"""Find the papers and minutes that are confidential, so that they are not sent to a model."""

from collections.abc import Iterator, Sequence

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    TOP_BLOCKS,
    is_private_file,
    may_be_marked,
    mentions_exemption,
)
from agendaparse.model_reader.merge.placement import LOCATING_WORDS, place_minutes
from agendaparse.model_reader.text import NumberedEntry, NumberedText, Position, words_of
from agendaparse.models import AgendaPack, MinuteItem
from agendaparse.models.exempt import is_private
from agendaparse.models.section import FRONT_KINDS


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
        or is_private_file(paper.source.title or "")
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
