"""Find characters that are blacked out: by a black highlight, or by a bar that is drawn or annotated over them.

A bar may end inside a word ("Ash" is covered and its comma is not) and may leave the tips of the letters showing. So
each character is tested: it is blacked out if the rendered page is black across its middle. White and coloured text
on black passes that test. Pages on which nothing black crosses the middle of a line are never rendered.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Box, Page, Run, Shape
from agendaparse.readers.invisible import WHITE, is_black
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.textpage import BLANK, TextPage, clean
from agendaparse.readers.pdf.visibility import MAX_COMPARISONS, Stretches
from agendaparse.utils.grouping import group_pairs

SIDEWAYS = (90, 270)
MIN_BAR_EMS = 0.5  # no letter is solid black over this length
MAX_BAR_PICTURE_PT = 40.0  # the height of a picture that may be a bar
MIDDLE_EMS = 0.2  # on either side of the middle of a line
MAX_WORD_GAP_EMS = 0.8
SIDE_SHARE = 0.1  # of a character's width at either side, where the edge of a bar may be


def find_barred(runs: Sequence[Run], page: Page, annotations: Sequence[Box]) -> list[int]:
    """The indices of the runs whose middle is crossed by a black shape, a low picture or one of the `annotations`.

    White text is left to `visibility`: on a black fill it is a heading.
    """
    bars = [*annotations, *_bars(page)]
    if not bars:
        return []
    level = sorted((run.box.mid_y, index) for index, run in enumerate(runs) if run.rotation not in SIDEWAYS)
    sideways = [index for index, run in enumerate(runs) if run.rotation in SIDEWAYS]
    barred: set[int] = set()
    comparisons = 0
    for bar in bars:
        slack = 0.0 if bar.height else MIDDLE_EMS * MAX_BAR_PICTURE_PT
        near = level[bisect_left(level, (bar.top - slack,)) : bisect_right(level, (bar.bottom + slack,))]
        if (comparisons := comparisons + len(near) + len(sideways)) > MAX_COMPARISONS:
            break
        barred.update(index for index in (*(index for _, index in near), *sideways) if _crosses(bar, runs[index]))
    return sorted(index for index in barred if runs[index].hidden or runs[index].style.colour != WHITE)


def _bars(page: Page) -> Iterator[Box]:
    """What may be a black bar. The box of a thick line has no height, unlike that of a thin one."""
    for shape in page.shapes:
        if shape.kind != "rule":
            if is_black(shape.fill):
                yield shape.box
        elif shape.box.top == shape.box.bottom and is_black(shape.stroke):
            yield shape.box
    yield from (image.box for image in page.images if image.box.height <= MAX_BAR_PICTURE_PT)


def _crosses(bar: Box, run: Run) -> bool:
    middle = _middle(run.box, run)
    length = MIN_BAR_EMS * run.style.size
    if run.rotation in SIDEWAYS:
        return bar.overlap_x(middle) > 0 and bar.overlap_y(middle) >= length
    return bar.overlap_y(middle) >= 0 and bar.overlap_x(middle) >= length


def _middle(box: Box, run: Run) -> Box:
    """The band along the middle of a run, over the length of a box."""
    half = MIDDLE_EMS * run.style.size
    if run.rotation in SIDEWAYS:
        side = SIDE_SHARE * box.height
        return Box(run.box.mid_x - half, box.top + side, run.box.mid_x + half, box.bottom - side)
    side = SIDE_SHARE * min(box.width, run.style.size)
    return Box(box.x0 + side, run.box.mid_y - half, box.x1 - side, run.box.mid_y + half)


def split_at_blackouts(part: Part, raster: Raster, characters: TextPage, to_page: Matrix) -> Stretches:
    """The stretches of a part that can be read, and those that are blacked out."""
    run, raw, start = part
    boxes = {
        offset: box_of(to_page, *rect)
        for offset, letter in enumerate(raw)
        if letter not in BLANK and (rect := characters.advance_box(start + offset))
    }
    black: set[int] = set()
    for is_dark, group in groupby(boxes, key=lambda offset: raster.is_black(_middle(boxes[offset], run))):
        offsets = list(group)
        if is_dark and _is_bar(run, [raw[offset] for offset in offsets], [boxes[offset] for offset in offsets]):
            black.update(offsets)
    if not black:
        return [part], []
    black |= {  # a narrow letter at the end of a bar shares pixels with the paper
        offset
        for offset, box in boxes.items()
        if raw[offset].isalnum() and not black.isdisjoint((offset - 1, offset + 1))
        if raster.is_black(_middle(Box(box.mid_x, box.mid_y, box.mid_x, box.mid_y), run))
    }
    groups = [list(group) for _, group in groupby(boxes, key=black.__contains__)]
    ends = [*(offsets[0] for offsets in groups[1:]), len(raw)]
    result: Stretches = [], []
    visible, covered = result
    for offsets, low, high in zip(groups, [0, *ends], ends, strict=False):
        box = _along(run, Box.around(boxes[offset] for offset in offsets))
        stretch = replace(run, text=clean(raw[low:high]), box=box), raw[low:high], start + low
        if offsets[0] in black:
            covered.append(stretch)
        else:
            visible.append(stretch)
    return result


def _is_bar(run: Run, letters: Sequence[str], boxes: Sequence[Box]) -> bool:
    """Whether characters that look solid black are covered, and are not a narrow letter or a symbol such as "■"."""
    box = Box.around(boxes)
    length = box.height if run.rotation in SIDEWAYS else box.width
    return length >= MIN_BAR_EMS * run.style.size and any(letter.isalnum() or letter == "\ufffd" for letter in letters)


def _along(run: Run, box: Box) -> Box:
    """The part of a run's box that lies along another box."""
    if run.rotation in SIDEWAYS:
        return run.box._replace(top=box.top, bottom=box.bottom)
    return run.box._replace(x0=box.x0, x1=box.x1)


def close_gaps(page: Page) -> None:
    """Extend the text beside covered words over their place, so that the gap ends neither a column nor a paragraph."""
    covered = [run for run in page.invisible if run.style.colour != WHITE and not run.rotation]
    compared = page.runs if 0 < len(covered) * len(page.runs) <= MAX_COMPARISONS else ()
    lines = group_pairs((round(run.baseline), run) for run in compared if not run.rotation)
    covered.sort(key=lambda run: run.box.x0)
    for gap in (*covered, *reversed(covered)):  # backwards too, for several at the start of a line
        line = lines[round(gap.baseline)]
        slack = MAX_WORD_GAP_EMS * gap.style.size
        beside = [run for run in line if run.box.overlap_x(gap.box) > -slack]
        if beside and all(run.box.overlap_x(gap.box) < min(slack, gap.box.width / 2) for run in beside):
            run = min(beside, key=lambda run: run.box.x0)
            run.box = _along(run, Box.around((run.box, gap.box)))
            if run.box.x0 < gap.box.x0 and not run.text.endswith(" "):
                run.text += " "
            page.shapes = [shape for shape in page.shapes if not _is_thick_line_over(shape, gap)]


def _is_thick_line_over(shape: Shape, covered: Run) -> bool:
    """Whether a shape is the line that covers some words. Layout would take it to strike out the extended text."""
    return not shape.box.height and _crosses(shape.box, covered) and shape.box.width < 2 * covered.box.width
