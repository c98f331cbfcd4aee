"""Find superscript digits that are drawn at full size on the baseline.

A word processor draws a footnote mark small and high, so layout finds it from its size and baseline. A typesetter uses
the font's own superscript glyph instead. Only the ink is raised then, and "38" with footnote 1 would read 381.
"""

import re
from dataclasses import replace

from agendaparse.document import Box
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, box_of, left_of, right_of
from agendaparse.readers.pdf.textpage import TextPage, clean

MIN_RISE = 0.2  # ems from the baseline to the ink of a superscript
MAX_HEIGHT = 0.5  # ems from the bottom to the top of that ink

# The look-behinds come after the first digit, because scanning for a digit is fast.
_POSSIBLE_MARK = re.compile(
    r"""\d
    (?:(?<=[^\W\d_]\d)                # after a word: budget1
      |(?<=[^\W\d_][.,;:)?!'’"”]\d)   # after its punctuation: budget.1
      |(?<![\s\S]\d)                  # at the start of the run
    )
    \d?(?!\d|%|[.,/]\d)""",
    re.VERBOSE,
)


def split_superscripts(part: Part, characters: TextPage, to_page: Matrix) -> list[Part]:
    """Split the superscript digits of a run from its other text."""
    run, raw, start = part
    if run.rotation or not _POSSIBLE_MARK.search(raw):  # nearly always
        return [part]
    marks = _POSSIBLE_MARK.finditer(raw)
    spans = [mark.span() for mark in marks if _is_raised(part, range(*mark.span()), characters, to_page)]
    if not spans:
        return [part]
    parts: list[Part] = []
    position = 0
    for low, high in [*spans, (len(raw), len(raw))]:
        for first, last, raised in ((position, low, False), (low, high, True)):
            box = _box_of_offsets(part, range(first, last), characters, to_page)
            if box is not None:
                split = replace(run, text=clean(raw[first:last]), box=box, superscript=raised)
                parts.append((split, raw[first:last], start + first))
        position = high
    return parts


def _is_raised(part: Part, offsets: range, characters: TextPage, to_page: Matrix) -> bool:
    run, _, start = part
    size = run.style.size
    for offset in offsets:
        rect = characters.box(start + offset)
        if rect is None:
            return False
        ink = box_of(to_page, rect)
        if run.baseline - ink.bottom < MIN_RISE * size or not 0 < ink.height < MAX_HEIGHT * size:
            return False
    return True


def _box_of_offsets(part: Part, offsets: range, characters: TextPage, to_page: Matrix) -> Box | None:
    """The run's box, narrowed to some of its characters; None if they are all spaces."""
    run, raw, start = part
    printed = [start + offset for offset in offsets if not raw[offset].isspace()]
    first, last = (characters.box(printed[0]), characters.box(printed[-1])) if printed else (None, None)
    if first is None or last is None:
        return None
    return Box(left_of(to_page, first), run.box.top, right_of(to_page, last), run.box.bottom)
