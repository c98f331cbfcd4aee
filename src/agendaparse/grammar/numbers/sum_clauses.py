"""Divide a sentence between its sums of money, or its percentages, so that each has its own words.

A remark in brackets is read apart from the words around it.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sum_years import CLAUSE_END, MAX_CLAUSE_CHARS, years_of
from agendaparse.grammar.numbers.sums import Mention, find_sums
from agendaparse.grammar.numbers.years import Period, find_periods
from agendaparse.grammar.sentences import BRACKETS, has_finite_verb, sentences

_STOP_BEFORE_SUM = regex.compile(r"(?<=(?:\p{L}{5}|[\d)])\.)(?<![Aa]pprox\.)\s+(?=£)")  # unlike "est. £5"
_OWN_YEAR = regex.compile(r" (?:in|for|during|by) ")


class Clause(NamedTuple):
    """A sum or a percentage, the words that are about it and no other, and its financial year."""

    mention: Mention
    words: str
    year: str | None


def sentences_of_sums(text: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence. One may also start with a sum: "£5m was spent"."""
    for offset, sentence in sentences(text):
        start = 0
        for stop in _STOP_BEFORE_SUM.finditer(sentence):
            if has_finite_verb(sentence[stop.end() : stop.end() + MAX_CLAUSE_CHARS]):  # unlike "Hall hire. £45.00"
                yield offset + start, sentence[start : stop.start()]
                start = stop.end()
        yield offset + start, sentence[start:]


def clauses_of(sentence: str, find: Callable[[str], list[Mention]] = find_sums) -> list[Clause]:
    """Return the clause of each sum of a sentence, or of whatever else `find` gives, in order."""
    by_start = {found.start: found for found in find(sentence)}
    if not by_start:
        return []
    clauses: list[Clause] = []
    outside = list(sentence)
    for brackets in BRACKETS.finditer(sentence):
        start, end = brackets.span()
        inside = [by_start[at] for at in range(start, end) if at in by_start]
        content = brackets[0].strip(" ()")
        if _is_one_value(content, inside):
            continue
        shifted = [found._replace(start=found.start - start, end=found.end - start) for found in inside]
        for found, clause in zip(inside, _read(brackets[0], shifted), strict=True):
            clauses.append(clause._replace(mention=by_start.pop(found.start)))
        if inside or find_periods(content):
            outside[start:end] = " " * (end - start)
    clauses += _read("".join(outside), list(by_start.values()))
    return sorted(clauses, key=lambda clause: clause.mention.start)


def _is_one_value(content: str, mentions: Sequence[Mention]) -> bool:
    """Whether brackets hold only a sum or a year, which is a part of the words around them: "roads (£5m)"."""
    values: list[Mention | Period] = [*mentions, *find_periods(content)]
    return len(values) == 1 and values[0].end - values[0].start == len(content)


def _read(text: str, mentions: Sequence[Mention]) -> Iterator[Clause]:
    """Each sum has the words since the clause of the last, and those after it to the end of its own."""
    done = 0
    for index, (found, year) in enumerate(zip(mentions, years_of(text, mentions), strict=True)):
        following = mentions[index + 1].start if index + 1 < len(mentions) else None
        start = max(done, found.start - MAX_CLAUSE_CHARS)
        done = found.end + _length_of_own_words(text[found.end : following], has_next=following is not None)
        yield Clause(found, " ".join(text[start:done].split()).lstrip(",;: "), year)


def _length_of_own_words(gap: str, *, has_next: bool) -> int:
    """How many of the characters after a sum are about it. In "from £1m to £2m" they introduce the next sum."""
    words = gap[:MAX_CLAUSE_CHARS]
    if clause_end := CLAUSE_END.search(words):
        return clause_end.start()
    if not has_next or words != gap:
        return len(words)
    periods = find_periods(words)
    return periods[0].end if periods and _OWN_YEAR.fullmatch(words, 0, periods[0].start) else 0
