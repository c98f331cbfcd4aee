"""A saved page keeps its text and its look, and its pictures lose what no page shows."""

from io import BytesIO
from random import Random

import pikepdf
import pypdfium2
import pytest
from pikepdf import Name, PdfImage
from PIL import Image, ImageChops, ImageOps, ImageStat

from agendaparse import parse, save_pdf
from tests.readers.pdf.build import pdf_of, text, with_annotations
from tests.support.limits import known_limit

TITLE = text("Report on the allotments", y=750)
SIZE = (200, 100)
PATTERN = Image.frombytes("L", (50, 25), Random(1).randbytes(50 * 25)).resize(SIZE, Image.Resampling.NEAREST)
PICTURE = "q 200 0 0 100 100 400 cm /P Do Q "
SECRET = (22, 22, 78, 38)  # the pixels under `COVER`, without its rim
COVER = "120 460 60 20 re "
AREA = [120, 460, 180, 480]
CROP = "100 400 200 50 re W n "  # which leaves the lower half


def page(content, **options):
    return pdf_of(TITLE + content, picture=PATTERN, **options)


def changed(data, change):
    """A file after a change to its picture."""
    with pikepdf.open(BytesIO(data)) as pdf:
        change(pdf, pdf.pages[0].Resources.XObject.P)
        pdf.save(file := BytesIO())
    return file.getvalue()


def in_form(pdf, picture):
    pdf.pages[0].Resources.XObject.X.Resources.XObject = {"/P": picture}


@pytest.fixture
def save(tmp_path):
    """Save all of a file, check that no page became a picture or looks different, and return the stored pictures."""

    def saved(data):
        pack = parse(data, ocr=False)
        result = save_pdf(data, pack.sections, tmp_path / "saved.pdf", pack=pack)
        assert result.picture_pages == ()
        for pages in zip(pypdfium2.PdfDocument(data), pypdfium2.PdfDocument(result.path.read_bytes()), strict=True):
            difference = ImageChops.difference(*(one.render().to_pil().convert("L") for one in pages))
            assert sum(difference.histogram()[48:]) < 20
        with pikepdf.open(result.path) as pdf:
            stored = [one for one in pdf.objects if isinstance(one, pikepdf.Stream) and "/Width" in one]
            for one in stored:
                for key in one.keys() & {"/SMask", "/Mask"}:
                    del one[key]
            return [PdfImage(one).as_pil_image().convert("L") for one in stored]

    return saved


def is_blank(picture):
    return ImageStat.Stat(picture.crop(SECRET)).stddev[0] < 3


HIDING = {
    "black box": page(f"{PICTURE} {COVER} f"),
    "white band": page(f"{PICTURE} 1 g 0 455 600 30 re f"),
    "box over all of it": page(f"{PICTURE} 98 398 204 104 re f"),
    "box with a label": page(f"{PICTURE} {COVER} f 1 g {text('Redacted', 125, 466)}"),
    "thick line": page(f"{PICTURE} 20 w 120 470 m 180 470 l S"),
    "another picture": page(f"{PICTURE} q 60 0 0 20 120 460 cm BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID 80> EI Q"),
    "annotation": with_annotations(page(PICTURE), {"Subtype": Name.Square, "Rect": [118, 458, 182, 482], "IC": [0]}),
    "cropped": page(f"q {CROP} {PICTURE} Q"),
    "cropped to a triangle": page(f"q 130 400 m 300 400 l 300 500 l W n {PICTURE} Q"),
    "cropped by the page": page("q 200 0 0 100 -90 400 cm /P Do Q"),
    "off the page": page("q 200 0 0 100 100 -300 cm /P Do Q"),
    "on a rotated page": page(f"{PICTURE} {COVER} f", rotate=90),
    "at an angle": page(f"0.8 0.6 -0.6 0.8 300 0 cm {PICTURE} {COVER} f"),
    "mirrored": page(f"-1 0 0 1 500 0 cm {PICTURE} {COVER} f"),
    "in a form": changed(page("/X Do 170 400 60 20 re f", form=PICTURE, form_matrix=[1, 0, 0, 1, 50, -60]), in_form),
    "cropped twice": page(f"q {CROP} {PICTURE} Q 1 0 0 1 0 -200 cm {CROP} {PICTURE}"),
    "written in the content": page(
        f"q {CROP} 200 0 0 100 100 400 cm BI /W 200 /H 100 /BPC 8 /CS /G /F /AHx ID {PATTERN.tobytes().hex()}> EI Q"
    ),
}


