"""What extractors of minutes do with its lines: cite them, put their words together."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.grammar.people import names_somebody, parse_people
from agendaparse.models import Where
from agendaparse.roles.minutes.passages import VALUE


def cite(passages: Iterable[Block], ctx: Context) -> tuple[Where, ...]:
    """Where some passages stand: one entry a page."""
    return ctx.where(source for passage in passages for source in passage.sources)


def names_beside(passage: Block) -> bool:
    """Whether people stand beside a passage in its row: then it says who they are, and is no heading."""
    return any(parse_people(one.text) or names_somebody(one.text) for one in passage.hung(VALUE))
