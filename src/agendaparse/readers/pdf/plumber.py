"""The second text engine: pdfplumber, which reads character by character and is about twenty times slower.

It is independent of PDFium, so it serves to test that engine and to read files that PDFium decodes wrongly. It cannot
see the text rendering mode, clipping paths or the marked-content id of a form XObject.
"""

import logging
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, starmap
from typing import Any, Self

import pdfplumber
from pdfminer.layout import LTChar, LTContainer

from agendaparse.document import Box, Page, Run, Style
from agendaparse.errors import DamagedError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.pdf.fonts import is_bold, is_italic, plain_name
from agendaparse.readers.pdf.geometry import (
    MAX_GAP,
    MAX_OVERLAP,
    MIN_SPACE,
    SAME_BASELINE_PT,
    is_askew,
    is_slanted,
    merge,
    rotation_of,
    text_box,
)
from agendaparse.readers.pdf.letters import MAX_LETTER_GAP
from agendaparse.readers.pdf.matrix import Matrix, apply
from agendaparse.readers.source import Source
from agendaparse.runtime.interruptions import reraise_interruption

# Keep pdfminer's warnings about damaged pages off the terminal, unless the user configures logging.
logging.getLogger("pdfminer").addHandler(logging.NullHandler())
MAX_CHARACTERS = 200_000
_MAX_DEPTH = 8
_UNMAPPED = regex.compile(r"\(cid:\d+\)")  # pdfminer's placeholder for a glyph without Unicode


@dataclass(slots=True)
class _Phrase:
    """Characters that continue each other. `right` is the right edge of the last that is not a space."""

    first: LTChar
    in_form: bool
    text: str
    right: float

    @classmethod
    def of(cls, letter: LTChar, in_form: bool) -> Self:
        return cls(letter, in_form, letter.get_text(), letter.x1)

    def extend(self, letter: LTChar) -> bool:
        """Append a character in the same style if it plainly follows, and return whether it did."""
        text = letter.get_text()
        has_space = self.text.endswith(" ")
        if text == " ":
            self.text += "" if has_space else " "
            return True
        widest = MAX_GAP if has_space else MAX_LETTER_GAP
        if not -MIN_SPACE * letter.height < letter.x0 - self.right < widest * letter.height:
            return False
        self.text += text
        self.right = max(self.right, letter.x1)
        return True


class PlumberReader:
    """Reads the text of one file with pdfplumber. The caller closes it."""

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
        except Exception as error:  # pdfminer raises all kinds of exception
            reraise_interruption(error)
            self._stream.close()
            raise DamagedError(
                f"{source.called} cannot be opened by pdfplumber: {error or type(error).__name__}.",
                remedy="Read it with the engine 'pdfium', which repairs more.",
            ) from error

    def close(self) -> None:
        """Close the file."""
        self._pdf.close()
        self._stream.close()

    def read(self, page: Page) -> None:
        """Replace the runs of a page by those that pdfplumber reads, without the text that is known to be `invisible`.

        Raises:
            ValueError: pdfplumber cannot read the page.
        """
        try:
            plumber_page = self._pages[page.number - 1]
        except IndexError:
            raise ValueError(f"pdfplumber finds no page {page.number}.") from None
        problem: str | None = None
        try:
            frame = _PageTransform(plumber_page.page_obj)
            characters = list(islice(_characters(plumber_page.layout, 0), MAX_CHARACTERS + 1))
            if len(characters) > MAX_CHARACTERS:
                problem = f"The page has more than {MAX_CHARACTERS} characters; the rest was not read."
                characters.pop()
            # Invisible text is dropped letter by letter, so its page keeps them apart.
            phrases = starmap(_Phrase.of, characters) if page.invisible else _phrases(characters, frame)
            pieces = [run for phrase in phrases if (run := self._run(phrase, frame))]
        except Exception as error:  # see above
            reraise_interruption(error)
            raise ValueError(f"pdfplumber cannot read the page: {error or type(error).__name__}.") from error
        finally:
            plumber_page.close()  # otherwise its characters stay in memory until the document is closed
        runs: list[Run] = []
        for run in _without_invisible(pieces, page.invisible):
            if not (runs and _append(runs[-1], run)):
                runs.append(run)
        page.runs = [run for run in runs if run.text.strip()]
        page.problem = problem
        page.width, page.height = frame.width, frame.height

    def _run(self, phrase: _Phrase, frame: _PageTransform) -> Run | None:
        letter, form = phrase.first, phrase.in_form
        text = _UNMAPPED.sub("", phrase.text).replace("\x00", "").replace("\xa0", " ")
        if not text:
            return None
        a, b, c, d, e, f = letter.matrix
        rotation = rotation_of(a, -b)
        ink = frame.box(letter, phrase.right)
        size = round(ink.height if rotation in (0, 180) else ink.width, 2)
        x, y = frame.point(e, f)
        box = text_box(ink, x, y, size, rotation)
        baseline = round(y if rotation in (0, 180) else x, 2)
        name = letter.fontname if isinstance(letter.fontname, str) else letter.fontname.decode("utf-8", "replace")
        if name not in self._fonts:
            plain = plain_name(name)
            self._fonts[name] = (plain, is_bold(plain), is_italic(plain))
        font, bold, italic = self._fonts[name]
        slanted = rotation == 0 and is_slanted(c, d)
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