@pytest.mark.parametrize("case", HIDING)
def test_the_unseen_part_of_a_picture_is_blanked(case, save):
    (picture,) = [one for one in save(HIDING[case]) if one.size == SIZE]
    assert is_blank(picture)


def in_pattern(pdf, picture):
    tile = pdf.make_stream(PICTURE.encode(), PatternType=1, PaintType=1, TilingType=1, XStep=600, YStep=800)
    tile.BBox, tile.Resources = [0, 0, 600, 800], {"/XObject": {"/P": picture}}
    pdf.pages[0].Resources.Pattern = {"/Tile": tile}


def in_stamp(pdf, picture):
    look = pdf.make_stream(f"{CROP} {PICTURE}".encode(), Subtype=Name.Form, BBox=[100, 400, 300, 500])
    look.Resources = {"/XObject": {"/P": picture}}
    pdf.pages[0].Annots = [pikepdf.Dictionary(Subtype=Name.Stamp, Rect=look.BBox, AP={"/N": look})]


def nearly_opaque(pdf, picture):
    pdf.pages[0].Resources.ExtGState.Half.ca = 0.98


@pytest.mark.parametrize(
    ("content", "change"),
    [
        ("/X Do " + COVER + "f", in_form),
        known_limit(
            "/Pattern cs /Tile scn 100 400 200 50 re f",
            in_pattern,
            reason="The picture of a fill pattern is copied whole.",
        ),
        known_limit("", in_stamp, reason="The picture of an annotation is copied whole."),
        known_limit(
            f"{PICTURE} /Half gs {COVER} f",
            nearly_opaque,
            reason="What lies under a cover that is not quite opaque is copied.",
        ),
    ],
)
def test_a_picture_is_blanked_however_it_is_drawn(content, change, save):
    (picture,) = save(changed(page(content, form=PICTURE), change))
    assert is_blank(picture)


def test_what_a_scribble_hides_is_blanked(save):
    strokes = "".join(f"120 {y} m 180 {y + 0.5} l " for y in range(461, 480, 3))
    (picture,) = save(page(f"{PICTURE} 2.6 w {strokes} S"))
    changes = ImageChops.difference(picture, PATTERN).crop(SECRET)
    assert changes.histogram()[0] < 0.8 * changes.width * changes.height


def as_jpeg(pdf, picture):
    PATTERN.convert("RGB").save(jpeg := BytesIO(), "JPEG")
    picture.write(jpeg.getvalue(), filter=Name.DCTDecode)


def as_bits(pdf, picture):
    picture.write(PATTERN.convert("1", dither=Image.Dither.NONE).tobytes())
    picture.BitsPerComponent, picture.ColorSpace, picture.Decode = 1, Name.DeviceGray, [1, 0]


def as_stencil(pdf, picture):
    as_bits(pdf, picture)
    picture.ImageMask = True
    del picture["/ColorSpace"]


def with_soft_mask(pdf, picture):
    entries = {"Width": 200, "Height": 100, "BitsPerComponent": 8, "ColorSpace": Name.DeviceGray}
    picture.SMask = pdf.make_stream(PATTERN.tobytes(), Subtype=Name.Image, **entries)


def with_stencil_mask(pdf, picture):
    picture.Mask = pdf.make_stream(b"", Subtype=Name.Image, Width=200, Height=100)
    as_stencil(pdf, picture.Mask)


def with_transparent_colours(pdf, picture):
    picture.Mask = [0, 100] * 3


@pytest.mark.parametrize(
    "form", [as_jpeg, as_bits, as_stencil, with_soft_mask, with_stencil_mask, with_transparent_colours]
)
def test_any_kind_of_picture_is_blanked_with_its_mask(form, save):
    pictures = save(changed(page(f"1 1 0 rg 90 390 220 120 re f 0 0 1 rg {PICTURE} 0 g {COVER} f"), form))
    assert pictures
    assert all(map(is_blank, pictures))


