"""Invented pictures of tables and charts, and reports that they are pasted into."""

import io
import re

import pypdfium2
from PIL import Image
from reportlab.graphics.shapes import Circle, Drawing
from reportlab.lib.colors import HexColor
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Table

from agendaparse.document import Box, Run, Style

DPI = 110  # about that of a screenshot
GRID = ("GRID", (0, 0), (-1, -1), 0.5, "black")
ON_THE_RIGHT = ("ALIGN", (1, 0), (-1, -1), "RIGHT")
WHITE_ON_NAVY = [("BACKGROUND", (0, 0), (-1, 0), "#1f3864"), ("TEXTCOLOR", (0, 0), (-1, 0), "white")]
RAG = ("#ff0000", "#ffc000", "#00b050")
RENTS = [["Site", "Plots", "Rent"], ["Fen Meadow", "48", "2,160"], ["Mill Lane", "7", "-395"]]


def drawn(width, height, draw):
    """A picture of what a function draws on a canvas of this size in points."""
    file = io.BytesIO()
    canvas = Canvas(file, (width, height))
    canvas.setFont("Helvetica", 10)
    draw(canvas)
    canvas.save()
    document = pypdfium2.PdfDocument(file.getvalue())
    picture = document[0].render(scale=DPI / 72).to_pil().convert("RGB")
    document.close()
    return picture


def table(rows=RENTS, *style, widths=(100, 50, 50)):
    printed = Table(rows, colWidths=widths, style=list(style))
    width, height = printed.wrap(0, 0)
    return drawn(width + 4, height + 4, lambda canvas: printed.drawOn(canvas, 2, 2))


def disc(colour):
    return Drawing(12, 12, Circle(6, 6, 5, fillColor=HexColor(colour), strokeColor=None))


def prose():
    def draw(canvas):
        for line in range(4):
            canvas.drawString(4, 50 - 14 * line, "The trust will repair the harbour wall before the winter storms.")

    return drawn(300, 64, draw)


def size_of(picture):
    return picture.width * 72 / DPI, picture.height * 72 / DPI


def report(picture, bottom=400, *, size=None, pages=1, has_text=True, on_it=lambda canvas: None):
    file = io.BytesIO()
    canvas = Canvas(file, (595, 842))
    width, height = size or size_of(picture)
    for _ in range(pages):
        if has_text:
            canvas.drawString(60, 700, "The committee is asked to note the position, which is set out below.")
        canvas.drawImage(ImageReader(picture), (595 - width) / 2, bottom, width, height)
        on_it(canvas)
        canvas.showPage()
    canvas.save()
    return file.getvalue()


def side_by_side(first, second, *, is_stacked=False):
    corner = (0, first.height + 20) if is_stacked else (first.width + 20, 0)
    size = max(first.width, corner[0] + second.width), max(first.height, corner[1] + second.height)
    both = Image.new("RGB", size, "white")
    both.paste(first)
    both.paste(second, corner)
    return both


def runs_of(sketch):
    """The runs that OCR would give for some typed lines, in which two spaces part cells."""
    return [
        Run(
            word[0],
            Box(5 * word.start(), 14 * row, 5 * word.end(), 14 * row + 10),
            14 * row + 8,
            Style("", 10, False, False, 0),
        )
        for row, line in enumerate(sketch.splitlines())
        for word in re.finditer(r"\S+(?: \S+)*", line)
    ]
