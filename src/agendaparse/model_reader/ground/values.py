"""Ground single values: texts, numbers, names, dates, counts and words from closed lists."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Iterable
from typing import TypeVar

from agendaparse.document import SourceLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.debates.votes import parse_number
from agendaparse.grammar.meetings.times import find_meeting_times
from agendaparse.grammar.names.parse import PersonText, find_people, parse_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.values import has_digits
from agendaparse.model_reader.pointers import locate
from agendaparse.model_reader.requests import Question
from agendaparse.model_reader.store import StoredAnswer
from agendaparse.model_reader.text import Location, Position, Span, lines_of, locations_of, words_of
from agendaparse.models import Diagnostic, Person, Where

T = TypeVar("T")
Cite = Callable[[Iterable[Location], Iterable[SourceLine]], tuple[Where, ...]]

MAX_NAME_WORDS = 7
MAX_TITLES = 3  # offices and honorifics before a name
MAX_NUMBER_CHARS = 24
MAX_TITLE_WORDS = 120

_BRACKETS = regex.compile(r"[()\[\]]")
_NEGATIONS = ("not", "no", "non", "nid", "heb")


class Grounder:
    """Cuts the values of one answer from the text of its paper, and counts the pointers that fail.

    Attributes:
        pointers: The number of pointers read so far.
        missing: How many of them quote words that are not in the text.
        unread: How many gave no value of the right type, or none without another pointer.
        furthest: The number of the last entry in which one was found.
        conflicts: A diagnostic for each word from a closed list that the printed words contradict, and its place.
    """

    def __init__(self, question: Question, answer: StoredAnswer, cite: Cite) -> None:
        """Take an answer and the function that makes citations."""
        self.pointers = self.missing = self.unread = self.furthest = 0
        self.conflicts: list[tuple[Diagnostic, Position]] = []
        self._spans = locate(answer.selectors, question.text, question.pages)
        self._cite = cite

    def where(self, *spans: Span | None) -> tuple[Where, ...]:
        """The evidence for some spans."""
        found = list(filter(None, spans))
        return self._cite(locations_of(found), lines_of(found))

    def value(self, pointer: str | None, read: Callable[[Span], T | None]) -> tuple[T, Span] | tuple[None, None]:
        """Find a pointer and read its words. Both results are None if there is no pointer or either step fails."""
        if not pointer:
            return None, None
        self.pointers += 1
        span = self._spans.get(pointer)
        if span is None:
            self.missing += 1
            return None, None
        value = read(span)
        if value is None:
            self.unread += 1
            return None, None
        self.furthest = max(self.furthest, span.end.entry)
        return value, span

    def span(self, pointer: str | None) -> Span | None:
        """The text that a pointer selects."""
        return self.value(pointer, lambda span: span)[1]

    def person(self, pointer: str | None) -> tuple[Person, Span] | tuple[None, None]:
        """The person that a pointer names."""
        return self.value(pointer, self._person)

    def choice(
        self, chosen: T | None, pointer: str | None, read: Callable[[str], T | None]
    ) -> tuple[T, Span] | tuple[None, None]:
        """A word from a closed list, which needs printed words that state it.

        Args:
            chosen: The model's word.
            pointer: The pointer at the words that state it.
            read: The grammar's reading of such words. If it gives another value, that is kept, with a diagnostic.
        """
        span = None if chosen is None else self.span(pointer)
        if chosen is None or span is None:
            return None, None
        words = " ".join([*(word for word in span.words_before[-1:] if word.lower() in _NEGATIONS), span.text])
        printed = read(words)
        if printed is None or printed == chosen:
            return chosen, span
        message = f"The model read “{words[:80]}” as {chosen!r}, but the words mean {printed!r}, which is kept."
        self.report_conflict(message, span)
        return printed, span

    def report_conflict(self, message: str, span: Span) -> None:
        """Note that the printed words contradict the answer."""
        diagnostic = Diagnostic(code="model-contradicted", message=message, where=self.where(span))
        self.conflicts.append((diagnostic, span.start))

    def _person(self, span: Span) -> Person | None:
        text = span.text.strip(" ,;:")
        if has_digits(text) or len(text.split()) > MAX_NAME_WORDS or not any(map(str.isupper, text)):
            return None
        read = parse_person(text)
        if read is not None and not (read.name in text and text.endswith(read.raw)):
            read = None  # the grammar would drop a part of the name
        # An office or honorific may be printed before the words that the model chose.
        in_context = find_people(" ".join([*span.words_before[-MAX_TITLES:], text]))
        titled = next(
            (person for person in in_context if person.raw.endswith(text) and _is_titled(person, read or text)), read
        )
        return Person(
            name=titled.name if titled else text,
            office=titled.office if titled else None,
            post_nominals=titled.post_nominals if titled else (),
            raw=titled.raw if titled else text,
            where=self.where(span),
        )


def _is_titled(person: PersonText, chosen: PersonText | str) -> bool:
    """Whether a person's name is the chosen one, after no more than honorifics."""
    name = chosen if isinstance(chosen, str) else chosen.name
    return person.name.endswith(name) and set(words_of(person.name.removesuffix(name))) <= HONORIFICS


def title(span: Span) -> str | None:
    """A heading or a field, without the punctuation that separates it from what follows."""
    return None if len(span.text.split()) > MAX_TITLE_WORDS else span.text.rstrip(" :;,–-")


def number(span: Span) -> str | None:
    """The number of an item, without brackets and a closing full stop: "5(a)." is "5a"."""
    return None if len(span.text) > MAX_NUMBER_CHARS else _BRACKETS.sub("", span.text).rstrip(" .:")


def date(span: Span) -> dt.date | None:
    """The date that the words give."""
    return parse_date(span.text)


def time(span: Span) -> dt.time | None:
    """The first time of day that the words give."""
    return next((meeting_time.time for meeting_time in find_meeting_times(f"at {span.text}")), None)


def count(span: Span) -> int | None:
    """The one number that the words give, in digits or in words."""
    if (whole := parse_number(span.text.strip(" ()[].,;:"))) is not None:
        return whole
    numbers = [value for word in words_of(span.text) if (value := parse_number(word)) is not None]
    return numbers[0] if len(numbers) == 1 else None