@pytest.mark.parametrize(
    ("colour", "kind", "expected"),
    [
        ("red", "JPEG", ("/DCTDecode", "/DeviceRGB")),
        ("red", None, ("/FlateDecode", "/DeviceRGB")),
        ("black", None, ("/FlateDecode", "/DeviceGray")),
    ],
)
def test_a_blanked_picture_keeps_its_colours_and_its_compression(colour, kind, expected, save, tmp_path):
    coloured = ImageOps.colorize(PATTERN, colour, "white")

    def stored(pdf, picture):
        if kind:
            coloured.save(file := BytesIO(), kind)
            picture.write(file.getvalue(), filter=Name.DCTDecode)

    assert all(map(is_blank, save(changed(pdf_of(f"{TITLE} {PICTURE} {COVER} f", picture=coloured), stored))))
    with pikepdf.open(tmp_path / "saved.pdf") as pdf:
        picture = pdf.pages[0].Resources.XObject.P
        assert (picture.Filter, picture.ColorSpace) == expected


def test_a_blanked_jpeg_keeps_the_colours_of_fine_lines(save, tmp_path):
    lines = Image.frombytes("RGB", SIZE, bytes([255, 0, 0, 0, 160, 255]) * (SIZE[0] * SIZE[1] // 2))

    def stored(pdf, picture):
        lines.save(file := BytesIO(), "JPEG", quality=95, subsampling=0)
        picture.write(file.getvalue(), filter=Name.DCTDecode)

    save(changed(page(f"{PICTURE} {COVER} f"), stored))
    with pikepdf.open(tmp_path / "saved.pdf") as pdf:
        changes = ImageChops.difference(PdfImage(pdf.pages[0].Resources.XObject.P).as_pil_image(), lines)
    assert max(high for _, high in changes.crop((100, 50, *SIZE)).getextrema()) < 20


def test_a_part_that_its_own_mask_hides_is_blanked(save):
    def with_hole(pdf, picture):
        with_soft_mask(pdf, picture)
        mask = Image.new("L", SIZE, "white")
        mask.paste(0, (18, 18, 82, 42))
        picture.SMask.write(mask.tobytes())

    assert all(map(is_blank, save(changed(page(PICTURE), with_hole))))


def test_the_fine_lines_of_a_transparent_logo_keep_their_width(save):
    lines = Image.new("L", SIZE)
    for x in range(10, 200, 31):
        lines.paste(255, (x, 10, x + 4, 90))

    def as_logo(pdf, picture):
        with_soft_mask(pdf, picture)
        picture.SMask.write(lines.tobytes())

    pictures = save(changed(page("q 100.3 0 0 50.3 400.6 400.6 cm /P Do Q"), as_logo))
    assert lines.tobytes() in [picture.tobytes() for picture in pictures]


def with_whole_picture_on_next_page(pdf, picture):
    second = pdf.add_blank_page(page_size=(600, 800))
    second.Resources, second.Contents = pdf.pages[0].Resources, pdf.make_stream((TITLE + PICTURE).encode())


SHOWING = {
    "whole": page(PICTURE),
    "framed": page(f"{PICTURE} 2 w 100 400 200 100 re S"),
    "typed on": page(PICTURE + text("The plots by the railway", 110, 465)),
    "highlighted": page(f"{PICTURE} /Multiply gs 1 1 0 rg {COVER} f"),
    "under a translucent box": page(f"{PICTURE} /Half gs {COVER} f"),
    "whole at another place": page(f"q {CROP} {PICTURE} Q 1 0 0 1 0 -200 cm {PICTURE}"),
    "drawn twice at one place": page(PICTURE + PICTURE),
    "half at each of two places": page(f"q {CROP} {PICTURE} Q 1 0 0 1 0 -200 cm 100 450 200 50 re W n {PICTURE}"),
    "whole on another page": changed(page(f"{PICTURE} {COVER} f"), with_whole_picture_on_next_page),
    "as thin as a rule": page("q 200 0 0 0.2 100 400 cm /P Do Q 90 400.25 300 5 re f"),
}


@pytest.mark.parametrize("case", SHOWING)
def test_a_picture_that_is_seen_is_copied_as_it_is(case, save):
    (picture,) = save(SHOWING[case])
    assert picture.tobytes() == PATTERN.tobytes()


def test_a_picture_with_nothing_in_its_unseen_part_is_copied_as_it_is(save):
    plain = PATTERN.copy()
    plain.paste(90, (0, 0, 200, 55))
    (picture,) = save(pdf_of(f"{TITLE} q {CROP} {PICTURE} Q", picture=plain))
    assert picture.tobytes() == plain.tobytes()
