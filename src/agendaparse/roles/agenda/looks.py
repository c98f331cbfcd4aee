"""How the titles of an agenda's numbered items are set: their look, their edge, and the white space around them."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.roles.agenda.entries import DESCRIPTION
from agendaparse.roles.agenda.parts import ALIGNED, text_left


class Looks:
    """The titles of one agenda, for other paragraphs to be held against."""

    def __init__(self, entries: Sequence[Block], numbered: Sequence[int]) -> None:
        """Measure.

        Args:
            entries: Every entry.
            numbered: Indices of those that open an item.
        """
        self._entries = entries
        self._titles = [entries[at] for at in numbered]
        edges = [(t.left, edge) for t in self._titles if t.text and (edge := text_left(t)) is not None]
        self._edges = [edge for left, edge in edges if edge > left + ALIGNED] or [edge for _, edge in edges]
        between = range(numbered[0] + 1, numbered[-1] + 1)
        gaps = {at: gap for at in between if (gap := self._gap(at)) is not None}
        self._between = [gap for at, gap in gaps.items() if at in numbered]
        self._within = [gap for at, gap in gaps.items() if at not in numbered]
        self._described = len(between) >= len(numbered)
        self._listed = [entries[at] for at in between]
        self.strong = all(title.bold or title.capitals for title in self._titles if title.text)

    def like(self, entry: Block) -> bool:
        """Whether most titles look as a paragraph does."""
        looks = [(t.bold, t.capitals, t.underlined) for t in self._titles if t.text]
        return looks.count((entry.bold, entry.capitals, entry.underlined)) * 2 > len(looks)

    def aligned(self, entry: Block) -> bool | None:
        """Whether a paragraph stands at the left edge the titles have; None where edges are not known."""
        mine = text_left(entry)
        return any(abs(mine - edge) <= ALIGNED for edge in self._edges) if mine is not None and self._edges else None

    def left_of(self, entry: Block, title: Block) -> bool:
        """Whether a paragraph begins clear to the left of a title, where nothing that describes other items does."""
        mine, edge = text_left(entry), text_left(title)
        if mine is None or edge is None or mine >= edge - ALIGNED:
            return False
        described = (text_left(one) for one in self._listed if one.is_a(DESCRIPTION))
        return round(mine) not in {round(left) for left in described if left is not None}

    def stand_left_of(self, entry: Block) -> bool:
        """Whether a few words stand right of the middle, as "For Decision" does under the item it is said of."""
        left, boxes = text_left(entry), [box for title in self._titles if (box := title.top) is not None]
        return left is not None and bool(boxes) and left > (min(b.x0 for b in boxes) + max(b.x1 for b in boxes)) / 2

    def belongs(self, at: int) -> bool:
        """Whether an entry stands as close to the one before as the paragraphs of one item do."""
        gap = self._gap(at)
        if gap is None:  # no geometry, or a new page: then only where other items have descriptions
            return self._described
        if self._within:
            return gap <= max(self._within) * 1.15 + 1
        return bool(self._between) and gap < 0.7 * min(self._between)

    def _gap(self, at: int) -> float | None:
        above, block = self._entries[at - 1], self._entries[at]
        if not above.lines or not block.lines or above.pages[-1] != block.pages[0]:
            return None
        return max(0.0, block.lines[0].box.top - above.lines[-1].box.bottom)
