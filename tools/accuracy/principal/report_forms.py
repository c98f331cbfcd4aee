"""Set the blocks of a report as a PDF. The `form` of each is title, field, heading, text, table, box or end."""

import hashlib
import io
from xml.sax.saxutils import escape

from reportlab.lib.pagesizes import A4
from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import PageBreak, Paragraph, SimpleDocTemplate, Spacer, Table

MARGIN, WIDTH, INDENT, HANG = 66, 450, 32, 40  # in points
TOP = [("VALIGN", (0, 0), (-1, -1), "TOP")]
GRID = [*TOP, ("GRID", (0, 0), (-1, -1), 0.6, "black")]
FRAME = [("BOX", (0, 0), (-1, -1), 0.8, "black"), ("BOTTOMPADDING", (0, 0), (-1, -1), 7)]


def report_pdf(case):
    def furniture(canvas, document):
        canvas.setFont("Helvetica", 9)
        canvas.drawString(MARGIN, A4[1] - 36, case.get("header", ""))
        canvas.drawString(MARGIN, 44, case.get("footer", ""))
        canvas.drawCentredString(A4[0] / 2, 28, f"Page {document.page}")

    out = io.BytesIO()
    template = SimpleDocTemplate(out, pagesize=A4, leftMargin=MARGIN, rightMargin=MARGIN, invariant=True)
    template.build(list(_story(case)), onFirstPage=furniture, onLaterPages=furniture)
    return out.getvalue()


def _story(case):
    blocks = case["blocks"]
    overleaf = _block_after_break(case)
    box = None  # the rows of the open box
    for block, following in zip(blocks, [*blocks[1:], None], strict=True):
        if box and (block is overleaf or block["form"] == "end"):
            yield from (Table(box, [WIDTH], style=FRAME), Spacer(1, 10))
            box = []
        if block is overleaf:
            yield PageBreak()
        if block["form"] == "box":
            box = []
        elif block["form"] == "end":
            box = None
        elif box is not None:
            box.append([_flowable(block, case.get("ruled"), WIDTH - 12)])
        else:
            yield _flowable(block, case.get("ruled"), WIDTH)
            if block["form"] == "field" and following["form"] != "field":
                yield Spacer(1, 14)


def _block_after_break(case):
    """A third of the cases have a page break before their middle clause."""
    clauses = [block for block in case["blocks"] if block["role"] == "clause"]
    is_broken = hashlib.sha256(case["id"].encode()).digest()[1] % 3 == 0
    return clauses[len(clauses) // 2] if is_broken and len(clauses) > 1 else None


def _flowable(block, is_ruled, width):
    form, text = block["form"], block["text"]
    if form == "title":
        return _paragraph(text, bold=True, size=13, alignment=1)
    if form == "field":
        row = [_paragraph(block["label"], bold=True), _paragraph(text)]
        return Table([row], [width * 0.42, width * 0.58], style=GRID if is_ruled else TOP)
    if form == "table":
        rows = [[_paragraph(cell, size=10) for cell in row.split(";")] for row in text.split("\\")]
        return Table(rows, [width / len(rows[0])] * len(rows[0]), style=GRID, spaceAfter=10)
    return _paragraph(text, bold=form == "heading", label=block["label"], depth=block["depth"])


def _paragraph(text, *, bold=False, label="", depth=0, size=11, **options):
    font = "Helvetica-Bold" if bold else "Helvetica"
    style = ParagraphStyle(
        "",
        fontName=font,
        fontSize=size,
        leading=size * 1.22,
        bulletFontName=font,
        bulletFontSize=size,
        bulletIndent=depth * INDENT,
        leftIndent=depth * INDENT + (HANG if label else 0),
        spaceAfter=10,
        **options,
    )
    return Paragraph(escape(text), style, bulletText=label or None)
