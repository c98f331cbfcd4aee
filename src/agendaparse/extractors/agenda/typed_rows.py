"""Make a table of the lines of an agenda that are typed with bars: "1 | Welcome | Chair"."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.layout.labels import split_label

MIN_ROWS = 3  # fewer lines with bars may be a letterhead


def with_typed_tables(items: Iterable[Item]) -> Iterator[Item]:
    """The items, with a table in place of consecutive lines that have the same number of bars."""
    for bars, group in groupby(items, _count_bars):
        run = list(group)
        rows = [item for item in run if isinstance(item, Block)] if bars else []
        if len(rows) < MIN_ROWS:
            yield from run
        else:
            cells = [cell for index, row in enumerate(rows) for cell in _cells(row, index)]
            yield Table(cells, "source", pages=rows[0].pages)


def _count_bars(item: Item) -> int:
    return item.text.count("|") if isinstance(item, Block) else 0


def _cells(line: Block, row: int) -> Iterator[Cell]:
    for column, text in enumerate(map(str.strip, line.full_text.split("|"))):
        label, words = split_label(text) if column == 0 else (None, text)
        block = replace(line.copy().excerpt(words), label=label)
        yield Cell(row, column, [block] if text else [])
