"""Take a table out of a box of prose. Its rules reach the sides of the box, so both were read as one grid."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Block, Box, Cell, Item, Table
from agendaparse.document.rows import filled_cells
from agendaparse.document.side_references import reference_cells
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.tables.cell_paragraphs import Paragraphs, is_whole_paragraph, restore_paragraphs
from agendaparse.layout.tables.header_rows import MIN_HEADERS

MIN_PROSE_WORDS = 15  # a shorter sentence across a table is its title or a note
MIN_ROWS_OF_FIGURES = 2

_Rows = Sequence[Sequence[Cell]]


def with_boxes_opened(items: Iterable[Item], paragraphs: Paragraphs) -> Iterator[Item]:
    """Yield what geometry found on a page, with the prose and the tables of each box as items of their own."""
    for item in items:
        if isinstance(item, Table) and item.method == "ruled":
            if paragraphs:
                restore_paragraphs(item, paragraphs)
            yield from _opened(item, paragraphs)
        else:
            yield item


def _opened(table: Table, paragraphs: Paragraphs) -> Iterator[Item]:
    """The prose and the tables of figures in a box. Any other grid stays one table."""
    stretches = [list(rows) for _, rows in groupby(table.rows, lambda row: _spans(row, table))]
    sentences = [_sentences(rows) if _spans(rows[0], table) else [] for rows in stretches]
    if _starts_with_prose(stretches, sentences[0]):
        are_prose = [any(map(_is_wrapped, blocks)) for blocks in sentences]
    else:
        are_prose = [any(is_whole_paragraph(block, paragraphs) for block in blocks) for blocks in sentences]
    if not any(are_prose) or not _has_figures(table) or reference_cells(table):
        yield table
        return
    for is_prose, group in groupby(zip(are_prose, stretches, strict=True), key=lambda pair: pair[0]):
        cells = [cell for _, rows in group for row in rows for cell in row]
        if is_prose:
            yield from (block for cell in cells for block in cell.blocks)
        else:
            yield _part_of(table, cells)


def _spans(row: Sequence[Cell], table: Table) -> bool:
    return all(cell.colspan == table.width for cell in row)


def _sentences(rows: _Rows) -> list[Block]:
    """The blocks of some rows that are long sentences."""
    blocks = (block for row in rows for cell in row for block in cell.blocks)
    return [block for block in blocks if block.word_count >= MIN_PROSE_WORDS and ends_clause(block.text)]


def _starts_with_prose(stretches: Sequence[_Rows], first_sentences: Sequence[Block]) -> bool:
    """Whether a paragraph is above the header. Without tags, one among rows of figures is only a note on them."""
    return len(stretches) > 1 and any(map(_is_wrapped, first_sentences)) and _may_be_header(stretches[1][0])


def _may_be_header(row: Sequence[Cell]) -> bool:
    """Whether a row has several different names, unlike a group's heading or "Dinghy | Free | Free"."""
    return len({cell.text for cell in filled_cells(row)}) >= MIN_HEADERS and not _has_figure(row)


def _is_wrapped(block: Block) -> bool:
    return len(block.lines) > 1


def _has_figures(table: Table) -> bool:
    return sum(map(_has_figure, table.rows)) >= MIN_ROWS_OF_FIGURES


def _has_figure(row: Sequence[Cell]) -> bool:
    return any(is_figure(cell.text) for cell in filled_cells(row)[1:])


def _part_of(table: Table, cells: Sequence[Cell]) -> Table:
    moved = [replace(cell, row=cell.row - cells[0].row) for cell in cells]
    return replace(table, cells=moved, box=Box.around([cell.box for cell in cells if cell.box is not None]))
