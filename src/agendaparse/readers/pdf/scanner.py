"""Read the text, shapes, images and links of a page in one pass of PDFium.

PDFium keeps text objects as the producer wrote them, usually a whole phrase each, so walking objects costs a tenth of
walking characters.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import groupby, islice, repeat
from operator import itemgetter

import pypdfium2.raw as c
from pikepdf import Pdf
from pypdfium2 import PdfDocument

from agendaparse import limits
from agendaparse.document import Image, Page, Shape
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.accents import join_accents
from agendaparse.readers.pdf.annotations import add_marks, add_typed_text, covering_paints, read_stamps
from agendaparse.readers.pdf.appearance import Appearances, Styles
from agendaparse.readers.pdf.edits import apply_edits
from agendaparse.readers.pdf.flattening import flattened
from agendaparse.readers.pdf.gaps import (
    Part,
    split_at_edges,
    split_at_gaps,
    split_at_reversals,
    split_at_typed_spaces,
)
from agendaparse.readers.pdf.geometry import merge, vertical_edges
from agendaparse.readers.pdf.gradients import colour_gradients
from agendaparse.readers.pdf.icons import colour_and_outline, is_icon_sized
from agendaparse.readers.pdf.interleaving import interleave
from agendaparse.readers.pdf.layers import Layers
from agendaparse.readers.pdf.ligatures import mark_unknown_glyphs
from agendaparse.readers.pdf.links import read_links, without_covered
from agendaparse.readers.pdf.matrix import Matrix, page_matrix
from agendaparse.readers.pdf.objects import ObjectReader, is_thin, marked_content_id
from agendaparse.readers.pdf.outlined_copies import show_outlined_copies
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.spacing import resolve_gaps
from agendaparse.readers.pdf.substitute_fonts import reset_substitute_fonts
from agendaparse.readers.pdf.suspects import Paint, find_suspects
from agendaparse.readers.pdf.text_objects import DrawnText, TextReader
from agendaparse.readers.pdf.textpage import TextPage
from agendaparse.readers.pdf.typed_spaces import SpaceCounter

MAX_FORM_DEPTH = 8
MAX_ICON_POINTS = 100_000  # on one page; only the arrows of a table need their outlines, and a map has millions

_Place = tuple[int, Matrix, int | None]
"""The type of an object, the matrix of its container, and the outermost form XObject that contains it."""

_PageObject = tuple[int, _Place]


@dataclass
class OpenPage:
    """A page while it is being read.

    Attributes:
        handle: The page in PDFium.
        characters: Its characters.
        to_page: The transformation from user space to points from the top left of the page as displayed.
        result: What has been read so far.
        appearances: Those of its text.
        text: Reads its text objects.
        paints: What is drawn that can hide text.
        shadings: The area of each gradient that is painted without a path.
        points: How many the outlines of its icons have.
    """

    handle: c.FPDF_PAGE
    characters: TextPage
    to_page: Matrix
    result: Page
    appearances: Appearances
    text: TextReader
    paints: list[Paint]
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
        self._styles = Styles()

    def read(self, index: int, has_patterns: bool = False) -> Page:
        """Read the page at `index` (from 0). `has_patterns` says whether any of its fills may be a gradient.

        Raises:
            ValueError: PDFium cannot load the page.
        """
        reset_substitute_fonts()
        handle = c.FPDF_LoadPage(self._document, index)
        if not handle:
            raise ValueError(f"page {index + 1} cannot be loaded")
        try:
            page = Page(index + 1, c.FPDF_GetPageWidthF(handle), c.FPDF_GetPageHeightF(handle))
            to_page = page_matrix(handle)
            with TextPage(handle) as characters:
                paints: list[Paint] = []
                appearances = Appearances(self._objects, self._styles)
                text = TextReader(page, characters, to_page, paints, self._objects, appearances)
                opened = OpenPage(handle, characters, to_page, page, appearances, text, paints)
                self._read_content(opened)
            colour_gradients(handle, page, opened.shadings, has_patterns=has_patterns)
            read_flattened = cache(partial(self._read_flattened, index))
            page.watermarks = list(read_stamps(handle, to_page, page, read_flattened))
            add_typed_text(handle, to_page, page, self._forms, read_flattened)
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
        self._read_objects(page)
        insertions = add_marks(page.handle, to_page, page.result, self._structure)
        page.paints += covering_paints(page.handle, to_page)
        texts = _without_invisible(page, self._forms)
        edges = vertical_edges(page.result.shapes)
        parts: list[Part] = []
        typed = SpaceCounter(characters, to_page, page.appearances.widths).typed_rows([part for part, _ in texts])
        for part, spacing in texts:
            if typed and (spaces := typed.get(part[2])):
                parts += split_at_typed_spaces(part, spaces, characters, to_page)
            elif spacing == "loose":
                for forwards in split_at_reversals(part, characters, to_page):
                    parts += split_at_gaps(forwards, characters, to_page, edges)
            elif spacing == "joined":
                parts += split_at_edges(part, characters, to_page, edges)
            else:
                parts.append(part)
        parts = interleave(parts, characters, to_page)
        resolve_gaps(parts, characters, to_page)
        for run, _, _ in parts:
            if not (runs and merge(runs[-1], run, edges)):
                runs.append(run)
        apply_edits(page.result, insertions, parts, characters, to_page)

    def _read_objects(self, page: OpenPage) -> None:
        """Read the text, shapes and images of the page."""
        objects = self._page_objects(page)
        for (kind, container, form), alike in groupby(islice(objects, limits.MAX_PAGE_OBJECTS), itemgetter(1)):
            handles = map(itemgetter(0), alike)
            if kind == c.FPDF_PAGEOBJ_TEXT:
                page.text.add(handles, container, form)
            else:
                page.text.flush()
                for handle in handles:
                    self._read_graphic(page, handle, kind, container, form)
        page.text.flush()
        if next(objects, None):
            page.result.problem = f"The page has more than {limits.MAX_PAGE_OBJECTS:,} objects; the rest was not read."

    def _page_objects(self, page: OpenPage) -> Iterator[_PageObject]:
        """Yield every object of a page, including those in form XObjects."""
        address = bindings.pointer(bindings.address_of(page.handle))
        handles = map(bindings.page_object, repeat(address), range(c.FPDFPage_CountObjects(page.handle)))
        return self._flatten(page, handles, page.to_page, None, 0)

    def _flatten(
        self, page: OpenPage, handles: Iterable[int], matrix: Matrix, form: int | None, depth: int, off: bool = False
    ) -> Iterator[_PageObject]:
        """Yield the objects that are shown, and move the text of hidden layers to the page's `invisible`."""
        texts = page.characters.texts
        place_of_text = c.FPDF_PAGEOBJ_TEXT, matrix, form
        is_all_shown = not off and self._layers is None
        for handle in handles:
            if is_all_shown and handle in texts:  # which spares asking PDFium about most objects
                yield handle, place_of_text
                continue
            kind = bindings.kind_of(handle)
            is_off = off or (self._layers is not None and self._layers.hides(handle))
            if kind == c.FPDF_PAGEOBJ_FORM:
                count = bindings.count_form_objects(handle) if depth < MAX_FORM_DEPTH else 0
                inner = (bindings.form_object(handle, i) for i in range(count))
                within = self._objects.matrix(bindings.pointer(handle), matrix)
                yield from self._flatten(page, inner, within, form or handle, depth + 1, is_off)
            elif not is_off:
                yield handle, (kind, matrix, form)
            elif kind == c.FPDF_PAGEOBJ_TEXT:
                page.text.add_hidden(handle, matrix, form)

    def _read_graphic(self, page: OpenPage, handle: int, kind: int, container: Matrix, form: int | None) -> None:
        drawn = bindings.pointer(handle)
        mcid = marked_content_id(drawn, form)
        if kind == c.FPDF_PAGEOBJ_PATH:
            shapes = self._objects.shapes(drawn, container, mcid, outlines=page.points < MAX_ICON_POINTS)
            page.points += len(shapes[0].points) if shapes else 0
            page.result.shapes += shapes
            if len(shapes) != 1 or not is_thin(shapes[0]):  # most paths are borders
                paints = self._objects.paints(handle, container, shapes)
                is_blank = not page.paints and not page.text.texts  # many producers first paint the page white
                page.paints += [one for one in paints if not (is_blank and one.kind == "area" and one.colour == WHITE)]
        elif kind == c.FPDF_PAGEOBJ_SHADING:
            page.shadings.append(Shape("area", self._objects.bounds(drawn, container), mcid=mcid))
            page.paints.append(Paint("picture", page.shadings[-1].box, handle=handle))
        elif kind == c.FPDF_PAGEOBJ_IMAGE:
            whole = self._objects.bounds(drawn, container)
            page.paints.append(Paint("picture", whole, handle=handle))
            if is_icon_sized(whole):
                image = Image(whole, mcid=mcid)
                image.colour, image.outline = colour_and_outline(self._document, page.handle, handle, whole)
                page.result.images.append(image)
            elif shown := self._objects.shown_part(drawn, whole, container):
                page.result.images.append(Image(shown, mcid=mcid))


def _without_invisible(page: OpenPage, forms: c.FPDF_FORMHANDLE | None) -> list[DrawnText]:
    """Move the text that nobody can see to the page's `invisible`."""
    texts = page.text.texts
    parts = [part for part, _ in texts]
    paints_before, paints = show_outlined_copies(
        parts, page.text.paints_before, page.paints, page.characters, page.result
    )
    phrases = {at for at, (_, spacing) in enumerate(texts) if spacing == "joined"}
    found = find_suspects([run for run, _, _ in parts], paints_before, paints, page.result, phrases)
    if not (suspects := [(suspect, parts[suspect.position]) for suspect in found]):
        return texts
    from agendaparse.readers.pdf.visibility import split_by_visibility  # slow to import: it loads Pillow

    kept = [[text] for text in texts]
    render = partial(Raster, page.handle, page.result, forms)
    for at, (visible, invisible) in split_by_visibility(suspects, paints, render, page.characters, page.to_page):
        kept[at] = [(part, texts[at][1]) for part in visible]
        page.result.invisible += [run for run, _, _ in invisible]
    return [text for group in kept for text in group]
