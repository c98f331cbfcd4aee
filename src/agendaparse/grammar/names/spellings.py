"""Decide whether two spellings of a name can be one person. Lists of records and archives share this rule."""

from __future__ import annotations

from functools import lru_cache
from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.person import same_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.text import folded_words

# The initials after the first: the "B" of "A B Ash", "A. B. Ash" or "A.B. Ash".
_LATER_INITIALS: Final = regex.compile(r"(?:(?<=\b[A-Z] )|(?<=\b[A-Z]\. )|(?<=\b[A-Z]\.))(?:[A-Z](?:\. ?| )){1,4}")
_BEFORE_PLAIN_SURNAME: Final = regex.compile(r" (?=[^ -]+$)")


@lru_cache(maxsize=8192)
def spellings_agree(a: str, b: str) -> str | None:
    """What two names agree in, as `same_person` says. In different places, "T Ash" may also be "T J Ash"."""
    if kind := same_person(a, b):
        return kind
    shorter, longer = sorted((a, b), key=_length_without_honorifics)
    return "initials" if same_person(shorter, _LATER_INITIALS.sub("", longer)) else None


def names_agree(a: str, b: str) -> bool:
    """Whether two spellings agree, if a double surname may also have its hyphen in only one."""
    hyphenated = (_BEFORE_PLAIN_SURNAME.sub("-", name) for name in (a, b))
    return bool(spellings_agree(a, b) or ("-" in a + b and spellings_agree(*hyphenated)))


def _length_without_honorifics(name: str) -> int:
    return len(" ".join(word for word in folded_words(name) if word not in HONORIFICS))
