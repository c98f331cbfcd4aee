"""A schedule of applications that is annexed to minutes, and decided under an earlier item."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.applications.lines import schedule_columns
from agendaparse.grammar import lazy_regex as regex

_REFERS_TO_ANNEX = regex.compile(r"\bapplications\b.{0,200}\b(?:annex|appendix|schedule)\b", regex.IGNORECASE)


def annexed_schedules(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks that are tables of applications with a column of decisions."""
    return [block for block in blocks if block.table and "decision" in schedule_columns(block.table).values()]


def refers_to_annex(decision: str) -> bool:
    """Return whether a decision is like "that the applications be dealt with as set out in the Annex"."""
    return _REFERS_TO_ANNEX.search(decision) is not None
