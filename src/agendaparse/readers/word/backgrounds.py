"""The colour behind a paragraph, which hides the text that has the same."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.fills import fill_of
from agendaparse.readers.word.markup import MC, W, attribute_of, child_value, is_on
from agendaparse.readers.word.package import Package
from agendaparse.readers.word.shapes import VML_SHAPES, floating, is_hidden
from agendaparse.readers.word.styles import Styles, backdrop_of, colour
from agendaparse.readers.word.table_styles import style_shadings

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_LOGO_PT = 212.0  # 75 mm; a smaller picture in a header is not behind the body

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
        if root not in self._papers:
            self._papers[root] = UNKNOWN if self._has_shape_behind(root) else self._paper
        return self._papers[root]

    def _fill(self, holder: Element) -> int | None:
        if holder.tag == f"{W}txbxContent":
            shape = next(holder.iterancestors("{*}wsp", *VML_SHAPES), None)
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
        fills = (fill_of(shape, self._styles.theme_colours) for shape in element.iter("{*}wsp", *VML_SHAPES))
        return next(element.iter(*_PICTURES), None) is None and all(fill in (None, WHITE) for fill in fills)

    def _has_shape_behind(self, root: Element, *, is_header: bool = False) -> bool:
        """Whether a part has a shape that text can lie on. All of a header is behind the body."""
        drawings = (one for one in root.iter(f"{W}drawing", f"{W}pict") if not _is_copy(one) and not is_hidden(one))
        return any(self._is_under_text(drawing, is_header=is_header) for drawing in drawings)

    def _is_under_text(self, drawing: Element, *, is_header: bool) -> bool:
        """Whether a drawing floats behind text, and is no line, logo or empty frame. One of unknown size may be."""
        found = floating(drawing)
        if found is None or found.outline == "stroke" or not (found.is_behind or is_header):
            return False
        size = max(found.width, found.height)
        is_logo = is_header and size < MAX_LOGO_PT
        is_frame = found.shape is not None and self._paints_nothing(found.shape)
        return size == 0 or not (is_logo or is_frame)


def _is_copy(drawing: Element) -> bool:
    """Whether a drawing repeats another, for old versions of Word."""
    return bool(drawing.getparent().tag == f"{MC}Fallback")
