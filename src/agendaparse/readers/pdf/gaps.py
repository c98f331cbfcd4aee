"""Measure where the characters of a run are: trim the spaces at its ends, and split it at the gaps between columns.

Tolerances are in ems (multiples of the font size). `characters` are those of the page, and `to_page` transforms user
space to the page as displayed.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Box, Run
from agendaparse.document.geometry import new_box
from agendaparse.readers.pdf.geometry import EDGE_SLACK_PT, VerticalEdge, has_edge_between, text_middle
from agendaparse.readers.pdf.matrix import Matrix, box_of, left_of, right_of
from agendaparse.readers.pdf.textpage import REMOVED, TextPage, clean

# Without a written space, a gap is between columns if it is this wide, or this much wider than the other gaps.
COLUMN_GAP = 1.5
MIN_EXTRA_GAP = 0.5
# A written space may be stretched by justification, so it must be much wider, except after a label or between numbers.
MAX_WORD_GAP = 3.5
LABEL_GAP = 0.8
MAX_LABEL_CHARS = 5
TYPED_SPACES = 3  # a gap of this many word spaces was typed to reach a column
MIN_EXCESS_WIDTH = 0.3  # a run with such a gap is at least this much wider than its characters

Part = tuple[Run, str, int]
"""All or part of a text object: its run, its characters as PDFium lists them, and the index of the first."""

TypedSpaces = dict[int, int]
"""How many spaces are in each gap of a line that has several, by the index of the next character."""

_NUMBER = re.compile(r"[-+£(]*\s?\d[\d,.]*[%)]?(?!\S)")
_INNER_SPACE = re.compile(r"(?<=\S)\s+(?=\S)")  # "Ann Ash", but not the ends of " Ann "


class _Gap(NamedTuple):
    """White space in a part. `offset` is that of the next character, and `written` is false if PDFium generated it."""

    offset: int
    x0: float
    x1: float
    written: bool


def trimmed_box(part: Part, characters: TextPage, to_page: Matrix) -> Box:
    """The box of a run without the spaces at its ends, which PDFium includes even if it does not list them.

    A single character gets its advance box, because only those touch in text that is drawn letter by letter.
    """
    run, raw, start = part
    inked = raw.replace(REMOVED, " ")
    first = start + len(raw) - len(inked.lstrip())
    last = start + len(inked.rstrip()) - 1
    box = run.box
    if first == last and run.rotation == 0 and (advance := characters.advance_box(first)):
        return new_box((left_of(to_page, advance), box.top, right_of(to_page, advance), box.bottom))
    first_ink, last_ink = characters.box(first), characters.box(last)
    if first_ink is None or last_ink is None:
        return box
    low, high = (last_ink, first_ink) if run.rotation in (180, 270) else (first_ink, last_ink)
    if run.rotation in (0, 180):
        x0, top, x1, bottom = box
        left, right = left_of(to_page, low), right_of(to_page, high)
        return new_box((left if left > x0 else x0, top, right if right < x1 else x1, bottom))  # faster than `max`
    top, bottom = box_of(to_page, low).top, box_of(to_page, high).bottom
    return Box(box.x0, max(box.top, top), box.x1, min(box.bottom, bottom))


def is_loose(run: Run, widths: dict[str, float], stretch: float) -> bool:
    """Whether a run is so much wider than its characters that it may hold more than word spaces.

    `stretch` is its horizontal scale divided by its vertical scale, less than 1 for condensed text.
    """
    text = run.text.strip()
    if run.rotation or len(text) < 2:
        return False
    size = run.style.size
    return run.box.x1 - run.box.x0 - sum(map(widths.__getitem__, text)) * size * stretch > MIN_EXCESS_WIDTH * size


def split_at_reversals(part: Part, characters: TextPage, to_page: Matrix) -> list[Part]:
    """Split a run where its producer moved back to the left on the same line."""
    run, raw, start = part
    size = run.style.size
    printed = (offset for offset, letter in enumerate(raw) if not letter.isspace() and letter != REMOVED)
    glyphs = ((offset, box_of(to_page, ink)) for offset in printed if (ink := characters.box(start + offset)))
    first = next(glyphs, None)
    if first is None or first[1].x0 <= run.box.x0 + size:  # nearly always
        return [part]
    boxes = [first, *glyphs]
    reversals = [i for i, ((_, last), (_, box)) in enumerate(pairwise(boxes), 1) if box.x0 < last.x0 - size]
    parts: list[Part] = []
    for low, high in pairwise([0, *reversals, len(boxes)]):
        begin, left = boxes[low]
        end, right = boxes[high - 1]
        text = raw[begin : end + 1]
        box = Box(left.x0, run.box.top, right.x1, run.box.bottom)
        parts.append((replace(run, text=clean(text), box=box), text, start + begin))
    return parts


def split_at_gaps(part: Part, characters: TextPage, to_page: Matrix, edges: Sequence[VerticalEdge] = ()) -> list[Part]:
    """Split a run at a column, a tab, the gap after a label, or one of the page's vertical `edges`."""
    run, raw, _ = part
    return _split(part, _column_gaps(run, raw, list(_gaps_in(part, characters, to_page)), edges), {})


