"""Watermarks: lettering that lies across the text of a page, huge or at an angle, once or tiled all over it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import islice, pairwise

from agendaparse.document import Box, Furniture, Page, Run

SIZE = 40.0  # points: lettering along the lines has to be huge
CROSSED = 3  # pieces of text that it lies across, at least
MAX_SAMPLE = 100  # runs of one lettering that are compared with the text; a map has thousands at an angle
OUTLINED = "DRAFT"  # of the words that word processors offer, the one of five letters


def take_watermarks(page: Page) -> Iterator[Furniture]:
    """Remove watermarks from the runs of a page and return them, one for each copy."""
    for runs in _marks(page):
        taken = set(map(id, runs))
        page.runs = [run for run in page.runs if id(run) not in taken]
        for copy in _copies(runs):
            box = Box.around(run.box for run in copy)
            yield Furniture("watermark", "".join(run.text for run in copy).strip(), page.number, box, copy[0].rotation)
    letters = _outlined(page)
    if len(letters) == len(OUTLINED):
        yield Furniture("watermark", OUTLINED, page.number, Box.around(letters))


def _marks(page: Page) -> Iterator[list[Run]]:
    """The runs of each watermark."""
    askew = defaultdict(list)
    for run in page.runs:
        if run.askew:
            askew[run.style].append(run)
        elif run.style.size >= SIZE and _is_short(run) and _crossed([run], page) >= CROSSED:
            yield [run]
    for runs in askew.values():
        if _crossed(runs, page) >= CROSSED:
            yield runs


def _outlined(page: Page) -> list[Box]:
    """Huge letters in one grey that rise across a page, drawn as shapes: so word processors save their watermarks."""
    letters: dict[int, list[Box]] = defaultdict(list)
    for shape in page.shapes:
        grey = shape.fill is not None and shape.fill % 0x010101 == 0 and 0 < shape.fill < 0xFFFFFF
        if shape.kind == "drawing" and grey and min(shape.box.width, shape.box.height) > SIZE:
            letters[shape.fill or 0].append(shape.box)
    for boxes in letters.values():
        boxes.sort(key=lambda box: box.mid_x)
        if all(left.mid_y > right.mid_y for left, right in pairwise(boxes)):
            return boxes
    return []


def _is_short(run: Run) -> bool:
    word = run.text.strip()
    return word.isupper() and len(word.split()) <= 3


def _crossed(runs: Sequence[Run], page: Page) -> int:
    """How often some lettering touches other text, counted up to `CROSSED`."""
    others = [run for run in page.runs if not run.askew and run is not runs[0]]
    sample = runs[:: len(runs) // MAX_SAMPLE + 1]
    touches = (run for run in sample for other in others if other.box.overlap(run.box) > 0)
    return len(list(islice(touches, CROSSED)))


def _copies(runs: Sequence[Run]) -> list[list[Run]]:
    """Letters drawn one by one, put together as far as each stands beside the one before."""
    copies: list[list[Run]] = []
    for run in runs:
        near = 2 * run.style.size
        last = copies[-1][-1].box if copies else None
        if last and abs(run.box.mid_x - last.mid_x) <= near and abs(run.box.mid_y - last.mid_y) <= near:
            copies[-1].append(run)
        else:
            copies.append([run])
    return copies
