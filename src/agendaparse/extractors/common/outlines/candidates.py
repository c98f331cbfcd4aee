"""A block read as a heading: the unit of every outline, whether of an agenda, of minutes or of a report."""

from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.styles import BlockStyle, style_of, title_of
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.grammar.numbers.labels import Label

EDGE_TOLERANCE = 14.0  # points by which the left edges of headings of one level may differ

_PLAIN = BlockStyle()


@dataclass(frozen=True, slots=True)
class HeadingCandidate:
    """A block that may be a heading, by its number or by its style.

    Attributes:
        index: The position of the block.
        number: Its number, or None.
        title: Its title, without the number and without body text that runs on in the same block.
        style: The style of the title.
        left: Its left edge in points; 0 without geometry.
        centre: The horizontal centre of its first line in points; 0 without geometry.
        weight: The evidence for it, regardless of its neighbours.
        set_off: Whether its number is in the margin, or its first words are emphasised.
        part: The number of headings above it under which numbering may restart.
        level: 0 for an item, 1 for a sub-item.
    """

    index: int
    number: Label | None
    title: str = ""
    style: BlockStyle = _PLAIN
    left: float = 0.0
    centre: float = 0.0
    weight: float = 0.1
    set_off: bool = False
    part: int = 0
    level: int = 0

    @property
    def value(self) -> str:
        """Its number as printed; empty if it has none."""
        return self.number.value if self.number else ""

    @property
    def shape(self) -> str:
        """The shape of its number; empty if it has none."""
        return self.number.shape if self.number else ""

    @property
    def ordinal(self) -> float:
        """The place of its number in a series; 0 if it has none."""
        return self.number.ordinal if self.number else 0.0

    @property
    def emphasis(self) -> frozenset[str]:
        """Its kinds of emphasis."""
        return self.style.emphasis

    @property
    def column(self) -> tuple[str, int, int]:
        """What the entries of one list share: the shape of the number, the left edge and the type size."""
        return self.shape, round(self.left / EDGE_TOLERANCE), self.style.size


def describe_heading(blocks: Sequence[Block], index: int, *, numbered: bool = True) -> HeadingCandidate:
    """Read a block as a heading; with `numbered` false, digits at its start are part of the title."""
    block = blocks[index]
    title = title_of(block)
    label = block.label if block.label and not block.bullet else ""
    number = _labelled_number(block, label) if numbered and label else None
    if number is None:
        title = f"{label} {title}".lstrip()
        number = parse_number(title) if numbered else None
        title = title[number.end :] if number else title
    centre = block.lines[0].box.mid_x if block.lines else 0.0
    return HeadingCandidate(index, number, title.strip(), style_of(block), block.number_left or 0.0, centre)


def _labelled_number(block: Block, label: str) -> Label | None:
    """The number in a block's label, so that "VIII" before "20 mph Zones" is not "VIII 20". "(a)" labels a clause."""
    if block.number is not None and not block.number.value.islower():
        return block.number
    number = parse_number(label)
    return number if number is not None and number.end == len(label) else None
