"""Find PDF pages on which two pages are printed side by side, so that each half is laid out as a page.

A wide table or form may leave the middle free too, so the halves must also look like pages: each has its page number,
or they have the same left margin and prose. Both halves keep the number and the coordinates of their PDF page.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Box, Document, Furniture, Line, Page
from agendaparse.grammar.numbers.pages import bare_page_number, page_stamp
from agendaparse.grammar.values import parse_int
from agendaparse.layout.furniture import take_furniture
from agendaparse.layout.furniture.strips import SourceTraits
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tables.grid import GridCache
from agendaparse.layout.tolerances import ALIGNED_PT, FOOTER_SHARE, HEADER_SHARE, MIN_GUTTER_PT
from agendaparse.layout.wording import Wording

MIN_PROSE_LINES = 5  # in each half
MIN_PROSE_SPACES = 7  # in a line
MIN_LINES_AT_EDGE = 3
MAX_SAME_ROW_SHARE = 0.8  # of the paragraphs in the right half start level with one in the left, unless it is a table
MIN_PARAGRAPH_GAP_EM = 0.6


def find_halves(document: Document) -> dict[int, list[Page]]:
    """The halves of each PDF page that has two pages on it, in reading order."""
    sheets = [page for page in document.pages if page.landscape] if document.cited and document.measured else []
    divided = {page.number: halves for page in sheets if (halves := _divide(page, bool(document.tags)))}
    found: dict[int, list[Page]] = {}
    for number, halves in divided.items():
        left, right = (lines_of(half.runs, number) for half in halves)
        first = _page_number(left, halves[0].height)
        second = _page_number(right, halves[1].height)
        if first and second and (first + second) % 2:  # one is odd and one is even, also in a booklet
            found[number] = halves if first < second else halves[::-1]
        elif number - 1 in found or _are_pages_of_prose(left, right, halves[0].width / 2):
            found[number] = halves
    for number in sorted(divided, reverse=True):  # a title page has too little text to show it
        if number + 1 in found:
            found.setdefault(number, divided[number])
    return found


def take_furniture_from_halves(
    pages: Sequence[Page], halves: Mapping[int, list[Page]], traits: SourceTraits, wording: Wording
) -> list[Furniture]:
    """Remove and return the furniture of a document, counting each half as a page.

    A PDF page with two stamps has no one printed page, so they are returned as plain page numbers.
    """
    parts = [part for page in pages for part in halves.get(page.number, [page])]
    counted = [replace(part, number=number) for number, part in enumerate(parts, pages[0].number)]
    by_number = take_furniture(counted, traits, GridCache(), wording)
    found: list[Furniture] = []
    for part, copy in zip(parts, counted, strict=True):
        part.runs = copy.runs
        for furniture in by_number[copy.number]:
            kind = "page_number" if furniture.kind == "page_stamp" and part.number in halves else furniture.kind
            found.append(replace(furniture, kind=kind, page=part.number))
    for page in pages:
        page.runs = [run for part in halves.get(page.number, [page]) for run in part.runs]
    return found


def _divide(page: Page, tagged: bool) -> list[Page] | None:
    """The left and right half of a page; None if one is empty or anything but a background crosses the middle.

    A page with tagged text is not divided, because the tags give its order.
    """
    middle = page.width / 2

    def crosses(box: Box, margin: float = 0.0) -> bool:
        return box.x0 - margin < middle < box.x1 + margin

    if any(
        crosses(run.box, MIN_GUTTER_PT) or (tagged and run.mcid is not None and not run.in_xobject) for run in page.runs
    ):
        return None
    if any(crosses(shape.box, -MIN_GUTTER_PT) and shape.fill != 0xFFFFFF for shape in page.shapes):
        return None
    halves = [
        replace(
            page,
            runs=[run for run in page.runs if (run.box.mid_x > middle) == is_right],
            shapes=[shape for shape in page.shapes if (shape.box.mid_x > middle) == is_right],
        )
        for is_right in (False, True)
    ]
    return halves if all(half.runs for half in halves) else None


def _page_number(lines: Sequence[Line], height: float) -> int | None:
    """The page number in the last line of a half, or else in its first."""
    for line in (*lines[-1:], *lines[:1]):
        if not HEADER_SHARE * height < line.box.mid_y < FOOTER_SHARE * height:
            for segment in line.segments:
                value = page_stamp(segment.text) or (bare_page_number(line.text) if len(line.segments) == 1 else None)
                if value is not None:
                    return parse_int(value)
    return None


def _are_pages_of_prose(left: Sequence[Line], right: Sequence[Line], offset: float) -> bool:
    """Whether both halves have prose, at a left edge that they share, and are not the columns of a table."""
    if any(sum(line.text.count(" ") >= MIN_PROSE_SPACES for line in half) < MIN_PROSE_LINES for half in (left, right)):
        return False
    if not any(abs(other - offset - edge) <= ALIGNED_PT for edge in _edges(left) for other in _edges(right)):
        return False
    rows = _paragraph_tops(left)
    starts = _paragraph_tops(right)
    level = sum(any(abs(top - row) <= ALIGNED_PT for row in rows) for top in starts)
    return level <= MAX_SAME_ROW_SHARE * len(starts)


def _edges(lines: Sequence[Line]) -> list[int]:
    counts = Counter(round(line.box.x0) for line in lines)
    return [edge for edge, count in counts.items() if count >= MIN_LINES_AT_EDGE]


def _paragraph_tops(lines: Sequence[Line]) -> list[float]:
    """The tops of the lines that have a gap above them."""
    boxes = [line.box for line in lines]
    return [box.top for above, box in pairwise(boxes) if box.top - above.bottom > MIN_PARAGRAPH_GAP_EM * box.height]
