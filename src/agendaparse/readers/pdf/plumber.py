"""The second engine: pdfplumber, letter by letter; some twenty times slower, and independent of PDFium.

It is there to check the words of the fast engine, and for files whose letters PDFium reads wrongly. It does not know:
invisible text (pdfminer forgets the rendering mode), clip paths, and the marked-content id of a form as a whole.
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Iterator
from typing import Any, Self

import pdfplumber
from pdfminer.layout import LTChar, LTContainer

from agendaparse.document import Box, Page, Run, Style
from agendaparse.errors import DamagedError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.pdf.fonts import is_bold, is_italic, plain_name
from agendaparse.readers.pdf.pieces import is_askew, merge, rotation_of, text_box
from agendaparse.readers.source import Source

# What pdfminer logs of a damaged page is no concern of a terminal, unless its user asks for it.
logging.getLogger("pdfminer").addHandler(logging.NullHandler())
MAX_LETTERS = 200_000
_MAX_DEPTH = 8
_UNMAPPED = regex.compile(r"\(cid:\d+\)")  # what pdfminer writes for letters without Unicode


class WordReader:
    """Reads the words of one file through pdfplumber; a context manager that closes what it opened."""

    def __init__(self, source: Source, password: str | None = None) -> None:
        """Open the file.

        Raises:
            DamagedError: pdfplumber cannot open it.
        """
        self._stream = source.stream()
        self._styles: dict[Style, Style] = {}
        self._fonts: dict[str, tuple[str, bool, bool]] = {}
        try:
            self._pdf = pdfplumber.open(self._stream, password=password or "")
            self._pages = self._pdf.pages
        except Exception as error:  # pdfminer raises whatever its parser stumbles over
            self._stream.close()
            raise DamagedError(
                f"{source.called} cannot be opened by pdfplumber: {error or type(error).__name__}.",
                remedy="Read it with the engine 'pdfium', which repairs more.",
            ) from error

    def __enter__(self) -> Self:
        """The scanner itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Close the file."""
        self._pdf.close()
        self._stream.close()

    def read(self, page: Page) -> None:
        """Put the words that pdfplumber reads on a page in the place of those it has.

        Raises:
            ValueError: pdfplumber cannot read the page.
        """
        try:
            known = self._pages[page.number - 1]
        except IndexError:
            raise ValueError(f"pdfplumber finds no page {page.number}.") from None
        runs: list[Run] = []
        problem: str | None = None
        try:
            frame = _Frame(known.page_obj)
            for count, (letter, form) in enumerate(_letters(known.layout, 0)):
                if count >= MAX_LETTERS:
                    problem = f"The page has more than {MAX_LETTERS} letters; the rest was not read."
                    break
                run = self._run(letter, frame, form)
                if run and not (runs and _joined(runs[-1], run)):
                    runs.append(run)
        except Exception as error:  # see above
            raise ValueError(f"pdfplumber cannot read the page: {error or type(error).__name__}.") from error
        finally:
            known.close()  # or its letters stay in memory until the document goes
        page.runs, page.problem = [run for run in runs if run.text.strip()], problem
        page.width, page.height = frame.width, frame.height

    def _run(self, letter: LTChar, frame: _Frame, form: bool) -> Run | None:
        text = _UNMAPPED.sub("", letter.get_text()).replace("\x00", "").replace("\xa0", " ")
        if not text:
            return None
        a, b, c, d, e, f = letter.matrix
        rotation = rotation_of(a, -b)
        tight = frame.box(letter)
        size = round(tight.height if rotation in (0, 180) else tight.width, 2)
        x, y = frame.point(e, f)
        box, baseline = text_box(tight, x, y, size, rotation), round(y if rotation in (0, 180) else x, 2)
        name = letter.fontname if isinstance(letter.fontname, str) else letter.fontname.decode("utf-8", "replace")
        if name not in self._fonts:
            plain = plain_name(name)
            self._fonts[name] = (plain, is_bold(plain), is_italic(plain))
        font, bold, italic = self._fonts[name]
        slanted = rotation == 0 and abs(c) > 0.1 * abs(d)
        style = Style(font, size, bold, italic or slanted, _colour(letter.graphicstate.ncolor) or 0)
        return Run(
            text,
            box,
            baseline,
            self._styles.setdefault(style, style),
            rotation,
            None if form else getattr(letter, "mcid", None),
            form,
            askew=is_askew(a, b),
            hidden=box.x1 <= 1 or box.bottom <= 1 or box.x0 >= frame.width - 1 or box.top >= frame.height - 1,
        )


class _Frame:
    """From pdfminer's coordinates (turned with the page, upwards) to the page as it is read.

    pdfplumber's own boxes are not right on pages that are both turned and cropped.
    """

    def __init__(self, page: Any) -> None:
        x0, y0, x1, y1 = page.mediabox
        self._turn: tuple[float, ...] = {
            90: (0, -1, 1, 0, -y0, x1),
            180: (-1, 0, 0, -1, x1, y1),
            270: (0, 1, -1, 0, y1, -x0),
        }.get(page.rotate % 360, (1, 0, 0, 1, -x0, -y0))
        crop = page.cropbox or page.mediabox
        visible = (max(x0, crop[0]), max(y0, crop[1]), min(x1, crop[2]), min(y1, crop[3]))
        self._left, self._top = 0.0, 0.0
        box = self.turned(visible if visible[0] < visible[2] and visible[1] < visible[3] else page.mediabox)
        self._left, self._top = box.x0, -box.top
        self.width, self.height = box.width, box.height

    def turned(self, rectangle: Iterable[float]) -> Box:
        """The place of a rectangle in the coordinates of the file."""
        x0, y0, x1, y1 = (float(value) for value in rectangle)
        a, b, c, d, e, f = self._turn
        corners = [self.point(a * x + c * y + e, b * x + d * y + f) for x, y in ((x0, y0), (x1, y1))]
        return Box.around(Box(x, y, x, y) for x, y in corners)

    def point(self, x: float, y: float) -> tuple[float, float]:
        """The place of a point in pdfminer's coordinates."""
        return x - self._left, self._top - y

    def box(self, item: Any) -> Box:
        """The place of a layout item of pdfminer."""
        x0, bottom = self.point(item.x0, item.y0)
        x1, top = self.point(item.x1, item.y1)
        return Box(round(x0, 2), round(top, 2), round(x1, 2), round(bottom, 2))


