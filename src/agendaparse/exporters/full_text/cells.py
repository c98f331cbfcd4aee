"""The cells of a table as a reader needs them where a colour may not be seen."""

from collections.abc import Iterator
from itertools import chain, repeat
from typing import NamedTuple

from agendaparse.models import Table

_SIGNS = "+-–−?"  # scores in themselves, unlike a disc or a square


class TableCell(NamedTuple):
    """A cell. If it has a colour but no word, number or sign, its text ends with the colour's name: "● (red)"."""

    text: str
    colour: str | None


def cells_of(table: Table) -> Iterator[list[TableCell]]:
    """Yield the rows of a table, all of one length. After a correction, `colours` may not have the shape of `rows`."""
    width = max([len(table.columns), *map(len, table.rows)])
    for row, colours in zip(table.rows, chain(table.colours, repeat(())), strict=False):
        yield list(map(_cell, [*row, *[""] * (width - len(row))], chain(colours, repeat(None)), strict=False))


def _cell(text: str, colour: str | None) -> TableCell:
    is_named = colour and not any(char.isalnum() or char in _SIGNS for char in text)
    return TableCell(f"{text} ({colour})".lstrip() if is_named else text, colour)
