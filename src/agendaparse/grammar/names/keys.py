"""The forms in which names are compared and grouped."""

import unicodedata
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.text import fold

_NOT_A_WORD = regex.compile(r"[^\p{L}\p{N}]+")
_APOSTROPHE = regex.compile(r"['’‘`]")


@lru_cache(maxsize=4096)
def person_key(name: str) -> str:
    """Return a name without case, punctuation and honorifics: "Dr. Reed" gives "reed".

    Two people can have the same key.
    """
    words = normalised_words(name)
    kept = [word for word in words if word not in HONORIFICS]
    return " ".join(kept or words)


@lru_cache(maxsize=8192)
def surname_of(name: str) -> str:
    """Return the last word of a surname, in lower case: "ash" for "Mr T Ash" and for "Ash, T"."""
    words = fold(name).partition(",")[0].partition(" (")[0].split()
    last = "".join(words[-1:])  # alone, because `person_key` would take the "Lord" of "Ed Lord" for a title
    return "".join(person_key(last).split()[-1:])


def normalised_words(text: str) -> list[str]:
    """Return the words of a text without case and punctuation."""
    plain = unicodedata.normalize("NFKC", text).casefold()
    return _NOT_A_WORD.sub(" ", _APOSTROPHE.sub("", plain)).split()
