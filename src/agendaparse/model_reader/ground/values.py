"""Ground single values: texts, numbers, names, dates, counts and words from closed lists."""

import datetime as dt
from collections.abc import Callable, Iterable
from typing import NamedTuple

from agendaparse.document import SourceLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.debates.movers import person_at
from agendaparse.grammar.debates.votes import parse_number
from agendaparse.grammar.meetings.times import find_meeting_times
from agendaparse.grammar.names.parse import PersonText, find_people, parse_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.values import has_digits
from agendaparse.model_reader.pointers import locate
from agendaparse.model_reader.requests import Question
from agendaparse.model_reader.store import StoredAnswer
from agendaparse.model_reader.text import Location, Position, Span, lines_of, locations_of, words_of
from agendaparse.models import Diagnostic, Person, Record, Where

Cite = Callable[[Iterable[Location], Iterable[SourceLine]], tuple[Where, ...]]

MAX_NAME_WORDS = 7
MAX_TITLES = 3  # offices and honorifics before a name
MAX_NUMBER_CHARS = 24
MAX_TITLE_WORDS = 120

_BRACKETS = regex.compile(r"[()\[\]]")
_NEGATIONS = ("not", "no", "non", "nid", "heb")


class Choice[T](NamedTuple):
    """A word from a closed list, which needs printed words that state it.

    Attributes:
        chosen: The model's word; None if its printed words were not found.
        span: Those words.
        printed: The grammar's reading of them.
        contradiction: The diagnostic, if that is another word.
        is_denied: Whether the answer states that there are no such words.
    """

    chosen: T | None = None
    span: Span | None = None
    printed: T | None = None
    contradiction: Diagnostic | None = None
    is_denied: bool = False

    def conflict(self, record: Record | None, field: str) -> Conflict | None:
        """The conflict in a field that has this value, if the printed words contradict it."""
        if self.contradiction is None or self.span is None:
            return None
        return Conflict(self.contradiction, self.span.start, record, field, self.chosen)


class Conflict(NamedTuple):
    """A value that its printed words contradict. It still stands if the rules read the same.

    Attributes:
        diagnostic: What is reported otherwise.
        start: Where the words are.
        record: Its record; None for a field of the heading.
        field: The name of its field.
        chosen: The model's value.
        drops_record: Whether the whole record is otherwise left out.
    """

    diagnostic: Diagnostic
    start: Position
    record: Record | None
    field: str
    chosen: object
    drops_record: bool = False


class Grounder:
    """Cuts the values of one answer from the text of its paper, and counts the pointers that fail.

    Attributes:
        question: What was asked.
        pointers: The number of pointers read so far.
        missing: How many of them quote words that are not in the text.
        unread: How many gave no value of the right type, or none without another pointer.
        furthest: The number of the last entry in which one was found.
        conflicts: The values that the printed words contradict.
    """

    def __init__(self, question: Question, answer: StoredAnswer, cite: Cite) -> None:
        """Take an answer and the function that makes citations."""
        self.question = question
        self.pointers = self.missing = self.unread = self.furthest = 0
        self.conflicts: list[Conflict] = []
        self._spans = locate(answer.selectors, question.text, question.pages)
        self._cite = cite

    def where(self, *spans: Span | None) -> tuple[Where, ...]:
        """The evidence for some spans."""
        found = list(filter(None, spans))
        return self._cite(locations_of(found), lines_of(found))

    def value[T](self, pointer: str | None, read: Callable[[Span], T | None]) -> tuple[T, Span] | tuple[None, None]:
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

    def choice[T](self, chosen: T | None, pointer: str | None, read: Callable[[str], T | None]) -> Choice[T]:
        """Check a word from a closed list against the printed words.

        Args:
            chosen: The model's word.
            pointer: The pointer at the words that state it.
            read: The grammar's reading of such words.
        """
        if chosen is None:
            return Choice(is_denied=pointer == "")
        span = self.span(pointer)
        if span is None:
            return Choice()
        words = " ".join([*(word for word in span.words_before[-1:] if word.lower() in _NEGATIONS), span.text])
        printed = read(words)
        if printed is None or printed == chosen:
            return Choice(chosen, span, printed)
        message = f"The model's {chosen!r} was not taken, because it quotes “{words[:80]}”, which means {printed!r}."
        return Choice(
            chosen, span, printed, Diagnostic(code="model-contradicted", message=message, where=self.where(span))
        )

    def person_or_office(self, span: Span) -> Person | None:
        """The person that some words name, perhaps by an office that is too long for a name."""
        if (person := self.person(span)) is not None:
            return person
        text = span.text.strip(" ,;:")
        office = person_at(text, 0, ())
        if office is None or office.raw != text:
            return None
        return Person(name=office.name, office=office.office, raw=text, where=self.where(span))

    def person(self, span: Span) -> Person | None:
        """The person that some words name."""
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


def text(span: Span) -> str:
    """The words as they are printed."""
    return span.text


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
