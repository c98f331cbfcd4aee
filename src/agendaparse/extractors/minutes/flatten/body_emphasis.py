"""Remove emphasis that most of a paper's text has, because it distinguishes nothing."""

from collections.abc import Callable, Iterable, Sequence

from agendaparse.document import Block
from agendaparse.utils.grouping import commonest

MAX_HEADING_CHARS = 80  # characters; longer blocks are taken to be body text
BODY_SHARE = 0.75  # of the characters that must have an emphasis for it to be the style of the body


def clear_body_emphasis(lines: Iterable[Block]) -> None:
    """Clear bold and underlining on all blocks if the body text itself is set that way.

    A block that is smaller than the body text and not emphasised stops being a heading too.
    """
    blocks = list(lines)
    body_size = commonest(((block.size, len(block.text)) for block in blocks), default=0)
    for block in blocks:
        emphasised = block.bold or block.underlined or block.capitals
        if block.kind == "heading" and 0 < block.size < body_size and not emphasised:
            block.kind = "paragraph"
    if _is_body_style(blocks, lambda block: block.bold):
        for block in blocks:
            if block.bold and block.kind == "heading":
                block.kind = "paragraph"
            block.bold = False
    if _is_body_style(blocks, lambda block: block.underlined):
        for block in blocks:
            block.underlined = False


def _is_body_style(blocks: Sequence[Block], has_style: Callable[[Block], bool]) -> bool:
    """Whether most of the text has a style, and most of the long paragraphs too; a long title is not a paragraph."""
    paragraphs = [
        block for block in blocks if len(block.text) > MAX_HEADING_CHARS and (not block.label or block.text[-1] == ".")
    ]
    return _share(paragraphs, has_style) > BODY_SHARE and _share(blocks, has_style) > 0.5


def _share(blocks: Sequence[Block], has_style: Callable[[Block], bool]) -> float:
    total = sum(len(block.text) for block in blocks)
    return sum(len(block.text) for block in blocks if has_style(block)) / total if total else 0.0
