"""Test which words a reader sees: those whose pixels change if the page is rendered without them.

This one test holds for any cover and any background, whatever its shape, colour and opacity. A word that fails it is
still seen if the finished page has its `likeness` at its place. Only the region around the `suspects` is rendered, so
most pages never are.
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import groupby

from agendaparse.document import Box, Run
from agendaparse.readers.invisible import SAME_COLOUR
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.likeness import MIN_SIZE_PX, Likeness
from agendaparse.readers.pdf.masks import Mask, Rendering, switched_off
from agendaparse.readers.pdf.matrix import Matrix, box_of
from agendaparse.readers.pdf.rendering import Raster
from agendaparse.readers.pdf.scan_text import MIN_BLANK, Scan, surroundings
from agendaparse.readers.pdf.suspects import SIDEWAYS, Paint, Suspect, along, is_letter, length_along, middle_of
from agendaparse.readers.pdf.textpage import BLANK, Copy, TextPage, clean
from agendaparse.utils.grouping import group_pairs

MIN_COVERED_LETTERS = 4  # fewer in a long word are under the stroke of a stamp, and the word can be read
MIN_BLANK_PX = 6  # a large plan is rendered so coarsely that a letter or two can fall between its pixels

Render = Callable[..., Raster]
"""Takes a region, and whether to draw `annotations`."""

_RenderWithout = Callable[..., Rendering]
"""Takes the page objects to leave out, and whether to draw `annotations`."""

Stretches = tuple[list[Part], list[Part]]
"""The visible and the invisible stretches of a part."""

_Suspected = tuple[Suspect, Part]

_WORD = re.compile(r"(?:[^\W_]|\ufffd)+")


def split_by_visibility(
    suspects: Sequence[_Suspected], paints: Sequence[Paint], render: Render, characters: TextPage, to_page: Matrix
) -> Iterator[tuple[int, Stretches]]:
    """Yield the position and the stretches of each suspect of which something is invisible.

    Args:
        suspects: Text that may be invisible.
        paints: The rest of its page.
        render: Renders a region of its page.
        characters: All the characters of the page.
        to_page: Transformation from user space to the page as it is read.
    """
    layer = [run for suspect, (run, _, _) in suspects if suspect.is_layer]
    region = Box.around([*(_with_margin(run) for _, (run, _, _) in suspects), *map(surroundings, layer)])
    raster = render(region, annotations=True)
    if not raster.pixels:
        return
    shown = Rendering(raster)
    render_without = partial(_render_without, render, region)
    scan = Scan(shown, layer)
    suspects = _with_photographs_as_covers(suspects, scan)
    likeness = cache(partial(_likeness, suspects, paints, render_without, characters))
    groups = group_pairs(((bool(one.stand_ins), one.is_overprinted), (one, part)) for one, part in suspects)
    for (has_stand_ins, is_overprinted), group in groups.items():
        removed = group if is_overprinted else suspects  # the text on a cover must not pass for that under it
        seen = _seen_pixels([one for one, _ in group], _text_objects(removed, characters), shown, render_without)
        if has_stand_ins:
            seen &= Mask.of_strokes(shown, scan.is_sideways, SAME_COLOUR)
        for suspect, part in group:
            # This saves looking at each letter. In a phrase, one narrow letter is a word and leaves too short a blank.
            if not (characters.is_in_phrase(part[2]) or _has_blank(part[0], seen, raster.scale)):
                continue
            boxes = dict(_character_boxes(part, characters, to_page))
            unseen = _unseen_characters(suspect, part, boxes, seen, scan)
            for copy in characters.copies.get(_text_object(part, characters), ()):
                unseen &= _unseen_characters(suspect, *_moved(part, boxes, copy), seen, scan)
            lost_of = partial(_lost_characters, suspect, part, boxes, _words(part, characters))
            if lost_of(unseen) and _may_be_redrawn(suspect, part[0], raster.scale):
                in_doubt = {offset: box for offset, box in boxes.items() if offset in unseen}
                unseen -= likeness().redrawn(in_doubt)
            if lost := lost_of(unseen):
                yield suspect.position, _split(part, boxes, lost)


def _with_margin(run: Run) -> Box:
    """The place of a run, and of any copy that overlaps it."""
    x0, top, x1, bottom = run.box
    return Box(x0 - run.style.size, top - run.style.size, x1 + run.style.size, bottom + run.style.size)


def _with_photographs_as_covers(suspects: Sequence[_Suspected], scan: Scan) -> list[_Suspected]:
    """Settle whether each picture over a text layer stands in for its words, or is a cover."""
    layer = [(suspect, run) for suspect, (run, _, _) in suspects if suspect.is_layer]
    under = group_pairs((paint.handle, run) for one, run in layer for paint in one.covers if paint.kind == "picture")
    photographs = {picture for picture, runs in under.items() if not scan.shows_print(runs)}
    settled = []
    for suspect, part in suspects:
        stand_ins = suspect.stand_ins - photographs
        covers = [paint for paint in suspect.covers if paint.kind != "picture" or paint.handle not in stand_ins]
        settled.append((suspect._replace(stand_ins=stand_ins, covers=covers), part))
    return settled


def _text_object(part: Part, characters: TextPage) -> int:
    owner: int = bindings.character_owner(characters.address, part[2])
    return owner


def _text_objects(suspects: Sequence[_Suspected], characters: TextPage) -> set[int]:
    """The page objects that draw some suspects, with their copies."""
    originals = {text for _, (_, _, start) in suspects for text in characters.objects_at(start)}
    return originals | {copy.handle for original in originals for copy in characters.copies.get(original, ())}


def _seen_pixels(group: Sequence[Suspect], texts: set[int], shown: Rendering, render_without: _RenderWithout) -> Mask:
    """The pixels that a reader sees of some text objects, or of their stand-ins."""
    scribbles = {paint.handle for suspect in group for paint in suspect.covers if paint.kind == "scribble"}
    stand_ins = set[int]().union(*(suspect.stand_ins for suspect in group)) - scribbles
    seen = Mask.of_difference(shown, render_without(texts | stand_ins, annotations=True))
    if scribbles:
        uncovered = render_without(scribbles, annotations=False)
        blank = render_without(scribbles | texts | stand_ins, annotations=False)
        seen = seen.without_specks_of(Mask.of_difference(uncovered, blank))
    return seen


def _may_be_redrawn(suspect: Suspect, run: Run, scale: float) -> bool:
    """Whether a run has letters to compare, and a picture or drawing at its place that may show them."""
    is_comparable = not run.hidden and run.style.size * scale >= MIN_SIZE_PX
    return is_comparable and any(paint.can_show_letters for paint in suspect.paints)


def _likeness(
    suspects: Sequence[_Suspected], paints: Sequence[Paint], render_without: _RenderWithout, characters: TextPage
) -> Likeness:
    """Render the letters of the suspects on their own, and the finished page without any of its text.

    All the paint is taken off the letters, since a picture may come in bands of which only one crosses their middle.
    """
    painted = {paint.handle for paint in paints}
    letters = render_without(painted, annotations=False)
    blank = render_without(painted | _text_objects(suspects, characters), annotations=False)
    return Likeness(letters, blank, render_without(characters.objects, annotations=True))


def _render_without(render: Render, region: Box, objects: Collection[int], *, annotations: bool) -> Rendering:
    """A region of a page as it would be without some of its objects."""
    with switched_off(objects):
        return Rendering(render(region, annotations=annotations))


def _moved(part: Part, boxes: dict[int, Box], copy: Copy) -> tuple[Part, dict[int, Box]]:
    """A part and the boxes of its characters, at the place of its copy."""

    def move(box: Box) -> Box:
        return Box(box.x0 + copy.right, box.top + copy.down, box.x1 + copy.right, box.bottom + copy.down)

    run, raw, start = part
    return (replace(run, box=move(run.box)), raw, start), {offset: move(box) for offset, box in boxes.items()}


def _has_blank(run: Run, seen: Mask, scale: float) -> bool:
    """Whether so much of a run is unseen in one place that a word may be lost."""
    shortest = min(max(MIN_BLANK * run.style.size, MIN_BLANK_PX / scale), length_along(run, run.box)) / 2
    return seen.longest_gap(middle_of(run), run.rotation in SIDEWAYS) >= shortest


def _character_boxes(part: Part, characters: TextPage, to_page: Matrix) -> Iterator[tuple[int, Box]]:
    """The offset of each character that is not blank, and its share of the run's box."""
    run, raw, start = part
    for offset, letter in enumerate(raw):
        if letter not in BLANK and (rect := characters.advance_box(start + offset)):
            yield offset, run.box if run.askew else along(run, box_of(to_page, rect))


