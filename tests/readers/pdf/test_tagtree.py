"""The structure tree is read with its role map, spans and alternative text, however the file stores them."""

import io

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name

from agendaparse.document import Tag
from agendaparse.readers.pdf.tagtree import read_tags

CELLS = [Tag("TH", [(1, 1), (1, 2)], rowspan=2, colspan=3), Tag("TD")]
EXPECTED = [Tag("H1", [(1, 0)]), Tag("Table", [Tag("TR", CELLS)]), Tag("Figure", [(1, 3)], alt="A (green) tick")]


def tagged_pdf(*, object_streams: bool = False) -> bytes:
    """A page whose structure tree has every construct that is read."""
    pdf = pikepdf.Pdf.new()
    page = pdf.add_blank_page().obj

    def element(role: str, **entries: object) -> pikepdf.Object:
        return pdf.make_indirect(Dictionary(S=Name(f"/{role}"), **entries))

    spans = Array([Dictionary(O=Name.Table, RowSpan=2), 0, pdf.make_indirect(Dictionary(ColSpan=3))])
    content = Array([Dictionary(S=Name.Span, K=1), Dictionary(MCID=2), Dictionary(MCID=9, Stm=page)])
    row = element("TR", K=pdf.make_indirect(Array([element("TH", A=spans, K=content), element("TD")])))
    kids = [
        element("Main Heading", Pg=page, K=0, Note="unused"),
        element("Table", Pg=page, K=row, A=Dictionary(BBox=[0.5, 0, 9, 9])),
        element("Figure", Pg=page, K=Array([3, None]), Alt="A (green) tick", ID=pikepdf.String(b"\xfe\x00")),
    ]
    pdf.Root.StructTreeRoot = pdf.make_indirect(Dictionary(K=kids, RoleMap={"/Main Heading": Name.H1}))
    saved = io.BytesIO()
    mode = pikepdf.ObjectStreamMode.generate if object_streams else pikepdf.ObjectStreamMode.disable
    pdf.save(saved, object_stream_mode=mode, static_id=True)
    return saved.getvalue()


def tags_of(data):
    with pikepdf.open(io.BytesIO(data)) as pdf:
        return read_tags(pdf)


def resaved(change, **options):
    with pikepdf.open(io.BytesIO(tagged_pdf())) as pdf:
        change(pdf, pdf.Root.StructTreeRoot)
        pdf.save(saved := io.BytesIO(), **options)
    return saved.getvalue()


@pytest.mark.parametrize("object_streams", [False, True])
def test_role_maps_spans_and_alternative_text_are_read(object_streams):
    assert tags_of(tagged_pdf(object_streams=object_streams)) == EXPECTED


def test_an_encrypted_tree_is_read():
    assert tags_of(resaved(lambda *_: None, encryption=pikepdf.Encryption(owner="secret", user=""))) == EXPECTED


def test_references_are_followed():
    def refer(pdf, root):
        root.K[2].Alt = pdf.make_indirect(root.K[2].Alt)
        root.RoleMap.Unused = pdf.make_indirect(Array())
        root.RoleMap = pdf.make_indirect(root.RoleMap)

    assert tags_of(resaved(refer)) == EXPECTED


def test_a_file_that_is_marked_but_has_no_tree_has_no_tags():
    def strip(pdf, _):
        pdf.Root.MarkInfo = Dictionary(Marked=True)
        del pdf.Root.StructTreeRoot

    assert tags_of(resaved(strip)) == []
