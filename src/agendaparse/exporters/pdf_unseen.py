"""Find the parts of a PDF's pictures that none of its pages shows.

A part is seen if a page looks different without its picture. That one test holds for every crop and every cover. It is
made on a copy of the file in which each picture has one colour of its own, because white on white is seen too.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from io import BytesIO
from math import ceil, hypot
from typing import Final, NamedTuple

import pypdfium2.raw as c
from pikepdf import Array, Name, Object, Pdf, StreamDecodeLevel
from PIL import Image, ImageChops, ImageFilter, ImageOps
from pypdfium2 import PdfMatrix, PdfObject, PdfPage

from agendaparse.document import Box, Page
from agendaparse.exporters.pdf_annotations import child
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.masks import switched_off
from agendaparse.readers.pdf.matrix import Matrix, apply, compose, page_matrix
from agendaparse.readers.pdf.rendering import MAX_SIDE_PX, PIXELS_PER_POINT, Raster
from agendaparse.readers.source import from_bytes
from agendaparse.utils.grouping import group_pairs

MIN_UNSEEN_PT: Final = 4.0  # the side of a square that can hold a letter. A frame or typed text covers little of one
MIN_SIDE_PT: Final = 2.0  # a thinner picture may fall between the pixels of a rendering
MIN_LETTER_PX: Final = 8  # a picture with fewer pixels in both directions is a plain colour or a gradient
MASK_RIM_PX: Final = 2  # kept around what a mask shows: pictures are moved to whole pixels, and fine lines would thin

_COLOUR_STEP: Final = 0x9E3779  # odd, so that no colour repeats, and large in each channel
_NOT_ZERO: Final = [0, *[255] * 255]
_MOSTLY: Final = [*[0] * 128, *[255] * 128]


class _Placement(NamedTuple):
    """A page object that draws a picture, and the transformation from its unit square to the page as it is shown."""

    handle: int
    matrix: Matrix

    @property
    def size(self) -> tuple[float, float]:
        """The lengths of the picture's sides, in points."""
        return hypot(*self.matrix[:2]), hypot(*self.matrix[2:4])

    @property
    def box(self) -> Box:
        """Its bounds, at any angle."""
        xs, ys = zip(*(apply(self.matrix, x, y) for x in (0, 1) for y in (0, 1)), strict=True)
        return Box(min(xs), min(ys), max(xs), max(ys))


def unseen_parts(pdf: Pdf) -> Iterator[tuple[Object, Image.Image]]:
    """Yield each picture with unseen parts, and a grey picture of any size that is white at those parts."""
    pictures = _pictures_in(pdf)
    if not pictures:
        return
    probe, keys = _probe(pdf)
    rims = {key: MASK_RIM_PX if _has_mask(picture) else 0 for picture, key in zip(pictures, keys, strict=True)}
    unseen: dict[bytes, Image.Image | None] = {}  # None once all of a picture has been seen
    with opened_with_covers(from_bytes("", probe), None, range(1, len(pdf.pages) + 1)) as document:
        for index, original in enumerate(pdf.pages):
            if child(original.Resources, "/XObject").keys():
                with pdfium_lock(), closing(document[index]) as page:
                    _look_at(page, rims, unseen)
    for picture, key in zip(pictures, keys, strict=True):
        if (parts := unseen.get(key)) is not None:
            yield picture, parts


def _pictures_in(pdf: Pdf) -> list[Object]:
    """The pictures of the pages and of their forms that may show a letter, in an order that a copy keeps."""
    found: list[Object] = []
    visited = set()
    owners: list[Object] = [page.obj for page in pdf.pages]
    while owners:
        for _, drawn in sorted(child(child(owners.pop(), "/Resources"), "/XObject").items()):
            if drawn.objgen not in visited:
                visited.add(drawn.objgen)
                (found if drawn.get("/Subtype") == Name.Image else owners).append(drawn)
    return [picture for picture in found if max(size_of(picture)) >= MIN_LETTER_PX]


def size_of(picture: Object) -> tuple[int, int]:
    """The width and height of a picture in pixels."""
    return int(picture.get("/Width", 0)), int(picture.get("/Height", 0))


def _probe(pdf: Pdf) -> tuple[bytes, list[bytes]]:
    """A copy of a file with plain pictures, and the data of each, by which it is known among PDFium's objects."""
    with Pdf.open(BytesIO(_saved(pdf))) as probe:
        pictures = _pictures_in(probe)
        for number, picture in enumerate(pictures, 1):
            if not _is_its_own_mask(picture):
                _fill(picture, number * _COLOUR_STEP % 2**24)
        return _saved(probe), [picture.read_raw_bytes() for picture in pictures]


def _saved(pdf: Pdf) -> bytes:
    pdf.save(file := BytesIO(), compress_streams=False, stream_decode_level=StreamDecodeLevel.none)
    return file.getvalue()


