"""Rewrite other arrangements of a RAG table as the usual one: a row for each measure and a column for its status."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import pairwise, product

from agendaparse.document import Block, Cell, Table, TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow, visible_text
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.cells import arrow_in, fill_status, light_in
from agendaparse.extractors.rag_tables.compound import split_compound_columns
from agendaparse.extractors.rag_tables.objections import STAGE_OF_RISK
from agendaparse.extractors.rag_tables.period_rows import group_by_name
from agendaparse.extractors.rag_tables.rows import HeadedRows
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role, is_known_header, is_tick
from agendaparse.grammar.tables.stated import group_status, names_grade, stated_status, suggests_rating
from agendaparse.grammar.tables.status import GRADE_NAME, STATUSES, has_words, read_status

ADDED_STATUS = "RAG"
"""The header given to a status column that is not printed as one."""

MARKED_SHARE = 0.8  # of the rows must be marked in exactly one of the columns headed by a status
MARKED_AMOUNT_SHARE = 0.5  # the same for amounts, which some rows divide between the columns
STATED_SHARE = 0.4  # of the rows must state their status in a sentence
MAX_TRANSPOSED_ROWS = 14
MAX_LABEL = 30  # characters of a row's label, such as "Target"

_RowKind = Callable[[BodyRow, int], str | None]
_ADDED_HEADERS = {"target": "Target", "status": ADDED_STATUS, "direction": "Trend"}  # by the role of a row's label
_COLOUR_UNDER_HEADER = regex.compile(
    rf"(?i)(?:(?!{GRADE_NAME})\S+ ){{0,6}}(?P<colour>{STATUSES.pattern})(?: \(?£\S{{0,6}})?"
)
_NOTHING = regex.compile(r"[-–—]?|£?0(?:\.0+)?|nil", regex.IGNORECASE)


def transposed(table: Table) -> Table | None:
    """A table that has a column for each measure, or for each period of its only measure, transposed; else None."""
    if table.width < 3 or not 3 <= len(table.rows) <= MAX_TRANSPOSED_ROWS:
        return None
    rows = [row for row in table.rows[1:] if row and row[0].column == 0]  # unlike the lower level of a header
    labels = [row[0].text for row in rows if 0 < len(row[0].text) <= MAX_LABEL]
    if 2 * sum(map(is_known_header, labels)) <= len(labels) or not _rows_are_fields(table.rows[0], rows, labels):
        return None
    cells = [
        replace(c, row=c.column, column=c.row, rowspan=c.colspan, colspan=c.rowspan, header=c.column == 0)
        for c in table.cells
    ]
    return replace(table, cells=cells)


def _rows_are_fields(top: Sequence[Cell], rows: Sequence[Sequence[Cell]], labels: Sequence[str]) -> bool:
    """Whether the rows under some periods are the values of one measure, or else one row has only statuses."""
    roles = list(map(column_role, labels))
    if "title" not in roles and any(column_role(cell.text) == "period" for cell in top[1:]):
        return roles.count("actual") == 1 and roles.count("status") <= 1
    rated = (row[1:] for row in rows if len(row[0].text) <= 2 * MAX_LABEL and column_role(row[0].text) == "status")
    statuses = next(rated, ())
    return len(statuses) > 1 and all(map(read_cell, statuses))


def reshaped(header: TableHeader, rows: list[BodyRow]) -> HeadedRows:
    """The header and rows with one column each for the status, the result and the target."""
    _join_swatches(header, rows)
    body = _pivot_value_rows(header, rows) or _pivot_stages(header, rows) or (header, rows)
    body = _titles_from_groups(*body) or body
    body = split_compound_columns(*body)
    if any(column_role(name) == "status" and not names_grade(_last_level(name)) for name in header.columns):
        return body
    return _status_from_marks(*body) or _status_from_groups(*body) or body


def _last_level(name: str) -> str:
    """The colour in a header of several levels, such as "RAG status Green £000"; any other header unchanged."""
    match = _COLOUR_UNDER_HEADER.fullmatch(name)
    return match["colour"] if match else name


def with_status(header: TableHeader, rows: Sequence[BodyRow], statuses: Sequence[str]) -> HeadedRows:
    """Add a status column, given the text of each of its cells."""
    column = len(header.columns)
    extended = [
        replace(row, cells=row.cells | {column: Cell(number, column, [Block(text=text)] if text else [])})
        for number, (row, text) in enumerate(zip(rows, statuses, strict=True))
    ]
    return header._replace(columns=(*header.columns, ADDED_STATUS)), extended


def _status_from_marks(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Read a tick, a fill or the row's whole amount in one of the columns "Red", "Amber" and "Green"."""
    names = [_last_level(name) for name in header.columns]
    if sum(map(names_grade, names)) < 2:
        return None
    columns = [n for n, name in enumerate(names) if read_status(name, leading=False)]
    money = any("£" in text for text in (*header.columns, *(rows[0].text(n) for n in columns if rows)))
    marked = [_marked_column(row, columns, money=money) for row in rows]
    if sum(column is not None for column in marked) < (MARKED_AMOUNT_SHARE if money else MARKED_SHARE) * len(rows):
        return None
    return with_status(header, rows, ["" if column is None else names[column] for column in marked])


def _marked_column(row: BodyRow, columns: Sequence[int], *, money: bool) -> int | None:
    cells = [row.cells[column] for column in columns if column in row.cells]
    used = [cell for cell in cells if not _NOTHING.fullmatch(visible_text(cell))]
    used = used or [cell for cell in cells if not cell.text and (cell.drawings or fill_status(cell) in GRADES)]
    if len(used) != 1:
        return None
    text = visible_text(used[0])
    is_amount = money and sum(cell.text == text for cell in row.cells.values()) > 1
    return used[0].column if not text or is_tick(text) or is_amount else None


