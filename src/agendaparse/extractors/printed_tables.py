"""A table as it stands on the page: the title across its top, what heads its columns, and its rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from agendaparse.document import Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import FIGURE, column_role, is_known_header, names_unit
from agendaparse.grammar.tables.periods import is_period

_YEAR = regex.compile(
    r"(?:(?:19|20)\d\d)(?:\s*[-/–]\s*(?:(?:19|20)?\d\d))?|q[1-4].*|\d{1,2}/\d{1,2}/\d{2,4}", regex.IGNORECASE
)
_DATE = regex.compile(r"\d{1,2}/\d{1,2}/\d{2,4}")
_BROKEN = regex.compile(r"(?<=\p{L}{4}) (?=(?:[b-hj-z]|[bcdfghjklmnpqrstvwxz]{2})(?:\s|$))")
_MOST_HEADER_ROWS = 3
_LONGEST_GROUP = 25  # words
_LONGEST_NAME = 5  # words of a column's name that is no usual one


class Heading(NamedTuple):
    """The head of a table: what is printed across it, what stands over each column, and how many rows that takes."""

    across: tuple[str, ...]
    columns: tuple[str, ...]
    rows: int


class Printed(NamedTuple):
    """What a table says; columns and rows without the columns that have no text at all.

    `notes` are what is printed across the table between its title and the heads of its columns.
    """

    title: str | None
    notes: tuple[str, ...]
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]


@dataclass
class Row:
    """A row: the cell over each column, those that begin in it, and the heading it stands under."""

    cells: dict[int, Cell]
    own: list[Cell]
    group: str | None

    def text(self, column: int | None) -> str:
        """The words in a column."""
        cell = self.cells.get(column) if column is not None else None
        return cell.text if cell is not None else ""


def read_heading(table: Table) -> Heading:
    """The head of a table; a column without any words over it has an empty text there."""
    rows, width = table.rows, table.width
    count = _header_rows(rows)
    across: list[str] = []
    for row in rows[:count]:
        full = [cell for cell in row if cell.text]
        if len(full) != 1 or not full[0].colspan >= width > 1:
            break
        across.append(full[0].text)
    over: list[list[str]] = [[] for _ in range(width)]
    for cell in (cell for row in rows[len(across) : count] for cell in row):
        for texts in over[cell.column : cell.column + cell.colspan]:
            texts.append(cell.text)
    return Heading(tuple(across), tuple(map(_column_name, over)), count)


def standing(table: Table) -> list[dict[int, Cell]]:
    """The cells of each row by column; one that spans rows stands in each."""
    found: list[dict[int, Cell]] = [{} for _ in table.rows]
    for cell in table.cells:
        for cells in found[cell.row : cell.row + cell.rowspan]:
            cells[cell.column] = cell
    return found


def read_rows(table: Table, start: int) -> list[Row]:
    """The rows from `start` that hold anything; a text laid across, or set apart and alone, heads a group."""
    found: list[Row] = []
    group: str | None = None
    for own, cells in zip(table.rows[start:], standing(table)[start:], strict=True):
        if heads_group(own):
            group = next(cell.text for cell in own if cell.text)
        elif any(map(holds, own)):
            found.append(Row(cells, own, group))
    return found


def holds(cell: Cell) -> bool:
    """Whether a cell has words, signs or a colour."""
    return bool(cell.blocks or cell.drawings) or cell.fill is not None


def written(cell: Cell) -> str:
    """The words of a cell, else the signs that stand alone in it and look like bullets ("●", "►")."""
    return cell.text or "".join(block.label for block in cell.blocks if block.label)


def read_printed(table: Table) -> Printed | None:
    """The table's title, columns and rows; None where there is nothing in it."""
    across, columns, count = read_heading(table)
    below = [{i: written(c) for i, c in cells.items() if c.row >= count} for cells in standing(table)[count:]]
    body = [[texts.get(i, "") for i in range(table.width)] for texts in below]
    rows = [row for row in body if any(row)]
    if not rows and not any(columns):
        return None
    kept = [i for i, column in enumerate(columns) if column or any(row[i] for row in rows)]
    return Printed(
        across[0] if across else None,
        across[1:],
        tuple(columns[i] for i in kept) if any(columns) else (),
        tuple(tuple(row[i] for i in kept) for row in rows),
    )


