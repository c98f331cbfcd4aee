"""Undo the page breaks of a typeset reprint, so that only those of the old pages are left."""

from collections.abc import Iterable
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Cell, Item, PageLayout, Step, Table
from agendaparse.extractors.rag_tables.rows import names_columns
from agendaparse.extractors.rag_tables.sections import slice_rows
from agendaparse.grammar.furniture.stamps import read_stamp
from agendaparse.grammar.numbers.pages import page_stamp
from agendaparse.layout.page_breaks import add_block, join_blocks
from agendaparse.layout.tables.cut_rows import first_rows_of_pages, join_second_halves, with_rows_joined
from agendaparse.layout.tables.normal_columns import with_normal_columns
from agendaparse.layout.tables.stitch import add_table
from agendaparse.layout.wording import Wording


def joined_across_pages(pages: Iterable[PageLayout], wording: Wording) -> list[Item]:
    """Join the paragraphs and tables that the printer cut. A stamp continues none."""
    items: list[Item] = []
    for item in (item for page in pages for item in page.items):
        if isinstance(item, Table):
            for table in _split_at_gaps(item):
                add_table(items, table)
        elif any(read_stamp(other.text) for other in (*items[-1:], item)):
            items.append(item)
        else:
            add_block(items, item)
    return [_with_whole_rows(item, wording) if isinstance(item, Table) else item for item in items]


def _split_at_gaps(table: Table) -> list[Table]:
    """Two grids that are close together are read as one, with an empty row where the old page ended."""
    gaps = [at for at, row in enumerate(table.rows) if row and not any(cell.blocks or cell.fill for cell in row)]
    edges = pairwise([-1, *gaps, len(table.rows)])
    return [slice_rows(table, gap + 1, end) for gap, end in edges if end > gap + 1] if gaps else [table]


def _with_whole_stamp(cell: Cell) -> Cell:
    """Join "Page" and "12" in a narrow cell, where the wrapped number looks like the label of a paragraph."""
    for at, (above, below) in enumerate(pairwise(cell.blocks)):
        if page_stamp(f"{above.text.rpartition(' ')[2]} {below.full_text}"):
            return replace(cell, blocks=[*cell.blocks[:at], join_blocks(above, below), *cell.blocks[at + 2 :]])
    return cell


def _ends_earlier_row(table: Table, at: int) -> bool:
    """Whether a row such as " | the north quay | " is below a header. It ends a row of the old page before."""
    return names_columns(table.rows[at - 1]) and any(cell.text[:1].islower() for cell in table.rows[at])


def _with_whole_rows(table: Table, wording: Wording) -> Table:
    """Join the rows that the printer cut. A group's heading is cut too, since it wraps in the narrow first column."""
    table = replace(table, cells=list(map(_with_whole_stamp, table.cells)))
    table = with_normal_columns(table)
    starts = {at for at in first_rows_of_pages(table) if not _ends_earlier_row(table, at)}
    table = join_second_halves(table, starts, wording.is_status)
    headings = {at for at, row in enumerate(table.rows) if len(row) > 2 and not any(cell.text for cell in row[1:])}
    cut = {at for at in first_rows_of_pages(table) if {at - 1, at} <= headings}
    return with_rows_joined(table, cut, Step(_with_whole_rows, "had a heading joined that a page cut"))
