"""Find the list of a whole meeting's actions that is printed after the last item, under a heading of its own."""

from collections.abc import Sequence

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.minutes.body.action_tables import lists_actions
from agendaparse.extractors.minutes.outline import Outline, OutlineItem
from agendaparse.grammar.actions.tables import heads_summary_of_actions, is_about_actions

MAX_BLOCKS_TO_TABLE = 2  # a subheading such as "New actions" may come between the heading and the table


def add_closing_actions(outline: Outline) -> None:
    """Make such a list an unnumbered item, so that its actions are not taken for those of the last minute."""
    if not outline.items or is_about_actions(outline.items[-1].title or ""):
        return
    last = outline.items[-1]
    start = next((index for index in range(len(last.body)) if _heads_list(last.body, index)), None)
    if start is None:
        return
    heading, *body = last.body[start:]
    del last.body[start:]
    heading.role = Role(RoleName.ITEM, "heads a list of the meeting's actions")
    outline.items.append(OutlineItem(heading.text.strip(" :"), sources=[heading], body=body))


def _heads_list(body: Sequence[Block], index: int) -> bool:
    if body[index].table is not None or not heads_summary_of_actions(body[index].text):
        return False
    below = body[index + 1 : index + 1 + MAX_BLOCKS_TO_TABLE]
    return any(block.table is not None and lists_actions(block.table) for block in below)
