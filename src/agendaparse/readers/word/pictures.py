"""Recognise the pictures of tables in a Word file, so that none is lost in silence.

They are not read. The file does not show what lies on a picture, so OCR could reveal words that a bar covers.
"""

from __future__ import annotations

import io
import struct
from collections.abc import Iterator
from typing import TYPE_CHECKING

from agendaparse.document import Notice
from agendaparse.readers.pictures.appearance import MAX_PIXELS, MAX_SOURCE_PIXELS, TABLES, content_of, may_be_table
from agendaparse.readers.word.icons import points
from agendaparse.readers.word.markup import DRAWING, R
from agendaparse.readers.word.package import Package
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import reraise_interruption

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MIN_METAFILE_WIDTH = 250.0  # points; a narrower one is a logo, unless it has text
MIN_METAFILE_TEXTS = 4  # the cells of the smallest table
MAX_METAFILE_RECORDS = 10_000  # that are searched for text

_BITMAPS = ("PNG", "JPEG", "GIF", "BMP", "TIFF")
_METAFILES = (".emf", ".wmf")  # Excel's "copy as picture", which only Windows can draw
_EMF_RECORD = struct.Struct("<II")  # its type and its size in bytes
_EMF_TEXT = 84  # the type EMR_EXTTEXTOUTW


def pictured_tables(package: Package) -> Iterator[Notice]:
    """A notice for each picture in the body that looks like a table."""
    relations = package.relations(package.main)
    looked_at: set[str] = set()
    for number, blip in enumerate(package.body().iter(f"{DRAWING}blip"), 1):
        _, name = relations.get(blip.get(R + "embed") or "", ("", ""))
        width, height = _size(blip)
        if name not in looked_at and may_be_table(width, height):
            checkpoint()
            looked_at.add(name)
            is_letterhead = number == 1 and _is_above_text(blip)
            if _may_show_table(package, name, width, height, is_letterhead=is_letterhead):
                message = f"Picture {number} of the text may show a table, and was not read. Save the file as a PDF."
                yield Notice("picture-not-read", message)


def _size(blip: Element) -> tuple[float, float]:
    """The printed width and height of a picture, in points."""
    extents = (frame.find("{*}extent") for frame in blip.iterancestors("{*}inline", "{*}anchor"))
    extent = next(extents, None)
    return (0.0, 0.0) if extent is None else (points(extent.get("cx")), points(extent.get("cy")))


def _is_above_text(blip: Element) -> bool:
    return not blip.xpath("boolean(preceding::*[local-name() = 't'])")


def _may_show_table(package: Package, name: str, width: float, height: float, *, is_letterhead: bool) -> bool:
    """Whether a picture is probably a table, or cannot be judged and is no letterhead."""
    from PIL import Image  # slow to import

    if name.lower().endswith(_METAFILES):
        return width >= MIN_METAFILE_WIDTH or _count_texts(package.content(name) or b"") >= MIN_METAFILE_TEXTS
    scale = min(1, (MAX_PIXELS / (width * height)) ** 0.5)
    size = max(round(width * scale), 1), max(round(height * scale), 1)
    try:
        with Image.open(io.BytesIO(package.content(name) or b""), formats=_BITMAPS) as picture:
            picture.draft("RGB", size)
            if picture.width * picture.height > MAX_SOURCE_PIXELS:
                return not is_letterhead
            printed = picture.convert("RGBA").resize(size, Image.Resampling.HAMMING)
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError) as error:
        reraise_interruption(error)
        return not is_letterhead
    on_paper = Image.alpha_composite(Image.new("RGBA", size, "white"), printed)
    return content_of(on_paper.convert("L")) in TABLES


def _count_texts(metafile: bytes) -> int:
    """The number of texts that the first records of an enhanced metafile draw."""
    count = start = 0
    for _ in range(MAX_METAFILE_RECORDS):
        if start + _EMF_RECORD.size > len(metafile):
            break
        kind, size = _EMF_RECORD.unpack_from(metafile, start)
        count += kind == _EMF_TEXT
        start += size
    return count
