"""What extractors of minutes do with its lines: cite them, put their words together."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.models import Where


def cite(passages: Iterable[Block], ctx: Context) -> tuple[Where, ...]:
    """Where some passages stand: one entry a page."""
    return ctx.where(sources_of(passages))
