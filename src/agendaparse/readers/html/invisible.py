"""Remove the words that a web page hides by its own markup and style sheets."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from cssselect2 import ElementWrapper

from agendaparse.readers.css import Declarations, Quantity, parts_of, quantities_in
from agendaparse.readers.html.cascade import Cascade
from agendaparse.readers.html.elements import SKIPPED_TAGS, is_site_furniture
from agendaparse.readers.html.hiding import is_closed, is_unseen, lasting_declarations, once_opened
from agendaparse.readers.html.look import Look, Paint, look_within
from agendaparse.readers.html.panels import open_panels
from agendaparse.readers.invisible import MAX_SPECK_PT, WHITE, blends_in, is_same_colour

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MIN_BAND_PT = 7.5  # a border or shadow of ten pixels can have text on it

_PICTURES = ("img", "svg", "canvas", "video", "object", "embed", "iframe")
_EDGES = ("border", "outline", "box-shadow")


def remove_invisible(root: HtmlElement, rules: Cascade, *, has_lines: bool) -> list[str]:
    """Take the invisible text out of a tree. Return it, except for that of the site's menus.

    Args:
        root: The tree.
        rules: Its style sheets.
        has_lines: Whether a converter has positioned each line.
    """
    if has_lines and not root.xpath("boolean(//@style | //@class)"):  # a converter's XML
        return []
    page = _WebPage(rules, open_panels(root), has_lines)
    start = Look() if has_lines else page.paper  # lines that lack their `position` lack their style sheet
    return list(page.remove_from(rules.root, start))


@dataclass
class _WebPage:
    """The rules of a tree, and the panels in it that a click opens."""

    rules: Cascade
    panels: set[HtmlElement]
    has_lines: bool

    @property
    def paper(self) -> Look:
        return Look(fill=WHITE if self.rules.is_complete else Paint.UNKNOWN)

    def remove_from(self, node: ElementWrapper, around: Look) -> Iterator[str]:
        """Blank the invisible text in an element, and yield it."""
        element = node.etree_element
        declared = self._declarations(node)
        if is_unseen(element, declared) and element not in self.panels and not _holds_the_page(element):
            yield from element.xpath(".//text()[not(ancestor::script or ancestor::style)]")
            element.set("hidden", "")
            element.text = None
            del element[:]
            return
        look = look_within(element, declared, around, has_external_rules=not self.rules.is_complete)
        children = {child.etree_element: child for child in node.iter_children()} if len(element) else {}
        yield from self._blank(element, "text", element, look)
        for child in element:
            if child in children and child.tag not in SKIPPED_TAGS:
                removed = list(self.remove_from(children[child], look))
                if removed and not is_site_furniture(child):
                    yield from removed
            yield from self._blank(child, "tail", element, look)

    def _declarations(self, node: ElementWrapper) -> Declarations:
        """The declarations of an element, once the reader has opened and scrolled to everything."""
        element = node.etree_element
        declared = self.rules.of(node)
        if self.has_lines and element.tag not in ("html", "body"):
            declared.pop("opacity", None)  # `pdftohtml` gives 0 to words that the PDF shows
            if declared.get("height") == "100%":
                declared.pop("display", None)  # a viewer hides the pages that are out of view
            return declared
        if element in self.panels or element.tag in ("html", "body"):
            return once_opened(declared)
        if not declared:
            return declared
        own = self.rules.own(element)
        lasting = lasting_declarations(element, declared, own)
        if element.get("aria-hidden") and is_closed(element, declared) and not is_closed(element, lasting | own):
            del element.attrib["aria-hidden"]  # the script that opens it does so too
        return lasting

    def _blank(self, holder: HtmlElement, place: str, parent: HtmlElement, look: Look) -> Iterator[str]:
        """Replace the "text" or "tail" of an element with a space if it is invisible, and yield it."""
        text = getattr(holder, place)
        if text and not text.isspace() and self._is_invisible(text, look):
            yield text
            setattr(holder, place, " ")
            for link in parent.xpath("ancestor-or-self::a"):  # the address may spell out the words
                link.attrib.pop("href", None)

    def _is_invisible(self, text: str, look: Look) -> bool:
        if look.is_hidden or look.size <= MAX_SPECK_PT:
            return True
        if look.colour is Paint.TRANSPARENT:
            return not self.has_lines  # there it is the text layer of a picture, which may not have been saved
        if isinstance(look.colour, Paint):
            return False
        if look.fill is Paint.ANY_OF_THE_PAGE:
            return blends_in(text, look.colour, WHITE) and self._is_all_white
        return isinstance(look.fill, int) and blends_in(text, look.colour, look.fill)

    @cached_property
    def _is_all_white(self) -> bool:
        """Whether there is no picture or colour that positioned text may lie on."""
        return all(map(self._paints_nothing, self.rules.root.iter_subtree()))

    def _paints_nothing(self, node: ElementWrapper) -> bool:
        declared = self.rules.of(node)
        edges = (parts_of(value) for name, value in declared.items() if name.startswith(_EDGES))
        if node.local_name in _PICTURES or any(_is_band(width) for edge in edges for width in quantities_in(edge)):
            return False
        fill = look_within(node.etree_element, declared, self.paper, has_external_rules=not self.rules.is_complete).fill
        return fill is Paint.ANY_OF_THE_PAGE or (isinstance(fill, int) and is_same_colour(fill, WHITE))


def _holds_the_page(element: HtmlElement) -> bool:
    """Whether all of a page's content is in an element. If that is hidden, a script shows it."""
    return next(element.iter("body", "main"), None) is not None


def _is_band(width: Quantity) -> bool:
    """Whether an edge is wide enough to hold text: `60px` or `4em`."""
    return width.number >= 1 if width.points is None else width.points >= MIN_BAND_PT
