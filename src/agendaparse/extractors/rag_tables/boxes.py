"""Indicators, actions or risks printed one to a box. Each box is unfolded into a row of one table.

A scorecard box has a title row and labelled numbers. A form has a label beside each value, including its title and its
status.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.common.printed_tables import BodyRow, TableHeader, is_heading_row
from agendaparse.extractors.rag_tables.cell_status import directions, read_cell, read_named
from agendaparse.extractors.rag_tables.cells import fill_status, light_in
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.card_labels import MAX_LABEL
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import ColumnRole, column_role, is_known_header
from agendaparse.grammar.tables.status import read_status
from agendaparse.layout.tables.cut_rows import moved

MAX_ROWS = 8  # of a scorecard box
MAX_FORM_ROWS = 20  # of a form
CARD = "card"
"""The `method` of a form that was made from paragraphs."""
UNNAMED: tuple[ColumnRole, ...] = ("title", "status", "direction")
"""The roles of the first columns, which a box prints without labels. The labelled values follow."""

_BOUND = regex.compile(r"(?:floor|lower|upper|minimum|tolerance|threshold|benchmark|national)\b.*", regex.IGNORECASE)
_VALUE_TEXT = regex.compile(r"[^\p{L}]*\d.{0,40}|n/?a|tbc|-|–", regex.IGNORECASE)
_LABELLED = regex.compile(
    r"""(?: (?P<name>\p{L}[^:]{1,38}?)\s*:\s*                                   # Target: 90%
          | (?P<name>Latest|Target|Actual|Previous)\ (?=£?\d)(?!20\d\d|\d\d/)   # Target 90%, but not Target 2031/32
        )(?P<value>\S.*)""",
    regex.DOTALL | regex.VERBOSE,
)
_VALUE_ROLES = ("target", "actual", "previous", "period")
_RATING_ROLES = ("status", "previous_status", "direction")
_TEXT_ROLES = ("lead", "due", "partners", "commentary")

BoxRows = Sequence[Sequence[Cell]]
Unfolded = tuple[TableHeader, list[BodyRow]]


def unfold(table: Table) -> Unfolded | None:
    """The boxes of a table as rows, with their labels as the column headers; None if it is not made of boxes."""
    if table.method == CARD:
        (title,), *fields = table.rows
        return as_row([row[-1:] for row in table.rows], {"title": title}, {name.text: value for name, value in fields})
    if len(table.rows) < 2:
        return None
    return _unfold_scorecard(table) or _unfold_forms(table)


def with_title(table: Table, heading: Block) -> Table:
    """A table with the heading above it as its first row, which makes a box of one that has only labelled values."""
    cells = [moved(cell, cell.row + 1, cell.column) for cell in table.cells]
    return replace(table, cells=[Cell(0, 0, [heading], colspan=table.width), *cells])


def join_boxes(parts: Sequence[Unfolded]) -> Unfolded:
    """One table of several, with a column for every label that any of them has."""
    first = len(UNNAMED)
    names = list(dict.fromkeys(name for header, _ in parts for name in header.columns[first:]))
    rows: list[BodyRow] = []
    for header, unfolded in parts:
        columns = [*range(first), *(first + names.index(name) for name in header.columns[first:])]
        for row in unfolded:
            cells = {columns[n]: replace(cell, row=len(rows)) for n, cell in row.cells.items()}
            rows.append(BodyRow(cells, row.own, None, row.history))
    return TableHeader((), ("",) * first + tuple(names), 0), rows


def as_row(box: BoxRows, unnamed: dict[ColumnRole, Cell], labelled: dict[str, Cell]) -> Unfolded:
    """A box as one row, given its values without labels and those with labels."""
    cells = {UNNAMED.index(role): cell for role, cell in unnamed.items()}
    row = BodyRow(cells | dict(enumerate(labelled.values(), len(UNNAMED))), [c for one in box for c in one], None)
    return TableHeader((), ("",) * len(UNNAMED) + tuple(labelled), 0), [row]


def _unfold_scorecard(table: Table) -> Unfolded | None:
    if not (_starts_box(table, 0) or (is_heading_row(table.rows[0]) and _starts_box(table, 1))):
        return None
    starts = [number for number in range(len(table.rows)) if _starts_box(table, number)]
    if len(table.rows) > MAX_ROWS * len(starts):
        return None
    boxes = [table.rows[start:end] for start, end in pairwise([*starts, len(table.rows)])]
    labelled = []
    for box in boxes:
        values = dict(_labelled_values(box))
        if len(values) < 2:
            return None
        labelled.append(values)
    if not any(column_role(name) in ("actual", "period", "status") for one in labelled for name in one):
        return None
    return join_boxes([as_row(box, dict(_unlabelled(box, one)), one) for box, one in zip(boxes, labelled, strict=True)])


def _starts_box(table: Table, number: int) -> bool:
    """Whether a row starts a box: a title beside its rating, or a title across the labels of numbers."""
    row, *below = table.rows[number : number + 4]
    if _rating(row) is not None:
        return True
    if not below or not is_heading_row(row):
        return False
    labels = [cell.text for cell in below[0]]
    roles = [column_role(label) for label in labels]
    if "title" in roles or "group" in roles[:1] or (len(below) > 2 and _has_more_values(below[0], below[2])):
        return False
    return sum(map(_is_value_label, labels)) > 1 or ("status" in roles and all(map(is_known_header, labels)))


def _has_more_values(labels: Sequence[Cell], row: Sequence[Cell]) -> bool:
    """Whether the second row under some labels has values too, as in an ordinary table with a caption."""
    return len(row) == len(labels) and any(_is_value(cell, label.text) for label, cell in zip(labels, row, strict=True))


def _rating(row: Sequence[Cell]) -> Cell | None:
    """The only cell of a row that names a status, beside a title."""
    if not row or " " not in row[0].text:
        return None
    statuses = [
        cell for cell in row if read_named(cell, standalone=True) is not None and not _LABELLED.match(cell.text)
    ]
    return statuses[0] if len(statuses) == 1 and row[0] is not statuses[0] else None


def _unlabelled(box: BoxRows, labelled: Mapping[str, Cell]) -> Iterator[tuple[ColumnRole, Cell]]:
    """The title, status and direction of a scorecard box."""
    row, *below = box
    yield "title", row[0]
    coloured = [cell for row in below for cell in row if fill_status(cell) in GRADES]
    coloured = coloured or [cell for cell in (*row[1:], *labelled.values()) if _has_icon(cell)]
    status = _rating(row) or (coloured[0] if len(coloured) == 1 else None)
    if status is not None and "status" not in map(column_role, labelled):
        yield "status", status
    yield from (("direction", cell) for cell in row[1:] if directions(cell) and (cell.text or cell is not status))


def _has_icon(cell: Cell) -> bool:
    """Whether a cell has a coloured mark that is not a trend. An amber triangle is a warning."""
    return (light := light_in(cell)) is not None and (light == "amber" or not directions(cell))


def _labelled_values(box: BoxRows) -> Iterator[tuple[str, Cell]]:
    """The labels of a box with their values. A label is above its value, left of it, or before it in its cell."""
    cells = {(cell.row, cell.column): cell for row in box for cell in row}
    for cell in cells.values():
        for block in cell.blocks:
            match = _LABELLED.fullmatch(block.text)
            if match and _is_value(part := replace(cell, blocks=[block.excerpt(match["value"])]), match["name"]):
                yield match["name"], part
        if cell is box[0][0]:
            continue  # the title is not a label, even if it ends in "timescale"
        adjacent = ((cell.row + cell.rowspan, cell.column), (cell.row, cell.column + cell.colspan))
        values = (cells[position] for position in adjacent if position in cells)
        if (value := next((one for one in values if _is_value(one, cell.text)), None)) is not None:
            yield cell.text, value
    remarks = (row[0] for row in box[2:] if len(row) == 1 and row[0].text.endswith("."))
    yield from ((COMMENTARY, cell) for cell in remarks if not _LABELLED.match(cell.text))


def _is_value(cell: Cell, label: str) -> bool:
    """Whether a cell can be the value of a label: a number, a status, or words that are not a label themselves."""
    text = cell.text
    if _LABELLED.fullmatch(label):
        return False
    if column_role(label) in _RATING_ROLES and len(label) <= MAX_LABEL and not read_status(label):
        return bool(read_cell(cell) or directions(cell)) and (
            read_status(text) is not None or not is_known_header(text)
        )
    if _is_value_label(label):
        return _VALUE_TEXT.fullmatch(text) is not None
    return column_role(label) in _TEXT_ROLES and bool(text) and column_role(text) is None and not _is_value_label(text)


def _is_value_label(text: str) -> bool:
    return any(map(str.isalpha, text)) and (column_role(text) in _VALUE_ROLES or _BOUND.fullmatch(text) is not None)


def _unfold_forms(table: Table) -> Unfolded | None:
    """Forms whose rows alternate labels and values. A new form starts where the first label comes again."""
    if table.width > 6 or not _has_labelled_status(table.rows[:MAX_FORM_ROWS]):
        return None
    first = table.rows[0][0].text if table.rows[0] else ""
    starts = [number for number, row in enumerate(table.rows) if number == 0 or (row and row[0].text == first)]
    forms: list[Unfolded] = []
    for box in (table.rows[start:end] for start, end in pairwise([*starts, len(table.rows)])):
        pairs = [pair for row in box for pair in zip(row[::2], row[1::2], strict=False)]
        labelled = {label.text.rstrip(": "): value for label, value in pairs if 0 < len(label.text) <= MAX_LABEL}
        known = sum(map(is_known_header, labelled))
        rated = sum(light_in(value) is not None for label, value in labelled.items() if not is_known_header(label))
        if len(box) > MAX_FORM_ROWS or 2 * known <= max(len(pairs) - min(rated, known), 3):
            return None
        forms.append(as_row(box, {"title": box[0][0]} if len(box[0]) == 1 else {}, labelled))
    return join_boxes(forms)


def _has_labelled_status(rows: BoxRows) -> bool:
    """Whether a status is beside its usual label, or a coloured value beside any label in a table without headers."""
    pairs = [pair for row in rows if len(row) % 2 == 0 for pair in zip(row[::2], row[1::2], strict=True)]
    pairs = [(label, value) for label, value in pairs if len(label.text) <= MAX_LABEL]
    if any(read_cell(value) and column_role(label.text) == "status" for label, value in pairs):
        return True
    if not any(fill_status(value) in GRADES and value.fill != label.fill for label, value in pairs):
        return False
    return not any(is_known_header(value.text) or (value.bold and not value.row) for _, value in pairs)
