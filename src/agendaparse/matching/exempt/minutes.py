"""Decide which minutes were taken in private, and which were closed part-way."""

from collections.abc import Container, Sequence
from itertools import pairwise
from typing import Final

from agendaparse.grammar.meetings.exclusions import END_OF_GROUP, Business, find_exempt, find_private_part
from agendaparse.grammar.reports.markings import is_marking, read_markings, states_exemption
from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.models import MinuteItem, Minutes

COMPARED_LETTERS: Final = 40  # at each end of a decision. Its middle may lack a vote or a label that is printed there


def with_exempt_items(minutes: Minutes, corrected: Container[int]) -> Minutes:
    """Flag the private business of some minutes. Those whose identities are in `corrected` keep their flag."""
    business, positions = _as_business(minutes.items)
    closed = find_exempt(business, minuted=True)
    items = []
    for item, position in zip(minutes.items, positions, strict=True):
        if id(item) in corrected:
            items.append(flagged(item, item.exempt))
        elif item.exempt or minutes.in_exempt_section or position in closed:
            items.append(flagged(item, True))
        else:
            items.append(_closed_part_way(item, find_private_part(business, position) or _marked_part(item)))
    return with_values(minutes, items=tuple(items))


def _as_business(items: Sequence[MinuteItem]) -> tuple[list[Business], list[int]]:
    """The minutes with the headings of their groups, and the position of each minute among these."""
    business: list[Business] = []
    positions = []
    group: str | None = None
    for item in items:
        if item.group != group:
            business.append(Business(item.group) if item.group else END_OF_GROUP)
        group = item.group
        positions.append(len(business))
        business.append(Business(item.title or "", _text_of(item), item.level, (item.number, item.agenda_item)))
    return business, positions


def _text_of(item: MinuteItem) -> str:
    return "\n".join(paragraph.text for paragraph in item.paragraphs)


def _marked_part(item: MinuteItem) -> list[range]:
    """The characters after a paragraph that is a mark. "This report is exempt" says nothing of the minute."""
    texts = [paragraph.text for paragraph in item.paragraphs]
    start = 0
    for text, following in pairwise(texts):
        start += len(text) + 1
        if is_marking(text) and not states_exemption(text) and next(read_markings([text, following])):
            return [range(start, len(_text_of(item)))]
    return []


def _closed_part_way(item: MinuteItem, private: Sequence[range]) -> MinuteItem:
    """Flag each paragraph with some `private` characters, and each decision that is not printed in the open text."""
    if not private:
        return item
    paragraphs = []
    start = 0
    for paragraph in item.paragraphs:
        end = start + len(paragraph.text)
        is_private = any(part.start < end and start < part.stop for part in private)
        paragraphs.append(flagged(paragraph, paragraph.exempt or is_private))
        start = end + 1
    text = _text_of(item)
    starts = [0, *(part.stop for part in private)]
    stops = [*(part.start for part in private), len(text)]
    open_text = letters_of("".join(text[start:stop] for start, stop in zip(starts, stops, strict=True)))
    return with_values(
        item,
        paragraphs=tuple(paragraphs),
        resolutions=tuple(
            flagged(decision, decision.exempt or not _is_in(decision.text, open_text)) for decision in item.resolutions
        ),
        tables=tuple(flagged(table, True) for table in item.tables),  # a minute does not say where each is printed
    )


def _is_in(decision: str, letters: str) -> bool:
    own = letters_of(decision)
    return own[:COMPARED_LETTERS] in letters and own[-COMPARED_LETTERS:] in letters
