"""The items of a saved meeting page, whose markup says which blocks are their headings."""

from collections.abc import Sequence
from itertools import zip_longest

from agendaparse.document import Block, Role, RoleName
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.sentences import is_finished

LISTED_ITEM = Role(RoleName.ITEM, "a row in the page's table of items")

_NOTICE = regex.compile(  # the title of a row that advises the reader
    r"(?:please\s+|important\s+|clerk['’]?s\s+)?not(?:e|ice)s?:?|(?:link\s+to\s+)?(?:the\s+)?(?:live\s?stream|webcast)(?:\s+link)?",
    regex.IGNORECASE,
)


def mark_listed_items(blocks: Sequence[Block]) -> None:
    """Mark the rows of the table of items as item headings, or as group headings if they only divide the table."""
    has_numbers = any(block.label for block in blocks if block.heads_meeting_row)
    for block, below in zip_longest(blocks, blocks[1:]):
        if not block.heads_meeting_row or (not block.label and _is_note(block.text)):
            continue
        is_empty = below is None or below.heads_meeting_row
        if not block.label and is_empty and (has_numbers or GROUP_HEADING.match(block.text)):
            block.role = Role(RoleName.GROUP_HEADING, "an empty row without a number in the table of items")
            continue
        if block.label and block.number is None:
            block.number = Label("reference", block.label.strip(" .:"), block.label, len(block.label), 0)
        block.role = LISTED_ITEM


def _is_note(title: str) -> bool:
    """Whether the title of an unnumbered row shows that it only advises the reader or reports an interruption."""
    return _NOTICE.fullmatch(title) is not None or (is_finished(title) and is_narrative(title))