def _letters(container: Iterable[Any], depth: int) -> Iterator[tuple[LTChar, bool]]:
    """Every letter of a page, and whether a form drew it."""
    for item in container:
        if isinstance(item, LTChar):
            yield item, depth > 0
        elif isinstance(item, LTContainer) and depth < _MAX_DEPTH:
            yield from _letters(item, depth + 1)


def _joined(last: Run, run: Run) -> bool:
    """Append a letter to the run before it; blanks only tell that there is a space."""
    if not run.text.strip():
        near = last.style.size if last.rotation == run.rotation else 0.0
        if near and abs(last.baseline - run.baseline) <= 0.2 and not last.text.endswith(" "):
            last.text += " "
        return True
    if last.askew and run.askew and last.box.overlap(run.box):  # a watermark
        last.text, last.box = last.text + run.text, Box.around((last.box, run.box))
        return True
    if last.rotation and last.rotation == run.rotation and last.style is run.style:
        return _joined_turned(last, run)
    return merge(last, run)


def _joined_turned(last: Run, run: Run) -> bool:
    """The same for text that is turned."""
    if abs(last.baseline - run.baseline) > 0.2 or last.in_xobject != run.in_xobject or last.mcid != run.mcid:
        return False
    gap = {
        90: run.box.top - last.box.bottom,
        180: last.box.x0 - run.box.x1,
        270: last.box.top - run.box.bottom,
    }[run.rotation]
    size = run.style.size
    if not -0.3 * size <= gap <= 0.5 * size:
        return False
    spaced = gap > 0.2 * size and not last.text.endswith(" ")
    last.text = f"{last.text} {run.text}" if spaced else last.text + run.text
    last.box = Box.around((last.box, run.box))
    return True


def _colour(value: Any) -> int | None:
    """0xRRGGBB of grey, RGB or CMYK components from 0 to 1; None for patterns and whatever else."""
    parts = [value] if isinstance(value, int | float) else list(value or ())
    if not all(isinstance(part, int | float) for part in parts):
        return None
    if len(parts) == 1:
        parts = parts * 3
    elif len(parts) == 4:
        parts = [(1 - part) * (1 - parts[3]) for part in parts[:3]]
    if len(parts) != 3:
        return None
    red, green, blue = (round(255 * min(1.0, max(0.0, part))) for part in parts)
    return red << 16 | green << 8 | blue
