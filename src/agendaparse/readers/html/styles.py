"""Work out the style of HTML text from its elements and from the CSS that converters and word processors write."""

from __future__ import annotations

import math
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import tinycss2
from tinycss2.ast import Node

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.css import (
    UNREADABLE,
    Declarations,
    attribute_colour,
    declarations_in,
    parts_of,
    quantities_in,
    quantity_of,
    read_colour,
    style_of,
)

if TYPE_CHECKING:
    from lxml.html import HtmlElement

STYLE_PROPERTIES = (
    "font-size",
    "font-weight",
    "font-style",
    "text-decoration",
    "vertical-align",
    "color",
    "background",
    "border",
    "list-style",
)
"""The prefixes of the CSS properties that style text, lists and cells, as opposed to positioning or hiding them."""

_CLASS = regex.compile(r"(?:^|,)\s*+\.([\w-]++)(?=\s*+(?:,|$))")
_SUBSET = regex.compile(r"^['\"]?[A-Z]{6}\+")
_BOLD_FACE = regex.compile(r"bold|black|heavy|demi", regex.IGNORECASE)
_ITALIC = regex.compile(r"ital|obli", regex.IGNORECASE)
_BOLD_WEIGHT = regex.compile(r"bold|[6-9]00", regex.IGNORECASE)
_PIXELS = {"": 1.0, "px": 1.0, "pt": 1.5}
_TRANSFORMS = ("transform", "-webkit-transform", "-moz-transform")
_ELEMENT_STYLES = {
    "b": "bold", "strong": "bold", "i": "italic", "em": "italic", "u": "underlined", "ins": "underlined",
    "s": "struck", "strike": "struck", "del": "struck", "sup": "raised",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class HtmlStyle:
    """The style of text, as the elements around it set it. Lengths are in pixels."""

    bold: bool = False
    italic: bool = False
    underlined: bool = False
    struck: bool = False
    raised: bool = False
    link: str | None = None
    size: float = 18.0
    leading: float | None = None
    scale: float = 1.0
    rotation: int = 0
    face: str = ""
    colour: int = 0
    fill: int | None = None


def style_within(element: HtmlElement, style: HtmlStyle, declarations: Declarations | None = None) -> HtmlStyle:
    """The style of the text inside an element.

    Args:
        element: The element.
        style: The style of the text around it.
        declarations: Its CSS declarations; by default those of its `style` attribute.
    """
    declarations = style_of(element) if declarations is None else declarations
    changes: dict[str, Any] = {}
    if element.tag in _ELEMENT_STYLES:
        changes[_ELEMENT_STYLES[element.tag]] = True
    elif element.tag == "a" and (target := element.get("href")) and (":" in target or "#" not in target):
        changes["link"] = target
    if declarations:
        changes |= _style_changes(declarations, style)
        if element.tag not in ("td", "th", "body") and (fill := read_colour(background_of(element))):
            changes["fill"] = fill
    return replace(style, **changes) if changes else style


def background_of(element: HtmlElement) -> str:
    """The background that an element declares; empty if it has none."""
    declarations = style_of(element)
    declared = declarations.get("background-color") or declarations.get("background")
    return (declared or attribute_colour(element.get("bgcolor", ""))).lower()


def _style_changes(declarations: Declarations, style: HtmlStyle) -> dict[str, Any]:
    """The attributes of a style that CSS declarations change."""
    scale, rotation = parse_transform(declarations)
    size = css_length(declarations, "font-size")
    leading = css_length(declarations, "line-height")
    face = declarations.get("font-family", "")
    lines = declarations.get("text-decoration", "") + declarations.get("text-decoration-line", "")
    changes = {
        "scale": scale != 1.0 and style.scale * scale,
        "size": (size * style.scale if size else style.size) * scale if size or scale != 1.0 else None,
        "leading": leading and leading * style.scale * scale,
        "rotation": rotation,
        "face": _SUBSET.sub("", face),
        "bold": _BOLD_WEIGHT.match(declarations.get("font-weight", "")) is not None
        or _BOLD_FACE.search(face) is not None,
        "italic": _ITALIC.search(declarations.get("font-style", "") + face) is not None,
        "underlined": "underline" in lines,
        "struck": "line-through" in lines,
        "raised": declarations.get("vertical-align") == "super",
    }
    colour = read_colour(declarations.get("color", ""))
    changes = {name: value for name, value in changes.items() if value}
    if declarations.get("font-weight") in ("normal", "400"):
        changes.setdefault("bold", False)
    return changes if colour is None else changes | {"colour": colour}


class StyleSheet:
    """The class rules read so far. A later rule applies only to what follows it, because each page may have its own."""

    def __init__(self) -> None:
        """Start without rules."""
        self.classes: dict[str, Declarations] = {}

    def read(self, sheet: str | list[Node]) -> None:
        """Add the class rules of a style sheet."""
        with suppress(*UNREADABLE):
            for rule in tinycss2.parse_stylesheet(sheet, skip_comments=True):
                names = _CLASS.findall(tinycss2.serialize(rule.prelude)) if rule.type == "qualified-rule" else []
                declarations = declarations_in(rule.content) if names else {}
                for name in names:
                    self.classes[name] = self.classes.get(name, {}) | declarations

    def of(self, element: HtmlElement) -> Declarations:
        """The declarations of an element's classes and of its `style` attribute."""
        declarations: Declarations = {}
        for name in (element.get("class") or "").split():
            declarations |= self.classes.get(name, {})
        return declarations | style_of(element)


def inline_styles(applied: Mapping[HtmlElement, Declarations]) -> None:
    """Copy the text styles that the style sheets give each element into its `style` attribute."""
    for element, declarations in applied.items():
        known = (item for item in declarations.items() if item[0].startswith(STYLE_PROPERTIES) and item[1] != "unknown")
        if style := "; ".join(f"{name}: {value}" for name, value in known):
            element.set("style", f"{style}; {element.get('style') or ''}")


def css_length(declarations: Declarations, name: str) -> float | None:
    """A length in pixels, counting three pixels to two points; None if it is missing or relative."""
    length = quantity_of(declarations.get(name, ""))
    return length.number * _PIXELS[length.unit] if length is not None and length.unit in _PIXELS else None


def parse_transform(declarations: Declarations) -> tuple[float, int]:
    """The scale and rotation (0, 90, 180 or 270 degrees clockwise) of a CSS transform."""
    value = next((declarations[name] for name in _TRANSFORMS if name in declarations), "")
    functions = {one.lower_name: quantities_in(one.arguments) for one in parts_of(value) if one.type == "function"}
    scale, degrees = 1.0, 0.0
    match functions:
        case {"matrix": [across, down, *_]}:
            scale = math.hypot(across.number, down.number) or 1.0
            degrees = math.degrees(math.atan2(down.number, across.number))
        case {"rotate": [angle]} if angle.unit == "deg":
            degrees = angle.number
    return scale, round(degrees / 90) * 90 % 360
