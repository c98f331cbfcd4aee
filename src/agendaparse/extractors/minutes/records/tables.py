"""Tables printed in a minute, and actions from an action column or an "Action:" line."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, RoleName
from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.payments import find_tables
from agendaparse.extractors.minutes.records.citations import cite
from agendaparse.grammar.debates.actions import ActionText, actions_in, column_actions, column_owners, owner_below
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.models import Action, Table


def read_tables(item: OutlineItem, after: Sequence[Block], ctx: Context) -> tuple[Table, ...]:
    """Build the data tables of a minute. `after` are the closing words, among which payments may be appended."""
    return tuple(
        text.to_record(ctx.where(*(block.table or block.sources for block in blocks)))
        for text, blocks in (*find_tables(item.title, item.sources, item.body), *find_tables(None, (), after))
    )


def read_actions(body: Sequence[Block], ctx: Context) -> tuple[Action, ...]:
    """Build the actions of a minute."""
    found: list[Action] = []
    above: Block | None = None
    for block in (one for one in body if one.table is None):
        if above is not None and (owner := owner_below(block.text)) is not None:
            found.append(Action(text=above.text, owner=owner, where=cite([above, block], ctx)))
            continue
        if column := block.attached(RoleName.ACTION):
            found.extend(_column_actions(block, column, ctx))
        for action in actions_in(block.text, above.text if above else ""):
            if above is not None and action.text == above.text:  # "Action: Clerk"
                where = cite([above, block], ctx)
                found.append(Action(text=action.text, owner=action.owner, due=action.due, where=where))
            else:
                found.append(_record(action, [block], ctx))
        above = block
    return tuple(action for action in found if not is_nil_value(action.owner or action.text))


def _column_actions(block: Block, column: Sequence[Block], ctx: Context) -> list[Action]:
    """The actions beside a paragraph. If the column only names owners, the paragraph is the action."""
    text = "\n".join(one.text for one in column)
    if (actions := column_actions(text)) is not None:
        return [_record(one, column, ctx) for one in actions]
    return [Action(text=block.text, owner=column_owners(text), where=cite([block, *column], ctx))]


def _record(action: ActionText, blocks: Sequence[Block], ctx: Context) -> Action:
    where = ctx.where(sources_of(blocks), text=action.printed)
    return Action(text=action.text, owner=action.owner, due=action.due, where=where)
