"""The lines of a text file that blocks and pages were read from.

Runs carry their lines, so a block that has printed lines needs nothing more. One without geometry has its own
`source_lines`: code that joins such blocks must join those too, while code that splits one may leave them as they are.
"""

from collections.abc import Iterable, Sequence

from agendaparse.document.blocks import Block, Cell, Furniture, Line, Table
from agendaparse.document.content import Image, SourceLine
from agendaparse.document.geometry import Box
from agendaparse.document.layout import PageLayout
from agendaparse.document.line_search import lines_with


def source_lines_of(things: Iterable[Block | Cell | Table | Line]) -> tuple[SourceLine, ...]:
    """Return the lines that some things were read from, in the order of their text."""
    found: list[SourceLine] = []
    for thing in things:
        if isinstance(thing, Block):
            is_one_line = len(thing.source_lines) == 1 and not thing.lines  # most blocks of Markdown
            found += thing.source_lines if is_one_line else _lines_of_block(thing)
        elif isinstance(thing, Line):
            for segment in thing.segments:
                for run in segment.runs:
                    found += run.source_lines
        else:
            cells = thing.cells if isinstance(thing, Table) else [thing]
            found += source_lines_of([block for cell in cells for block in cell.blocks])
    return tuple(found)


def _lines_of_block(block: Block) -> Sequence[SourceLine]:
    if block.lines:
        return source_lines_of(block.lines)
    if len(block.source_lines) > 1:  # it may be a part of the block that was read
        return lines_with(block.source_lines, block.full_text)
    return block.source_lines or source_lines_of([block.table] if block.table else block.sources)


def source_lines_on(page: PageLayout) -> list[SourceLine]:
    """Return the lines that a page was read from."""
    return [*source_lines_of(page.items), *source_lines_around(page)]


def source_lines_around(page: PageLayout, box: Box | None = None) -> list[SourceLine]:
    """Return the lines of a page's furniture and pictures, or only of those that have a given box."""
    parts: list[Furniture | Image] = [*page.furniture, *page.images]
    return [line for part in parts if box in (None, part.box) for line in part.source_lines]


def line_range(lines: Sequence[SourceLine]) -> tuple[int, int] | None:
    """Return the numbers of the first and last of some lines, or None if there are none."""
    return (min(lines).number, max(lines).number) if lines else None
