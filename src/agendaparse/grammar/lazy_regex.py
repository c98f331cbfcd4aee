"""A stand-in for `regex` whose patterns are compiled on first use.

Compiling every pattern takes longer than parsing most documents, and no document needs half of them. Modules import
this one as `regex`.
"""

from collections.abc import Iterable
from functools import cached_property
from itertools import groupby
from operator import attrgetter
from typing import Any, cast

import regex
from regex import (
    DOTALL,
    IGNORECASE,
    MULTILINE,
    VERBOSE,
    VERSION0,
    I,
    Match,
    Pattern,
    S,
    escape,
    findall,
    finditer,
    fullmatch,
    search,
    split,
    sub,
)

from agendaparse.grammar.precompiled import PatternKey, compile_pattern

__all__ = [
    "DOTALL", "IGNORECASE", "IX", "MULTILINE", "VERBOSE", "VERSION0", "I", "Match", "Pattern", "S",
    "any_of", "any_title_case", "compile", "either", "escape", "findall", "finditer", "fullmatch", "search",
    "split", "sub",
]  # fmt: skip

IX = IGNORECASE | VERBOSE
"""The usual flags of a long pattern, the same as `(?ix)`."""


def _delegate(name: str) -> cached_property[Any]:
    """An attribute of the compiled pattern, cached so that later look-ups are direct."""
    return cached_property(attrgetter(f"_compiled.{name}"))


class LazyPattern:
    """A pattern that is compiled on first use and then behaves like `regex.Pattern`."""

    def __init__(self, pattern: str, flags: int) -> None:
        """Store the pattern's text and flags."""
        self.pattern = pattern
        self.key: PatternKey = pattern, int(flags)

    @cached_property
    def _compiled(self) -> Pattern[str]:
        return compile_pattern(self.key)

    # `__getattr__` would be shorter, but it slows down the look-up of every attribute.
    match, fullmatch, search, findall, finditer = map(_delegate, "match fullmatch search findall finditer".split())
    split, sub, subn, flags, groups, groupindex = map(_delegate, "split sub subn flags groups groupindex".split())


def either(*forms: str) -> Pattern[str]:
    """Join alternatives into one pattern that ignores case."""
    return compile("|".join(forms), IGNORECASE)


def any_of(words: Iterable[str]) -> str:
    """Write a pattern that matches any of the words, longest first. A space in a word matches any white space.

    Alternatives are tried one by one, so words are grouped by their first letter: `d(?:ame|r)|m(?:iss|rs|r)`.
    """
    ordered = sorted(words, key=lambda word: (word[:1].lower(), -len(word), word))  # the same text in every process
    groups = groupby(ordered, key=lambda word: word[:1])
    return "|".join(f"{_literal(first)}(?:{'|'.join(_literal(word[1:]) for word in group)})" for first, group in groups)


def any_title_case(words: Iterable[str]) -> str:
    """Write a group that matches any of the words in title case."""
    return f"(?:{any_of(map(str.title, words))})"


def _literal(text: str) -> str:
    return regex.escape(text, literal_spaces=True).replace(" ", r"\s+")


def compile(pattern: str, flags: int = 0) -> Pattern[str]:
    """Return a pattern that is compiled on first use."""
    return cast("Pattern[str]", LazyPattern(pattern, flags))
