"""How words of HTML are set: by elements, and by style sheets, as far as converters and word processors use them."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_float, parse_int

if TYPE_CHECKING:
    from lxml.html import HtmlElement

Declared = dict[str, str]

LOOKS = ("font-size", "font-weight", "font-style", "text-decoration", "vertical-align", "background", "border")
"""What tells how words and cells look, and not where they stand or for whom; longer names begin with these."""

_FOR_PAPER = regex.compile(r"@media[^{]*+\{(?:[^{}]*+\{[^{}]*+\})*+[^{}]*+\}")
_RULE = regex.compile(r"([^{}]++)\{([^{}]*+)\}")
_CLASS = regex.compile(r"(?:^|,)\s*+\.([\w-]++)(?=\s*+(?:,|$))")
_REMARK = regex.compile(r"/\*(?:[^*]++|\*(?!/))*+(?:\*/|$)|<!--|-->")
_LENGTH = regex.compile(r"(-?\d*\.?\d+)\s*(px|pt|)(?![\w%.])", regex.IGNORECASE)
_MATRIX = regex.compile(r"(?:^|\s)matrix\(([^)]*)\)")
_DEGREES = regex.compile(r"(?:^|\s)rotate\(\s*(-?\d+(?:\.\d+)?)deg")
_SUBSET = regex.compile(r"^['\"]?[A-Z]{6}\+")
_BOLD = regex.compile(r"bold|black|heavy|demi", regex.IGNORECASE)
_ITALIC = regex.compile(r"ital|obli", regex.IGNORECASE)
_HEAVY = regex.compile(r"bold|[6-9]00", regex.IGNORECASE)
_ELEMENTS = {
    "b": "bold", "strong": "bold", "i": "italic", "em": "italic", "u": "underlined", "ins": "underlined",
    "s": "struck", "strike": "struck", "del": "struck", "sup": "raised",
}  # fmt: skip
_HEX = regex.compile(r"#([0-9a-f]{6}|[0-9a-f]{3})\b", regex.IGNORECASE)
_RGB = regex.compile(r"rgba?\(\s*(\d{1,3})\D{1,3}(\d{1,3})\D{1,3}(\d{1,3})", regex.IGNORECASE)
_NAMED = {
    "red": 0xFF0000, "crimson": 0xDC143C, "darkred": 0x8B0000, "tomato": 0xFF6347, "orange": 0xFFA500,
    "darkorange": 0xFF8C00, "gold": 0xFFD700, "yellow": 0xFFFF00, "green": 0x008000, "lime": 0x00FF00,
    "limegreen": 0x32CD32, "lightgreen": 0x90EE90, "forestgreen": 0x228B22, "darkgreen": 0x006400,
    "blue": 0x0000FF, "lightblue": 0xADD8E6, "grey": 0x808080, "gray": 0x808080, "lightgrey": 0xD3D3D3,
    "lightgray": 0xD3D3D3, "silver": 0xC0C0C0, "black": 0x000000, "purple": 0x800080, "white": 0xFFFFFF,
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Look:
    """How words are set, as the elements around them say; lengths are in pixels."""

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


def look_within(element: HtmlElement, look: Look, said: Declared | None = None) -> Look:
    """The look of words inside an element.

    Args:
        element: The element.
        look: That of the words around it.
        said: What is said of its style; by itself alone when None.
    """
    said = declared(element.get("style") or "") if said is None else said
    changed: dict[str, Any] = {}
    if element.tag in _ELEMENTS:
        changed[_ELEMENTS[element.tag]] = True
    elif element.tag == "a" and (target := element.get("href")) and (":" in target or "#" not in target):
        changed["link"] = target
    if said:
        changed |= _styled(said, look)
    return replace(look, **changed) if changed else look


def _styled(said: Declared, look: Look) -> dict[str, Any]:
    """What a style changes of a look."""
    scale, rotation = transformed(said)
    size, leading = length(said, "font-size"), length(said, "line-height")
    face, lines = said.get("font-family", ""), said.get("text-decoration", "") + said.get("text-decoration-line", "")
    changes = {
        "scale": scale != 1.0 and look.scale * scale,
        "size": (size * look.scale if size else look.size) * scale if size or scale != 1.0 else None,
        "leading": leading and leading * look.scale * scale,
        "rotation": rotation,
        "face": _SUBSET.sub("", face),
        "bold": _HEAVY.match(said.get("font-weight", "")) is not None or _BOLD.search(face) is not None,
        "italic": _ITALIC.search(said.get("font-style", "") + face) is not None,
        "underlined": "underline" in lines,
        "struck": "line-through" in lines,
        "raised": said.get("vertical-align") == "super",
    }
    colour = read_colour(said.get("color", ""))
    return {name: value for name, value in changes.items() if value} | ({} if colour is None else {"colour": colour})


class Styles:
    """The rules read so far: a later one counts only for what stands behind it, as each page may bring its own."""

    def __init__(self) -> None:
        """Know nothing."""
        self._classes: dict[str, Declared] = {}

    @property
    def known(self) -> bool:
        """Whether any class says anything."""
        return bool(self._classes)

    def read(self, sheet: str) -> None:
        """Take in a style sheet."""
        for match in _RULE.finditer(_FOR_PAPER.sub("", _REMARK.sub("", sheet))):
            names = _CLASS.findall(match.group(1))
            said = declared(match.group(2)) if names else {}
            for name in names:
                self._classes[name] = self._classes.get(name, {}) | said

    def define(self, name: str, said: Declared) -> None:
        """Take in what a class says."""
        self._classes[name] = said

    def named(self, name: str) -> Declared:
        """What a class says."""
        return self._classes.get(name, {})

    def of(self, element: HtmlElement) -> Declared:
        """What its classes and an element itself say of its style."""
        said: Declared = {}
        for name in (element.get("class") or "").split():
            said |= self._classes.get(name, {})
        own = element.get("style")
        return said | declared(own) if own else said


def spread(root: HtmlElement) -> None:
    """Write into each element the look that its classes give it, as word processors put every look into classes."""
    styles = Styles()
    for sheet in root.iter("style"):
        styles.read(sheet.text or "")
    if styles.known:
        for element in root.iterfind(".//*[@class]"):
            said = styles.of(element)
            look = "; ".join(f"{name}: {value}" for name, value in said.items() if name.startswith(LOOKS))
            if look:
                element.set("style", f"{look}; {element.get('style') or ''}")


def declared(text: str) -> Declared:
    """Properties and their values."""
    pairs = (part.partition(":") for part in text.split(";"))
    return {name.strip().lower(): value.strip() for name, _, value in pairs if value}


def length(said: Declared, name: str) -> float | None:
    """A length in pixels, three of which are taken for two points; None where none is said in a measure of its own."""
    match = _LENGTH.match(said.get(name, ""))
    if match is None:
        return None
    value = parse_float(match.group(1))
    return None if value is None else value * (1.5 if match.group(2).lower() == "pt" else 1.0)


def transformed(said: Declared) -> tuple[float, int]:
    """How much larger words are drawn than said, and how far they are turned: 0, 90, 180 or 270 degrees clockwise."""
    text = next((said[name] for name in ("transform", "-webkit-transform", "-moz-transform") if name in said), "")
    scale, degrees = 1.0, 0.0
    matrix = _MATRIX.search(text)
    if matrix is not None:
        a, b = (parse_float(figure) for figure in [*matrix.group(1).split(","), ""][:2])
        if a is None or b is None:
            return 1.0, 0
        scale, degrees = math.hypot(a, b) or 1.0, math.degrees(math.atan2(b, a))
    elif (turned := _DEGREES.search(text)) is not None:
        degrees = parse_float(turned.group(1)) or 0.0
    return scale, round(degrees / 90) * 90 % 360


def read_colour(text: str) -> int | None:
    """The colour 0xRRGGBB that a text says; None where it says none.

    Args:
        text: A value of a style sheet: "#c00000", "#c00", "rgb(192, 0, 0)", "red".
    """
    match = _HEX.search(text)
    if match:
        digits = match.group(1)
        return int(digits if len(digits) == 6 else "".join(d * 2 for d in digits), 16)
    match = _RGB.search(text)
    if match:
        red, green, blue = (min(parse_int(part) or 0, 255) for part in match.groups())
        return red << 16 | green << 8 | blue
    return _NAMED.get(text.strip().lower())
