"""Flatten markup that is nested too deeply to parse.

An editor that writes `<font>` before each paragraph and never closes it puts each paragraph inside the one before. The
parser stops at some depth, and the rest of the page would be lost.
"""

from collections import Counter

from agendaparse.grammar import lazy_regex as regex

MAX_DEPTH = 120  # nested elements; the pages of publishing systems have about thirty
MAX_SAME_NAME_DEPTH = 12  # nested elements of one name; more were left open by mistake
# Elements that the parser closes by itself, or that are empty: these never nest, however many are left open.
_SELF_CLOSING = frozenset(
    "p li dt dd td th tr thead tbody tfoot option optgroup br hr img input meta link col area base wbr embed param"
    " source track html head body".split()
)
_INLINE = frozenset(
    "a abbr b bdi bdo big cite code del dfn em font i ins kbd mark q s samp small span strike strong sub sup tt u var"
    " blink nobr acronym".split()
)
_TAG = regex.compile(r"<(?P<end>/?)(?P<name>[a-z][a-z0-9]*)(?=[\s/>])[^<>]*>", regex.IGNORECASE)


def flatten(text: str) -> str:
    """Remove the tags that nest too deeply. Those of block elements become paragraph breaks."""
    depth_now: Counter[str] = Counter()
    deepest: Counter[str] = Counter()
    for match in _TAG.finditer(text):
        name = match["name"].lower()
        depth_now[name] = max(depth_now[name] + (-1 if match["end"] else 1), 0)
        deepest[name] = max(deepest[name], depth_now[name])
    nested = {name for name, depth in deepest.items() if depth > MAX_SAME_NAME_DEPTH} - _SELF_CLOSING

    def replacement(match: regex.Match[str]) -> str:
        name = match["name"].lower()
        if name not in nested:
            return match.group()
        return "" if name in _INLINE else "<p>"

    return _TAG.sub(replacement, text)
