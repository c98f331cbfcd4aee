"""Keep the papers and minutes that are flagged as exempt from a model."""

from collections.abc import Iterator, Sequence

from agendaparse.model_reader.merge.placement import LOCATING_WORDS, place_minutes
from agendaparse.model_reader.text import NumberedEntry, NumberedText, Position, words_of
from agendaparse.models import AgendaPack, MinuteItem


def is_withheld(paper: AgendaPack) -> bool:
    """Whether a paper is exempt, or has no open minute. `paper` is a pack with only its section and records."""
    is_all_private = (
        minutes.items and all(item.has_exempt_text for item in minutes.items) for minutes in paper.minutes
    )
    return paper.sections[0].exempt or any(is_all_private)


def exempt_entries(items: Sequence[MinuteItem], text: NumberedText) -> Iterator[NumberedEntry]:
    """Yield the entries of the exempt minutes of a paper, each from its heading to the next."""
    headings = [minute.heading for minute in place_minutes(items, text)]
    for index, (item, start, _) in enumerate(headings):
        if item.has_exempt_text:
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
