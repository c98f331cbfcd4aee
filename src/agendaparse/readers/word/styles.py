"""How the words of a Word file are set: defaults, styles built on styles, and what a paragraph says of itself."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from agendaparse.document import Style
from agendaparse.readers.word.markup import W, is_on, number, points, said, value

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

Said = dict[str, Any]

MAX_DEPTH = 20  # styles built on each other
_SWITCHES = {
    f"{W}{name}": name for name in ("b", "i", "caps", "strike", "dstrike", "vanish", "webHidden", "specVanish")
}
_DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/main}"


class Look(NamedTuple):
    """How words are set, in the terms of a page."""

    style: Style
    underlined: bool = False
    struck: bool = False
    hidden: bool = False
    capitals: bool = False
    raised: bool = False


class Styles:
    """The styles of a file."""

    def __init__(self, root: Element | None, theme: Element | None) -> None:
        """Read them.

        Args:
            root: The part that lists them, if there is one.
            theme: The part that names the faces of headings and text, if there is one.
        """
        listed = [] if root is None else root.findall(f"{W}style")
        self._styles = {value(style, "styleId") or "": style for style in listed}
        defaults = None if root is None else root.find(f"{W}docDefaults")
        plain = None if defaults is None else defaults.find(f"{W}rPrDefault/{W}rPr")
        block = None if defaults is None else defaults.find(f"{W}pPrDefault/{W}pPr")
        self._faces = dict(_faces(theme))
        self._plain = self._run_said(plain)
        self._block = paragraph_said(block)
        self.language = said(plain, "lang")
        self.default = next(
            (name for name, s in self._styles.items() if value(s, "type") == "paragraph" and is_on_default(s)), ""
        )
        self._runs: dict[tuple[str | None, str | None, bool], Said] = {}
        self._shared: dict[Look, Look] = {}

    def chain(self, name: str | None) -> list[Element]:
        """A style and those it is built on, the last of these first."""
        found: list[Element] = []
        while name and name in self._styles and len(found) < MAX_DEPTH:
            found.append(self._styles[name])
            name = said(found[-1], "basedOn")
        return found[::-1]

    def level(self, name: str | None) -> int | None:
        """The depth of heading that a style is for, from 1; None for one of text."""
        for style in reversed(self.chain(name)):
            title = (said(style, "name") or "").lower()
            if title.startswith("heading ") and (depth := number(title[8:])) is not None:
                return depth
            outline = said(style.find(f"{W}pPr"), "outlineLvl")
            if outline is not None:
                depth = number(outline)
                return None if depth is None or depth > 8 else depth + 1
        return None

    def paragraph(self, name: str | None, beneath: Said | None = None) -> Said:
        """What defaults and styles say of a paragraph in a style; its list may say something `beneath` the styles."""
        found = {**self._block, **(beneath or {})}
        for style in self.chain(name):
            add(found, paragraph_said(style.find(f"{W}pPr")))
        return found

    def look(self, properties: Element | None, paragraph: str | None, heavy: bool = False) -> Look:
        """How words are set.

        Args:
            properties: What they say of themselves.
            paragraph: Style of their paragraph.
            heavy: Whether their table sets them bold, as heading rows may be.
        """
        own = said(properties, "rStyle")
        key = paragraph, own, heavy
        base = self._runs.get(key)
        if base is None:
            base = {**self._plain, "b": True} if heavy else dict(self._plain)
            for style in (*self.chain(paragraph), *self.chain(own)):
                base.update(self._run_said(style.find(f"{W}rPr")))
            self._runs[key] = base
        whole = base if properties is None or not len(properties) else {**base, **self._run_said(properties)}
        raised = bool(whole.get("raised"))
        style = Style(
            whole.get("font") or "Times New Roman",
            (whole.get("size") or 10.0) * (0.65 if raised else 1.0),
            bool(whole.get("b")),
            bool(whole.get("i")),
            whole.get("colour") or 0,
        )
        look = Look(
            style,
            bool(whole.get("underlined")),
            bool(whole.get("strike") or whole.get("dstrike")),
            bool(whole.get("vanish") or whole.get("specVanish")),
            bool(whole.get("caps")),
            raised,
        )
        return self._shared.setdefault(look, look)

    def _run_said(self, properties: Element | None) -> Said:
        found: Said = {}
        for child in () if properties is None else properties:
            tag = child.tag
            if tag in _SWITCHES:
                found[_SWITCHES[tag]] = is_on(child)
            elif tag == f"{W}sz":
                size = number(value(child))
                if size is not None and size > 0:
                    found["size"] = size / 2
            elif tag == f"{W}rFonts":
                theme = value(child, "asciiTheme") or value(child, "hAnsiTheme")
                font = self._faces.get(theme[:5]) if theme else None
                font = font or value(child, "ascii") or value(child, "hAnsi")
                if font:
                    found["font"] = font
            elif tag == f"{W}color":
                found["colour"] = colour(value(child))
            elif tag == f"{W}u":
                found["underlined"] = value(child) not in (None, "none")
            elif tag == f"{W}vertAlign":
                found["raised"] = value(child) == "superscript"
        return found


def is_on_default(style: Element) -> bool:
    """Whether a style is the one of what names none."""
    return value(style, "default") in ("1", "true", "on")


def paragraph_said(properties: Element | None) -> Said:
    """What a paragraph, or a style of one, says of how it stands: lengths in points."""
    found: Said = {}
    for child in () if properties is None else properties:
        tag = child.tag
        if tag == f"{W}ind":
            left = points(value(child, "left") or value(child, "start"))
            right = points(value(child, "right") or value(child, "end"))
            hanging, first = points(value(child, "hanging")), points(value(child, "firstLine"))
            found.update({k: v for k, v in (("left", left), ("right", right)) if v is not None})
            if hanging is not None or first is not None:
                found["first"] = -hanging if hanging is not None else first
        elif tag == f"{W}jc":
            found["set"] = value(child)
        elif tag == f"{W}spacing":
            found.update(_spacing(child))
        elif tag == f"{W}tabs":
            places = ((points(value(tab, "pos")), value(tab) or "left") for tab in child)
            found["tabs"] = {place: kind for place, kind in places if place is not None}
        elif tag == f"{W}pageBreakBefore":
            found["page"] = is_on(child)
        elif tag == f"{W}contextualSpacing":
            found["close"] = is_on(child)
    return found


def add(found: Said, more: Said) -> None:
    """Take in what is said nearer to a paragraph; its tab stops are added to those it has."""
    stops = {**found.get("tabs", {}), **more.get("tabs", {})}
    found.update(more)
    if stops:
        found["tabs"] = {place: kind for place, kind in stops.items() if kind != "clear"}


def _spacing(element: Element) -> Iterator[tuple[str, float]]:
    for name in ("before", "after"):
        space = points(value(element, name))
        if value(element, f"{name}Autospacing") in ("1", "true", "on"):
            space = 14.0
        if space is not None:
            yield name, space
    line = number(value(element, "line"))
    if line and line > 0 and value(element, "lineRule") in (None, "auto"):
        yield "line", line / 240


def colour(text: str | None) -> int | None:
    """The colour 0xRRGGBB that six figures say; None for "auto" and whatever else."""
    try:
        return int(text, 16) if text and len(text) == 6 else None
    except ValueError:
        return None


def _faces(theme: Element | None) -> Iterator[tuple[str, str]]:
    for name, part in (("major", "majorFont"), ("minor", "minorFont")):
        latin = None if theme is None else theme.find(f".//{_DRAWING}{part}/{_DRAWING}latin")
        face = None if latin is None else latin.get("typeface")
        if face:
            yield name, face
