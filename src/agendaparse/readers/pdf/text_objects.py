"""Read the text objects of a page as runs, each with its style and box."""

import ctypes
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from math import sqrt
from typing import Literal

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Run, Style
from agendaparse.readers.invisible import MAX_SPECK_PT, WHITE, count_words
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.fonts import Widths, descriptive_name, is_bold, is_italic, plain_name
from agendaparse.readers.pdf.gaps import Part, is_loose, trimmed_box
from agendaparse.readers.pdf.geometry import is_askew, is_slanted, rotation_of, text_box
from agendaparse.readers.pdf.letters import BLOCKS, TextObject, group_letters, is_letter_object
from agendaparse.readers.pdf.matrix import Matrix, rounded
from agendaparse.readers.pdf.objects import ObjectReader, marked_content_id
from agendaparse.readers.pdf.spacing import without_false_spaces
from agendaparse.readers.pdf.superscripts import split_superscripts
from agendaparse.readers.pdf.suspects import Paint
from agendaparse.readers.pdf.textpage import BLANK, Copy, TextPage, clean

MAX_FONT_NAME_BYTES = 256
MIN_PHRASE_LETTERS = 3  # fewer are read as quickly one by one
# Some producers make text bold by drawing it again: more than SAME_PT and less than MAX_COPY_OFFSET ems away.
SAME_PT = 0.01
MAX_COPY_OFFSET = 0.15
MAX_SHADOW_OFFSET = 1.5  # ems between text and its shadow
COPIES = 5  # text objects that may be drawn before their copies
_NO_TEXT = ("", 0)

Spacing = Literal["tight", "loose", "joined"]
"""A `loose` text may have gaps between columns. A `joined` one is made of letters that were drawn one by one."""

DrawnText = tuple[Part, Spacing]
"""Text as it is drawn."""


@dataclass(eq=False, slots=True)
class Font:
    """The name, weight and slope of a font."""

    name: str
    bold: bool
    italic: bool


_TextState = tuple[Font, float, int, int | None, tuple[float, float, float, float]]
"""The font, size, render mode and colour of a text object, and the first four numbers of its matrix."""


class Styles:
    """The fonts and styles of a document. Equal ones are one object, so that they can be compared with `is`."""

    def __init__(self) -> None:
        """Start without any."""
        self._font_name = ctypes.create_string_buffer(MAX_FONT_NAME_BYTES)
        self._fonts: dict[str, Font] = {}
        self._styles: dict[Style, Style] = {}

    def intern(self, style: Style) -> Style:
        """Return the one object for equal styles."""
        return self._styles.setdefault(style, style)

    def font_at(self, address: int) -> Font:
        """The font at an address of PDFium."""
        size = bindings.get_font_name(address, ctypes.addressof(self._font_name), MAX_FONT_NAME_BYTES)
        raw = self._font_name.raw[: max(0, min(size, MAX_FONT_NAME_BYTES) - 1)]
        name = descriptive_name(plain_name(raw.decode("utf-8", "replace")), address)
        if name not in self._fonts:
            self._fonts[name] = Font(name, is_bold(name), is_italic(name))
        return self._fonts[name]


