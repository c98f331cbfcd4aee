"""Whether a line of a front sheet is before or after the list of items."""

from __future__ import annotations

from agendaparse.document import Block, Role, RoleName

BEFORE_ITEMS, AFTER_ITEMS = (
    Role(RoleName.FRONT_MATTER, "is before the items"),
    Role(RoleName.BACK_MATTER, "is after the items"),
)


def is_before_items(line: Block) -> bool:
    """Whether a line is before the items."""
    return line.role is BEFORE_ITEMS
