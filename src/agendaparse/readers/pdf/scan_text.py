"""Compare a picture with the text that it may show, as a scan shows its text layer.

Lengths are in ems (multiples of the font size).
"""

from collections.abc import Mapping, Sequence
from functools import cached_property
from itertools import pairwise

from agendaparse.document import Box, Run
from agendaparse.readers.pdf.masks import Mask, Rendering
from agendaparse.readers.pdf.suspects import SIDEWAYS, length_along, middle_of

SAMPLE_RUNS = 80
MIN_CONTRAST = 24  # of 255, between neighbouring pixels at a stroke. The grain of paper has less
MIN_FAINT_CONTRAST = 10
DOT_BLUR_PX = 1.0  # which smooths the dots that a copier makes of tinted paper

SURROUNDINGS = (8.0, 2.0)  # along and across a run: enough for a few printed words and the gap beside their line
BANDS = 10  # into which they are divided
MIN_STROKES = 1.2  # pixels for each em of a row through letters
MAX_GAP_SHARE = 0.15  # of those, in a row between two lines
MIN_PRINTED_SHARE = 0.5  # of the text under a picture

END = 0.3  # the part of a run that has its first or last stroke
MIN_LINED_UP_SHARE = 0.75  # of the runs of a layer, or of the spaces of a run
MIN_BLANK = 1.0  # a shorter blank may be a space that the text does not line up with


class Scan:
    """A rendered page, and the text layer that its pictures may show.

    Attributes:
        is_sideways: Whether most of that text runs up or down.
    """

    def __init__(self, shown: Rendering, layer: Sequence[Run]) -> None:
        """The rendering must include the `surroundings` of each run."""
        self._shown = shown
        self._layer = layer
        self.is_sideways = 2 * sum(run.rotation in SIDEWAYS for run in layer) > len(layer)

    def shows_print(self, runs: Sequence[Run]) -> bool:
        """Whether there are lines of print at about the place of some runs. A photograph has none."""
        return (
            _is_printed(runs, self._strokes)
            or _is_printed(runs, self._faint_strokes)
            or _is_printed(runs, self._strokes_without_dots)
        )

    def painted_out(self, run: Run, boxes: Mapping[int, Box]) -> set[int]:
        """The offsets of the characters that are on black, or on a blank although the text lines up with its print."""
        is_sideways = run.rotation in SIDEWAYS
        is_short = length_along(run, run.box) < MIN_BLANK * run.style.size
        if is_sideways != self.is_sideways or (run.hidden and is_short):  # its strokes are easily missed
            return set()
        is_black = self._black.along(middle_of(run), is_sideways)
        has_print = self._strokes.along(run.box, is_sideways)
        is_exact = is_short or self._lines_up(run, boxes)
        return {offset for offset, box in boxes.items() if is_black(box) or (is_exact and not has_print(box))}

    @cached_property
    def _strokes(self) -> Mask:
        return Mask.of_strokes(self._shown, self.is_sideways, MIN_CONTRAST)

    @cached_property
    def _faint_strokes(self) -> Mask:
        return Mask.of_strokes(self._shown, self.is_sideways, MIN_FAINT_CONTRAST)

    @cached_property
    def _strokes_without_dots(self) -> Mask:
        return Mask.of_strokes(self._shown, self.is_sideways, MIN_CONTRAST, DOT_BLUR_PX)

    @cached_property
    def _black(self) -> Mask:
        return Mask.of_black(self._shown)

    def _lines_up(self, run: Run, boxes: Mapping[int, Box]) -> bool:
        """Whether the layer has the place of its print, and the spaces of this run are between printed words."""
        has_print = self._strokes.along(middle_of(run), run.rotation in SIDEWAYS)
        beside_spaces = [(boxes[first], boxes[second]) for first, second in pairwise(boxes) if second > first + 1]
        spaces = [_between(*letters) for letters in beside_spaces if all(map(has_print, letters))]
        return self._has_exact_ends and sum(not has_print(one) for one in spaces) >= MIN_LINED_UP_SHARE * len(spaces)

    @cached_property
    def _has_exact_ends(self) -> bool:
        """Whether the runs of the layer that are on any print mostly have a stroke just inside each end."""
        exact = []
        for run in _sample(self._layer):
            has_print = self._strokes.along(middle_of(run), run.rotation in SIDEWAYS)
            x0, top, x1, bottom = run.box
            end = END * run.style.size
            ends = Box(x0, top, x0 + end, top + end), Box(x1 - end, bottom - end, x1, bottom)
            if has_print(run.box):
                exact.append(all(map(has_print, ends)))
        return sum(exact) > MIN_LINED_UP_SHARE * len(exact)


def surroundings(run: Run) -> Box:
    """The place around the middle of a run in which its print is looked for."""
    half_x, half_y = (ems * run.style.size / 2 for ems in SURROUNDINGS)
    if run.rotation in SIDEWAYS:
        half_x, half_y = half_y, half_x
    return Box(run.box.mid_x - half_x, run.box.mid_y - half_y, run.box.mid_x + half_x, run.box.mid_y + half_y)


def _is_printed(runs: Sequence[Run], strokes: Mask) -> bool:
    sample = _sample(runs)
    printed = sum(len(run.text) for run in sample if _is_near_print(run, strokes))
    return printed >= MIN_PRINTED_SHARE * sum(len(run.text) for run in sample)


def _is_near_print(run: Run, strokes: Mask) -> bool:
    """Whether the picture around a run has a band of strokes, and a calm one beside it."""
    bands = strokes.across(surroundings(run), run.rotation in SIDEWAYS, BANDS)
    size = run.style.size
    is_dense = max(bands) * size >= MIN_STROKES * min(length_along(run, run.box), SURROUNDINGS[0] * size)
    return is_dense and min(bands) <= MAX_GAP_SHARE * max(bands)


def _sample(runs: Sequence[Run]) -> Sequence[Run]:
    return runs[:: len(runs) // SAMPLE_RUNS + 1]


def _between(box: Box, other: Box) -> Box:
    """The point in the middle of the gap between two boxes."""
    x = (max(box.x0, other.x0) + min(box.x1, other.x1)) / 2
    y = (max(box.top, other.top) + min(box.bottom, other.bottom)) / 2
    return Box(x, y, x, y)