class _PageTransform:
    """Converts pdfminer's coordinates (rotated with the page, y upwards) to those of the page as displayed.

    pdfplumber's own boxes are wrong on pages that are both rotated and cropped.
    """

    def __init__(self, page: Any) -> None:
        x0, y0, x1, y1 = page.mediabox
        self._rotation: Matrix = {
            90: (0, -1, 1, 0, -y0, x1),
            180: (-1, 0, 0, -1, x1, y1),
            270: (0, 1, -1, 0, y1, -x0),
        }.get(page.rotate % 360, (1, 0, 0, 1, -x0, -y0))
        crop = page.cropbox or page.mediabox
        visible = (max(x0, crop[0]), max(y0, crop[1]), min(x1, crop[2]), min(y1, crop[3]))
        self._left, self._top = 0.0, 0.0
        box = self.rectangle_box(visible if visible[0] < visible[2] and visible[1] < visible[3] else page.mediabox)
        self._left, self._top = box.x0, -box.top
        self.width, self.height = box.width, box.height

    def rectangle_box(self, rectangle: Iterable[float]) -> Box:
        """Convert a rectangle in user space."""
        x0, y0, x1, y1 = (float(value) for value in rectangle)
        corners = [self.point(*apply(self._rotation, x, y)) for x, y in ((x0, y0), (x1, y1))]
        return Box.around(Box(x, y, x, y) for x, y in corners)

    def point(self, x: float, y: float) -> tuple[float, float]:
        """Convert a point in pdfminer's coordinates."""
        return x - self._left, self._top - y

    def spans(self, letter: LTChar) -> bool:
        """Whether a character is clear of the left and right edges of the page."""
        return self._left + 1 < letter.x0 and letter.x1 < self._left + self.width - 1

    def box(self, letter: LTChar, right: float) -> Box:
        """Convert the box of a character, extended to `right`."""
        x0, bottom = self.point(letter.x0, letter.y0)
        x1, top = self.point(right, letter.y1)
        return Box(round(x0, 2), round(top, 2), round(x1, 2), round(bottom, 2))


def _characters(container: Iterable[Any], depth: int) -> Iterator[tuple[LTChar, bool]]:
    """Yield every character of a page, and whether it is in a form XObject."""
    for item in container:
        if isinstance(item, LTChar):
            yield item, depth > 0
        elif isinstance(item, LTContainer) and depth < _MAX_DEPTH:
            yield from _characters(item, depth + 1)


def _phrases(characters: Iterable[tuple[LTChar, bool]], frame: _PageTransform) -> Iterator[_Phrase]:
    """Join level characters in one style, because to make a run of each would add half to pdfplumber's time."""
    phrase = last_state = None
    for letter, in_form in characters:
        a, b, c, d, _, baseline = letter.matrix
        text = letter.get_text()
        state = None
        if a > 0 and b == 0 and len(text) == 1 and text.isprintable() and frame.spans(letter):
            style = letter.fontname, letter.y0, letter.y1, c, d, letter.graphicstate.ncolor
            state = style, baseline, in_form, getattr(letter, "mcid", None)
        if phrase and state and state == last_state and phrase.text != " " and phrase.extend(letter):
            continue
        if phrase:
            yield phrase
        phrase = _Phrase.of(letter, in_form)
        last_state = state
    if phrase:
        yield phrase


def _without_invisible(letters: list[Run], invisible: Sequence[Run]) -> list[Run]:
    """Drop the characters of the runs that PDFium found to be invisible.

    Other text may be printed over such a run, so only the characters that spell it are dropped. If none do, because the
    engines decode its font differently, all in its box are.
    """
    order = sorted((run.box.mid_y, index) for index, run in enumerate(letters)) if invisible else []
    dropped: set[int] = set()
    for run in invisible:
        level = order[bisect_left(order, (run.box.top,)) : bisect_right(order, (run.box.bottom,))]
        inside = sorted(index for _, index in level if run.box.x0 <= letters[index].box.mid_x <= run.box.x1)
        owners = [index for index in inside for letter in letters[index].text if not letter.isspace()]
        text = "".join(run.text.split())
        start = "".join("".join(letters[index].text for index in inside).split()).find(text)
        dropped.update(inside if start < 0 else owners[start : start + len(text)])
    return [run for index, run in enumerate(letters) if index not in dropped]


def _append(last: Run, run: Run) -> bool:
    """Append a character to the run before it if it continues that run, and return whether it was consumed."""
    if not run.text.strip():
        near = last.style.size if last.rotation == run.rotation else 0.0
        if near and abs(last.baseline - run.baseline) <= SAME_BASELINE_PT and not last.text.endswith(" "):
            last.text += " "
        return True
    if last.askew and run.askew and last.box.overlap(run.box):  # a watermark
        last.text += run.text
        last.box = Box.around((last.box, run.box))
        return True
    if last.rotation and last.rotation == run.rotation and last.style is run.style:
        return _append_rotated(last, run)
    return merge(last, run)


def _append_rotated(last: Run, run: Run) -> bool:
    """Like `merge`, for rotated text."""
    if (
        abs(last.baseline - run.baseline) > SAME_BASELINE_PT
        or last.in_xobject != run.in_xobject
        or last.mcid != run.mcid
    ):
        return False
    gap = {
        90: run.box.top - last.box.bottom,
        180: last.box.x0 - run.box.x1,
        270: last.box.top - run.box.bottom,
    }[run.rotation]
    size = run.style.size
    if not -MAX_OVERLAP * size <= gap <= MAX_GAP * size:
        return False
    spaced = gap > MIN_SPACE * size and not last.text.endswith(" ")
    last.text = f"{last.text} {run.text}" if spaced else last.text + run.text
    last.box = Box.around((last.box, run.box))
    return True


def _colour(value: Any) -> int | None:
    """Convert grey, RGB or CMYK components from 0 to 1 to 0xRRGGBB; None for anything else, such as a pattern."""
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
