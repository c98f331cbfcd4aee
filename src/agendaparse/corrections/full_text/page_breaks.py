"""Keep the page breaks of a corrected block at the same words, so that what follows them cites the right page."""

import re
from bisect import bisect_right
from difflib import SequenceMatcher
from itertools import accumulate

from agendaparse.models import AgendaPack, SectionBlock

_WORD = re.compile(r"\S+\s*")


def with_moved_page_breaks(corrected: AgendaPack, parsed: AgendaPack) -> AgendaPack:
    """Move the `page_breaks` of each block whose text has changed. They count its characters."""
    sections = tuple(
        section.model_copy(update={"blocks": tuple(map(_moved, section.blocks, earlier.blocks, strict=True))})
        for section, earlier in zip(corrected.sections, parsed.sections, strict=True)
    )
    return corrected.model_copy(update={"sections": sections})


def _moved(block: SectionBlock, earlier: SectionBlock) -> SectionBlock:
    if not block.page_breaks or block.full_text == earlier.full_text:
        return block
    old = _WORD.findall(earlier.full_text)
    new = _WORD.findall(block.full_text)
    old_starts = [0, *accumulate(map(len, old))]
    new_starts = [0, *accumulate(map(len, new))]
    new_indexes = {len(old): len(new)}
    for _, start, end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        new_indexes |= {index: min(new_start + index - start, new_end) for index in range(start, end)}
    breaks = ((new_starts[new_indexes[bisect_right(old_starts, at) - 1]], page) for at, page in block.page_breaks)
    return block.model_copy(update={"page_breaks": tuple(breaks)})
