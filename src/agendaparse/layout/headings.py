"""Detect headings by their style where no tag marks them, and overrule a tag that the style contradicts."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from agendaparse.document import Block, Box, Item, Style
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.sentences import ends_clause, has_finite_verb
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tolerances import CENTRED_PT, HEADING_SIZE_RATIO, MIN_CENTRED_INDENT_PT, SAME_SIZE_PT
from agendaparse.utils.grouping import commonest

MAX_WORDS = 32
MAX_LINES = 4
MAX_STOPPED_WORDS = 10  # words of an underlined heading that ends with a full stop
MAX_PLAIN_WORDS = 20  # of a tagged heading without emphasis
MAX_LABEL_WORDS = 4  # of one that ends with a colon or a full stop
MIN_BODY_CHARS = 300  # of text that are needed to find the size of the body
_ADDRESS = re.compile(r"(?:https?://|www\.)\S*$|\S+@\S+$")

# The emphasis of a heading, strongest first: size, capitals, weight, underline.
Rank = tuple[float, bool, bool, bool]


def mark_headings(pages: Sequence[list[Item]], *, drawn: bool = True) -> None:
    """Turn short emphasised paragraphs into headings, and give untagged headings a level.

    Each distinct style (size, capitals, bold, underline) in the document is one level, larger and heavier first. Tagged
    headings keep the tag's level. If the document is not `drawn`, all headings are made alike, because their weight and
    level then depend on the converter.
    """
    if drawn:
        _demote_tagged_prose([block for items in pages for block in blocks_in(items)])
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


def _demote_tagged_prose(blocks: Sequence[Block]) -> None:
    """Make paragraphs of the tagged headings that are printed and worded as the text is.

    Authors use a heading's style to number their paragraphs, and remove its emphasis. A short line without closing
    punctuation keeps its tag, because some reports emphasise no heading.
    """
    tagged = [block for block in blocks if block.kind == "heading" and block.lines]
    if not tagged:
        return
    styles = ((block.style, len(block.text)) for block in blocks if block.word_count > MAX_PLAIN_WORDS)
    body = commonest(styles, default=None)
    for block in tagged:
        if _is_set_as_text(block, body) and _is_worded_as_text(block):
            block.kind = "paragraph" if block.label is None else "list_item"
            block.level = 0 if block.label is None else 1


def _is_set_as_text(block: Block, body: Style | None) -> bool:
    if body is None or block.style is None or block.bold or block.underlined or block.capitals:
        return False
    return block.style.size <= body.size + SAME_SIZE_PT and block.style.colour == body.colour


def _is_worded_as_text(block: Block) -> bool:
    """Whether a block is a bullet, is long, or is a sentence or a part of one: "The grants are:"."""
    if block.bullet or block.word_count > MAX_PLAIN_WORDS or block.text[:1].islower():
        return True
    return ends_clause(block.text) and (block.word_count > MAX_LABEL_WORDS or has_finite_verb(block.text))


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
    if block.is_chart_label or len(block.lines) > MAX_LINES or len(text.split()) > MAX_WORDS:
        return False
    if not any(map(str.isalpha, text)) or _ADDRESS.match(text):
        return False
    if text[-1] in ".;,":  # a sentence, or a heading with a full stop
        return underlined and text[-1] == "." and len(block.lines) == 1 and text.count(" ") < MAX_STOPPED_WORDS
    return True
