"""Replace the pages of a PDF that hold more than they show by pictures, so that a copy passes no secret on."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from io import BytesIO
from typing import Final

from pikepdf import Array, Dictionary, Name, Object, Pdf, Stream
from pypdfium2 import PdfDocument

from agendaparse.document import Box, Page, Run
from agendaparse.document.source import STAMP_WORDS
from agendaparse.exporters.pdf_annotations import annotations_of
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.pdf import read_pdf
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.layers import layers_off
from agendaparse.readers.pdf.rendering import render_page, scale_within
from agendaparse.readers.pdf.text_pictures import MIN_HEIGHT_PT, joined_strips
from agendaparse.readers.source import Source

PIXELS_PER_POINT: Final = 200 / 72
MAX_PIXELS: Final = 30_000_000
JPEG_QUALITY: Final = 85
MIN_INSIDE: Final = 0.9  # of the width and of the height of a box that counts as inside another

_FONT: Final = "Helvetica"
_INVISIBLE: Final = 3  # a text rendering mode


def replace_by_pictures(pdf: Pdf, source: Source, password: str | None, numbers: Collection[int]) -> set[int]:
    """Replace those of some pages that hide something, and return their numbers.

    Args:
        pdf: The open source, which is changed in memory.
        source: The file.
        password: Its password.
        numbers: The PDF pages to check, from 1.
    """
    pages = read_pdf(source, password=password, engine="pdfium", ocr=False, pages=numbers).pages
    off = {layer.objgen for layer in layers_off(pdf)}
    hiding = [
        page
        for page in pages
        if _hides_words(page) or _hides_part_of_picture(page, pdf) or _has_layer(pdf.pages[page.number - 1].obj, off)
    ]
    if hiding:
        with opened_with_covers(source, password, [page.number for page in hiding]) as document:
            for page in hiding:
                _replace(page, document, pdf)
    return {page.number for page in hiding}


def _hides_words(page: Page) -> bool:
    """Whether a page has text that it does not show. Many have a hidden copy of their stamp, which tells nothing."""
    if page.invisible or page.redactions:
        return True
    shown = "".join("".join(run.text.split()) for run in page.shown_runs)
    return any("".join(run.text.split()) not in shown for run in page.runs if run.hidden)


def _hides_part_of_picture(page: Page, pdf: Pdf) -> bool:
    """Whether a scan or a screenshot is cropped by the page, or has something on it that may be a cover."""
    annotations = annotations_of(pdf.pages[page.number - 1].obj, pdf)
    is_annotated = any(annotation.get("/Subtype") != Name.Link for annotation in annotations)
    covers = [shape.box for shape in page.shapes if shape.kind in ("area", "drawing") or not shape.box.height]
    covers += [image.box for image in page.images]
    for picture in _pictures(page):
        is_cropped = not _is_inside(picture, Box(0, 0, page.width, page.height))
        narrower = (cover for cover in covers if cover.width < picture.width - 1)  # not its background or its strips
        if is_annotated or is_cropped or any(_is_inside(cover, picture) for cover in narrower):
            return True
    return False


def _pictures(page: Page) -> Iterator[Box]:
    """The pictures that may show words: not icons, nor backgrounds, which have more typed text than a label."""
    typed = [run for run in page.runs if not run.hidden]
    for box in joined_strips([image.box for image in page.images]):
        if min(box.width, box.height) >= MIN_HEIGHT_PT:
            labels = [run for run in typed if box.overlap(run.box)]
            words = sum(len(run.text.split()) for run in labels)
            if words <= STAMP_WORDS and all(_is_inside(run.box, box) for run in labels):
                yield box


def _is_inside(box: Box, other: Box) -> bool:
    return box.overlap_x(other) >= MIN_INSIDE * box.width and box.overlap_y(other) >= MIN_INSIDE * box.height


def _has_layer(page: Object, layers: set[tuple[int, int]]) -> bool:
    """Whether the resources or annotations of a page refer to any of some layers."""
    annotations = (one for one in page.get("/Annots", Array()) if isinstance(one, Dictionary))
    waiting = [page.get("/Resources"), *(annotation.get("/OC") for annotation in annotations)] if layers else []
    visited = set()
    while waiting:
        one = waiting.pop()
        if isinstance(one, Array | Dictionary | Stream) and not (one.is_indirect and one.objgen in visited):
            visited.add(one.objgen)
            waiting += one.as_list() if isinstance(one, Array) else [value for _, value in one.items()]
    return not layers.isdisjoint(visited)


def _replace(page: Page, document: PdfDocument, pdf: Pdf) -> None:
    """Leave nothing on a page but its picture, and an invisible copy of the words that it shows, for searching."""
    picture = render_page(document, page.number, scale_within(PIXELS_PER_POINT, page.width, page.height, MAX_PIXELS))
    picture.save(jpeg := BytesIO(), "JPEG", quality=JPEG_QUALITY)
    image = pdf.make_stream(jpeg.getvalue(), Subtype=Name.Image, Filter=Name.DCTDecode, ColorSpace=Name.DeviceRGB)
    image.Width, image.Height, image.BitsPerComponent = picture.width, picture.height, 8
    font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name(f"/{_FONT}"), Encoding=Name.WinAnsiEncoding)
    content = [f"q {page.width:f} 0 0 {page.height:f} 0 0 cm /Picture Do Q {_INVISIBLE} Tr".encode()]
    content += [_invisible_copy(run, page) for run in page.shown_runs if run.text.strip() and not run.askew]

    target = pdf.pages[page.number - 1].obj
    for key in target.keys() - {"/Type", "/Parent"}:
        del target[key]
    target.MediaBox = [0, 0, page.width, page.height]
    target.Resources = Dictionary(XObject=Dictionary(Picture=image), Font=Dictionary(Text=font))
    target.Contents = pdf.make_stream(b"\n".join(content))


def _invisible_copy(run: Run, page: Page) -> bytes:
    """The operators that put the text of a run in its place."""
    box = run.box
    x, y, along_x, along_y, length = {
        0: (box.x0, run.baseline, 1, 0, box.width),
        90: (run.baseline, box.top, 0, -1, box.height),
        180: (box.x1, run.baseline, -1, 0, box.width),
        270: (run.baseline, box.bottom, 0, 1, box.height),
    }[run.rotation]
    size = max(run.style.size, 1.0)
    stretch = 100 * length / (size * length_of(run.text.strip(), _FONT, False))
    matrix = f"{along_x} {along_y} {-along_y} {along_x} {x:f} {page.height - y:f}"
    words = f"{run.text.strip()} " if run.text[-1].isspace() else run.text.strip()
    return f"BT /Text {size:f} Tf {stretch:f} Tz {matrix} Tm <{words.encode('cp1252', 'replace').hex()}> Tj ET".encode()
