"""Read the actions in a table of a minute that has a column of tasks."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from agendaparse.document import Block, Cell, Table
from agendaparse.document.rows import visual_rows
from agendaparse.extractors.minutes.body.action_owners import block_beside
from agendaparse.extractors.minutes.body.actions import PrintedAction
from agendaparse.grammar.actions.cued_actions import is_assignment, row_action
from agendaparse.grammar.actions.owners import is_certain_owner, is_whole_entry
from agendaparse.grammar.actions.tables import (
    ColumnKind,
    column_kind,
    is_closed,
    is_still_open,
    names_actions,
    reviews_earlier_actions,
)
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.values import has_digits
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_consecutive

MAX_TITLE_ROWS = 1  # above the header
MAX_CAPTION_CHARS = 120
COLUMN_EDGE_PT = 4.0  # by which a text may start to the left of its column


class _Column(NamedTuple):
    kind: ColumnKind | None
    header: Cell


class _Row(NamedTuple):
    """A row of a table of actions.

    Attributes:
        blocks: Its paragraphs, by the kind of their column.
        is_numbered: Whether a number shows that it is one action.
        has_owners: Whether its table has a column of owners. If not, a task must name its own.
        owners_above: The names that head its group of rows. They own a task that has no other owner.
    """

    blocks: Mapping[ColumnKind | None, Sequence[Block]]
    is_numbered: bool
    has_owners: bool
    owners_above: Sequence[Block] = ()

    def of(self, kind: ColumnKind) -> Sequence[Block]:
        return self.blocks.get(kind, ())


class TableActions(NamedTuple):
    """The rows of a minute's tables that are not said to be done.

    Attributes:
        new: Those that this meeting assigned.
        earlier: Those in a review of earlier actions.
        outstanding: Those of `earlier` whose status says that they are still open.
    """

    new: list[PrintedAction]
    earlier: list[PrintedAction]
    outstanding: list[PrintedAction]


def find_table_actions(title: str | None, body: Sequence[Block], attending: Sequence[PersonText]) -> TableActions:
    """Return the actions in the tables of a minute. The caption or the title shows a review of earlier ones."""
    found = TableActions([], [], [])
    for caption, rows in _action_tables(title or "", body):
        is_caption = len(caption) <= MAX_CAPTION_CHARS and "action" in caption.lower()
        is_review = reviews_earlier_actions(caption if is_caption else title or "")
        for action, status in (entry for row in rows for entry in _actions_in(row, attending)):
            if is_closed(status):
                continue
            if is_review:
                found.earlier.append(action)
            else:
                found.new.append(action)
            if is_review and is_still_open(status):
                found.outstanding.append(action)
    return found


def lists_actions(table: Table) -> bool:
    """Whether a table has a header with columns for a task and its owner."""
    return any(map(_has_owners, map(_columns_of, table.rows[: MAX_TITLE_ROWS + 1])))


def _action_tables(title: str, body: Sequence[Block]) -> list[tuple[str, list[_Row]]]:
    """Return the caption of each table of actions, and its rows, with those of the parts on later pages."""
    tables: list[tuple[str, list[_Row]]] = []
    columns: list[_Column] = []
    for above, block in zip([None, *body], body, strict=False):
        if block.table is None:
            columns = []
            continue
        rows = visual_rows(block.table)
        caption = title if above is None else above.text
        header = next((at for at, row in enumerate(rows[: MAX_TITLE_ROWS + 1]) if _columns_of(row)), None)
        if header is not None:
            if not columns:
                tables.append((rows[0][0].text if header and rows[0] else caption, []))
            columns = _columns_of(rows[header])
            rows = rows[header + 1 :]
        elif block.table.width != len(columns) or above is None or block.pages[:1] == above.pages[-1:]:
            columns = _columns_by_content(rows) if names_actions(caption) else []
            if not columns:
                continue
            tables.append((caption, []))
        read = _read_rows(rows, columns)
        is_grouped = columns[0].kind == "owner" and not block.table.ruled
        tables[-1][1].extend(_with_owners_above(read) if is_grouped else read)
    return tables


def _columns_of(row: Sequence[Cell]) -> list[_Column]:
    """Read a header; empty unless it is that of a table of actions."""
    kinds = [column_kind(cell.text) for cell in row]
    if "other_table" in kinds:
        return []
    if "task" not in kinds or "owner" not in kinds:
        named = [at for at, cell in enumerate(row) if kinds[at] != "owner" and names_actions(cell.text)]
        if named:
            kinds[named[0]] = "task"
        elif "status" in kinds and "owner" in kinds[1:] and not row[kinds.index("owner", 1) - 1].text:
            kinds[kinds.index("owner", 1) - 1] = "task"  # "No | | Owner | Update"
        else:
            return []
    return [_Column(kind, cell) for kind, cell in zip(kinds, row, strict=True)]


def _columns_by_content(rows: Sequence[Sequence[Cell]]) -> list[_Column]:
    """Find the columns of a table without a header: the tasks are the longest, and one other has only owners."""
    if not rows or any(len(row) != len(rows[0]) for row in rows):
        return []
    texts = [[cell.text for cell in column if cell.text] for column in zip(*rows, strict=True)]
    tasks = max(texts, key=lambda column: sum(map(len, column)), default=None)
    kinds: list[ColumnKind | None] = []
    for column in texts:
        if column is tasks:
            kinds.append("task")
        elif column and all(map(is_certain_owner, column)):
            kinds.append("owner")
        else:
            kinds.append(None)
    return list(map(_Column, kinds, rows[0], strict=False)) if kinds.count("owner") == 1 else []


def _has_owners(columns: Sequence[_Column]) -> bool:
    return any(column.kind == "owner" for column in columns)


def _read_rows(rows: Sequence[Sequence[Cell]], columns: Sequence[_Column]) -> Iterator[_Row]:
    spanning: dict[int, Cell] = {}  # by column, the last owner or deadline that is merged with the cells below
    for row in filter(None, rows):
        merged = [cell for cell in spanning.values() if cell.row < row[0].row < cell.row + cell.rowspan]
        blocks: dict[ColumnKind | None, list[Block]] = {}
        for cell in (*merged, *row):
            for block in cell.blocks:
                kind = _kind_of(block, cell, columns)
                blocks.setdefault(kind, []).append(block)
                if cell.rowspan > 1 and kind in ("owner", "due"):
                    spanning[cell.column] = cell
        is_numbered = columns[0].kind is None and has_digits(row[0].text)
        yield _Row(blocks, is_numbered, _has_owners(columns))


def _with_owners_above(rows: Iterable[_Row]) -> Iterator[_Row]:
    """Without rules between the rows, a name in the first column also heads the rows below it that have none."""
    heading: Sequence[Block] = ()
    for row in rows:
        heading = row.of("owner") or heading
        yield row._replace(owners_above=heading)


def _kind_of(block: Block, cell: Cell, columns: Sequence[_Column]) -> ColumnKind | None:
    """The kind of a paragraph's column. Where only the header has vertical rules, its position decides."""
    if cell.colspan > 1 and block.lines:
        left = block.lines[0].box.x0 + COLUMN_EDGE_PT
        reached = [column for column in columns if column.header.box is not None and column.header.box.x0 <= left]
    else:
        reached = [column for column in columns if column.header.column <= cell.column]
    if not reached or (cell.colspan >= len(columns) and len(cell.blocks) == 1):  # the heading of a group of rows
        return None
    return reached[-1].kind


