"""The printed blocks that a record carries with it, from which a display derives its lines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.section import SectionBlock

_Place = tuple[str, int]
"""A page or a line, and its number."""


class PaperText:
    """The blocks of a record's paper. A pickle of a part of the paper has only those on that part's pages or lines.

    It is compared by identity, so that building a pack never reads the blocks.
    """

    __slots__ = ("_by_place", "_where", "blocks")

    def __init__(self, blocks: Sequence[SectionBlock]) -> None:
        """Refer to the blocks of a section."""
        self.blocks = blocks
        self._where: Sequence[Where] = ()
        self._by_place: dict[_Place, list[int]] = {}  # filled when first needed, and shared with the parts

    def part(self, where: Sequence[Where]) -> PaperText:
        """The same text, for the records that are printed in some place."""
        part = PaperText(self.blocks)
        part._where = where
        part._by_place = self._by_place
        return part

    def __eq__(self, other: object) -> bool:
        """Whether both refer to the same blocks."""
        return isinstance(other, PaperText) and other.blocks is self.blocks

    def __hash__(self) -> int:
        """Hash by identity."""
        return id(self.blocks)

    def __reduce__(self) -> tuple[type[PaperText], tuple[Sequence[SectionBlock]]]:
        """Pickle through the constructor, which every protocol can do."""
        return PaperText, (self._own_blocks() or self.blocks,)

    def _own_blocks(self) -> tuple[SectionBlock, ...]:
        places = list(_places(self._where))
        if places and not self._by_place:
            self._by_place.update(_indexes_by_place(self.blocks))
        indexes = {index for place in places for index in self._by_place.get(place, ())}
        return tuple(self.blocks[index] for index in sorted(indexes))


def _indexes_by_place(blocks: Sequence[SectionBlock]) -> dict[_Place, list[int]]:
    indexes = defaultdict(list)
    for index, block in enumerate(blocks):
        for place in _places(block.where):
            indexes[place].append(index)
    return indexes


def _places(where: Iterable[Where]) -> Iterator[_Place]:
    """The lines or pages that some evidence cites. A Word file and a web page have neither."""
    for place in where:
        if place.lines:
            first, last = place.lines
            yield from (("line", number) for number in range(first, last + 1))
        elif place.page:
            yield "page", place.page
