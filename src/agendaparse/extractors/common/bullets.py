"""The outermost bullets of a recommendation or a decision, each with the text under it."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.document.texts import text_of_blocks
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.numbers.labels import BULLET

MIN_INDENT_PT = 8.0  # from a bullet to the text or the bullets under it


class BulletPoint(NamedTuple):
    """The text of a bullet, without its mark, and the blocks that it is printed in."""

    text: str
    blocks: Sequence[Block]


def bullet_points(blocks: Sequence[Block]) -> list[BulletPoint]:
    """Return the outermost bullets. A lead-in, a subheading or a paragraph after the list is in none of them."""
    if len(blocks) == 1 and BULLET in blocks[0].text:
        return _run_together(blocks[0])
    groups: list[list[Block]] = []
    current: list[Block] = []
    for index, block in enumerate(blocks):
        if current and _belongs_to(current, block):
            current.append(block)
        elif block.bullet and block.text:
            current = [block]
            groups.append(current)
        elif block.numeral is not None and index:
            return []  # the bullets are inside lettered or numbered clauses
        else:
            current = []
    return [BulletPoint(text_of_blocks(group), group) for group in groups]


def _run_together(block: Block) -> list[BulletPoint]:
    """Split a list that a converter made one paragraph: "To buy: • a boat • a buoy"."""
    texts = [text.strip() for text in block.text.split(BULLET)]
    return [BulletPoint(text, [block]) for text in (texts if block.bullet else texts[1:]) if text]


def _belongs_to(point: Sequence[Block], block: Block) -> bool:
    """Whether a block is an inner bullet of a point, or more of its text."""
    first = point[0]
    above = point[-1].text
    is_indented = block.left > first.left + MIN_INDENT_PT
    if not block.bullet:
        return is_indented or above.endswith(":") or judge_break(above, block.full_text) >= Break.LOWER_CASE
    if len(point) == 1 and block.label == first.label and block.first_page != first.first_page:
        return is_indented and above.endswith(":")  # the next page may have another margin
    is_deeper = is_indented or (not block.lines and block.level > first.level)
    return is_deeper or block.label == "o" != first.label  # pasted text keeps the inner mark, but no indent
