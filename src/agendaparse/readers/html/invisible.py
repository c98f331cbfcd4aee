"""Remove the words that a web page hides by its own markup and style sheets.

An external style sheet is not known. It may give any element a background, or light text to a dark banner.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, NamedTuple

from cssselect2 import ElementWrapper
from tinycss2.color4 import Color, parse_color

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.cascade import HIDING, Cascade
from agendaparse.readers.html.elements import BLOCK_TAGS, HEADING_LEVELS, SKIPPED_TAGS, is_site_furniture
from agendaparse.readers.html.styles import UNREADABLE, Declarations, parse_transform, read_colour
from agendaparse.readers.invisible import UNKNOWN, WHITE, blends_in, is_black, is_same_colour

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_TRANSPARENT = -2
_ANYWHERE = -3  # the fill of a positioned element, which may lie on any other
_PICTURES = ("img", "svg", "canvas", "video", "object", "embed", "iframe")
_BLOCKS = frozenset({*BLOCK_TAGS, *HEADING_LEVELS, "li", "ul", "ol", "table"})
_INHERITED = ("", "inherit", "currentcolor", "none")
_EFFECT = regex.compile(r"text-shadow|text-stroke|text-fill|background-clip")  # which shows text of any colour
_TINY = regex.compile(r"(?:0++\.?0*+|\.0++)(?:[a-z]++|%)?(?![\w.])|(?:1|0?\.\d++)p[xt]")
_NO_AREA = regex.compile(r"rect\((?:[01](?:px)?[ ,]*){4}\)|inset\((?:50|100)%\)|(?:circle|scale[xy]?)\(0(?:px|%)?\)")
_EDGES = ("border", "outline", "box-shadow")
_THICK = regex.compile(r"(?<![\d.])(?:\d{2,}+[\d.]*+p[xt]|[1-9][\d.]*+(?:r?em|v[hw]|cm))")  # enough to hold text
_OFF_SCREEN = regex.compile(r"-\d{4}|-\d{3}r?em")


class _Look(NamedTuple):
    """What text inherits."""

    colour: int
    fill: int
    is_hidden: bool = False
    is_sizeless: bool = False


@dataclass
class _WebPage:
    """A tree with its rules. It `has_lines` if a converter has positioned each line."""

    root: ElementWrapper
    rules: Cascade
    has_lines: bool

    @property
    def paper(self) -> _Look:
        return _Look(0, WHITE if self.rules.is_complete else UNKNOWN)

    @cached_property
    def is_all_white(self) -> bool:
        """Whether there is no picture or colour that positioned text may lie on."""
        return all(map(self._paints_nothing, self.root.iter_subtree()))

    def _paints_nothing(self, node: ElementWrapper) -> bool:
        declared = self.rules.of(node)
        fill = _look(node.etree_element, declared, self.paper, self.rules.is_complete).fill
        has_edge = any(name.startswith(_EDGES) and _THICK.search(value) for name, value in declared.items())
        return not has_edge and node.local_name not in _PICTURES and (fill == _ANYWHERE or is_same_colour(fill, WHITE))


def remove_invisible(root: HtmlElement, rules: Cascade, *, has_lines: bool) -> list[str]:
    """Take the invisible text out of a tree. Return it, except for that of the site's menus."""
    page = _WebPage(ElementWrapper.from_html_root(root), rules, has_lines)
    if not has_lines:
        return list(_remove(page.root, page, page.paper))
    if not root.xpath("boolean(//@style | //@class)"):  # a converter's XML
        return []
    return list(_remove(page.root, page, _Look(0, UNKNOWN)))  # lines that lack their `position` lack their style sheet


