"""Put the characters of a fallback font where they are printed.

A producer may draw a line with holes for the characters that its font lacks, and then fill them from another font. So
"Yes ☐ No ☒" is stored as "Yes No" and "☐ ☒".
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from typing import NamedTuple

from agendaparse.document import Box
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.geometry import SAME_BASELINE_PT
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.textpage import BLANK, TextPage, clean

MIN_OVERLAP_PT = 2.0  # of two runs; slanted letters overhang by less


class _Glyph(NamedTuple):
    """A printed character, with the position of its part among the others and its own position in that part."""

    box: Box
    part: int
    offset: int


def interleave(parts: Sequence[Part], characters: TextPage, to_page: Matrix) -> list[Part]:
    """Cut the parts that fill each other's holes, and order the pieces from left to right."""
    found: list[Part] = []
    done = 0
    for start, end in _overlapping(parts):
        found += [*parts[done:start], *_in_printed_order(parts[start:end], characters, to_page)]
        done = end
    return [*found, *parts[done:]]


def _overlapping(parts: Sequence[Part]) -> Iterator[tuple[int, int]]:
    """The ranges of consecutive parts on one baseline in which the font changes at a step back to the left."""
    start = 0
    steps_back = False
    for index, ((last, _, _), (run, _, _)) in enumerate(pairwise(parts), 1):
        if abs(run.baseline - last.baseline) > SAME_BASELINE_PT or run.mcid != last.mcid or run.rotation:
            if steps_back:
                yield start, index
            start = index
            steps_back = False
        elif run.style.font != last.style.font and run.box.x0 < last.box.x1 - MIN_OVERLAP_PT:
            steps_back = True
    if steps_back:
        yield start, len(parts)


def _in_printed_order(parts: Sequence[Part], characters: TextPage, to_page: Matrix) -> Sequence[Part]:
    """The pieces of some parts of a line; the parts themselves if none has a hole, or one is printed over another."""
    glyphs = [
        _Glyph(box_of(to_page, advance), position, offset)
        for position, (_, raw, start) in enumerate(parts)
        for offset, letter in enumerate(raw)
        if letter not in BLANK and (advance := characters.advance_box(start + offset))
    ]
    glyphs.sort(key=lambda glyph: glyph.box.x0)
    groups = [list(group) for _, group in groupby(glyphs, lambda glyph: glyph.part)]
    if len(groups) <= len(parts) or not all(_follows(left, right) for left, right in pairwise(glyphs)):
        return parts
    pieces: list[Part] = []
    for first, last in ((group[0], group[-1]) for group in groups):
        run, raw, start = parts[first.part]
        text = raw[first.offset : last.offset + 1]
        box = Box(first.box.x0, run.box.top, last.box.x1, run.box.bottom)
        pieces.append((replace(run, text=clean(text), box=box), text, start + first.offset))
    return pieces


def _follows(left: _Glyph, right: _Glyph) -> bool:
    """Whether a character is later in the same part, or is clear of its neighbour from another part."""
    return left.offset < right.offset if left.part == right.part else right.box.x0 > left.box.x1 - MIN_OVERLAP_PT
