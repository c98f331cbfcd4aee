"""Markup that says where each line stands: what converters write of a PDF that want its look, read as pages again.

`pdftohtml -c`, `-s` and `-xml`, `pdftotext -bbox`, MuPDF, pdf2htmlEX and viewers differ only in the names they give to
places. How long words are is often not said; it is told from their letters.
"""

from __future__ import annotations

import math
from dataclasses import dataclass, field, replace
from itertools import product
from typing import TYPE_CHECKING

from agendaparse.document import Box, OutlineEntry, Page, Run, Style
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.text_widths import length_of
from agendaparse.grammar.values import parse_float
from agendaparse.readers.html.styles import Declared, Look, Styles, length, look_within

if TYPE_CHECKING:
    from lxml.html import HtmlElement

PLACED = 0.8  # share of the words that have a place on a page, at least
LEAST_PAGE = 200.0  # pixels that a page is wide and high, at least
# Points in a pixel, as converters and viewers count them, and the papers that tell which of them it was.
SCALES = (2 / 3, 1.0, 0.75, 0.5)
PAPERS = ((595.3, 841.9), (841.9, 1190.6), (612.0, 792.0), (419.5, 595.3), (612.0, 1008.0))
ROUNDED = 1.5  # points that a page may differ from its paper
LEADING = 1.15  # type sizes from line to line, where nothing is said
ASCENT, DESCENT = 0.9, 0.22  # type sizes that letters reach above and below the line they stand on
TURNED = (90, 270)

_PLACE = regex.compile(r"\b(?:left|xMin)\s*[:=]", regex.IGNORECASE)
_SPACE = regex.compile(r"[ \t\r\n]+")


@dataclass(slots=True)
class _Line:
    """Where a line begins, how far the words on it have come, and what was set; in points."""

    left: float
    top: float
    come: float = 0.0
    runs: list[Run] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class _Frame:
    """What places are counted from, in pixels."""

    left: float
    top: float
    height: float


def read_placed(text: str, root: HtmlElement) -> tuple[list[Page], list[OutlineEntry]] | None:
    """The pages of markup in which lines have places, and its bookmarks; None for any other.

    Args:
        text: The markup.
        root: Its tree.
    """
    if _PLACE.search(text) is None:
        return None
    walk = _Walk(root)
    if not walk.placed or walk.placed < PLACED * (walk.placed + walk.strays):
        return None
    return walk.pages, [replace(entry, page=walk.anchors.get(target)) for entry, target in walk.outline]


def _pixel(width: float, height: float) -> float | None:
    """Points in a pixel: those that make a known paper of a page; None where none does."""
    short, long = sorted((width, height))
    for scale, paper in product(SCALES, PAPERS):
        if abs(short * scale - paper[0]) <= ROUNDED and abs(long * scale - paper[1]) <= ROUNDED:
            return scale
    return PAPERS[0][0] / short if abs(long / short - 2**0.5) < 0.01 else None


class _Walk:
    """Walks a tree once: a large element with a size is a page, and what has a place on one begins a line.

    Attributes:
        pages: With runs.
        outline: Bookmarks, and what they lead to.
        anchors: The page that each name leads to.
        placed: How many words have a place.
        strays: How many have none.
    """

    def __init__(self, root: HtmlElement) -> None:
        """Walk the tree."""
        self.pages: list[Page] = []
        self.outline: list[tuple[OutlineEntry, str]] = []
        self.anchors: dict[str, int] = {}
        self.placed = self.strays = 0
        self._styles = Styles()
        self._pixel = SCALES[0]  # in points
        self._visit(root, Look(), None, None, 0)

    def _visit(self, element: HtmlElement, look: Look, frame: _Frame | None, line: _Line | None, depth: int) -> None:
        tag = element.tag
        if not isinstance(tag, str) or tag in ("script", "title", "svg"):
            return
        if tag == "style":
            self._styles.read(element.text or "")
            return
        if tag == "fontspec":
            self._styles.define(f"font{element.get('id')}", _said_of_font(element))
            return
        if tag == "word" and frame is not None:
            self._word(element)
            return
        said = _said_of(element, self._styles)
        if said.get("display") == "none" or (frame is None and self._bookmark(element, depth)):
            return
        look = look_within(element, look, said)
        width, height = length(said, "width"), length(said, "height")
        self._anchor(element, len(self.pages) + (frame is None))
        if frame is None:
            if width is not None and height is not None and min(width, height) >= LEAST_PAGE:
                self._pixel = _pixel(width, height) or self._pixel
                self.pages.append(Page(len(self.pages) + 1, width * self._pixel, height * self._pixel))
                frame = _Frame(0.0, 0.0, height)
        elif (place := _place(said, frame, look)) is not None:
            line = _Line(place[0] * self._pixel, place[1] * self._pixel)
            frame = _Frame(*place, height or frame.height)
        elif line is not None and tag == "br":
            # Converters cut the leading to whole pixels.
            line.top += (LEADING * look.size if look.leading is None else look.leading + 0.5) * self._pixel
            line.come, line.runs = 0.0, []
        elif line is not None:
            line.come += ((width or 0.0) + (length(said, "margin-left") or 0.0)) * look.scale * self._pixel
        self._say(element.text, look, line)
        for child in element:
            self._visit(child, look, frame, line, depth + (tag in ("ul", "outline")))
            self._say(child.tail, look, line)
        if tag == "text" and line is not None:
            _fit(line, (width or 0.0) * self._pixel)

    def _anchor(self, element: HtmlElement, page: int) -> None:
        for name in map(element.get, ("id", "name", "number")):
            if name:
                self.anchors.setdefault(name, page)

    def _bookmark(self, element: HtmlElement, depth: int) -> bool:
        """Take in an entry of a list of links to the pages, or the heading over it."""
        tag, target = element.tag, element.get("href") or ""
        if tag == "item":
            target = f"#{element.get('page')}"
        elif tag != "a" or not depth or "#" not in target:
            return bool(tag == "h1" and element.text_content().strip() == "Document Outline")
        title = normalise(element.text_content())
        self.outline.append((OutlineEntry(title, depth - 1, None), target.rpartition("#")[2]))
        return True

    def _say(self, text: str | None, look: Look, line: _Line | None) -> None:
        """Set words on a line."""
        words = _SPACE.sub(" ", text or "").replace("\xa0", " ")
        count = len(words.split())
        if line is None:
            self.strays += count
        elif count or (words and line.come):
            run = _run(words, look, line, self._pixel)
            line.runs.append(run)
            self.pages[-1].runs.append(run)
            self.placed += count

    def _word(self, element: HtmlElement) -> None:
        """Take in a word with its box, as `pdftotext -bbox` writes it."""
        box, text = _box_of(element), normalise(element.text_content())
        if box is None or not text:
            return
        line = _box_of(element.getparent())
        turned = line.height > line.width if line is not None else box.height > 1.5 * box.width and len(text) > 2
        size = (box.width if turned else box.height) / (ASCENT + DESCENT)
        baseline = box.x0 + DESCENT * size if turned else box.bottom - DESCENT * size
        style = Style("", size, False, False, 0)
        self.pages[-1].runs.append(Run(f"{text} ", box, baseline, style, 90 if turned else 0))
        self.placed += 1


