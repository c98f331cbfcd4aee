"""Find text that nobody can see: it has the colour of its background, or a box was painted over it.

Geometry only finds suspects, because a box may be translucent, clipped or hollow and a background may be a gradient.
The page is then rendered with and without the suspects, and a word is invisible if that changes none of its pixels.
Pages without suspects, which is nearly all, are never rendered.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import groupby

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Run, Shape
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, left_of, right_of
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.textpage import TextPage, clean

SAME_COLOUR = 8  # of 255: the largest difference in a channel that a reader does not notice
MIN_COVERED_EMS = 0.8  # a box that overlaps a line by less hides no word
X_HEIGHT = 0.5  # ems above the baseline that a box must cover
MAX_COMPARISONS = 500_000  # of boxes with text on one page

Stretches = tuple[list[Part], list[Part]]
"""The visible and the invisible stretches of a part."""

_WORD = re.compile(r"\S+\s*")


def find_suspects(
    runs: Sequence[Run], shapes_before: Sequence[int], page: Page, annotations: Sequence[Box]
) -> list[int]:
    """The indices of the runs that may be invisible.

    Args:
        runs: The text of a page in drawing order.
        shapes_before: For each run, how many of the page's shapes were drawn before it.
        page: The page with its shapes and images.
        annotations: The boxes of its annotations, which are drawn last.
    """
    shapes = [*page.shapes, *(Shape("area", box, WHITE) for box in annotations)]
    backgrounds, covered = _fills_around(runs, shapes_before, shapes)
    coloured = {index: WHITE for index, run in enumerate(runs) if run.style.colour}  # black shows on the paper
    blending = {
        index
        for index, background in (coloured | backgrounds).items()
        if _is_same_colour(runs[index].style.colour, background) and _is_plain(runs[index], background, page)
    }
    suspects = sorted(covered | blending)
    return [index for index in suspects if not runs[index].hidden and any(map(str.isalnum, runs[index].text))]


def _fills_around(
    runs: Sequence[Run], shapes_before: Sequence[int], shapes: Sequence[Shape]
) -> tuple[dict[int, int], set[int]]:
    """The colour of the last fill under each run that has one, and the runs with a fill on top."""
    backgrounds: dict[int, int] = {}
    covered: set[int] = set()
    fills = [(at, shape) for at, shape in enumerate(shapes) if shape.kind != "rule" and shape.fill is not None]
    if not fills:
        return backgrounds, covered
    boxes = [run.box for run in runs]
    heights = [box.top + box.bottom for box in boxes]  # twice the middle
    order = sorted(range(len(runs)), key=heights.__getitem__)
    heights.sort()
    comparisons = 0
    for position, shape in fills:
        x0, top, x1, bottom = shape.box
        level = order[bisect_left(heights, 2 * top) : bisect_left(heights, 2 * bottom)]
        if (comparisons := comparisons + len(level)) > MAX_COMPARISONS:
            break
        for index in level:
            left, right = boxes[index].x0, boxes[index].x1
            if right <= x0 or left >= x1:
                continue
            if position < shapes_before[index]:
                if x0 <= (left + right) / 2 <= x1:
                    backgrounds[index] = shape.fill or 0
            elif shape.kind == "area" and _covers(shape.box, runs[index]):
                covered.add(index)
    return backgrounds, covered


def _covers(box: Box, run: Run) -> bool:
    size = run.style.size
    if run.rotation:
        return box.contains(run.box.mid_x, run.box.mid_y)
    tall = box.top <= run.baseline - X_HEIGHT * size and box.bottom >= run.baseline
    return tall and box.overlap_x(run.box) >= min(MIN_COVERED_EMS * size, run.box.width / 2)


@lru_cache(maxsize=1024)
def _is_same_colour(colour: int, other: int) -> bool:
    return all(abs((colour >> shift & 0xFF) - (other >> shift & 0xFF)) <= SAME_COLOUR for shift in (0, 8, 16))


def _is_plain(run: Run, background: int, page: Page) -> bool:
    """Whether text in the colour of its background has no other way of being shown.

    Text with effects is printed as a picture or as outlines, with an invisible copy for searching. A status cell often
    holds its word in the colour of its fill, and that word says what the colour shows.
    """
    if background % 0x010101 and len(run.text.split()) == 1:
        return False
    middle = run.box.mid_x, run.box.mid_y
    return not any(image.box.contains(*middle) for image in page.images) and not any(
        shape.kind == "drawing" and shape.box.overlap(run.box) for shape in page.shapes
    )


def split_by_visibility(
    suspects: Sequence[Part], shown: Raster, handle: c.FPDF_PAGE, page: Page, characters: TextPage, to_page: Matrix
) -> Iterator[Stretches]:
    """Yield the visible and the invisible stretches of each suspect.

    Args:
        suspects: Text that may be invisible.
        shown: The region around them, as it is displayed.
        handle: The open page.
        page: The page as read so far.
        characters: All its characters.
        to_page: Transformation from user space to the page as it is read.
    """
    objects = {bindings.character_owner(characters.address, start) for _, _, start in suspects}
    without = _render_without(objects - {None}, handle, page, shown.region)
    for part in suspects:
        words = _word_boxes(part, characters, to_page)
        seen = [_differ(shown, without, box) for _, _, box in words]
        if all(seen) or not any(seen):
            yield ([part], []) if all(seen) else ([], [part])
            continue
        run, raw, start = part
        stretches: dict[bool, list[Part]] = {True: [], False: []}
        for visible, group in groupby(zip(seen, words, strict=True), key=lambda pair: pair[0]):
            lows, highs, boxes = zip(*(word for _, word in group), strict=True)
            text = raw[lows[0] : highs[-1]]
            stretches[visible].append((replace(run, text=clean(text), box=Box.around(boxes)), text, start + lows[0]))
        yield stretches[True], stretches[False]


def _word_boxes(part: Part, characters: TextPage, to_page: Matrix) -> list[tuple[int, int, Box]]:
    """The start, end and box of each word of a part; text that is not level counts as one word."""
    run, raw, start = part
    words = []
    for match in _WORD.finditer(raw):
        first = characters.box(start + match.start())
        last = characters.box(start + match.start() + len(match.group().rstrip()) - 1)
        if first is None or last is None or run.rotation or run.askew:
            return [(0, len(raw), run.box)]
        left, right = left_of(to_page, *first), right_of(to_page, *last)
        words.append((*match.span(), Box(min(left, right), run.box.top, max(left, right), run.box.bottom)))
    return words


def _render_without(objects: set[int], handle: c.FPDF_PAGE, page: Page, region: Box) -> Raster:
    """A region of a page as it would be without some text objects."""
    modes = {address: bindings.render_mode(address) for address in objects}
    try:
        for address in modes:
            bindings.set_render_mode(address, c.FPDF_TEXTRENDERMODE_INVISIBLE)
        return Raster(handle, page, region)
    finally:
        for address, mode in modes.items():
            bindings.set_render_mode(address, mode)


def _differ(raster: Raster, other: Raster, box: Box) -> bool:
    """Whether two renderings differ in a box. If the page could not be rendered they are taken to."""
    return not (raster.pixels and other.pixels) or any(
        row != other_row and any(abs(a - b) > SAME_COLOUR for a, b in zip(row, other_row, strict=True))
        for row, other_row in zip(raster.rows(box), other.rows(box), strict=True)
    )
