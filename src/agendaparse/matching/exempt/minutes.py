"""Decide which minutes were taken in private, and which were closed part-way."""

from collections.abc import Container, Sequence
from itertools import pairwise
from typing import Final

from agendaparse.grammar.meetings.exclusions import END_OF_GROUP, Business, find_exempt, find_private_part
from agendaparse.grammar.reports.markings import is_marking, read_markings, states_exemption
from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.endings import start_of_annex
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.matching.item_starts import item_starts
from agendaparse.models import MinuteItem, Minutes, SectionBlock

COMPARED_LETTERS: Final = 40  # at each end of a decision. Its middle may lack a vote or a label that is printed there


def with_exempt_items(minutes: Minutes, corrected: Container[int], blocks: Sequence[SectionBlock] = ()) -> Minutes:
    """Flag the private business of some minutes, which `blocks` print. The items at `corrected` keep their flag."""
    body = " ".join(filter(None, (minutes.council, minutes.committee))) if minutes.committee else None
    business, positions = _as_business(minutes.items, body)
    closed = find_exempt(business, minuted=True)
    annex = start_of_annex(blocks, minutes.items)
    first_in_annex = _first_item_from(annex, blocks, minutes.items)
    items = []
    for index, (item, position) in enumerate(zip(minutes.items, positions, strict=True)):
        if index in corrected:
            items.append(flagged(item, item.exempt))
        elif item.exempt or minutes.in_exempt_section or position in closed or index >= first_in_annex:
            items.append(flagged(item, True))
        else:
            private = find_private_part(business, position) or _marked_part(item)
            if index == first_in_annex - 1 and annex < len(blocks):
                private = private or _part_in_annex(item, blocks[:annex], blocks[annex:])
            items.append(_closed_part_way(item, private))
    return with_values(minutes, items=tuple(items))


def _first_item_from(start: int, blocks: Sequence[SectionBlock], items: Sequence[MinuteItem]) -> int:
    """The index of the minute after the last one that is known to start before a block."""
    if start == len(blocks):  # finding the starts is slow
        return len(items)
    return max((index + 1 for index, position in item_starts(blocks, items) if position.block < start), default=0)


def _part_in_annex(item: MinuteItem, before: Sequence[SectionBlock], annex: Sequence[SectionBlock]) -> list[range]:
    """The characters of the last open minute from its first paragraph that is not printed before the annex.

    If only an action or a table is from the annex, its last character counts: they are as private as any of its text.
    """
    open_text, private_text = (letters_of("".join(block.full_text for block in own)) for own in (before, annex))
    start = 0
    for paragraph in item.paragraphs:
        if not _is_in(paragraph.text, open_text):
            return [range(start, len(_text_of(item)))]
        start += len(paragraph.text) + 1
    rows = (" ".join(row) for table in item.tables for row in table.rows[:1])
    others = map(letters_of, (*rows, *(action.text for action in item.actions)))
    has_others = any(text in private_text and text not in open_text for text in others)
    end = len(_text_of(item))
    return [range(end - 1, end)] if has_others else []


def _as_business(items: Sequence[MinuteItem], body: str | None) -> tuple[list[Business], list[int]]:
    """The minutes with the headings of their groups, and the position of each minute among these."""
    business: list[Business] = []
    positions = []
    group: str | None = None
    for item in items:
        if item.group != group:
            business.append(Business(item.group) if item.group else END_OF_GROUP)
        group = item.group
        positions.append(len(business))
        numbers = (item.number, item.agenda_item)
        business.append(Business(item.title or "", _text_of(item), item.level, numbers, body=body))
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