def _status_from_groups(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Read the status from the heading row above each group."""
    statuses = {group: group_status(group or "") for group in {row.group for row in rows}}
    if 2 * sum(map(bool, statuses.values())) <= len(statuses) or sum(map(names_grade, {*statuses.values()})) < 2:
        return None
    return with_status(header, rows, [statuses[row.group] for row in rows])


def status_from_sentences(header: TableHeader, rows: list[BodyRow], *, is_expected: bool) -> HeadedRows | None:
    """Read the status from a column whose notes state one in many rows: "The project is now rated amber".

    One row is enough if it `is_expected`, because a table with the same headers is rated so.
    """
    for column in reversed(range(1, len(header.columns))):
        stated = [stated_status(row.text(column)) for row in rows]
        if sum(map(bool, stated)) < max(1 if is_expected else 2, STATED_SHARE * len(rows)):
            continue
        if is_expected or any(map(suggests_rating, (*header.columns, *(row.text(column) for row in rows)))):
            return with_status(header, rows, [rated.status if rated else "" for rated in stated])
    return None


def _join_swatches(header: TableHeader, rows: Sequence[BodyRow]) -> None:
    """Where one status header is above a column of colours and a column of words, move the colours to the words."""
    for left, names in enumerate(pairwise(header.columns)):
        if [column_role(name) for name in {*names} if name] != ["status"]:
            continue
        whole = [row for row in rows if left in row.cells and left + 1 in row.cells]
        for swatch, words in ((left, left + 1), (left + 1, left)):
            if _are_swatches([row.cells[swatch] for row in whole], [row.cells[words] for row in whole]):
                for row in whole:
                    colour = row.cells.pop(swatch)
                    row.cells[words] = replace(row.cells[words], fill=colour.fill, drawings=colour.drawings)
                break


def _are_swatches(swatches: Sequence[Cell], words: Sequence[Cell]) -> bool:
    """Whether some cells have only colours, and those beside them only short phrases, some of which are statuses."""
    if any(cell.blocks for cell in swatches) or any(map(light_in, words)) or all(map(arrow_in, swatches)):
        return False
    return any(map(light_in, swatches)) and any(read_status(cell.text, leading=False) for cell in words)


def _pivot_value_rows(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Make one row of each set labelled "Target", "Actual" and perhaps "Status", with new columns for each period."""
    periods = [n for n, name in enumerate(header.columns) if column_role(name) == "period"]
    if not periods or periods[0] == 0:
        return None
    label = periods[0] - 1
    roles = list(dict.fromkeys(_label_role(row, label) for row in rows))
    if "actual" not in roles or len(roles) < 2 or not {*roles} <= {"actual", *_ADDED_HEADERS}:
        return None
    sets = [rows[start : start + len(roles)] for start in range(0, len(rows), len(roles))]
    if any({_label_role(row, label) for row in row_set} != {*roles} for row_set in sets):
        return None
    added = [(role, n) for role in _ADDED_HEADERS if role in roles for n in periods]
    names = (f"{header.columns[n]} {_ADDED_HEADERS[role]}" for role, n in added)
    joined = [_join_set(rows, label, _label_role, added, len(header.columns)) for rows in sets]
    return header._replace(columns=(*header.columns, *names)), joined


def _pivot_stages(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Make one row of each set labelled "Inherent" and "Residual", with new columns for the scores of each stage."""
    width = len(header.columns)
    label = next((n for n in range(1, width) if all(STAGE_OF_RISK.fullmatch(row.text(n)) for row in rows)), 0)
    stages = list(dict.fromkeys(row.text(label) for row in rows))
    if not label or len(stages) < 2 or len(sets := group_by_name(rows, label)) == len(rows):
        return None
    scores = [n for n in range(label + 1, width) if column_role(header.columns[n]) in (None, "status")]
    added = list(product(stages, scores))
    kept = ("" if n == label or n in scores else name for n, name in enumerate(header.columns))
    names = (*kept, *(f"{stage} {header.columns[n]}" for stage, n in added))
    return header._replace(columns=names), [_join_set(rows, label, BodyRow.text, added, width) for rows in sets]


def _join_set(
    rows: Sequence[BodyRow], label: int, kind: _RowKind, added: Sequence[tuple[str, int]], width: int
) -> BodyRow:
    """One row of several. `added` has the kind of row and the column that fill each new column, after `width`."""
    moved: dict[tuple[str | None, int], int] = {source: column for column, source in enumerate(added, width)}
    cells: dict[int, Cell] = {}
    for row in rows:
        for n, cell in row.cells.items():
            column = moved.get((kind(row, label), n), n)
            if n != label and (column not in cells or (not cells[column].text and (cell.text or cell.drawings))):
                cells[column] = cell
    return BodyRow(cells, [cell for row in rows for cell in row.own], rows[0].group)


def _titles_from_groups(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Make the heading row above each row its title, if no column has one."""
    if len(rows) < 2 or len({row.group for row in rows if row.group}) < len(rows):
        return None
    unexplained = [n for n, name in enumerate(header.columns) if column_role(name) in (None, "title", "group")]
    if any(has_words(rows[0].text(n)) and not read_status(rows[0].text(n)) for n in unexplained):
        return None
    titled = []
    for number, row in enumerate(rows):
        title = Cell(number, 0, [Block(text=row.group or "")])
        titled.append(replace(row, cells={0: title} | {n + 1: cell for n, cell in row.cells.items()}, group=None))
    return header._replace(columns=("Title", *header.columns)), titled


def _label_role(row: BodyRow, column: int) -> str | None:
    text = row.text(column)
    return column_role(text) if len(text) <= MAX_LABEL else None
