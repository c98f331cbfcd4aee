"""Choose the figures of a paper that a query may be about, and put the likeliest first."""

import math
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import chain, combinations, pairwise
from operator import attrgetter
from typing import Final, NamedTuple

from agendaparse.archive.query.search.terms import Query, Term
from agendaparse.figures.printed import BlockFigures
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.years import find_periods, year_of
from agendaparse.models.figure import FigureUnit
from agendaparse.utils.grouping import group_by

MIN_TERMS_TO_LACK_ONE: Final = 3
MAX_PARTS: Final = 5  # the best percentages of a paper, of which two may add up to another
MIN_DISTINCT_DIGITS: Final = 4  # of an amount that a paper seldom prints twice by chance

_IN_LABEL: Final = 0.6  # the worth of a term that is in a figure's label or group; in its own words it counts 1
_IN_CONTEXT: Final = 0.4  # and of one that is only in a title above it
_YEAR_UNNAMED: Final = 0.5
_YEAR_NEARBY: Final = 0.8
_OTHER_YEAR_NEARBY: Final = 0.2
_CHANGE: Final = 0.3  # of a rise or a difference, unless the query asks for one
_SUPPOSED: Final = 0.3  # of a limit, or of what would happen
_REPEAT: Final = 0.6  # each further printing of an amount adds this much of what the one before did

_NAMES_CHANGE = regex.compile(
    r"""(?ix) \b (?: (?: increase | decrease | rise | reduction | change | difference | variance | movement | growth )s?
                     \b (?! [^£]* \b(?: to | at | is | be )\ £ )         # unlike "an increase in the tax to £1,500"
                   | by\ £ | from\ £ )"""
)
_SUPPOSES = regex.compile(
    r"(?i)\b(?:would|could|if|up to|limits?|thresholds?|maximum|excessive|referendums?|scenarios?|sensitivit\w+)\b"
)


class Wording(NamedTuple):
    """What a figure is ranked by. The last four fields are tokens.

    Attributes:
        amount: Its pounds or per cent.
        year: Its financial year.
        nearby_year: If it has none, the one that its label or its title names.
        printings: The number of paragraphs and tables of its paper that print the amount, if that is a distinct one.
        is_change: Whether it is a rise or a difference.
        is_supposed: Whether it is a limit, or is about what would happen.
        own: The words that are about no other figure.
        label: Its label and its group.
        title: Its caption or heading.
        context: All the titles above it.
    """

    amount: float | None
    year: str | None
    nearby_year: str | None
    printings: int
    is_change: bool
    is_supposed: bool
    own: str
    label: str
    title: str
    context: str


class Candidate[T](NamedTuple):
    """A figure that a query may be about. One of the year that was asked for comes first, whatever its score."""

    has_year: bool
    score: float
    wording: Wording
    figure: T


def wordings_of(blocks: Sequence[BlockFigures], tokens: Callable[[str], str]) -> Iterator[list[Wording]]:
    """Yield the wordings of the figures of each block of one paper. `tokens` gives the tokens of a text."""
    amounts = ({distinct_amount(printed.amount) for printed in block.figures} - {None} for block in blocks)
    printings = Counter(chain.from_iterable(amounts))
    for block in blocks:
        title = block.title or ""
        caption = title if block.is_table else ""
        title_year = year_of(find_periods(title))
        lists_changes = _NAMES_CHANGE.search(caption) is not None
        lists_supposed = _SUPPOSES.search(caption) is not None
        yield [
            Wording(
                amount=printed.amount,
                year=printed.year,
                nearby_year=None if printed.year else year_of(find_periods(printed.label)) or title_year,
                printings=printings[abs(printed.amount or 0)],
                is_change=lists_changes or _NAMES_CHANGE.search(printed.own_words) is not None,
                is_supposed=lists_supposed or _SUPPOSES.search(printed.own_words) is not None,
                own=tokens(printed.own_words),
                label=tokens(printed.label) + tokens(printed.group or ""),
                title=tokens(title),
                context=tokens(block.context),
            )
            for printed in block.figures
        ]


def distinct_amount(amount: float | None) -> float | None:
    """Return the size of an amount, if it has so many digits that another printing of it is the same figure."""
    size = abs(amount or 0)
    return size if len(str(round(size * 100)).strip("0")) >= MIN_DISTINCT_DIGITS else None


def best_first[T](candidates: Iterable[Candidate[T]]) -> list[Candidate[T]]:
    """Sort the candidates of one paper, or of several."""
    return sorted(candidates, key=attrgetter("has_year", "score"), reverse=True)