class TextReader:
    """Reads the text objects of one page, in drawing order.

    Single letters wait to be read as phrases, so call `flush` before adding to the `paints`, and at the end.
    `container` is the matrix of the page or form that holds an object, and `form` the outermost form XObject.

    Attributes:
        texts: What has been read.
        paints_before: For each of the `texts`, how many paints were drawn before it.
    """

    def __init__(
        self,
        page: Page,
        characters: TextPage,
        to_page: Matrix,
        paints: list[Paint],
        objects: ObjectReader,
        styles: Styles,
    ) -> None:
        """Text that nobody sees is added to the page's `invisible`, and typed blocks to the `paints`."""
        self.texts: list[DrawnText] = []
        self.paints_before: list[int] = []
        self._page = page
        self._characters = characters
        self._to_page = to_page
        self._paints = paints
        self._objects = objects
        self._styles = styles
        self._fonts: dict[int, tuple[Font, Widths]] = {}  # an address may belong to another font on the next page
        self._appearances: dict[_TextState, tuple[Style, int, bool]] = {}
        self._recent: deque[tuple[int, Matrix, list[Part]]] = deque(maxlen=COPIES)
        self._is_after_space = False
        self._letters: list[TextObject] = []
        self._place_of_letters: tuple[Matrix, int | None] = to_page, None

    @property
    def widths(self) -> dict[str, Widths]:
        """The widths of each font that was used, by its name."""
        return {font.name: widths for font, widths in self._fonts.values()}

    def add(self, handle: int, container: Matrix, form: int | None) -> None:
        """Read a text object that is shown."""
        raw, start = self._characters.texts.get(handle, _NO_TEXT)
        if not raw:  # PDFium lists no characters for a copy of a word, or for a space on its own
            if self._objects.has_ink(handle):
                self._note_copy(handle, container)
            self._is_after_space = True
            return
        if raw.isspace():
            return
        if self._is_after_space:
            self._characters.after_space.add(start)
            self._is_after_space = False
        if is_letter_object(raw):
            if container is not self._place_of_letters[0]:
                self.flush()
                self._place_of_letters = container, form
            self._letters.append((handle, raw, start))
        else:
            self.flush()
            self._read_object(handle, raw, start, container, form)

    def add_hidden(self, handle: int, container: Matrix, form: int | None) -> None:
        """Read a text object on a hidden layer."""
        raw, _ = self._characters.texts.get(handle, _NO_TEXT)
        if text := clean(raw).strip():
            font, _ = self._font_of(handle)
            matrix = self._objects.matrix(handle, container)
            self._page.invisible.append(self._run(handle, text, matrix, container, form, font))

    def flush(self) -> None:
        """Read the letters that are waiting, with one run for each phrase."""
        if not self._letters:
            return
        letters, self._letters = self._letters, []
        if len(letters) < MIN_PHRASE_LETTERS:
            self._read_apart(letters)
            return
        container, _ = self._place_of_letters
        for phrase in group_letters(letters, container, self._characters):
            if len(phrase) >= MIN_PHRASE_LETTERS and (run := self._plain_run(phrase)):
                self._add_phrase(phrase, run)
            else:
                self._read_apart(phrase)

    def _read_apart(self, letters: Sequence[TextObject]) -> None:
        for handle, raw, start in letters:
            self._read_object(handle, raw, start, *self._place_of_letters)

    def _plain_run(self, phrase: Sequence[TextObject]) -> Run | None:
        """The run of a phrase; None unless it is level, and its first and last letter are shown."""
        container, form = self._place_of_letters
        handle = phrase[0][0]
        font, _ = self._font_of(handle)
        text = "".join([raw for _, raw, _ in phrase])
        run = self._run(handle, text, self._objects.matrix(handle, container), container, form, font)
        if run.rotation or run.hidden:
            return None
        letters = ((run, raw, start) for _, raw, start in (phrase[0], phrase[-1]))
        ends = [trimmed_box(letter, self._characters, self._to_page) for letter in letters]
        if any(self._objects.is_clipped_away(handle, box, container, self._page) for box in ends):
            return None
        run.box = Box.around(ends)
        return run

    def _add_phrase(self, phrase: Sequence[TextObject], run: Run) -> None:
        handles, _, starts = zip(*phrase, strict=True)
        self._characters.phrases |= dict.fromkeys(handles, handles)
        for part in split_superscripts((run, run.text, starts[0]), self._characters, self._to_page):
            self._append(part, "joined")
        self._recent.clear()

    def _read_object(self, handle: int, raw: str, start: int, container: Matrix, form: int | None) -> None:
        """Read a text object as one run, or as several if it has superscripts."""
        characters = self._characters
        font, widths = self._font_of(handle)
        matrix = self._objects.matrix(handle, container)
        run = self._run(handle, clean(raw), matrix, container, form, font)
        parts: list[Part] = []
        self._recent.append((handle, matrix, parts))
        if not run.text.strip():  # an accent that was joined to its letter
            return
        if (joined := without_false_spaces(run, raw, start, characters, self._to_page)) != raw:
            raw, run.text = joined, clean(joined)
        if raw[0] in BLANK or raw[-1] in BLANK or len(raw) == 1:
            run.box = trimmed_box((run, raw, start), characters, self._to_page)
        if self._objects.is_clipped_away(handle, run.box, container, self._page):
            if run.hidden:  # a word of a scan that was cropped off
                self._page.invisible.append(run)
                return
            run.hidden = True
        if not run.text.strip(BLOCKS) and not run.hidden:
            self._paints.append(Paint("drawing", run.box, run.style.colour, handle))
        stretch = abs(matrix[0] / matrix[3]) if matrix[3] else 1.0
        parts += split_superscripts((run, raw, start), characters, self._to_page)
        for part in parts:
            self._append(part, "loose" if is_loose(part[0], widths, stretch) else "tight")

    def _append(self, part: Part, spacing: Spacing) -> None:
        self.texts.append((part, spacing))
        self.paints_before.append(len(self._paints))

    def _run(self, handle: int, text: str, matrix: Matrix, container: Matrix, form: int | None, font: Font) -> Run:
        objects = self._objects
        x, y = matrix[4], matrix[5]
        mode = bindings.render_mode(bindings.pointer(handle))
        state = font, objects.font_size(handle), mode, objects.colour(bindings.get_fill, handle), matrix[:4]
        style, rotation, askew = self._appearances.get(state) or self._add_appearance(state)
        bounds = objects.bounds(handle, container)
        box = bounds if askew else text_box(bounds, x, y, style.size, rotation)
        baseline = rounded(y if rotation in (0, 180) else x)
        run = Run(text, box, baseline, style, rotation, marked_content_id(handle, form), form is not None)
        run.askew, run.hidden = askew, mode == c.FPDF_TEXTRENDERMODE_INVISIBLE  # keywords would double the cost
        if style.size <= MAX_SPECK_PT and min(bounds.width, bounds.height) <= MAX_SPECK_PT and count_words(text):
            run.hidden = True  # its bounds are tested too, because a Type 3 font can have any nominal size
        return run

    def _add_appearance(self, state: _TextState) -> tuple[Style, int, bool]:
        """Work out the style and rotation of text, and whether it is askew."""
        font, size, mode, colour, (along_x, along_y, up_x, up_y) = state
        rotation = rotation_of(along_x, along_y)
        style = Style(
            font.name,
            round(size * sqrt(up_x * up_x + up_y * up_y), 2),
            font.bold or mode == c.FPDF_TEXTRENDERMODE_FILL_STROKE,
            font.italic or (rotation == 0 and is_slanted(up_x, up_y)),
            WHITE if colour is None or mode == c.FPDF_TEXTRENDERMODE_CLIP else colour,  # transparent counts as white
        )
        self._appearances[state] = self._styles.intern(style), rotation, is_askew(along_x, along_y)
        return self._appearances[state]

    def _note_copy(self, copy: int, container: Matrix) -> None:
        """Note the recent text that is drawn again at about its place. A copy just beside it makes it bold."""
        originals = self._letters[-COPIES:]  # each has a copy of its own, so they cannot be one run
        del self._letters[-COPIES:]
        self.flush()
        self._read_apart(originals)

        matrix = self._objects.matrix(copy, container)
        for original, place, parts in self._recent:
            right, down = matrix[4] - place[4], matrix[5] - place[5]
            offset = abs(right) + abs(down)
            size = parts[0][0].style.size if parts else 0.0
            is_near = offset < MAX_SHADOW_OFFSET * size
            if offset <= SAME_PT or (is_near and self._objects.have_same_size(copy, original)):
                self._characters.copies.setdefault(original, []).append(Copy(copy, right, down))
            if SAME_PT < offset < MAX_COPY_OFFSET * size:
                for run, _, _ in parts:
                    run.style = self._styles.intern(run.style._replace(bold=True))

    def _font_of(self, handle: int) -> tuple[Font, Widths]:
        address = bindings.font_of(bindings.pointer(handle))
        if address not in self._fonts:
            self._fonts[address] = self._styles.font_at(address), Widths(address)
        return self._fonts[address]
