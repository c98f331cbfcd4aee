"""Flatten minutes into a list of blocks: layout tables cell by cell, numbers and actions attached to their text."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from agendaparse.document import Block, Cell, Item, RoleName, Table
from agendaparse.document.position import HANGING
from agendaparse.document.rows import visual_rows
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style
from agendaparse.extractors.common.repair import (
    join_wrapped_numbers,
    join_wrapped_titles,
    regroup_listed_titles,
    with_number,
)
from agendaparse.extractors.minutes.blocks import pair, table_block, unlabel_title, working_copy
from agendaparse.extractors.minutes.body.action_owners import block_beside, block_naming
from agendaparse.extractors.minutes.body.action_tables import lists_actions
from agendaparse.extractors.minutes.body.motion_blocks import frames_motion
from agendaparse.extractors.minutes.flatten.body_emphasis import clear_body_emphasis
from agendaparse.extractors.minutes.flatten.data_tables import find_data_tables, is_within_minute, resolution_in
from agendaparse.extractors.minutes.flatten.decision_notices import NoticeColumns, has_forms, read_form, read_motions
from agendaparse.extractors.minutes.flatten.layout_tables import (
    MAX_NUMBER_CHARS,
    MIN_TEXT_SHARE,
    TableLayout,
    find_layout_tables,
    heading_boxes,
    is_action_header,
    is_header_row,
    names_items,
    owners_by_height,
    separate_lines,
    split_at_numbers,
    tables_in_sequence,
)
from agendaparse.extractors.minutes.flatten.merged_lines import split_merged_paragraphs
from agendaparse.extractors.minutes.flatten.split_blocks import join_split_blocks
from agendaparse.extractors.minutes.flatten.vote_rows import join_vote_rows, mixes_votes_and_text
from agendaparse.extractors.minutes.flatten.voter_lists import join_voter_lists
from agendaparse.extractors.minutes.headings.business import return_serial_numbers
from agendaparse.extractors.minutes.headings.meeting_pages import mark_listed_items
from agendaparse.extractors.minutes.headings.minute_numbers import (
    number_by_series,
    number_titles,
    split_at_missing_numbers,
)
from agendaparse.extractors.minutes.headings.subheadings import is_label_within_item
from agendaparse.extractors.minutes.headings.titles import ignore_reference_style
from agendaparse.extractors.minutes.payments import mark_payment_lines
from agendaparse.grammar.actions.cued_actions import starts_task
from agendaparse.grammar.actions.owners import is_owner
from agendaparse.grammar.decisions.predicates import has_past_form
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number
from agendaparse.grammar.numbers.pages import is_page_count
from agendaparse.grammar.sentences import is_finished
from agendaparse.grammar.tables.headers import is_decision_log
from agendaparse.layout.tolerances import HEADING_SIZE_RATIO

NOTICE_SHARE = 0.6  # of a paper's characters that the table of a decision notice holds, at least


def flatten_minutes(items: Sequence[Item]) -> list[Block]:
    """Flatten a paper into one list of blocks, in which each heading is one block with its number.

    Layout tables are read cell by cell; a table of data stays one block.
    """
    body = body_style(blocks_in(items))
    blocks = [part for block in _flattened(items, body) for part in split_merged_paragraphs(block)]
    blocks = [block for block in blocks if block.label or not is_page_count(block.text)]  # typed outside the margins
    blocks = join_voter_lists(join_vote_rows(blocks))
    clear_body_emphasis(blocks)
    blocks = split_at_missing_numbers(join_wrapped_numbers(blocks))
    number_by_series(blocks)
    blocks = join_split_blocks(blocks)
    _mark_titles(blocks, body.size)
    blocks = join_wrapped_titles(blocks, lambda block: block.role is not None or is_label_within_item(block.text))
    blocks = regroup_listed_titles(blocks)
    return_serial_numbers(blocks)
    number_titles(blocks)
    mark_listed_items(blocks)
    mark_payment_lines(blocks)
    return blocks


def _flattened(items: Sequence[Item], body: BlockStyle) -> Iterator[Block]:
    tables = [item for item in items if isinstance(item, Table)]
    if not tables:
        yield from map(working_copy, blocks_in(items))
        return
    total = sum(len(block.text) for block in blocks_in(items)) or 1
    layouts = find_layout_tables(items, total)
    frames = heading_boxes(tables, body) | tables_in_sequence(items, layouts)
    is_notice = _is_notice(tables, total - _title_block_chars(items)) and not _lists_outcomes(tables[0], items)
    among_forms = has_forms(tables)
    columns: NoticeColumns | None = None
    action_lists = _action_lists(items, total)
    for item in items:
        if isinstance(item, Block):
            yield working_copy(item)
            continue
        columns = (NoticeColumns.of(item) or columns) if is_notice else None
        borderless = id(item) not in action_lists and _is_borderless_text(item, items)
        if is_notice and (motions := read_motions(item)) is not None:
            yield from motions
        elif columns is not None and columns.fits(item):
            yield from columns.read(item)
        elif (form := read_form(item, among_forms=among_forms)) is not None:
            yield from form
        elif borderless or item.width == 1 or id(item) in layouts or id(item) in frames or frames_motion(item):
            yield from blocks_of_table(item, layouts.get(id(item)))
        else:
            yield from _resolutions_in(item)
            yield table_block(item)


def _is_borderless_text(table: Table, items: Sequence[Item]) -> bool:
    """Whether a table without borders only lays out text."""
    if mixes_votes_and_text(table):
        return True
    return not table.ruled and table.method != "aligned" and not find_data_tables([table], items)


def _action_lists(items: Sequence[Item], total: int) -> set[int]:
    """The identities of borderless tables of actions and their parts overleaf, unless they are much of the paper."""
    found: set[int] = set()
    for above, item in zip([None, *items], items, strict=False):
        if not isinstance(item, Table) or item.ruled:
            continue
        is_overleaf = (
            isinstance(above, Table)
            and id(above) in found
            and above.width == item.width
            and above.pages[-1:] != item.pages[:1]
        )
        if (is_overleaf or lists_actions(item)) and len(item.text) < MIN_TEXT_SHARE * total:
            found.add(id(item))
    return found


def _resolutions_in(table: Table) -> Iterator[Block]:
    """The cells of a table of data that record a decision in full: "Scouts | £200 | RESOLVED to pay half"."""
    if table.method == "aligned":  # its cells may be parts of lines
        return
    headers = {cell.column: cell.text for cell in table.cells if cell.row == 0}
    for column, block in ((cell.column, cell.blocks[0]) for cell in table.cells if len(cell.blocks) == 1):
        resolution = resolution_in(block)
        if resolution and not is_decision_log(headers, column):
            yield working_copy(block).excerpt(resolution)


def _is_notice(tables: Sequence[Table], total: int) -> bool:
    """Whether tables with a column of decisions are the paper itself, rather than a list within one item."""
    found = {columns for table in tables if (columns := NoticeColumns.of(table)) is not None}
    parts = [table for table in tables if any(columns.fits(table) for columns in found) or read_motions(table)]
    return bool(found) and sum(len(table.text) for table in parts) >= NOTICE_SHARE * total


def _lists_outcomes(table: Table, items: Sequence[Item]) -> bool:
    """Whether a table of outcomes is a list within one minute, and not a decision notice."""
    columns = NoticeColumns.of(table)
    if columns is None or columns.numbered or "outcome" not in columns.captions[columns.decision].lower():
        return False
    return is_within_minute(table, items)


def _title_block_chars(items: Sequence[Item]) -> int:
    """The length of the text above the first table, if it has no numbers or sentences and so no items of its own."""
    above = [item for item in takewhile(lambda item: not isinstance(item, Table), items) if isinstance(item, Block)]
    has_items = any(block.numeral or is_finished(block.text) for block in above)
    return 0 if has_items else sum(len(block.text) for block in above)


def _mark_titles(blocks: Sequence[Block], body_size: int) -> None:
    """Note emphasis that layout misses: larger type in a cell or a long title, and a title with a plain reference."""
    for block in blocks:
        ignore_reference_style(block)
        if block.position.hanging and block.size >= HEADING_SIZE_RATIO * body_size > 0 and not block.lead:
            block.kind = "heading"


def blocks_of_table(table: Table, layout: TableLayout | None = None) -> list[Block]:
    """Read a table row by row; a cell that is only a number becomes the label of the text beside it.

    Args:
        table: The table.
        layout: Its layout, if it is part of a larger table.
    """
    rows = [part for row in visual_rows(table) for part in split_at_numbers(row)]
    layout = layout or TableLayout.of([table], titled=names_items(rows))
    has_header = layout.actions is not None
    return [block for row in rows if not (has_header and is_header_row(row)) for block in _read_row(row, layout, table)]


def _read_row(row: Sequence[Cell], layout: TableLayout, table: Table) -> list[Block]:
    """The blocks of one row, with its number as the label of the first and its action cell attached to them."""
    cells = [cell for cell in row if cell.text and not _holds_actions(cell, layout)]
    number = (
        cells.pop(0) if cells and len(cells[0].text) <= MAX_NUMBER_CHARS and parse_lone_number(cells[0].text) else None
    )
    blocks = [working_copy(block) for cell in cells for block in cell.blocks]
    if not blocks:
        return [_standalone_number(number)] if number is not None else []
    first = blocks[0]
    if number is not None:
        unlabel_title(first)
        first = blocks[0] = with_number(_standalone_number(number), replace(first, label=None))
    elif first.number is not None and table.width > 1:
        first.position = HANGING
    _attach_actions(row, cells, blocks, layout)
    if layout.titled and first.number is None and len(blocks) > 1:
        first.kind = "heading"
        first.position = HANGING
        first.label = None
        for block in blocks[1:]:
            block.number = None  # it numbers a list within the item
    elif len(blocks) == 2 and layout.actions is None:
        pair(first, blocks[1])
    return blocks


def _holds_actions(cell: Cell, layout: TableLayout) -> bool:
    """Whether a cell is in the column of actions. In a mixed column, a decision or a remark is the minute's text."""
    if cell.column != layout.actions:
        return False
    return not layout.is_mixed or (starts_task(cell.text, ()) and not has_past_form(cell.text))


