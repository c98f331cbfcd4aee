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
_HIDING = ("none", "hidden", "collapse")
_INHERITED = ("", "inherit", "initial", "currentcolor", "none")
_SCREENS = ("", "all", "screen", "only screen")
_TINY = regex.compile(r"(?:0++\.?0*+|\.0++)(?:[a-z]++|%)?(?![\w.])|(?:1|0?\.\d++)p[xt]")
_OFF_SCREEN = regex.compile(r"-\d{4}|-\d{3}r?em")
_EXTERNAL = "boolean(//link[contains(@rel, 'tylesheet')] | //style[contains(., '@import')])"


class _Look(NamedTuple):
    """What text inherits."""

    colour: int
    fill: int
    is_hidden: bool = False
    is_sizeless: bool = False


def remove_invisible(root: HtmlElement) -> list[str]:
    """Take the invisible text out of a tree. Return it, except for that of the site's menus."""
    rules = Matcher()
    for sheet in root.xpath("//style[not(ancestor::noscript)]"):
        with suppress(*UNREADABLE):
            _add_rules(rules, sheet.text or "", sheet.get("media", ""))
    is_complete = not root.xpath(_EXTERNAL)
    look = _Look(0, WHITE if is_complete else UNKNOWN)
    return list(_remove(ElementWrapper.from_html_root(root), rules, look, is_complete))


def _add_rules(rules: Matcher, sheet: str, media: str) -> None:
    """Add the rules of a style sheet. One that holds only on some screens may show text, but hides none."""
    for rule in tinycss2.parse_stylesheet(sheet, skip_comments=True) if media != "print" else ():
        if rule.type == "at-rule" and rule.content:
            condition = tinycss2.serialize(rule.prelude).strip() if media in _SCREENS else media
            _add_rules(rules, tinycss2.serialize(rule.content), condition)
        elif rule.type == "qualified-rule":
            found = declarations_in(rule.content)
            if media not in _SCREENS:
                found = {name: "unknown" for name, value in found.items() if value not in _HIDING}
            with suppress(SelectorError):
                for selector in compile_selector_list(rule.prelude):
                    rules.add_selector(selector, found)


def _remove(node: ElementWrapper, rules: Matcher, around: _Look, is_complete: bool) -> Iterator[str]:
    """Blank the invisible text in an element, and yield it."""
    element = node.etree_element
    declared = _declared(node, rules)
    if _is_not_shown(element, declared):
        yield from element.xpath(".//text()[not(ancestor::script or ancestor::style)]")
        element.set("hidden", "")
        element.text = None
        del element[:]
        return
    look = _look(element, declared, around, is_complete)
    children = {child.etree_element: child for child in node.iter_children()}
    for holder, place in [(element, "text"), *((child, "tail") for child in element)]:
        if holder in children and holder.tag not in SKIPPED_TAGS:
            removed = list(_remove(children[holder], rules, look, is_complete))
            yield from removed if removed and not is_site_furniture(holder) else ()
        if (text := getattr(holder, place)) and _is_invisible(text, look):
            yield text
            setattr(holder, place, " ")
            for link in element.xpath("ancestor-or-self::a"):  # the address may spell out the words
                link.attrib.pop("href", None)


def _declared(node: ElementWrapper, rules: Matcher) -> Declarations:
    """The declarations that apply to an element. What `::before` or `::after` paints may be behind its text."""
    declared: Declarations = {"background": "yellow"} if node.local_name == "mark" else {}
    for *_, part, found in rules.match(node):
        if not part:
            declared |= found
        elif any(name.startswith("background") for name in found):
            declared["background-image"] = part
    declared |= parse_declarations(node.etree_element.get("style", ""))
    return {name: value.lower() for name, value in declared.items()}


def _is_not_shown(element: HtmlElement, declared: Declarations) -> bool:
    """Whether an element is hidden with all that is in it. A script shows a hidden page, and text that fades in."""
    sizes = ("opacity", "height", "max-height", "width") if declared.get("overflow") == "hidden" else ("opacity",)
    is_unseen = any(_TINY.match(declared[name]) for name in declared.keys() & sizes)
    if "position" in declared:
        is_unseen = is_unseen or any(_OFF_SCREEN.match(declared.get(side, "")) for side in ("left", "top"))
    is_hidden = declared.get("display") == "none" or element.get("hidden") is not None
    is_moving = declared.keys() & {"transition", "animation", "animation-name"}
    return (is_hidden or (is_unseen and not is_moving)) and next(element.iter("body", "main"), None) is None


def _look(element: HtmlElement, declared: Declarations, around: _Look, is_complete: bool) -> _Look:
    colour, fill, is_hidden, is_sizeless = around
    background = declared.get("background-color") or declared.get("background") or element.get("bgcolor", "")
    own_fill = _colour(background)
    may_be_restyled = not is_complete and element.tag in _BLOCKS
    if own_fill is not None and own_fill != _TRANSPARENT:
        fill = own_fill
        colour = UNKNOWN if may_be_restyled else colour
    elif may_be_restyled and element.get("class"):
        fill = UNKNOWN
    is_lifted = declared.get("position") in ("absolute", "fixed") and own_fill is None
    if is_lifted or element.get("background") or declared.keys() & {"background-image", "text-shadow", "color-scheme"}:
        fill = UNKNOWN
    if element.get("href") and (not is_black(colour) or (is_black(around.fill) and element.getparent().tag in _BLOCKS)):
        colour = UNKNOWN  # a link has a colour of its own, but a black highlight is meant to hide it
    if (own_colour := _colour(declared.get("color") or element.get("color") or element.get("text", ""))) is not None:
        colour = UNKNOWN if "background-clip" in declared else own_colour
    if "visibility" in declared and element.tag not in ("html", "body"):
        is_hidden = declared["visibility"] in _HIDING
    if size := declared.get("font-size") or declared.get("font"):
        is_sizeless = _TINY.match(size) is not None
    return _Look(colour, colour if background == "currentcolor" else fill, is_hidden, is_sizeless)


def _is_invisible(text: str, look: _Look) -> bool:
    is_never_seen = look.is_hidden or look.is_sizeless or look.colour == _TRANSPARENT
    return not text.isspace() and (is_never_seen or blends_in(text, look.colour, look.fill))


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
