"""Build the contact officers and portfolio holders of a report."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.contacts import Said, gather, united
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import find_people, parse_people
from agendaparse.grammar.names.posts import named
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.text import fold
from agendaparse.models.common import Contact, Person
from agendaparse.roles.report.structure import ReportStructure, TextLine

_COUNCILLOR = regex.compile(rf"{CLLR}\b")


def contact_officers(structure: ReportStructure, ctx: Context) -> tuple[Contact, ...]:
    """Build the officers to ask about a report; someone who is named twice is one contact."""
    found = [one for lines in structure.contacts for one in gather((Said(*line) for line in lines), kept=True)]
    if not any(one.reachable for one in found):
        in_sentences = gather(Said(*line) for line in structure.closing_lines)
        found.extend(one for one in in_sentences if one.name and one.reachable)
    return tuple(one.made(ctx) for one in united(found) if one.reachable or _is_officer(one.name or "", len(found)))


def _is_officer(name: str, count: int) -> bool:
    """Whether a name without contact details is an officer's, and not a councillor's or another contact's team."""
    return _COUNCILLOR.match(name) is None and not (count > 1 and is_team(name))


def portfolio_holders(lines: Sequence[TextLine], ctx: Context) -> tuple[Person, ...]:
    """Build the members whose portfolios cover a report."""
    people: dict[str, Person] = {}
    for text, sources, _ in lines:
        for found in parse_people(text, listed=named(text)[0] is not None) or find_people(text):
            where = ctx.where(sources, text=found.raw)
            person = Person(
                name=found.name, office=found.office, post_nominals=found.post_nominals, raw=found.raw, where=where
            )
            people.setdefault(fold(person.name), person)
    return tuple(people.values())
