"""Strips along the edges of a page: the lines, and segments of lines, that may be furniture."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from agendaparse.document import Box, Page, Run
from agendaparse.grammar.numbers.pages import item_stamp, page_stamp
from agendaparse.layout.lines import lines_of, text_of

HEAD_BAND, FOOT_BAND = 0.13, 0.87  # shares of the page height where furniture may stand
SIDE_BAND = 0.12  # share of the page width where turned stamps stand
SHORT = 38.0  # points that furniture may stand from the edge of a page of text: three lines
STAMP = 30  # characters of a stamp, at most


@dataclass(slots=True)
class Strip:
    """A line, or a segment of one, near the edge of a page: what may be furniture.

    Attributes:
        page: The physical page.
        text: Its words.
        box: Where it stands.
        rotation: How far it is turned, in degrees.
        runs: What it is made of.
        at_head: Whether it stands in the upper half of the page; of turned ones, in the left half.
        row: Its line, counted from the edge.
        height: The height of the page.
        measured: Whether that is the source's, and not as long as what is on the page.
    """

    page: int
    text: str
    box: Box
    rotation: int
    runs: list[Run]
    at_head: bool
    height: float
    measured: bool
    row: int = 0

    @property
    def place(self) -> float:
        """How far from the head or the foot of the page it stands, whichever is nearer: pages may differ in height."""
        return self.run.baseline if self.at_head else self.height - self.run.baseline

    @property
    def run(self) -> Run:
        """The first of its runs, which tells its style."""
        return self.runs[0]

    @property
    def marked(self) -> bool:
        """Whether the structure tree claims any of it."""
        return any(run.mcid is not None for run in self.runs)


def strips_of(page: Page, drawn: bool, measured: bool) -> Iterator[Strip]:
    """Find the lines in the bands along a page's edges, upright and turned.

    Args:
        page: The page, with all of its runs.
        drawn: Whether it is known what is drawn on it; in text, stamps may stand between the lines.
        measured: Whether it is as long as the source's page, and not as what is on it.

    Yields:
        The upright strips, those that a form draws last, then the turned ones.
    """
    head, below = HEAD_BAND * page.height, FOOT_BAND * page.height
    if not measured and page.height > 3 * SHORT:  # a page of text may be short
        head, below = max(head, SHORT), min(below, page.height - SHORT)
    written = () if drawn else page.runs
    alone = Counter(run.baseline for run in written)
    one_stamp = sum(len(run.text) < STAMP and page_stamp(run.text) is not None for run in written) == 1
    upright: list[Run] = []
    turned: dict[tuple[int, int], list[Run]] = defaultdict(list)
    for run in page.runs:
        if run.rotation == 0:
            in_band = run.box.bottom <= head or run.box.top >= below
            # In text a stamp that was turned in the margin stands between the lines, pages of items beside these.
            if in_band or (not drawn and _is_stamp(run.text) and (one_stamp or alone[run.baseline] == 1)):
                upright.append(run)
        elif _at_side(run, page):
            turned[run.rotation, round(run.baseline)].append(run)
    # A stamp may lie on a footnote: what a form draws is no part of the page's own lines.
    for stamped in (False, True):
        lines = lines_of([run for run in upright if run.in_xobject is stamped], page.number)
        for row, line in enumerate(lines):
            for segment in line.segments:
                at_head = segment.box.mid_y < page.height / 2
                from_edge = row if at_head else len(lines) - row
                yield Strip(
                    page.number, segment.text, segment.box, 0, segment.runs, at_head, page.height, measured, from_edge
                )
    for (rotation, _), runs in turned.items():
        runs.sort(key=lambda r: r.box.top, reverse=rotation == 270)
        box = Box.around(r.box for r in runs)
        left = box.mid_x < page.width / 2
        yield Strip(page.number, text_of_turned(runs), box, rotation, runs, left, page.height, measured)


def _is_stamp(text: str) -> bool:
    return len(text) < STAMP and (page_stamp(text) is not None or item_stamp(text) is not None)


def text_of_turned(runs: Sequence[Run]) -> str:
    """Words of turned runs in reading order."""
    return " ".join(part for run in runs if (part := text_of([run])))


def _at_side(run: Run, page: Page) -> bool:
    if run.rotation == 180:
        return run.box.mid_y < HEAD_BAND * page.height or run.box.mid_y > FOOT_BAND * page.height
    return run.box.mid_x < SIDE_BAND * page.width or run.box.mid_x > (1 - SIDE_BAND) * page.width
