"""The styles of plain text, and the blocks and tables that are made from it without the grid."""

from collections.abc import Sequence

from agendaparse.document import Block, Cell, Style, Table
from agendaparse.grammar.text import in_capitals, normalise
from agendaparse.grammar.text_widths import GRID_FONT

SIZE = 10.0  # of the font, in points
PLAIN = Style(GRID_FONT, SIZE, False, False, 0)
BOLD = Style(GRID_FONT, SIZE, True, False, 0)


def text_block(text: str) -> Block:
    """A paragraph with this text, which is normalised already."""
    return Block(text=text, style=PLAIN, capitals=in_capitals(text))


def text_table(rows: Sequence[list[str]], method: str = "source", *, has_header: bool = False) -> Table:
    """A table with these texts. A row of one text spans all columns."""
    cells = []
    for row, texts in enumerate(rows):
        colspan = len(rows[0]) if len(texts) == 1 else 1
        for column, text in enumerate(map(normalise, texts)):
            blocks = [text_block(text)] if text else []
            cells.append(Cell(row, column, blocks, colspan=colspan, header=has_header and row == 0))
    return Table(cells, method)
