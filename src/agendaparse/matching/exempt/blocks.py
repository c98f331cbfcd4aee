"""Flag the blocks that print private minutes. The full text has a second copy of every minute."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar.privacy.appendices import refers_to_attachment
from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.endings import close_of_meeting, start_of_annex
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.matching.item_starts import TextPosition, item_starts
from agendaparse.models import MinuteItem, Minutes, Section, SectionBlock
from agendaparse.models.navigation import file_of

MIN_SENTENCE_WORDS = 4  # a shorter line after the close is a heading or an entry in a list


def with_exempt_blocks(section: Section, items: Sequence[MinuteItem]) -> Section:
    """Flag the blocks of a section that prints some minutes, which have their flags."""
    annex = start_of_annex(section.blocks, items)
    private = {*_private_blocks(section.blocks, items), *range(annex, len(section.blocks))}
    blocks = tuple(flagged(block, True) if index in private else block for index, block in enumerate(section.blocks))
    return with_values(section, blocks=blocks)


def prints_rest_of(section: Section, minutes: Minutes) -> bool:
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
    starts = [(0, TextPosition(0)), *item_starts(blocks, items), (len(items), TextPosition(_end(blocks, items)))]
    for (first, start), (following, end) in pairwise(starts):
        own = items[first:following]
        if any(item.has_exempt_text for item in own):
            open_text = _open_text(own)
            run = range(start.block, end.block + 1 if end.offset else end.block)
            yield from (index for index in run if not open_text or not _is_in(blocks[index], open_text))


def _end(blocks: Sequence[SectionBlock], items: Sequence[MinuteItem]) -> int:
    """The index of the first block after the business. What follows the close, such as a list of payments, is public.

    That is not so if private business goes on there, or refers to something that is attached.
    """
    end = close_of_meeting(blocks) + 1
    after = letters_of("".join(block.full_text for block in blocks[end:]))
    private = [paragraph.text for item in items for paragraph in item.paragraphs if paragraph.exempt]
    sentences = [text for text in private if text.endswith(".") and len(text.split()) >= MIN_SENTENCE_WORDS]
    goes_on = any(letters_of(text) in after for text in sentences) or any(map(refers_to_attachment, private))
    return len(blocks) if goes_on else min(end, len(blocks))


def _open_text(items: Sequence[MinuteItem]) -> str:
    texts = []
    for item in items:
        if not item.exempt:
            texts += [item.number or "", item.title or ""]
            texts += [paragraph.text for paragraph in item.paragraphs if not paragraph.exempt]
    return letters_of("".join(texts))


def _is_in(block: SectionBlock, letters: str) -> bool:
    return block.table is None and letters_of(block.text) in letters
