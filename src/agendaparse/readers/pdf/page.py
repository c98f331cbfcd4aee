"""The fast engine's walk in one call a page, by `page.c`.

It finds what `PageScanner` finds, to the letter: a test holds one against the other.
"""

from __future__ import annotations

import ctypes
import struct
from collections.abc import Iterator, Sequence
from typing import Any, Literal

import pypdfium2.raw as c
from pypdfium2 import PdfDocument

from agendaparse import limits
from agendaparse.document import Box, Run, Shape, Style
from agendaparse.readers.pdf import native
from agendaparse.readers.pdf.library import library
from agendaparse.readers.pdf.pdfium import Font, Loose, PageScanner, Sheet
from agendaparse.readers.pdf.pieces import Edge, stands_between, upright_edges
from agendaparse.readers.pdf.textpage import clean

# From here on as in `page.c`.
FUNCTIONS = (
    *("FPDFPage_CountObjects", "FPDFPage_GetObject", "FPDFFormObj_CountObjects", "FPDFFormObj_GetObject"),
    *("FPDFPageObj_GetType", "FPDFPageObj_GetMatrix", "FPDFPageObj_GetBounds"),
    *("FPDFPageObj_GetFillColor", "FPDFPageObj_GetStrokeColor", "FPDFPageObj_GetMarkedContentID"),
    *("FPDFTextObj_GetFont", "FPDFTextObj_GetFontSize", "FPDFTextObj_GetTextRenderMode", "FPDFFont_GetGlyphWidth"),
    *("FPDFPageObj_GetClipPath", "FPDFClipPath_CountPaths", "FPDFClipPath_CountPathSegments"),
    *("FPDFClipPath_GetPathSegment", "FPDFPath_GetDrawMode", "FPDFPath_CountSegments", "FPDFPath_GetPathSegment"),
    *("FPDFPathSegment_GetType", "FPDFPathSegment_GetPoint"),
    *("FPDFText_GetTextObject", "FPDFText_GetLooseCharBox", "FPDFText_GetCharBox"),
    *("FPDFText_GetCharOrigin", "FPDFText_IsGenerated"),
)
BOLD, HIDDEN, LOOSE, ODD, GAPS, AFTER_SPACE = 1, 2, 4, 8, 16, 32
SHAPES: dict[int, Literal["rule", "area", "frame", "drawing"]] = {
    101: "rule",
    102: "area",
    103: "frame",
    104: "drawing",
}
_RECORD = struct.Struct("6d2q8i")
_CONTAINER = struct.Struct("6dq")
_CORNER = struct.Struct("2d")


class _List(ctypes.Structure):
    _fields_ = (("at", ctypes.c_void_p), ("count", ctypes.c_size_t))


class _Result(ctypes.Structure):
    _fields_ = (("records", _List), ("containers", _List), ("corners", _List), ("seen", ctypes.c_int))


def scanner_for(opened: PdfDocument, layers_off: frozenset[str]) -> PageScanner:
    """The fastest reader there is for the pages of an open document."""
    compiled = None if layers_off else library()
    return CompiledScanner(opened, compiled) if compiled else PageScanner(opened, layers_off)


def _taken(kind: struct.Struct, found: _List) -> Iterator[tuple[Any, ...]]:
    """The members of a list that `page.c` made."""
    return kind.iter_unpack(ctypes.string_at(found.at, found.count * kind.size) if found.count else b"")


class CompiledScanner(PageScanner):
    """Reads what `PageScanner` reads, in a fraction of the time."""

    def __init__(self, opened: PdfDocument, library: Any) -> None:
        """Keep the open document, which the caller closes, and the compiled walk."""
        super().__init__(opened)
        functions = (native.address_of(getattr(c, name)) for name in FUNCTIONS)
        library.connect_pdfium((ctypes.c_void_p * len(FUNCTIONS))(*functions))
        self._read_page = library.read_page

    def _drawn(self, sheet: Sheet) -> list[Loose]:
        result = self._asked(sheet)
        if result.seen > limits.MAX_PAGE_OBJECTS:
            sheet.leave_rest()
        letters, shapes = sheet.characters.letters, sheet.found.shapes
        containers = [(numbers[:6], numbers[6] or None) for numbers in _taken(_CONTAINER, result.containers)]
        corners = tuple(_taken(_CORNER, result.corners))
        texts: list[Loose] = []
        spaced: list[int] = []  # places of texts whose gaps part them only where an edge stands in one
        styles: dict[tuple[int, float, int, int], Style] = {}
        records = _taken(_RECORD, result.records)
        for x0, top, x1, bottom, base, size, handle, font, kind, at, start, end, fill, stroke, mark, says in records:
            if says & AFTER_SPACE:
                sheet.characters.after_space.add(start)
            if kind == c.FPDF_PAGEOBJ_TEXT and not says & ODD:
                text = letters[start:end]
                look = font, size, fill, says & BOLD
                if look not in styles:
                    styles[look] = self._style(self._font(font, sheet.fonts), size, fill, says)
                run = Run(
                    text if text.isprintable() else clean(text),
                    Box(x0, top, x1, bottom),
                    base,
                    styles[look],
                    0,
                    mark if mark >= 0 else None,
                    at > 0,
                    hidden=says & HIDDEN > 0,
                )
                if says & GAPS:
                    spaced.append(len(texts))
                texts.append(((run, text, start), says & LOOSE > 0))
                sheet.shapes_before.append(len(shapes))
            elif kind in SHAPES:
                colours = fill if fill >= 0 else None, stroke if stroke >= 0 else None
                box, of = Box(x0, top, x1, bottom), mark if mark >= 0 else None
                shapes.append(Shape(SHAPES[kind], box, *colours, corners[start:end], of))
            elif kind == c.FPDF_PAGEOBJ_TEXT:
                text, start = (letters[start:end], start) if end >= 0 else sheet.characters.text_of(handle)
                parts = self._parts(sheet, handle, text, start, *containers[at])
                if says & BOLD:
                    self._make_bold(parts)
                texts += parts
                sheet.shapes_before += [len(shapes)] * len(parts)
            else:
                self._draw(sheet, handle, kind, *containers[at])
        edges = upright_edges(shapes) if spaced else []
        for place in spaced if edges else ():
            part = texts[place][0]
            texts[place] = part, _is_crossed(part[0], edges)
        return texts

    def _asked(self, sheet: Sheet) -> _Result:
        """Run `page.c` on a page. The result points into its buffers, which the next call overwrites.

        C never calls back into Python: ctypes would swallow a `KeyboardInterrupt` raised in the callback.
        """
        letters, result = sheet.characters.letters, _Result()
        if not self._read_page(
            sheet.page,
            ctypes.c_void_p(sheet.characters.address),
            letters.encode("utf-32-le", "surrogatepass"),
            len(letters),
            (ctypes.c_double * 8)(*sheet.upright, sheet.found.width, sheet.found.height),
            limits.MAX_PAGE_OBJECTS,
            ctypes.byref(result),
        ):
            raise MemoryError
        return result

    def _style(self, font: Font, size: float, colour: int, says: int) -> Style:
        style = Style(font.name, size, font.bold or says & BOLD > 0, font.italic, colour)
        return self._shared.setdefault(style, style)


def _is_crossed(run: Run, edges: Sequence[Edge]) -> bool:
    """Whether an upright edge stands in a run, so that it may be two cells."""
    return stands_between(edges, run.box.x0, run.box.x1, run.baseline - 0.3 * run.style.size)
