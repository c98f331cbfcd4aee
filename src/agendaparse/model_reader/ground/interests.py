"""Ground declarations of interest. The grammar reads the details that the model does not point at."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar.attendance.interests import read_interest
from agendaparse.grammar.names.parse import find_people
from agendaparse.grammar.names.person import same_person
from agendaparse.grammar.sentences import sentences
from agendaparse.model_reader import answer
from agendaparse.model_reader.ground import values
from agendaparse.model_reader.ground.builder import RecordBuilder
from agendaparse.model_reader.ground.placed import Placed, placed_at
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.text import Position, Span
from agendaparse.models import Declaration


class _Pointed(NamedTuple):
    who: str
    name: Span
    interest: Span | None
    fields: RecordBuilder

    @property
    def spans(self) -> list[Span]:
        return [self.name, self.interest] if self.interest else [self.name]


def ground_declarations(given: Sequence[answer.Declaration], ground: Grounder) -> Iterator[Placed[Declaration]]:
    """Yield each declaration of a minute whose person or group is printed."""
    pointed = [found for declared in given if (found := _pointed(declared, ground))]
    for declaration in pointed:
        fields = declaration.fields
        kind, items, withdrew = read_interest(" ".join(_own_words(declaration, pointed)))
        fields.inferred = {"kind": kind, "items": items, "withdrew": withdrew} | fields.inferred
        yield placed_at(fields.build(Declaration), declaration.spans)


def _pointed(declared: answer.Declaration, ground: Grounder) -> _Pointed | None:
    fields = RecordBuilder(ground)
    if name := fields.read("person", declared.name, ground.person_or_office):
        who = fields.stated["person"].name
        fields.inferred["who"] = fields.stated["person"].raw
    elif name := fields.read("who", declared.group, values.title):
        who = name.text
    else:
        return None
    interest = fields.read("interest", declared.interest, values.text)
    numbers: list[str] = []
    for pointer in declared.items or ():
        found, span = ground.value(pointer, _item_numbers)
        if found is not None and span is not None:
            numbers += found
            fields.spans.append(span)
    if numbers or declared.items == []:
        fields.stated["items"] = tuple(dict.fromkeys(numbers))
    kind = ground.choice(declared.kind, declared.kind_words, lambda words: read_interest(f"{words} interest").kind)
    fields.choose("kind", kind)
    withdrew = ground.choice(declared.withdrew, declared.withdrew_words, lambda words: read_interest(words).withdrew)
    fields.choose("withdrew", withdrew)
    return _Pointed(who, name, interest, fields)


def _item_numbers(span: Span) -> tuple[str, ...] | None:
    """The numbers in "7(a)", "24 & 25" or "Agenda Item 7"."""
    return read_interest(span.text).items or read_interest(f"item {span.text}").items or None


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
            continues = is_own and _may_be_about(sentence, declaration.who, everyone)
            is_own = (continues or _any_between(declaration.spans, start, end)) and not _any_between(others, start, end)
            if is_own:
                yield sentence
            elif declaration.interest and start <= declaration.interest.start < end:
                yield declaration.interest.text


def _any_between(spans: Sequence[Span], start: Position, end: Position) -> bool:
    return any(span.start < end and start < span.end for span in spans)


def _is_joint(declaration: _Pointed, other: _Pointed) -> bool:
    return declaration == other or (declaration.interest is not None and declaration.interest == other.interest)


def _may_be_about(sentence: str, who: str, everyone: Sequence[_Pointed]) -> bool:
    """Whether a sentence names nobody else, with a title or as one who declares."""
    named = [mentioned.name for mentioned in find_people(sentence)]
    named += [declaration.who for declaration in everyone if declaration.who in sentence]
    return all(name == who or same_person(name, who) for name in named)
