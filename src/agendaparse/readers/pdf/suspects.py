"""Find the text that may be invisible, from what is painted at its place. Most pages have none."""

from bisect import bisect_left
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

from agendaparse.document import Box, Page, Run
from agendaparse.document.source import MIN_IMAGE_SHARE
from agendaparse.readers.invisible import WHITE, is_same_colour, names_its_fill
from agendaparse.utils.grouping import group_pairs

SIDEWAYS = (90, 270)
MIDDLE_EMS = 0.18  # on either side of the middle of a line: the band in which its letters are told apart
MIN_CROSSING_EMS = 0.5  # paint that overlaps a line by less hides no word
MIN_PHRASE_CROSSING_EMS = 0.11  # half of an "l", because a letter that is drawn on its own counts as a word
MAX_BAR_PICTURE_PT = 40.0  # a taller picture under dark text is a background, and not a bar
MAX_SCRIBBLES = 500  # a page with more is a map or a plan, whose lines run through its labels
FIGURE_PUNCTUATION = frozenset(".,()%£-")
MAX_COMPARISONS = 500_000  # of paint with text on one page


class Paint(NamedTuple):
    """Something that is drawn and is large enough to hide text.

    Attributes:
        kind: An `area` fills its box, a `drawing` may not. A gradient counts as a `picture`. A `scribble` is a
            slanted or curved line, beside which specks of the text under it may show.
        box: Its bounds.
        colour: Its colour, if it has only one.
        handle: Its page object; 0 for an annotation.
    """

    kind: Literal["area", "drawing", "scribble", "picture"]
    box: Box
    colour: int | None = None
    handle: int = 0

    @property
    def can_show_letters(self) -> bool:
        """Whether it may be a picture or the outlines of some words."""
        return self.kind in ("drawing", "picture")


class Suspect(NamedTuple):
    """A run that may be invisible.

    Attributes:
        position: Its index among the runs.
        paints: All that is drawn at its place.
        covers: Those of them that are over it.
        stand_ins: The pictures and drawings whose strokes count as its own, as a scan's do for its text layer.
        is_layer: Whether it may be the text of a scan, whose words need not line up with its own.
        is_overprinted: Whether another suspect is printed on its cover.
    """

    position: int
    paints: list[Paint]
    covers: list[Paint]
    stand_ins: frozenset[int]
    is_layer: bool
    is_overprinted: bool = False


def find_suspects(
    runs: Sequence[Run], paints_before: Sequence[int], paints: Sequence[Paint], page: Page, phrases: Container[int] = ()
) -> list[Suspect]:
    """The runs that have paint over them, or may have the colour of what is under them.

    Args:
        runs: The text of a page in drawing order.
        paints_before: For each run, how many of the `paints` were drawn before it.
        paints: The rest of the page, in drawing order.
        page: The page with its images.
        phrases: The indices of the runs whose letters were drawn one by one.
    """
    suspects = list(_suspects(runs, paints_before, paints, page, phrases))
    texts = [runs[suspect.position] for suspect in suspects]
    if not any(is_letter(character) for run in texts for character in run.text):
        return []
    places = [paints_before[suspect.position] for suspect in suspects]
    boxes = list(enumerate(run.box for run in texts))
    overprinted = {low for low, high in _crossings(texts, boxes) if places[low] < places[high]}
    return [suspect._replace(is_overprinted=at in overprinted) for at, suspect in enumerate(suspects)]


def _suspects(
    runs: Sequence[Run], paints_before: Sequence[int], paints: Sequence[Paint], page: Page, phrases: Container[int]
) -> Iterator[Suspect]:
    """Ask the three rules below about each run that has paint at its place, or is not black."""
    is_map = sum([paint.kind == "scribble" for paint in paints]) > MAX_SCRIBBLES
    boxes = [(at, paint.box) for at, paint in enumerate(paints) if not (is_map and paint.kind == "scribble")]
    crossing = group_pairs(_crossings(runs, boxes, phrases))
    is_scan = bool(crossing) and (page.mostly_images or 2 * sum([run.hidden for run in runs]) > len(runs))
    for index in sorted({index for index, run in enumerate(runs) if run.style.colour}.union(crossing)):
        run = runs[index]
        under = [paints[at] for at in crossing.get(index, ()) if at < paints_before[index]]
        over = [paints[at] for at in crossing.get(index, ()) if at >= paints_before[index]]
        if run.hidden:
            if is_scan and (over or any(paint.kind == "picture" for paint in under)):
                yield _word_of_scan(index, under, over, page)
        elif over:
            yield _painted_over(index, run, under, over, page, is_scan=is_scan)
        elif _may_blend(run, reversed(under), _min_crossing(run, index in phrases)) and _may_be_read(run):
            yield _in_colour_of_background(index, run, under)


def _word_of_scan(index: int, under: list[Paint], over: list[Paint], page: Page) -> Suspect:
    """A word of a hidden text layer is seen in its scan, which is the first picture at its place.

    Example: a name under a box that was drawn on a scan, whether before or after its layer.
    """
    paints = under + over
    scan = next((at for at, paint in enumerate(paints) if paint.kind == "picture"), None)
    covers = over if scan is None else paints[scan + 1 :]
    if scan is not None and scan >= len(under):  # a scanner may draw its layer first, and then many patches
        return Suspect(index, paints, covers, _drawn_in(paints), is_layer=True)
    not_pasted_on = [paint for paint in over if _is_picture_of_page(paint, page)]
    return Suspect(index, paints, covers, _drawn_in(under + not_pasted_on), is_layer=True)


