"""Read the text, shapes, images and links of a page in one pass of PDFium.

PDFium keeps text objects as the producer wrote them, usually a whole phrase each, so walking objects costs a tenth of
walking characters.
"""

import ctypes
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import repeat
from math import sqrt

import pypdfium2.raw as c
from pikepdf import Pdf
from pypdfium2 import PdfDocument

from agendaparse import limits
from agendaparse.document import Image, Page, Run, Shape, Style
from agendaparse.readers.invisible import MAX_SPECK_PT, WHITE, count_words
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.accents import join_accents
from agendaparse.readers.pdf.annotations import add_marks, add_typed_text, covering_paints
from agendaparse.readers.pdf.edits import apply_edits
from agendaparse.readers.pdf.flattening import flattened
from agendaparse.readers.pdf.fonts import Widths, descriptive_name, is_bold, is_italic, plain_name
from agendaparse.readers.pdf.gaps import (
    Part,
    is_loose,
    split_at_gaps,
    split_at_reversals,
    split_at_typed_spaces,
    trimmed_box,
)
from agendaparse.readers.pdf.geometry import is_askew, is_slanted, merge, rotation_of, text_box, vertical_edges
from agendaparse.readers.pdf.gradients import colour_gradients
from agendaparse.readers.pdf.icons import colour_and_outline, is_icon_sized
from agendaparse.readers.pdf.interleaving import interleave
from agendaparse.readers.pdf.layers import Layers
from agendaparse.readers.pdf.ligatures import mark_unknown_glyphs
from agendaparse.readers.pdf.links import read_links, without_covered
from agendaparse.readers.pdf.matrix import Matrix, page_matrix, rounded
from agendaparse.readers.pdf.objects import ObjectReader, is_thin, marked_content_id
from agendaparse.readers.pdf.outlined_copies import show_outlined_copies
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.spacing import resolve_gaps, without_false_spaces
from agendaparse.readers.pdf.substitute_fonts import reset_substitute_fonts
from agendaparse.readers.pdf.superscripts import split_superscripts
from agendaparse.readers.pdf.suspects import Paint, find_suspects
from agendaparse.readers.pdf.textpage import BLANK, Copy, TextPage, clean
from agendaparse.readers.pdf.typed_spaces import SpaceCounter

BLOCKS = "█■ "  # which may be typed over words to hide them
MAX_FORM_DEPTH = 8
MAX_FONT_NAME_BYTES = 256
MAX_ICON_POINTS = 100_000  # on one page; only the arrows of a table need their outlines, and a map has millions
# Some producers make text bold by drawing it again: more than SAME_PT and less than MAX_COPY_OFFSET ems away.
SAME_PT = 0.01
MAX_COPY_OFFSET = 0.15
MAX_SHADOW_OFFSET = 1.5  # ems between text and its shadow
COPIES = 5  # text objects that may be drawn before their copies

DrawnText = tuple[Part, bool]
"""Text as it is drawn, and whether it may have gaps to split at."""

_PageObject = tuple[int, int, Matrix, int | None]
"""An object, its type, the matrix of its container, and the outermost form XObject that contains it."""


@dataclass(eq=False, slots=True)
class Font:
    """The name, weight and slope of a font."""

    name: str
    bold: bool
    italic: bool


_TextState = tuple[Font, float, int, int | None, tuple[float, float, float, float]]
"""The font, size, render mode and colour of a text object, and the first four numbers of its matrix."""


@dataclass
class OpenPage:
    """A page while it is being read.

    Attributes:
        handle: The page in PDFium.
        characters: Its characters.
        to_page: The transformation from user space to points from the top left of the page as displayed.
        result: What has been read so far.
        fonts: With their widths, by their address, which may belong to another font on the next page.
        paints: What is drawn that can hide text.
        paints_before: For each `DrawnText`, how many of them were drawn before it.
        shadings: The area of each gradient that is painted without a path.
        points: How many the outlines of its icons have.
    """

    handle: c.FPDF_PAGE
    characters: TextPage
    to_page: Matrix
    result: Page
    fonts: dict[int, tuple[Font, Widths]] = field(default_factory=dict)
    paints: list[Paint] = field(default_factory=list)
    paints_before: list[int] = field(default_factory=list)
    shadings: list[Shape] = field(default_factory=list)
    points: int = 0


