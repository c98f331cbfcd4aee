"""Find the page numbers and running heads of a text that lost its layout.

They are lines like any other there, so they would become the number of a title or a part of a sentence. Without form
feeds, each is made a paragraph of its own, which `layout.conversion` then takes as furniture. With form feeds, they are
set aside while the rest of the text is repaired.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile
from statistics import median
from typing import NamedTuple

from agendaparse.grammar.numbers.pages import bare_page_number, page_stamp
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.values import parse_int
from agendaparse.readers.text.lone_labels import NUMBER
from agendaparse.readers.text.typed_amounts import COLUMN_GAP_CHARS
from agendaparse.utils.grouping import group_pairs

MAX_NUMBER_CHARS = 20  # "Page 12 of 30"
MAX_EDGE_LINES = 3  # of a header or footer, with its page number
MAX_RUNNING_LINES = 4  # between a page number and a form feed
MAX_HEAD_COLUMNS = 3  # left, centre and right
MIN_PAGE_LINES = 6
FULL_PAGE_LINES = 20


def with_furniture_apart(text: str) -> str:
    """A text with empty lines around its page numbers, and around the lines that recur beside them."""
    lines = text.split("\n")
    rows = [row for row, line in enumerate(lines) if line.strip()]
    texts = [" ".join(lines[row].split()) for row in rows]
    numbers = _page_numbers(texts)
    running = {at for at in _running_lines(texts, numbers) if not _is_table_header(lines[rows[at]])}
    for at in {*numbers, *running}:
        furniture = f"- {texts[at]} -" if texts[at].isdecimal() else texts[at]  # so that it is no item's number
        lines[rows[at]] = f"\n\n{furniture}\n\n"
    return "\n".join(lines)


def _is_table_header(line: str) -> bool:
    """Whether a line that recurs on each page has more columns than a running head has."""
    cells = [cell for cell in line.split(" " * COLUMN_GAP_CHARS) if cell.strip()]
    return len(cells) > MAX_HEAD_COLUMNS


class PageParts(NamedTuple):
    """The text of a page, and any running head and foot that have its number inside them."""

    head: str
    body: str
    foot: str

    def with_body(self, body: str) -> str:
        """The whole page, with other text between its head and foot."""
        return "\n".join(filter(None, (self.head, body.strip("\n"), self.foot)))


def page_parts(text: str) -> list[PageParts]:
    """The parts of each page of a text."""
    pages = [page.split("\n") for page in text.split("\f")]
    heads = _take_heads(pages)
    upside_down = [lines[::-1] for lines in pages]
    feet = _take_heads(upside_down)
    return [
        PageParts("\n".join(head), "\n".join(reversed(body)), "\n".join(reversed(foot)))
        for head, body, foot in zip(heads, upside_down, feet, strict=True)
    ]


def _take_heads(pages: Sequence[list[str]]) -> list[list[str]]:
    """Remove and return the lines of each page that recur above a number which counts the pages.

    The number is put beside the first line and the head is closed up, because layout looks only near the edge.
    """
    series = group_pairs(
        ((head, int(lines[row]) - page), (page, row))
        for page, lines in enumerate(pages)
        for row, head in _numbers_under_head(lines)
    )
    heads: list[list[str]] = [[] for _ in pages]
    if not series:
        return heads
    printed = Counter(line.strip() for lines in pages for line in lines)
    for ((first, *rest), offset), places in series.items():
        if not _are_page_numbers([page + offset for page, _ in places], printed):
            continue
        for page, row in places:
            if not heads[page]:
                heads[page] = [f"{first}{' ' * COLUMN_GAP_CHARS}{page + offset}", *rest]
                del pages[page][: row + 1]
                if pages[page] and not pages[page][0].strip():
                    heads[page].append("")
    return heads


def _are_page_numbers(numbers: Sequence[int], printed: Counter[str]) -> bool:
    """Whether numbers that keep step with their pages are not those of items which happen to start them.

    The numbers of items are printed once, and the series goes on in other lines. `printed` counts each line.
    """
    first, last = numbers[0], numbers[-1]
    if len(numbers) < 2 or 2 * len(numbers) <= last - first:  # a head may be on every other page
        return False
    neighbours = [number for number in (first - 2, first - 1, last + 1, last + 2) if printed[str(number)]]
    return len(neighbours) < 2 or any(printed[str(number)] > 1 for number in numbers)


def _numbers_under_head(lines: Sequence[str]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """The row of each bare number that a few lines separate from the top of a page, and those lines.

    Letters or numbers alone are no running head.
    """
    head: list[str] = []
    for row, text in enumerate(map(str.strip, lines)):
        if text.isdecimal() and len(text) <= MAX_NUMBER_CHARS and not all(map(NUMBER.fullmatch, head)):
            yield row, tuple(head)
        if text:
            head.append(text)
        if len(head) > MAX_RUNNING_LINES or "\0" in text:  # which stands in for a table
            return


def _page_numbers(texts: Sequence[str]) -> list[int]:
    """The positions of the page numbers. Bare ones must count the pages from the top or to the bottom of the text."""
    # With a slash, it may be a financial year or the number of a minute.
    short = {at: text for at, text in enumerate(texts) if len(text) <= MAX_NUMBER_CHARS and "/" not in text}
    bare = {at: parse_int(text) or 0 for at, text in short.items() if text.isdecimal()}
    worded = [at for at, text in short.items() if at not in bare and (bare_page_number(text) or page_stamp(text))]
    if any(below - above < MIN_PAGE_LINES for above, below in pairwise(worded[:-1])):  # a list of contents
        worded = []
    from_top = [_series(bare, at, 1) for at in bare if at < MAX_EDGE_LINES]
    from_bottom = [_series(bare, at, -1) for at in bare if at >= len(texts) - MAX_EDGE_LINES]
    series = max([*from_top, *from_bottom], key=len, default=[])
    return worded + series if _counts_pages(sorted(series), texts) else worded


def _counts_pages(series: Sequence[int], texts: Sequence[str]) -> bool:
    """Whether a series numbers pages and not items. Short pages need a running head, or a number that ends the text."""
    lengths = [below - above for above, below in pairwise(series)]
    if not lengths or median(lengths) < MIN_PAGE_LINES:
        return False
    return median(lengths) >= FULL_PAGE_LINES or series[-1] == len(texts) - 1 or bool(_running_lines(texts, series))


def _series(numbers: dict[int, int], first: int, step: int) -> list[int]:
    """The positions of the numbers that count up or down from one, while there is no doubt."""
    positions = group_pairs((number, at) for at, number in numbers.items())
    series = [first]
    while True:
        last = series[-1]
        following = [at for at in positions.get(numbers[last] + step, ()) if (at - last) * step > 0]
        if len(following) != 1:
            return series
        series += following


def _running_lines(texts: Sequence[str], numbers: Sequence[int]) -> set[int]:
    """The positions of the lines that are beside most page numbers."""
    above = [range(at - 1, max(at - MAX_EDGE_LINES, -1), -1) for at in numbers]
    below = [range(at + 1, min(at + MAX_EDGE_LINES, len(texts))) for at in numbers]
    copies = Counter(texts[at] for at in {at for side in above + below for at in side})

    def recurs(at: int) -> bool:
        return copies[texts[at]] > max(1, len(numbers) / 2) and not ends_clause(texts[at])

    return {at for side in above + below for at in takewhile(recurs, side)}
