"""Find the letters that continue each other, where a producer draws each as a text object of its own.

Google Docs and Chromium write some 2,000 such objects on a page. Reading each as a run would take most of a parse, so
PDFium is asked only whether a letter differs from the one before it. Tolerances are in ems.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from math import hypot

from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.geometry import MAX_GAP
from agendaparse.readers.pdf.matrix import Matrix
from agendaparse.readers.pdf.spacing import MIN_SPACE
from agendaparse.readers.pdf.textpage import TextPage

MAX_LETTER_GAP = 0.04  # a wider gap may be a narrow space, or letter-spacing
BLOCKS = "█■ "  # which may be typed over words to hide them

TextObject = tuple[int, str, int]
"""A text object's address, its characters as PDFium lists them, and the index of the first."""

# PDFium writes its results here.
_PLACEMENT, (_MATRIX, *_, _SIZE) = bindings.out_buffer("f", 7)
_UP_X, _UP_Y, _X, _FONT_SIZE = 2, 3, 4, 6  # positions in `_PLACEMENT`
_FILL, (_RED, _GREEN, _BLUE, _ALPHA) = bindings.out_buffer("I", 4)
_NO_BOX = (0.0, 0.0, 0.0, 0.0)


@lru_cache(maxsize=1024)  # a page asks thousands of times about a few dozen letters
def is_letter_object(raw: str) -> bool:
    """Whether a text object is one character that is plain print, with at most a space after it."""
    return raw[1:] in ("", " ") and raw[0].isprintable() and raw[0] not in BLOCKS


def group_letters(letters: Sequence[TextObject], container: Matrix, characters: TextPage) -> Iterator[list[TextObject]]:
    """Group consecutive letters of one form or page into phrases: in one style and on one line, without wide gaps."""
    scale = hypot(container[0], container[1])
    phrase: list[TextObject] = []
    last_state = placement = None
    last_raw = ""
    last_right = last_top = last_bottom = em = 0.0
    end = 0
    for letter in letters:
        handle, raw, start = letter
        text = bindings.pointer(handle)
        left, bottom, right, top = characters.advance_box(start) or _NO_BOX
        # Inside a word, another size or baseline would show in the letter's box.
        if len(last_raw) != 1 or top != last_top or bottom != last_bottom:
            placement = _placement_of(text)
        state = placement, _appearance_of(text)
        if state == last_state and start == end and em and _continues((left - last_right) / em, start, characters):
            phrase.append(letter)
        else:
            if phrase:
                yield phrase
            phrase = [letter]
            em = _PLACEMENT[_FONT_SIZE] * hypot(_PLACEMENT[_UP_X], _PLACEMENT[_UP_Y]) * scale
        last_state, last_raw = state, raw
        last_right, last_top, last_bottom = right, top, bottom
        end = start + len(raw)
    if phrase:
        yield phrase


def _continues(gap: float, start: int, characters: TextPage) -> bool:
    """Whether a gap is certainly inside a word, or certainly a word space. `spacing` decides about all others."""
    if characters.chars[start - 1] == " ":
        return MIN_SPACE <= gap <= MAX_GAP and characters.has_written_space(start - 1, start)
    return -MIN_SPACE < gap < MAX_LETTER_GAP and start not in characters.after_space


def _placement_of(text: object) -> bytes:
    """The size, slant and baseline of a text object, which are also left in `_PLACEMENT`."""
    bindings.get_matrix(text, _MATRIX)
    bindings.get_font_size(text, _SIZE)
    _PLACEMENT[_X] = 0.0
    return bytes(_PLACEMENT)


def _appearance_of(text: object) -> tuple[object, ...]:
    """All else that the letters of one run share: colour, font, render mode, marked content and clipping path."""
    bindings.get_fill(text, _RED, _GREEN, _BLUE, _ALPHA)
    clip = bindings.pointer(bindings.clip_of(text))
    paths = bindings.count_clip_paths(clip)
    corner = bindings.clip_segment(clip, paths - 1, 0) if paths > 0 else None  # objects share the points of a path
    return _FILL.tobytes(), bindings.font_of(text), bindings.render_mode(text), bindings.mcid_of(text), paths, corner
