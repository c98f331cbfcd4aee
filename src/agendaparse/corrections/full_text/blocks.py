"""Renew the fields of a block that depend on its text, once that is corrected."""

import re
from bisect import bisect_right
from difflib import SequenceMatcher
from itertools import accumulate

from agendaparse.models import AgendaPack, SectionBlock

_WORD = re.compile(r"\S+\s*")


def with_renewed_blocks(corrected: AgendaPack, parsed: AgendaPack) -> AgendaPack:
    """Give each block whose text has changed its `uncorrected_text`, and keep its `page_breaks` at the same words."""
    sections = tuple(
        section.model_copy(update={"blocks": tuple(map(_renewed, section.blocks, earlier.blocks, strict=True))})
        for section, earlier in zip(corrected.sections, parsed.sections, strict=True)
    )
    return corrected.model_copy(update={"sections": sections})


def _renewed(block: SectionBlock, earlier: SectionBlock) -> SectionBlock:
    if block.full_text == earlier.full_text:
        return block
    uncorrected = earlier.uncorrected_text or earlier.full_text
    breaks = _moved_breaks(block, earlier) if block.page_breaks else ()
    return block.model_copy(update={"uncorrected_text": uncorrected, "page_breaks": breaks})


def _moved_breaks(block: SectionBlock, earlier: SectionBlock) -> tuple[tuple[int, int], ...]:
    old = _WORD.findall(earlier.full_text)
    new = _WORD.findall(block.full_text)
    old_starts = [0, *accumulate(map(len, old))]
    new_starts = [0, *accumulate(map(len, new))]
    new_indexes = {len(old): len(new)}
    for _, start, end, new_start, new_end in SequenceMatcher(None, old, new).get_opcodes():
        new_indexes |= {index: min(new_start + index - start, new_end) for index in range(start, end)}
    return tuple((new_starts[new_indexes[bisect_right(old_starts, at) - 1]], page) for at, page in block.page_breaks)
