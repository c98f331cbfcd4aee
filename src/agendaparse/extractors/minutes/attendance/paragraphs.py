"""The attendance block read as running text, by the paragraphs that layout found."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.list_lines import ListLine
from agendaparse.extractors.minutes.attendance.spans import with_initial
from agendaparse.extractors.minutes.flatten.paper import blocks_of_table
from agendaparse.extractors.minutes.line_breaks import margins_of, split_lines
from agendaparse.grammar.names.parse import names_somebody


def paragraph_lines(blocks: Iterable[Block]) -> list[ListLine]:
    """One line for each paragraph. The paragraphs of a table are taken row by row."""
    lines: list[Block] = []
    for block in _with_cells(blocks):
        if block.text == ":" and lines:  # in a column of its own
            lines[-1] = replace(lines[-1], text=f"{lines[-1].text}:")
        else:
            lines.append(_without_mark(replace(block, text=with_initial(block)) if block.label else block))
    return [ListLine(line) for line in lines]


def _with_cells(blocks: Iterable[Block]) -> Iterator[Block]:
    for block in blocks:
        cells = blocks_of_table(block.table) if block.table is not None else []
        if cells:
            yield from split_lines(cells, margins_of(cells))
        else:
            yield block


def _without_mark(block: Block) -> Block:
    name = block.text.lstrip("*✓✔√ ")
    is_marked_name = name != block.text and names_somebody(name)
    return replace(block, text=name) if is_marked_name else block
