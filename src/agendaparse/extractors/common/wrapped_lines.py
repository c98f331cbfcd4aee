"""The lines of a block that has no geometry.

Markdown joins lines that do not end in two spaces, and the layout of plain text joins lines that are full. Their words
may still show that they are separate.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar.text import join_lines


def wrapped_lines_of(block: Block) -> Sequence[str]:
    """The text of each line, without the block's label. A block that layout has cut or extended is one line."""
    if not block.wrapped_lines:
        return [block.text]
    first, *others = block.wrapped_lines
    lines = [line for line in (first.removeprefix(block.label or "").strip(), *others) if line]
    return lines if lines and join_lines(lines) == block.text else [block.text]
