"""Find the letters that continue each other, where a producer draws each as a text object of its own.

Google Docs and Chromium write some 2,000 such objects on a page. Reading each as a run would take most of a parse, so
PDFium is asked only whether a letter differs from the one before it. Tolerances are in ems.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.appearance import Appearances, settings_of
from agendaparse.readers.pdf.bindings import Pointer
from agendaparse.readers.pdf.geometry import MAX_GAP
from agendaparse.readers.pdf.matrix import Matrix
from agendaparse.readers.pdf.spacing import MIN_SPACE
from agendaparse.readers.pdf.textpage import TextObject, TextPage

MAX_LETTER_GAP = 0.04  # a wider gap may be a narrow space, or letter-spacing
BLOCKS = "█■ "  # which may be typed over words to hide them


@lru_cache(maxsize=1024)  # a page asks thousands of times about a few dozen letters
def is_letter_object(raw: str) -> bool:
    """Whether a text object is one character that is plain print, with at most a space after it."""
    return raw[1:] in ("", " ") and raw[0].isprintable() and raw[0] not in BLOCKS


def group_letters(
    letters: Sequence[TextObject], container: Matrix, characters: TextPage, appearances: Appearances
) -> Iterator[Sequence[TextObject]]:
    """Group consecutive letters of one form or page into phrases: in one style and on one line, without wide gaps."""
    chars, after_space = characters.chars, characters.after_space
    first = end = 0  # the position of the phrase's first letter, and the index after its last character
    last_state = None
    last_right = em = 0.0
    for position, (handle, raw, start) in enumerate(letters):
        text = bindings.pointer(handle)
        state = _state_of(text)
        left, _, right, _ = characters.advance_box(start) or (0.0, 0.0, 0.0, 0.0)
        gap = left - last_right
        if state != last_state:
            em = appearances.of(text, container)[0].em
            continues = False
        elif start != end or not em:
            continues = False
        elif chars[start - 1] == " ":  # a gap that is not certainly a space, or inside a word, is left to `spacing`
            continues = MIN_SPACE <= gap / em <= MAX_GAP and characters.has_written_space(start - 1, start)
        else:
            continues = -MIN_SPACE < gap / em < MAX_LETTER_GAP and start not in after_space
        if position and not continues:
            yield letters[first:position]
            first = position
        last_state = state
        last_right = right
        end = start + len(raw)
    yield letters[first:]


def _state_of(text: Pointer) -> tuple[object, ...]:
    """Everything that the letters of one run share: settings, baseline, marked content and clipping path."""
    settings, _, baseline = settings_of(text)
    clip = bindings.pointer(bindings.clip_of(text))
    paths = bindings.count_clip_paths(clip)
    corner = bindings.clip_segment(clip, paths - 1, 0) if paths > 0 else None  # objects share the points of a path
    return settings, baseline, bindings.mcid_of(text), paths, corner
