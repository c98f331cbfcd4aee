"""Recognise a redacted edition: it says that it is one, and has only words of its original."""

from collections import Counter
from collections.abc import Iterable
from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import folded_words

_MARKS: Final = (  # one pattern for all three would be many times slower
    regex.compile(r"\[[^\[\]]{0,40}(?i:redacted|removed|withheld)[^\[\]]{0,40}\]"),
    regex.compile(r"REDACTED(?<!UNREDACTED)"),
    regex.compile("██*"),
)
_IN_PLACE_OF_WORDS: Final = regex.compile(  # "[name removed]", or the heading "Redacted public version"
    r"\[(?:[^\[\]\d]*|redacted[^\[\]]*)\]|\b(?:redacted(?:\s(?:public|version|copy))*|withheld|x{3,})\b"
)
_IN_NAME: Final = regex.compile(r"(un|no[nt])?[\W_]?redacted", regex.IGNORECASE)
_WORD: Final = regex.compile(r"[^\W_]+")


def count_marks(texts: Iterable[str]) -> int:
    """Count the marks of a redaction in a file's text. The word in a sentence is no mark."""
    text = "\n".join(texts)
    return sum(len(mark.findall(text)) for mark in _MARKS)


def redaction_level(name: str | None, marks: int | None) -> int:
    """Return a number that is higher for a redacted edition than for its original. It is 0 if a file has no sign."""
    named = _IN_NAME.search(name or "")
    if named is None:
        return marks or 0
    return (marks or 0) + (-1 if named[1] else 1)


def names_edition(name: str, original: str) -> bool:
    """Whether a file's stem says that it is the redacted edition of another: "minutes redacted" and "Minutes"."""
    if redaction_level(name, 0) <= redaction_level(original, 0):
        return False
    return folded_words(_IN_NAME.sub(" ", name)) == folded_words(_IN_NAME.sub(" ", original))


def words_in(text: str) -> Counter[str]:
    """Count the words of a text, without those that a redaction adds."""
    return Counter(_WORD.findall(_IN_PLACE_OF_WORDS.sub(" ", text.casefold())))


def is_cut_from(new: Counter[str], old: Counter[str]) -> bool:
    """Whether a text has only some of another's words. One new word may make it the next paper of a series."""
    return bool(new) and new < old
