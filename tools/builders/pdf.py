"""One-page PDFs written from a content stream."""

import io
import zlib

from pikepdf import Array, Dictionary, Name, Pdf

# In /U the bytes 0xDE and 0xDF are glyphs that the font maps to U+FFFD, as producers do with ligatures.
_UNMAPPED = b"""/CIDInit /ProcSet findresource begin 12 dict begin begincmap
1 begincodespacerange <00> <FF> endcodespacerange
1 beginbfrange <20> <7E> <0020> endbfrange 2 beginbfchar <DE> <FFFD> <DF> <FFFD> endbfchar endcmap end end"""


def pdf_of(content, *, rotate=0, form="", form_matrix=(), picture=None, size=(600, 800)) -> bytes:
    """A page with this content. Helvetica is /F1, /B is bold, /X a form XObject, /P a picture, /Half 50 % opacity."""
    pdf = Pdf.new()
    page = pdf.add_blank_page(page_size=size)

    def font(name, **more):
        return pdf.make_indirect(Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name(name), **more))

    unmapped = font("/Helvetica", Encoding=Name.WinAnsiEncoding, ToUnicode=pdf.make_stream(_UNMAPPED))
    resources = Dictionary(
        Font=Dictionary(F1=font("/Helvetica"), B=font("/Helvetica-Bold"), U=unmapped),
        ExtGState=Dictionary(Half=Dictionary(ca=0.5), Clear=Dictionary(ca=0), Multiply=Dictionary(BM=Name.Multiply)),
        XObject=Dictionary(),
    )
    if form:
        stream = pdf.make_stream(form.encode(), Type=Name.XObject, Subtype=Name.Form)
        stream.BBox = Array([-1000, -1000, 2000, 2000])
        stream.Resources = Dictionary(Font=resources.Font)
        if form_matrix:
            stream.Matrix = Array(form_matrix)
        resources.XObject.X = stream
    if picture is not None:
        resources.XObject.P = pdf.make_stream(
            zlib.compress(picture.convert("RGB").tobytes()),
            Subtype=Name.Image,
            Width=picture.width,
            Height=picture.height,
            ColorSpace=Name.DeviceRGB,
            BitsPerComponent=8,
            Filter=Name.FlateDecode,
        )
    page.Resources = resources
    page.Contents = pdf.make_stream(content.encode())
    page.Rotate = rotate
    out = io.BytesIO()
    pdf.save(out)
    return out.getvalue()


def text(words: str, x: float = 100, y: float = 700, more: str = "") -> str:
    """A content stream that shows text in 10-point Helvetica."""
    return f"BT /F1 10 Tf {more} 1 0 0 1 {x} {y} Tm ({words}) Tj ET\n"


def small_objects(count: int, *, words: bool) -> list[str]:
    """The content of many tiny words or strokes, as on a map."""
    if words:
        return [text(f"w{i % 10}", (i % 100) * 5.9, 790 - i // 100 * 2.6, "/F1 2.5 Tf") for i in range(count)]
    return [f"{i % 600} {i // 600} m {i % 600 + 3} {i // 600 + 5} l S\n" for i in range(count)]
