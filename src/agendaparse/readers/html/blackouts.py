"""Remove the words of a web page that are black on a black background.

Only class rules and `style` attributes are known. Other rules may give light text to a dark banner, so a block counts
only if it declares its dark text itself, whereas a highlight in a line also counts if it inherits it.
"""

from __future__ import annotations

from functools import lru_cache
from itertools import islice
from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.elements import BLOCK_TAGS, HEADING_LEVELS
from agendaparse.readers.html.styles import background_of, parse_declarations, read_colour
from agendaparse.readers.invisible import count_words, is_black

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_FILLED = ".//*[@bgcolor or contains(translate(@style, 'BACKGROUND', 'background'), 'background')]"
_BLOCKS = (*BLOCK_TAGS, *HEADING_LEVELS, "li", "ul", "ol", "table")
_HIGHLIGHTS = frozenset({"span", "mark", "font", "b", "strong", "i", "em", "u", "s", "del"})
_OPAQUE = regex.compile(
    r"""(?: [a-z]++ | \#(?:[0-9a-f]{3}){1,2}                        # "black", "#000"
          | rgba?\( (?:\s*+\d++\s*+,?){3} (?:\s*+1(?:\.0++)?\s*+)? \)   # "rgb(0, 0, 0)", but not "rgba(0, 0, 0, 0.1)"
        )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_INHERITED = ("", "inherit", "initial", "currentcolor")
_NO_BACKGROUND = ("", "inherit", "initial", "none", "transparent")


def remove_blackouts(root: HtmlElement) -> int:
    """Replace the blacked-out text of a tree by spaces, and return the number of its words."""
    removed: list[str] = []
    for element in root.xpath(_FILLED):
        if _is_black(background_of(element)) and not _is_container(element):
            around = next(filter(None, map(_colour, element.iterancestors())), "black")
            _blank(element, around if element.tag in _HIGHLIGHTS else "", removed)
    return count_words(" ".join(removed))


def _is_container(element: HtmlElement) -> bool:
    """Whether an element has several blocks, to which unknown rules may give backgrounds of their own."""
    return len(list(islice(element.iterdescendants(*_BLOCKS), 2))) > 1


def _blank(element: HtmlElement, inherited: str, removed: list[str]) -> None:
    """Move the dark text of an element on black to `removed`."""
    colour = _colour(element) or inherited
    is_hidden = _is_black(colour) or colour == "transparent"
    if is_hidden and element.text:
        removed.append(element.text)
        element.text = " "
    if is_hidden and element.tag == "a":  # the address may spell out the words
        element.attrib.pop("href", None)
    for child in element:
        if isinstance(child.tag, str) and background_of(child) in _NO_BACKGROUND:
            _blank(child, colour, removed)
        if is_hidden and child.tail:
            removed.append(child.tail)
            child.tail = " "


def _colour(element: HtmlElement) -> str:
    """The text colour that an element declares; empty if it inherits it."""
    declared = parse_declarations(element.get("style") or "").get("color") or element.get("color")
    colour: str = (declared or element.get("text") or "").lower()
    return "" if colour in _INHERITED else colour


@lru_cache(maxsize=256)
def _is_black(colour: str) -> bool:
    if colour == "windowtext":  # Word's name for black
        return True
    return _OPAQUE.fullmatch(colour) is not None and is_black(read_colour(colour))
