"""Blank the parts of a PDF's pictures that are cropped off or covered, so that a copy does not pass them on."""

import zlib
from contextlib import closing
from io import BytesIO
from typing import Final

from pikepdf import Array, Dictionary, Name, Object, Pdf, Stream
from PIL import Image, ImageChops, ImageStat
from pypdfium2 import PdfDocument

from agendaparse.exporters.pdf_annotations import only
from agendaparse.exporters.pdf_unseen import size_of, unseen_parts
from agendaparse.readers.invisible import SAME_COLOUR
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.rendering import scale_within

MAX_PIXELS: Final = 40_000_000  # a larger picture is reduced when it is blanked; an A4 scan at 600 dpi is not
MAX_JPEG_SIDE_PX: Final = 65_000
JPEG_QUALITY: Final = 90

_PIXEL_KEYS: Final = frozenset(
    "/Subtype /Width /Height /BitsPerComponent /ColorSpace /Decode /Filter /DecodeParms /ImageMask /SMaskInData".split()
)
_KEPT_KEYS: Final = frozenset("/Type /Subtype /Length /SMask /Mask /ImageMask /Interpolate /Intent /Matte /OC".split())
_CLEAR: Final = (255, 255, 255, 0)
_WHOLLY: Final = [*[0] * 255, 255]


def blank_unseen_parts(pdf: Pdf) -> None:
    """Change the pictures of a PDF, whose resources must have been pruned. Its pages look as they did."""
    for page in pdf.pages:
        page.externalize_inline_images()
    for picture, unseen in list(unseen_parts(pdf)):
        _blank(picture, unseen, _CLEAR, pdf)
        for key, transparent in (("/SMask", (0, 0, 0, 255)), ("/Mask", _CLEAR)):
            if isinstance(mask := picture.get(key), Stream):  # which may have the shapes of the letters
                picture[key] = mask = _copy_of(mask, pdf)  # other pictures may share it
                _blank(mask, unseen, transparent, pdf)


def _copy_of(mask: Object, pdf: Pdf) -> Object:
    return pdf.make_stream(mask.read_raw_bytes(), only(mask, _PIXEL_KEYS | _KEPT_KEYS - {"/Length"}))


def _blank(picture: Object, unseen: Image.Image, colour: tuple[int, int, int, int], pdf: Pdf) -> None:
    """Fill those pixels of a picture or mask that are wholly unseen, unless they have one colour already."""
    pixels = _decoded(picture, pdf)
    where = unseen.resize(pixels.size, Image.Resampling.BOX).point(_WHOLLY)
    if all(high - low <= SAME_COLOUR for low, high in ImageStat.Stat(pixels, where).extrema):
        return
    is_opaque = pixels.getchannel("A").getextrema() == (255, 255)
    pixels.paste(colour, mask=where)
    is_lossy = any(name in repr(picture.get("/Filter")) for name in ("/DCT", "/JPX"))
    for key in picture.keys() - _KEPT_KEYS:
        del picture[key]
    if picture.get("/ImageMask"):
        _write(picture, ImageChops.invert(pixels.getchannel("A")).convert("1", dither=Image.Dither.NONE))
        del picture["/ColorSpace"]
        return
    _write(picture, _in_fewest_colours(pixels.convert("RGB")), is_lossy=is_lossy)
    if isinstance(picture.get("/Mask"), Array):
        del picture["/Mask"]
    if not is_opaque:
        picture.SMask = pdf.make_stream(b"", Subtype=Name.Image)
        _write(picture.SMask, pixels.getchannel("A"))


def _decoded(picture: Object, pdf: Pdf) -> Image.Image:
    """The pixels of a picture in RGBA, without its separate masks. PDFium draws it, as it knows every format."""
    bare = pdf.make_stream(picture.read_raw_bytes(), only(picture, _PIXEL_KEYS))
    if isinstance(transparent_colours := picture.get("/Mask"), Array):
        bare.Mask = transparent_colours
    scale = scale_within(1.0, *size_of(picture), MAX_PIXELS)
    width, height = (max(round(side * scale), 1) for side in size_of(picture))
    with Pdf.new() as sheet:
        page = sheet.add_blank_page()
        page.MediaBox = [0, 0, width, height]
        page.Resources = Dictionary(XObject=Dictionary(Picture=sheet.copy_foreign(bare)))
        page.Contents = sheet.make_stream(f"{width} 0 0 {height} 0 0 cm /Picture Do".encode())
        sheet.save(file := BytesIO(), compress_streams=False)
    with pdfium_lock(), closing(PdfDocument(file.getvalue())) as document:
        pixels: Image.Image = document[0].render(fill_color=_CLEAR).to_pil().convert("RGBA")
    return pixels


def _in_fewest_colours(pixels: Image.Image) -> Image.Image:
    """An RGB picture in grey, or in black and white, if that loses nothing."""
    grey = pixels.convert("L")
    if ImageChops.difference(pixels, grey.convert("RGB")).getbbox():
        return pixels
    return grey if any(grey.histogram()[1:255]) else grey.convert("1")


def _write(picture: Object, pixels: Image.Image, *, is_lossy: bool = False) -> None:
    if is_lossy and pixels.mode != "1" and max(pixels.size) <= MAX_JPEG_SIDE_PX:
        pixels.save(jpeg := BytesIO(), "JPEG", quality=JPEG_QUALITY, subsampling=0)  # which keeps fine coloured lines
        picture.write(jpeg.getvalue(), filter=Name.DCTDecode)
    else:
        picture.write(zlib.compress(pixels.tobytes()), filter=Name.FlateDecode)
    picture.Width, picture.Height = pixels.size
    picture.BitsPerComponent = 1 if pixels.mode == "1" else 8
    picture.ColorSpace = Name.DeviceRGB if pixels.mode == "RGB" else Name.DeviceGray
