"""Replace the pages of a PDF that hide words by pictures, so that a copy passes no secret on."""

from collections.abc import Collection, Sequence
from io import BytesIO
from typing import Final

from pikepdf import Array, Dictionary, Name, Object, Pdf, Stream, String
from pypdfium2 import PdfDocument

from agendaparse.document import Link, Page, Run
from agendaparse.document.source import STAMP_MARGIN
from agendaparse.exporters.pdf_annotations import annotations_of
from agendaparse.exporters.pdf_text_layer import text_layer
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.encodings import repair_characters
from agendaparse.readers.pdf.layers import layers_off
from agendaparse.readers.pdf.pages import open_file, read_pages
from agendaparse.readers.pdf.rendering import render_page, scale_within
from agendaparse.readers.source import Source

PIXELS_PER_POINT: Final = 200 / 72
MAX_PIXELS: Final = 16_000_000
MAX_SIDE_PX: Final = 65_000  # of a JPEG file
JPEG_QUALITY: Final = 85
MAX_PAGE_DIGITS: Final = 3

_FILLERS: Final = " -–—'’"  # a sheet has them in its empty cells, and often clips them away


def replace_by_pictures(pdf: Pdf, source: Source, password: str | None, numbers: Collection[int]) -> set[int]:
    """Replace those of some pages that hide words, and return their numbers.

    Args:
        pdf: The open source, which is changed in memory.
        source: The file.
        password: Its password.
        numbers: The PDF pages to check, from 1.
    """
    with open_file(source, password, []) as file:
        pages = list(read_pages(file, sorted(numbers)))
        repair_characters(pages, file.structure)
    off = {layer.objgen for layer in layers_off(pdf)}
    hiding = [
        page
        for page in pages
        if _hides_words(page) or _hides_value(page, pdf) or _has_layer(pdf.pages[page.number - 1].obj, off)
    ]
    if hiding:
        with opened_with_covers(source, password, [page.number for page in hiding]) as document:
            for page in hiding:
                _replace(page, document, pdf)
    return {page.number for page in hiding}


def _hides_words(page: Page) -> bool:
    """Whether a page has text that it does not show. Many have a hidden copy of their stamp, which tells nothing."""
    if page.redactions or (page.problem and page.runs):  # the rest of it was not tested
        return True
    unseen = [run for run in page.unseen_runs if run.text.strip(_FILLERS)]
    if not unseen or (len(unseen) == 1 and _is_page_number(unseen[0], page)):
        return False
    if page.invisible or any(_is_in_body(run, page) for run in unseen):
        return True
    return not _shows_all(page, [run.text for run in unseen])


def _is_page_number(run: Run, page: Page) -> bool:
    """Whether a run in a margin is the page's own number, or a short one that is alone on its line under a picture.

    The picture must be wide, as on a cover. A bar or a patch may hide an age or a price.
    """
    if _is_in_body(run, page):
        return False
    number = run.text.strip()
    if number == str(page.number):
        return True
    wide = (image.box for image in page.images if image.box.width > page.width / 2)
    is_under_picture = any(box.contains(run.box.mid_x, run.box.mid_y) for box in wide)
    is_alone = not any(other.text.strip() and other.box.overlap_y(run.box) > 0 for other in page.shown_runs)
    return is_under_picture and is_alone and number.isdecimal() and len(number) <= MAX_PAGE_DIGITS


def _hides_value(page: Page, pdf: Pdf) -> bool:
    """Whether a form field stores another text than it shows."""
    values = (annotation.get("/V") for annotation in annotations_of(pdf.pages[page.number - 1].obj, pdf))
    return not _shows_all(page, [str(value) for value in values if isinstance(value, String)])


def _is_in_body(run: Run, page: Page) -> bool:
    return STAMP_MARGIN < run.box.mid_y / page.height < 1 - STAMP_MARGIN


def _shows_all(page: Page, texts: Sequence[str]) -> bool:
    """Whether the visible text of a page contains each of some texts, with any spaces and commas."""
    shown = "".join(_without_separators(run.text) for run in page.shown_runs)
    return all(_without_separators(text) in shown for text in texts)


def _without_separators(text: str) -> str:
    """A form field stores 24663 and shows £24,663."""
    return "".join(text.replace(",", "").split())


def _has_layer(page: Object, layers: set[tuple[int, int]]) -> bool:
    """Whether the resources or annotations of a page refer to any of some layers."""
    if not layers:
        return False
    waiting = [page.get("/Resources")]
    waiting += [one.get("/OC") for one in page.get("/Annots", Array()) if isinstance(one, Dictionary)]
    visited = set()
    while waiting:
        one = waiting.pop()
        if not isinstance(one, Array | Dictionary | Stream) or (one.is_indirect and one.objgen in visited):
            continue
        visited.add(one.objgen)
        waiting += one.as_list() if isinstance(one, Array) else [value for _, value in one.items()]
    return not layers.isdisjoint(visited)


def _replace(page: Page, document: PdfDocument, pdf: Pdf) -> None:
    """Leave nothing on a page but its picture, its links, and an invisible copy of its words for searching."""
    scale = min(PIXELS_PER_POINT, MAX_SIDE_PX / max(page.width, page.height))
    picture = render_page(document, page.number, scale_within(scale, page.width, page.height, MAX_PIXELS))
    picture.save(jpeg := BytesIO(), "JPEG", quality=JPEG_QUALITY)
    image = pdf.make_stream(jpeg.getvalue(), Subtype=Name.Image, Filter=Name.DCTDecode, ColorSpace=Name.DeviceRGB)
    image.Width, image.Height, image.BitsPerComponent = picture.width, picture.height, 8
    words, fonts = text_layer(page, pdf)

    target = pdf.pages[page.number - 1].obj
    for key in target.keys() - {"/Type", "/Parent"}:
        del target[key]
    target.MediaBox = [0, 0, page.width, page.height]
    target.Resources = Dictionary(XObject=Dictionary(Picture=image), Font=fonts)
    target.Contents = pdf.make_stream(f"q {page.width:f} 0 0 {page.height:f} 0 0 cm /Picture Do Q\n".encode() + words)
    target.Annots = [_link(link, page) for link in page.links if link.uri]


def _link(link: Link, page: Page) -> Dictionary:
    x0, top, x1, bottom = link.box
    area = [x0, page.height - bottom, x1, page.height - top]
    return Dictionary(Subtype=Name.Link, Rect=area, Border=[0, 0, 0], A=Dictionary(S=Name.URI, URI=link.uri))
