"""Find a corrected cell again, in a table that has since been split, joined or read otherwise.

A file has the whole grid, as read and as corrected. Only the cells that differ are the correction. The others identify
their rows, and never replace what is read today.
"""

from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from agendaparse.corrections.find import Found, Steps, words_of
from agendaparse.grammar.text import normalise

_RowKey = tuple[str, ...]  # the texts of a row, without its empty cells


class Cell(NamedTuple):
    """A cell of a result: its record, its field, and its path in that field."""

    found: Found
    field: str
    steps: Steps


class _Row(NamedTuple):
    """A row of a table, or its headings."""

    table: Found
    field: str
    steps: Steps
    texts: Sequence[str]


def find_cells(tables: Sequence[Found], grid: Any, corrected: Iterable[Steps]) -> dict[Steps, Cell]:
    """Find the cells of a saved grid in today's tables. Those that cannot be identified are left out.

    Args:
        tables: The tables at the place of the saved one, in printed order.
        grid: The saved `rows` or `columns`, as read.
        corrected: The paths in the grid of the cells to find.
    """
    saved: dict[Steps, Sequence[str]]
    saved = {(index,): row for index, row in enumerate(grid)} if isinstance(grid[0], list) else {(): grid}
    rows = [row for table in tables for row in _rows_of(table)]
    keys = [_key(texts) for texts in saved.values()]
    pairs = _pairs(keys, [_key(row.texts) for row in rows])
    same = {steps: rows[pairs[index]] for index, steps in enumerate(saved) if index in pairs}
    unknown = [row for row in rows if _key(row.texts) not in keys]
    cells = {}
    for steps in corrected:
        texts = saved[steps[:-1]]
        column = int(steps[-1])
        row = same.get(steps[:-1]) or _reread(texts, column, unknown)
        if row and (index := _column_in(row.texts, texts, column)) is not None:
            cells[steps] = Cell(row.table, row.field, (*row.steps, index))
    return cells


def _rows_of(table: Found) -> Iterator[_Row]:
    """The headings count as a row, because a row may have become the headings, or the reverse."""
    if table.record["columns"]:
        yield _Row(table, "columns", (), table.record["columns"])
    for index, texts in enumerate(table.record["rows"]):
        yield _Row(table, "rows", (index,), texts)


def _key(texts: Sequence[str]) -> _RowKey:
    return tuple(normalise(str(text)) for text in texts if text)


def _pairs(saved: Sequence[_RowKey], current: Sequence[_RowKey]) -> dict[int, int]:
    """The index today of each saved row. A row that could be either of two is paired otherwise from the other end."""
    forwards = _aligned(saved, current)
    backwards = _aligned(saved[::-1], current[::-1])
    return {old: new for old, new in forwards.items() if backwards.get(len(saved) - 1 - old) == len(current) - 1 - new}


def _aligned(saved: Sequence[_RowKey], current: Sequence[_RowKey]) -> dict[int, int]:
    blocks = SequenceMatcher(None, saved, current, autojunk=False).get_matching_blocks()
    return {old + step: new + step for old, new, size in blocks for step in range(size)}


def _reread(texts: Sequence[str], column: int, rows: Sequence[_Row]) -> _Row | None:
    """The only row that has all the words of a saved row's other cells."""
    words = set(words_of([*texts[:column], *texts[column + 1 :]]))
    matches = [row for row in rows if words and words <= set(words_of(list(row.texts)))]
    return matches[0] if len(matches) == 1 else None


def _column_in(texts: Sequence[str], saved: Sequence[str], column: int) -> int | None:
    """The same column if the other cells are as they were. Otherwise the cell must still have its text."""
    if len(texts) == len(saved) and all(texts[at] == text for at, text in enumerate(saved) if at != column):
        return column
    twins, matches = (
        [at for at, text in enumerate(row) if text and _key([text]) == _key([saved[column]])] for row in (saved, texts)
    )
    return matches[twins.index(column)] if matches and len(matches) == len(twins) else None
