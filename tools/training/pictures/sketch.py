"""A surface on which a picture is invented, with a random font, colours and words."""

import io
from contextlib import closing
from random import Random

import pypdfium2
from PIL import Image, ImageChops, ImageOps
from reportlab.pdfgen.canvas import Canvas

WORDS = (
    "harbour budget repairs on track delayed total parks and the of income reserve schools review housing fund "
    "community transport very satisfied agree neither adult services net in year management for to capital other"
).split()
FONTS = (("Helvetica", "Helvetica-Bold"), ("Helvetica", "Helvetica-Bold"), ("Times-Roman", "Times-Bold"))
MAX_SIZE = (760, 720)  # points
ORIGIN = (190, 150)  # room for labels on the left and below
MIN_LEGIBLE_GREY = 0.55  # of a fill under black text


class Sketch:
    """A canvas in points, with y upwards. Greys are from 0 (black) to 1 (white)."""

    def __init__(self, random: Random) -> None:
        self.random = random
        self.size = random.triangular(5, 13, 8.5)
        self.font, self.bold = random.choice(FONTS)
        self.ink = random.choice([0, 0, 0.2, 0.35])
        self._file = io.BytesIO()
        self.canvas = Canvas(self._file, (MAX_SIZE[0] + ORIGIN[0], MAX_SIZE[1] + ORIGIN[1]), pageCompression=0)
        self.canvas.translate(*ORIGIN)
        self.canvas.setLineWidth(random.uniform(0.3, 1))

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def words(self, fewest: int, most: int) -> str:
        return " ".join(self.random.choices(WORDS, k=self.random.randint(fewest, most))).capitalize()

    def grey(self) -> float:
        """The grey of a random colour, which may be pale."""
        return self.random.uniform(0.15, 0.92)

    def write(
        self, x: float, y: float, text: str, align: float = 0, *, on: float = 1, bold: bool = False, scale: float = 1
    ) -> None:
        """Write lines centred on a height, over a grey. `align` is 0 for left, 0.5 for centred and 1 for right."""
        font, size = self.bold if bold else self.font, self.size * scale
        self.canvas.setFont(font, size)
        self.canvas.setFillGray(self.ink if on > MIN_LEGIBLE_GREY else 1)
        lines = text.split("\n")
        for index, line in enumerate(lines):
            baseline = y + size * (0.6 * (len(lines) - 1) - 1.2 * index - 0.35)
            self.canvas.drawString(x - align * self.canvas.stringWidth(line, font, size), baseline, line)

    def width_of(self, text: str) -> float:
        return max(float(self.canvas.stringWidth(line, self.bold, self.size)) for line in text.split("\n"))

    def fill(self, x: float, y: float, width: float, height: float, grey: float, *, outlined: bool = False) -> None:
        self.canvas.setFillGray(grey)
        self.canvas.setStrokeGray(0.2)
        self.canvas.rect(x, y, width, height, stroke=outlined, fill=True)

    def line(self, x0: float, y0: float, x1: float, y1: float, grey: float = 0.3) -> None:
        self.canvas.setStrokeGray(grey)
        self.canvas.line(x0, y0, x1, y1)

    def disc(self, x: float, y: float, radius: float, grey: float) -> None:
        self.canvas.setFillGray(grey)
        self.canvas.circle(x, y, radius, stroke=False, fill=True)

    def picture(self, scale: float) -> Image.Image:
        """What was drawn, in grey at `scale` pixels a point."""
        self.canvas.save()
        with closing(pypdfium2.PdfDocument(self._file.getvalue())) as document:
            page: Image.Image = document[0].render(scale=scale, grayscale=True).to_pil().convert("L")
        margin = round(scale * self.random.choice([0, 1, 3, 8, 20]))
        return ImageOps.expand(page.crop(ImageChops.invert(page).getbbox()), margin, 255)
