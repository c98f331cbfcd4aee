"""Find the strips that are cells of a table, although they look like page numbers or repeat like running heads."""

from collections.abc import Iterator, Mapping, Sequence

from agendaparse.document import Box, Line, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import bare_page_number
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.grammar.values import parse_int
from agendaparse.layout.aligned_tables.header_lines import MIN_COLUMNS
from agendaparse.layout.aligned_tables.numeric import numeric_header_runs
from agendaparse.layout.aligned_tables.rated import rated_header_runs
from agendaparse.layout.furniture.banners import are_in_banners
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tables.grid import GridCache, could_be_table
from agendaparse.layout.wording import Wording
from agendaparse.utils.grouping import group_by

MAX_PAGE_NUMBERS = 2  # on one line: the pack's and the paper's own
MAX_ROW_STEP = 2.0  # line heights from a header to the middle of the row below

_SHORT_YEARS = regex.compile(r"(\d\d)/(\d\d)")


def table_headers(strips: Sequence[MarginStrip], pages: Mapping[int, Page], wording: Wording) -> set[int]:
    """The ids of the strips that head a table of statuses or of figures, and so repeat as a running head does."""
    runs: set[int] = set()
    for page, on_page in group_by(strips, lambda strip: strip.page).items():
        lines = lines_of((run for strip in on_page for run in strip.runs), page) if len(on_page) > 1 else []
        if len(on_page) >= MIN_COLUMNS:
            runs.update(map(id, rated_header_runs(lines, wording)))
        if any(_may_head_columns(line, pages[page], wording) for line in lines):
            runs.update(map(id, numeric_header_runs(lines_of(pages[page].runs, page))))
    return {id(strip) for strip in strips if id(strip.run) in runs}


def _may_head_columns(line: Line, page: Page, wording: Wording) -> bool:
    """Whether a line has many parts, or two that name numbers. Many running heads have two, and may be above some."""
    if len(line.segments) != 2:
        return len(line.segments) >= MIN_COLUMNS
    first, last = line.segments
    return _is_above_number(last.box, page) and (
        wording.is_usual_header(last.text) or _is_above_number(first.box, page)
    )


def _is_above_number(box: Box, page: Page) -> bool:
    near = (run for run in page.runs if box.bottom < run.box.mid_y < box.bottom + MAX_ROW_STEP * box.height)
    return any(run.box.overlap_x(box) > 0 and is_numeric(run.text) for run in near)


def numbers_in_tables(strips: Sequence[MarginStrip], pages: Mapping[int, Page], grids: GridCache) -> set[int]:
    """The ids of the strips that only look like page numbers: a figure, a row's number, or a year such as "31/32"."""
    numbers = (strip for strip in strips if _is_plain_number(strip))
    lines = group_by(numbers, lambda strip: (strip.page, strip.at_top, strip.row))
    return {id(strip) for line in lines.values() for strip in _cells_among(line, pages, grids)}


def _is_plain_number(strip: MarginStrip) -> bool:
    """Whether a strip could be a page number, and has no word, tag or overlay to show whether it is one."""
    if strip.rotation or strip.run.in_xobject or strip.is_tagged_content or any(map(str.isalpha, strip.text)):
        return False
    return bare_page_number(strip.text) is not None


def _cells_among(numbers: Sequence[MarginStrip], pages: Mapping[int, Page], grids: GridCache) -> Iterator[MarginStrip]:
    """Yield the numbers of one line that are a row of figures, are in a drawn table, or head columns of figures."""
    page = pages[numbers[0].page]
    may_be_years = numbers[0].at_top and any(_is_financial_year(strip.text) for strip in numbers)
    header = set(map(id, numeric_header_runs(lines_of(page.runs, page.number)))) if may_be_years else set()
    for strip in numbers:
        is_drawn = _is_in_grid(strip, page, grids) and not are_in_banners([strip], pages)
        if is_drawn or len(numbers) > MAX_PAGE_NUMBERS or id(strip.run) in header:
            yield strip


def _is_financial_year(text: str) -> bool:
    """Whether a text is like "31/32", and not "3/12"."""
    years = _SHORT_YEARS.fullmatch(text)
    return years is not None and (parse_int(years[1]) or 0) + 1 == parse_int(years[2])


def _is_in_grid(strip: MarginStrip, page: Page, grids: GridCache) -> bool:
    around = (grid for grid in grids.on(page)[0] if grid.box.contains(strip.box.mid_x, strip.box.mid_y))
    return any(map(could_be_table, around))
