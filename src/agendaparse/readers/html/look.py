"""The look that text inherits on a web page: its colour, what lies behind it, its size and its visibility.

An external style sheet is not known. It may give any block a background, or light text to a dark banner.
"""

from __future__ import annotations

from enum import Enum, auto
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.css import Declarations, colour_of, parts_of, quantities_in, quantity_of
from agendaparse.readers.html.cascade import HIDING
from agendaparse.readers.html.elements import ALL_BLOCK_TAGS
from agendaparse.readers.html.styles import parse_transform
from agendaparse.readers.invisible import is_black

if TYPE_CHECKING:
    from lxml.html import HtmlElement

BLACK = 0x000000
USUAL_SIZE_PT = 12.0
MIN_SHRUNK_PT = 4.5
MIN_SOLID_ALPHA = 0.95  # next to nothing shows through such a colour

_INHERITED = ("", "inherit", "unset", "revert")
_NOTHING = (*_INHERITED, "none", "initial")
_SHARE_OF_PARENT = {"em": 1.0, "%": 0.01, "ex": 0.5, "ch": 0.5}


class Paint(Enum):
    """What stands in for a colour that is not one plain 0xRRGGBB."""

    UNKNOWN = auto()  # a picture, a tint, or a colour that the file does not settle
    TRANSPARENT = auto()
    ANY_OF_THE_PAGE = auto()  # behind a positioned element, which may lie on any other


class Look(NamedTuple):
    """What text inherits. Its `size` is in points."""

    colour: int | Paint = BLACK
    fill: int | Paint = Paint.UNKNOWN
    size: float = USUAL_SIZE_PT
    is_hidden: bool = False


class _Role(NamedTuple):
    """All that the look of an element's text depends on, apart from its declarations."""

    may_be_restyled: bool  # by an external style sheet
    has_class: bool
    is_link: bool
    is_link_of_block: bool


def look_within(element: HtmlElement, declared: Declarations, around: Look, *, has_external_rules: bool) -> Look:
    """The look of the text in an element, from its declarations and the look of the text around it."""
    may_be_restyled = has_external_rules and element.tag in ALL_BLOCK_TAGS
    is_link = bool(element.get("href"))
    if not (declared or may_be_restyled or is_link):  # as most elements are
        return around
    is_link_of_block = is_link and getattr(element.getparent(), "tag", None) in ALL_BLOCK_TAGS
    role = _Role(may_be_restyled, bool(element.get("class")), is_link, is_link_of_block)
    return _look(role, tuple(declared.items()), around)


@lru_cache(maxsize=1024)  # a page has few styles
def _look(role: _Role, declarations: tuple[tuple[str, str], ...], around: Look) -> Look:
    declared = dict(declarations)
    colour = _colour(role, declared, around)
    return Look(
        colour=Paint.UNKNOWN if _has_effect(declared) else colour,
        fill=_fill(role, declared, around, colour),
        size=_size(declared, USUAL_SIZE_PT if role.may_be_restyled else around.size),
        is_hidden=_is_hidden(declared, around),
    )


def is_set(declared: Declarations, name: str) -> bool:
    """Whether a property has some effect, as `text-shadow: none` and `background-image: initial` have not."""
    return declared.get(name, "") not in _NOTHING


def _colour(role: _Role, declared: Declarations, around: Look) -> int | Paint:
    """The colour of the letters: their own, as in `color: #fff`, or else the inherited one if nothing may change it."""
    for name in ("-webkit-text-fill-color", "color"):
        if is_set(declared, name) and declared[name] != "currentcolor":
            return _paint(declared[name])
    is_banner = role.may_be_restyled and _own_fill(declared) is not Paint.TRANSPARENT
    if is_banner or _may_be_dark(declared) or _has_colour_of_link(role, around):
        return Paint.UNKNOWN
    return BLACK if declared.get("color") == "initial" else around.colour


def _has_colour_of_link(role: _Role, around: Look) -> bool:
    """Whether an element is a link in the browser's colour. One under a black highlight is meant to be hidden.

    `<p style="background: black"><a href="…">` is a menu, and `<span style="background: black"><a href="…">` is not.
    """
    return role.is_link and (not _is_black(around.colour) or (_is_black(around.fill) and role.is_link_of_block))


def _has_effect(declared: Declarations) -> bool:
    """Whether letters show in any colour, as with `text-shadow: 0 0 2px black` or `background-clip: text`."""
    stroke = declared.get("-webkit-text-stroke-width") or declared.get("-webkit-text-stroke", "")
    is_outlined = stroke not in _NOTHING and all(width.number for width in quantities_in(parts_of(stroke)))
    is_cut_out = any(declared.get(f"{prefix}background-clip") in ("text", "unknown") for prefix in ("", "-webkit-"))
    return is_outlined or is_cut_out or is_set(declared, "text-shadow")


def _fill(role: _Role, declared: Declarations, around: Look, colour: int | Paint) -> int | Paint:
    """What is behind the letters: their own background, as in `background: black`, or else what shows through it."""
    if is_set(declared, "background-image") or "inset" in declared.get("box-shadow", "") or _may_be_dark(declared):
        return Paint.UNKNOWN
    own = colour if declared.get("background-color") == "currentcolor" else _own_fill(declared)
    if own is not Paint.TRANSPARENT:
        return own
    if role.may_be_restyled and role.has_class:
        return Paint.UNKNOWN
    return Paint.ANY_OF_THE_PAGE if declared.get("position", "static") != "static" else around.fill


def _own_fill(declared: Declarations) -> int | Paint:
    return _paint(declared["background-color"]) if is_set(declared, "background-color") else Paint.TRANSPARENT


def _may_be_dark(declared: Declarations) -> bool:
    """Whether the browser's own colours may be white on black, as with `color-scheme: light dark`."""
    return declared.get("color-scheme", "normal") not in ("normal", "light", "only light", "light only")


def _size(declared: Declarations, around: float) -> float:
    """The size of the letters. Inside `font-size: 0`, so are `inherit`, `100%` and `2em`, but not `1rem` or `small`."""
    value = declared.get("font-size", "")
    given = quantity_of(value)
    if value in (*_INHERITED, "smaller", "larger"):
        size = around
    elif given is None or given.number < 0:
        size = USUAL_SIZE_PT
    elif given.number == 0:
        size = 0.0
    elif given.unit in _SHARE_OF_PARENT:  # a browser does not let shares shrink text away
        size = max(around * given.number * _SHARE_OF_PARENT[given.unit], min(around, MIN_SHRUNK_PT))
    else:
        size = given.points or USUAL_SIZE_PT
    scale, _ = parse_transform(declared)  # a converter may enlarge type of one pixel
    return size * max(scale, 1.0)


def _is_hidden(declared: Declarations, around: Look) -> bool:
    """Inside `visibility: hidden`, `visible` shows an element again, and `inherit` does not."""
    value = declared.get("visibility", "")
    return around.is_hidden if value in _INHERITED else value in HIDING


@lru_cache(maxsize=256)
def _paint(value: str) -> int | Paint:
    colour = colour_of(value)
    if colour is None or 0 < colour.alpha < MIN_SOLID_ALPHA:
        return Paint.UNKNOWN
    return colour.rgb if colour.alpha else Paint.TRANSPARENT


def _is_black(paint: int | Paint) -> bool:
    return isinstance(paint, int) and is_black(paint)
