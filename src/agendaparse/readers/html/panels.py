"""Open the accordions and tabs of a web page. What a click shows is published."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.elements import ALL_BLOCK_TAGS, HEADING_LEVELS, is_site_furniture

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_TARGETS = """//@aria-controls | //@data-target | //@data-bs-target
    | //a[@data-toggle or @data-bs-toggle]/@href[starts-with(., "#")]"""
_ARGUMENT = regex.compile(r"""['"]#?([\w-]++)['"]""")  # of a script: `show('rents')`
_OTHER_JOB = regex.compile(r"submit|reset|print|location|history")  # in the type or script of a button
_NAME = regex.compile(r"[\w-]++")
_NUMBERED = regex.compile(r"\s*+\d++[./][\d./]*+\s++\p{Lu}")  # "4. Grants", but not "4 Comments"
_WIDGET = regex.compile(r"accordion|collaps|toggle|(?<![a-z])(?:tabs?|tabcontent|slide)(?![a-z])", regex.I)
_CONTAINERS = ("div", "section", "article", "dd")
_TITLES = (*HEADING_LEVELS, "label", "a", "dt")
_TOGGLING = ("aria-expanded", "aria-controls", "data-toggle", "data-bs-toggle")


def open_panels(root: HtmlElement) -> set[HtmlElement]:
    """Take the attributes that hide them off a page's panels, make text of their titles, and return the panels."""
    panels = {*_named_panels(root), *filter(_is_marked_as_panel, root.iter("*"))}
    for panel in panels:
        panel.attrib.pop("hidden", None)
        panel.attrib.pop("aria-hidden", None)
    for control in list(root.iter("button", "label")):
        if control.getparent().tag in HEADING_LEVELS:  # <h2><button>4. Grants</button></h2>
            control.tag = "span"
        elif _is_title(control, panels):
            control.tag = "div"
    return panels


def _named_panels(root: HtmlElement) -> Iterator[HtmlElement]:
    """The elements whose id a control or a script names, and the blocks that a link does, as that of a tab."""
    targets = " ".join(root.xpath(_TARGETS))
    links = root.xpath("//a/@href", smart_strings=False)
    scripts = " ".join([*root.xpath("//@onclick"), *(link for link in links if link.startswith("javascript:"))])
    controlled = {*_NAME.findall(targets), *_ARGUMENT.findall(scripts)}
    linked = {link[1:] for link in links if link.startswith("#")}
    for element in root.xpath("//*[@id]"):
        if element.get("id") in controlled or (element.get("id") in linked and element.tag in ALL_BLOCK_TAGS):
            yield element


def _is_marked_as_panel(element: HtmlElement) -> bool:
    """Whether an element is a panel by its role or class, or follows a toggle or a title in an accordion."""
    if element.get("role") == "tabpanel" or element.get("hidden") == "until-found" or element.get("x-show"):
        return True
    if element.tag not in _CONTAINERS:
        return False
    if _is_widget(element):
        return True
    title = element.getprevious()
    if title is None:
        return False
    return _is_toggle(title) or (title.tag in _TITLES and (_is_widget(title) or _is_widget(element.getparent())))


def _is_toggle(element: HtmlElement) -> bool:
    """Whether a click on an element, or on the only one in it, may open what follows. A button to print does not."""
    for control in (element, *(element if len(element) == 1 else ())):
        is_button = control.tag == "button" or control.get("role") == "button"
        if is_button or not {"aria-expanded", "onclick"}.isdisjoint(control.keys()):
            return _OTHER_JOB.search(f"{control.get('type')} {control.get('onclick')}") is None
    return False


def _is_title(control: HtmlElement, panels: set[HtmlElement]) -> bool:
    """Whether a control opens the panel below it, as `<button class="accordion">4. Grants</button>` does.

    One that is numbered like an item needs no such mark.
    """
    below = control.getparent().getnext() if control.getnext() is None else control.getnext()
    if below is None or is_site_furniture(below):
        return False
    if below in panels and (_is_widget(control) or any(name in control.attrib for name in _TOGGLING)):
        return True
    is_numbered = _NUMBERED.match(control.text_content()) is not None
    return is_numbered and below.tag in _CONTAINERS and bool(below.text_content().strip())


def _is_widget(element: HtmlElement) -> bool:
    return _WIDGET.search(f"{element.get('class', '')} {element.get('id', '')}") is not None
