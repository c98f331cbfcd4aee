"""Ground declarations of interest. The model points at a name and an interest, and the grammar reads the details."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar.attendance.interests import read_interest
from agendaparse.grammar.names.parse import find_people
from agendaparse.grammar.names.person import same_person
from agendaparse.grammar.sentences import sentences
from agendaparse.model_reader import answer
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.text import Position, Span
from agendaparse.models import Declaration, Person


class _Pointed(NamedTuple):
    person: Person
    name: Span
    interest: Span | None

    @property
    def spans(self) -> list[Span]:
        return [self.name, self.interest] if self.interest else [self.name]


def ground_declarations(
    given: Sequence[answer.Declaration], ground: Grounder
) -> Iterator[tuple[Declaration, list[Span]]]:
    """Yield each declaration of a minute whose name is printed, with the spans that it is cut from."""
    found = ((ground.person(declared.name), ground.span(declared.interest)) for declared in given)
    pointed = [_Pointed(person, name, interest) for (person, name), interest in found if person and name]
    for declaration in pointed:
        kind, items, withdrew = read_interest(" ".join(_own_words(declaration, pointed)))
        interest = declaration.interest.text if declaration.interest else None
        record = Declaration(
            person=declaration.person,
            who=declaration.person.raw,
            interest=interest,
            kind=kind,
            items=items,
            withdrew=withdrew,
        )
        yield record, declaration.spans


def _own_words(declaration: _Pointed, everyone: Sequence[_Pointed]) -> Iterator[str]:
    """The sentences of a declaration, and the rest of their paragraphs up to one about somebody else.

    Of a sentence that also holds another declaration, only the interest is read. Members who declare together share it.
    """
    others = [
        span
        for other in everyone
        if not _is_joint(declaration, other)
        for span in other.spans
        if span != declaration.name
    ]
    fragments = [fragment for span in declaration.spans for fragment in span.fragments]
    for number, entry in sorted({fragment.entry.number: fragment.entry for fragment in fragments}.items()):
        is_own = False
        for offset, sentence in sentences(entry.text):
            start = Position(number, offset)
            end = Position(number, offset + len(sentence))
            continues = is_own and _may_be_about(sentence, declaration.person, everyone)
            is_own = (continues or _any_between(declaration.spans, start, end)) and not _any_between(others, start, end)
            if is_own:
                yield sentence
            elif declaration.interest and start <= declaration.interest.start < end:
                yield declaration.interest.text


def _any_between(spans: Sequence[Span], start: Position, end: Position) -> bool:
    return any(span.start < end and start < span.end for span in spans)


def _is_joint(declaration: _Pointed, other: _Pointed) -> bool:
    return declaration == other or (declaration.interest is not None and declaration.interest == other.interest)


def _may_be_about(sentence: str, person: Person, everyone: Sequence[_Pointed]) -> bool:
    """Whether a sentence names nobody else, with a title or as one who declares."""
    named = [mentioned.name for mentioned in find_people(sentence)]
    named += [declaration.person.name for declaration in everyone if declaration.person.name in sentence]
    return all(same_person(name, person.name) for name in named)
