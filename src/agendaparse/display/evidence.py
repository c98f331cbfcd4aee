"""The proof of a value: the strip of the page it was read from, with its place marked."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from textwrap import shorten
from typing import TYPE_CHECKING, Any, NamedTuple

from agendaparse.display.picture import SCALE, write
from agendaparse.errors import UsageError
from agendaparse.models import Where
from agendaparse.readers import Source, SourceLike, open_source, read
from agendaparse.readers.pdf import opened
from agendaparse.readers.pdf.rendering import count_pages, has_text, render_page

if TYPE_CHECKING:
    from PIL.Image import Image

    from agendaparse.archive.reader import Archive

MARGIN = 24.0  # points of the page shown above and below the place
MARKER = (255, 238, 120)  # of a highlighter; darker colours of the page stay as they are
MOST = 12  # pages shown of somebody who is named all over an archive
BAND, GREY = 26, "#eceff1"  # pixels of the line that names the page, and its ground

# Where a record says its places: of a result, a hit or a row, a person, an indicator, a meeting.
_PLACED = ("where", "citation", "mentions", "points", "tellings")

Box = tuple[float, float, float, float]
_TURNED: dict[tuple[str, int], int] = {}


class Spot(NamedTuple):
    """A page; of an archive's record also the file, and the page in words."""

    page: int
    pack: str | None = None
    name: str = ""


def show_evidence(source: SourceLike | Archive, record: Any, *, password: str | None = None) -> Image:
    """Show where something is printed.

    Args:
        source: The PDF that was parsed: a path, bytes, or a file open in binary mode. For what an archive gave, the
            archive: it finds the files.
        record: Anything of a result that has `where`, or one place of it; a hit, person, meeting or history of an
            archive, or a list of such.
        password: What opens an encrypted document.

    Returns:
        A picture, which a notebook shows by itself: the strip of each page with the place marked, one below the other.

    Raises:
        UsageError: The record has no place on a page of this file.
        SourceError: The file cannot be found or read.
        EncryptedError: It is locked, and no password or a wrong one was given.
        DamagedError: It cannot be opened.
    """
    from PIL import Image

    places: dict[Spot, list[Box]] = {}
    for spot, box in _places(record):
        places.setdefault(spot, []).append(box)
    shown = dict(islice(places.items(), MOST))
    strips: list[Image.Image] = []
    find = getattr(source, "source", None)  # an archive, which need not be installed
    for pack in dict.fromkeys(spot.pack for spot in shown):
        file = find(pack) if find is not None and pack is not None else open_source(source)  # type: ignore[arg-type]
        if pack in (None, file.sha256):
            strips += _strips(file, {spot: boxes for spot, boxes in shown.items() if spot.pack == pack}, password)
    if not strips:
        raise UsageError(
            f"{shorten(repr(record), 120)} has no place on a page of this file.",
            remedy="Give the PDF that it was parsed from. What was read from a file without pages has no place.",
        )
    if len(places) > MOST:
        strips.append(_band(f"… and {len(places) - MOST} pages more", strips[0].width))
    whole = Image.new("RGB", (max(strip.width for strip in strips), sum(strip.height for strip in strips)), "white")
    top = 0
    for strip in strips:
        whole.paste(strip, (0, top))
        top += strip.height
    return whole


def _places(record: Any) -> Iterator[tuple[Spot, Box]]:
    """The places of a record, and of all that it is made of."""
    if isinstance(record, list | tuple):
        for one in record:
            yield from _places(one)
    elif getattr(record, "page", None) is not None and getattr(record, "bbox", None) is not None:
        pack = getattr(record, "pack", None)
        yield Spot(record.page, pack, str(record) if pack else ""), record.bbox
    elif not isinstance(record, Where):
        held = next((getattr(record, name) for name in _PLACED if hasattr(record, name)), ())
        yield from _places(held) if held is not record else ()


def _strips(file: Source, places: dict[Spot, list[Box]], password: str | None) -> Iterator[Image]:
    with opened(file, password, None, []) as document:
        for spot, boxes in places.items():
            if spot.page <= count_pages(document):
                page = render_page(document, spot.page, SCALE)
                if not has_text(document, spot.page):
                    page = page.rotate(-_turned(file, spot.page, password), expand=True)
                if spot.name:
                    yield _band(spot.name, page.width)
                yield _strip(page, boxes)


def _turned(file: Source, number: int, password: str | None) -> int:
    """Degrees that a scanned page was turned by to be read: only reading it anew can tell, which is done once."""
    if (file.sha256, number) not in _TURNED:
        _TURNED[file.sha256, number] = (
            read(file, password=password, pages=range(number, number + 1)).pages[0].ocr_rotation
        )
    return _TURNED[file.sha256, number]


def _strip(page: Image, boxes: list[Box]) -> Image:
    from PIL import Image, ImageChops

    marker = Image.new("RGB", page.size, "white")
    for x0, top, x1, bottom in boxes:
        marker.paste(
            MARKER, (int((x0 - 2) * SCALE), int((top - 2) * SCALE), int((x1 + 2) * SCALE), int((bottom + 2) * SCALE))
        )
    high = int(max(0.0, min(box[1] for box in boxes) - MARGIN) * SCALE)
    low = min(int((max(box[3] for box in boxes) + MARGIN) * SCALE), page.height)
    return ImageChops.darker(page, marker).crop((0, high, page.width, low))


def _band(text: str, width: int) -> Image:
    """A line that names the page below it."""
    from PIL import Image, ImageDraw

    band = Image.new("RGB", (width, BAND), GREY)
    write(ImageDraw.Draw(band), 8, 5, text, "black", GREY)
    return band
