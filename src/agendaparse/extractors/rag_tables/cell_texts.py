"""The text of a cell as the value of a field, in which what is separate in print stays separate."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Cell
from agendaparse.grammar.line_breaks import needs_next_word
from agendaparse.grammar.numbers.labels import DASH_BULLETS
from agendaparse.grammar.tables.rated_lists import REFERENCE


def separated_text(cell: Cell, *, has_themes: bool) -> str:
    """A cell's text with its bullets, and a colon after a bold first line: "Parks: Plant trees • oak • ash".

    Args:
        cell: The cell.
        has_themes: Whether bold words at its start count even if no line break is known to follow them.
    """
    blocks = [block for block in cell.blocks if block.full_text]
    parts = [block.full_text.strip() for block in blocks[:1]]
    for above, block in pairwise(blocks):
        if _ends_open_list(above, block):
            parts[-1] += ";"
        parts.append(_with_bullet(block))
    text = " ".join(parts)
    theme = _bold_start(cell)
    if not theme:
        return text
    first = blocks[0]
    is_own_line = theme == first.text or any(line.text.endswith(theme) for line in first.lines[:1])
    return text.replace(theme, f"{theme}:", 1) if is_own_line or has_themes else text


def _ends_open_list(above: Block, block: Block) -> bool:
    """Whether a new paragraph follows a bullet point that has no closing punctuation."""
    if not above.bullet or block.label or block.text[:1].islower():
        return False
    return not above.text.endswith(tuple(".,;:!?")) and not needs_next_word(above.text)


def _with_bullet(block: Block) -> str:
    """A block's text after its label. A dash stays one, because it may only be where "April - May" was wrapped."""
    if not block.bullet:
        return block.full_text.strip()
    return f"{block.label if block.label and block.label in DASH_BULLETS else '•'} {block.text.strip()}"


def start_with_themes(cells: Sequence[Cell]) -> bool:
    """Whether most cells of a column start with bold words. In one cell, those may only be emphasis."""
    return len(list(filter(_bold_start, cells))) > max(1, len(cells) / 2)


def _bold_start(cell: Cell) -> str:
    """The bold words that start a cell, if a new phrase follows them without punctuation; else empty."""
    if not cell.blocks or cell.bold:
        return ""
    first = cell.blocks[0]
    if first.is_plain_text:  # in plain text, bold is only a guess at headings
        return ""
    words = first.text if first.bold else first.lead
    if not words[-1:].isalnum() or REFERENCE.fullmatch(words) or needs_next_word(words):
        return ""
    initial = cell.text.partition(f"{words} ")[2][:1]
    return words if initial.isupper() or initial.isdecimal() or initial in ("%", "£") else ""