def split_at_edges(part: Part, characters: TextPage, to_page: Matrix, edges: Sequence[VerticalEdge]) -> list[Part]:
    """Split a run at the word spaces that one of the page's vertical `edges` runs through."""
    run, _, _ = part
    middle = text_middle(run)
    inset = 2 * EDGE_SLACK_PT  # the edges of its cell or page may touch its ends
    if not has_edge_between(edges, run.box.x0 + inset, run.box.x1 - inset, middle):
        return [part]
    gaps = _gaps_in(part, characters, to_page)
    return _split(part, [gap for gap in gaps if has_edge_between(edges, gap.x0, gap.x1, middle)], {})


def split_at_typed_spaces(part: Part, spaces: TypedSpaces, characters: TextPage, to_page: Matrix) -> list[Part]:
    """Split a run where several spaces were typed, and record their number in the run after them."""
    _, _, start = part
    return _split(part, [gap for gap in _gaps_in(part, characters, to_page) if start + gap.offset in spaces], spaces)


def _split(part: Part, cuts: Sequence[_Gap], spaces: TypedSpaces) -> list[Part]:
    run, raw, start = part
    if not cuts and not spaces and run.text.strip():  # most justified lines
        return [part]
    parts: list[Part] = []
    x0 = run.box.x0
    begin = 0
    for gap in [*cuts, _Gap(len(raw), run.box.x1, run.box.x1, False)]:
        text = clean(raw[begin : gap.offset])
        if text.strip():
            box = Box(x0, run.box.top, gap.x0, run.box.bottom)
            split = replace(run, text=text if gap.offset == len(raw) else text.rstrip(), box=box)
            split.typed_spaces = spaces.get(start + begin + len(text) - len(text.lstrip()), 0)
            parts.append((split, raw[begin : gap.offset], start + begin))
        x0 = gap.x1
        begin = gap.offset
    return parts


def _gaps_in(part: Part, characters: TextPage, to_page: Matrix) -> Iterator[_Gap]:
    _, raw, start = part
    for match in _INNER_SPACE.finditer(raw):
        low, high = match.span()
        before = characters.box(start + low - 1)
        after = characters.box(start + high)
        if before is not None and after is not None:
            written = not all(map(characters.is_generated, range(start + low, start + high)))
            yield _Gap(high, right_of(to_page, before), left_of(to_page, after), written)


def _column_gaps(run: Run, raw: str, gaps: Sequence[_Gap], edges: Sequence[VerticalEdge]) -> list[_Gap]:
    """Select the gaps that are more than a word space."""
    size = run.style.size
    narrowest = min(gap.x1 - gap.x0 for gap in gaps) if len(gaps) > 1 else None  # one gap cannot be compared
    # A producer that writes spaces omits them only at a tab. One that writes none positions every word.
    word_space = 0.0 if narrowest is None or any(gap.written for gap in gaps) else narrowest
    widest_unwritten = min(word_space + MIN_EXTRA_GAP * size, COLUMN_GAP * size)
    widest_written = MAX_WORD_GAP * size
    if narrowest is not None:  # the spaces of a justified line are all equally wide
        widest_written = min(widest_written, max(TYPED_SPACES * narrowest, LABEL_GAP * size))
    cuts: list[_Gap] = []
    for gap in gaps:
        if not gap.written:
            widest = widest_unwritten
        elif gap.x1 - gap.x0 > LABEL_GAP * size and _are_separate(
            raw[cuts[-1].offset if cuts else 0 : gap.offset], raw[gap.offset :]
        ):
            widest = LABEL_GAP * size
        else:
            widest = widest_written
        if gap.x1 - gap.x0 > widest or has_edge_between(edges, gap.x0, gap.x1, text_middle(run)):
            cuts.append(gap)
    return cuts


def _are_separate(before: str, after: str) -> bool:
    """Whether neighbouring texts are unlikely to be one: the first is a label, or both are numbers."""
    before = before.strip()
    if before.endswith(":") or (len(before) <= MAX_LABEL_CHARS and not before[-1:].isalpha()):
        return True
    return _NUMBER.match(after) is not None and _NUMBER.match(before.rpartition(" ")[2]) is not None
