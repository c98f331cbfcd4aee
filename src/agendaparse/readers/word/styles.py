"""Resolve formatting from document defaults, inherited styles and direct properties."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from agendaparse.document import Style
from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.markup import DRAWING, ON, W, attribute_of, child_value, is_on, parse_number, parse_twips

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

Formatting = dict[str, Any]

MAX_DEPTH = 20  # the longest chain of styles based on each other
HIGHLIGHTS = {
    "black": 0x000000, "white": 0xFFFFFF, "lightGray": 0xC0C0C0, "darkGray": 0x808080,
    "red": 0xFF0000, "green": 0x00FF00, "blue": 0x0000FF, "yellow": 0xFFFF00, "cyan": 0x00FFFF, "magenta": 0xFF00FF,
    "darkRed": 0x800000, "darkGreen": 0x008000, "darkBlue": 0x000080,
    "darkYellow": 0x808000, "darkCyan": 0x008080, "darkMagenta": 0x800080,
}  # fmt: skip
_THEME_ROLES = {"lt1": "bg1", "dk1": "tx1", "lt2": "bg2", "dk2": "tx2"}  # other names of a theme's colours
_EFFECTS = ("outline", "shadow", "emboss", "imprint")  # which show white letters on white
_SWITCHES = {f"{W}{name}": name for name in ("b", "i", "caps", "strike", "dstrike", "vanish", "specVanish", *_EFFECTS)}


class RunFormat(NamedTuple):
    """The resolved formatting of a run.

    `ink` is its colour; the automatic one is unknown, since it turns white on dark shading. `backdrop` is the colour of
    its highlight, or else of its shading; None if it has neither.
    """

    style: Style
    underlined: bool = False
    struck: bool = False
    hidden: bool = False
    capitals: bool = False
    superscript: bool = False
    ink: int = UNKNOWN
    backdrop: int | None = None


class Styles:
    """The styles of a file."""

    def __init__(self, root: Element | None, theme: Element | None) -> None:
        """Read the styles.

        Args:
            root: The styles part, if there is one.
            theme: The theme part, which names fonts and colours, if there is one.
        """
        elements = [] if root is None else root.findall(f"{W}style")
        self._styles = {attribute_of(style, "styleId") or "": style for style in elements}
        defaults = None if root is None else root.find(f"{W}docDefaults")
        run_defaults = None if defaults is None else defaults.find(f"{W}rPrDefault/{W}rPr")
        paragraph_defaults = None if defaults is None else defaults.find(f"{W}pPrDefault/{W}pPr")
        self._theme_fonts = dict(_theme_fonts(theme))
        self.theme_colours = dict(_theme_colours(theme))
        self._run_defaults = self._run_formatting(run_defaults) | {"own_colour": None}  # table styles override it
        self._paragraph_defaults = paragraph_formatting(paragraph_defaults)
        self.language = child_value(run_defaults, "lang")
        usual = (name for name, style in self._styles.items() if attribute_of(style, "default") in ON)
        self.default = next((name for name in usual if attribute_of(self._styles[name], "type") == "paragraph"), "")
        self._run_cache: dict[tuple[str | None, str | None, bool], Formatting] = {}
        self._interned: dict[RunFormat, RunFormat] = {}

    def chain(self, name: str | None) -> list[Element]:
        """Return a style and those it is based on, the most basic first."""
        result: list[Element] = []
        while name and name in self._styles and len(result) < MAX_DEPTH:
            result.append(self._styles[name])
            name = child_value(result[-1], "basedOn")
        return result[::-1]

    def level(self, name: str | None) -> int | None:
        """Return the heading level of a style, from 1; None for body text."""
        for style in reversed(self.chain(name)):
            title = (child_value(style, "name") or "").lower()
            if title.startswith("heading ") and (depth := parse_number(title[8:])) is not None:
                return depth
            outline = child_value(style.find(f"{W}pPr"), "outlineLvl")
            if outline is not None:
                depth = parse_number(outline)
                return None if depth is None or depth > 8 else depth + 1
        return None

    def paragraph(self, name: str | None, beneath: Formatting | None = None) -> Formatting:
        """Return the formatting of a paragraph style. `beneath` is its list's formatting, which styles override."""
        result = {**self._paragraph_defaults, **(beneath or {})}
        for style in self.chain(name):
            merge_formatting(result, paragraph_formatting(style.find(f"{W}pPr")))
        return result

    def run_format(self, properties: Element | None, paragraph: str | None, bold: bool = False) -> RunFormat:
        """Resolve the formatting of a run.

        Args:
            properties: Its direct properties.
            paragraph: The style of its paragraph.
            bold: Whether its table makes it bold, as in a header row.
        """
        own = child_value(properties, "rStyle")
        key = paragraph, own, bold
        base = self._run_cache.get(key)
        if base is None:
            base = {**self._run_defaults, "b": True} if bold else dict(self._run_defaults)
            for style in (*self.chain(paragraph), *self.chain(own)):
                base.update(self._run_formatting(style.find(f"{W}rPr")))
            self._run_cache[key] = base
        merged = base if properties is None or not len(properties) else {**base, **self._run_formatting(properties)}
        superscript = bool(merged.get("superscript"))
        style = Style(
            merged.get("font") or "Times New Roman",
            (merged.get("size") or 10.0) * (0.65 if superscript else 1.0),
            bool(merged.get("b")),
            bool(merged.get("i")),
            merged.get("colour") or 0,
            None if (fill := shading(merged.get(f"{W}shd"))) == WHITE else fill,
        )
        run_format = RunFormat(
            style,
            bool(merged.get("underlined")),
            bool(merged.get("strike") or merged.get("dstrike")),
            bool(merged.get("vanish") or merged.get("specVanish")),
            bool(merged.get("caps")),
            superscript,
            *_ink_and_backdrop(merged),
        )
        return self._interned.setdefault(run_format, run_format)

    def _run_formatting(self, properties: Element | None) -> Formatting:
        result: Formatting = {}
        if properties is None:
            return result
        for child in properties:
            tag = child.tag
            if tag in _SWITCHES:
                result[_SWITCHES[tag]] = is_on(child)
            elif tag == f"{W}sz":
                size = parse_number(attribute_of(child))
                if size is not None and size > 0:
                    result["size"] = size / 2
            elif tag == f"{W}rFonts":
                theme = attribute_of(child, "asciiTheme") or attribute_of(child, "hAnsiTheme")
                font = self._theme_fonts.get(theme[:5]) if theme else None
                font = font or attribute_of(child, "ascii") or attribute_of(child, "hAnsi")
                if font:
                    result["font"] = font
            elif tag == f"{W}color":
                result["colour"] = result["own_colour"] = colour(attribute_of(child))
            elif tag in (f"{W}highlight", f"{W}shd"):
                result[tag] = child
            elif tag == f"{W}u":
                result["underlined"] = attribute_of(child) not in (None, "none")
            elif tag == f"{W}vertAlign":
                result["superscript"] = attribute_of(child) == "superscript"
            elif next(child.iter("{*}srgbClr", "{*}schemeClr"), None) is not None:  # a text effect of Word 2010
                result["outline"] = True
        return result


