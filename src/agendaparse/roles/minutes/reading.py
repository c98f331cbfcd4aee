"""Flatten minutes into a list of blocks: layout tables cell by cell, numbers and actions attached to their text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.document.position import HANGING
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.minute_numbers import cell_number, is_minute_number
from agendaparse.layout.tolerances import HEADING_SIZE_RATIO
from agendaparse.roles.body_emphasis import clear_body_emphasis
from agendaparse.roles.minutes.blocks import ACTION, pair, table_block, unlabel_title, working_copy
from agendaparse.roles.minutes.forms import NoticeColumns, has_forms, read_form
from agendaparse.roles.minutes.grids import (
    LEVEL,
    MAX_NUMBER_CHARS,
    Grid,
    action_column,
    heading_boxes,
    heads_actions,
    heads_columns,
    minutes_grids,
    names_items,
    owners_at,
    seen_rows,
    separate_lines,
    tables_in_sequence,
)
from agendaparse.roles.minutes.joins import join_split_blocks, without_running_heads
from agendaparse.roles.minutes.numbers import number_by_series, number_titles
from agendaparse.roles.minutes.subheadings import is_label_within_item
from agendaparse.roles.minutes.titles import ignore_reference_style
from agendaparse.roles.minutes.web_items import mark_listed_items
from agendaparse.roles.outlines import TextStyle, attach_numbers, body_style, join_wrapped_numbers, join_wrapped_titles

NOTICE_SHARE = 0.6  # of a paper's characters that the table of a decision notice holds, at least


def flatten_minutes(items: Sequence[Item]) -> list[Block]:
    """Flatten a paper into one list of blocks, in which each heading is one block with its number.

    Layout tables are read cell by cell; a table of data stays one block.
    """
    body = body_style(blocks_in(items))
    blocks = list(_flattened(items, body))
    clear_body_emphasis(blocks)
    blocks = join_wrapped_numbers(without_running_heads(blocks))
    number_by_series(blocks)
    blocks = attach_numbers(join_split_blocks(blocks))
    _mark_titles(blocks, body.size)
    blocks = join_wrapped_titles(blocks, lambda block: block.role is not None or is_label_within_item(block.text))
    number_titles(blocks)
    mark_listed_items(blocks)
    return blocks


def _flattened(items: Sequence[Item], body: TextStyle) -> Iterator[Block]:
    tables = [item for item in items if isinstance(item, Table)]
    total = sum(len(block.text) for block in blocks_in(items)) or 1
    grids = minutes_grids([table for table in tables if table.ruled], total)
    frames = heading_boxes(tables, body) | (tables_in_sequence(items) if tables else set())
    is_notice = _is_notice(tables, total)
    among_forms = has_forms(tables)
    columns: NoticeColumns | None = None
    for item in items:
        if isinstance(item, Block):
            yield working_copy(item)
            continue
        columns = (NoticeColumns.of(item) or columns) if is_notice else None
        borderless = not item.ruled and item.method != "aligned"
        if columns is not None and len(columns.captions) == item.width:
            yield from columns.read(item)
        elif (form := read_form(item, among_forms=among_forms)) is not None:
            yield from form
        elif borderless or item.width == 1 or id(item) in grids or id(item) in frames:
            yield from blocks_of_table(item, grids.get(id(item)))
        else:
            yield table_block(item)


def _is_notice(tables: Sequence[Table], total: int) -> bool:
    """Whether tables with a column of decisions are the paper itself, rather than a list within one item."""
    widths = {table.width for table in tables if NoticeColumns.of(table) is not None}
    return sum(len(table.text) for table in tables if table.width in widths) >= NOTICE_SHARE * total


def _mark_titles(passages: Sequence[Block], body_size: int) -> None:
    """Note emphasis that layout misses: larger type in a cell or a long title, and a title with a plain reference."""
    for passage in passages:
        ignore_reference_style(passage)
        if passage.position.hanging and passage.size >= HEADING_SIZE_RATIO * body_size > 0 and not passage.lead:
            passage.kind = "heading"


def blocks_of_table(table: Table, grid: Grid | None = None) -> list[Block]:
    """Read a table row by row; a cell that is only a number becomes the label of the text beside it.

    Args:
        table: The table.
        grid: Its layout, if it is part of a larger table.
    """
    rows = seen_rows(table)
    grid = grid or Grid(action_column(table), names_items(rows))
    actions = grid.actions
    found: list[Block] = []
    for row in rows:
        if actions is not None and heads_columns(row):
            continue
        label: Cell | None = None
        first: Block | None = None
        first_at = len(found)
        for cell in row:
            if not cell.text:
                continue
            if actions is not None and cell.column == actions:
                if first is not None and not heads_actions(cell):
                    _put_action(found[first_at:], cell)
                continue
            if label is None and first is None and len(cell.text) <= MAX_NUMBER_CHARS and _is_number(cell.text):
                label = cell
                continue
            for block in cell.blocks:
                passage = working_copy(block)
                if label is not None:
                    unlabel_title(passage)
                    passage.label, passage.number, passage.position = label.text, cell_number(label.text), HANGING
                    passage.sources += tuple(label.blocks)
                    label = None
                if first is None:
                    first = passage
                    if passage.number is not None and table.width > 1:
                        passage.position = HANGING
                found.append(passage)
        if grid.titled and first is not None and first.number is None and len(found) > first_at + 1:
            first.kind, first.position, first.label = "heading", HANGING, None
            for passage in found[first_at + 1 :]:
                passage.number = None  # it numbers a list within the item
        elif first is not None and len(found) == first_at + 2 and actions is None:
            pair(first, found[-1])
        if label is not None:
            number = parse_label(f"{label.text} X")
            found.append(Block(label=label.text, sources=tuple(label.blocks), number=number, position=HANGING))
    return found


def _put_action(passages: Sequence[Block], cell: Cell) -> None:
    """Attach the contents of an action cell to the blocks beside it, each name to the block level with it."""
    owners = owners_at(cell) if len(passages) > 1 else []
    if not owners:
        passages[-1].attach(ACTION, Block(text=separate_lines(cell), sources=tuple(cell.blocks)))
    tops = [(passage.first_line_box.top, passage) for passage in passages if passage.first_line_box is not None]
    for top, owner in owners:
        beside = next((p for at, p in reversed(tops) if at <= top + LEVEL), passages[0])
        beside.attach(ACTION, Block(text=owner, sources=tuple(cell.blocks)))


def _is_number(text: str) -> bool:
    return is_minute_number(text) or cell_number(text) is not None