def _standalone_number(cell: Cell) -> Block:
    return Block(label=cell.text, sources=tuple(cell.blocks), number=parse_lone_number(cell.text), position=HANGING)


def _attach_actions(row: Sequence[Cell], cells: Sequence[Cell], blocks: Sequence[Block], layout: TableLayout) -> None:
    """Attach the action cell of a row to the blocks of the cells to its left."""
    for action in (cell for cell in row if cell.text and _holds_actions(cell, layout) and not is_action_header(cell)):
        if count := sum(len(cell.blocks) for cell in cells if cell.column < action.column):
            _attach_by_height(blocks[:count], action)


def _attach_by_height(blocks: Sequence[Block], cell: Cell) -> None:
    """Attach the contents of an action cell to the blocks beside it, each name to the block level with it."""
    owners = owners_by_height(cell) if len(blocks) > 1 else []
    if not owners:
        text = separate_lines(cell)
        lines = text.split("\n")
        pages = {page for block in cell.blocks for page in block.pages}
        beside = [block for block in blocks if not pages.isdisjoint(block.pages)] or blocks  # a row may run overleaf
        for entry in lines if all(map(is_owner, lines)) else [text]:
            block_naming(beside, entry).attach(RoleName.ACTION, Block(text=entry, sources=tuple(cell.blocks)))
    for line, owner in owners:
        block_beside(blocks, line).attach(RoleName.ACTION, Block(text=owner, sources=tuple(cell.blocks)))