def _painted_over(index: int, run: Run, under: list[Paint], over: list[Paint], page: Page, *, is_scan: bool) -> Suspect:
    """Typed text may be hidden by anything that is drawn after it.

    Example: a name under a black box. Some scanners put ordinary text under their picture, which then stands in for it.
    """
    paints = under + over
    is_layer = any(_is_picture_of_page(paint, page) for paint in over)
    has_stand_ins = is_layer or is_scan or run.style.colour == WHITE
    return Suspect(index, paints, over, _drawn_in(paints if has_stand_ins else ()), is_layer)


def _in_colour_of_background(index: int, run: Run, under: list[Paint]) -> Suspect:
    """Typed text may be lost in what is drawn before it.

    Example: black on black. Text with effects is printed as a picture or as outlines, which stand in for a transparent
    copy that is there for searching. Transparent text counts as white.
    """
    return Suspect(index, under, [], _drawn_in(under if run.style.colour == WHITE else ()), is_layer=False)


def _drawn_in(paints: Iterable[Paint]) -> frozenset[int]:
    """The page objects of those paints that can have letters in them."""
    return frozenset(paint.handle for paint in paints if paint.can_show_letters)


def is_letter(character: str) -> bool:
    """Whether a character is a letter or digit, or an undecodable one that may be."""
    return character.isalnum() or character == "\ufffd"


def _may_be_read(run: Run) -> bool:
    return any(map(is_letter, run.text)) or _is_in_figure(run)


def _is_in_figure(run: Run) -> bool:
    """Whether a run is only the punctuation of a number. A spreadsheet that hides "0.00" may print its point apart."""
    return run.text.strip() in FIGURE_PUNCTUATION


def middle_of(run: Run) -> Box:
    """The band along the middle of a run. A bar over it may leave the tips of the letters showing."""
    box = run.box
    half = MIDDLE_EMS * run.style.size
    if run.rotation in SIDEWAYS:
        return Box(box.mid_x - half, box.top, box.mid_x + half, box.bottom)
    return Box(box.x0, box.mid_y - half, box.x1, box.mid_y + half)


def along(run: Run, box: Box) -> Box:
    """The part of a run's box that lies along another box."""
    if run.rotation in SIDEWAYS:
        return Box(run.box.x0, box.top, run.box.x1, box.bottom)
    return Box(box.x0, run.box.top, box.x1, run.box.bottom)


def length_along(run: Run, box: Box) -> float:
    """The extent of a box in the direction of a run."""
    return box.height if run.rotation in SIDEWAYS else box.width


def _crossings(
    runs: Sequence[Run], paints: Sequence[tuple[int, Box]], phrases: Container[int] = ()
) -> Iterator[tuple[int, int]]:
    """The index of a run and of a paint, for each paint that is on the middle of a run."""
    if not paints:
        return
    boxes = [run.box for run in runs]
    level = _Lines((boxes[index].mid_y, index) for index, run in enumerate(runs) if run.rotation not in SIDEWAYS)
    sideways = _Lines((boxes[index].mid_x, index) for index, run in enumerate(runs) if run.rotation in SIDEWAYS)
    comparisons = 0
    for at, paint in paints:
        x0, top, x1, bottom = paint
        near = level.between(top, bottom) + sideways.between(x0, x1)
        if (comparisons := comparisons + len(near)) > MAX_COMPARISONS:
            return
        for index in near:
            if boxes[index].x0 < x1 and boxes[index].x1 > x0 and _reaches_into(paint, runs[index], index in phrases):
                yield index, at


class _Lines:
    """The indices of some parallel runs, in the order of their middles."""

    def __init__(self, middles: Iterable[tuple[float, int]]) -> None:
        ordered = sorted(middles)
        self._middles = [middle for middle, _ in ordered]
        self._indices = [index for _, index in ordered]

    def between(self, low: float, high: float) -> list[int]:
        return self._indices[bisect_left(self._middles, low) : bisect_left(self._middles, high)]


def _min_crossing(run: Run, is_phrase: bool) -> float:
    """The shortest length of a run in which a word can be hidden."""
    return (MIN_PHRASE_CROSSING_EMS if is_phrase else MIN_CROSSING_EMS) * run.style.size


def _reaches_into(paint: Box, run: Run, is_phrase: bool) -> bool:
    """Whether paint overlaps enough of the length of a run to hide a letter."""
    return _overlap_along(run, paint) >= min(_min_crossing(run, is_phrase), length_along(run, run.box) / 2)


def _overlap_along(run: Run, box: Box) -> float:
    """How much of the length of a run a box overlaps."""
    return box.overlap_y(run.box) if run.rotation in SIDEWAYS else box.overlap_x(run.box)


def _is_picture_of_page(paint: Paint, page: Page) -> bool:
    return paint.kind == "picture" and paint.box.width * paint.box.height > MIN_IMAGE_SHARE * page.width * page.height


def _may_blend(run: Run, under: Iterable[Paint], min_crossing: float) -> bool:
    """Whether any of a run may have the colour of what is `under` it, from the top down."""
    colour = run.style.colour
    for paint in under:
        if paint.kind == "scribble":
            continue
        if paint.colour is None:
            return colour == WHITE or paint.box.height <= MAX_BAR_PICTURE_PT
        if is_same_colour(colour, paint.colour):
            return not names_its_fill(run.text, paint.colour)
        if paint.kind == "area" and _is_behind_all_of(paint.box, run, min_crossing):
            return False
    return is_same_colour(colour, WHITE)


def _is_behind_all_of(area: Box, run: Run, min_crossing: float) -> bool:
    """Whether too little of a run's length is beyond an area to hold a word."""
    beyond = length_along(run, run.box) - _overlap_along(run, area)
    return area.contains(run.box.mid_x, run.box.mid_y) and beyond < min_crossing
