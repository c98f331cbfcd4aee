"""Detect headings by their style where no tag marks them."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from agendaparse.document import Block, Box, Item
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tolerances import CENTRED_PT, HEADING_SIZE_RATIO, MIN_CENTRED_INDENT_PT

MAX_WORDS = 32
MAX_LINES = 4
MAX_STOPPED_WORDS = 10  # words of an underlined heading that ends with a full stop
MIN_BODY_CHARS = 300  # of text that are needed to find the size of the body
_ADDRESS = re.compile(r"(?:https?://|www\.)\S*$|\S+@\S+$")

# The emphasis of a heading, strongest first: size, capitals, weight, underline.
Rank = tuple[float, bool, bool, bool]


def mark_headings(pages: Iterable[list[Item]], *, drawn: bool = True) -> None:
    """Turn short emphasised paragraphs into headings, and give untagged headings a level.

    Each distinct style (size, capitals, bold, underline) in the document is one level, larger and heavier first. Tagged
    headings keep the tag's level. If the document is not `drawn`, all headings are made alike, because their weight and
    level then depend on the converter.
    """
    blocks_by_page = [[item for item in items if isinstance(item, Block)] for items in pages]
    overall = _body_size(block for blocks in blocks_by_page for block in blocks)
    by_style: dict[Rank, list[Block]] = defaultdict(list)
    for blocks in blocks_by_page:
        body = _body_size(blocks) or overall
        for block in blocks:
            if block.kind != "heading" and block.style and _is_heading(block, body):
                block.kind = "heading"
                by_style[_rank(block)].append(block)
    for level, rank in enumerate(sorted(by_style, reverse=True), 1):
        for block in by_style[rank]:
            block.level = min(level, 6)
    if not drawn:
        for block in (block for blocks in blocks_by_page for block in blocks if block.kind == "heading"):
            block.bold = True
            block.level = 1


def mark_centred(items: Iterable[Item], width: float) -> None:
    """Mark the short blocks that are centred between the margins or on the page.

    Args:
        items: Items that begin on the page.
        width: Width of the page.
    """
    blocks = [item for item in items if isinstance(item, Block) and item.lines]
    if not blocks:
        return
    left = min([line.segments[0].box.x0 for block in blocks for line in block.lines])
    right = max([segment.box.x1 for block in blocks for line in block.lines for segment in line.segments])
    for block in blocks:
        first = block.lines[0].segments[0]
        indented = first.box.x0 > left + MIN_CENTRED_INDENT_PT
        if indented and len(block.lines) <= MAX_LINES and block.label is None and not is_on_grid(first):
            block.centred = _are_centred([line.box for line in block.lines], left, right, width)


def _are_centred(boxes: Sequence[Box], left: float, right: float, page_width: float) -> bool:
    if any(box.x0 <= left + MIN_CENTRED_INDENT_PT or box.x1 >= right - MIN_CENTRED_INDENT_PT for box in boxes):
        return False
    centres = page_width / 2, (left + right) / 2
    return any(all(abs(box.mid_x - centre) <= CENTRED_PT for box in boxes) for centre in centres)


def _body_size(blocks: Iterable[Block]) -> float:
    """The size of most characters; 0 if there is too little text."""
    sizes: Counter[float] = Counter()
    for block in blocks:
        if block.style:
            sizes[round(block.style.size, 1)] += len(block.text)
    return max(sizes, key=lambda size: sizes[size]) if sizes.total() > MIN_BODY_CHARS else 0.0


def _rank(block: Block) -> Rank:
    size = round(block.style.size) if block.style else 0
    return size, block.capitals, block.bold, block.underlined


def _is_heading(block: Block, body: float) -> bool:
    text = block.text
    underlined = block.underlined and not block.links  # a link is underlined too
    larger = bool(body and block.style and block.style.size >= HEADING_SIZE_RATIO * body)
    if not (block.bold or underlined or larger or (block.capitals and len(text) > 4)):
        return False
    if len(block.lines) > MAX_LINES or len(text.split()) > MAX_WORDS:
        return False
    if not any(map(str.isalpha, text)) or _ADDRESS.match(text):
        return False
    if text[-1] in ".;,":  # a sentence, or a heading with a full stop
        return underlined and text[-1] == "." and len(block.lines) == 1 and text.count(" ") < MAX_STOPPED_WORDS
    return True
