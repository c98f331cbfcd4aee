"""Remove the words that a web page hides by its own markup and style sheets.

An external style sheet is not known. It may give any element a background, or light text to a dark banner.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

import tinycss2
from cssselect2 import ElementWrapper, Matcher, SelectorError, compile_selector_list
from tinycss2.color4 import Color, parse_color

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.elements import BLOCK_TAGS, HEADING_LEVELS, SKIPPED_TAGS, is_site_furniture
from agendaparse.readers.html.styles import UNREADABLE, Declarations, declarations_in, parse_declarations, read_colour
from agendaparse.readers.invisible import UNKNOWN, WHITE, blends_in, is_black

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_TRANSPARENT = -2
_BLOCKS = frozenset({*BLOCK_TAGS, *HEADING_LEVELS, "li", "ul", "ol", "table"})
_PROPERTIES = (
    "display",
    "visibility",
    "opacity",
    "font",
    "color",
    "background",
    "position",
    "text-shadow",
    "transition",
)
_HIDING = ("none", "hidden", "collapse")
_INHERITED = ("", "inherit", "initial", "currentcolor", "none")
_ZERO = regex.compile(r"(?:0++\.?0*+|\.0++)(?:[a-z]++|%)?(?![\w.])")
_EXTERNAL = "boolean(//link[contains(@rel, 'tylesheet')] | //style[contains(., '@import')])"


class _Look(NamedTuple):
    """What text inherits. `colour` is None until the page sets one."""

    colour: int | None
    fill: int
    is_hidden: bool = False
    is_sizeless: bool = False


def remove_invisible(root: HtmlElement) -> list[str]:
    """Take the invisible text out of a tree. Return it, except for that of the site's menus."""
    rules = Matcher()
    for sheet in root.iter("style"):
        with suppress(*UNREADABLE):
            _add_rules(rules, sheet.text or "", is_certain=sheet.get("media", "all") in ("all", "screen"))
    is_complete = not root.xpath(_EXTERNAL)
    look = _Look(None, WHITE if is_complete else UNKNOWN)
    return list(_remove(ElementWrapper.from_html_root(root), rules, look, is_complete))


def _add_rules(rules: Matcher, sheet: str, is_certain: bool) -> None:
    """Add the rules of a style sheet. One that holds only on some devices may show text, but hides none."""
    for rule in tinycss2.parse_stylesheet(sheet, skip_comments=True):
        if rule.type == "at-rule" and rule.content:
            _add_rules(rules, tinycss2.serialize(rule.content), is_certain=False)
        elif rule.type == "qualified-rule":
            found = {
                name: value for name, value in declarations_in(rule.content).items() if name.startswith(_PROPERTIES)
            }
            if not is_certain:
                found = {name: "unknown" for name, value in found.items() if value not in _HIDING}
            with suppress(SelectorError):
                for selector in compile_selector_list(rule.prelude) if found else ():
                    rules.add_selector(selector, found)


def _remove(node: ElementWrapper, rules: Matcher, around: _Look, is_complete: bool) -> Iterator[str]:
    """Blank the invisible text in an element, and yield it."""
    element = node.etree_element
    declared = {name: value for *_, part, found in rules.match(node) if not part for name, value in found.items()}
    declared = {
        name: value.lower() for name, value in (declared | parse_declarations(element.get("style", ""))).items()
    }
    if _is_not_shown(element, declared):
        yield from element.xpath(".//text()[not(ancestor::script or ancestor::style)]")
        element.set("hidden", "")
        element.text = None
        del element[:]
        return
    look = _look(element, declared, around, is_complete)
    if element.text and _is_invisible(element.text, look):
        yield element.text
        element.text = " "
    children = {child.etree_element: child for child in node.iter_children()}
    for child in element:
        if child in children and child.tag not in SKIPPED_TAGS:
            removed = list(_remove(children[child], rules, look, is_complete))
            yield from removed if removed and not is_site_furniture(child) else ()
            if removed and child.tag == "a":  # the address may spell out the words
                child.attrib.pop("href", None)
        if child.tail and _is_invisible(child.tail, look):
            yield child.tail
            child.tail = " "


def _is_not_shown(element: HtmlElement, declared: Declarations) -> bool:
    """Whether an element is hidden with all that is in it. A script shows a hidden page, and text that fades in."""
    is_clear = _ZERO.match(declared.get("opacity", "")) is not None and "transition" not in declared
    is_hidden = is_clear or declared.get("display") == "none" or element.get("hidden") is not None
    return is_hidden and element.tag not in ("html", "body")


def _look(element: HtmlElement, declared: Declarations, around: _Look, is_complete: bool) -> _Look:
    colour, fill, is_hidden, is_sizeless = around
    is_block = element.tag in _BLOCKS
    own_fill = _colour(declared.get("background-color") or declared.get("background") or element.get("bgcolor", ""))
    if own_fill is not None and own_fill != _TRANSPARENT:
        fill = own_fill
        if is_block and (colour is None or not is_complete):
            colour = UNKNOWN
    elif not is_complete and is_block and element.get("class"):
        fill = UNKNOWN
    is_lifted = declared.get("position") in ("absolute", "fixed") and own_fill is None
    if is_lifted or element.get("background") or declared.keys() & {"background-image", "text-shadow"}:
        fill = UNKNOWN
    if element.tag == "a" and element.get("href") and colour is not None and not is_black(colour):
        colour = UNKNOWN  # a link has a colour of its own
    if (own_colour := _colour(declared.get("color") or element.get("color") or element.get("text", ""))) is not None:
        colour = UNKNOWN if "background-clip" in declared else own_colour
    if "visibility" in declared and element.tag not in ("html", "body"):
        is_hidden = declared["visibility"] in _HIDING
    if size := declared.get("font-size") or declared.get("font"):
        is_sizeless = _ZERO.match(size) is not None
    return _Look(colour, fill, is_hidden, is_sizeless)


def _is_invisible(text: str, look: _Look) -> bool:
    is_never_seen = look.is_hidden or look.is_sizeless or look.colour == _TRANSPARENT
    return not text.isspace() and (is_never_seen or blends_in(text, look.colour or 0, look.fill))


@lru_cache(maxsize=256)
def _colour(value: str) -> int | None:
    """The one opaque colour that a value gives, else `_TRANSPARENT` or `UNKNOWN`; None if it inherits."""
    if value in _INHERITED:
        return None
    with suppress(*UNREADABLE):
        colour = parse_color(value)
        if isinstance(colour, Color) and not colour.alpha:
            return _TRANSPARENT
        if isinstance(colour, Color) and colour.alpha == 1 and (opaque := read_colour(value)) is not None:
            return opaque
    return 0 if value == "windowtext" else UNKNOWN  # Word's name for black
