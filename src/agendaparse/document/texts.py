"""Iterate over the blocks of pages, including those in table cells."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from agendaparse.document.blocks import Block, Item, Table
from agendaparse.document.layout import PageLayout

OPENING_BLOCKS = 45  # blocks at the top of a page that are used to classify it


def blocks_in(items: Sequence[Item]) -> Iterator[Block]:
    """Blocks of a list of items, those in table cells included."""
    for item in items:
        if isinstance(item, Table):
            for row in item.rows:
                for cell in row:
                    yield from cell.blocks
        else:
            yield item


def opening_texts(page: PageLayout) -> list[str]:
    """Return the text of a page's first blocks, with their labels. The result is cached on the page."""
    if page.opening is None:
        blocks = islice(blocks_in(page.items), OPENING_BLOCKS)
        page.opening = [f"{block.label} {block.text}" if block.label else block.text for block in blocks]
    return page.opening


def sources_of(blocks: Iterable[Block]) -> tuple[Block, ...]:
    """Return the original blocks that these were copied from, each once."""
    return tuple({id(source): source for block in blocks for source in block.sources}.values())


def text_of_blocks(blocks: Iterable[Block], opening: str = "") -> str:
    """The text of several blocks after any opening words, with their labels: "That we buy: • a boat • a buoy".

    Every kind of bullet is written "•". It only separates, so the text never starts with one.
    """
    parts = [opening] if opening else []
    for block in blocks:
        if text := block.full_text:
            parts.append(f"• {text}" if parts and block.bullet else text)
    return " ".join(parts)
