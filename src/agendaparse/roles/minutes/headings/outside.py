"""The parts of minutes that do not record the meeting: a cover, a table of contents and attachments."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.narrative import is_narrative
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.meetings.minutes_words import CONCLUDED
from agendaparse.grammar.numbers.heading_numbers import step_between
from agendaparse.grammar.text import fold
from agendaparse.roles.outlines import describe_heading
from agendaparse.roles.outlines.series import cover_numbers

MIN_CONTENTS_ENTRIES = 3
MIN_LEADER_CHARS = 7  # of a page number with the dots that lead to it
TAIL_CHARS = 12  # at the end of a text, in which a page number is looked for
COMPARED_CHARS = 24  # at the start of a title, by which its entry in a table of contents is recognised
MIN_MINUTED_BLOCKS = 3  # above the closing time, which a preamble may give too

_PAGE_NUMBER = regex.compile(r"[\s.…]+\d{1,3}$")
_ATTACHMENT = regex.compile(r"(?:appendix|annex|attachment|schedule)\b", regex.IGNORECASE)


def outside_meeting(blocks: Sequence[Block], decided: Sequence[int]) -> set[int]:
    """The positions of the blocks in these parts that could be taken for items.

    Args:
        blocks: The flattened blocks of minutes.
        decided: The positions of their motions and decisions, in order.
    """
    first = decided[0] if decided else len(blocks)
    return {*_cover(blocks, first), *_table_of_contents(blocks, first), *_attachments(blocks, decided)}


def next_item(blocks: Sequence[Block], start: int, end: int) -> int:
    """The position of the first number in a range if it continues the last one of its style above; otherwise `end`."""
    first = next((index for index in range(start, end) if blocks[index].number), end)
    if first == end or (number := blocks[first].number) is None:
        return end
    above = (blocks[index] for index in reversed(range(start)))
    last = next((one.number for one in above if one.number and one.emphasis == blocks[first].emphasis), None)
    is_next = last is not None and step_between(last, number) == 1 and not number.is_under(last)
    return first if is_next else end


def _cover(blocks: Sequence[Block], end: int) -> list[int]:
    """The numbered blocks above the attendance that are not items; the first business is at `end`."""
    opening = next((index for index in range(end) if _opens_meeting(blocks[index])), 0)
    first = next((index for index in range(opening) if blocks[index].number), None)
    if first is None or any(is_narrative(block.text) for block in blocks[first:opening]):
        return []
    numbered = [describe_heading(blocks, index) for index, block in enumerate(blocks) if block.number]
    return [one.index for one in cover_numbers(numbered, opening)]


def _opens_meeting(block: Block) -> bool:
    """Whether a block starts the attendance, or is a numbered item that most meetings have."""
    return attendance_label(block.text) is not None or (block.number is not None and is_standing_title(block.text))


def _table_of_contents(blocks: Sequence[Block], end: int) -> set[int]:
    """The blocks before the first business at `end` that lead to a page number or whose titles are printed again."""
    paged = {index: page for index in range(end) if (page := _PAGE_NUMBER.search(blocks[index].text[-TAIL_CHARS:]))}
    found = {index for index, page in paged.items() if len(page[0]) > MIN_LEADER_CHARS}
    possible = {index for index in range(end) if blocks[index].number or index in paged}
    if sum(index + 1 in possible for index in possible) < MIN_CONTENTS_ENTRIES - 1:
        return found
    keys = [fold(_PAGE_NUMBER.sub("", block.text[: 2 * COMPARED_CHARS]))[:COMPARED_CHARS] for block in blocks]
    last = {key: index for index, key in enumerate(keys)}
    listed = {index for index in possible if keys[index] and last[keys[index]] > index + 1}
    entries = sorted(index for index in listed if index - 1 in listed or index + 1 in listed)
    is_contents = len(entries) >= MIN_CONTENTS_ENTRIES and all(last[keys[index]] > entries[-1] for index in entries)
    return {*found, *range(entries[0], entries[-1] + 1)} if is_contents else found


def _attachments(blocks: Sequence[Block], decided: Sequence[int]) -> range:
    """The blocks from an appendix or a new number 1 after the meeting has closed, if nothing more is minuted."""
    start = len(blocks)
    for index in range(len(blocks) - 1, decided[-1] - 1 if decided else -1, -1):
        block = blocks[index]
        if start < len(blocks) and CONCLUDED.search(block.text):
            minuted = len(decided) + sum(is_narrative(above.text) for above in blocks[:index])
            return range(start, next_item(blocks, start, len(blocks)) if minuted >= MIN_MINUTED_BLOCKS else start)
        if block.table is None and (is_narrative(block.text) or find_results(block.text)):
            break
        if (block.number is not None and block.number.value == "1") or _ATTACHMENT.match(block.text):
            start = index
    return range(0)
