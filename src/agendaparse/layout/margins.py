"""What the lines of a page tell of its line ends: how far right they reach, and what stands at a wrapped one."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median_low

from agendaparse.document import Line, Segment
from agendaparse.layout.block_builder import LINE_END_MARKS
from agendaparse.layout.plain_text import is_on_grid

ALIGNED = 3.0  # points two left edges may differ
JUSTIFIED = 2  # wrapped lines that reach the margin, at least, where text is justified
MAX_LEADING = 1.55  # baseline to baseline, in type sizes, within one paragraph
WIDEST = 2.5  # the same where lines are set wide apart
FULL = 0.8  # of the way across the page: where a line ends that may have been wrapped
TOLD = 3  # such lines that tell how far apart they are set
SHORT = 0.5  # of the way to the margin
KEPT = 0.9  # share of sentences wrapped at a space that end with it, where the producer keeps these


class Reach:
    """How far right text reaches from each left edge.

    Attributes:
        left: Where the leftmost lines begin.
        page: How far right any line reaches.
        leading: Baseline to baseline, in type sizes, within a paragraph of theirs: more where lines are set wide apart.
        usual: The same in most of their paragraphs; as much as `leading` where few tell.
        running: Left edges at which a line begins in the middle of a sentence.
        spaced: Whether the producer ends each line that it wrapped with the space it broke it at, as word processors
            do.
    """

    __slots__ = ("_by_edge", "_by_size", "_wrapped", "leading", "left", "page", "running", "spaced", "usual")

    def __init__(self, lines: Sequence[Line]) -> None:
        """Look at lines that stand between the same margins, from the top down."""
        on_grid = bool(lines) and is_on_grid(lines[0].segments[0])
        self.page = 0.0
        self.left = min((line.segments[0].box.x0 for line in lines), default=0.0)
        self.running: set[int] = set()
        by_edge: dict[int, float] = {}
        by_size: dict[tuple[int, int], float] = {}
        self._wrapped: dict[tuple[int, int], list[float]] = {}
        kept = lost = 0
        above: Segment | None = None
        steps: list[tuple[float, float]] = []  # where a line ended that runs on, and how far below the next stands
        for line in lines:
            for segment in line.segments:
                x0, _, x1, _ = segment.box
                left = round(x0 / ALIGNED)
                if segment.text[:1].islower():
                    self.running.add(left)
                    if above is not None and abs(above.box.x0 - x0) <= ALIGNED:
                        size = size_of(segment)
                        steps.append((above.box.x1, (segment.runs[0].baseline - above.runs[0].baseline) / size))
                    if not on_grid and above is not None and above.text[-1:] not in LINE_END_MARKS:
                        ends = ends_with_space(above)
                        kept, lost = kept + ends, lost + (not ends)
                        place = round(above.box.x0 / ALIGNED), round(size_of(above))
                        self._wrapped.setdefault(place, []).append(above.box.x1)
                sized = left, round(size_of(segment))
                if by_edge.get(left, 0.0) < x1:
                    by_edge[left] = x1
                if by_size.get(sized, 0.0) < x1:
                    by_size[sized] = x1
            above = line.segments[-1]
            self.page = max(self.page, above.box.x1)
        self._by_edge, self._by_size = by_edge, by_size
        wrapped = [step for x1, step in steps if x1 > FULL * self.page]
        self.usual = self.leading = MAX_LEADING
        if len(wrapped) >= TOLD:
            self.usual = 1.05 * median_low(wrapped)
            self.leading = min(max(MAX_LEADING, self.usual), WIDEST)
        self.spaced = kept > 0 and kept >= KEPT * (kept + lost)

    def right(self, x0: float, size: int | None = None) -> float:
        """How far right lines reach that begin at `x0`, those of one type size or all."""
        left = round(x0 / ALIGNED)
        if size is None:
            known = self._by_edge.get
            return max(known(left - 1, 0.0), known(left, 0.0), known(left + 1, 0.0))
        return max(self._by_size.get((near, size), 0.0) for near in (left - 1, left, left + 1))

    def stops_short(self, last: Segment) -> bool:
        """Whether a line is too short to have been wrapped, and has no space at its end that says it was."""
        return not ends_with_space(last) and last.box.width < SHORT * (self.page - last.box.x0)

    def ended_by_author(self, last: Segment) -> bool:
        """Whether a line of print that stops short of the margin was ended by its author, whatever comes next.

        So it is where the producer leaves the space at which it wraps a line and none is there, or where the lines
        that it wrapped all reach the margin, as justified ones do.
        """
        margin = self.page - ALIGNED
        if last.box.x1 > margin or last.text[-1:] in LINE_END_MARKS or ends_with_space(last):
            return False
        if self.spaced:
            return True
        full = self._wrapped.get((round(last.box.x0 / ALIGNED), round(size_of(last))), ())
        return len(full) >= JUSTIFIED and min(full) > margin


def ends_with_space(segment: Segment) -> bool:
    """Whether a space stands behind the last word of a piece of a line."""
    return segment.runs[-1].text.endswith(" ")


def size_of(segment: Segment) -> float:
    """The type size most of a piece of a line is set in."""
    runs = segment.runs
    return runs[0].style.size if len(runs) == 1 else max(runs, key=lambda r: len(r.text)).style.size