def _said_of(element: HtmlElement, styles: Styles) -> Declared:
    """What is said of the style of an element; elements of `pdftohtml -xml` say it in attributes."""
    if element.tag not in ("page", "text"):
        return styles.of(element)
    said = {name: value for name in ("left", "top", "width", "height") if (value := element.get(name))}
    if element.tag == "page":
        return {name: said.get(name, "") for name in ("width", "height")}
    return said | styles.named(f"font{element.get('font')}")


def _said_of_font(element: HtmlElement) -> Declared:
    names = {"font-size": "size", "font-family": "family", "color": "color"}
    return {name: value for name, attribute in names.items() if (value := element.get(attribute))}


def _box_of(element: HtmlElement) -> Box | None:
    x0, top, x1, bottom = (parse_float(element.get(name)) for name in ("xmin", "ymin", "xmax", "ymax"))
    if x0 is None or top is None or x1 is None or bottom is None:
        return None
    return Box(min(x0, x1), min(top, bottom), max(x0, x1), max(top, bottom))


def _place(said: Declared, frame: _Frame, look: Look) -> tuple[float, float] | None:
    """Where an element stands on its page, if it says so."""
    left, top, bottom = length(said, "left"), length(said, "top"), length(said, "bottom")
    if left is None or (top is None and bottom is None):
        return None
    if top is None:
        top = frame.height - (bottom or 0.0) - (length(said, "height") or LEADING * look.size)
    return frame.left + left, frame.top + top


def _run(words: str, look: Look, line: _Line, pixel: float) -> Run:
    """Words set where the line has come to, which goes on behind them."""
    size = look.size * pixel
    if look.size.is_integer():
        size = math.floor(2 * size) / 2  # types are of half points, and were rounded up to pixels
    long = length_of(words, look.face, look.bold) * size
    style = Style(look.face, size, look.bold, look.italic, look.colour)
    # Letters stand as much over the middle of their line as they reach down below it.
    middle = ((look.leading or 0.0) * pixel or LEADING * size) / 2 + (ASCENT - DESCENT) / 2 * size
    start, line.come = line.come, line.come + long
    if look.rotation in TURNED:
        box = Box(line.left, line.top + start, line.left + size, line.top + start + long)
        return Run(words, box, line.left + DESCENT * size, style, look.rotation, link=look.link)
    x0, baseline = line.left + start, line.top + middle
    box = Box(x0, baseline - ASCENT * size, x0 + long, baseline + DESCENT * size)
    return Run(words, box, baseline, style, look.rotation, superscript=look.raised, link=look.link)


def _fit(line: _Line, width: float) -> None:
    """Make the words as long as the source says; where it says that they have no width, they are turned."""
    if not line.come:
        return
    for run in line.runs:
        box, size = run.box, run.style.size
        start, end = box.x0 - line.left, box.x1 - line.left
        if width:
            share = width / line.come
            run.box = box._replace(x0=line.left + start * share, x1=line.left + end * share)
        elif len(run.text) > 1:
            run.rotation, run.baseline = 90, line.left + DESCENT * size
            run.box = Box(line.left, line.top + start, line.left + size, line.top + end)
