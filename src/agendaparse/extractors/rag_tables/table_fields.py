"""The labelled values in a table that is part of a card. A label is beside its value, above it, or in its cell."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import takewhile
from typing import NamedTuple

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.printed_tables import has_content
from agendaparse.extractors.rag_tables.cells import arrow_in, light_in
from agendaparse.extractors.rag_tables.columns import RANK, is_value
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.grammar.tables.card_labels import MAX_LABEL, labels_rating, labels_status
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.indicator_values import split_status
from agendaparse.grammar.tables.rated_lists import REFERENCE
from agendaparse.grammar.tables.stated import rated_title
from agendaparse.grammar.tables.status import has_words, rag_grade, read_status
from agendaparse.grammar.values import has_digits
from agendaparse.layout.tables.cut_rows import join_cells
from agendaparse.runtime.deadline import checkpoint

BANNER = "<banner>"
"""Stands for the label of a name at the top of a card."""
BADGE = "<badge>"
"""Stands for the label of a rating beside that name."""
MAX_CAPTION_ROWS = 2  # above the header of an ordinary table
MAX_MATRIX_ROWS = 12  # of aspects or stages

Row = Sequence[Cell]


class Field(NamedTuple):
    """A value with its label. `source` is the printed cell, of which the value may be only a part."""

    label: str
    value: Cell
    source: Cell


def shows_grade(cell: Cell) -> bool:
    """Whether a cell has one of the colours or terms of RAG, perhaps after a score: "12 (Amber)"."""
    if light_in(cell) or rag_grade(cell.text):
        return True
    is_scored = cell.text[:1].isdecimal() and len(cell.text) <= MAX_LABEL and has_words(cell.text)
    return is_scored and split_status(cell.text)[1] is not None


def is_graded(cell: Cell) -> bool:
    """Whether a cell has only a rating in the colours or terms of RAG."""
    if len(cell.text) > MAX_LABEL:
        return False
    if rag_grade(cell.text):
        return True
    is_name = has_words(cell.text) and not (read_status(cell.text) or RANK.fullmatch(cell.text) or is_value(cell.text))
    return not is_name and shows_grade(cell)


def part_of(cell: Cell, text: str) -> Cell:
    """A cell with only some of the words of its first paragraph."""
    return replace(cell, blocks=[cell.blocks[0].excerpt(text)])


class FormReader:
    """Reads the tables of one paper. A short text is a label if it is a usual one, or if it recurs."""

    def __init__(self, tables: Iterable[Table]) -> None:
        """Start with all the tables of the paper."""
        self._tables = list(tables)

    @cached_property
    def _counts(self) -> Counter[str]:
        return Counter(cell.text for table in self._tables for cell in table.cells)

    def fields(self, table: Table) -> Iterator[Field]:
        """The fields of a table. A list of rows under a header has none."""
        rows = _whole_rows(table)
        start = 0
        while start < len(rows):
            checkpoint()
            fields, count = self._under_labels(rows, start)
            yield from fields if count else self._beside_labels(rows[start], rows[start + 1 : start + 2])
            start += count or 1

    def _is_label(self, cell: Cell) -> bool:
        """Whether a cell is a label wherever it is."""
        text = cell.text
        if not 0 < len(text) <= MAX_LABEL or ": " in text or is_graded(cell) or is_value(text):
            return False
        if REFERENCE.fullmatch(text) and column_role(text) != "period":
            return False
        if text.endswith(":") or labels_rating(text) or is_known_header(text):
            return True
        return self._counts[text] > 1 and _is_emphasised(cell) and not light_in(cell)

    def _is_header(self, row: Row) -> bool:
        """Whether a row labels what is below it: its texts have one style, and most are labels."""
        texts = [cell for cell in row if cell.text]
        if not texts or len({(cell.fill, cell.bold) for cell in texts}) > 1:
            return False
        if any(_rates(cell, texts[0]) for cell in row):
            return False
        labels = sum(map(self._is_label, texts))
        if len(texts) == 1:
            return len(row) == labels == 1
        if not _is_emphasised(texts[0]) or len(texts) == 2:
            return labels == len(texts)
        return 2 * labels > len(texts)

    def _under_labels(self, rows: Sequence[Row], start: int) -> tuple[list[Field], int]:
        """The fields under a header, and how many rows they take with it; no rows if there is no header."""
        header = rows[start]
        if not self._is_header(header):
            return [], 0
        names = [_name(cell) for cell in header]
        end = start + 1
        if end < len(rows) and _has_lower_level(header, rows[end]) and self._is_header(rows[end]):
            names, header = _joined_levels(header, rows[end])
            end += 1
        below = (rows[number] for number in range(end, len(rows)))
        body = list(takewhile(lambda row: _are_aligned(header, row) and not self._is_header(row), below))
        height = end - start
        if _is_matrix(header, body):
            return list(_matrix_fields(names, body)), height + len(body)
        if not body and len(header) > 2 and all(map(self._is_label, header)):  # its rows are grouped or merged
            return [], height
        if not body or (len(header) > 1 and self._starts_pair(body[0])):
            return [], 0
        if _lists_records(names, body[0]) and start <= MAX_CAPTION_ROWS:
            return [], len(rows) - start
        if len(body) == 1 or len(header) == 1 or self._starts_pair(body[1]) or arrow_in(body[1][0]):
            return [Field(name, cell, cell) for name, cell in zip(names, body[0], strict=True) if name], height + 1
        return [], height + len(body)

    def _starts_pair(self, row: Row) -> bool:
        """Whether a row starts with a label. In a wider row, plain words such as "Director" may be a value."""
        return self._is_label(row[0]) and (len(row) == 2 or _is_emphasised(row[0]))

    def _beside_labels(self, row: Row, below: Sequence[Row]) -> Iterator[Field]:
        """The fields of one row, given the next row if there is one."""
        if len(row) > 2 and all(light_in(cell) and labels_rating(cell.text) for cell in row):  # each on its colour
            yield from (Field(_name(cell), replace(cell, blocks=[]), cell) for cell in row)
            return
        rest = list(row)
        if len(row) > 1 and len({cell.fill for cell in row}) == 1 and (row[0].row == 0 or self._is_header(row)):
            rest[1:] = [replace(cell, fill=None) for cell in row[1:]]  # the fill of a whole header is no rating
        while rest:
            cell = rest.pop(0)
            if inside := _inside(cell):
                yield from inside
            elif rest and (self._is_label(cell) or self._recurs(cell)) and not self._are_labels_alike(cell, rest[0]):
                yield from _labelled(_name(cell), rest)
            elif cell is row[0] and (cell.row == 0 or _is_emphasised(cell)) and self._heads_card(row, below):
                rest.insert(0, cell)
                yield from _banner(rest)
            elif cell is row[0] and cell.text.endswith(".") and not any(map(has_content, rest)):
                yield Field(COMMENTARY, cell, cell)

    def _recurs(self, cell: Cell) -> bool:
        text = cell.text
        return self._counts[text] > 1 and len(text) <= MAX_LABEL and has_words(text) and not is_graded(cell)

    def _are_labels_alike(self, left: Cell, right: Cell) -> bool:
        """Whether a label is followed by that of a rating, and so has no value: "Highlight report | Status | Red"."""
        return labels_status(right.text) and left.bold == right.bold and right.fill in (left.fill, None)

    def _heads_card(self, row: Row, below: Sequence[Row]) -> bool:
        """Whether a row is unlike the next, as the rows of a list are not."""
        if not below:
            return row[0].row == 0
        return (
            len(row) == 1 or not _are_aligned(row, below[0]) or self._is_label(below[0][0]) or any(_inside(below[0][0]))
        )


def _whole_rows(table: Table) -> list[Row]:
    """The rows of a form. One that starts a page without a label, in the fills of the row before, is its rest."""
    rows: list[Row] = []
    for row in filter(None, table.rows):
        above = rows[-1] if rows else row
        is_cut = row[0].page != above[0].page and not row[0].text[:1].isupper() and _are_aligned(above, row)
        if is_cut and [cell.fill for cell in row] == [cell.fill for cell in above]:
            rows[-1] = list(map(join_cells, above, row))
        else:
            rows.append(row)
    return rows


def _is_emphasised(cell: Cell) -> bool:
    return cell.bold or cell.header or cell.fill is not None


def _name(label: Cell) -> str:
    return label.text.rstrip(": ")


def _are_aligned(above: Row, below: Row) -> bool:
    return [cell.column for cell in above] == [cell.column for cell in below]


def _has_lower_level(header: Row, below: Row) -> bool:
    return (len(header) > 1 or labels_rating(header[0].text)) and len(below) > sum(
        cell.rowspan == 1 for cell in header if cell.text
    )


def _joined_levels(upper: Row, lower: Row) -> tuple[list[str], Row]:
    """The names and the lowest cells of a header that has two levels: "Residual" above "Impact" and "Score"."""
    cells = sorted([*lower, *(cell for cell in upper if cell.rowspan > 1)], key=lambda cell: cell.column)
    names = []
    for cell in cells:
        above = [one for one in upper if one.text and one.rowspan == 1 == cell.rowspan and one.column <= cell.column][
            -1:
        ]
        names.append(" ".join(map(_name, [*above, cell])).strip())
    return names, cells


def _lists_records(names: Sequence[str], row: Row) -> bool:
    """Whether the row under some headers has both a name and a status, as in an ordinary RAG table."""
    texts = (name for name, cell in zip(names, row, strict=True) if has_words(cell.text) and not shows_grade(cell))
    return any(map(labels_status, names)) and any(column_role(name) == "title" for name in texts)


def _is_matrix(header: Row, body: Sequence[Row]) -> bool:
    """Whether rows are the aspects or stages of one record: "Overall" and "Cost", or "Gross" and "Net"."""
    if (
        len(header) < 2
        or not 1 < len(body) <= MAX_MATRIX_ROWS
        or (len(header) == 2 and not labels_rating(header[1].text))
    ):
        return False
    return 2 * sum(labels_rating(row[0].text) for row in body) > len(body)


def _matrix_fields(names: Sequence[str], body: Sequence[Row]) -> Iterator[Field]:
    """Each value under the names of its row and its column."""
    for label, *cells in body:
        for name, cell in zip(names[1:], cells, strict=True):
            yield Field(f"{_name(label)} {name}" if len(cells) > 1 else _name(label), cell, cell)


def _inside(cell: Cell) -> list[Field]:
    """The values that follow their labels within a cell, after a colon or on the next line."""
    fields: list[Field] = []
    for block in cell.blocks:
        name, _, value = block.text.partition(": ")
        is_known = len(name) <= MAX_LABEL and not has_digits(name) and (is_known_header(name) or labels_rating(name))
        if is_known and (value or block is not cell.blocks[-1]):
            fields.append(Field(name.rstrip(":"), replace(cell, blocks=[block.excerpt(value)] if value else []), cell))
        elif fields:
            fields[-1].value.set_blocks([*fields[-1].value.blocks, block])
        else:
            break
    return fields


def _labelled(label: str, rest: list[Cell]) -> Iterator[Field]:
    """Take a label's value from the rest of its row. A score follows its factors: "Current | 3 | 4 | 12"."""
    if len(rest) > 1 and not has_content(rest[0]) and not _is_emphasised(rest[1]) and not is_known_header(rest[1].text):
        rest.pop(0)  # a column that only other rows use
    value = rest.pop(0)
    while labels_rating(label) and value.text.isdecimal() and rest and (rest[0].text.isdecimal() or is_graded(rest[0])):
        value = rest.pop(0)
    yield Field(label, value, value)
    if len(rest) == 1 and column_role(label) == "title" and is_graded(rest[0]) and not is_graded(value):
        yield Field(BADGE, rest[0], rest.pop())


