"""What a PDF has besides page content: form fields, typed notes, strike-outs, layers and attachments."""

from __future__ import annotations

import io

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name, String

from agendaparse.layout import lay_out
from agendaparse.readers import read

WORDS = b"BT /F1 12 Tf 72 700 Td (Committee:) Tj ET BT /F1 12 Tf 72 600 Td (Item withdrawn) Tj ET"


def pdf_with(*annotations: Dictionary, content: bytes = WORDS, **root: object) -> bytes:
    """A page of two lines with annotations on it."""
    with pikepdf.new() as pdf:
        page = pdf.add_blank_page(page_size=(595, 842))
        font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)
        draft = pdf.make_indirect(Dictionary(Type=Name.OCG, Name=String("Draft")))
        page.Resources = Dictionary(Font=Dictionary(F1=font), Properties=Dictionary(L1=draft))
        page.Contents = pdf.make_stream(content)
        page.Annots = Array([pdf.make_indirect(annotation) for annotation in annotations])
        if root.get("off"):
            pdf.Root.OCProperties = Dictionary(OCGs=Array([draft]), D=Dictionary(OFF=Array([draft])))
        if root.get("files"):
            pdf.attachments["minutes.pdf"] = b"%PDF-"
        out = io.BytesIO()
        pdf.save(out)
        return out.getvalue()


def annotation(kind: str, rect: tuple[int, int, int, int], **entries: object) -> Dictionary:
    return Dictionary(Type=Name.Annot, Subtype=Name(f"/{kind}"), Rect=Array(rect), **entries)


def texts(data: bytes) -> list[str]:
    return [item.text for page in lay_out(read(data)).pages for item in page.items]


def test_the_value_of_a_field_is_placed_in_its_box() -> None:
    field = annotation("Widget", (150, 696, 400, 712), FT=Name.Tx, V=String("Leisure"), DA=String("/Helv 12 Tf 0 g"))
    assert " ".join(texts(pdf_with(field))).startswith("Committee: Leisure")


@pytest.mark.parametrize(("state", "expected"), [("Yes", "Committee: ☒"), ("Off", "Committee: ☐"), ("", "Committee:")])
def test_check_boxes_are_read_as_symbols(state: str, expected: str) -> None:
    entries = {"AS": Name(f"/{state}")} if state else {"V": Name.Yes}  # a push button
    box = annotation("Widget", (150, 698, 162, 710), FT=Name.Btn, **entries)
    assert " ".join(texts(pdf_with(box))) == f"{expected} Item withdrawn"


def test_a_field_shown_on_two_pages_has_one_value() -> None:
    with pikepdf.new() as pdf:
        field = pdf.make_indirect(Dictionary(FT=Name.Tx, T=String("venue"), V=String("Corn Hall")))
        for _ in range(2):
            page = pdf.add_blank_page(page_size=(595, 842))
            page.Annots = Array([pdf.make_indirect(annotation("Widget", (72, 700, 300, 716), Parent=field))])
        field.Kids = Array([page.Annots[0] for page in pdf.pages])
        pdf.Root.AcroForm = Dictionary(Fields=Array([field]))
        out = io.BytesIO()
        pdf.save(out)
    assert [run.text for page in read(out.getvalue()).pages for run in page.runs] == ["Corn Hall"] * 2


def test_words_typed_on_the_page_are_read_in_lines() -> None:
    note = annotation("FreeText", (72, 400, 272, 480), Contents=String("Moved to the Corn Hall\rBring a chair"))
    assert texts(pdf_with(note))[-1] == "Moved to the Corn Hall Bring a chair"


@pytest.mark.parametrize("flag", [2, 32])
def test_a_hidden_note_is_not_read(flag: int) -> None:
    note = annotation("FreeText", (72, 400, 272, 420), Contents=String("Hidden"), F=flag)
    assert "Hidden" not in texts(pdf_with(note))


def test_words_struck_out_by_an_annotation_are_kept_separately() -> None:
    corners = Array([72, 611, 152, 611, 72, 597, 152, 597])
    items = lay_out(read(pdf_with(annotation("StrikeOut", (72, 597, 160, 611), QuadPoints=corners)))).pages[0].items
    assert [getattr(item, "struck", None) for item in items] == [(), ("Item withdrawn",)]


@pytest.mark.parametrize("off", [False, True])
def test_a_layer_that_is_off_is_not_read(off: bool) -> None:
    layer = b" /OC /L1 BDC BT /F1 12 Tf 72 500 Td (A draft decision) Tj ET EMC"
    assert ("A draft decision" in texts(pdf_with(content=WORDS + layer, off=off))) == (not off)


def test_attachments_are_reported_by_name() -> None:
    (note,) = read(pdf_with(files=True)).notes
    assert (note.code, "minutes.pdf" in note.message) == ("files-enclosed", True)
