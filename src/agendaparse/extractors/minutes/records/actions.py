"""The actions of a minute, from an action column or an "Action:" line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, RoleName
from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.records.citations import cite
from agendaparse.grammar.debates.actions import ActionText, actions_in, column_actions, owner_below, with_fields
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.names.parse import PersonText
from agendaparse.models import Action
from agendaparse.utils.grouping import join_consecutive

PrintedAction = tuple[ActionText, Sequence[Block]]
"""An action and the blocks that it was read from."""


def read_actions(body: Sequence[Block], attending: Sequence[PersonText], ctx: Context) -> tuple[Action, ...]:
    """Build the actions of a minute."""
    found: list[PrintedAction] = []
    above: Block | None = None
    is_below_action = False
    for block in join_consecutive([one for one in body if one.table is None], _continues, _joined):
        if is_below_action and (completed := with_fields(found[-1][0], block.text)) is not None:
            found[-1] = completed, [*found[-1][1], block]
            continue
        actions = list(_actions_at(block, above, attending))
        found += actions
        above, is_below_action = block, bool(actions)
    return tuple(_record(action, blocks, ctx) for action, blocks in found)


def _continues(above: Block, block: Block) -> bool:
    """Whether a block is the rest of a sentence beside an owner, which a page or a table row has cut."""
    if not (above.attached(RoleName.ACTION) or block.attached(RoleName.ACTION)):
        return False
    is_plain = block.label is None and block.text[:1].islower()
    return is_plain and judge_break(above.text, block.text) >= Break.LOWER_CASE


def _joined(above: Block, block: Block) -> Block:
    whole = Block(text=f"{above.text} {block.text}", sources=above.sources + block.sources)
    whole.attach(RoleName.ACTION, *above.attached(RoleName.ACTION), *block.attached(RoleName.ACTION))
    return whole


def _actions_at(block: Block, above: Block | None, attending: Sequence[PersonText]) -> Iterator[PrintedAction]:
    """The actions in a paragraph and in the column beside it."""
    if above is not None and (owner := owner_below(block.text)) is not None:
        yield ActionText(above.text, owner), [above, block]
        return
    if column := block.attached(RoleName.ACTION):
        for action in column_actions("\n".join(one.text for one in column), block.text):
            yield action, column if action.printed else [block, *column]
    for action in actions_in(block.text, above.text if above else "", attending):
        if above is not None and action.text == above.text:  # "Action: Clerk"
            yield action._replace(printed=None), [above, block]
        else:
            yield action, [block]


def _record(action: ActionText, blocks: Sequence[Block], ctx: Context) -> Action:
    where = ctx.where(sources_of(blocks), text=action.printed) if action.printed else cite(blocks, ctx)
    return Action(text=action.text, owner=action.owner, due=action.due, where=where)
