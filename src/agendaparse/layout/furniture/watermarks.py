"""Find watermarks: huge or slanted text that lies across the text of a page, once or tiled, or a mark that is both."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import islice, pairwise

from agendaparse.document import Box, Furniture, Page, Run
from agendaparse.layout.tolerances import MIN_WATERMARK_SIZE_PT
from agendaparse.layout.wording import NO_WORDING, Wording
from agendaparse.utils.grouping import group_consecutive

MIN_CROSSINGS = 3  # runs of the text that a watermark must touch
MAX_SAMPLE = 100  # runs in one style that are compared with the text; a map has thousands at an angle
OUTLINED_WORD = "DRAFT"  # the only five-letter watermark that word processors offer


def take_watermarks(page: Page, wording: Wording = NO_WORDING) -> Iterator[Furniture]:
    """Remove watermarks from the runs of a page and return them, one for each copy."""
    yield from page.watermarks
    for runs in _text_watermarks(page, wording.is_mark):
        taken = set(map(id, runs))
        page.runs = [run for run in page.runs if id(run) not in taken]
        for copy in _copies(runs):
            box = Box.around(run.box for run in copy)
            yield Furniture("watermark", _text_of(copy), page.number, box, copy[0].rotation)
    letters = _outlined_letters(page)
    if len(letters) == len(OUTLINED_WORD):
        yield Furniture("watermark", OUTLINED_WORD, page.number, Box.around(letters))


def _text_watermarks(page: Page, is_mark: Callable[[str], bool]) -> Iterator[list[Run]]:
    """The runs of each watermark."""
    askew = defaultdict(list)
    for run in page.runs:
        if run.askew:
            askew[run.style].append(run)
        elif (
            run.style.size >= MIN_WATERMARK_SIZE_PT
            and _is_short_and_upper_case(run)
            and _crossings([run], page) >= MIN_CROSSINGS
        ):
            yield [run]
    for style, runs in askew.items():
        # Other huge words that cross no text are content, such as the title of a poster.
        is_huge_mark = style.size >= MIN_WATERMARK_SIZE_PT and any(is_mark(_text_of(copy)) for copy in _copies(runs))
        if is_huge_mark or _crossings(runs, page) >= MIN_CROSSINGS:
            yield runs


def _text_of(runs: Sequence[Run]) -> str:
    return "".join(run.text for run in runs).strip()


def _outlined_letters(page: Page) -> list[Box]:
    """Huge grey shapes that rise across a page, which is how word processors save the letters of a watermark."""
    letters: dict[int, list[Box]] = defaultdict(list)
    for shape in [shape for shape in page.shapes if shape.kind == "drawing"]:
        grey = shape.fill is not None and shape.fill % 0x010101 == 0 and 0 < shape.fill < 0xFFFFFF
        if grey and min(shape.box.width, shape.box.height) > MIN_WATERMARK_SIZE_PT:
            letters[shape.fill or 0].append(shape.box)
    for boxes in letters.values():
        boxes.sort(key=lambda box: box.mid_x)
        if all(left.mid_y > right.mid_y for left, right in pairwise(boxes)):
            return boxes
    return []


def _is_short_and_upper_case(run: Run) -> bool:
    word = run.text.strip()
    return word.isupper() and len(word.split()) <= 3


def _crossings(runs: Sequence[Run], page: Page) -> int:
    """How many times these runs touch other text, counted up to `MIN_CROSSINGS`."""
    others = [run for run in page.runs if not run.askew and run is not runs[0]]
    sample = runs[:: len(runs) // MAX_SAMPLE + 1]
    touches = (run for run in sample for other in others if other.box.overlap(run.box) > 0)
    return len(list(islice(touches, MIN_CROSSINGS)))


def _copies(runs: Sequence[Run]) -> list[list[Run]]:
    """Group letters that are drawn one by one into the copies of a watermark."""
    return group_consecutive(runs, lambda copy, run: _is_next_letter(copy[-1], run))


def _is_next_letter(last: Run, run: Run) -> bool:
    near = 2 * run.style.size
    return abs(run.box.mid_x - last.box.mid_x) <= near and abs(run.box.mid_y - last.box.mid_y) <= near
