"""No picture of a page shows the words that are covered, or marked for redaction."""

from io import BytesIO

import pikepdf
import pytest
from pikepdf import Name
from PIL import Image

from agendaparse.document import Box
from agendaparse.inspection.evidence.boxes import draw_boxes
from agendaparse.inspection.picture import draw_page
from agendaparse.inspection.review.page_images import page_images
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tests.readers.pdf.build import pdf_of, text, with_annotations
from tests.readers.pdf.covers import field

MARK = {"Subtype": Name.Redact, "Rect": [90, 680, 300, 720], "QuadPoints": [148, 712, 200, 712, 148, 694, 200, 694]}


def evidence(source, _):
    return draw_boxes(source, 1, [Box(90, 90, 300, 104)], None).tobytes()


def inspected(source, folder):
    draw_page(source, 1, [], folder / "page.png")
    return Image.open(BytesIO((folder / "page.png").read_bytes())).tobytes()


def reviewed(source, _):
    with page_images(source, None, read(source, ocr=False).pages) as images:
        return dict(images)[1]


@pytest.mark.parametrize("picture", [evidence, inspected, reviewed])
def test_a_picture_shows_only_the_words_outside_a_mark(picture, tmp_path):
    def drawn(words):
        return picture(open_source(with_annotations(pdf_of(text(words)), MARK)), tmp_path)

    assert drawn("The tenant Quigley") == drawn("The tenant Ash")
    assert drawn("The tenant Quigley") != drawn("One tenant Quigley")


@pytest.mark.parametrize("picture", [evidence, inspected, reviewed])
def test_a_picture_has_form_fields_over_the_text_and_under_later_covers(picture, tmp_path):
    def drawn(printed, typed):
        cover = field("", None) | {"Rect": [148, 694, 200, 712], "MK": {"/BG": [0]}}
        filled = field(typed, typed) | {"Rect": [98, 678, 300, 692], "T": "rent"}
        box = {"Subtype": Name.Square, "Rect": [148, 676, 200, 693], "IC": [0, 0, 0]}
        return picture(open_source(with_annotations(pdf_of(text(printed)), cover, filled, box)), tmp_path)

    assert drawn("The tenant Quigley", "The tenant Quigley") == drawn("The tenant Ash", "The tenant Ash")
    assert drawn("The tenant Quigley", "The tenant Quigley") != drawn("The tenant Quigley", "One tenant Quigley")


FIELD = field("Ash", "Ash") | {"Rect": [98, 678, 300, 692]}


@pytest.mark.parametrize(("flags", "is_drawn"), [(1, True), (32, False)], ids=["Invisible", "NoView"])
def test_a_page_with_a_field_has_the_annotations_that_a_viewer_shows(flags, is_drawn):
    box = {"Subtype": Name.Square, "Rect": [148, 694, 200, 712], "AP": "0 0 52 18 re f", "F": flags}
    plain, marked = (with_annotations(pdf_of(text("The tenant")), FIELD, *more) for more in ([], [box]))
    assert (reviewed(open_source(plain), None) != reviewed(open_source(marked), None)) == is_drawn


def test_a_page_with_a_field_keeps_the_size_that_it_inherits():
    own = with_annotations(pdf_of(text("The tenant", y=830), size=(595, 842)), FIELD)
    with pikepdf.open(BytesIO(own)) as pdf:
        page = pdf.pages[0].obj
        pdf.Root.Pages.MediaBox = page.MediaBox
        del page.MediaBox
        pdf.save(inherited := BytesIO())
    assert reviewed(open_source(inherited.getvalue()), None) == reviewed(open_source(own), None)


def test_a_field_on_a_hidden_layer_is_not_drawn():
    with pikepdf.open(
        BytesIO(with_annotations(pdf_of(text("The tenant")), FIELD, FIELD | {"Rect": [9, 9, 99, 25]}))
    ) as pdf:
        layer = pdf.pages[0].Annots[1].OC = pdf.make_indirect(pikepdf.Dictionary(Type=Name.OCG, Name="Draft"))
        pdf.Root.OCProperties = pikepdf.Dictionary(OCGs=[layer], D=pikepdf.Dictionary(OFF=[layer]))
        pdf.save(layered := BytesIO())
    plain = with_annotations(pdf_of(text("The tenant")), FIELD)
    assert reviewed(open_source(layered.getvalue()), None) == reviewed(open_source(plain), None)
