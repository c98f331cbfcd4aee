"""Tables printed in a minute."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.payments import find_tables
from agendaparse.models import Table


def read_tables(item: OutlineItem, after: Sequence[Block], ctx: Context) -> tuple[Table, ...]:
    """Build the data tables of a minute. `after` are the closing words, among which payments may be appended."""
    return tuple(
        text.to_record(ctx.where(*(block.table or block.sources for block in blocks)))
        for text, blocks in (*find_tables(item.title, item.sources, item.body), *find_tables(None, (), after))
    )
