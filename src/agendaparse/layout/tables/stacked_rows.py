"""Split a row of a table whose cells each hold several lines of figures, with no rules between them."""

from collections.abc import Sequence

from agendaparse.document import Cell, Line
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.utils.grouping import group_consecutive, join_consecutive

_DASHES = ("-", "–")

Position = tuple[int, float]
"""A PDF page, and a height on it."""


def stacked_rows(cells: Sequence[Cell], width: int) -> list[list[str]]:
    """The rows that are printed in one row of cells; empty if it is only one."""
    return _rows_by_position(cells, width) or _rows_by_count(cells, width)


def _rows_by_position(cells: Sequence[Cell], width: int) -> list[list[str]]:
    """A row for each line of figures, if each is level with a label of its own. Some columns may have gaps."""
    stacks = [cell for cell in cells if cell.column and is_stack(cell)]
    if all(read_amount(cell.text) for cell in stacks):  # a dash is a wrapped sign, unless another column has rows
        return []
    filled = [cell for cell in cells if cell.text]
    if filled[0] in stacks or any(not block.lines for cell in filled for block in cell.blocks):
        return []
    figures = sorted((line for cell in stacks for line in _printed_lines(cell)), key=_position)
    levels = [group[0] for group in group_consecutive(figures, lambda group, line: _are_level(group[0], line))]
    rows: dict[Position, list[str]] = {}
    for cell in filled:
        entries = [[line] for line in _printed_lines(cell)] if cell in stacks else _wrapped_entries(cell, levels)
        beside = [[level for level in levels if any(_are_level(level, line) for line in entry)] for entry in entries]
        count = sum(map(len, beside))
        if max(map(len, beside)) > 1 or (count < len(levels) if cell is filled[0] else count < len(entries)):
            return []
        for entry, found in zip(entries, beside, strict=True):
            row = rows.setdefault(_position((found or entry)[0]), [""] * width)  # a heading has no figures
            if row[cell.column]:  # the cell has columns of its own
                return []
            row[cell.column] = " ".join(line.text for line in entry)
    return [rows[position] for position in sorted(rows)]


def is_stack(cell: Cell) -> bool:
    """Whether a cell has a figure or a dash on each of several lines. A figure with its percentage is one value."""
    if not cell.text or cell.text[0].isalpha() or len(lines := _printed_lines(cell)) < 2:
        return False
    texts = [line.text for line in lines]
    if read_amount(cell.text) and texts[0] not in _DASHES and texts[-1] not in _DASHES:  # wrapped in a narrow cell
        return False
    return len({"%" in text for text in texts if read_amount(text)}) == 1 and all(map(has_only_numbers, texts))


def _wrapped_entries(cell: Cell, levels: Sequence[Line]) -> list[list[Line]]:
    """The lines of each entry in a cell. A paragraph that is beside only one line of figures is one entry."""
    entries: list[list[Line]] = []
    for block in cell.blocks:
        count = sum(any(_are_level(level, line) for line in block.lines) for level in levels)
        if count <= 1 and len(cell.blocks) > 1:
            entries.append(list(block.lines))
        else:
            entries += group_consecutive(block.lines, lambda entry, line: _runs_on(entry[-1], line, cell))
    return entries


def _runs_on(line: Line, below: Line, cell: Cell) -> bool:
    """Whether the next line of a paragraph continues an entry, by its words or because they had no room above."""
    if _is_wrapped(line.text, below.text):
        return True
    if cell.box is None or " " not in line.text or not below.text:
        return False
    first_word = below.box.width * (len(below.text.split()[0]) + 1) / len(below.text)
    padding = line.box.x0 - cell.box.x0
    return padding < line.box.height and line.box.x1 + first_word > cell.box.x1 - padding


def _printed_lines(cell: Cell) -> list[Line]:
    return [line for block in cell.blocks for line in block.lines]


def _position(line: Line) -> Position:
    return line.page, line.box.mid_y


def _are_level(line: Line, other: Line) -> bool:
    return line.page == other.page and line.box.top < other.box.mid_y < line.box.bottom


def _rows_by_count(cells: Sequence[Cell], width: int) -> list[list[str]]:
    """A row for each line, if a cell is a stack of figures and the others have as many entries."""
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
    is_stack = len(lines) > 1 and all(read_amount(line) or line in _DASHES for line in lines)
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
    return (line[0].islower() or line[0] == "(" or ends_mid_phrase(entry)) and not has_only_numbers(line)
