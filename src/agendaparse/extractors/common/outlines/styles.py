"""The style of a block, and whether that differs from the body text of its paper."""

from collections.abc import Iterable
from functools import cache
from itertools import compress
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.utils.grouping import commonest

MIN_LEAD_CHARS = 3  # an emphasised opening shorter than this is a symbol, not a title
MIN_CAPITALS_CHARS = 4  # shorter text in capitals is an abbreviation


class BlockStyle(NamedTuple):
    """The style of a block, or of the emphasised words it starts with.

    Attributes:
        size: Type size in whole points; 0 where it is unknown.
        bold, italic, underlined, capitals: Whether all the words are set that way.
        colour: Colour of the text as 0xRRGGBB.
        marked: Whether only markup (an HTML or Markdown heading, a structure tag) makes it a heading.
    """

    size: int = 0
    bold: bool = False
    italic: bool = False
    underlined: bool = False
    capitals: bool = False
    colour: int = 0
    marked: bool = False

    @property
    def emphasis(self) -> frozenset[str]:
        """The names of the attributes that emphasise it, size and colour aside."""
        return _emphasis(self.bold, self.underlined, self.capitals, self.marked)

    def stands_out_from(self, body: BlockStyle) -> bool:
        """Whether text in this style is emphasised among text in the style `body`."""
        return (
            (self.bold and not body.bold)
            or (self.underlined and not body.underlined)
            or (self.capitals and not body.capitals)
            or (self.italic and not body.italic)
            or self.size > body.size > 0
            or self.colour != body.colour
            or self.marked
        )

    def ignoring_case(self) -> BlockStyle:
        """The same style without capitals: typists are less consistent about case than templates are about weight."""
        return self._replace(capitals=False) if self.bold or self.underlined else self


@cache
def _emphasis(*present: bool) -> frozenset[str]:
    return frozenset(compress(("bold", "underlined", "capitals", "marked"), present))


def style_of(block: Block) -> BlockStyle:
    """The style of a block's title: its emphasised opening if it has one, otherwise the whole block."""
    title = title_of(block)
    run_in = len(title) < len(block.text)
    bold = block.bold or (run_in and bool(block.bold_spans or not block.lines))
    underlined = (block.underlined and not block.links) or (run_in and bool(block.lines) and not block.bold_spans)
    capitals = len(title) >= MIN_CAPITALS_CHARS and (title.isupper() if run_in else block.capitals)
    colour = block.style.colour if block.style is not None and not block.links else 0
    marked = block.kind == "heading" and not (bold or underlined or capitals)
    return BlockStyle(block.size, bold, block.italic, underlined, capitals, colour, marked)


def title_of(block: Block) -> str:
    """The words of a block that can be a title: its emphasised opening if it has one, otherwise all its text."""
    return block.lead if len(block.lead) >= MIN_LEAD_CHARS else block.text


def body_style(blocks: Iterable[Block]) -> BlockStyle:
    """The size, colour and slope that most characters have.

    The body is never taken to be bold or in capitals, although in short minutes most of the text may be headings.
    """
    styles = (
        ((block.size, block.italic, block.style.colour), len(block.text)) for block in blocks if block.style is not None
    )
    size, italic, colour = commonest(styles, default=(0, False, 0))
    return BlockStyle(size=size, italic=italic, colour=colour)
