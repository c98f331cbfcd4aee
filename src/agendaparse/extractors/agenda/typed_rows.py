"""Make a table of the lines of an agenda that are typed with bars: "1 | Welcome | Chair"."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.layout.labels import split_label
from agendaparse.utils.grouping import group_consecutive

MIN_ROWS = 3  # fewer lines with bars may be a letterhead


def with_typed_tables(items: Iterable[Item]) -> Iterator[Item]:
    """The items, with a table in place of consecutive lines with bars."""
    for run in group_consecutive(items, lambda run, item: _is_next_row(run[-1], item)):
        rows = [item for item in run if isinstance(item, Block)]
        if len(rows) < MIN_ROWS:
            yield from run
        else:
            cells = [cell for index, row in enumerate(rows) for cell in _cells(row, index)]
            yield Table(cells, "source", pages=rows[0].pages)


def without_outer_bars(entry: Block) -> Block:
    """A numbered row that is in no table, without the bars at the ends of its text: "2. | Fees | (Pages 3 - 5) |"."""
    return replace(entry, text=entry.text.strip("| ")) if entry.label and "|" in entry.text else entry


def _is_next_row(above: Item, item: Item) -> bool:
    """Whether two lines have as many bars. A numbered row may leave out its last cells."""
    if not (isinstance(above, Block) and isinstance(item, Block) and "|" in above.full_text and "|" in item.full_text):
        return False
    return above.full_text.count("|") == item.full_text.count("|") or item.full_text[0].isdecimal()


def _cells(line: Block, row: int) -> Iterator[Cell]:
    for column, text in enumerate(map(str.strip, line.full_text.split("|"))):
        label, words = split_label(text) if column == 0 else (None, text)
        block = replace(line.copy().excerpt(words), label=label)
        yield Cell(row, column, [block] if text else [])