def _ink_and_backdrop(formatting: Formatting) -> tuple[int, int | None]:
    """The `ink` and `backdrop` of a run. Under a highlight, the automatic colour stays black."""
    highlight = attribute_of(formatting.get(f"{W}highlight"))
    if highlight is not None and highlight != "none":
        return formatting.get("colour") or 0, HIGHLIGHTS.get(highlight, UNKNOWN)
    ink = formatting.get("own_colour")
    is_unknown = ink is None or (ink == WHITE and any(map(formatting.get, _EFFECTS)))
    return UNKNOWN if is_unknown else ink or 0, backdrop_of(formatting.get(f"{W}shd"))


def backdrop_of(element: Element | None) -> int | None:
    """The colour that a `w:shd` element puts behind text, which is unknown for a pattern; None if it puts none."""
    pattern = attribute_of(element)
    if pattern in (None, "clear", "nil"):
        return shading(element)
    return UNKNOWN if pattern != "solid" else shading(element) or 0


def shading(element: Element | None) -> int | None:
    """The colour of a `w:shd` element, or None."""
    return colour(attribute_of(element, "color" if attribute_of(element) == "solid" else "fill"))


def paragraph_formatting(properties: Element | None) -> Formatting:
    """Read the properties of a paragraph or paragraph style. Lengths are in points."""
    result: Formatting = {}
    if properties is None:
        return result
    for child in properties:
        tag = child.tag
        if tag == f"{W}ind":
            result.update(_indents(child))
        elif tag == f"{W}jc":
            result["alignment"] = attribute_of(child)
        elif tag == f"{W}spacing":
            result.update(_spacing(child))
        elif tag == f"{W}tabs":
            result["tabs"] = _tab_stops(child)
        elif tag == f"{W}shd":
            result["fill"] = shading(child)
            result["backdrop"] = backdrop_of(child)
        elif tag == f"{W}pageBreakBefore":
            result["page_break"] = is_on(child)
        elif tag == f"{W}contextualSpacing":
            result["contextual_spacing"] = is_on(child)
    return result


