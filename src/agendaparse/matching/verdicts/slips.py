"""Recognise the same word or figure in another form: a misprint, an abbreviation or a rounded sum."""

from collections.abc import Iterator
from itertools import product

from rapidfuzz.distance import OSA, Indel

from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.wording import Wording

MIN_MISPRINT_CHARS = 5  # of a word in which one wrong letter is a misprint
MIN_MISPRINT_DIGITS = 4  # of a figure in which a missing or transposed digit is one
MIN_INITIALS = 3  # of an abbreviation; fewer letters match by chance
ROUNDING = 0.02  # two large sums that differ by less than this share may be one
MIN_ROUNDED_POUNDS = 100_000


def respelt_terms(missing: Terms, extra: Terms, old: Wording, new: Wording) -> Terms:
    """Return the terms of either text that the other has misprinted, abbreviated or written in full."""
    return frozenset((*_misprints(missing, extra), *_abbreviations(missing, new), *_abbreviations(extra, old)))


def is_same_figure(old: str, new: str) -> bool:
    """Return whether a figure may be another one, misprinted or rounded."""
    return _is_misprint(old, new) or _is_rounded(old, new)


def _misprints(missing: Terms, extra: Terms) -> Iterator[str]:
    """Both words of each pair that differ by one letter."""
    for word, other in product(missing, extra):
        if len(word) >= MIN_MISPRINT_CHARS and word.isalpha() and OSA.distance(word, other, score_cutoff=1) <= 1:
            yield from (word, other)


def _abbreviations(terms: Terms, other: Wording) -> Iterator[str]:
    """Each term that is made of the initials of a name in another text, and the words of that name."""
    for own in (other.words, [word for word in other.words if word.role == "name"]):  # "ToR" has its small word
        initials = "".join(word.text[:1] or " " for word in own)
        for term in terms:
            if len(term) >= MIN_INITIALS and (start := initials.find(term)) >= 0 and own[start].role == "name":
                yield from (term, *(word.text for word in own[start : start + len(term)]))


def _is_misprint(old: str, new: str) -> bool:
    """Whether a long figure has lost or gained a digit, or two are transposed: "£12,354" for "£12,345"."""
    old, new = (figure.removeprefix("£").removesuffix(".00") for figure in (old, new))
    if len(old.rstrip("0")) < MIN_MISPRINT_DIGITS:
        return False
    return Indel.distance(old, new) == 1 or (sorted(old) == sorted(new) and OSA.distance(old, new) == 1)


def _is_rounded(old: str, new: str) -> bool:
    if not old.startswith("£"):
        return False
    pounds = float(old[1:])
    return pounds >= MIN_ROUNDED_POUNDS and abs(pounds - float(new[1:])) < ROUNDING * pounds
