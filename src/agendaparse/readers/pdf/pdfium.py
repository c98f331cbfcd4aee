"""The fast engine: one pass of PDFium over each page for text, shapes, images and links.

PDFium keeps runs as the producer wrote them, which is a whole phrase in almost every pack, so that walking page
objects costs a tenth of walking characters. Results go through buffers made once: a page has many objects.
"""

from __future__ import annotations

import ctypes
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from math import hypot

import pypdfium2.raw as c
from pypdfium2 import PdfDocument

from agendaparse import limits
from agendaparse.document import Box, Image, Page, Run, Shape, Style
from agendaparse.readers.pdf import native
from agendaparse.readers.pdf.accents import join_accents
from agendaparse.readers.pdf.fonts import Widths, is_bold, is_italic, own_name, plain_name
from agendaparse.readers.pdf.gaps import Part, cut, forward, is_loose, trimmed
from agendaparse.readers.pdf.layers import Layers
from agendaparse.readers.pdf.ligatures import mark_unknown_glyphs
from agendaparse.readers.pdf.links import read_links
from agendaparse.readers.pdf.matrix import Matrix, apply, box_of, compose, page_matrix
from agendaparse.readers.pdf.pieces import (
    ASCENT,
    DESCENT,
    ICON_SIZE,
    RULE_THICKNESS,
    is_askew,
    is_straight,
    merge,
    rotation_of,
    straight_shape,
    text_box,
    upright_edges,
)
from agendaparse.readers.pdf.pixels import is_small, look_at
from agendaparse.readers.pdf.raised import parted
from agendaparse.readers.pdf.spacing import resolve_gaps, without_false_spaces
from agendaparse.readers.pdf.textpage import BLANK, TextPage, clean
from agendaparse.readers.pdf.typed import put_typed
from agendaparse.readers.pdf.visibility import WHITE, find_suspects, split_by_visibility

MAX_FORM_DEPTH = 8
MAX_SEGMENTS = 4_000
SAME, HAIR = 0.01, 0.15  # points, and type sizes, between two copies of a word that make it bold
COPIES = 4  # pieces of text drawn one after the other, and then again

Corner = tuple[float, float]
Loose = tuple[Part, bool]
"""A piece of text as it is drawn, and whether there may be gaps inside."""


@dataclass(eq=False, slots=True)
class Font:
    """A font as runs need it."""

    name: str
    bold: bool
    italic: bool


@dataclass(slots=True)
class Sheet:
    """A page while it is read.

    `fonts` and `widths` are keyed by address, which may be another font's on the next page. `shapes_before` has, for
    each piece of text, the number of shapes that were drawn before it.
    """

    page: c.FPDF_PAGE
    characters: TextPage
    upright: Matrix
    found: Page
    fonts: dict[int, Font] = field(default_factory=dict)
    widths: dict[int, Widths] = field(default_factory=dict)
    shapes_before: list[int] = field(default_factory=list)

    def leave_rest(self) -> None:
        """Say that there are more objects than are read."""
        self.found.problem = f"The page has more than {limits.MAX_PAGE_OBJECTS:,} objects; the rest was not read."


