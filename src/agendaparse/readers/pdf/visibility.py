"""Test which words a reader sees: those whose pixels change if the page is rendered without them.

This one test holds for any cover and any background, whatever its shape, colour and opacity. Only the region around the
`suspects` is rendered, so most pages never are.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import TYPE_CHECKING

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Run
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.suspects import SIDEWAYS, Suspect, is_letter, middle_of
from agendaparse.readers.pdf.textpage import BLANK, TextPage, clean
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.readers.pdf.masks import Mask

MIN_COVERED_LETTERS = 4  # fewer in a long word are under the stroke of a stamp, and the word can be read
MIN_COPIED_EMS = 1.0  # a shorter blank in a scan may be a space that its text layer does not line up with

Stretches = tuple[list[Part], list[Part]]
"""The visible and the invisible stretches of a part."""

_WORD = re.compile(r"(?:[^\W_]|\ufffd)+")


def split_by_visibility(
    suspects: Sequence[tuple[Suspect, Part]], handle: c.FPDF_PAGE, page: Page, characters: TextPage, to_page: Matrix
) -> Iterator[tuple[int, Stretches]]:
    """Yield the position and the stretches of each suspect of which something is invisible.

    Args:
        suspects: Text that may be invisible.
        handle: The open page.
        page: The page as read so far.
        characters: All its characters.
        to_page: Transformation from user space to the page as it is read.
    """
    from agendaparse.readers.pdf.masks import Mask  # slow to import: it loads Pillow

    shown = Raster(handle, page, Box.around(run.box for _, (run, _, _) in suspects))
    if not shown.pixels:
        return
    groups = group_pairs(((bool(one.copies), one.is_overprinted), (one, part)) for one, part in suspects)
    for (is_copied, is_overprinted), group in groups.items():
        removed = group if is_overprinted else suspects  # the text on a cover must not pass for that under it
        objects = {bindings.character_owner(characters.address, start) for _, (_, _, start) in removed}
        objects |= {copy for copy, original in characters.originals.items() if original in objects}
        objects.update(*(suspect.copies for suspect, _ in group))
        seen = Mask(shown, _render_without(objects - {None}, handle, page, shown.region), only_strokes=is_copied)
        for suspect, part in group:
            boxes = dict(_character_boxes(part, characters, to_page))
            if lost := _lost_characters(suspect, part, boxes, seen):
                yield suspect.position, _split(part, boxes, lost)


def _render_without(objects: Collection[int], handle: c.FPDF_PAGE, page: Page, region: Box) -> Raster:
    """A region of a page as it would be without some of its objects."""
    try:
        for address in objects:
            bindings.set_active(address, False)
        return Raster(handle, page, region)
    finally:
        for address in objects:
            bindings.set_active(address, True)


def _character_boxes(part: Part, characters: TextPage, to_page: Matrix) -> Iterator[tuple[int, Box]]:
    """The offset of each character that is not blank, and its share of the run's box."""
    run, raw, start = part
    for offset, letter in enumerate(raw):
        if letter not in BLANK and (rect := characters.advance_box(start + offset)):
            yield offset, run.box if run.askew else along(run, box_of(to_page, rect))


def _lost_characters(suspect: Suspect, part: Part, boxes: dict[int, Box], seen: Mask) -> set[int]:
    """The offsets of the words that cannot be read, and of the unseen punctuation around them."""
    run, raw, _ = part
    is_sideways = run.rotation in SIDEWAYS
    anywhere = seen.along(run.box, is_sideways)
    if run.askew or suspect.is_indivisible:
        return set() if anywhere(run.box) else set(boxes)
    in_middle = seen.along(middle_of(run), is_sideways)
    unseen = {offset for offset, box in boxes.items() if not (in_middle if is_letter(raw[offset]) else anywhere)(box)}
    if run.hidden:  # elsewhere, a text layer may miss the words of its scan
        unseen = {offset for offset in unseen if any(cover.overlap(boxes[offset]) for cover in suspect.covers)}
    if unseen.issuperset([offset for offset in boxes if is_letter(raw[offset])] or boxes):
        return set(boxes)  # also a sign whose tip sticks out of the cover
    words = [set(range(*word.span())) for word in _WORD.finditer(raw)] if unseen else []
    illegible = set[int]().union(*(word for word in words if _is_illegible(len(word), len(word & unseen))))
    lost: set[int] = set()
    for _, group in groupby(boxes, key=(unseen | illegible).__contains__):
        offsets = list(group)
        box = Box.around(boxes[offset] for offset in offsets)
        is_short = (box.height if is_sideways else box.width) < MIN_COPIED_EMS * run.style.size
        if not illegible.isdisjoint(offsets) and not (suspect.copies and is_short):
            lost.update(offsets)
    return lost


def _is_illegible(letters: int, unseen: int) -> bool:
    return 2 * unseen > letters or unseen >= MIN_COVERED_LETTERS


def _split(part: Part, boxes: dict[int, Box], lost: set[int]) -> Stretches:
    run, raw, start = part
    groups = [list(group) for _, group in groupby(boxes, key=lost.__contains__)]
    if len(groups) == 1:
        return [], [part]
    ends = [*(offsets[0] for offsets in groups[1:]), len(raw)]
    stretches: dict[bool, list[Part]] = {False: [], True: []}
    for offsets, low, high in zip(groups, [0, *ends], ends, strict=False):
        stretch = replace(run, text=clean(raw[low:high]), box=Box.around(boxes[offset] for offset in offsets))
        stretches[offsets[0] in lost].append((stretch, raw[low:high], start + low))
    return stretches[False], stretches[True]


def along(run: Run, box: Box) -> Box:
    """The part of a run's box that lies along another box."""
    if run.rotation in SIDEWAYS:
        return Box(run.box.x0, box.top, run.box.x1, box.bottom)
    return Box(box.x0, run.box.top, box.x1, run.box.bottom)
