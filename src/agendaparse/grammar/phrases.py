"""Recognise phrases by the words they contain, in any order."""

import re
from collections.abc import Iterable
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar.text import fold

# A word, or punctuation that separates phrases. The marks in "roads. parks" and "roads - parks" are tokens, but those
# in "3.5" and "co-op" are not.
_TOKEN = re.compile(r"\w+|[^\w\s,'/&).-]|\.(?=\s)|(?<=\s)-(?=\s)")
_SENTENCE_MARKS = frozenset(".:")


@lru_cache(maxsize=4096)  # a line is tried as a label and as a heading
def words_of(text: str) -> tuple[str, ...]:
    """Split a text into lower-case, singular words and separating punctuation. "&" and "/" become "and"."""
    spelt_out = fold(text).replace("&", " and ").replace("/", " and ")
    has_only_words = spelt_out.replace(" ", "").isalnum()  # splitting is much faster than the pattern
    return tuple(map(_singular, spelt_out.split() if has_only_words else _TOKEN.findall(spelt_out)))


@lru_cache(maxsize=4096)
def _singular(word: str) -> str:
    if word.endswith("ies"):
        return word[:-3] + "y"
    return word[:-1] if word[-1] == "s" and len(word) > 3 else word


class _Rule(NamedTuple):
    required: list[frozenset[str]]
    allowed: frozenset[str]
    links: frozenset[str]


class Phrases[T]:
    """A table of rules that give phrases a meaning.

    A row is (meaning, required, optional, links), and the last three are words separated by spaces. A phrase must have
    one of the required words, or one from each group if "|" divides them. It may have the optional words. After a link
    word such as "for" or "of", any words may follow.
    """

    def __init__(self, rows: Iterable[tuple[T, str, str, str]], alone: str = "") -> None:
        """Store the rows, of which the first that fits wins. Only the words in `alone` are phrases by themselves."""
        self._rules_by_first_word: dict[str, list[tuple[T, _Rule]]] = {}
        for meaning, required, optional, links in rows:
            rule = _rule(required, optional, links)
            for word in rule.allowed:
                self._rules_by_first_word.setdefault(word, []).append((meaning, rule))
        self._standalone = _word_set(alone)

    def read(self, words: tuple[str, ...]) -> T | None:
        """Return the meaning of a phrase that `words_of` has split, or None."""
        if not words or words[0] == "and" or (len(words) == 1 and words[0] not in self._standalone):
            return None
        for meaning, rule in self._rules_by_first_word.get(words[0], ()):
            if self._fits(rule, words):
                return meaning
        return None

    def _fits(self, rule: _Rule, words: tuple[str, ...]) -> bool:
        if rule.required[0].isdisjoint(words):
            return False
        known = len(tuple(takewhile(rule.allowed.__contains__, words)))
        ends = [at for at in range(1, min(known + 1, len(words))) if words[at] in rule.links and self._links(words, at)]
        if known == len(words):
            ends.append(known)
        return any(not any(group.isdisjoint(words[:end]) for group in rule.required) for end in ends)

    def _links(self, words: tuple[str, ...], at: int) -> bool:
        """Whether a link word follows a phrase, and is not followed by a sentence."""
        return (at > 1 or words[0] in self._standalone) and _SENTENCE_MARKS.isdisjoint(words[at:])


def _rule(required: str, optional: str, links: str) -> _Rule:
    allowed = _word_set(f"{required} {optional}".replace("|", " "))
    return _Rule([_word_set(group) for group in required.split("|")], allowed, _word_set(links))


def _word_set(words: str) -> frozenset[str]:
    return frozenset(map(_singular, words.split()))
