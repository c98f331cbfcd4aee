"""The body of a report: headed parts with their paragraphs and bullets."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.models.report import Part, ReportParagraph
from agendaparse.roles.report.anatomy import Section
from agendaparse.roles.report.paragraphs import paragraphs_of


def part_of(section: Section, pieces: Sequence[Block], ctx: Context) -> Part:
    """A part of the body: its heading, and its paragraphs.

    Args:
        section: The section it is.
        pieces: What of its text belongs to the body (all of it, or what no other field took).
        ctx: For citing.
    """
    drafts = paragraphs_of(pieces)
    blocks = list(section.heading.sources) if section.heading is not None else []
    blocks += [block for draft in drafts for block in draft.blocks]
    return Part(
        number=section.number,
        heading=section.words,
        level=section.level,
        paragraphs=tuple(
            ReportParagraph(
                number=draft.number, text=" ".join(t for t in draft.texts if t), bullets=tuple(draft.bullets),
                where=ctx.where(draft.blocks),
            )
            for draft in drafts
        ),
        where=ctx.where(blocks),
    )  # fmt: skip
