"""Tell whether a recommendation only says again what another says."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar.text import words_in

MAX_CANDIDATES = 30  # recommendations that one is compared with, so that a long list takes linear time

_NEGATIONS = frozenset(("no", "not", "refuse", "refused", "reject", "rejected"))
_FRAMING = frozenset(  # by which two wordings of one request may differ
    """an and are asked be committee consider in invited is it members of on recommended requested that the this
    to""".split()
)
_POINTER = re.compile(r"(?:Please (?:refer to|see)|See) (?i:section|paragraph|appendix).{0,60}$")


class Printing(NamedTuple):
    """A recommendation as printed: the body that it is addressed to, and its clauses or else its whole text."""

    to: str | None
    parts: Sequence[str]


def restates(text: str, first: str) -> bool:
    """Whether a text has only the words of another, apart from those that frame a request, and all its negations."""
    return _is_within(_words([text]), _words([first]))


def printed_again(printings: Sequence[Printing]) -> set[int]:
    """Return the indexes of the recommendations that another one makes needless, as when a summary has them too.

    That is the later of two, unless the later is the same list of clauses with more words.
    """
    words = [_words(printing.parts) for printing in printings]
    with_word = defaultdict(list)
    for index, own in enumerate(words):
        for word in own:
            with_word[word].append(index)

    def gives_way(index: int, other: int) -> bool:
        own, rival = printings[index], printings[other]
        if (own.to and rival.to and own.to.casefold() != rival.to.casefold()) or other == index:
            return False
        if not _is_within(words[index], words[other]):
            return False
        is_same_list = len(own.parts) == len(rival.parts) > 1
        return other < index or (is_same_list and not _is_within(words[other], words[index]))

    def candidates(index: int) -> Sequence[int]:
        """Those that have its rarest word."""
        return min((with_word[word] for word in words[index] - _FRAMING), key=len, default=[])[:MAX_CANDIDATES]

    return {index for index in range(len(words)) if any(gives_way(index, other) for other in candidates(index))}


def _is_within(own: set[str], known: set[str]) -> bool:
    return own - known <= _FRAMING and known & _NEGATIONS <= own


def _words(texts: Sequence[str]) -> set[str]:
    words = (word for text in texts for word in words_in(_POINTER.sub("", text)))
    return {word.casefold() for word in words if len(word) > 1 or word.isdecimal()}  # "(a)" may be "1."
