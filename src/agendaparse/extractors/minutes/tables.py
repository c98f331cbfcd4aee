"""Tables printed in a minute, and actions from an action column or an "Action:" line."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, RoleName
from agendaparse.document import Table as SourceTable
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.minutes.citations import cite
from agendaparse.grammar.debates.actions import ActionText, actions_in, column_actions, column_owners, owner_below
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.models import Action, Table
from agendaparse.roles.printed_tables import read_printed


def read_tables(body: Sequence[Block], ctx: Context) -> tuple[Table, ...]:
    """Build the data tables of a minute."""
    found = (
        table_record(one.table, next(iter(one.attached(RoleName.CAPTION)), None), ctx)
        for one in body
        if one.table is not None
    )
    return tuple(record for record in found if record is not None)


def table_record(table: SourceTable, caption: Block | None, ctx: Context) -> Table | None:
    """Build one table. Its title is the caption above it, or else its own title row."""
    contents = read_printed(table)
    if contents is None:
        return None
    return Table(
        title=caption.text.rstrip(" :") if caption else contents.title,
        columns=contents.columns,
        rows=contents.rows,
        notes=" ".join(contents.notes) or None,
        where=ctx.where(caption.sources if caption else [], table),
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
        found.extend(_record(one, [block], ctx) for one in actions_in(block.text, above.text if above else ""))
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
