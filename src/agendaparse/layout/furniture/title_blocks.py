"""Recognise the top of a paper. Papers on one template repeat its lines, but these are not running heads."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import islice

from agendaparse.document import Item
from agendaparse.document.texts import blocks_in
from agendaparse.layout.wording import Wording

MAX_TITLE_LINES = 10  # down to the first that only the top of a paper has
MIN_SENTENCE_SPACES = 4


def is_title_block(lines: Iterable[str], wording: Wording) -> bool:
    """Whether one of the first lines shows that a paper starts here, before any sentence or section does."""
    for line in islice(lines, MAX_TITLE_LINES):
        if wording.is_opening_line(line):
            return True
        is_prose = line.count(" ") >= MIN_SENTENCE_SPACES and (line[0].islower() or line.endswith((".", ";")))
        if is_prose or wording.is_section_heading(line):
            break
    return False


def has_title_block_at(items: Sequence[Item], index: int, wording: Wording) -> bool:
    """The same for the blocks and tables from an index on."""
    return is_title_block((block.full_text for block in blocks_in(items[index : index + MAX_TITLE_LINES])), wording)
