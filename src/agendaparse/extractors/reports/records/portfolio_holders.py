"""Build the portfolio holders of a report."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports.structure import TextLine
from agendaparse.grammar.names.parse import PersonText, find_people, parse_people
from agendaparse.grammar.names.posts import split_name_and_post
from agendaparse.grammar.text import fold
from agendaparse.models.common import Person


def portfolio_holders(lines: Sequence[TextLine], ctx: Context) -> tuple[Person, ...]:
    """Build the members whose portfolios cover a report."""
    people: dict[str, Person] = {}
    for text, sources in ((line.text, line.sources) for line in lines):
        for found in _members_in(text):
            where = ctx.where(sources, text=found.raw)
            person = Person(
                name=found.name, office=found.office, post_nominals=found.post_nominals, raw=found.raw, where=where
            )
            people.setdefault(fold(person.name), person)
    return tuple(people.values())


def _members_in(text: str) -> list[PersonText]:
    """The people in a line. After a councillor, untitled words are a portfolio: "Cllr Ash, Parks and Clean Air"."""
    people = parse_people(text, listed=split_name_and_post(text)[0] is not None) or find_people(text)
    if people and people[0].office:
        return [person for person in people if person.office or person.honorific or person.position]
    return people
