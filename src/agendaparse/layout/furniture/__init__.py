"""Find page furniture by position, repetition and style: stamps, page numbers, running heads and watermarks."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from agendaparse.document import Box, Furniture, FurnitureKind, Page
from agendaparse.grammar.numbers.pages import is_blank_notice
from agendaparse.layout.furniture.running_heads import running_heads, without_text_tables
from agendaparse.layout.furniture.single_heads import single_heads
from agendaparse.layout.furniture.stamps import corner_labels, item_stamps, page_numbers
from agendaparse.layout.furniture.strips import MarginStrip, SourceTraits, strips_of
from agendaparse.layout.furniture.table_cells import numbers_in_tables
from agendaparse.layout.furniture.tabs import paper_heads, take_tabs
from agendaparse.layout.furniture.watermarks import take_watermarks
from agendaparse.layout.tables.grid import GridCache
from agendaparse.layout.wording import Wording

MAX_BLANK_NOTICE_RUNS = 12


def take_furniture(
    pages: Sequence[Page], traits: SourceTraits, grids: GridCache, wording: Wording
) -> dict[int, list[Furniture]]:
    """Remove the furniture from the runs of each page, and return it by PDF page.

    Args:
        pages: All pages of the document.
        traits: What the source shows about its pages.
        grids: The cache of each page's ruled grids, shared with later steps.
        wording: Recognises the name of an issuer in a running head, the usual headings of sections, and marks.
    """
    found = _Collected()
    for page in pages:
        found.by_page[page.number].extend(take_watermarks(page, wording))
    if traits.drawn:
        for tab in take_tabs(pages):
            found.by_page[tab.page].append(tab)
    strips = [strip for page in pages for strip in strips_of(page, traits)]
    cells = numbers_in_tables(strips, {page.number: page for page in pages}, grids)
    for strip, value in item_stamps(strips):
        found.add(strip, "item_stamp", value)
    for strip, kind, value in page_numbers([strip for strip in strips if id(strip) not in cells]):
        found.add(strip, kind, value)
    for strip in corner_labels(strips):
        found.add(strip, "item_stamp")
    rest = [strip for strip in strips if not found.has(strip)]
    if not traits.drawn:
        rest = without_text_tables(rest, pages, [strip for strip in strips if found.has(strip)])
    for strip in running_heads(rest, pages, found.by_page, grids, wording):
        found.add(strip, "running_head" if strip.at_top else "running_foot")
    for strip in list(single_heads([strip for strip in rest if not found.has(strip)], pages, found.by_page, wording)):
        found.add(strip, "running_head")
    for strip in list(paper_heads(rest, found.by_page)):
        found.add(strip, "running_head")
    found.remove_from(pages)
    for page in pages:
        found.by_page[page.number].extend(_take_blank_notice(page))
    return found.by_page


class _Collected:
    """The furniture found so far. A strip keeps the first kind that it is given."""

    def __init__(self) -> None:
        self.by_page: dict[int, list[Furniture]] = defaultdict(list)
        self._runs: set[int] = set()

    def has(self, strip: MarginStrip) -> bool:
        return not self._runs.isdisjoint(map(id, strip.runs))

    def add(self, strip: MarginStrip, kind: FurnitureKind, value: str | None = None) -> None:
        if not self.has(strip):
            self._runs.update(map(id, strip.runs))
            lines = strip.run.source_lines
            self.by_page[strip.page].append(
                Furniture(kind, strip.text, strip.page, strip.box, strip.rotation, value, lines)
            )

    def remove_from(self, pages: Iterable[Page]) -> None:
        taken = self._runs
        for page in pages:
            if self.by_page[page.number]:
                page.runs = [run for run in page.runs if id(run) not in taken]


def _take_blank_notice(page: Page) -> Iterator[Furniture]:
    """Remove and return "This page is intentionally left blank", if that is all the page's text."""
    if 0 < len(page.runs) <= MAX_BLANK_NOTICE_RUNS:
        text = " ".join(run.text.strip() for run in page.runs)
        if is_blank_notice(text):
            box = Box.around(run.box for run in page.runs)
            yield Furniture(
                "blank_notice", text, page.number, box, page.runs[0].rotation, source_lines=page.runs[0].source_lines
            )
            page.runs = []
