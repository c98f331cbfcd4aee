"""Work out the style of HTML text from its elements and from the CSS that converters and word processors write."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any

import tinycss2
from cssselect2 import ElementWrapper, Matcher, SelectorError, compile_selector_list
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
HIDING = ("none", "hidden", "collapse")

_CLASS = regex.compile(r"(?:^|,)\s*+\.([\w-]++)(?=\s*+(?:,|$))")
_LENGTH = regex.compile(r"(-?\d*\.?\d+)\s*(px|pt|)(?![\w%.])", regex.IGNORECASE)
_MATRIX = regex.compile(r"(?:^|\s)matrix\(([^)]*)\)")
_DEGREES = regex.compile(r"(?:^|\s)rotate\(\s*(-?\d+(?:\.\d+)?)deg")
_SUBSET = regex.compile(r"^['\"]?[A-Z]{6}\+")
_BOLD_FACE = regex.compile(r"bold|black|heavy|demi", regex.IGNORECASE)
_ITALIC = regex.compile(r"ital|obli", regex.IGNORECASE)
_BOLD_WEIGHT = regex.compile(r"bold|[6-9]00", regex.IGNORECASE)
_SCREENS = frozenset({"", "all", "screen", "only screen"})
_ATTRIBUTES = {"bgcolor": "background", "background": "background-image", "color": "color", "text": "color"}
_SHORTHANDS = {"background-color": "background", "font": "font-size"}  # one name for both, so that the later wins
_SELECTOR = regex.compile(r"(?:[^,(]|\([^)]*+\))++")
_FIRST_NAME = regex.compile(r"^[^.#(\[]*+[.#]([\w-]++)")
_NAME = regex.compile(r"[\w-]++")
_VARIABLE = regex.compile(r"var\(\s*+(--[\w-]++)[^()]*+\)")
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


class Cascade:
    """The rules of a page. A value is "unknown" if it depends on the screen, or on a variable with several values."""

    def __init__(self, root: HtmlElement) -> None:
        """Read the style sheets in a tree. It `is_complete` without an external one. A button shows its `panels`."""
        self.panels = set(root.xpath("//@aria-controls"))
        self.is_complete = not root.xpath("//link[contains(@rel, 'tylesheet')] | //style[contains(., '@import')]")
        self.sheets: list[list[Node]] = []  # as tokens, which are slow to make
        self._rules = Matcher()
        self._variables: Declarations = {}
        self._inline = cache(lambda style: list(self._declarations(tinycss2.parse_blocks_contents(style))))
        self._names = set(_NAME.findall(" ".join(root.xpath("//@class | //@id"))))
        for sheet in root.xpath("//style[not(ancestor::noscript)]"):
            with suppress(*UNREADABLE):
                self.sheets.append(tinycss2.parse_component_value_list(sheet.text or "", skip_comments=True))
                self._add(tinycss2.parse_stylesheet(self.sheets[-1]), sheet.get("media", ""))

    def of(self, node: ElementWrapper) -> Declarations:
        """The declarations of an element. What its columns, `::before` or `::after` paint may be behind its text."""
        element = node.etree_element
        matches = self._rules.match(node)
        found = [(False, name, value.lower()) for key, name in _ATTRIBUTES.items() if (value := element.get(key))]
        found += [(False, "background", "yellow")] if element.tag == "mark" else []
        found += [(False, "font-size", "unknown")] if element.get("size") else []
        found += [one for *_, part, declarations in matches if not part for one in declarations]
        with suppress(*UNREADABLE):
            found += self._inline(element.get("style", ""))
        declared = {name: self._resolved(value) for _, name, value in sorted(found, key=lambda one: one[0])}
        behind = [name for *_, part, declarations in matches if part for _, name, _ in declarations]
        if element.tag in ("table", "colgroup"):
            columns = (child for child in node.iter_children() if child.local_name in ("col", "colgroup"))
            behind += [name for column in columns for name in self.of(column)]
        is_painted = any(name.startswith("background") for name in behind)
        return declared | {"background-image": "unknown"} if is_painted else declared

    def _add(self, rules: Iterable[Node], media: str) -> None:
        """Add rules. One that holds only on some screens, or is nested in another, may show text but hides none."""
        is_certain = not _SCREENS.isdisjoint(map(str.strip, media.lower().split(",")))
        for rule in rules if media != "print" else ():
            if rule.type == "at-rule" and rule.content:
                condition = tinycss2.serialize(rule.prelude).strip() if is_certain else media
                self._add(tinycss2.parse_blocks_contents(rule.content), condition)
            elif rule.type == "qualified-rule" and (selectors := self._in_use(tinycss2.serialize(rule.prelude))):
                block = tinycss2.parse_blocks_contents(rule.content)
                found = list(self._declarations(block, is_certain=is_certain))
                for selector in selectors:
                    with suppress(SelectorError):
                        self._rules.add_selector(compile_selector_list(selector.replace("&", "*"))[0], found)
                self._add(block, "nested")

    def _in_use(self, selectors: str) -> list[str]:
        """The selectors of a list, except those of a class or id that the page lacks. Compiling them is slow."""
        return [one for one in _SELECTOR.findall(selectors) if self._names.issuperset(_FIRST_NAME.findall(one)[:1])]

    def _declarations(self, block: Iterable[Node], *, is_certain: bool = True) -> Iterator[tuple[bool, str, str]]:
        """Whether each declaration is important, its name and its value. Variables are noted."""
        for node in block:
            if node.type == "declaration":
                value = tinycss2.serialize(part for part in node.value if part.type != "comment").strip().lower()
                if is_certain or value not in HIDING:
                    name, value = _SHORTHANDS.get(node.lower_name, node.lower_name), value if is_certain else "unknown"
                    if name.startswith("--") and self._variables.setdefault(name, value) != value:
                        self._variables[name] = "unknown"
                    is_picture = name == "background" and "url(" in value  # which a later colour does not replace
                    yield node.important, "background-image" if is_picture else name, value

    def _resolved(self, value: str) -> str:
        return _VARIABLE.sub(lambda variable: self._variables.get(variable[1], "unknown"), value)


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
