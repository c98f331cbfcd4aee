"""Choose the sums that a query may be about, and put the likeliest first."""

import math
import re
from collections.abc import Iterable, Sequence
from functools import cache
from itertools import pairwise
from typing import Final, NamedTuple

from agendaparse.archive.query.search.hits import Hit
from agendaparse.archive.query.search.terms import Query, Term
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.years import find_periods, year_of
from agendaparse.models import AgendaPack
from agendaparse.tabular.figures import BlockSums, PrintedSum, sums_by_block, sums_in_text
from agendaparse.utils.grouping import group_by

MIN_TERMS_TO_LACK_ONE: Final = 3

_IN_SENTENCE: Final = 0.6  # the worth of a term that is in a sum's label but not in its own words, which count 1
_IN_CONTEXT: Final = 0.4  # and of one that is only in a title above it
_YEAR_UNNAMED: Final = 0.5
_YEAR_IN_TITLE: Final = 0.8
_OTHER_YEAR_IN_TITLE: Final = 0.2
_CHANGE: Final = 0.3  # of a rise or a difference, unless the query asks for one
_REPEAT: Final = 0.6  # each further printing of an amount adds this much of what the one before did

_NAMES_CHANGE = regex.compile(
    r"""(?ix) \b (?: (?: increase | decrease | rise | reduction | change | difference | variance | movement | growth )s?
                     \b (?! [^£]* \b(?: to | at | is | be )\ £ )         # unlike "an increase in the tax to £1,500"
                   | by\ £ | from\ £ )"""
)


class Candidate(NamedTuple):
    """A sum that a query may be about."""

    score: float
    block: BlockSums
    printed: PrintedSum


class FigureQuery:
    """Some words, and perhaps a year, to compare sums with."""

    def __init__(self, query: Query, year: str | None) -> None:
        """Prepare an analysed search. `year` is written as "2026/27"."""
        self._query = query
        self._year = year
        self._tokenizer = Tokenizer()
        self._tokens = cache(self._tokenizer.__call__)
        self._terms = [_pattern(term) for term in query.terms]
        self._pairs = [re.compile(first.pattern + second.pattern) for first, second in pairwise(self._terms)]
        self._excluded = [list(map(_pattern, group)) for group in (*zip(query.excluded), *query.excluded_groups)]
        self._asks_for_change = any(_NAMES_CHANGE.search(term.typed) for term in query.terms)

    def candidates(self, pack: AgendaPack) -> list[Candidate]:
        """Return the sums that have each term in their label or above it, and no other year, best first.

        If there are none, a long query gives those that lack one term, since each council has its own name for a sum.
        """
        found = self._matches(pack, missing=0)
        if not found and len(self._terms) >= MIN_TERMS_TO_LACK_ONE:
            found = self._matches(pack, missing=1)
        return _by_amount(found)

    def may_be_near(self, hit: Hit) -> bool:
        """Return whether a hit's paper is worth reading: it has a sum of no other year, or a title with a term."""
        if hit.kind == "table" or any(term.search(self._tokens(hit.title or "")) for term in self._terms):
            return True
        return any(self._allows(printed.year) for _, printed in sums_in_text(hit.text))

    def _allows(self, year: str | None) -> bool:
        return self._year is None or year in (None, self._year)

    def _matches(self, pack: AgendaPack, missing: int) -> list[Candidate]:
        def has_terms(text: str) -> bool:
            tokens = self._tokenizer(text)
            return self._are_enough([bool(term.search(tokens)) for term in self._terms], missing)

        return [
            Candidate(score, block, printed)
            for block in sums_by_block(pack, has_terms)
            for printed in block.sums
            if (score := self._score(block, printed, missing))
        ]

    def _are_enough(self, worths: Sequence[float], missing: int) -> bool:
        lacking = [term for term, worth in zip(self._query.terms, worths, strict=True) if not worth]
        return len(lacking) <= missing and not any(term.is_required for term in lacking)

    def _score(self, block: BlockSums, printed: PrintedSum, missing: int) -> float:
        """How well a sum fits; 0 if it does not. The terms count most if they are side by side, among few words."""
        if not self._allows(printed.year):
            return 0
        words, label, context = map(self._tokens, (printed.words, printed.label, block.context))
        worths = [_worth(term, words, label, context) for term in self._terms]
        if not self._are_enough(worths, missing) or any(_has_all(group, label) for group in self._excluded):
            return 0
        if max(worths) == _IN_CONTEXT and not _has_all(self._terms, self._tokens(block.title or "")):
            return 0  # the title of a whole paper says too little about one sum
        adjacent = sum(bool(pair.search(words)) for pair in self._pairs) / max(1, len(self._pairs))
        score = (sum(worths) / len(worths)) ** 3 * (1 + adjacent) / math.log(3 + words.count(" "))
        caption = block.title if printed.is_in_table else None
        if not self._asks_for_change and any(_NAMES_CHANGE.search(text) for text in (printed.words, caption) if text):
            score *= _CHANGE
        return score * self._year_weight(block, printed)

    def _year_weight(self, block: BlockSums, printed: PrintedSum) -> float:
        if not self._year or printed.year:
            return 1
        above = year_of(find_periods(block.title or ""))
        if above is None:
            return _YEAR_UNNAMED
        return _YEAR_IN_TITLE if above == self._year else _OTHER_YEAR_IN_TITLE


def _pattern(term: Term) -> re.Pattern[str]:
    """The pattern for a term in a text's tokens, each of which is followed by a space."""
    phrases = ("".join(rf"{re.escape(start)}\S* " for start in phrase) for phrase in term.phrases)
    return re.compile(rf"(?<!\S)(?:{'|'.join(phrases)})")


def _has_all(terms: Iterable[re.Pattern[str]], tokens: str) -> bool:
    return all(term.search(tokens) for term in terms)


def _worth(term: re.Pattern[str], words: str, label: str, context: str) -> float:
    places = ((1, words), (_IN_SENTENCE, label), (_IN_CONTEXT, context))
    return next((worth for worth, tokens in places if term.search(tokens)), 0)


def _by_amount(candidates: Sequence[Candidate]) -> list[Candidate]:
    """Rank a paper's amounts, since it prints its main figures more than once. Each comes first at its best place."""
    best_first = sorted(candidates, key=lambda candidate: -candidate.score)
    ranked = []
    for same in group_by(best_first, lambda candidate: abs(candidate.printed.pounds or 0)).values():
        best, *others = same
        support = sum(other.score * _REPEAT**rank for rank, other in enumerate(others, 1)) if best.printed.pounds else 0
        ranked += [best._replace(score=best.score + support), *others]
    return sorted(ranked, key=lambda candidate: -candidate.score)
