"""Where the letters of a run really stand: spaces at its ends, and gaps inside it that part columns."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Box, Run
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.pieces import Edge, stands_between
from agendaparse.readers.pdf.textpage import REMOVED, TextPage, clean

# In type sizes. Where the producer wrote no space, a gap so wide is a column's; so is one this much wider than others.
COLUMN_GAP, MOVED = 1.5, 0.5
# Where it wrote one, the gap may be a justified line's: only a much wider one parts, but for labels and figures.
WORD_GAP, LABEL_GAP = 3.5, 0.8
LABEL_LENGTH = 5
TYPED = 3  # times the white between two words: several spaces, typed to reach a column
LOOSE = 0.3  # how much wider than its letters a run is that has such a gap, at least
Part = tuple[Run, str, int]
"""A run, its characters as PDFium lists them, and the index of the first of them."""

_FIGURE = re.compile(r"[-+£(]*\s?\d[\d,.]*[%)]?(?!\S)")
_WHITE = re.compile(r"(?<=\S)\s+(?=\S)")


def trimmed(run: Run, raw: str, start: int, characters: TextPage, upright: Matrix) -> Box:
    """The box of a run without the spaces at either end, which PDFium counts in; a single letter gets its whole room.

    Some programs draw letter by letter, and only their rooms touch.

    Args:
        run: The run.
        raw: Its characters as PDFium lists them.
        start: Index of the first of them.
        characters: All characters of the page.
        upright: From the coordinates of the file to the page as it is read.
    """
    # Both ends always: PDFium lists no space at the start of a line, yet counts it in.
    inked = raw.replace(REMOVED, " ")
    first, last = start + len(raw) - len(inked.lstrip()), start + len(inked.rstrip()) - 1
    box = run.box
    if first == last and run.rotation == 0 and (room := characters.advance_box(first)):
        around = box_of(upright, *room)
        return Box(around.x0, box.top, around.x1, box.bottom)
    opening, closing = characters.box(first), characters.box(last)
    if opening is None or closing is None:
        return box
    if run.rotation == 0 and upright[0] > 0:  # as almost all runs on almost all pages
        x0, top, x1, bottom = box
        left, right = round(upright[0] * opening[0] + upright[4], 2), round(upright[0] * closing[2] + upright[4], 2)
        return Box(left if left > x0 else x0, top, right if right < x1 else x1, bottom)
    head, tail = box_of(upright, *opening), box_of(upright, *closing)
    if run.rotation == 0:
        return Box(max(box.x0, head.x0), box.top, min(box.x1, tail.x1), box.bottom)
    if run.rotation == 90:
        return Box(box.x0, max(box.top, head.top), box.x1, min(box.bottom, tail.bottom))
    if run.rotation == 180:
        return Box(max(box.x0, tail.x0), box.top, min(box.x1, head.x1), box.bottom)
    return Box(box.x0, max(box.top, tail.top), box.x1, min(box.bottom, head.bottom))


def is_loose(run: Run, widths: dict[str, float], stretch: float) -> bool:
    """Whether a run is so much wider than its letters that there may be more than a word space inside it.

    `stretch` is its horizontal scale divided by its vertical scale, less than 1 for condensed text.
    """
    text = run.text.strip()
    if run.rotation or len(text) < 2:
        return False
    size = run.style.size
    return run.box.x1 - run.box.x0 - sum(map(widths.__getitem__, text)) * size * stretch > LOOSE * size


def forward(part: Part, characters: TextPage, upright: Matrix) -> list[Part]:
    """A run parted where its producer went back on its line to what stands further left; arguments as for `cut`."""
    run, raw, start = part
    size = run.style.size
    shown = [offset for offset, letter in enumerate(raw) if not letter.isspace() and letter != REMOVED]
    place = characters.box(start + shown[0])
    if place is None or box_of(upright, *place).x0 <= run.box.x0 + size:  # nearly always
        return [part]
    places = [(offset, box_of(upright, *box)) for offset in shown if (box := characters.box(start + offset))]
    heads = [i for i, ((_, last), (_, box)) in enumerate(pairwise(places), 1) if box.x0 < last.x0 - size]
    parts: list[Part] = []
    for low, high in pairwise([0, *heads, len(places)]):
        (first, left), (last, right) = places[low], places[high - 1]
        box = Box(left.x0, run.box.top, right.x1, run.box.bottom)
        text = raw[first : last + 1]
        parts.append((replace(run, text=clean(text), box=box), text, start + first))
    return parts


def cut(
    run: Run, raw: str, start: int, characters: TextPage, upright: Matrix, edges: Sequence[Edge] = ()
) -> list[Part]:
    """Part a run where its producer went on in another column, at a tab, or behind a label.

    Args:
        run: The run.
        raw: Its characters as PDFium lists them.
        start: Index of the first of them.
        characters: All characters of the page.
        upright: From the coordinates of the file to the page as it is read.
        edges: Upright edges on the page: what stands on either side of one are two cells.
    """
    size = run.style.size
    gaps: list[tuple[int, float, float, bool]] = []  # offset of the first character after it; its edges; if written
    for match in _WHITE.finditer(raw):
        low, high = match.span()
        before, after = characters.box(start + low - 1), characters.box(start + high)
        if before is not None and after is not None:
            written = not all(map(characters.is_generated, range(start + low, start + high)))
            gaps.append((high, box_of(upright, *before).x1, box_of(upright, *after).x0, written))
    # A producer that writes spaces writes none only where it moves on; others place each word.
    usual = 0.0 if len(gaps) < 2 or any(gap[3] for gap in gaps) else min(left - right for _, right, left, _ in gaps)
    # The spaces of a justified line are all as wide; a lone one tells nothing.
    narrowest = min((left - right for _, right, left, _ in gaps), default=0.0) if len(gaps) > 1 else WORD_GAP * size
    middle = run.baseline - 0.3 * size
    cuts: list[tuple[int, float, float]] = []
    for offset, right, left, written in gaps:
        if written:
            apart = _is_apart(raw[cuts[-1][0] if cuts else 0 : offset], raw[offset:])
            limit = LABEL_GAP * size if apart else min(WORD_GAP * size, max(TYPED * narrowest, LABEL_GAP * size))
        else:
            limit = min(usual + MOVED * size, COLUMN_GAP * size)
        if left - right > limit or stands_between(edges, right, left, middle):
            cuts.append((offset, right, left))
    pieces: list[Part] = []
    x0, at = run.box.x0, 0
    for offset, end, begin in [*cuts, (len(raw), run.box.x1, 0.0)]:
        text = clean(raw[at:offset])
        if text.strip():
            box = Box(x0, run.box.top, end, run.box.bottom)
            piece = replace(run, text=text if offset == len(raw) else text.rstrip(), box=box)
            pieces.append((piece, raw[at:offset], start + at))
        x0, at = begin, offset
    return pieces


def _is_apart(before: str, after: str) -> bool:
    """Whether texts beside each other are hardly one: a label stands before the other, or both are figures."""
    before = before.strip()
    if before.endswith(":") or (len(before) <= LABEL_LENGTH and not before[-1:].isalpha()):
        return True
    return _FIGURE.match(after) is not None and _FIGURE.match(before.rpartition(" ")[2]) is not None