def _has_mask(picture: Object) -> bool:
    return "/SMask" in picture or "/Mask" in picture or _is_its_own_mask(picture)


def _is_its_own_mask(picture: Object) -> bool:
    """Whether the pixels of a picture say where it is transparent, so that a plain one would cover more."""
    return bool(picture.get("/ImageMask") or picture.get("/SMaskInData")) or isinstance(picture.get("/Mask"), Array)


def _fill(picture: Object, colour: int) -> None:
    """Make a picture one pixel of a colour, and keep its mask."""
    picture.write(colour.to_bytes(3))
    picture.Width, picture.Height, picture.BitsPerComponent, picture.ColorSpace = 1, 1, 8, Name.DeviceRGB
    picture.Decode = [0, 1] * 3


def _look_at(page: PdfPage, rims: Mapping[bytes, int], unseen: dict[bytes, Image.Image | None]) -> None:
    """Reduce the `unseen` parts of each picture by what a page shows of it, with a rim of some pixels."""
    for key, placements in _placements(page).items():
        if key not in rims or (key in unseen and unseen[key] is None):
            continue
        for parts in _unseen_on_page(page, placements, rims[key]):
            if (before := unseen.setdefault(key, parts)) is not None:
                both = ImageChops.darker(before, parts.resize(before.size, Image.Resampling.NEAREST))
                unseen[key] = both if both.getbbox() else None


def _placements(page: PdfPage) -> Mapping[bytes, Sequence[_Placement]]:
    """The places at which a page draws pictures, by the data of each picture."""
    to_page = page_matrix(page.raw)
    return group_pairs(
        (bytes(one.get_data()), _Placement(bindings.address_of(one.raw), compose(_to_user_space(one).get(), to_page)))
        for one in page.get_objects([c.FPDF_PAGEOBJ_IMAGE])
    )


def _to_user_space(one: PdfObject) -> PdfMatrix:
    matrix = one.get_matrix()
    return matrix if one.container is None else matrix.multiply(_to_user_space(one.container))


def _unseen_on_page(page: PdfPage, placements: Sequence[_Placement], rim: int) -> Iterator[Image.Image]:
    """For each placement of one picture, a grey picture that is white where the page does not show it."""
    region = Box.around(placement.box for placement in placements)
    size = Page(0, *page.get_size())
    shown = Raster(page.raw, size, None, region, annotations=True)
    with switched_off([placement.handle for placement in placements]):
        without = Raster(page.raw, size, None, region, annotations=True)
    seen = _changed_pixels(shown, without).filter(ImageFilter.BoxBlur(rim)).point(_NOT_ZERO)
    left, top, _, _ = shown.nearest_pixels(Box(0, 0, 0, 0))
    to_pixels = (shown.scale, 0, 0, shown.scale, left, top)
    for placement in placements:
        if min(placement.size) * shown.scale < MIN_SIDE_PT * PIXELS_PER_POINT:
            yield Image.new("L", (1, 1))
        else:
            yield _unseen_of(placement, seen, to_pixels)


def _changed_pixels(shown: Raster, without: Raster) -> Image.Image:
    """White where two renderings differ at all. A picture that is off the page has no pixels to render."""
    if not shown.pixels:
        return Image.new("L", (1, 1))
    pictures = (Image.frombytes("RGB", (one.width, one.height), one.pixels, "raw", "BGRX") for one in (shown, without))
    return ImageChops.difference(*pictures).point(_NOT_ZERO * 3).convert("L").point(_NOT_ZERO)


def _unseen_of(placement: _Placement, seen: Image.Image, to_pixels: Matrix) -> Image.Image:
    """The parts of a picture that are not `seen` on the page and are large enough for a word, in its own upright."""
    scale = min(PIXELS_PER_POINT, MAX_SIDE_PX / max(placement.size))
    width, height = (ceil(side * scale) for side in placement.size)
    from_picture = (1 / width, 0, 0, -1 / height, 0, 1)
    xx, yx, xy, yy, x, y = compose(compose(from_picture, placement.matrix), to_pixels)
    upright = seen.transform((width, height), Image.Transform.AFFINE, (xx, xy, x, yx, yy, y))
    return _dense_parts(ImageChops.invert(upright), ceil(MIN_UNSEEN_PT * scale / 2))


def _dense_parts(unseen: Image.Image, radius: int) -> Image.Image:
    """Those unseen pixels that fill most of a square, as they do under a box or a scribble but not under a line."""
    spread = ImageFilter.BoxBlur(radius)
    centres = ImageOps.expand(unseen, radius).filter(spread).point(_MOSTLY)
    squares = ImageOps.crop(centres.filter(spread).point(_NOT_ZERO), radius)
    return ImageChops.darker(unseen, squares)