def merge_formatting(result: Formatting, more: Formatting) -> None:
    """Update formatting with more specific formatting. Tab stops accumulate."""
    stops = {**result.get("tabs", {}), **more.get("tabs", {})}
    result.update(more)
    if stops:
        result["tabs"] = {position: kind for position, kind in stops.items() if kind != "clear"}


def _indents(element: Element) -> Iterator[tuple[str, float]]:
    """The indents that a `w:ind` element sets. The others are inherited from the style."""
    for side, strict_name in (("left", "start"), ("right", "end")):  # Strict OOXML has other names for them
        indent = parse_twips(attribute_of(element, side) or attribute_of(element, strict_name))
        if indent is not None:
            yield side, indent
    if (hanging := parse_twips(attribute_of(element, "hanging"))) is not None:  # it overrides `firstLine`
        yield "first", -hanging
    elif (first := parse_twips(attribute_of(element, "firstLine"))) is not None:
        yield "first", first


def _tab_stops(element: Element) -> dict[float, str]:
    """The alignment of each tab stop, by its position."""
    stops = ((parse_twips(attribute_of(tab, "pos")), attribute_of(tab) or "left") for tab in element)
    return {position: kind for position, kind in stops if position is not None}


def _spacing(element: Element) -> Iterator[tuple[str, float]]:
    for name in ("before", "after"):
        space = parse_twips(attribute_of(element, name))
        if attribute_of(element, f"{name}Autospacing") in ON:
            space = 14.0
        if space is not None:
            yield name, space
    line = parse_number(attribute_of(element, "line"))
    if line and line > 0 and attribute_of(element, "lineRule") in (None, "auto"):
        yield "line", line / 240


def colour(text: str | None) -> int | None:
    """Parse six hexadecimal digits as 0xRRGGBB; None for "auto" and anything else."""
    try:
        return int(text, 16) if text and len(text) == 6 else None
    except ValueError:
        return None


def _theme_colours(theme: Element | None) -> Iterator[tuple[str, int]]:
    for element in () if theme is None else theme.iterfind(f"*/{DRAWING}clrScheme/*/*"):
        name = element.getparent().tag.removeprefix(DRAWING)
        if (value := colour(element.get("lastClr") or element.get("val"))) is not None:
            yield name, value
            yield _THEME_ROLES.get(name, name), value


def _theme_fonts(theme: Element | None) -> Iterator[tuple[str, str]]:
    for name, part in (("major", "majorFont"), ("minor", "minorFont")):
        latin = None if theme is None else theme.find(f".//{DRAWING}{part}/{DRAWING}latin")
        face = None if latin is None else latin.get("typeface")
        if face:
            yield name, face
