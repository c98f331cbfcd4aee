"""The way back from the blocks of a reprint, which is read like a text file, to the pages and boxes of its PDF."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from agendaparse.document.blocks import Block, Furniture, Item, Line, Segment, Table, boxes_by_page
from agendaparse.document.content import SourceLine
from agendaparse.document.geometry import Box
from agendaparse.document.layout import DocumentLayout, PageLayout
from agendaparse.document.source_lines import source_lines_of


@dataclass(frozen=True, slots=True)
class Reprint:
    """Where the text of a reprint is printed.

    Attributes:
        pages: The PDF's pages by number, with the printer's own furniture and no items.
        locations: The page and box of each printed line, by its number in the `source_lines` of blocks. As in a text,
            the space between two paragraphs takes a number too.
    """

    pages: dict[int, PageLayout]
    locations: dict[int, tuple[int, Box]]

    def locate(self, line: SourceLine) -> tuple[int, Box]:
        """The PDF page and the box of a line."""
        return self.locations[line.number]

    def printed_block(self, block: Block) -> Block:
        """A copy of a block with its PDF pages, and lines that have boxes."""
        lines = []
        for line in source_lines_of([block]):
            page, box = self.locate(line)
            lines.append(Line(page, [Segment(line.text, box, [])]))
        return replace(block, lines=lines, pages=tuple(dict.fromkeys(line.page for line in lines)) or (None,))

    def printed_table(self, table: Table) -> Table:
        """A copy of a table with its PDF pages. An empty cell is on the page where its row starts."""
        cells = []
        for row in table.rows:
            row_page, _ = self._start(source_lines_of(row))
            for cell in row:
                page, box = self._start(source_lines_of([cell]))
                blocks = list(map(self.printed_block, cell.blocks))
                cells.append(replace(cell, page=page or row_page, box=box, blocks=blocks))
        pages = sorted({self.locate(line)[0] for line in source_lines_of([table])})
        return replace(table, cells=cells, pages=tuple(pages) or (None,))

    def printed_furniture(self, furniture: Furniture) -> Furniture | None:
        """A copy of an old stamp or running head with its PDF page and box; None if it was cut out of a cell."""
        page, box = self._start(furniture.source_lines)
        return replace(furniture, page=page, box=box) if page and box else None

    def _start(self, lines: Iterable[SourceLine]) -> tuple[int | None, Box | None]:
        return next(iter(boxes_by_page(map(self.locate, lines))), (None, None))


def as_printed(layout: DocumentLayout) -> DocumentLayout:
    """The layout of a reprint on the pages of its PDF, for display. Any other layout is returned unchanged."""
    reprint = layout.source.reprint
    if reprint is None:
        return layout
    pages = {number: replace(page, items=[], furniture=[*page.furniture]) for number, page in reprint.pages.items()}
    number = min(pages)
    for page in layout.pages:
        for furniture in filter(None, map(reprint.printed_furniture, page.furniture)):
            pages[furniture.page].furniture.append(furniture)
        for item in page.items:
            printed: Item = reprint.printed_table(item) if isinstance(item, Table) else reprint.printed_block(item)
            number = printed.pages[0] or number
            pages[number].items.append(printed)
    source = replace(layout.source, items=[], paged=True, measured=True, has_source_lines=False, reprint=None)
    return DocumentLayout(source, list(pages.values()))
