"""Tell whether a recommendation only says again what another says."""

from agendaparse.grammar.text import words_in

_NEGATIONS = frozenset(("no", "not", "refuse", "refused", "reject", "rejected"))
_FRAMING = frozenset(  # by which two wordings of one request may differ
    """an and are asked be committee in invited is it members of on recommended requested that the this to""".split()
)


def restates(text: str, first: str) -> bool:
    """Whether a text has only the words of another, apart from those that frame a request, and all its negations."""
    own, known = _words(text), _words(first)
    return own - known <= _FRAMING and known & _NEGATIONS <= own


def _words(text: str) -> set[str]:
    return {word.casefold() for word in words_in(text) if len(word) > 1 or word.isdecimal()}  # "(a)" may be "1."
