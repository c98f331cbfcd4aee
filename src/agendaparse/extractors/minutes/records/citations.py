"""Cite the working copies of blocks by the printed blocks that they came from."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.models import Where


def cite(blocks: Iterable[Block], ctx: Context) -> tuple[Where, ...]:
    """Return the location of some blocks, with one entry for each page."""
    return ctx.where(sources_of(blocks))