def _banner(rest: list[Cell]) -> Iterator[Field]:
    """Take a card's name from the start of a row, with any reference and rating beside it."""
    if len(rest) > 1 and REFERENCE.fullmatch(rest[0].text):
        yield Field("Ref", rest[0], rest.pop(0))
    name = rest.pop(0)
    while rest and not has_content(rest[0]):  # Markdown cannot merge cells
        rest.pop(0)
    if is_graded(name) and (name.text or rest):
        yield Field(BADGE, name, name)
        yield from (Field(BANNER, cell, cell) for cell in rest[:1])
    elif rated := rated_title(name.text):
        yield Field(BANNER, part_of(name, rated.subject), name)
        yield Field(BADGE, part_of(name, rated.status), name)
    else:
        yield Field(BANNER, name, name)
        is_rated = bool(rest) and (_rates(rest[0], name) or read_status(rest[0].text, leading=False))
        if is_rated and not any(map(is_graded, rest[1:2])):
            yield Field(BADGE, rest[0], rest.pop(0))


def _rates(cell: Cell, beside: Cell) -> bool:
    """Whether a cell has a rating, and not only the fill of its row."""
    return is_graded(cell) and bool(
        rag_grade(cell.text) or cell.drawings or cell.fill is None or cell.fill != beside.fill
    )
