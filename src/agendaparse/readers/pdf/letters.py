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

# PDFium writes a matrix, a font size and a colour here, so that one comparison tests them all.
_STATE, (_MATRIX, *_, _SIZE, _RED, _GREEN, _BLUE, _ALPHA) = bindings.out_buffer("f", 11)
_UP_X, _UP_Y, _X, _FONT_SIZE = 2, 3, 4, 6  # positions in `_STATE`


@lru_cache(maxsize=1024)  # a page asks thousands of times about a few dozen letters
def is_letter_object(raw: str) -> bool:
    """Whether a text object is one character that is plain print, with at most a space after it."""
    return raw[1:] in ("", " ") and raw[0].isprintable() and raw[0] not in BLOCKS


def group_letters(letters: Sequence[TextObject], container: Matrix, characters: TextPage) -> Iterator[list[TextObject]]:
    """Group consecutive letters of one form or page into phrases: in one style and on one line, without wide gaps."""
    scale = hypot(container[0], container[1])
    phrase: list[TextObject] = []
    last_state = None
    last_right = em = 0.0
    end = 0
    for letter in letters:
        handle, raw, start = letter
        state = _state_of(handle)
        left, _, right, _ = characters.advance_box(start) or (0.0, 0.0, 0.0, 0.0)
        if state == last_state and start == end and em and _continues((left - last_right) / em, start, characters):
            phrase.append(letter)
        else:
            if phrase:
                yield phrase
            phrase = [letter]
            em = _STATE[_FONT_SIZE] * hypot(_STATE[_UP_X], _STATE[_UP_Y]) * scale
        last_state = state
        last_right = right
        end = start + len(raw)
    if phrase:
        yield phrase


def _continues(gap: float, start: int, characters: TextPage) -> bool:
    """Whether a gap is certainly inside a word, or certainly a word space. `spacing` decides about all others."""
    if characters.chars[start - 1] == " ":
        return MIN_SPACE <= gap <= MAX_GAP and characters.has_written_space(start - 1, start)
    return -MIN_SPACE < gap < MAX_LETTER_GAP and start not in characters.after_space


def _state_of(handle: int) -> tuple[object, ...]:
    """Everything that the letters of one run share: baseline, style, marked content and clipping path."""
    text = bindings.pointer(handle)
    bindings.get_matrix(text, _MATRIX)
    bindings.get_font_size(text, _SIZE)
    bindings.get_fill(text, _RED, _GREEN, _BLUE, _ALPHA)
    _STATE[_X] = 0.0
    clip = bindings.pointer(bindings.clip_of(text))
    paths = bindings.count_clip_paths(clip)
    corner = bindings.clip_segment(clip, paths - 1, 0) if paths > 0 else None  # objects share the points of a path
    font, mode, mcid = bindings.font_of(text), bindings.render_mode(text), bindings.mcid_of(text)
    return _STATE.tobytes(), font, mode, mcid, paths, corner
