"""What a PDF has besides page content: form fields, typed notes, strike-outs, layers and attachments."""

import io

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name, String

from agendaparse import limits
from agendaparse.layout.stages import lay_out
from agendaparse.readers import read

pytestmark = pytest.mark.filterwarnings("ignore:This document has . form widget")  # the samples have fields but no form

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
    assert texts(pdf_with(note))[-2:] == ["Moved to the Corn Hall", "Bring a chair"]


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


def layered(content: bytes, name: bytes = b"Draft") -> bytes:
    """/Off and /On are layers of one name, /Member needs both, and the form /X and a note are on /Off."""
    with pikepdf.open(io.BytesIO(pdf_with(content=WORDS + b" " + content))) as pdf:
        off, on = (pdf.make_indirect(Dictionary(Type=Name.OCG, Name=String(name))) for _ in range(2))
        member = pdf.make_indirect(Dictionary(Type=Name.OCMD, OCGs=[off, on], P=Name.AllOn))
        page = pdf.pages[0]
        form = pdf.make_stream(DECISION, Subtype=Name.Form, BBox=[0, 0, 595, 842], OC=off)
        page.Resources.Properties, page.Resources.XObject = (
            Dictionary(Off=off, On=on, Member=member),
            Dictionary(X=form),
        )
        page.Annots = [pdf.make_indirect(annotation("FreeText", (72, 300, 300, 320), Contents="A draft note", OC=off))]
        pdf.Root.OCProperties = Dictionary(OCGs=[off, on], D=Dictionary(OFF=[off]))
        pdf.save(out := io.BytesIO())
    return out.getvalue()


DECISION = b"BT /F1 12 Tf 72 500 Td (A draft decision) Tj ET"


@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
@pytest.mark.parametrize(
    ("data", "is_shown"),
    [
        (layered(b"/OC /Off BDC %s EMC" % DECISION, b"\xfe\xff" + "Draft".encode("utf-16-be")), False),
        (layered(b"/OC /Off BDC %s EMC" % DECISION, b"Drafft \xe2"), False),
        (layered(b"/OC /Member BDC %s EMC" % DECISION), False),
        (layered(b"/X Do"), False),
        (layered(b"/OC /On BDC %s EMC" % DECISION), True),
    ],
    ids=["UTF-16 name", "accented name", "membership", "form", "visible layer of the same name"],
)
def test_layers_are_known_by_identity(data: bytes, is_shown: bool, engine: str) -> None:
    found = [run.text.strip() for run in read(data, engine=engine).pages[0].runs]
    assert found == ["Committee:", "Item withdrawn", *(["A draft decision"] if is_shown else [])]


@pytest.mark.parametrize(("limit", "words", "is_cut"), [(30_000, 5_000, False), (10_000, 2_000, True)])
def test_a_long_note_is_read_up_to_the_limit(monkeypatch, limit: int, words: int, is_cut: bool) -> None:
    monkeypatch.setattr(limits, "MAX_ANNOTATION_CHARACTERS", limit)
    note = annotation("FreeText", (50, 20, 550, 580), DA=String("/F1 4 Tf"), Contents=String("note " * 5_000))
    (page,) = read(pdf_with(note)).pages
    assert (sum(run.text.count("note") for run in page.runs), page.problem is not None) == (words, is_cut)


@pytest.mark.parametrize(("kind", "number"), [("/GoTo", 1), ("/GoToR", None), ("/GoToE", None)])
def test_only_bookmarks_and_links_within_the_file_have_a_page(kind: str, number: int | None) -> None:
    def action() -> Dictionary:
        return Dictionary(S=Name(kind), F=String("other.pdf"), D=Array([0, Name.Fit]))

    with pikepdf.open(io.BytesIO(pdf_with(annotation("Link", (72, 696, 150, 712), A=action())))) as pdf:
        with pdf.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem("5 Moorings", action=action()))
        pdf.save(out := io.BytesIO())
    document = read(out.getvalue())
    assert [entry.page for entry in document.outline] == [number]
    assert [link.page for link in document.pages[0].links] == ([] if number is None else [1])
