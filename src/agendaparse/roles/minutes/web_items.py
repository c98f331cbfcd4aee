"""The items of a saved meeting page, whose markup says which blocks are their headings."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING
from agendaparse.grammar.numbers.labels import Label
from agendaparse.roles.minutes.block_roles import ITEM_HEADING

ITEM_TAG = "Item"  # the HTML reader's tag for the title in a row of the table of items
LISTED_ITEM = Role(ITEM_HEADING, "a row in the page's table of items")

_NOTICE = regex.compile(  # the title of a row that advises the reader
    r"(?:please\s+|important\s+)?not(?:e|ice)s?:?|(?:link\s+to\s+)?(?:the\s+)?(?:live\s?stream|webcast)(?:\s+link)?",
    regex.IGNORECASE,
)


def mark_listed_items(blocks: Sequence[Block]) -> None:
    """Mark the rows of the table of items as item headings, or as group headings if they only divide the table."""
    has_numbers = any(block.label for block in blocks if block.tag == ITEM_TAG)
    for block, below in zip_longest(blocks, blocks[1:]):
        if block.tag != ITEM_TAG or (not block.label and _NOTICE.fullmatch(block.text)):
            continue
        is_empty = below is None or below.tag == ITEM_TAG
        if not block.label and is_empty and (has_numbers or GROUP_HEADING.match(block.text)):
            block.set_role(Role("group heading", "an empty row without a number in the table of items"))
            continue
        if block.label and block.number is None:
            block.number = Label("reference", block.label.strip(" .:"), block.label, len(block.label), 0)
        block.set_role(LISTED_ITEM)
