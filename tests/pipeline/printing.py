"""Print a converter's text as a PDF, as a user would who has only that text."""

import html
import re
import textwrap
from io import BytesIO

import pytest

platypus = pytest.importorskip("reportlab.platypus")
styles = pytest.importorskip("reportlab.lib.styles")
Canvas = pytest.importorskip("reportlab.pdfgen.canvas").Canvas

LINES_ON_PAGE = 60


def drawn(*pages, left=50, numbered=False, font="Courier"):
    """A PDF with these lines on each page."""
    canvas = Canvas(file := BytesIO())
    for number, lines in enumerate(pages, 1):
        canvas.setFont(font, 9)
        for at, line in enumerate(lines):
            canvas.drawString(left, 790 - 12 * at, line)
        if numbered:
            canvas.setFont("Helvetica", 7)
            canvas.drawCentredString(300, 25, f"Page {number}")
        canvas.showPage()
    canvas.save()
    return file.getvalue()


def raw(text, width=90, **options):
    """The lines of a text with their markup, wrapped at the margin and with bars for tabs."""
    lines = [part for line in text.replace("\t", " | ").split("\n") for part in textwrap.wrap(line, width) or [""]]
    return drawn(*(lines[at : at + LINES_ON_PAGE] for at in range(0, len(lines), LINES_ON_PAGE)), **options)


def spaced(text, *, has_headings=False):
    """Each line of a text as a paragraph, with bars for tabs. A line with only a form feed starts a page."""
    sheet = styles.getSampleStyleSheet()
    story = []
    for line in filter(None, html.escape(text).replace("\t", " | ").split("\n")):
        if line == "\f":
            story.append(platypus.PageBreak())
        elif has_headings and line.startswith("#"):
            story.append(platypus.Paragraph(line.lstrip("# "), sheet["Heading2"]))
        else:
            story.append(platypus.Paragraph(line, sheet["BodyText"]))
    platypus.SimpleDocTemplate(file := BytesIO()).build(story)
    return file.getvalue()


def typeset(text, widths=()):
    """A text with bold type for its markup, and ruled tables. A form feed between empty lines starts a page."""
    story = []
    widths = iter(widths)  # of the columns of each table
    for block in re.split(r"\n(?: *\n)+", re.sub(r"(?m)^-[-\t]+$\n?", "", text).strip("\n")):
        if block == "\f":
            story.append(platypus.PageBreak())
        elif "\t" in block:
            rows = [[_paragraph(cell, 7) for cell in line.split("\t")] for line in block.split("\n")]
            style = [("GRID", (0, 0), (-1, -1), 0.5, "black"), ("VALIGN", (0, 0), (-1, -1), "TOP")]
            story += [platypus.Table(rows, next(widths, None), style=style), platypus.Spacer(1, 12)]
        else:
            story += [_paragraph(line.strip(), 10) for line in re.split(r"\n(?= *- )", block)]
    platypus.SimpleDocTemplate(file := BytesIO(), leftMargin=40, rightMargin=40).build(story)
    return file.getvalue()


def _paragraph(text, size):
    if text.startswith("#"):
        text = f"**{text.lstrip('# ').strip('*')}**"
    text = re.sub(r"\*\*(.*?)\*\*", r"<b>\1</b>", text)
    text = re.sub(r"^- (?=\d|\w\))|<p[^>]*>|</?sup>|<(http[^>]*)>", r"\1", text)
    text = text.replace("</p>", "\n\n").strip().replace("\n", "<br/>")
    return platypus.Paragraph(text, styles.ParagraphStyle("", fontSize=size, leading=1.25 * size, spaceAfter=7))
