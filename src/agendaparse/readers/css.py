"""CSS declarations, colours and quantities, which web pages and Word's older shapes share. tinycss2 parses them."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from functools import cache, lru_cache
from typing import TYPE_CHECKING, NamedTuple

import tinycss2
from tinycss2.ast import Node
from tinycss2.color4 import Color, parse_color

if TYPE_CHECKING:
    from lxml.etree import _Element as Element
    from PIL.ImageCms import ImageCmsTransform

Declarations = dict[str, str]

MAX_NUMBER = 1e9  # a greater one, such as "1e999", is not believed
UNREADABLE = (RecursionError, ValueError)  # from tinycss2, for very deep brackets, endless numbers and "color()"
_RGB_SPACES = ("srgb", "hsl", "hwb")  # which tinycss2 can convert to RGB
_LAB_SPACES = ("lab", "lch", "oklab", "oklch")  # and to CIELAB
_SYSTEM_COLOURS = {"windowtext": "black", "window": "white"}  # as Word writes them
_POINTS = {"pt": 1.0, "px": 0.75, "pc": 12.0, "in": 72.0, "cm": 72 / 2.54, "mm": 72 / 25.4}


class Colour(NamedTuple):
    """A colour as 0xRRGGBB, with its opacity from 0 to 1."""

    rgb: int
    alpha: float


class Quantity(NamedTuple):
    """A number with its unit, which may be "%" or empty."""

    number: float
    unit: str

    @property
    def points(self) -> float | None:
        """The length in points; None if it is relative to something."""
        return self.number * _POINTS[self.unit] if self.unit in _POINTS else None


@lru_cache(maxsize=1024)
def parse_declarations(text: str) -> Declarations:
    """Parse "name: value; name: value". The result is shared, so it must not be changed."""
    with suppress(*UNREADABLE):
        return declarations_in(text)
    return {}


def style_of(element: Element) -> Declarations:
    """The declarations in an element's `style` attribute."""
    return parse_declarations(element.get("style") or "")


def declarations_in(block: str | list[Node]) -> Declarations:
    """The declarations in the block of a rule."""
    found = [node for node in tinycss2.parse_blocks_contents(block, skip_comments=True) if node.type == "declaration"]
    found.sort(key=lambda node: node.important)  # the last one wins
    return {node.lower_name: tinycss2.serialize(node.value).strip() for node in found}


@lru_cache(maxsize=4096)
def parts_of(value: str) -> tuple[Node, ...]:
    """The words, numbers, functions and separators of a value."""
    with suppress(*UNREADABLE):
        return tuple(tinycss2.parse_component_value_list(value, skip_comments=True))
    return ()


def words_of(value: str) -> list[str]:
    """The keywords of a value, in lower case."""
    return [part.lower_value for part in parts_of(value) if part.type == "ident"]


def quantities_in(parts: Iterable[Node]) -> list[Quantity]:
    """The numbers among some parts of a value."""
    return [
        Quantity(part.value, "%" if part.type == "percentage" else getattr(part, "lower_unit", ""))
        for part in parts
        if part.type in ("number", "dimension", "percentage") and abs(part.value) <= MAX_NUMBER
    ]


def quantity_of(value: str) -> Quantity | None:
    """The number that a value starts with, if it does."""
    return next(iter(quantities_in(parts_of(value)[:1])), None)


def colour_of(part: Node | str) -> Colour | None:
    """The colour that a value, or one part of it, gives; None if it is anything else."""
    name = part if isinstance(part, str) else getattr(part, "lower_value", "")
    with suppress(*UNREADABLE, OverflowError):
        colour = parse_color(_SYSTEM_COLOURS.get(name, part))
        if isinstance(colour, Color) and colour.space in _RGB_SPACES:
            red, green, blue = (round(255 * min(max(one or 0, 0), 1)) for one in colour.to("srgb").coordinates)
            return Colour(red << 16 | green << 8 | blue, colour.alpha)
        if isinstance(colour, Color) and colour.space in _LAB_SPACES:
            return Colour(_rgb_of_lab(*colour.to("lab").coordinates), colour.alpha)
    return None


def _rgb_of_lab(lightness: float, redness: float, yellowness: float) -> int:
    from PIL import Image

    levels = (lightness * 255 / 100, redness + 128, yellowness + 128)
    bands = [Image.new("L", (1, 1), round(min(max(level, 0), 255))) for level in levels]
    return int.from_bytes(_lab_to_rgb().apply(Image.merge("LAB", bands)).tobytes())


@cache
def _lab_to_rgb() -> ImageCmsTransform:
    from PIL import ImageCms  # slow to import, and few pages need it

    return ImageCms.buildTransform(ImageCms.createProfile("LAB"), ImageCms.createProfile("sRGB"), "LAB", "RGB")


def attribute_colour(value: str) -> str:
    """An attribute such as `bgcolor` as a CSS value. Six hexadecimal digits need no "#" there."""
    value = value.strip().lower()
    return f"#{value}" if len(value) == len("rrggbb") and colour_of(f"#{value}") else value


@lru_cache(maxsize=256)
def read_colour(value: str) -> int | None:
    """The first colour in a CSS value such as "#c00" or "firebrick url(a.png)", as 0xRRGGBB; None if there is none."""
    with suppress(*UNREADABLE):
        return _first_colour(parts_of(value))
    return None


def _first_colour(parts: Iterable[Node]) -> int | None:
    for part in parts:
        if (colour := colour_of(part)) is not None and colour.alpha:
            return colour.rgb
        if part.type == "function" and (inner := _first_colour(part.arguments)) is not None:  # as in a gradient
            return inner
    return None
