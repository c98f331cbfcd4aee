"""What viewers put onto a page and print with it: values of form fields, typed notes, lines through words.

None of it is in the content of the page. It is put where a reader sees it, so that layout takes it for print.
"""

from __future__ import annotations

import ctypes
import re
from collections.abc import Callable, Iterator

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Run, Shape, Style
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.pieces import ASCENT, DESCENT

FONT = "Helvetica"
SIZE = 11.0  # points of type whose size the viewer chooses
LEADING = 1.15
MARGIN = 2.0  # points between the edge of a field and its words
MOST = 5_000  # annotations of a page that are looked at
MOST_BYTES = 40_000  # of one text

_HIDDEN = 2 | 32  # flags: not shown at all, not shown on the screen
_SIZED = re.compile(r"([\d.]+)\s+Tf")


def put_typed(page: c.FPDF_PAGE, matrix: Matrix, found: Page, forms: c.FPDF_FORMHANDLE | None) -> None:
    """Add what is typed, filled in and struck out on a page to what is drawn there.

    Args:
        page: The page, open in PDFium.
        matrix: From user space to the page as it is read.
        found: Gains the runs and rules.
        forms: What PDFium knows of the form that the document is, or None.
    """
    for i in range(min(c.FPDFPage_GetAnnotCount(page), MOST)):
        annotation = c.FPDFPage_GetAnnot(page, i)
        if not annotation:
            continue
        kind = c.FPDFAnnot_GetSubtype(annotation)
        if kind != c.FPDF_ANNOT_LINK and not c.FPDFAnnot_GetFlags(annotation) & _HIDDEN:
            if kind in (c.FPDF_ANNOT_WIDGET, c.FPDF_ANNOT_FREETEXT):
                found.runs.extend(_words(annotation, kind, matrix, forms))
            elif kind == c.FPDF_ANNOT_STRIKEOUT:
                found.shapes.extend(_lines(annotation, matrix))
        c.FPDFPage_CloseAnnot(annotation)


def _words(annotation: c.FPDF_ANNOTATION, kind: int, matrix: Matrix, forms: c.FPDF_FORMHANDLE | None) -> Iterator[Run]:
    """The text of a field or a note, line by line."""
    rect = c.FS_RECTF()
    text = _filled(annotation, forms) if kind == c.FPDF_ANNOT_WIDGET else _said(annotation, b"Contents").strip()
    if not text or not c.FPDFAnnot_GetRect(annotation, rect):
        return
    box = box_of(matrix, rect.left, rect.bottom, rect.right, rect.top)
    sized = _SIZED.search(_said(annotation, b"DA"))
    size = float(sized.group(1)) if sized and 0 < float(sized.group(1)) < 200 else min(SIZE, 0.75 * box.height)
    style = Style(FONT, round(max(size, 1.0), 2), False, False, 0)
    lines = list(_wrapped(text, 1.02 * box.width, style.size))  # viewers leave hardly any margin
    height = LEADING * style.size
    top = box.top + MARGIN if box.height > 2 * height else box.mid_y - 0.5 * height * len(lines)
    for number, line in enumerate(lines):
        baseline = top + height * number + 0.85 * style.size
        x0 = box.x0 + MARGIN
        x1 = x0 + length_of(line, FONT, False) * style.size
        yield Run(line, Box(x0, baseline - ASCENT * style.size, x1, baseline + DESCENT * style.size), baseline, style)


def _filled(field: c.FPDF_ANNOTATION, forms: c.FPDF_FORMHANDLE | None) -> str:
    """What a field of a form says: its text, or whether its box is ticked."""
    state = _said(field, b"AS")  # boxes have one, buttons that are pressed have none
    if state:
        return "☐" if state == "Off" else "☒"
    if _said(field, b"FT") in ("Btn", "Sig"):
        return ""
    return (_said(field, b"V") or (_shared(field, forms) if forms else "")).strip()


def _shared(field: c.FPDF_ANNOTATION, forms: c.FPDF_FORMHANDLE) -> str:
    """The text of a field that stands in several places, and is kept in none of them."""
    return _text(lambda room, size: c.FPDFAnnot_GetFormFieldValue(forms, field, room, size))


def _wrapped(text: str, width: float, size: float) -> Iterator[str]:
    """The lines that a viewer makes of a text."""
    for paragraph in re.split(r"\r\n?|\n", text):
        line = ""
        for word in paragraph.split():
            longer = f"{line} {word}" if line else word
            if line and length_of(longer, FONT, False) * size > width:
                yield line
                longer = word
            line = longer
        if line:
            yield line


def _lines(annotation: c.FPDF_ANNOTATION, matrix: Matrix) -> Iterator[Shape]:
    """The line through each stretch of words that is struck out."""
    corners = c.FS_QUADPOINTSF()
    for i in range(min(c.FPDFAnnot_CountAttachmentPoints(annotation), MOST)):
        if c.FPDFAnnot_GetAttachmentPoints(annotation, i, corners):
            xs = corners.x1, corners.x2, corners.x3, corners.x4
            ys = corners.y1, corners.y2, corners.y3, corners.y4
            middle = (min(ys) + max(ys)) / 2
            yield Shape("rule", box_of(matrix, min(xs), middle - 0.25, max(xs), middle + 0.25), 0)


def _said(annotation: c.FPDF_ANNOTATION, key: bytes) -> str:
    """The text or name that an annotation has for a key."""
    return _text(lambda room, size: c.FPDFAnnot_GetStringValue(annotation, key, room, size))


def _text(ask: Callable[[ctypes.Array[ctypes.c_ushort] | None, int], int]) -> str:
    """An answer of PDFium that is written to a room as large as it first says."""
    size = min(ask(None, 0), MOST_BYTES)
    if size <= 2:
        return ""
    room = (ctypes.c_ushort * (size // 2))()
    ask(room, size)
    return bytes(room)[:-2].decode("utf-16-le", "replace").partition("\0")[0]
