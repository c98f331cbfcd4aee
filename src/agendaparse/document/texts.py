"""The texts of laid-out pages: every block, those in table cells included."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from agendaparse.document import Role
from agendaparse.document.flow import Block, Item, Table
from agendaparse.document.layout import LaidPage

OPENING = 45  # blocks of the first page that are looked at


def blocks_in(items: Sequence[Item]) -> Iterator[Block]:
    """Blocks of a list of items, those in table cells included."""
    for item in items:
        if isinstance(item, Table):
            for row in item.rows:
                for cell in row:
                    yield from cell.blocks
        else:
            yield item


def opening_texts(page: LaidPage) -> list[str]:
    """The first blocks of a page as texts, label first, those in table cells included; the split asks many times."""
    if page.opening is None:
        blocks = islice(blocks_in(page.items), OPENING)
        page.opening = [f"{block.label} {block.text}" if block.label else block.text for block in blocks]
    return page.opening


def sources_of(blocks: Iterable[Block]) -> tuple[Block, ...]:
    """The blocks of the page that some were read from, each once."""
    return tuple({id(source): source for block in blocks for source in block.sources}.values())


def note_role(blocks: Iterable[Block], role: Role) -> None:
    """Give a role to the blocks of the page that some were read from, as far as they have none that says more."""
    for source in sources_of(blocks):
        if source.role is None or source.is_a("paragraph", "value"):
            source.role = role