def _remove(node: ElementWrapper, page: _WebPage, around: _Look) -> Iterator[str]:
    """Blank the invisible text in an element, and yield it."""
    element, rules = node.etree_element, page.rules
    declared = rules.of(node)
    if page.has_lines:
        declared.pop("opacity", None)  # `pdftohtml` gives 0 to words that the PDF shows
        if declared.get("height") == "100%":
            declared.pop("display", None)  # a viewer hides the pages that are out of view
    if _is_not_shown(element, declared) and element.get("id") not in rules.panels:
        yield from element.xpath(".//text()[not(ancestor::script or ancestor::style)]")
        element.set("hidden", "")
        element.text = None
        del element[:]
        return
    look = _look(element, declared, around, rules.is_complete)
    children = {child.etree_element: child for child in node.iter_children()}
    for holder, place in [(element, "text"), *((child, "tail") for child in element)]:
        if holder in children and holder.tag not in SKIPPED_TAGS:
            removed = list(_remove(children[holder], page, look))
            yield from removed if removed and not is_site_furniture(holder) else ()
        if (text := getattr(holder, place)) and _is_invisible(text, look, page):
            yield text
            setattr(holder, place, " ")
            for link in element.xpath("ancestor-or-self::a"):  # the address may spell out the words
                link.attrib.pop("href", None)


def _is_not_shown(element: HtmlElement, declared: Declarations) -> bool:
    """Whether an element is hidden with all that is in it. A script shows a hidden page, and text that fades in."""
    sizes = ("opacity", "height", "max-height", "width") if declared.get("overflow") == "hidden" else ("opacity",)
    offsets = ("text-indent", "left", "top") if "position" in declared else ("text-indent",)
    is_away = "background-image" not in declared and any(_OFF_SCREEN.match(declared.get(name, "")) for name in offsets)
    clip = declared.get("clip", "") if declared.get("position") in ("absolute", "fixed") else ""
    is_clipped = any(map(_NO_AREA.search, (clip, declared.get("clip-path", ""), declared.get("transform", ""))))
    is_unseen = is_away or is_clipped or any(_TINY.match(declared[name]) for name in declared.keys() & sizes)
    is_hidden = declared.get("display") == "none" or element.get("hidden") is not None
    is_moving = declared.keys() & {"transition", "animation", "animation-name"}
    return (is_hidden or (is_unseen and not is_moving)) and next(element.iter("body", "main"), None) is None


def _look(element: HtmlElement, declared: Declarations, around: _Look, is_complete: bool) -> _Look:
    colour, fill, is_hidden, is_sizeless = around
    background = declared.get("background", "")
    own_fill = _colour(background)
    may_be_restyled = not is_complete and element.tag in _BLOCKS
    if own_fill is not None and own_fill != _TRANSPARENT:
        fill = own_fill
        colour = UNKNOWN if may_be_restyled else colour
    elif may_be_restyled and element.get("class"):
        fill = UNKNOWN
    elif "position" in declared:
        fill = _ANYWHERE
    if element.get("href") and (not is_black(colour) or (is_black(around.fill) and element.getparent().tag in _BLOCKS)):
        colour = UNKNOWN  # a link has a colour of its own, but a black highlight is meant to hide it
    if (own_colour := _colour(declared.get("color", ""))) is not None:
        colour = own_colour
    set_values = [name for name, value in declared.items() if value != "none"]
    if any(map(_EFFECT.search, set_values)):
        colour = UNKNOWN
    if "background-image" in set_values or "color-scheme" in declared or "inset" in declared.get("box-shadow", ""):
        fill = UNKNOWN
    if "visibility" in declared and element.tag not in ("html", "body"):
        is_hidden = declared["visibility"] in HIDING
    if "font-size" in declared or may_be_restyled:
        is_sizeless = _TINY.match(declared.get("font-size", "")) is not None and parse_transform(declared)[0] <= 1
    return _Look(colour, colour if background == "currentcolor" else fill, is_hidden, is_sizeless)


def _is_invisible(text: str, look: _Look, page: _WebPage) -> bool:
    if text.isspace():
        return False
    if look.is_hidden or look.is_sizeless:
        return True
    if look.colour == _TRANSPARENT:
        return not page.has_lines  # there it is the text layer of a picture, which may not have been saved
    if look.fill == _ANYWHERE:
        return blends_in(text, look.colour, WHITE) and page.is_all_white
    return blends_in(text, look.colour, look.fill)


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
