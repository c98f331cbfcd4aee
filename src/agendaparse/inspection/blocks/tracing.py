"""Trace the records of a document without boxes back to the blocks that they were read from.

Word and HTML have no positions to cite, and several blocks can share a line of a text file. So the review page and
`inspect` number the blocks before the parse. The numbers travel in `source_lines` and end up on each `Where`, but not
in its fields: the result is the same as without them.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from agendaparse.document import Block, DocumentLayout, Furniture, Run, SourceLine
from agendaparse.document.source_lines import source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.models import Model, Person, Record
from agendaparse.models.common import cited_blocks


def has_boxes(layout: DocumentLayout) -> bool:
    """Whether the records of a document cite boxes on its pages."""
    return layout.paged and layout.source.measured and not layout.source.items


def number_blocks(layout: DocumentLayout, numbers: Iterator[int]) -> None:
    """Give the next number to each block and running head of a document, unless it has boxes."""
    if has_boxes(layout):
        return
    layout.source.has_block_numbers = True
    for carriers, number in zip(_carriers(layout), numbers, strict=False):
        for carrier in carriers:
            if layout.source.has_source_lines:
                carrier.source_lines = tuple(line._replace(block=number) for line in carrier.source_lines)
            else:  # each block counts as one line
                carrier.source_lines = (SourceLine(number, carrier.text, number),)


def _carriers(layout: DocumentLayout) -> Iterator[Sequence[Block | Furniture | Run]]:
    """For each block or running head, the objects that have its `source_lines`."""
    for page in layout.pages:
        yield from ([furniture] for furniture in page.furniture)
        for block in blocks_in(page.items):
            yield [block, *(run for line in block.lines for run in line.runs)]


def number_of(block: Block) -> int:
    """The number that `number_blocks` gave a block, or 0."""
    return next((line.block for line in source_lines_of([block])), 0)


def blocks_by_path(shown: Model, traced: Model, path: str = "") -> Iterator[tuple[str, list[int]]]:
    """Yield the path of each record and the numbers of its blocks.

    Args:
        shown: A result or a part of one. It may be stored or corrected, and then has no numbers of its own.
        traced: The same from a parse of the numbered blocks.
        path: The path of both.
    """
    if isinstance(shown, Record) and isinstance(traced, Record):
        numbers = sorted({number for where in traced.where for number in cited_blocks(where)})
        if numbers and _lines(shown) in ([], _lines(traced)):
            yield path.lstrip("."), numbers
    for name, value in shown:
        other = getattr(traced, name, None)
        if isinstance(value, Model) and other is not None:
            yield from blocks_by_path(value, other, f"{path}.{name}")
        elif name != "where" and isinstance(value, tuple) and value and isinstance(value[0], Model):
            for index, counterpart in _counterparts(value, other or ()):
                yield from blocks_by_path(value[index], counterpart, f"{path}.{name}[{index}]")


def _lines(record: Record) -> list[tuple[int, int]]:
    return [where.lines for where in record.where if where.lines]


def _counterparts(shown: Sequence[Model], traced: Sequence[Model]) -> Iterator[tuple[int, Model]]:
    """Pair two versions of a list. Records that differ are paired if both versions have as many in that place."""
    if shown is traced:
        yield from enumerate(traced)
        return
    matcher = SequenceMatcher(None, list(map(_texts, shown)), list(map(_texts, traced)))
    for _, start, end, other_start, other_end in matcher.get_opcodes():
        if end - start == other_end - other_start:
            yield from enumerate(traced[other_start:other_end], start)


def _texts(record: Model) -> tuple[str, ...]:
    values = (value.name if isinstance(value, Person) else value for _, value in record)
    return tuple(value for value in values if isinstance(value, str))
