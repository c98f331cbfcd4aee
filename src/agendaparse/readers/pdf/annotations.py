"""Read the annotations that a viewer prints with a page: form values, notes, stamps, edits and marks for redaction.

They are not in the page's content. Most are added as runs and rules, so that layout treats them as printed.
"""

import ctypes
import re
from collections.abc import Callable, Container, Iterator
from functools import partial
from itertools import islice
from typing import Any

import pikepdf
import pypdfium2.raw as c

from agendaparse import limits
from agendaparse.document import Box, Furniture, Page, Run, Shape, Style
from agendaparse.document.content import ASCENT, DESCENT
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.pdf.edits import Insertion
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.metadata import read_utf16
from agendaparse.readers.pdf.objects import MAX_RULE_THICKNESS_PT
from agendaparse.readers.pdf.suspects import Paint
from agendaparse.readers.pdf.textpage import Rect
from agendaparse.runtime.interruptions import suppress_failures
from agendaparse.utils.grouping import group_by

FONT = "Helvetica"
DEFAULT_SIZE_PT = 11.0  # if the viewer is left to choose
MAX_SIZE_PT = 200.0  # for a size that the field declares
MAX_SIZE_SHARE = 0.75  # for a size that is chosen here, relative to the height of the field
LEADING = 1.15  # ems
FIRST_BASELINE = 0.85  # ems below the top of the first line
MARGIN_PT = 2.0  # between the edge of a field and its text
MAX_FORMATTED_CHARS = 10  # a longer part of a field's value is what fits in it, and not a rounded number
MAX_ANNOTATIONS = 5_000  # on one page
MAX_STAMPS = 100  # on one page
MAX_STAMP_CHARS = 200  # a longer text is pasted content
HIDDEN_FLAGS = 2 | 32  # Hidden and NoView

_TICK_BOXES = ("☐", "☒")
_SHAPES = (c.FPDF_ANNOT_LINE, c.FPDF_ANNOT_POLYLINE, c.FPDF_ANNOT_POLYGON)
_MARKS = (c.FPDF_ANNOT_STRIKEOUT, c.FPDF_ANNOT_REDACT, c.FPDF_ANNOT_CARET, *_SHAPES)
_STAMPS = (c.FPDF_ANNOT_STAMP, c.FPDF_ANNOT_WATERMARK)
_NOT_COVERING = (c.FPDF_ANNOT_LINK, c.FPDF_ANNOT_POPUP, c.FPDF_ANNOT_TEXT, c.FPDF_ANNOT_CARET)  # a note's icon moves
_COVERING = frozenset(range(c.FPDF_ANNOT_REDACT + 1)).difference(_NOT_COVERING)
_WORD_OF_NAME = re.compile("[A-Z][a-z]+")  # "SBNotForPublicRelease"
_FONT_SIZE = re.compile(r"(?<![\d.])(\d+\.?\d*|\.\d+)\s+Tf")


def add_marks(page: c.FPDF_PAGE, to_page: Matrix, result: Page, structure: pikepdf.Pdf | None) -> list[Insertion]:
    """Add the strike-outs and marks for redaction of an open page to `result`, and return its insertions."""
    insertions = []
    for annotation, kind in _visible(page, _MARKS):
        entries = _entries(structure, result.number, c.FPDFPage_GetAnnotIndex(page, annotation))
        if kind == c.FPDF_ANNOT_STRIKEOUT:
            for left, bottom, right, top in _marked_areas(annotation, entries):
                middle = (bottom + top) / 2
                result.shapes.append(Shape("rule", box_of(to_page, (left, middle - 0.25, right, middle + 0.25)), 0))
        elif kind == c.FPDF_ANNOT_REDACT:
            areas = _marked_areas(annotation, entries)
            _paint_white(annotation, " ".join(f"{x:f} {y:f} {x1 - x:f} {y1 - y:f} re f" for x, y, x1, y1 in areas))
            result.redactions += [box_of(to_page, area) for area in areas]
        elif kind != c.FPDF_ANNOT_CARET:
            _draw_cover(annotation, entries)
        elif words := " ".join(_string_value(annotation, b"Contents").split()):
            insertions.append(Insertion(words, box_of(to_page, _rect(annotation))))
    return insertions


