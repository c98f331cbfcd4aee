"""Draw the cited lines of a text file among their neighbours."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from itertools import islice
from textwrap import wrap
from typing import TYPE_CHECKING

from agendaparse.inspection.picture import HIGHLIGHT
from agendaparse.readers import is_pdf
from agendaparse.readers.source import Source, decode

if TYPE_CHECKING:
    from PIL.Image import Image
    from PIL.ImageFont import FreeTypeFont, ImageFont

NEIGHBOURS = 4  # lines shown above and below
MAX_NEIGHBOUR_ROWS = 3  # of one of those, once it is wrapped
MAX_CITED_ROWS = 200  # a report can cite thousands of lines
ROW_CHARS = 125
FONT_SIZE = 15  # pixels, as are the next three
ROW_HEIGHT = 22
GUTTER = 76
WIDTH = 1230

_MONOSPACED_FONTS = ("DejaVuSansMono.ttf", "LiberationMono-Regular.ttf", "Menlo.ttc", "consola.ttf")


def text_lines(file: Source) -> list[str]:
    """The lines of a file as its reader counted them; none if it is not text."""
    text = None if is_pdf(file) else decode(file.text_content())
    return text.removesuffix("\n").split("\n") if text else []


def draw_lines(lines: list[str], first: int, last: int) -> Image:
    """Draw a range of lines, which count from 1, with a highlight and with their numbers."""
    from PIL import Image, ImageDraw

    above = list(_rows(lines, range(max(first - NEIGHBOURS, 1), first), MAX_NEIGHBOUR_ROWS))
    cited = list(islice(_rows(lines, range(first, last + 1), MAX_CITED_ROWS), MAX_CITED_ROWS + 1))
    if len(cited) > MAX_CITED_ROWS:
        cited[-1] = ("", f"... and so on to line {last}")
    below = _rows(lines, range(last + 1, min(last + NEIGHBOURS, len(lines)) + 1), MAX_NEIGHBOUR_ROWS)
    rows = [*above, *cited, *below]
    image = Image.new("RGB", (WIDTH, ROW_HEIGHT * len(rows)), "white")
    image.paste(HIGHLIGHT, (0, ROW_HEIGHT * len(above), WIDTH, ROW_HEIGHT * (len(above) + len(cited))))
    draw = ImageDraw.Draw(image)
    for index, (number, text) in enumerate(rows):
        top = ROW_HEIGHT * index + 2
        draw.text((0, top), number.rjust(7), fill="#6b7280", font=_font())
        draw.text((GUTTER, top), text, fill="black", font=_font())
    return image


def _rows(lines: list[str], numbers: range, max_rows: int) -> Iterator[tuple[str, str]]:
    """Wrap each line into rows. Its first row has its number."""
    for number in numbers:
        first, *rest = wrap(lines[number - 1], ROW_CHARS, max_lines=max_rows) or [""]
        yield str(number), first
        yield from (("", row) for row in rest)


@cache
def _font() -> FreeTypeFont | ImageFont:
    """A font of the system that keeps columns aligned, or else Pillow's own."""
    from PIL import ImageFont

    for name in _MONOSPACED_FONTS:
        with suppress(OSError):
            return ImageFont.truetype(name, FONT_SIZE)
    return ImageFont.load_default(FONT_SIZE)