class PageScanner:
    """Reads the pages of an open PDFium document."""

    def __init__(
        self, document: PdfDocument, structure: Pdf | None = None, hidden_layers: frozenset[str] = frozenset()
    ) -> None:
        """Objects on `hidden_layers` are skipped. The caller closes the document."""
        self._pdf = document
        self._structure = structure
        self._document = document.raw
        self._forms = document.formenv and document.formenv.raw
        self._layers = Layers(hidden_layers) if hidden_layers else None
        self._objects = ObjectReader()
        self._font_name = ctypes.create_string_buffer(MAX_FONT_NAME_BYTES)
        self._fonts: dict[str, Font] = {}
        self._styles: dict[Style, Style] = {}
        self._appearances: dict[_TextState, tuple[Style, int, bool]] = {}

    def read(self, index: int, has_patterns: bool = False) -> Page:
        """Read the page at `index` (from 0). `has_patterns` says whether any of its fills may be a gradient.

        Raises:
            ValueError: PDFium cannot load the page.
        """
        reset_substitute_fonts()
        handle = c.FPDF_LoadPage(self._document, index)
        if not handle:
            raise ValueError(f"page {index + 1} cannot be loaded")
        self._appearances.clear()  # the text layer of a scan stretches each word differently
        try:
            page = Page(index + 1, c.FPDF_GetPageWidthF(handle), c.FPDF_GetPageHeightF(handle))
            to_page = page_matrix(handle)
            with TextPage(handle) as characters:
                opened = OpenPage(handle, characters, to_page, page)
                self._read_content(opened)
            colour_gradients(handle, page, opened.shadings, has_patterns=has_patterns)
            add_typed_text(handle, to_page, page, self._forms, cache(partial(self._read_flattened, index)))
            page.links = without_covered(read_links(self._document, handle, to_page), page)
            return page
        finally:
            c.FPDF_ClosePage(handle)

    def _read_flattened(self, index: int) -> Page | None:
        """Read a page with its annotations as content, to learn what they show."""
        with flattened(self._pdf, index) as copy:
            return None if copy is None else PageScanner(copy).read(0)

    def _read_content(self, page: OpenPage) -> None:
        runs = page.result.runs
        characters = page.characters
        to_page = page.to_page
        join_accents(characters, to_page)
        mark_unknown_glyphs(characters)
        texts = self._read_objects(page)
        insertions = add_marks(page.handle, to_page, page.result, self._structure)
        page.paints += covering_paints(page.handle, to_page)
        texts = _without_invisible(texts, page, self._forms)
        edges = vertical_edges(page.result.shapes)
        parts: list[Part] = []
        widths = {font.name: widths for font, widths in page.fonts.values()}
        typed = SpaceCounter(characters, to_page, widths).typed_rows([part for part, _ in texts])
        for part, loose in texts:
            if typed and (spaces := typed.get(part[2])):
                parts += split_at_typed_spaces(part, spaces, characters, to_page)
            elif loose:
                for forwards in split_at_reversals(part, characters, to_page):
                    parts += split_at_gaps(forwards, characters, to_page, edges)
            else:
                parts.append(part)
        parts = interleave(parts, characters, to_page)
        resolve_gaps(parts, characters, to_page)
        for run, _, _ in parts:
            if not (runs and merge(runs[-1], run, edges)):
                runs.append(run)
        apply_edits(page.result, insertions, parts, characters, to_page)

    def _read_objects(self, page: OpenPage) -> list[DrawnText]:
        """Add the shapes and images to the page, and return its text."""
        texts: list[DrawnText] = []
        recent: deque[tuple[int, Matrix, list[DrawnText]]] = deque(maxlen=COPIES)
        after_space = False
        for count, (handle, kind, container, form) in enumerate(self._page_objects(page)):
            if count >= limits.MAX_PAGE_OBJECTS:
                page.result.problem = f"The page has more than {count:,} objects; the rest was not read."
                break
            if kind != c.FPDF_PAGEOBJ_TEXT:
                self._read_graphic(page, handle, kind, container, form)
                continue
            raw, start = page.characters.text_of(handle)
            if not raw:  # PDFium lists no characters for a copy of a word, or for a space on its own
                self._note_copy(page, handle, container, recent)
                after_space = True
            elif not raw.isspace():
                if after_space:
                    page.characters.after_space.add(start)
                after_space = False
                matrix = self._objects.matrix(handle, container)
                parts = self._read_text(page, handle, raw, start, matrix, container, form)
                recent.append((handle, matrix, parts))
                texts += parts
        return texts

    def _page_objects(self, page: OpenPage) -> Iterator[_PageObject]:
        """Yield every object of a page, including those in form XObjects."""
        address = bindings.pointer(bindings.address_of(page.handle))
        handles = map(bindings.page_object, repeat(address), range(c.FPDFPage_CountObjects(page.handle)))
        return self._flatten(page, handles, page.to_page, None, 0)

    def _flatten(
        self, page: OpenPage, handles: Iterable[int], matrix: Matrix, form: int | None, depth: int, off: bool = False
    ) -> Iterator[_PageObject]:
        """Yield the objects that are shown, and move the text of hidden layers to the page's `invisible`."""
        for handle in handles:
            kind = bindings.kind_of(handle)
            is_off = off or (self._layers is not None and self._layers.hides(handle))
            if kind == c.FPDF_PAGEOBJ_FORM:
                count = bindings.count_form_objects(handle) if depth < MAX_FORM_DEPTH else 0
                inner = (bindings.form_object(handle, i) for i in range(count))
                within = self._objects.matrix(handle, matrix)
                yield from self._flatten(page, inner, within, form or handle, depth + 1, is_off)
            elif not is_off:
                yield handle, kind, matrix, form
            elif kind == c.FPDF_PAGEOBJ_TEXT and (text := clean(page.characters.text_of(handle)[0]).strip()):
                address = bindings.font_of(handle)
                font, _ = page.fonts.get(address) or self._add_font(address, page)
                own = self._objects.matrix(handle, matrix)
                page.result.invisible.append(self._run(handle, text, own, matrix, form, font))

    def _read_graphic(self, page: OpenPage, handle: int, kind: int, container: Matrix, form: int | None) -> None:
        mcid = marked_content_id(handle, form)
        if kind == c.FPDF_PAGEOBJ_PATH:
            shapes = self._objects.shapes(handle, container, mcid, outlines=page.points < MAX_ICON_POINTS)
            page.points += len(shapes[0].points) if shapes else 0
            page.result.shapes += shapes
            if len(shapes) != 1 or not is_thin(shapes[0]):  # most paths are borders
                paints = self._objects.paints(handle, container, shapes)
                is_blank = not page.paints and not page.paints_before  # many producers first paint the page white
                page.paints += [one for one in paints if not (is_blank and one.kind == "area" and one.colour == WHITE)]
        elif kind == c.FPDF_PAGEOBJ_SHADING:
            page.shadings.append(Shape("area", self._objects.bounds(handle, container), mcid=mcid))
            page.paints.append(Paint("picture", page.shadings[-1].box, handle=handle))
        elif kind == c.FPDF_PAGEOBJ_IMAGE:
            image = Image(self._objects.bounds(handle, container), mcid=mcid)
            if is_icon_sized(image.box):
                image.colour, image.outline = colour_and_outline(self._document, page.handle, handle, image.box)
            page.result.images.append(image)
            page.paints.append(Paint("picture", image.box, handle=handle))

    def _read_text(
        self, page: OpenPage, handle: int, raw: str, start: int, matrix: Matrix, container: Matrix, form: int | None
    ) -> list[DrawnText]:
        """Read a text object as one run, or as several if it has superscripts."""
        address = bindings.font_of(handle)
        font, widths = page.fonts.get(address) or self._add_font(address, page)
        run = self._run(handle, clean(raw), matrix, container, form, font)
        if not run.text.strip():  # an accent that was joined to its letter
            return []
        if (joined := without_false_spaces(run, raw, start, page.characters, page.to_page)) != raw:
            raw, run.text = joined, clean(joined)
        if raw[0] in BLANK or raw[-1] in BLANK or len(raw) == 1:
            run.box = trimmed_box((run, raw, start), page.characters, page.to_page)
        if self._objects.is_clipped_away(handle, run.box, container, page.result):
            if run.hidden:  # a word of a scan that was cropped off
                page.result.invisible.append(run)
                return []
            run.hidden = True
        if not run.text.strip(BLOCKS) and not run.hidden:
            page.paints.append(Paint("drawing", run.box, run.style.colour, handle))
        stretch = abs(matrix[0] / matrix[3]) if matrix[3] else 1.0
        texts = []
        for part in split_superscripts((run, raw, start), page.characters, page.to_page):
            texts.append((part, is_loose(part[0], widths, stretch)))
            page.paints_before.append(len(page.paints))
        return texts

    def _run(self, handle: int, text: str, matrix: Matrix, container: Matrix, form: int | None, font: Font) -> Run:
        objects = self._objects
        x, y = matrix[4], matrix[5]
        mode = bindings.render_mode(handle)
        state = font, objects.font_size(handle), mode, objects.colour(bindings.get_fill, handle), matrix[:4]
        style, rotation, askew = self._appearances.get(state) or self._add_appearance(state)
        bounds = objects.bounds(handle, container)
        box = bounds if askew else text_box(bounds, x, y, style.size, rotation)
        baseline = rounded(y if rotation in (0, 180) else x)
        run = Run(text, box, baseline, style, rotation, marked_content_id(handle, form), form is not None)
        run.askew, run.hidden = askew, mode == c.FPDF_TEXTRENDERMODE_INVISIBLE  # keywords would double the cost
        if style.size <= MAX_SPECK_PT and min(bounds.width, bounds.height) <= MAX_SPECK_PT and count_words(text):
            run.hidden = True  # its bounds are tested too, because a Type 3 font can have any nominal size
        return run

    def _add_appearance(self, state: _TextState) -> tuple[Style, int, bool]:
        """Work out the style and rotation of text, and whether it is askew."""
        font, size, mode, colour, (along_x, along_y, up_x, up_y) = state
        rotation = rotation_of(along_x, along_y)
        style = Style(
            font.name,
            round(size * sqrt(up_x * up_x + up_y * up_y), 2),
            font.bold or mode == c.FPDF_TEXTRENDERMODE_FILL_STROKE,
            font.italic or (rotation == 0 and is_slanted(up_x, up_y)),
            WHITE if colour is None or mode == c.FPDF_TEXTRENDERMODE_CLIP else colour,  # transparent counts as white
        )
        self._appearances[state] = self._intern(style), rotation, is_askew(along_x, along_y)
        return self._appearances[state]

    def _note_copy(
        self, page: OpenPage, copy: int, container: Matrix, recent: Iterable[tuple[int, Matrix, list[DrawnText]]]
    ) -> None:
        """Note the recent text that is drawn again at about its place. A copy just beside it makes it bold."""
        matrix = self._objects.matrix(copy, container)
        for original, place, texts in recent:
            right, down = matrix[4] - place[4], matrix[5] - place[5]
            offset = abs(right) + abs(down)
            size = texts[0][0][0].style.size if texts else 0.0
            is_near = offset < MAX_SHADOW_OFFSET * size
            if offset <= SAME_PT or (is_near and self._objects.have_same_size(copy, original)):
                page.characters.copies.setdefault(original, []).append(Copy(copy, right, down))
            if SAME_PT < offset < MAX_COPY_OFFSET * size:
                for (run, _, _), _ in texts:
                    run.style = self._intern(run.style._replace(bold=True))

    def _intern(self, style: Style) -> Style:
        """Return the one object for equal styles, so that they can be compared with `is`."""
        return self._styles.setdefault(style, style)

    def _add_font(self, address: int, page: OpenPage) -> tuple[Font, Widths]:
        size = bindings.get_font_name(address, ctypes.addressof(self._font_name), MAX_FONT_NAME_BYTES)
        raw = self._font_name.raw[: max(0, min(size, MAX_FONT_NAME_BYTES) - 1)]
        name = descriptive_name(plain_name(raw.decode("utf-8", "replace")), address)
        if name not in self._fonts:
            self._fonts[name] = Font(name, is_bold(name), is_italic(name))
        page.fonts[address] = self._fonts[name], Widths(address)
        return page.fonts[address]


def _without_invisible(texts: list[DrawnText], page: OpenPage, forms: c.FPDF_FORMHANDLE | None) -> list[DrawnText]:
    """Move the text that nobody can see to the page's `invisible`."""
    parts = [part for part, _ in texts]
    paints_before, paints = show_outlined_copies(parts, page.paints_before, page.paints, page.characters, page.result)
    found = find_suspects([run for run, _, _ in parts], paints_before, paints, page.result)
    if not (suspects := [(suspect, parts[suspect.position]) for suspect in found]):
        return texts
    from agendaparse.readers.pdf.visibility import split_by_visibility  # slow to import: it loads Pillow

    kept = [[text] for text in texts]
    render = partial(Raster, page.handle, page.result, forms)
    for at, (visible, invisible) in split_by_visibility(suspects, paints, render, page.characters, page.to_page):
        kept[at] = [(part, texts[at][1]) for part in visible]
        page.result.invisible += [run for run, _, _ in invisible]
    return [text for group in kept for text in group]