def add_typed_text(
    page: c.FPDF_PAGE,
    to_page: Matrix,
    result: Page,
    forms: c.FPDF_FORMHANDLE | None,
    read_flattened: Callable[[], Page | None],
) -> None:
    """Add the form fields and typed notes of an open page to `result`.

    Args:
        page: The open page.
        to_page: Transformation from user space to the page as it is read.
        result: The page's own content.
        forms: The document's form environment, if any.
        read_flattened: Reads the page with its annotations as content.
    """
    left = limits.MAX_ANNOTATION_CHARACTERS
    own: set[tuple[str, Box]] | None = None
    for annotation, kind in _visible(page, (c.FPDF_ANNOT_WIDGET, c.FPDF_ANNOT_FREETEXT)):
        box = box_of(to_page, _rect(annotation))
        if left >= 0 and box.overlap(Box(0, 0, result.width, result.height)):
            is_field = kind == c.FPDF_ANNOT_WIDGET
            text = _field_value(annotation, forms) if is_field else _string_value(annotation, b"Contents").strip()
            if text and text not in _TICK_BOXES and (flat := read_flattened()):
                own = own or {(run.text, run.box) for run in result.runs + result.invisible}
                shown, covered = (_drawn_in(box, runs, own) for runs in (flat.runs, flat.invisible))
                result.invisible += covered
                is_marked = any(box.overlap(area) for area in result.redactions)
                is_covered = bool(covered) or is_marked
                chosen = _chosen_options(annotation, forms) if forms and is_field and not is_covered else ""
                text = chosen or _as_shown(text, shown, is_covered=is_covered)
            result.runs.extend(_text_runs(annotation, text[:left], box))
            if (left := left - len(text)) < 0:
                result.problem = (
                    f"The notes and fields of the page have more than {limits.MAX_ANNOTATION_CHARACTERS:,} characters; "
                    "the rest was not read."
                )


def read_stamps(
    page: c.FPDF_PAGE, to_page: Matrix, content: Page, read_flattened: Callable[[], Page | None]
) -> Iterator[Furniture]:
    """Yield the words of each stamp and watermark that a PDF editor has put over the `content` of an open page."""
    own: set[tuple[str, Box]] | None = None
    for annotation, _ in islice(_visible(page, _STAMPS), MAX_STAMPS):
        box = box_of(to_page, _rect(annotation))
        if box.overlap(Box(0, 0, content.width, content.height)):
            flat = read_flattened()
            own = own or {(run.text, run.box) for run in content.runs + content.invisible}
            by_style = group_by(_drawn_in(box, flat.runs, own) if flat else (), lambda run: run.style)
            for text in list(map(_stamped_text, by_style.values())) or _marks_in_names(annotation):
                if 0 < len(text) <= MAX_STAMP_CHARS:
                    yield Furniture("watermark", text, content.number, box)


def _stamped_text(runs: list[Run]) -> str:
    """The text of a stamp. A slanted one may be drawn letter by letter."""
    separator = "" if all(len(run.text.strip()) == 1 for run in runs) else " "
    return " ".join(separator.join(run.text for run in runs).split())


def _marks_in_names(stamp: c.FPDF_ANNOTATION) -> list[str]:
    """What a stamp without text is called, if that is a mark of privacy. Other names are often a program's default."""
    name = " ".join(_WORD_OF_NAME.findall(_string_value(stamp, b"Name")))
    return list(filter(has_mark, (name, _string_value(stamp, b"Subj"))))


def _drawn_in(box: Box, runs: list[Run], own: set[tuple[str, Box]]) -> list[Run]:
    """The runs of a flattened page that the annotation in a box draws. `own` are those of the page itself."""
    inside = [run for run in runs if run.in_xobject and box.overlap(run.box) and box.top < run.box.mid_y < box.bottom]
    return [run for run in inside if (run.text, run.box) not in own]


def _chosen_options(field: c.FPDF_ANNOTATION, forms: c.FPDF_FORMHANDLE) -> str:
    """The names of the options that are selected in a list, which also shows the others."""
    options = range(min(c.FPDFAnnot_GetOptionCount(forms, field), MAX_ANNOTATIONS))
    chosen = [option for option in options if c.FPDFAnnot_IsOptionSelected(forms, field, option)]
    names = (read_utf16(partial(c.FPDFAnnot_GetOptionLabel, forms, field, option)) for option in chosen)
    return ", ".join(name.partition("\0")[0] for name in names)


def _as_shown(stored: str, runs: list[Run], *, is_covered: bool) -> str:
    """The text that a field shows: the name for a code, or a formatted number. A field that scrolls shows it all."""
    shown = " ".join(" ".join(run.text for run in runs).split())
    is_as_stored = "".join(shown.split()) in "".join(stored.split()) and len(shown) > MAX_FORMATTED_CHARS
    is_legible = any(map(str.isalnum, shown)) and shown.isprintable() and "\ufffd" not in shown
    is_same = shown.replace(" ", "") == "".join(stored.split())
    return shown if is_covered or (is_legible and not is_as_stored and not is_same) else stored


def covering_paints(page: c.FPDF_PAGE, to_page: Matrix) -> list[Paint]:
    """The annotations that may be painted over the text of an open page."""
    return [
        Paint("scribble" if kind == c.FPDF_ANNOT_INK else "area", box_of(to_page, _rect(annotation)))
        for annotation, kind in _visible(page, _COVERING)
    ]


def has_fields(page: c.FPDF_PAGE) -> bool:
    """Whether an open page shows a form field."""
    return bool(list(_visible(page, (c.FPDF_ANNOT_WIDGET,))))


