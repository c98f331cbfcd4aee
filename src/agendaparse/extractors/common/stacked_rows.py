"""Split a row of a table whose cells each hold several lines of figures, with no rules between them."""

from collections.abc import Sequence

from agendaparse.document import Cell
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.tables.columns import FIGURE
from agendaparse.utils.grouping import join_consecutive


def stacked_rows(cells: Sequence[Cell], width: int) -> list[list[str]]:
    """Return a row for each line, if a cell is a stack of figures and the others have as many entries; else none."""
    height = next(filter(None, map(_stack_height, cells)), 0)
    filled = [cell for cell in cells if cell.text] if height else []
    if len(filled) < 2:
        return []
    in_paragraphs = any(len(cell.blocks) == _stack_height(cell) and cell.blocks[0].tag for cell in filled)
    rows = [[""] * width for _ in range(height + 1)]  # the first is for a heading above the first label
    for cell in filled:
        entries = _entries(cell, height, in_paragraphs=in_paragraphs)
        has_heading = cell is filled[0] and len(entries) == height + 1 and entries[0].endswith(":")
        if len(entries) != height and not has_heading:
            return []
        for row, text in zip(rows[-len(entries) :], entries, strict=True):
            row[cell.column] = text
    return list(filter(any, rows))


def _stack_height(cell: Cell) -> int:
    """The number of lines in a cell that has a figure on each, or 0. A figure with its percentage is one value."""
    text = cell.text
    if cell.column == 0 or " " not in text or text[0].isalpha() or "%" in text or read_amount(text):
        return 0
    lines = _lines(cell)
    is_stack = len(lines) > 1 and all(read_amount(line) or line in ("-", "–") for line in lines)
    return len(lines) if is_stack else 0


def _lines(cell: Cell) -> list[str]:
    lines = []
    for block in cell.blocks:
        lines += [line.text for line in block.lines] or [f"{block.label or ''} {block.text}".strip()]
    return list(filter(None, lines))


def _entries(cell: Cell, height: int, *, in_paragraphs: bool) -> list[str]:
    """The paragraphs of a cell if there are enough or each figure has its own; else its lines, with wraps joined."""
    has_enough = len(cell.blocks) >= height and all(block.text[:1].isupper() for block in cell.blocks)
    if has_enough or (in_paragraphs and any(map(str.isalpha, cell.text))):
        return [block.full_text for block in cell.blocks]
    return join_consecutive(_lines(cell), _is_wrapped, lambda entry, line: f"{entry} {line}")


def _is_wrapped(entry: str, line: str) -> bool:
    return (line[0].islower() or line[0] == "(" or ends_mid_phrase(entry)) and not FIGURE.fullmatch(line)