def _unseen_characters(suspect: Suspect, part: Part, boxes: dict[int, Box], seen: Mask, scan: Scan) -> set[int]:
    """The offsets of the characters of which nothing is seen."""
    run, raw, _ = part
    anywhere = seen.along(run.box, run.rotation in SIDEWAYS)
    in_middle = anywhere if run.askew else seen.along(middle_of(run), run.rotation in SIDEWAYS)
    unseen = {offset for offset, box in boxes.items() if not (in_middle if is_letter(raw[offset]) else anywhere)(box)}
    if unseen and suspect.is_layer:  # elsewhere, a text layer may miss the words of its scan
        covered = {offset for offset in unseen if any(paint.box.overlap(boxes[offset]) for paint in suspect.covers)}
        unseen &= covered | scan.painted_out(run, boxes)
    return unseen


def _words(part: Part, characters: TextPage) -> list[set[int]]:
    """The offsets of each word. A word ends with its text object, so a letter that is drawn on its own is one."""
    _, raw, start = part
    words = [range(*word.span()) for word in _WORD.finditer(raw)]
    if characters.is_in_phrase(start):
        return [{offset} for word in words for offset in word]
    return [set(word) for word in words]


def _lost_characters(
    suspect: Suspect, part: Part, boxes: dict[int, Box], words: Sequence[set[int]], unseen: set[int]
) -> set[int]:
    """The offsets of the words that cannot be read, and of the unseen punctuation around them."""
    run, raw, _ = part
    if unseen.issuperset([offset for offset in boxes if is_letter(raw[offset])] or boxes):
        return set(boxes)  # also a sign whose tip sticks out of the cover
    illegible = set[int]().union(*(word for word in words if _is_illegible(len(word), len(word & unseen))))
    lost: set[int] = set()
    for _, group in groupby(boxes, key=(unseen | illegible).__contains__):
        offsets = list(group)
        is_short = length_along(run, Box.around(boxes[offset] for offset in offsets)) < MIN_BLANK * run.style.size
        if not illegible.isdisjoint(offsets) and not (suspect.stand_ins and is_short):
            lost.update(offsets)
    return lost


def _is_illegible(letters: int, unseen: int) -> bool:
    return 2 * unseen > letters or unseen >= MIN_COVERED_LETTERS


def _split(part: Part, boxes: dict[int, Box], lost: set[int]) -> Stretches:
    run, raw, start = part
    groups = [list(group) for _, group in groupby(boxes, key=lost.__contains__)]
    if len(groups) == 1:
        return ([], [part]) if lost else ([part], [])
    ends = [*(offsets[0] for offsets in groups[1:]), len(raw)]
    stretches: dict[bool, list[Part]] = {False: [], True: []}
    for offsets, low, high in zip(groups, [0, *ends], ends, strict=False):
        stretch = replace(run, text=clean(raw[low:high]), box=Box.around(boxes[offset] for offset in offsets))
        stretches[offsets[0] in lost].append((stretch, raw[low:high], start + low))
    return stretches[False], stretches[True]
