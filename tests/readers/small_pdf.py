"""Write a small PDF."""

import io

from pikepdf import Dictionary, Name, Pdf


def make_pdf(*contents: bytes, **save: object) -> bytes:
    """A PDF with one page for each content stream, Helvetica as /F1."""
    pdf = Pdf.new()
    font = pdf.make_indirect(Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica))
    for content in contents:
        pdf.add_blank_page(page_size=(595, 842))
        page = pdf.pages[-1]
        page.Resources = Dictionary(Font=Dictionary(F1=font))
        page.Contents = pdf.make_stream(content)
    out = io.BytesIO()
    pdf.save(out, **save)
    return out.getvalue()