class FigureQuery:
    """Some words, and perhaps a year, to compare figures with.

    A figure needs each term in its label or above it. If a paper has no such figure, a long query `may_lack_term`,
    since each council has its own name for a sum.
    """

    def __init__(self, query: Query, year: str | None, unit: FigureUnit) -> None:
        """Prepare an analysed search. `year` is written as "2026/27"."""
        self.terms = query.terms
        self.year = year
        self.unit = unit
        self.may_lack_term = len(query.terms) >= MIN_TERMS_TO_LACK_ONE
        self._patterns = [_pattern(term) for term in query.terms]
        self._pairs = [re.compile(first.pattern + second.pattern) for first, second in pairwise(self._patterns)]
        self._excluded = [list(map(_pattern, group)) for group in (*zip(query.excluded), *query.excluded_groups)]
        typed = " ".join(term.typed for term in query.terms)
        self._asks_for_change = unit == "%" or _NAMES_CHANGE.search(typed) is not None
        self._asks_for_supposed = _SUPPOSES.search(typed) is not None
        self._terms_in = cache(self._find_terms)  # the figures of a table or a sentence share most of their words
        self._fit = cache(self._fit_of_words)

    def rank[T](
        self, figures: Iterable[tuple[Wording, T]], missing: int, is_exempt: Callable[[T], bool]
    ) -> list[Candidate[T]]:
        """Return those figures of one paper that name no other year, and lack at most `missing` terms, best first.

        A sum may have the words in one place and the year in another. Then the printing with the year is added,
        unless only exempt text has the words: a public page would then show which sum they are about.
        """
        candidates = []
        dated: dict[float | None, Candidate[T]] = {}
        for wording, figure in figures:
            has_year = self.year is not None and wording.year == self.year
            if score := self._score(wording, missing):
                candidates.append(Candidate(has_year, score, wording, figure))
            elif has_year and not self._is_excluded(wording.label):
                dated.setdefault(abs(wording.amount or 0), Candidate(has_year, 0, wording, figure))
        ranked: list[Candidate[T]] = []
        by_size = group_by(best_first(candidates), lambda candidate: abs(candidate.wording.amount or 0))
        for size, same in by_size.items():
            lacks_year = size in dated and not same[0].has_year and distinct_amount(size)
            if lacks_year and not all(is_exempt(candidate.figure) for candidate in same):
                same.insert(0, dated[size])
            ranked += _with_support(same)
        return self._without_loose_leaders(best_first(_with_wholes_raised(ranked) if self.unit == "%" else ranked))

    def _without_loose_leaders[T](self, ranked: list[Candidate[T]]) -> list[Candidate[T]]:
        """Drop those that need the title of their paper, and that only their year puts before one with every term."""
        exact = next((candidate for candidate in ranked if all(self._terms_in(candidate.wording.own))), None)
        if self.year is None or exact is None or exact.has_year:
            return ranked
        return [
            candidate
            for candidate in ranked
            if not candidate.has_year
            or candidate.score >= exact.score
            or all(self._terms_in(candidate.wording.label + candidate.wording.title))
        ]

    def _is_excluded(self, label: str) -> bool:
        return any(_has_all(group, label) for group in self._excluded)

    def _find_terms(self, tokens: str) -> tuple[bool, ...]:
        return tuple(pattern.search(tokens) is not None for pattern in self._patterns)

    def _are_enough(self, worths: Sequence[float], missing: int) -> bool:
        lacking = [term for term, worth in zip(self.terms, worths, strict=True) if not worth]
        return len(lacking) <= missing and not any(term.is_required for term in lacking)

    def _score(self, wording: Wording, missing: int) -> float:
        """How well a figure fits; 0 if it does not."""
        if self.year and wording.year not in (None, self.year):
            return 0
        score = self._fit(wording.own, wording.label, wording.title, wording.context, missing)
        if wording.is_change and not self._asks_for_change:
            score *= _CHANGE
        if wording.is_supposed and not self._asks_for_supposed:
            score *= _SUPPOSED
        if not self.year or wording.year:
            return score
        if wording.nearby_year is None:
            return score * _YEAR_UNNAMED
        return score * (_YEAR_NEARBY if wording.nearby_year == self.year else _OTHER_YEAR_NEARBY)

    def _fit_of_words(self, own: str, label: str, title: str, context: str, missing: int) -> float:
        """The terms count most if they are side by side, among few words."""
        places = zip(self._terms_in(own), self._terms_in(label), self._terms_in(context), strict=True)
        worths = [_worth(*found) for found in places]
        if not self._are_enough(worths, missing) or self._is_excluded(label):
            return 0
        if max(worths) == _IN_CONTEXT and not all(self._terms_in(title)):
            return 0  # the title of a whole paper says too little about one sum
        adjacent = sum(bool(pair.search(own)) for pair in self._pairs) / max(1, len(self._pairs))
        return (sum(worths) / len(worths)) ** 3 * (1 + adjacent) / math.log(3 + own.count(" "))


def _pattern(term: Term) -> re.Pattern[str]:
    """The pattern for a term in a text's tokens, each of which is followed by a space."""
    phrases = ("".join(rf"{re.escape(start)}\S* " for start in phrase) for phrase in term.phrases)
    return re.compile(rf"(?<!\S)(?:{'|'.join(phrases)})")


def _has_all(terms: Iterable[re.Pattern[str]], tokens: str) -> bool:
    return all(term.search(tokens) for term in terms)


def _worth(is_own: bool, is_in_label: bool, is_in_context: bool) -> float:
    if is_own:
        return 1
    if is_in_label:
        return _IN_LABEL
    return _IN_CONTEXT if is_in_context else 0


def _with_support[T](same: Sequence[Candidate[T]]) -> Sequence[Candidate[T]]:
    """A paper prints its main figures more than once, so the first candidate for an amount gains from the others."""
    best, *others = same
    if not best.wording.amount:
        return same
    scores = sorted((candidate.score for candidate in same), reverse=True)
    support = sum(score * _REPEAT**rank for rank, score in enumerate(scores))
    return [best._replace(score=support * max(1, best.wording.printings)), *others]


def _with_wholes_raised[T](candidates: Sequence[Candidate[T]]) -> list[Candidate[T]]:
    """A percentage gains the scores of two others that add up to it, as 2.99% and 2% do. Round ones do so by chance."""
    ranked = best_first(candidates)
    best = {candidate.wording.amount or 0: at for at, candidate in reversed(list(enumerate(ranked)))}
    scores = {amount: ranked[at].score for amount, at in best.items() if amount}
    parts = sorted(scores, key=scores.__getitem__, reverse=True)[:MAX_PARTS]
    for first, second in combinations(parts, 2):
        if (whole := round(first + second, 2)) in best and not whole.is_integer():
            at = best.pop(whole)
            ranked[at] = ranked[at]._replace(score=scores[whole] + scores[first] + scores[second])
    return ranked
