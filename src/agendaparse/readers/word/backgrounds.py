"""The colour behind a paragraph, which hides the text that has the same."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.fills import fill_of
from agendaparse.readers.word.markup import MC, ON, W, attribute_of, child_value, is_on, parse_number, vml_style
from agendaparse.readers.word.package import Package
from agendaparse.readers.word.styles import Styles, backdrop_of, colour
from agendaparse.readers.word.table_styles import style_shadings

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_LOGO_EMU = 2_700_000  # 75 mm; a smaller picture in a header is not behind the body

_VML_SHAPES = ("{*}shape", "{*}rect", "{*}roundrect", "{*}oval", "{*}group")
_VML_STROKES = ("#_x0000_t32", "#_x0000_t136")  # a line, and the letters of a watermark
_LINES = ("line", "straightConnector1")
_PICTURES = ("{*}pic", "{*}chart", "{*}relIds")  # the last is SmartArt


class Backgrounds:
    """The pages, tables and text boxes of one file."""

    def __init__(self, package: Package, styles: Styles) -> None:
        """Take the file and its styles. Nothing is looked up before some text has a colour of its own."""
        self._package = package
        self._styles = styles
        self._papers: dict[Element, int] = {}  # by part
        self._tables: dict[Element, dict[Element, Element]] = {}  # the shading that its style gives each cell

    def behind(self, paragraph: Element) -> int:
        """The colour of the cell, table, text box or page that a paragraph is on."""
        for holder in paragraph.iterancestors(f"{W}tc", f"{W}tr", f"{W}tbl", f"{W}txbxContent"):
            if (fill := self._fill(holder)) is not None:
                return fill
        root = paragraph.getroottree().getroot()
        if root.tag in (f"{W}p", f"{W}tbl"):  # converted from an embedded file
            return self._paper
        if root not in self._papers:
            self._papers[root] = UNKNOWN if self._has_shape_behind(root) else self._paper
        return self._papers[root]

    def _fill(self, holder: Element) -> int | None:
        if holder.tag == f"{W}txbxContent":
            shape = next(holder.iterancestors("{*}wsp", *_VML_SHAPES), None)
            fill = UNKNOWN if shape is None else fill_of(shape, self._styles.theme_colours)
            return UNKNOWN if fill is None and not self._is_blank else fill  # a clear box may lie on anything
        own = holder.iterchildren(f"{W}tcPr", f"{W}tblPrEx", f"{W}tblPr")
        shading = next((shading for properties in own for shading in properties.iterfind(f"{W}shd")), None)
        if shading is None and (table := next(holder.iterancestors(f"{W}tbl"), None)) is not None:
            if table not in self._tables:
                styles = self._styles.chain(child_value(table.find(f"{W}tblPr"), "tblStyle"))
                self._tables[table] = dict(style_shadings(table, styles))
            shading = self._tables[table].get(holder)
        return backdrop_of(shading)

    @cached_property
    def _paper(self) -> int:
        """The colour of the pages. It is unknown if a shape may lie behind some text, since shapes are not placed."""
        body = self._package.body()
        headers = self._parts("header")
        if self._has_shape_behind(body) or any(self._has_shape_behind(one, is_header=True) for one in headers):
            return UNKNOWN
        background = body.find(f"{W}background")
        is_shown = (is_on(settings.find(f"{W}displayBackgroundShape")) for settings in self._parts("settings"))
        if background is None or not any(is_shown):
            return WHITE
        plain = colour(attribute_of(background, "color"))
        return UNKNOWN if plain is None or len(background) else plain

    @cached_property
    def _is_blank(self) -> bool:
        """Whether the file has no picture, and no shape or shading but white."""
        parts = [self._package.body(), *self._parts("header"), *self._parts("footer")]
        names = {attribute_of(use) for part in parts for use in part.iter(f"{W}pStyle", f"{W}tblStyle")}
        parts += [style for name in names for style in self._styles.chain(name)]
        is_shaded = any(backdrop_of(one) not in (None, WHITE) for part in parts for one in part.iter(f"{W}shd"))
        return not is_shaded and all(map(self._paints_nothing, parts))

    def _parts(self, kind: str) -> Iterator[Element]:
        parts = map(self._package.part, self._package.related(self._package.main, kind))
        return (part for part in parts if part is not None)

    def _paints_nothing(self, element: Element) -> bool:
        fills = (fill_of(shape, self._styles.theme_colours) for shape in element.iter("{*}wsp", *_VML_SHAPES))
        return next(element.iter(*_PICTURES), None) is None and all(fill in (None, WHITE) for fill in fills)

    def _has_shape_behind(self, root: Element, *, is_header: bool = False) -> bool:
        """Whether a part has a shape that text can lie on. All of a header is behind the body."""
        min_size = MAX_LOGO_EMU if is_header else 0
        for anchor in root.iterfind(".//{*}anchor[{*}wrapNone]"):
            sides = (parse_number(side, min_size) or 0 for side in anchor.xpath("*[local-name() = 'extent']/@*"))
            is_behind = is_header or anchor.get("behindDoc") in ON
            if is_behind and max(sides, default=0) >= min_size and not self._is_outline(anchor):
                return True
        pictures = (one for one in root.iter(f"{W}pict") if one.getparent().tag != f"{MC}Fallback")  # a copy
        shapes = (shape for picture in pictures for shape in picture.iterchildren(*_VML_SHAPES))
        styles = (vml_style(shape) for shape in shapes if shape.get("type") not in _VML_STROKES)
        depths = (parse_number(style.get("z-index")) or 0 for style in styles if style.get("position") == "absolute")
        return any(is_header or depth <= 0 for depth in depths)

    def _is_outline(self, anchor: Element) -> bool:
        outlines = [outline.get("prst") for outline in anchor.iter("{*}prstGeom")]
        return len(outlines) == 1 and (outlines[0] in _LINES or self._paints_nothing(anchor))
