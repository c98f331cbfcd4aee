"""Work out the style of HTML text from its elements and from the CSS that converters and word processors write."""

from __future__ import annotations

import math
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import TYPE_CHECKING, Any

import tinycss2
from tinycss2.ast import Node
from tinycss2.color4 import Color, parse_color

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_float

if TYPE_CHECKING:
    from lxml.html import HtmlElement

Declarations = dict[str, str]

STYLE_PROPERTIES = (
    "font-size",
    "font-weight",
    "font-style",
    "text-decoration",
    "vertical-align",
    "color",
    "background",
    "border",
)
"""The prefixes of the CSS properties that style text and cells, as opposed to positioning or hiding them."""

_CLASS = regex.compile(r"(?:^|,)\s*+\.([\w-]++)(?=\s*+(?:,|$))")
_PLAIN = regex.compile(r"[A-Za-z0-9 :;.,#%-]*+")  # without brackets, quotes, escapes, comments or "!important"
_LENGTH = regex.compile(r"(-?\d*\.?\d+)\s*(px|pt|)(?![\w%.])", regex.IGNORECASE)
_MATRIX = regex.compile(r"(?:^|\s)matrix\(([^)]*)\)")
_DEGREES = regex.compile(r"(?:^|\s)rotate\(\s*(-?\d+(?:\.\d+)?)deg")
_SUBSET = regex.compile(r"^['\"]?[A-Z]{6}\+")
_BOLD_FACE = regex.compile(r"bold|black|heavy|demi", regex.IGNORECASE)
_ITALIC = regex.compile(r"ital|obli", regex.IGNORECASE)
_BOLD_WEIGHT = regex.compile(r"bold|[6-9]00", regex.IGNORECASE)
_ELEMENT_STYLES = {
    "b": "bold", "strong": "bold", "i": "italic", "em": "italic", "u": "underlined", "ins": "underlined",
    "s": "struck", "strike": "struck", "del": "struck", "sup": "raised",
}  # fmt: skip
UNREADABLE = (RecursionError, ValueError)  # from tinycss2, for very deep brackets, endless numbers and "color()"
_RGB_SPACES = ("srgb", "hsl", "hwb")  # which tinycss2 can convert to RGB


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
    declarations = parse_declarations(element.get("style") or "") if declarations is None else declarations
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
    declarations = parse_declarations(element.get("style") or "")
    declared = declarations.get("background-color") or declarations.get("background")
    return (declared or element.get("bgcolor") or "").lower()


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
                declarations = _declarations_in(rule.content) if names else {}
                for name in names:
                    self.classes[name] = self.classes.get(name, {}) | declarations

    def of(self, element: HtmlElement) -> Declarations:
        """The declarations of an element's classes and of its `style` attribute."""
        declarations: Declarations = {}
        for name in (element.get("class") or "").split():
            declarations |= self.classes.get(name, {})
        own = element.get("style")
        return declarations | parse_declarations(own) if own else declarations


def inline_class_styles(root: HtmlElement, sheets: Iterable[list[Node]]) -> None:
    """Copy the text styles of each element's classes into its `style` attribute."""
    styles = StyleSheet()
    for sheet in sheets:
        styles.read(sheet)
    if styles.classes:
        for element in root.iterfind(".//*[@class]"):
            declarations = styles.of(element)
            style = "; ".join(
                f"{name}: {value}" for name, value in declarations.items() if name.startswith(STYLE_PROPERTIES)
            )
            if style:
                element.set("style", f"{style}; {element.get('style') or ''}")


@lru_cache(maxsize=1024)
def parse_declarations(text: str) -> Declarations:
    """Parse "name: value; name: value". The result is shared, so it must not be changed."""
    if _PLAIN.fullmatch(text):  # as on each positioned line, where the tokenizer would take a third of the time
        pairs = (part.partition(":") for part in text.split(";"))
        return {name.strip().lower(): value.strip() for name, colon, value in pairs if colon}
    with suppress(*UNREADABLE):
        return _declarations_in(text)
    return {}


def _declarations_in(block: str | list[Node]) -> Declarations:
    """The declarations in the block of a rule."""
    found = [node for node in tinycss2.parse_blocks_contents(block, skip_comments=True) if node.type == "declaration"]
    found.sort(key=lambda node: node.important)  # the last one wins
    return {node.lower_name: tinycss2.serialize(node.value).strip() for node in found}


def css_length(declarations: Declarations, name: str) -> float | None:
    """A length in pixels, counting three pixels to two points; None if it is missing or relative."""
    match = _LENGTH.match(declarations.get(name, ""))
    if match is None:
        return None
    value = parse_float(match.group(1))
    return None if value is None else value * (1.5 if match.group(2).lower() == "pt" else 1.0)


def parse_transform(declarations: Declarations) -> tuple[float, int]:
    """The scale and rotation (0, 90, 180 or 270 degrees clockwise) of a CSS transform."""
    text = next(
        (declarations[name] for name in ("transform", "-webkit-transform", "-moz-transform") if name in declarations),
        "",
    )
    scale = 1.0
    degrees = 0.0
    matrix = _MATRIX.search(text)
    if matrix is not None:
        a, b = (parse_float(number) for number in [*matrix.group(1).split(","), ""][:2])
        if a is None or b is None:
            return 1.0, 0
        scale = math.hypot(a, b) or 1.0
        degrees = math.degrees(math.atan2(b, a))
    elif (rotate := _DEGREES.search(text)) is not None:
        degrees = parse_float(rotate.group(1)) or 0.0
    return scale, round(degrees / 90) * 90 % 360


@lru_cache(maxsize=256)
def read_colour(text: str) -> int | None:
    """The first colour in a CSS value such as "#c00" or "firebrick url(a.png)", as 0xRRGGBB; None if there is none."""
    with suppress(*UNREADABLE):
        return _first_colour(tinycss2.parse_component_value_list(text))
    return None


def _first_colour(tokens: Iterable[Node]) -> int | None:
    for token in tokens:
        colour = parse_color(token)
        if isinstance(colour, Color) and colour.alpha and colour.space in _RGB_SPACES:
            red, green, blue = (round(255 * min(max(part or 0, 0), 1)) for part in colour.to("srgb").coordinates)
            return red << 16 | green << 8 | blue
        if token.type == "function" and (inner := _first_colour(token.arguments)) is not None:  # as in a gradient
            return inner
    return None
