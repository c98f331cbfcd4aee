"""Tell whether a recommendation only says again what another says."""

from __future__ import annotations

from agendaparse.grammar.text import words_in

MAX_NEW_SHARE = 0.1  # of the different words of a restatement, which the first wording lacks
_NEGATIONS = frozenset(("no", "not", "refuse", "refused", "reject", "rejected"))


def restates(text: str, first: str) -> bool:
    """Whether a text has nearly only the words of another, and adds no name, figure or negation."""
    known = {word.casefold() for word in words_in(first)}
    words = {word for word in words_in(text) if len(word) > 1 or word.isdecimal()}  # "(a)" may be "1." in the other
    new = {word for word in words if word.casefold() not in known}
    adds_meaning = any(not (word.isalpha() and word.islower()) or word in _NEGATIONS for word in new)
    return not adds_meaning and len(new) <= MAX_NEW_SHARE * len(words)
