"""Open the accordions and tabs of a web page. What a click shows is published."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.elements import HEADING_LEVELS, is_site_furniture

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_CONTROLS = (
    "//@aria-controls | //@data-target | //@data-bs-target | //@onclick"
    " | //a/@href[starts-with(., '#') or starts-with(., 'javascript:')]"
)
_NAME = regex.compile(r"[\w-]++")
_WIDGET = regex.compile(r"accordion|collaps|toggle|(?<![a-z])(?:tabs?|tabcontent|slide)(?![a-z])", regex.I)
_CONTAINERS = ("div", "section", "article", "dd")
_TITLES = (*HEADING_LEVELS, "label", "a", "dt")
_TOGGLING = ("aria-expanded", "aria-controls", "data-toggle", "data-bs-toggle")


def open_panels(root: HtmlElement) -> set[HtmlElement]:
    """Take the attributes that hide them off a page's panels, make text of their titles, and return the panels."""
    controlled = set(_NAME.findall(" ".join(root.xpath(_CONTROLS))))
    panels = {element for element in root.iter("*") if element.get("id") in controlled or _is_marked_as_panel(element)}
    for panel in panels:
        panel.attrib.pop("hidden", None)
        panel.attrib.pop("aria-hidden", None)
    for control in list(root.iter("button", "label")):
        if control.getparent().tag in HEADING_LEVELS:  # <h2><button>4. Grants</button></h2>
            control.tag = "span"
        elif _is_title(control, panels):
            control.tag = "div"
    return panels


def _is_marked_as_panel(element: HtmlElement) -> bool:
    """Whether an element is a panel by its role or class, or follows a button or a title in an accordion."""
    if element.get("role") == "tabpanel" or element.get("hidden") == "until-found":
        return True
    if element.tag not in _CONTAINERS:
        return False
    if _is_widget(element):
        return True
    title = element.getprevious()
    if title is None:
        return False
    return title.tag == "button" or (title.tag in _TITLES and (_is_widget(title) or _is_widget(element.getparent())))


def _is_title(control: HtmlElement, panels: set[HtmlElement]) -> bool:
    """Whether a control opens the panel below it, as `<button class="accordion">4. Grants</button>` does."""
    below = control.getparent().getnext() if control.getnext() is None else control.getnext()
    is_toggle = _is_widget(control) or any(name in control.attrib for name in _TOGGLING)
    return is_toggle and below in panels and not is_site_furniture(below)


def _is_widget(element: HtmlElement) -> bool:
    return _WIDGET.search(f"{element.get('class', '')} {element.get('id', '')}") is not None
