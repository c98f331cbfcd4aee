"""Sentence boundaries in minutes, where full stops also follow initials and abbreviations."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import SHORT_TITLE

_SENTENCE_END = regex.compile(
    rf"""
    (?=[.!?])
    (?<!\b(?:{SHORT_TITLE}|Nos?|St|Rev|Esq|Ltd|Co|e\.g|i\.e|etc|paras?|pp?|v|Ll|Rh|\p{{Lu}}))
    [.!?]["”’)]*
    (?= \s+[\p{{Lu}}“"]           # "... was lost. The Chair"
      | \s*$
      | (?<=\p{{Ll}}[.!?])\s+\d   # "... was lost. 4 voted for it"
    )""",
    regex.VERBOSE,
)


def sentence_end(text: str, start: int = 0) -> int:
    """Return the offset just after the sentence that contains `start`, its full stop included."""
    end = _SENTENCE_END.search(text, start)
    return end.end() if end else len(text)


def sentences(text: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence."""
    start = 0
    while start < len(text):
        end = sentence_end(text, start)
        yield start, text[start:end]
        start = len(text) - len(text[end:].lstrip())
