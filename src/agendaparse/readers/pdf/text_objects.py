"""Read the text objects of a page as runs, each with its style and box."""

from collections import deque
from collections.abc import Iterable, Sequence
from typing import Literal

from agendaparse.document import Box, Page, Run
from agendaparse.readers.invisible import MAX_SPECK_PT, count_words
from agendaparse.readers.pdf.appearance import Appearance, Appearances
from agendaparse.readers.pdf.bindings import Pointer, pointer
from agendaparse.readers.pdf.gaps import Part, is_loose, trimmed_box
from agendaparse.readers.pdf.geometry import text_box
from agendaparse.readers.pdf.letters import BLOCKS, group_letters, is_letter_object
from agendaparse.readers.pdf.matrix import Matrix, rounded
from agendaparse.readers.pdf.objects import ObjectReader, Point, marked_content_id
from agendaparse.readers.pdf.spacing import without_false_spaces
from agendaparse.readers.pdf.superscripts import split_superscripts
from agendaparse.readers.pdf.suspects import Paint
from agendaparse.readers.pdf.textpage import BLANK, Copy, TextObject, TextPage, clean

MIN_PHRASE_LETTERS = 3  # fewer are read as quickly one by one
# Some producers make text bold by drawing it again: more than SAME_PT and less than MAX_COPY_OFFSET ems away.
SAME_PT = 0.01
MAX_COPY_OFFSET = 0.15
MAX_SHADOW_OFFSET = 1.5  # ems between text and its shadow
COPIES = 5  # text objects that may be drawn before their copies
_NO_TEXT = (0, "", 0)

Spacing = Literal["tight", "loose", "joined"]
"""A `loose` text may have gaps between columns. A `joined` one is made of letters that were drawn one by one."""

