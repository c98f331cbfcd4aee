"""Tell the box or the shading of a running head or foot from a table that reaches into the margin."""

from collections.abc import Mapping, Sequence

from agendaparse.document import Box, Page, Shape
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tolerances import SIDE_SHARE

MAX_HEIGHT_PT = 60.0  # of a banner: three lines with their padding
MAX_JOINT_PT = 2.0  # between two shapes of one table
MAX_HEAD_COLUMNS = 2  # a box with more at the top of a page is the header of a table
MIN_BORDER_SHARE = 0.8  # of the page's height
SAMPLE_PAGES = 3  # at least; each cell of a table's repeated header is tried


def are_in_banners(copies: Sequence[MarginStrip], pages: Mapping[int, Page]) -> bool:
    """Whether a repeated line has a box of its own on most pages. On the others, a table may touch that box."""
    sample = copies[:: max(1, len(copies) // SAMPLE_PAGES)]
    return 2 * sum(_is_in_banner(strip, pages[strip.page]) for strip in sample) > len(sample)


def _is_in_banner(strip: MarginStrip, page: Page) -> bool:
    """Whether what is drawn around a strip is only a few lines high.

    At the top, so is the shaded header of a table without rules. But that has several columns, or rows close below.
    """
    band = _drawn_band(strip.box, page)
    top = strip.box.top if band.top <= MAX_JOINT_PT else band.top  # shading may run off the edge of the page
    bottom = strip.box.bottom if band.bottom >= page.height - MAX_JOINT_PT else band.bottom
    if bottom - top > MAX_HEIGHT_PT:
        return False
    if not strip.at_top:
        return True
    lowest = band.bottom + strip.run.style.size
    near = [run for run in page.runs if band.top < run.box.bottom and run.box.top < lowest and not run.in_xobject]
    lines = lines_of(near, page.number)
    return all(len(line.segments) <= MAX_HEAD_COLUMNS and line.box.mid_y < band.bottom for line in lines)


def _drawn_band(words: Box, page: Page) -> Box:
    """The strip across the page that holds some words, the shapes at their height, and those that touch these."""
    top, bottom = words.top, words.bottom
    highest, lowest = top - MAX_HEIGHT_PT, bottom + MAX_HEIGHT_PT
    near = [shape for shape in page.shapes if shape.box.bottom >= highest and shape.box.top <= lowest]
    boxes = [shape.box for shape in near if not _is_page_border(shape, page)]
    for box in sorted(boxes, key=lambda box: box.top):
        if box.top <= bottom + MAX_JOINT_PT:
            bottom = max(bottom, box.bottom)
    for box in sorted(boxes, key=lambda box: -box.bottom):
        if box.bottom >= top - MAX_JOINT_PT:
            top = min(top, box.top)
    return Box(0.0, top, page.width, bottom)


def _is_page_border(shape: Shape, page: Page) -> bool:
    """Whether a shape is the background of a page, its frame, or one side of that."""
    if shape.box.height < MIN_BORDER_SHARE * page.height:
        return False
    return shape.kind != "rule" or not SIDE_SHARE < shape.box.mid_x / page.width < 1 - SIDE_SHARE
