"""Flag the blocks that print private minutes. The full text has a second copy of every minute."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.matching.item_starts import TextPosition, item_starts
from agendaparse.models import MinuteItem, Minutes, Section, SectionBlock
from agendaparse.models.navigation import file_of


def with_exempt_blocks(section: Section, minutes: Sequence[tuple[Minutes, Section | None]]) -> Section:
    """Flag the blocks of a section. `minutes` has each set of the pack, with the section that it starts in."""
    printed = (paper for paper, start in minutes if start is section or _continues_in(paper, section))
    private = {index for paper in printed for index in _private_blocks(section.blocks, paper.items)}
    blocks = tuple(flagged(block, True) if index in private else block for index, block in enumerate(section.blocks))
    return with_values(section, blocks=blocks)


def _continues_in(minutes: Minutes, section: Section) -> bool:
    """Whether a section resumes some minutes, after a paper that is bound into them."""
    if section.kind != "minutes" or not section.first_page:
        return False
    later_pages = {(where.file, where.page) for where in minutes.where[1:]}
    return (file_of(section), section.first_page) in later_pages


def _private_blocks(blocks: Sequence[SectionBlock], items: Sequence[MinuteItem]) -> Iterator[int]:
    """The indexes of the blocks that print private business, from the start of one minute to that of the next.

    Such a run may have open text too, if a minute is closed part-way or a heading was not found.
    """
    if not any(item.has_exempt_text for item in items):  # finding the starts is slow
        return
    starts = [(0, TextPosition(0)), *item_starts(blocks, items), (len(items), TextPosition(len(blocks)))]
    for (first, start), (following, end) in pairwise(starts):
        own = items[first:following]
        if any(item.has_exempt_text for item in own):
            open_text = _open_text(own)
            run = range(start.block, end.block + 1 if end.offset else end.block)
            yield from (index for index in run if not open_text or not _is_in(blocks[index], open_text))


def _open_text(items: Sequence[MinuteItem]) -> str:
    texts = []
    for item in items:
        if not item.exempt:
            texts += [item.number or "", item.title or ""]
            texts += [paragraph.text for paragraph in item.paragraphs if not paragraph.exempt]
    return letters_of("".join(texts))


def _is_in(block: SectionBlock, letters: str) -> bool:
    return block.table is None and letters_of(block.text) in letters
