"""Set aside the numbered heads and feet of a text with form feeds, while its lost layout is repaired.

A bare page number would otherwise become the number of a title. Layout later finds them in the margins.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.readers.text.lone_labels import NUMBER
from agendaparse.readers.text.typed_amounts import COLUMN_GAP_CHARS
from agendaparse.utils.grouping import group_pairs

MAX_NUMBER_CHARS = 20
MAX_RUNNING_LINES = 4  # between a page number and a form feed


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