def _actions_in(row: _Row, attending: Sequence[PersonText]) -> Iterator[tuple[PrintedAction, str]]:
    """Yield the action of a numbered row, or else one for each paragraph in the column of tasks, with its status."""
    tasks = group_consecutive(row.of("task"), lambda task, block: row.is_numbered or _continues(task[-1], block))
    for task in tasks:
        checkpoint()
        if not (row.has_owners or is_assignment(_text_of(task), attending)):
            continue
        owner, due, status = (_beside(task, tasks, row.of(kind)) for kind in ("owner", "due", "status"))
        if len(row.of("owner")) == 1 and task[0].bullet:  # a name may be centred beside its list
            owner = row.of("owner")
        action = row_action(_text_of(task), _owners_of(owner), _text_of(due), attending)
        if action is not None and action.owner is None and not row.of("owner") and row.owners_above:
            owner = row.owners_above
            action = row_action(_text_of(task), _owners_of(owner), _text_of(due), attending)
        if action is not None and column_kind(action.text) != "task":  # not the header again
            yield (action, [*task, *owner, *due]), _text_of(status)


def _continues(above: Block, block: Block) -> bool:
    return block.text[:1].islower() or above.text.endswith(":") or (bool(block.bullet) and not above.bullet)


def _beside(task: Sequence[Block], tasks: Sequence[Sequence[Block]], blocks: Sequence[Block]) -> Sequence[Block]:
    """The paragraphs of another cell that belong to a task. If all are beside the first task, they are for each."""
    starts = [other[0] for other in tasks]
    if not all(block.lines for block in (*starts, *blocks)):
        is_paired = len(blocks) == len(tasks)
        return [block for block, start in zip(blocks, starts, strict=True) if start is task[0]] if is_paired else blocks
    levels = [block_beside(starts, block.lines[0]) for block in blocks]
    if all(level is starts[0] for level in levels):
        return blocks
    return [block for block, level in zip(blocks, levels, strict=True) if level is task[0]]


def _owners_of(blocks: Sequence[Block]) -> str:
    """Join the paragraphs of a cell of owners. Each is an owner, unless a name wraps."""
    lines = list(dict.fromkeys(block.text for block in blocks))
    return (", " if all(map(is_whole_entry, lines[:-1])) else " ").join(lines)


def _text_of(blocks: Sequence[Block]) -> str:
    return " ".join(block.text for block in blocks)
