"""Whether an element of a web page is hidden with all that is in it, and whether it stays so."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.css import Declarations, Quantity, parts_of, quantities_in, quantity_of
from agendaparse.readers.html.elements import ALL_BLOCK_TAGS
from agendaparse.readers.html.look import is_set
from agendaparse.readers.invisible import MAX_SPECK_PT

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MIN_OFF_SCREEN = {"em": 100, "rem": 100, "px": 1000, "pt": 1000, "%": 1000}  # to the left or the top, by unit

# What an accordion, a tab or an animation changes.
_SWITCHES = frozenset({"display", "visibility", "opacity", "height", "max-height", "transform"})
_OUT_OF_SIGHT = frozenset({"opacity", "overflow", "position", "text-indent", "clip-path", "transform", "filter"})
_ANIMATED_CLASS = regex.compile(r"fade|reveal|animat|slide|zoom", regex.IGNORECASE)
_MOTIONS = ("transition", "transition-property", "transition-duration", "animation", "animation-name")


def once_opened(declared: Declarations) -> Declarations:
    """The declarations of an element after a click or an animation has shown it."""
    return {name: value for name, value in declared.items() if name not in _SWITCHES}


def lasting_declarations(element: HtmlElement, declared: Declarations, own: Declarations) -> Declarations:
    """The declarations of an element, without those that hide it only until a click or an animation.

    A style sheet's `.panel { display: none }` does not keep a block hidden, since a script need only change its class.
    It does hide words within a line. A block is hidden by its `own` style, unless it fades in.
    """
    if _SWITCHES.isdisjoint(declared) or not _is_block(element):
        return declared
    if _fades_in(element, declared):
        return once_opened(declared)
    return {name: value for name, value in declared.items() if name not in _SWITCHES or own.get(name) == value}


def is_unseen(element: HtmlElement, declared: Declarations) -> bool:
    """Whether an element is not drawn, or is drawn where it cannot be seen and does not move."""
    if declared.get("display") == "none" or element.get("hidden") is not None:
        return True
    if _OUT_OF_SIGHT.isdisjoint(declared) or _moves(declared):
        return False
    return _is_clear(declared) or _is_collapsed(declared) or _is_off_screen(declared) or _is_cut(declared)


def is_closed(element: HtmlElement, declared: Declarations) -> bool:
    """Whether an element is unseen, or has a `visibility` that hides what is in it."""
    return is_unseen(element, declared) or declared.get("visibility") == "hidden"


def _is_block(element: HtmlElement) -> bool:
    """Whether an element is a block, or holds one as `<a><h2>…</h2></a>` does."""
    return next(element.iter(*ALL_BLOCK_TAGS), None) is not None


def _fades_in(element: HtmlElement, declared: Declarations) -> bool:
    """Whether a block is only waiting for a script: `<div style="opacity: 0; transform: translateY(2em)">`."""
    is_faded = _is_clear(declared) or declared.get("visibility") == "hidden"
    has_hook = any(name.startswith("data-") for name in element.attrib)
    has_effect_class = _ANIMATED_CLASS.search(element.get("class", "")) is not None
    is_animated = has_hook or has_effect_class or not declared.keys().isdisjoint(("transform", *_MOTIONS))
    return is_faded and is_animated and declared.get("display") != "none"


def _moves(declared: Declarations) -> bool:
    return any(is_set(declared, name) for name in _MOTIONS)


def _is_clear(declared: Declarations) -> bool:
    """`opacity: 0`, or `filter: opacity(0)`."""
    filters = (one for one in parts_of(declared.get("filter", "")) if one.type == "function")
    values = [parts_of(declared.get("opacity", "")), *(one.arguments for one in filters if one.lower_name == "opacity")]
    return any(opacity.number == 0 for value in values for opacity in quantities_in(value))


def _is_collapsed(declared: Declarations) -> bool:
    """`height: 0; overflow: hidden`."""
    sizes = (quantity_of(declared.get(name, "")) for name in ("height", "max-height", "width"))
    return declared.get("overflow") == "hidden" and any(size is not None and _is_speck(size) for size in sizes)


def _is_off_screen(declared: Declarations) -> bool:
    """`position: absolute; left: -9999px`, or `text-indent: -9999px` unless a picture shows the same words."""
    names = ("text-indent", "left", "top") if "position" in declared else ("text-indent",)
    offsets = filter(None, (quantity_of(declared.get(name, "")) for name in names))
    is_far = any(-offset.number >= MIN_OFF_SCREEN[offset.unit] for offset in offsets if offset.unit in MIN_OFF_SCREEN)
    return is_far and not is_set(declared, "background-image")


def _is_cut(declared: Declarations) -> bool:
    """`clip-path: inset(50%)`, `transform: scale(0)`, or `position: absolute; clip: rect(0, 0, 0, 0)`."""
    names = ["clip-path", "transform"]
    if declared.get("position") in ("absolute", "fixed"):
        names.append("clip")
    functions = (part for name in names for part in parts_of(declared.get(name, "")) if part.type == "function")
    return any(_leaves_no_area(one.lower_name, quantities_in(one.arguments)) for one in functions)


def _leaves_no_area(function: str, arguments: list[Quantity]) -> bool:
    if function == "rect":
        return len(arguments) == 4 and all(map(_is_speck, arguments))
    if function == "inset":
        return arguments in ([Quantity(50, "%")], [Quantity(100, "%")])
    return function in ("circle", "scale", "scalex", "scaley") and any(size.number == 0 for size in arguments[:1])


def _is_speck(length: Quantity) -> bool:
    return length.number == 0 or (length.points is not None and 0 < length.points <= MAX_SPECK_PT)
