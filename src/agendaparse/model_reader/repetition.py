"""Detect a reply that repeats itself, as a weak model's does until it reaches a limit."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex

MIN_REPEATED_CHARS = 500
MIN_EXTRA_REPEATS = 5  # beyond those that the paper could account for

_NUMBER = regex.compile(r"[0-9]{1,6}")
_QUOTE = regex.compile(r'"\[0[^"\]]{0,20}\]([^"]*)"')  # "[12] Ann Ash", after its numbers are replaced
_WORD = regex.compile(r"\p{L}+")


def is_repeating(reply: str, paper: str) -> bool:
    """Whether a reply ends in copies of one passage, apart from their numbers.

    A right answer can do that too ("Question 1", "Question 2"), but not more often than the paper has the words.
    """
    text = _NUMBER.sub("0", reply).lower()
    paper = paper.lower()
    previous = text.rfind(text[-MIN_REPEATED_CHARS:], 0, -1)
    if previous < 0 or not text:
        return False
    passage = text[previous + MIN_REPEATED_CHARS :]
    quotes = [_WORD.findall(quote) for quote in _QUOTE.findall(passage * 2)]  # the passage may start inside a quote
    printed = (min(map(paper.count, words)) for words in quotes if words)
    copies = max(printed, default=paper.count("\n")) + MIN_EXTRA_REPEATS
    return len(passage) * copies <= len(text) and text.endswith(passage * copies)
