"""Show the source of a value: a strip of its page, with the cited box highlighted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import islice
from textwrap import shorten
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, runtime_checkable

from agendaparse.display.picture import SCALE, draw_text
from agendaparse.errors import UsageError
from agendaparse.models import Where
from agendaparse.readers import Source, SourceLike, only_paper, open_source, read
from agendaparse.readers.pdf import opened
from agendaparse.readers.pdf.rendering import count_pages, has_text, render_page
from agendaparse.utils.arguments import checks_types
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from PIL.Image import Image

MARGIN = 24.0  # points shown above and below the highlight
HIGHLIGHT = (255, 238, 120)  # darker colours on the page show through
MAX_PAGES = 12  # a person can be named on hundreds of pages of an archive
CAPTION_HEIGHT = 26  # pixels
CAPTION_FILL = "#eceff1"

# The attributes that hold the citations of a record, a hit or row, a person, an indicator and a meeting.
_CITING_ATTRIBUTES = ("where", "citation", "mentions", "points", "tellings")

Box = tuple[float, float, float, float]
_ROTATIONS: dict[tuple[str, int], int] = {}


@runtime_checkable
class Originals(Protocol):
    """A collection that can find the files of its packs, as an archive does."""

    def source(self, sha256: str) -> Source:
        """Return the file with this hash."""


class CitedPage(NamedTuple):
    """A PDF page. For a record from an archive, also the file's hash and a caption."""

    page: int
    pack: str | None = None
    name: str = ""


@checks_types()
def show_evidence(source: SourceLike | Originals, record: Any, *, password: str | None = None) -> Image:
    """Show where a record is printed.

    Args:
        source: The PDF that was parsed, as a path, bytes or a binary file. For a result from an archive, pass the
            archive, which finds the files.
        record: Any record that has `where`, or one `Where`; a hit, row, person, meeting or history from an archive;
            or a list of these.
        password: The password of an encrypted document.

    Returns:
        An image with a highlighted strip of each cited page. A notebook displays it.

    Raises:
        UsageError: The record cites no position in this file.
        SourceError: The file cannot be found or read.
        EncryptedError: The password is missing or wrong.
        DamagedError: The file cannot be opened.
    """
    from PIL import Image

    boxes_by_page = group_pairs(_cited_boxes(record))
    shown = dict(islice(boxes_by_page.items(), MAX_PAGES))
    strips: list[Image.Image] = []
    find = getattr(source, "source", None)  # an archive; importing its class needs the `archive` extra
    for pack in dict.fromkeys(cited.pack for cited in shown):
        file = find(pack) if find is not None and pack is not None else open_source(source)  # type: ignore[arg-type]
        if pack in (None, file.sha256):
            strips += _strips(file, {cited: boxes for cited, boxes in shown.items() if cited.pack == pack}, password)
    if not strips:
        raise UsageError(
            f"{shorten(repr(record), 120)} cites no position on a page of this file.",
            remedy="Give the PDF that it was parsed from. Formats without pages have no positions.",
        )
    if len(boxes_by_page) > MAX_PAGES:
        strips.append(_caption(f"… and {len(boxes_by_page) - MAX_PAGES} more pages", strips[0].width))
    image = Image.new("RGB", (max(strip.width for strip in strips), sum(strip.height for strip in strips)), "white")
    top = 0
    for strip in strips:
        image.paste(strip, (0, top))
        top += strip.height
    return image


def _cited_boxes(record: Any) -> Iterator[tuple[CitedPage, Box]]:
    """The cited pages and boxes of a record, or of the records it contains."""
    if isinstance(record, list | tuple):
        for one in record:
            yield from _cited_boxes(one)
    elif isinstance(record, Mapping):  # a row of an archive's table
        if record.get("page") and record.get("bbox"):
            yield CitedPage(record["page"], record.get("pack"), record.get("file") or ""), record["bbox"]
    elif getattr(record, "page", None) is not None and getattr(record, "bbox", None) is not None:
        pack = getattr(record, "pack", None)
        yield CitedPage(record.page, pack, str(record) if pack else ""), record.bbox
    elif not isinstance(record, Where):
        citations = next((getattr(record, name) for name in _CITING_ATTRIBUTES if hasattr(record, name)), ())
        yield from _cited_boxes(citations) if citations is not record else ()


def _strips(file: Source, boxes_by_page: dict[CitedPage, list[Box]], password: str | None) -> Iterator[Image]:
    with opened(only_paper(file), password, None, []) as document:
        for cited, boxes in boxes_by_page.items():
            if cited.page <= count_pages(document):
                page = render_page(document, cited.page, SCALE)
                if not has_text(document, cited.page):
                    page = page.rotate(-_ocr_rotation(file, cited.page, password), expand=True)
                if cited.name:
                    yield _caption(cited.name, page.width)
                yield _strip(page, boxes)


def _ocr_rotation(file: Source, number: int, password: str | None) -> int:
    """The degrees by which OCR rotated a scanned page. This needs OCR to run again, so it is cached."""
    if (file.sha256, number) not in _ROTATIONS:
        _ROTATIONS[file.sha256, number] = (
            read(file, password=password, pages=range(number, number + 1)).pages[0].ocr_rotation
        )
    return _ROTATIONS[file.sha256, number]


def _strip(page: Image, boxes: list[Box]) -> Image:
    from PIL import Image, ImageChops

    marker = Image.new("RGB", page.size, "white")
    for x0, top, x1, bottom in boxes:
        marker.paste(
            HIGHLIGHT, (int((x0 - 2) * SCALE), int((top - 2) * SCALE), int((x1 + 2) * SCALE), int((bottom + 2) * SCALE))
        )
    high = int(max(0.0, min(box[1] for box in boxes) - MARGIN) * SCALE)
    low = min(int((max(box[3] for box in boxes) + MARGIN) * SCALE), page.height)
    return ImageChops.darker(page, marker).crop((0, high, page.width, low))


def _caption(text: str, width: int) -> Image:
    """A caption for the strip below it."""
    from PIL import Image, ImageDraw

    caption = Image.new("RGB", (width, CAPTION_HEIGHT), CAPTION_FILL)
    draw_text(ImageDraw.Draw(caption), 8, 5, text, "black", CAPTION_FILL)
    return caption
