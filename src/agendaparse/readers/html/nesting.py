"""Markup nested too deeply to be read: elements that were opened again and again, and seldom closed.

An author's program that writes `<font>` before each paragraph and never ends it puts each paragraph inside the one
before. The parser gives up at some depth, and what follows would be lost.
"""

from __future__ import annotations

from collections import Counter

from agendaparse.grammar import lazy_regex as regex

DEEPEST = 120  # elements inside each other; pages of publishing systems have some thirty
MOST = 12  # elements of one name inside each other that a page may mean
# What a parser closes by itself, or what holds nothing: however many stand open, they are not inside each other.
_ENDED = frozenset(
    "p li dt dd td th tr thead tbody tfoot option optgroup br hr img input meta link col area base wbr embed param"
    " source track html head body".split()
)
_INLINE = frozenset(
    "a abbr b bdi bdo big cite code del dfn em font i ins kbd mark q s samp small span strike strong sub sup tt u var"
    " blink nobr acronym".split()
)
_TAG = regex.compile(r"<(?P<end>/?)(?P<name>[a-z][a-z0-9]*)(?=[\s/>])[^<>]*>", regex.IGNORECASE)


def flattened(text: str) -> str:
    """The markup without the tags that nest it too deeply; those of blocks leave the beginning of a paragraph."""
    open_now: Counter[str] = Counter()
    deepest: Counter[str] = Counter()
    for match in _TAG.finditer(text):
        name = match["name"].lower()
        open_now[name] = max(open_now[name] + (-1 if match["end"] else 1), 0)
        deepest[name] = max(deepest[name], open_now[name])
    nested = {name for name, depth in deepest.items() if depth > MOST} - _ENDED

    def plain(match: regex.Match[str]) -> str:
        name = match["name"].lower()
        if name not in nested:
            return match.group()
        return "" if name in _INLINE else "<p>"

    return _TAG.sub(plain, text)
