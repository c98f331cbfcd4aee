"""People of the minutes as `Person` models."""

from collections.abc import Sequence

from agendaparse.extractors.common.context import Citable, Context
from agendaparse.grammar.names.parse import PersonText
from agendaparse.models import Person, Where


def make_person(
    text: PersonText, sources: Sequence[Citable], ctx: Context, *, where: tuple[Where, ...] | None = None
) -> Person:
    """The record of a person as printed.

    Args:
        text: The name as grammar read it.
        sources: What it was read from.
        ctx: Builds citations.
        where: The citations, if the caller has them already.
    """
    raw = " ".join(text.raw.split())
    return Person(
        name=text.name,
        office=text.office,
        post_nominals=text.post_nominals,
        raw=raw or None,
        where=ctx.where(sources, text=raw or text.name) if where is None else where,
    )
