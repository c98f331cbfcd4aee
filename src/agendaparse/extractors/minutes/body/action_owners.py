"""The owners of actions, printed at the right margin without a table."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, Line, RoleName
from agendaparse.extractors.minutes.block_roles import OWNER, RIGHT_MARGIN_START
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.runtime.deadline import checkpoint


def attach_owners(body: Sequence[Block]) -> list[Block]:
    """Attach each name at the right margin to the paragraph beside it, and rejoin that paragraph if it was split."""
    found: list[Block] = []
    interrupted: Block | None = None
    for block in body:
        if interrupted is not None and _continues(interrupted, block):
            interrupted.text = f"{interrupted.text} {block.text}"
            interrupted.sources += block.sources
            continue
        interrupted = None
        match = OWNER.fullmatch(block.text) if _is_at_margin(block) else None
        above = found[-1] if found else None
        if match is not None and above is not None and above.lines and block.lines:
            above = block_beside(found, block.lines[0])  # the names of a column may follow all its paragraphs
        if match is None or above is None or above.table is not None or above.indent > RIGHT_MARGIN_START:
            found.append(block)
        else:
            above.attach(RoleName.ACTION, Block(text=match["owner"], sources=block.sources))
            above.sources += block.sources
            interrupted = above if above is found[-1] else None
    return found


def block_beside(blocks: Sequence[Block], owner: Line) -> Block:
    """The last block that starts no lower than an owner's name, or else the first."""
    checkpoint()
    for block in reversed(blocks):
        if block.lines and (block.lines[0].page, block.lines[0].box.top) <= (owner.page, owner.box.mid_y):
            return block
    return blocks[0]


def is_owner_above(block: Block, heading: Block) -> bool:
    """Whether a block is a name at the margin that is printed higher than a heading, and so beside an earlier item."""
    if not (_is_at_margin(block) and block.lines and heading.lines):
        return False
    name, title = block.lines[-1], heading.lines[0]
    return (name.page, name.box.bottom) < (title.page, title.box.top)


def _is_at_margin(block: Block) -> bool:
    return block.indent > RIGHT_MARGIN_START and block.has_role(RoleName.ACTION)


def _continues(interrupted: Block, block: Block) -> bool:
    """Whether a block continues the sentence that a name at the margin interrupted."""
    plain = block.label is None and block.table is None and not block.bullet and block.indent <= RIGHT_MARGIN_START
    return plain and judge_break(interrupted.text, block.text) >= Break.LOWER_CASE
