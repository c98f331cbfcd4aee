"""Record where the text of a block goes to another page, so that search can cite the page of any word."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.models import SectionBlock


def with_page_breaks(record: SectionBlock, parts: Sequence[tuple[str, Sequence[Block]]]) -> SectionBlock:
    """Fill in `page_breaks`. `parts` are the texts that its `full_text` ends with, each with its blocks."""
    full_text = record.full_text
    starts = []
    end = len(full_text)
    for text, blocks in reversed(parts):
        if text and (start := full_text.rfind(text, 0, end)) >= 0:
            starts += [(start + offset, page) for offset, page in _pages_from_end(text, blocks)]
            end = start
    breaks = []
    current = record.where[0].page
    for offset, page in reversed(starts):
        if page not in (current, None):
            breaks.append((offset, current := page))
    return record.model_copy(update={"page_breaks": tuple(breaks)})


def _pages_from_end(text: str, blocks: Sequence[Block]) -> Iterator[tuple[int, int | None]]:
    """Offsets in a text and their pages. Only letters and digits are counted, since joining lines changes the rest."""
    if blocks and blocks[0].pages[0] != blocks[-1].pages[-1]:
        offsets = [offset for offset, char in enumerate(text) if char.isalnum()]
        left = len(offsets)
        for line in reversed([line for block in blocks for line in block.lines]):
            left -= sum(map(str.isalnum, line.text))
            if 0 < left < len(offsets):
                yield text.rfind(" ", 0, offsets[left]) + 1, line.page
    yield 0, blocks[0].pages[0] if blocks else None
