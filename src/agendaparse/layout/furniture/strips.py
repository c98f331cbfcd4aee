"""Collect the candidates for furniture: the segments of lines near the edges of a page."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agendaparse.document import Box, Page, Run
from agendaparse.grammar.numbers.pages import item_stamp, page_stamp
from agendaparse.layout.lines import lines_of, text_of
from agendaparse.layout.tolerances import FOOTER_SHARE, HEADER_SHARE, SIDE_SHARE, TEXT_MARGIN_PT
from agendaparse.utils.grouping import group_by

MAX_STAMP_CHARS = 30
MIN_TAGGED_SHARE = 0.6  # of a page's characters are marked content, if the page is tagged


class SourceTraits(NamedTuple):
    """What a source shows about its pages.

    Attributes:
        drawn: Whether they have graphics, so that table rules and overlaid stamps can be seen.
        measured: Whether they have their real height. A page of plain text is only as long as its text.
        marked: Whether text that is marked content can be assumed not to be furniture.
    """

    drawn: bool
    measured: bool
    marked: bool


@dataclass(slots=True)
class MarginStrip:
    """A line, or a segment of one, near the edge of a page.

    Attributes:
        page: The PDF page.
        text: Its text.
        box: Its bounding box.
        rotation: Its reading direction, in degrees clockwise.
        runs: Its runs.
        at_top: Whether it is in the upper half of the page or, if it is rotated, in the left half.
        row: Its line, counted from the edge.
        page_height: The height of the page.
        traits: What the source shows about its pages.
        on_tagged_page: Whether most of the page's text is marked content.
    """

    page: int
    text: str
    box: Box
    rotation: int
    runs: list[Run]
    at_top: bool
    row: int
    page_height: float
    traits: SourceTraits
    on_tagged_page: bool

    @property
    def run(self) -> Run:
        """Its first run."""
        return self.runs[0]

    @property
    def edge_distance(self) -> float:
        """Its distance from the top or bottom of the page, whichever is nearer, because pages may differ in height."""
        return self.run.baseline if self.at_top else self.page_height - self.run.baseline

    @property
    def marked(self) -> bool:
        """Whether any of it is marked content."""
        return self.traits.marked and any(run.mcid is not None for run in self.runs)

    @property
    def is_tagged_content(self) -> bool:
        """Whether the tags of its page say that it is part of the text."""
        return self.on_tagged_page and self.marked


def strips_of(page: Page, traits: SourceTraits) -> Iterator[MarginStrip]:
    """Yield the strips of a page: the upright ones, those drawn by form XObjects, then the rotated ones."""
    context = page.height, traits, traits.marked and _is_tagged(page)
    upright = _upright_runs(page, traits)
    for stamped in (False, True):  # a stamp may lie on a footnote, and is no part of its line
        runs = [run for run in upright if run.in_xobject is stamped]
        lines = lines_of(runs, page.number) if runs else []
        for index, line in enumerate(lines):
            for segment in line.segments:
                at_top = segment.box.mid_y < page.height / 2
                row = index if at_top else len(lines) - index
                yield MarginStrip(page.number, segment.text, segment.box, 0, segment.runs, at_top, row, *context)
    for runs in _rotated_lines(page):
        box = Box.around(run.box for run in runs)
        text = " ".join(part for run in runs if (part := text_of([run])))
        yield MarginStrip(page.number, text, box, runs[0].rotation, runs, box.mid_x < page.width / 2, 0, *context)


def _is_tagged(page: Page) -> bool:
    """Whether most of a page's text is marked content. Covered words count, so that a cover changes no other word."""
    runs = page.runs + page.invisible
    marked = sum([len(run.text) for run in runs if run.mcid is not None])
    return marked > 0 and marked > MIN_TAGGED_SHARE * sum([len(run.text) for run in runs])


def _upright_runs(page: Page, traits: SourceTraits) -> list[Run]:
    header = HEADER_SHARE * page.height
    footer = FOOTER_SHARE * page.height
    if not traits.measured and page.height > 3 * TEXT_MARGIN_PT:  # a page of plain text may be short
        header = max(header, TEXT_MARGIN_PT)
        footer = min(footer, page.height - TEXT_MARGIN_PT)
    stamps = set() if traits.drawn else _stamps_between_lines(page.runs)
    return [
        run
        for run in page.runs
        if (run.box.bottom <= header or run.box.top >= footer or (stamps and id(run) in stamps)) and run.rotation == 0
    ]


def _stamps_between_lines(runs: Sequence[Run]) -> set[int]:
    """The ids of the stamps in plain text, where one that was rotated in the margin can be on any line.

    A "Page 5" that shares its line may be the page of an agenda item, unless it is the only one.
    """
    short = [run for run in runs if len(run.text) < MAX_STAMP_CHARS]
    pages = [run for run in short if page_stamp(run.text) is not None]
    stamps = pages + [run for run in short if item_stamp(run.text) is not None]
    on_line = Counter(run.baseline for run in runs)
    return {id(run) for run in stamps if len(pages) == 1 or on_line[run.baseline] == 1}


def _rotated_lines(page: Page) -> Iterator[list[Run]]:
    """The runs of each rotated line in a margin, in reading order."""
    rotated = [run for run in page.runs if run.rotation and _is_in_margin(run, page)]
    lines = group_by(rotated, lambda run: (run.rotation, round(run.baseline)))
    for (rotation, _), runs in lines.items():
        yield sorted(runs, key=lambda run: run.box.top, reverse=rotation == 270)


def _is_in_margin(run: Run, page: Page) -> bool:
    if run.rotation == 180:
        return not HEADER_SHARE * page.height <= run.box.mid_y <= FOOTER_SHARE * page.height
    return not SIDE_SHARE * page.width <= run.box.mid_x <= (1 - SIDE_SHARE) * page.width