def simplify_flags(page: c.FPDF_PAGE) -> None:
    """Flag each annotation of an open page as only hidden or not. Flattening reads other flags unlike a viewer."""
    for index in range(c.FPDFPage_GetAnnotCount(page)):
        if annotation := c.FPDFPage_GetAnnot(page, index):
            flags = c.FPDF_ANNOT_FLAG_HIDDEN if _is_hidden(annotation) else c.FPDF_ANNOT_FLAG_NONE
            c.FPDFAnnot_SetFlags(annotation, flags)
            c.FPDFPage_CloseAnnot(annotation)


def _entries(structure: pikepdf.Pdf | None, number: int, position: int) -> dict[str, Any]:
    """The dictionary of an annotation on a PDF page. PDFium gives only some of its entries."""
    with suppress_failures(*STRUCTURE_ERRORS):
        return dict(structure.pages[number - 1].Annots[position].items()) if structure else {}
    return {}


def _marked_areas(mark: c.FPDF_ANNOTATION, entries: dict[str, Any]) -> list[Rect]:
    """The stretches of text that an annotation marks, or else its box."""
    with suppress_failures(*STRUCTURE_ERRORS):
        numbers = list(map(float, islice(entries.get("/QuadPoints", ()), 8 * MAX_ANNOTATIONS)))
        corners = [(numbers[at : at + 8 : 2], numbers[at + 1 : at + 8 : 2]) for at in range(0, len(numbers), 8)]
        return [(min(xs), min(ys), max(xs), max(ys)) for xs, ys in corners] or [_rect(mark)]
    return [_rect(mark)]


def _draw_cover(shape: c.FPDF_ANNOTATION, entries: dict[str, Any]) -> None:
    """Draw an opaque polygon or thick line that has no appearance. Viewers do, but PDFium does not."""
    with suppress_failures(*STRUCTURE_ERRORS):
        x, y, *others = map(float, entries.get("/L") or entries["/Vertices"])
        path = " ".join(f"{x:f} {y:f} l" for x, y in zip(others[::2], others[1::2], strict=True))
        width = float(entries.get("/BS", {}).get("/W", 1))
        is_filled = entries["/Subtype"] == "/Polygon" and len(entries.get("/IC", ())) > 0
        if "/AP" not in entries and entries.get("/CA", 1) == 1 and (is_filled or width > MAX_RULE_THICKNESS_PT):
            _paint_white(shape, f"{width:f} w {x:f} {y:f} m {path} {'b' if is_filled else 'S'}")


def _paint_white(mark: c.FPDF_ANNOTATION, paths: str) -> None:
    """Make a mark a cover in the open document, so that neither the test of visibility nor OCR sees under it."""
    stream = ctypes.create_string_buffer(f"1 g 1 G {paths}\0".encode("utf-16-le"))
    c.FPDFAnnot_SetAP(mark, c.FPDF_ANNOT_APPEARANCEMODE_NORMAL, ctypes.cast(stream, c.FPDF_WIDESTRING))
    c.FPDFAnnot_SetFlags(mark, c.FPDF_ANNOT_FLAG_NONE)


def _rect(annotation: c.FPDF_ANNOTATION) -> Rect:
    rect = c.FS_RECTF()
    c.FPDFAnnot_GetRect(annotation, rect)
    return rect.left, rect.bottom, rect.right, rect.top


def _visible(page: c.FPDF_PAGE, kinds: Container[int]) -> Iterator[tuple[c.FPDF_ANNOTATION, int]]:
    """Yield each visible annotation of some subtypes, and its subtype. It is open until the next is yielded."""
    for i in range(min(c.FPDFPage_GetAnnotCount(page), MAX_ANNOTATIONS)):
        if annotation := c.FPDFPage_GetAnnot(page, i):
            try:
                kind = c.FPDFAnnot_GetSubtype(annotation)
                if kind in kinds and (kind == c.FPDF_ANNOT_REDACT or not _is_hidden(annotation)):
                    yield annotation, kind
            finally:
                c.FPDFPage_CloseAnnot(annotation)


def _is_hidden(annotation: c.FPDF_ANNOTATION) -> bool:
    return bool(c.FPDFAnnot_GetFlags(annotation) & HIDDEN_FLAGS)


def _text_runs(annotation: c.FPDF_ANNOTATION, text: str, box: Box) -> Iterator[Run]:
    """The text of a field or note, as one run for each line."""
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
        return _TICK_BOXES[state != "Off"]
    is_password = forms and c.FPDFAnnot_GetFormFieldFlags(forms, field) & c.FPDF_FORMFLAG_TEXT_PASSWORD
    if is_password or _string_value(field, b"FT") in ("Btn", "Sig"):
        return ""
    shared = partial(c.FPDFAnnot_GetFormFieldValue, forms, field)  # by several widgets, and stored in their parent
    return (_string_value(field, b"V") or (read_utf16(shared).partition("\0")[0] if forms else "")).strip()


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


def _string_value(annotation: c.FPDF_ANNOTATION, key: bytes) -> str:
    """The string or name that an annotation has for a key."""
    return read_utf16(partial(c.FPDFAnnot_GetStringValue, annotation, key)).partition("\0")[0]
