"""Minutes read into passages: layout tables cell by cell, numbers and actions put beside their text."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.document.seat import HANGING
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.minute_numbers import cell_number, is_minute_number
from agendaparse.grammar.numbering import parse_label
from agendaparse.layout.headings import LARGER
from agendaparse.roles.looks import forget_plain_marks
from agendaparse.roles.minutes.forms import decisions_column, read_form
from agendaparse.roles.minutes.grids import (
    LEVEL,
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
)
from agendaparse.roles.minutes.joins import join_passages, without_heads
from agendaparse.roles.minutes.lines import DECIDED
from agendaparse.roles.minutes.numbers import number_by_series, number_titles
from agendaparse.roles.minutes.passages import ACTION, pair, passage_of, table_passage, unlabel_title
from agendaparse.roles.minutes.subheadings import is_label_within_item
from agendaparse.roles.minutes.titles import ignore_reference_style
from agendaparse.roles.outlines import attach_numbers, body_style, join_wrapped_numbers, join_wrapped_titles

MAX_NUMBER_CHARS = 12


def read_passages(items: Sequence[Item]) -> list[Block]:
    """Give the passages of a paper; layout tables are read cell by cell, data tables stay one passage each."""
    body = body_style(blocks_in(items))
    total = sum(len(block.text) for block in blocks_in(items)) or 1
    grids = minutes_grids([item for item in items if isinstance(item, Table) and item.ruled], total)
    boxes = heading_boxes([item for item in items if isinstance(item, Table)], body)
    found: list[Block] = []
    for item in items:
        if isinstance(item, Block):
            found.append(passage_of(item))
        elif (form := read_form(item)) is not None:
            found.extend(form)
        elif (not item.ruled and item.method != "aligned") or item.width == 1 or id(item) in grids or id(item) in boxes:
            found.extend(passages_in(item, grids.get(id(item))))
        else:
            found.append(table_passage(item))
    forget_plain_marks(found)
    found = join_wrapped_numbers(without_heads(found))
    number_by_series(found)
    found = attach_numbers(join_passages(found))
    _mark_titles(found, body.size)
    found = join_wrapped_titles(found, lambda block: block.role is not None or is_label_within_item(block.text))
    number_titles(found)
    return found


def _mark_titles(passages: Sequence[Block], body_size: int) -> None:
    """Note emphasis that layout misses: larger type in a cell or a long title, and a title with a plain reference."""
    for passage in passages:
        ignore_reference_style(passage)
        if passage.seat.hanging and passage.size >= LARGER * body_size > 0 and not passage.lead:
            passage.kind = "heading"


def passages_in(table: Table, grid: Grid | None = None) -> list[Block]:
    """The passages of a table row by row; a cell that is a label is put before the text beside it.

    Args:
        table: The table.
        grid: How it is set, where it is a part of a larger one.
    """
    rows = seen_rows(table)
    grid = grid or Grid(action_column(table), names_items(rows))
    actions = grid.actions
    decisions = decisions_column(rows[0]) if rows else None
    found: list[Block] = []
    for row in rows:
        if (actions is not None and heads_columns(row)) or (decisions is not None and row is rows[0]):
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
                passage = passage_of(block)
                if label is not None:
                    unlabel_title(passage)
                    passage.label, passage.number, passage.seat = label.text, cell_number(label.text), HANGING
                    passage.sources += tuple(label.blocks)
                    label = None
                if first is None:
                    first = passage
                    if passage.number is not None and table.width > 1:
                        passage.seat = HANGING
                if cell.column == decisions:
                    passage.take(DECIDED)
                found.append(passage)
        if grid.titled and first is not None and first.number is None and len(found) > first_at + 1:
            first.kind, first.seat, first.label = "heading", HANGING, None
            for passage in found[first_at + 1 :]:
                passage.number = None  # counts letters received, or what was said
        elif first is not None and len(found) == first_at + 2 and actions is None:
            pair(first, found[-1])
        if label is not None:
            number = parse_label(f"{label.text} X")
            found.append(Block(label=label.text, sources=tuple(label.blocks), number=number, seat=HANGING))
    return found


def _put_action(passages: Sequence[Block], cell: Cell) -> None:
    """Give what a cell of the action column says to the passage beside it: each name to the one at its height."""
    owners = owners_at(cell) if len(passages) > 1 else []
    if not owners:
        passages[-1].hang(ACTION, Block(text=separate_lines(cell), sources=tuple(cell.blocks)))
    tops = [(passage.top.top, passage) for passage in passages if passage.top is not None]
    for top, owner in owners:
        beside = next((p for at, p in reversed(tops) if at <= top + LEVEL), passages[0])
        beside.hang(ACTION, Block(text=owner, sources=tuple(cell.blocks)))


def _is_number(text: str) -> bool:
    return is_minute_number(text) or cell_number(text) is not None