class PageScanner:
    """Reads pages of one open PDFium document into `Page` objects."""

    def __init__(self, opened: PdfDocument, off: frozenset[str] = frozenset()) -> None:
        """Keep the open document, which the caller closes, and the names of layers that are switched off."""
        self._document = opened.raw
        self._forms = opened.formenv and opened.formenv.raw
        self._layers = Layers(off) if off else None
        self._name = ctypes.create_string_buffer(256)
        # Buffers results are written to, and the addresses of their fields.
        self._edges, self._edges_at = native.room("f", 4)
        self._numbers, (self._numbers_at, *_) = native.room("f", 6)
        self._colour, self._colour_at = native.room("I", 4)
        self._modes, self._modes_at = native.room("i", 2)
        self._styles: dict[tuple[Font, float, bool, bool, int], Style] = {}
        self._shared: dict[Style, Style] = {}
        self._fonts: dict[tuple[bytes, str, int], Font] = {}
        self._corner: Corner = (0.0, 0.0)  # where the last text began
        self._stretch = 1.0  # and its horizontal scale divided by its vertical scale

    def read(self, index: int) -> Page:
        """The page at `index` (from 0).

        Raises:
            ValueError: PDFium cannot load the page.
        """
        page = c.FPDF_LoadPage(self._document, index)
        if not page:
            raise ValueError(f"page {index + 1} cannot be loaded")
        try:
            found = Page(index + 1, c.FPDF_GetPageWidthF(page), c.FPDF_GetPageHeightF(page))
            upright = page_matrix(page)
            with TextPage(page) as characters:
                self._walk(Sheet(page, characters, upright, found))
            put_typed(page, upright, found, self._forms)
            found.links = list(read_links(self._document, page, upright))
            return found
        finally:
            c.FPDF_ClosePage(page)

    def _walk(self, sheet: Sheet) -> None:
        runs, characters, upright = sheet.found.runs, sheet.characters, sheet.upright
        join_accents(characters, upright)
        mark_unknown_glyphs(characters)
        drawn = _without_invisible(self._drawn(sheet), sheet)
        edges = upright_edges(sheet.found.shapes)  # may be drawn after the text
        parts: list[Part] = []
        for part, loose in drawn:
            if loose:
                for forwards in forward(part, characters, upright):
                    parts += cut(*forwards, characters, upright, edges)
            else:
                parts.append(part)
        resolve_gaps(parts, characters, upright)
        for run, _, _ in parts:
            if not (runs and merge(runs[-1], run, edges)):
                runs.append(run)

    def _drawn(self, sheet: Sheet) -> list[Loose]:
        """Find shapes and images; give the texts, which are still to be cut at their gaps."""
        texts: list[Loose] = []
        last: deque[_Drawn] = deque(maxlen=COPIES)
        after_space = False
        for count, (handle, kind, matrix, form) in enumerate(self._objects(sheet.page, sheet.upright)):
            if count >= limits.MAX_PAGE_OBJECTS:
                sheet.leave_rest()
                break
            if kind != c.FPDF_PAGEOBJ_TEXT:
                self._draw(sheet, handle, kind, matrix, form)
                continue
            text, start = sheet.characters.text_of(handle)
            if not text:
                self._thicken(handle, matrix, last)
                after_space = True
            elif not text.isspace():
                if after_space:
                    sheet.characters.after_space.add(start)
                after_space = False
                parts = self._parts(sheet, handle, text, start, matrix, form)
                last.append((self._corner, parts))
                texts += parts
                sheet.shapes_before += [len(sheet.found.shapes)] * len(parts)
        return texts

    def _parts(self, sheet: Sheet, handle: int, text: str, start: int, matrix: Matrix, form: int | None) -> list[Loose]:
        """The run that a text object is, its raised figures parted from it."""
        address = native.font_of(handle)
        run = self._run(handle, clean(text), matrix, form, self._font(address, sheet.fonts))
        if not run.text.strip():  # an accent that was joined to its letter
            return []
        text = without_false_spaces(run, text, start, sheet.characters, sheet.upright)
        run.text = clean(text)
        if text[0] in BLANK or text[-1] in BLANK or len(text) == 1:
            run.box = trimmed(run, text, start, sheet.characters, sheet.upright)
        run.hidden = run.hidden or self._is_out_of_sight(handle, run.box, matrix, sheet.found)
        parts = parted(run, text, start, sheet.characters, sheet.upright)
        widths = sheet.widths.setdefault(address, Widths(address))
        return [(part, is_loose(part[0], widths, self._stretch)) for part in parts]

    def _draw(self, sheet: Sheet, handle: int, kind: int, matrix: Matrix, form: int | None) -> None:
        if kind == c.FPDF_PAGEOBJ_PATH:
            sheet.found.shapes.extend(self._shapes(handle, matrix, _mark(handle, form)))
        elif kind == c.FPDF_PAGEOBJ_IMAGE:
            sheet.found.images.append(self._image(sheet.page, handle, matrix, form))

    def _thicken(self, handle: int, matrix: Matrix, drawn: Iterable[_Drawn]) -> None:
        """Make bold what is drawn again a hair apart; PDFium has no characters for the copies."""
        native.get_matrix(handle, self._numbers_at)
        *_, x, y = compose(self._numbers, matrix)
        for (left, base), parts in drawn:
            if parts and SAME < abs(x - left) + abs(y - base) < HAIR * parts[0][0][0].style.size:
                self._make_bold(parts)

    def _make_bold(self, parts: Iterable[Loose]) -> None:
        for (run, _, _), _ in parts:
            style = run.style._replace(bold=True)
            run.style = self._shared.setdefault(style, style)

    def _objects(self, page: c.FPDF_PAGE, matrix: Matrix) -> Iterator[_Object]:
        """Every object of a page, those of form XObjects included."""
        address = native.address_of(page)
        for i in range(c.FPDFPage_CountObjects(page)):
            handle = native.page_object(address, i)
            if self._layers and self._layers.hide(handle):
                continue
            kind = native.kind_of(handle)
            if kind == c.FPDF_PAGEOBJ_FORM:
                yield from self._form_objects(handle, handle, matrix, 1)
            else:
                yield handle, kind, matrix, None

    def _form_objects(self, form: int, outermost: int, outer: Matrix, depth: int) -> Iterator[_Object]:
        native.get_matrix(form, self._numbers_at)
        matrix = compose(self._numbers, outer)
        for i in range(native.count_form_objects(form)):
            handle = native.form_object(form, i)
            if self._layers and self._layers.hide(handle):
                continue
            kind = native.kind_of(handle)
            if kind == c.FPDF_PAGEOBJ_FORM:
                if depth < MAX_FORM_DEPTH:
                    yield from self._form_objects(handle, outermost, matrix, depth + 1)
            else:
                yield handle, kind, matrix, outermost

    def _run(self, handle: int, text: str, container: Matrix, form: int | None, font: Font) -> Run:
        native.get_matrix(handle, self._numbers_at)
        a, b, up_x, up_y, x, y = compose(self._numbers, container)
        self._corner, self._stretch = (x, y), abs(a / up_y) if up_y else 1.0
        native.get_font_size(handle, self._edges_at[0])
        size = self._edges[0] * hypot(up_x, up_y)
        rotation = rotation_of(a, b)
        mode = native.render_mode(handle)
        heavy = font.bold or mode == c.FPDF_TEXTRENDERMODE_FILL_STROKE
        slanted = font.italic or (rotation == 0 and abs(up_x) > 0.1 * abs(up_y))
        colour = self._tone(native.get_fill, handle)
        look = font, size, heavy, slanted, WHITE if colour is None else colour  # transparent text is as good as white
        style = self._styles.get(look)
        if style is None:
            style = Style(font.name, round(size, 2), *look[2:])
            style = self._styles[look] = self._shared.setdefault(style, style)
        askew = bool(a and b) and is_askew(a, b)  # most lines are level
        return Run(
            text,
            self._bounds(handle, container) if askew else self._text_box(handle, container, x, y, style.size, rotation),
            round(y if rotation in (0, 180) else x, 2),
            style,
            rotation,
            _mark(handle, form),
            form is not None,
            askew=askew,
            hidden=mode == c.FPDF_TEXTRENDERMODE_INVISIBLE,
        )

    def _text_box(self, handle: int, container: Matrix, x: float, y: float, size: float, rotation: int) -> Box:
        if rotation or size <= 0 or container[0] <= 0 or container[2]:
            return text_box(self._bounds(handle, container), x, y, size, rotation)
        # The same without what upright text, as almost all is, has no need of.
        native.get_bounds(handle, *self._edges_at)
        left, _, right, _ = self._edges
        a, _, _, _, e, _ = container
        return Box(round(a * left + e, 2), y - ASCENT * size, round(a * right + e, 2), y + DESCENT * size)

    def _is_out_of_sight(self, handle: int, box: Box, container: Matrix, page: Page) -> bool:
        """Whether a text lies off the page, or wholly outside what it is clipped to."""
        # A point inside counts as outside: boxes are those of a type size, not of the ink.
        x0, y0, x1, y1 = box
        left, top, right, bottom = x0 + 1, y0 + 1, x1 - 1, y1 - 1
        if right <= 0 or bottom <= 0 or left >= page.width or top >= page.height:
            return True
        clip = native.clip_of(handle)
        for i in range(native.count_clip_paths(clip) if clip else 0):
            count = native.count_clip_segments(clip, i)
            if not 4 <= count <= 6:
                if count == 0:  # an empty path clips everything away
                    return True
                continue  # no rectangle: nobody hides text with a drawing
            opposite = (self._point(native.clip_segment(clip, i, at)) for at in (0, 2))
            seen = box_of(container, *next(opposite), *next(opposite))
            if right <= seen.x0 or left >= seen.x1 or bottom <= seen.top or top >= seen.bottom:
                return True
        return False

    def _font(self, address: int, fonts: dict[int, Font]) -> Font:
        """The font at an address; `fonts` are those of the page that are known."""
        font = fonts.get(address)
        if font is None:
            size = native.get_font_name(address, ctypes.addressof(self._name), len(self._name))
            raw = self._name.raw[: max(0, min(size, len(self._name)) - 1)]
            name = own_name(plain_name(raw.decode("utf-8", "replace")), address)
            known = raw, name, native.is_embedded(address)  # of two fonts of one name one may have a few letters only
            font = self._fonts.get(known)
            if font is None:
                font = self._fonts[known] = Font(name, is_bold(name), is_italic(name))
            fonts[address] = font
        return font

    def _point(self, segment: int) -> Corner:
        native.get_point(segment, *self._edges_at[:2])
        return self._edges[0], self._edges[1]

    def _tone(self, question: Callable[..., int], handle: int) -> int | None:
        """The colour of fill or stroke; None where it is wholly transparent."""
        if not question(handle, *self._colour_at):
            return None
        red, green, blue, alpha = self._colour
        return red << 16 | green << 8 | blue if alpha else None

    def _image(self, page: c.FPDF_PAGE, handle: int, container: Matrix, form: int | None) -> Image:
        box = self._bounds(handle, container)
        if not is_small(box):
            return Image(box, mcid=_mark(handle, form))
        colour, outline = look_at(self._document, page, handle, box)
        return Image(box, mcid=_mark(handle, form), colour=colour, outline=outline)

    def _bounds(self, handle: int, container: Matrix) -> Box:
        native.get_bounds(handle, *self._edges_at)
        return box_of(container, *self._edges)

    def _shapes(self, handle: int, container: Matrix, mark: int | None) -> Iterator[Shape]:
        native.get_draw_mode(handle, *self._modes_at)
        filled, stroked = self._modes
        fill = self._tone(native.get_fill, handle) if filled else None
        stroke = self._tone(native.get_stroke, handle) if stroked else None
        if fill is None and stroke is None:
            return
        count = native.count_segments(handle)
        bounds = self._bounds(handle, container)
        if count <= 6 and min(bounds.width, bounds.height) <= RULE_THICKNESS:
            yield Shape("rule", bounds, fill, stroke, mcid=mark)
            return
        native.get_matrix(handle, self._numbers_at)
        matrix = compose(self._numbers, container)
        parts = self._subpaths(handle, min(count, MAX_SEGMENTS), matrix)
        if all(is_straight(points, curved) for points, curved in parts):
            for points, _ in parts:
                yield straight_shape(points, fill, stroke, mark)
        else:
            corners = tuple(point for points, _ in parts for point in points)
            small = max(bounds.width, bounds.height) <= ICON_SIZE
            yield Shape("drawing", bounds, fill, stroke, corners if small else (), mark)

    def _subpaths(self, handle: int, count: int, matrix: Matrix) -> list[tuple[list[Corner], bool]]:
        """Corner points of each subpath, and whether it has curves."""
        parts: list[tuple[list[Corner], bool]] = []
        for i in range(count):
            segment = native.path_segment(handle, i)
            x, y = apply(matrix, *self._point(segment))
            point = (round(x, 2), round(y, 2))
            kind = native.segment_kind(segment)
            if kind == c.FPDF_SEGMENT_MOVETO or not parts:
                parts.append(([point], False))
            else:
                parts[-1][0].append(point)
                if kind == c.FPDF_SEGMENT_BEZIERTO:
                    parts[-1] = (parts[-1][0], True)
        return [part for part in parts if len(part[0]) > 1]


_Object = tuple[int, int, Matrix, int | None]
"""An object, its kind, the matrix of what contains it, and the outermost form that does."""

_Drawn = tuple[Corner, list[Loose]]
"""Where a text object begins, and what is read of it."""


def _without_invisible(drawn: list[Loose], sheet: Sheet) -> list[Loose]:
    """Move the text that nobody can see to the page's `invisible`."""
    suspects = find_suspects([part[0] for part, _ in drawn], sheet.shapes_before, sheet.found)
    if not suspects:
        return drawn
    parts = [drawn[index][0] for index in suspects]
    split = split_by_visibility(parts, sheet.page, sheet.found, sheet.characters, sheet.upright)
    kept = [[one] for one in drawn]
    for index, (visible, invisible) in zip(suspects, split, strict=True):
        kept[index] = [(part, drawn[index][1]) for part in visible]
        sheet.found.invisible += [run for run, _, _ in invisible]
    return [one for group in kept for one in group]


def _mark(handle: int, form: int | None) -> int | None:
    """Marked-content id on the page; ids inside a form are the form's own and would be mistaken for the page's."""
    mark: int = native.mark_of(form or handle)
    return mark if mark >= 0 else None