def _header_rows(rows: Sequence[Sequence[Cell]]) -> int:
    """How many rows at the top name the columns."""
    count = 0
    for row in rows[:_MOST_HEADER_ROWS]:
        full = [cell for cell in row if cell.text]
        if not full or count >= len(rows) - 1:
            break
        tagged = all(cell.header for cell in full)
        figures = any(map(_is_figure, full))
        if not tagged and (figures or not _set_apart(full, rows)):
            break
        count += 1
    first = next((i for i, row in enumerate(rows[:_MOST_HEADER_ROWS]) if sum(bool(cell.text) for cell in row) > 1), 0)
    if count <= first < len(rows) - 1 and _names_columns(rows[first]):
        count = first + 1
    count = max(count, _above_figures(rows))
    while count and heads_group(rows[count - 1]) and not (_lies_across(rows[count - 1]) and first >= count):
        count -= 1
    return count


def heads_group(row: Sequence[Cell]) -> bool:
    """Whether a row is one text, laid across the table or bold: below the heading of the table it heads other rows."""
    full = [cell for cell in row if cell.text]
    if len(full) != 1 or len(full[0].text.split()) > _LONGEST_GROUP or names_unit(full[0].text):
        return False
    return _lies_across(row) or (full[0].bold and not is_period(full[0].text))


def _lies_across(row: Sequence[Cell]) -> bool:
    """Whether a text takes most of the width of its row."""
    return 2 * max(cell.colspan for cell in row if cell.text) > max(2, sum(cell.colspan for cell in row))


def _above_figures(rows: Sequence[Sequence[Cell]]) -> int:
    """How many rows of words stand above the first row of figures, in a table that is mostly figures."""
    for count, row in enumerate(rows[: _MOST_HEADER_ROWS + 2]):
        full = [cell for cell in row if cell.text]
        dated = count > 0 and bool(row) and _DATE.fullmatch(row[0].text) is not None  # a payment without its amount
        if dated or any(_is_figure(cell) and any(map(str.isdecimal, cell.text)) for cell in full):
            rest = [cell for row in rows[count:] for cell in row if cell.text]
            return count if sum(map(_is_figure, rest)) >= 0.4 * len(rest) else 0
        if not full or (len(full) == 1 and full[0].colspan == 1):
            return 0
    return 0


def _is_figure(cell: Cell) -> bool:
    text = cell.text
    return not (FIGURE.fullmatch(text) is None or _YEAR.fullmatch(text) or names_unit(text))


def _set_apart(full: Sequence[Cell], rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether a row is set bold or shaded while most of the rows below are not."""
    bold, filled = all(cell.bold for cell in full), all(cell.fill is not None for cell in full)
    if not (bold or filled):
        return False
    others = [[cell for cell in row if cell.text] for row in rows[_MOST_HEADER_ROWS:] or rows[-1:]]
    same = sum(
        bool(row) and ((bold and all(c.bold for c in row)) or (not bold and all(c.fill == full[0].fill for c in row)))
        for row in others
    )
    return same <= 0.5 * max(len(others), 1)


def _names_columns(row: Sequence[Cell]) -> bool:
    """Whether councils print most texts of a row over columns, or some, and all tell what a column holds."""
    full = [cell.text for cell in row if cell.text]
    known = sum(map(is_known_header, full))
    told = known > 0 and all(len(text.split()) <= _LONGEST_NAME and column_role(text) is not None for text in full)
    return len(full) > 2 and (2 * known > len(full) or told)


def _column_name(texts: Sequence[str]) -> str:
    """The words of a column's header, those of its upper level first, none of them twice."""
    words: list[str] = []
    for text in texts:
        if text and (not words or words[-1] != text):
            words.append(text)
    return _BROKEN.sub("", " ".join(words))
