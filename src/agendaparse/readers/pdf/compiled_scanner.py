"""Call `page.c`, which reads the objects of a page in one call. The result is exactly that of `PageScanner`."""

from __future__ import annotations

import ctypes
import struct
from collections.abc import Iterator
from functools import partial
from typing import Any, Literal

import pypdfium2.raw as c
from pypdfium2 import PdfDocument

from agendaparse import limits
from agendaparse.document import Box, Run, Shape, Style
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.geometry import has_edge_between, text_middle
from agendaparse.readers.pdf.library import library
from agendaparse.readers.pdf.matrix import Matrix
from agendaparse.readers.pdf.scanner import DrawnText, OpenPage, PageScanner
from agendaparse.readers.pdf.textpage import clean

# The constants and structures below mirror `pdfium.h` and `page.c`.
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
BOLD = 1
HIDDEN = 2
MAY_SPLIT = 4
IN_PYTHON = 8
EVEN_GAPS = 16
AFTER_SPACE = 32
SHAPE_KINDS: dict[int, Literal["rule", "area", "frame", "drawing"]] = {
    101: "rule",
    102: "area",
    103: "frame",
    104: "drawing",
}
_RECORD = struct.Struct("32x2d2q8i")  # without its box
_RECORD_BOX = struct.Struct("4d64x")
_CONTAINER = struct.Struct("6dq")
_CORNER = struct.Struct("2d")
_make_box = partial(tuple.__new__, Box)  # half the time of the constructor


class _Array(ctypes.Structure):
    _fields_ = (("data", ctypes.c_void_p), ("count", ctypes.c_size_t))


class _Result(ctypes.Structure):
    _fields_ = (("records", _Array), ("containers", _Array), ("corners", _Array), ("object_count", ctypes.c_int))


def scanner_for(document: PdfDocument, hidden_layers: frozenset[str]) -> PageScanner:
    """Return the fastest scanner that can read a document. The C library does not handle layers."""
    compiled = None if hidden_layers else library()
    return CompiledScanner(document, compiled) if compiled else PageScanner(document, hidden_layers)


def _unpack(layout: struct.Struct, items: _Array) -> Iterator[tuple[Any, ...]]:
    return layout.iter_unpack(ctypes.string_at(items.data, items.count * layout.size) if items.count else b"")


class CompiledScanner(PageScanner):
    """A `PageScanner` that leaves the loop over page objects to C."""

    def __init__(self, document: PdfDocument, library: Any) -> None:
        """Connect the C library to PDFium. The caller closes the document."""
        super().__init__(document)
        functions = (bindings.address_of(getattr(c, name)) for name in FUNCTIONS)
        library.connect_pdfium((ctypes.c_void_p * len(FUNCTIONS))(*functions))
        self._read_page = library.read_page

    def _read_objects(self, page: OpenPage) -> list[DrawnText]:
        result = self._call_library(page)
        containers = [(numbers[:6], numbers[6] or None) for numbers in _unpack(_CONTAINER, result.containers)]
        corners = tuple(_unpack(_CORNER, result.corners))
        chars = page.characters.chars
        shapes = page.result.shapes
        texts: list[DrawnText] = []
        evenly_spaced: list[int] = []  # indices in `texts`
        styles: dict[tuple[int, float, int, int], Style] = {}
        boxes = map(_make_box, _unpack(_RECORD_BOX, result.records))
        for box, record in zip(boxes, _unpack(_RECORD, result.records), strict=True):
            baseline, size, handle, font, kind, container, start, end, fill, stroke, mcid, flags = record
            if flags & AFTER_SPACE:
                page.characters.after_space.add(start)
            mcid = mcid if mcid >= 0 else None
            if kind in SHAPE_KINDS:
                fill = fill if fill >= 0 else None
                stroke = stroke if stroke >= 0 else None
                shapes.append(Shape(SHAPE_KINDS[kind], box, fill, stroke, corners[start:end], mcid))
            elif kind != c.FPDF_PAGEOBJ_TEXT:
                self._read_graphic(page, handle, kind, *containers[container])
            elif flags & IN_PYTHON:
                texts += self._read_listed_text(page, handle, start, end, flags, *containers[container])
            else:
                key = font, size, fill, flags & BOLD
                style = styles.get(key) or styles.setdefault(key, self._style_of(page, *key))
                raw = chars[start:end]
                run = Run(raw if raw.isprintable() else clean(raw), box, baseline, style, 0, mcid, container > 0)
                run.hidden = flags & HIDDEN > 0
                if flags & EVEN_GAPS:
                    evenly_spaced.append(len(texts))
                texts.append(((run, raw, start), flags & MAY_SPLIT > 0))
                page.shapes_before.append(len(shapes))
        if evenly_spaced and page.vertical_edges:
            for index in evenly_spaced:
                run, _, _ = part = texts[index][0]
                texts[index] = part, has_edge_between(page.vertical_edges, run.box.x0, run.box.x1, text_middle(run))
        return texts

    def _call_library(self, page: OpenPage) -> _Result:
        """Run `page.c` on a page. The result points into its buffers, which the next call overwrites.

        C never calls back into Python: ctypes would swallow a `KeyboardInterrupt` raised in the callback.
        """
        chars = page.characters.chars
        result = _Result()
        if not self._read_page(
            page.handle,
            ctypes.c_void_p(page.characters.address),
            chars.encode("utf-32-le", "surrogatepass"),
            len(chars),
            (ctypes.c_double * 8)(*page.to_page, page.result.width, page.result.height),
            limits.MAX_PAGE_OBJECTS,
            ctypes.byref(result),
        ):
            raise MemoryError
        if result.object_count > limits.MAX_PAGE_OBJECTS:
            page.report_too_many_objects()
        return result

    def _read_listed_text(
        self, page: OpenPage, handle: int, start: int, end: int, flags: int, container: Matrix, form: int | None
    ) -> list[DrawnText]:
        """Read a text object that C only listed. `end` is negative if its characters are not consecutive."""
        raw, start = (page.characters.chars[start:end], start) if end >= 0 else page.characters.text_of(handle)
        texts = self._read_text(page, handle, raw, start, container, form)
        if flags & BOLD:
            self._make_bold(texts)
        return texts

    def _style_of(self, page: OpenPage, font_address: int, size: float, colour: int, bold: int) -> Style:
        font = self._font(font_address, page.fonts)
        return self._intern(Style(font.name, size, font.bold or bool(bold), font.italic, colour))
