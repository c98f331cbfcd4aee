"""Read markup that positions every line, as written by converters that keep the appearance of a PDF.

`pdftohtml -c`, `-s` and `-xml`, `pdftotext -bbox`, MuPDF, pdf2htmlEX and PDF viewers differ only in how they name the
coordinates. Where the width of a text is not given, it is estimated from its characters.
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
from agendaparse.readers.css import Declarations
from agendaparse.readers.html.styles import HtmlStyle, StyleSheet, css_length, style_within

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MIN_POSITIONED_SHARE = 0.8  # of the words must have a position on a page
MIN_PAGE_PX = 200.0  # the width and height of an element that is a page
# Points per pixel in different converters and viewers, and the paper sizes (in points) that show which was used.
SCALES = (2 / 3, 1.0, 0.75, 0.5)
PAPER_SIZES = ((595.3, 841.9), (841.9, 1190.6), (612.0, 792.0), (419.5, 595.3), (612.0, 1008.0))
PAPER_TOLERANCE_PT = 1.5
LEADING = 1.15  # in ems, if the style gives no line height
ASCENT = 0.9  # ems above the baseline
DESCENT = 0.22  # ems below the baseline
VERTICAL = (90, 270)

_POSITION = regex.compile(r"\b(?:left|xMin)\s*[:=]", regex.IGNORECASE)
_SPACE = regex.compile(r"[ \t\r\n]+")


@dataclass(slots=True)
class _PositionedLine:
    """The start of a line, the width of its text so far, and its runs. Lengths are in points."""

    left: float
    top: float
    advance: float = 0.0
    runs: list[Run] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class _Container:
    """The origin and height of the element that positions are relative to, in pixels."""

    left: float
    top: float
    height: float


def read_positioned(text: str, root: HtmlElement) -> tuple[list[Page], list[OutlineEntry]] | None:
    """The pages and bookmarks of markup whose lines are positioned; None for other markup.

    Args:
        text: The markup.
        root: Its tree.
    """
    if _POSITION.search(text) is None:
        return None
    walk = _PageBuilder(root)
    if not walk.positioned or walk.positioned < MIN_POSITIONED_SHARE * (walk.positioned + walk.unpositioned):
        return None
    return walk.pages, [replace(entry, page=walk.anchors.get(target)) for entry, target in walk.outline]


def _points_per_pixel(width: float, height: float) -> float | None:
    """The scale at which a page of this size in pixels is a known paper size; None if there is none."""
    short, long = sorted((width, height))
    for scale, paper in product(SCALES, PAPER_SIZES):
        if abs(short * scale - paper[0]) <= PAPER_TOLERANCE_PT and abs(long * scale - paper[1]) <= PAPER_TOLERANCE_PT:
            return scale
    return PAPER_SIZES[0][0] / short if abs(long / short - 2**0.5) < 0.01 else None


class _PageBuilder:
    """Walks a tree once. A large element with a size is a page, and a positioned element on it starts a line.

    Attributes:
        pages: The pages, with their runs.
        outline: The bookmarks, each with the name of its target.
        anchors: The page of each target.
        positioned: The number of words that have a position.
        unpositioned: The number of words that have none.
    """

    def __init__(self, root: HtmlElement) -> None:
        """Walk the tree."""
        self.pages: list[Page] = []
        self.outline: list[tuple[OutlineEntry, str]] = []
        self.anchors: dict[str, int] = {}
        self.positioned = self.unpositioned = 0
        self._styles = StyleSheet()
        self._pixel = SCALES[0]  # in points
        self._visit(root, HtmlStyle(), None, None, 0)

    def _visit(
        self, element: HtmlElement, style: HtmlStyle, frame: _Container | None, line: _PositionedLine | None, depth: int
    ) -> None:
        if self._read_special(element, frame):
            return
        declarations = _declarations_of(element, self._styles)
        if declarations.get("display") == "none" or (frame is None and self._bookmark(element, depth)):
            return
        style = style_within(element, style, declarations)
        self._anchor(element, len(self.pages) + 1 if frame is None else len(self.pages))
        if frame is None:
            frame = self._start_page(declarations)
        elif (position := _position(declarations, frame, style)) is not None:
            line = _PositionedLine(position[0] * self._pixel, position[1] * self._pixel)
            frame = _Container(*position, css_length(declarations, "height") or frame.height)
        elif line is not None:
            self._move(line, element, declarations, style)
        self._add_text(element.text, style, line)
        for child in element:
            self._visit(child, style, frame, line, depth + 1 if element.tag in ("ul", "outline") else depth)
            self._add_text(child.tail, style, line)
        if element.tag == "text" and line is not None:
            _fit(line, (css_length(declarations, "width") or 0.0) * self._pixel)

    def _read_special(self, element: HtmlElement, frame: _Container | None) -> bool:
        """Read an element whose children need no visit, and return whether it was one."""
        if element.tag == "style":
            self._styles.read(element.text or "")
        elif element.tag == "fontspec":
            self._styles.classes[f"font{element.get('id')}"] = _font_declarations(element)
        elif element.tag == "word" and frame is not None:
            self._word(element)
        else:
            return not isinstance(element.tag, str) or element.tag in ("script", "title", "svg")
        return True

    def _start_page(self, declarations: Declarations) -> _Container | None:
        """Start a page if an element is large enough to be one."""
        width = css_length(declarations, "width")
        height = css_length(declarations, "height")
        if width is None or height is None or min(width, height) < MIN_PAGE_PX:
            return None
        self._pixel = _points_per_pixel(width, height) or self._pixel
        self.pages.append(Page(len(self.pages) + 1, width * self._pixel, height * self._pixel))
        return _Container(0.0, 0.0, height)

    def _move(self, line: _PositionedLine, element: HtmlElement, declarations: Declarations, style: HtmlStyle) -> None:
        """Move down for a line break, or along the line for a spacer."""
        if element.tag == "br":  # converters round the leading down to whole pixels
            line.top += (LEADING * style.size if style.leading is None else style.leading + 0.5) * self._pixel
            line.advance = 0.0
            line.runs = []
        else:
            space = (css_length(declarations, "width") or 0.0) + (css_length(declarations, "margin-left") or 0.0)
            line.advance += space * style.scale * self._pixel

    def _anchor(self, element: HtmlElement, page: int) -> None:
        for name in map(element.get, ("id", "name", "number")):
            if name:
                self.anchors.setdefault(name, page)

    def _bookmark(self, element: HtmlElement, depth: int) -> bool:
        """Read a link to a page, or the heading above such links, and return whether the element was one."""
        tag = element.tag
        target = element.get("href") or ""
        if tag == "item":
            target = f"#{element.get('page')}"
        elif tag != "a" or not depth or "#" not in target:
            return bool(tag == "h1" and element.text_content().strip() == "Document Outline")
        title = normalise(element.text_content())
        self.outline.append((OutlineEntry(title, depth - 1, None), target.rpartition("#")[2]))
        return True

    def _add_text(self, text: str | None, style: HtmlStyle, line: _PositionedLine | None) -> None:
        """Add text to a line, or count it as unpositioned if there is no line."""
        words = _SPACE.sub(" ", text or "").replace("\xa0", " ")
        count = len(words.split())
        if line is None:
            self.unpositioned += count
        elif count or (words and line.advance):
            run = _run(words, style, line, self._pixel)
            line.runs.append(run)
            self.pages[-1].runs.append(run)
            self.positioned += count

    def _word(self, element: HtmlElement) -> None:
        """Add a word with its bounding box, as `pdftotext -bbox` writes it."""
        box = _box_of(element)
        text = normalise(element.text_content())
        if box is None or not text:
            return
        line = _box_of(element.getparent())
        vertical = line.height > line.width if line is not None else box.height > 1.5 * box.width and len(text) > 2
        size = (box.width if vertical else box.height) / (ASCENT + DESCENT)
        baseline = box.x0 + DESCENT * size if vertical else box.bottom - DESCENT * size
        font = Style("", size, False, False, 0)
        self.pages[-1].runs.append(Run(f"{text} ", box, baseline, font, 90 if vertical else 0))
        self.positioned += 1


def _declarations_of(element: HtmlElement, styles: StyleSheet) -> Declarations:
    """The CSS declarations of an element. Those of `pdftohtml -xml` have attributes instead."""
    if element.tag not in ("page", "text"):
        return styles.of(element)
    declarations = {name: value for name in ("left", "top", "width", "height") if (value := element.get(name))}
    if element.tag == "page":
        return {name: declarations.get(name, "") for name in ("width", "height")}
    return declarations | styles.classes.get(f"font{element.get('font')}", {})


def _font_declarations(element: HtmlElement) -> Declarations:
    names = {"font-size": "size", "font-family": "family", "color": "color"}
    return {name: value for name, attribute in names.items() if (value := element.get(attribute))}


def _box_of(element: HtmlElement) -> Box | None:
    x0, top, x1, bottom = (parse_float(element.get(name)) for name in ("xmin", "ymin", "xmax", "ymax"))
    if x0 is None or top is None or x1 is None or bottom is None:
        return None
    return Box(min(x0, x1), min(top, bottom), max(x0, x1), max(top, bottom))


def _position(declarations: Declarations, frame: _Container, style: HtmlStyle) -> tuple[float, float] | None:
    """The left and top of an element on its page; None if it is not positioned."""
    left = css_length(declarations, "left")
    top = css_length(declarations, "top")
    bottom = css_length(declarations, "bottom")
    if left is None or (top is None and bottom is None):
        return None
    if top is None:
        top = frame.height - (bottom or 0.0) - (css_length(declarations, "height") or LEADING * style.size)
    return frame.left + left, frame.top + top


def _run(words: str, style: HtmlStyle, line: _PositionedLine, pixel: float) -> Run:
    """Make a run at the end of a line, and advance the line by its width."""
    size = style.size * pixel
    if style.size.is_integer():
        size = math.floor(2 * size) / 2  # font sizes are in half points, and were rounded up to pixels
    length = length_of(words, style.face, style.bold) * size
    font = Style(style.face, size, style.bold, style.italic, style.colour)
    # The characters are centred vertically in their line.
    middle = ((style.leading or 0.0) * pixel or LEADING * size) / 2 + (ASCENT - DESCENT) / 2 * size
    start, line.advance = line.advance, line.advance + length
    if style.rotation in VERTICAL:
        box = Box(line.left, line.top + start, line.left + size, line.top + start + length)
        return Run(words, box, line.left + DESCENT * size, font, style.rotation, link=style.link)
    x0 = line.left + start
    baseline = line.top + middle
    box = Box(x0, baseline - ASCENT * size, x0 + length, baseline + DESCENT * size)
    return Run(words, box, baseline, font, style.rotation, superscript=style.raised, link=style.link)


def _fit(line: _PositionedLine, width: float) -> None:
    """Scale the runs of a line to the width that the source gives. A width of zero means that the text is rotated."""
    if not line.advance:
        return
    for run in line.runs:
        box = run.box
        size = run.style.size
        start, end = box.x0 - line.left, box.x1 - line.left
        if width:
            share = width / line.advance
            run.box = box._replace(x0=line.left + start * share, x1=line.left + end * share)
        elif len(run.text) > 1:
            run.rotation = 90
            run.baseline = line.left + DESCENT * size
            run.box = Box(line.left, line.top + start, line.left + size, line.top + end)