DrawnText = tuple[Part, Spacing]
"""Text as it is drawn."""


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
        appearances: Appearances,
    ) -> None:
        """Text that nobody sees is added to the page's `invisible`, and typed blocks to the `paints`."""
        self.texts: list[DrawnText] = []
        self.paints_before: list[int] = []
        self._page = page
        self._characters = characters
        self._to_page = to_page
        self._paints = paints
        self._objects = objects
        self._appearances = appearances
        self._recent: deque[tuple[int, Point, list[Part]]] = deque(maxlen=COPIES)
        self._is_after_space = False
        self._letters: list[TextObject] = []
        self._place_of_letters: tuple[Matrix, int | None] = to_page, None

    def add(self, handles: Iterable[int], container: Matrix, form: int | None) -> None:
        """Read some consecutive text objects that are shown."""
        texts = self._characters.texts
        for handle in handles:
            text = texts.get(handle)
            if text is None:  # PDFium lists no characters for a copy of a word, or for a space on its own
                if self._objects.has_ink(handle):
                    self._note_copy(handle, container)
                self._is_after_space = True
                continue
            _, raw, start = text
            if raw.isspace():
                continue
            if self._is_after_space:
                self._characters.after_space.add(start)
                self._is_after_space = False
            if is_letter_object(raw):
                if container is not self._place_of_letters[0]:
                    self.flush()
                    self._place_of_letters = container, form
                self._letters.append(text)
            else:
                self.flush()
                self._read_object(text, container, form)

    def add_hidden(self, handle: int, container: Matrix, form: int | None) -> None:
        """Read a text object on a hidden layer."""
        _, raw, _ = self._characters.texts.get(handle, _NO_TEXT)
        if text := clean(raw).strip():
            drawn = pointer(handle)
            appearance, origin = self._appearances.of(drawn, container)
            self._page.invisible.append(self._run(drawn, text, appearance, origin, container, form))

    def flush(self) -> None:
        """Read the letters that are waiting, with one run for each phrase."""
        if not self._letters:
            return
        letters, self._letters = self._letters, []
        container, form = self._place_of_letters
        if len(letters) < MIN_PHRASE_LETTERS:
            self._read_apart(letters, container, form)
            return
        for phrase in group_letters(letters, container, self._characters, self._appearances):
            if len(phrase) >= MIN_PHRASE_LETTERS and (run := self._plain_run(phrase, container, form)):
                self._add_phrase(phrase, run)
            else:
                self._read_apart(phrase, container, form)

    def _read_apart(self, letters: Sequence[TextObject], container: Matrix, form: int | None) -> None:
        for letter in letters:
            self._read_object(letter, container, form)

    def _plain_run(self, phrase: Sequence[TextObject], container: Matrix, form: int | None) -> Run | None:
        """The run of a phrase; None unless it is level, and its first and last letter are shown."""
        drawn = pointer(phrase[0][0])
        appearance, origin = self._appearances.of(drawn, container)
        run = self._run(drawn, "".join([raw for _, raw, _ in phrase]), appearance, origin, container, form)
        if run.rotation or run.hidden:
            return None
        letters = ((run, raw, start) for _, raw, start in (phrase[0], phrase[-1]))
        ends = [trimmed_box(letter, self._characters, self._to_page) for letter in letters]
        if any(self._objects.is_clipped_away(drawn, box, container, self._page) for box in ends):
            return None
        run.box = Box.around(ends)
        return run

    def _add_phrase(self, phrase: Sequence[TextObject], run: Run) -> None:
        self._characters.add_phrase(phrase)
        _, _, start = phrase[0]
        for part in split_superscripts((run, run.text, start), self._characters, self._to_page):
            self._append(part, "joined")
        self._recent.clear()

    def _read_object(self, text: TextObject, container: Matrix, form: int | None) -> None:
        """Read a text object as one run, or as several if it has superscripts."""
        handle, raw, start = text
        characters = self._characters
        drawn = pointer(handle)
        appearance, origin = self._appearances.of(drawn, container)
        run = self._run(drawn, clean(raw), appearance, origin, container, form)
        parts: list[Part] = []
        self._recent.append((handle, origin, parts))
        if not run.text.strip():  # an accent that was joined to its letter
            return
        if (joined := without_false_spaces(run, raw, start, characters, self._to_page)) != raw:
            raw, run.text = joined, clean(joined)
        if raw[0] in BLANK or raw[-1] in BLANK or len(raw) == 1:
            run.box = trimmed_box((run, raw, start), characters, self._to_page)
        if self._objects.is_clipped_away(drawn, run.box, container, self._page):
            if run.hidden:  # a word of a scan that was cropped off
                self._page.invisible.append(run)
                return
            run.hidden = True
        if not run.text.strip(BLOCKS) and not run.hidden:
            self._paints.append(Paint("drawing", run.box, run.style.colour, handle))
        parts += split_superscripts((run, raw, start), characters, self._to_page)
        for part in parts:
            self._append(part, "loose" if is_loose(part[0], appearance.widths, appearance.stretch) else "tight")

    def _append(self, part: Part, spacing: Spacing) -> None:
        self.texts.append((part, spacing))
        self.paints_before.append(len(self._paints))

    def _run(
        self, drawn: Pointer, text: str, appearance: Appearance, origin: Point, container: Matrix, form: int | None
    ) -> Run:
        x, y = origin
        style, rotation = appearance.style, appearance.rotation
        bounds = self._objects.bounds(drawn, container)
        box = bounds if appearance.askew else text_box(bounds, x, y, style.size, rotation)
        baseline = rounded(y if rotation in (0, 180) else x)
        run = Run(text, box, baseline, style, rotation, marked_content_id(drawn, form), form is not None)
        run.askew, run.hidden = appearance.askew, appearance.is_unpainted  # keywords would double the cost
        if style.size <= MAX_SPECK_PT and min(bounds.width, bounds.height) <= MAX_SPECK_PT and count_words(text):
            run.hidden = True  # its bounds are tested too, because a Type 3 font can have any nominal size
        return run

    def _note_copy(self, copy: int, container: Matrix) -> None:
        """Note the recent text that is drawn again at about its place. A copy just beside it makes it bold."""
        originals = self._letters[-COPIES:]  # each has a copy of its own, so they cannot be one run
        del self._letters[-COPIES:]
        self.flush()
        self._read_apart(originals, *self._place_of_letters)

        *_, x, y = self._objects.matrix(pointer(copy), container)
        for original, (original_x, original_y), parts in self._recent:
            right, down = x - original_x, y - original_y
            offset = abs(right) + abs(down)
            size = parts[0][0].style.size if parts else 0.0
            is_near = offset < MAX_SHADOW_OFFSET * size
            if offset <= SAME_PT or (is_near and self._objects.have_same_size(copy, original)):
                self._characters.copies.setdefault(original, []).append(Copy(copy, right, down))
            if SAME_PT < offset < MAX_COPY_OFFSET * size:
                for run, _, _ in parts:
                    run.style = self._appearances.in_bold(run.style)
