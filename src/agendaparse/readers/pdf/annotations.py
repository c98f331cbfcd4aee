"""Read the annotations that a viewer prints with a page: form values, typed notes and strike-outs.

They are not in the page's content. They are added as runs and rules, so that layout treats them as printed.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

import pypdfium2.raw as c

from agendaparse import limits
from agendaparse.document import Box, Page, Run, Shape, Style
from agendaparse.document.content import ASCENT, DESCENT
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.metadata import read_utf16

FONT = "Helvetica"
DEFAULT_SIZE_PT = 11.0  # if the viewer is left to choose
MAX_SIZE_PT = 200.0  # for a size that the field declares
MAX_SIZE_SHARE = 0.75  # for a size that is chosen here, relative to the height of the field
LEADING = 1.15  # ems
FIRST_BASELINE = 0.85  # ems below the top of the first line
MARGIN_PT = 2.0  # between the edge of a field and its text
MAX_ANNOTATIONS = 5_000  # on one page

_HIDDEN = 2 | 32  # the annotation flags Hidden and NoView
_COVERING = (
    *(c.FPDF_ANNOT_SQUARE, c.FPDF_ANNOT_CIRCLE, c.FPDF_ANNOT_POLYGON, c.FPDF_ANNOT_LINE, c.FPDF_ANNOT_POLYLINE),
    *(c.FPDF_ANNOT_INK, c.FPDF_ANNOT_HIGHLIGHT, c.FPDF_ANNOT_FREETEXT, c.FPDF_ANNOT_STAMP, c.FPDF_ANNOT_REDACT),
)
_FONT_SIZE = re.compile(r"(?<![\d.])(\d+\.?\d*|\.\d+)\s+Tf")


def add_annotations(page: c.FPDF_PAGE, to_page: Matrix, result: Page, forms: c.FPDF_FORMHANDLE | None) -> None:
    """Add the visible annotations of an open page to `result`. `forms` is the document's form environment, if any."""
    left = limits.MAX_ANNOTATION_CHARACTERS
    for annotation, kind in _visible(page):
        if kind in (c.FPDF_ANNOT_WIDGET, c.FPDF_ANNOT_FREETEXT) and left >= 0:
            is_field = kind == c.FPDF_ANNOT_WIDGET
            text = _field_value(annotation, forms) if is_field else _string_value(annotation, b"Contents").strip()
            result.runs.extend(_text_runs(annotation, text[:left], to_page))
            if (left := left - len(text)) < 0:
                result.problem = (
                    f"The notes and fields of the page have more than {limits.MAX_ANNOTATION_CHARACTERS:,} characters; "
                    "the rest was not read."
                )
        elif kind == c.FPDF_ANNOT_STRIKEOUT:
            result.shapes.extend(_strike_rules(annotation, to_page))


def covering_boxes(page: c.FPDF_PAGE, to_page: Matrix) -> Iterator[Box]:
    """The boxes of the annotations that may be painted over the text of an open page."""
    rect = c.FS_RECTF()
    for annotation, kind in _visible(page):
        if kind in _COVERING and c.FPDFAnnot_GetRect(annotation, rect):
            yield box_of(to_page, rect.left, rect.bottom, rect.right, rect.top)


def _visible(page: c.FPDF_PAGE) -> Iterator[tuple[c.FPDF_ANNOTATION, int]]:
    """Yield each visible annotation and its subtype. It is open until the next is yielded."""
    for i in range(min(c.FPDFPage_GetAnnotCount(page), MAX_ANNOTATIONS)):
        if annotation := c.FPDFPage_GetAnnot(page, i):
            try:
                if not c.FPDFAnnot_GetFlags(annotation) & _HIDDEN:
                    yield annotation, c.FPDFAnnot_GetSubtype(annotation)
            finally:
                c.FPDFPage_CloseAnnot(annotation)


def _text_runs(annotation: c.FPDF_ANNOTATION, text: str, to_page: Matrix) -> Iterator[Run]:
    """The text of a field or note, as one run for each line."""
    rect = c.FS_RECTF()
    if not text or not c.FPDFAnnot_GetRect(annotation, rect):
        return
    box = box_of(to_page, rect.left, rect.bottom, rect.right, rect.top)
    size = _font_size(annotation, box)
    style = Style(FONT, round(max(size, 1.0), 2), False, False, 0)
    lines = list(_wrapped(text, 1.02 * box.width, style.size))  # viewers leave hardly any margin
    height = LEADING * style.size
    top = box.top + MARGIN_PT if box.height > 2 * height else box.mid_y - 0.5 * height * len(lines)
    for number, line in enumerate(lines):
        baseline = top + height * number + FIRST_BASELINE * style.size
        x0 = box.x0 + MARGIN_PT
        x1 = x0 + length_of(line, FONT, False) * style.size
        yield Run(line, Box(x0, baseline - ASCENT * style.size, x1, baseline + DESCENT * style.size), baseline, style)


def _font_size(annotation: c.FPDF_ANNOTATION, box: Box) -> float:
    declared = _FONT_SIZE.search(_string_value(annotation, b"DA"))
    if declared and 0 < float(declared[1]) < MAX_SIZE_PT:
        return float(declared[1])
    return min(DEFAULT_SIZE_PT, MAX_SIZE_SHARE * box.height)


def _field_value(field: c.FPDF_ANNOTATION, forms: c.FPDF_FORMHANDLE | None) -> str:
    """The text of a form field, or a symbol for a check box."""
    state = _string_value(field, b"AS")  # check boxes have a state, push buttons do not
    if state:
        return "☐" if state == "Off" else "☒"
    if _string_value(field, b"FT") in ("Btn", "Sig"):
        return ""
    return (_string_value(field, b"V") or (_shared_field_value(field, forms) if forms else "")).strip()


def _shared_field_value(field: c.FPDF_ANNOTATION, forms: c.FPDF_FORMHANDLE) -> str:
    """The text of a field that is shown by several widgets, and is stored in their parent."""
    return read_utf16(lambda buffer, size: c.FPDFAnnot_GetFormFieldValue(forms, field, buffer, size)).partition("\0")[0]


def _wrapped(text: str, width: float, size: float) -> Iterator[str]:
    """Wrap text into lines as a viewer would."""
    for paragraph in re.split(r"\r\n?|\n", text):
        words: list[str] = []
        length = 0.0
        for word in paragraph.split():
            length += length_of(f" {word}" if words else word, FONT, False)
            if words and length * size > width:
                yield " ".join(words)
                words = []
                length = length_of(word, FONT, False)
            words.append(word)
        if words:
            yield " ".join(words)


def _strike_rules(annotation: c.FPDF_ANNOTATION, to_page: Matrix) -> Iterator[Shape]:
    """A rule through each stretch of text that is struck out."""
    corners = c.FS_QUADPOINTSF()
    for i in range(min(c.FPDFAnnot_CountAttachmentPoints(annotation), MAX_ANNOTATIONS)):
        if c.FPDFAnnot_GetAttachmentPoints(annotation, i, corners):
            xs = corners.x1, corners.x2, corners.x3, corners.x4
            ys = corners.y1, corners.y2, corners.y3, corners.y4
            middle = (min(ys) + max(ys)) / 2
            yield Shape("rule", box_of(to_page, min(xs), middle - 0.25, max(xs), middle + 0.25), 0)


def _string_value(annotation: c.FPDF_ANNOTATION, key: bytes) -> str:
    """The string or name that an annotation has for a key."""
    return read_utf16(lambda buffer, size: c.FPDFAnnot_GetStringValue(annotation, key, buffer, size)).partition("\0")[0]
