"""Turn the items of a report into its flow: blocks in visual rows, layout tables flattened, data tables kept."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block, Cell, Item, Line, Position, Table
from agendaparse.document.position import GridKind
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.labels import is_protective_marking, label_field
from agendaparse.grammar.text import join_lines
from agendaparse.roles.report.grids import grid_kind, opens_report, parts_of
from agendaparse.roles.report.headings import mark_plain_headings
from agendaparse.roles.report.labels import mark_labels
from agendaparse.roles.report.lines import mark_label_rows
from agendaparse.roles.report.pieces import Flow, is_heading, is_numbered, known_heading, piece_of

_BARE_NUMBER = regex.compile(r"\(?(?:\d{1,3}(?:\.\d{1,3}){0,4}[a-z]?|[a-z]|[ivx]{1,5}|[A-Z](?:\.\d{1,2})?)[.)]?|[•●▪]")
_TITLE_BLOCK = 40  # pieces of a title block at most
_NEAR = 6  # points between the tops of lines that stand side by side
_HEADING = 12  # words of a heading in a frame


def flow_of(items: Sequence[Item]) -> Flow:
    """Open the grids, part the rows, mend what broke."""
    flow: Flow = []
    row = 0
    parted = [part for item in items for part in (parts_of(item) if isinstance(item, Table) else [item])]
    for item in parted:
        if isinstance(item, Table):
            kind = grid_kind(item)
            if kind in (None, "form", "contacts") and _at_head(flow):
                kind = opens_report(item) or kind
            if kind is None:
                flow.append(item)
                continue
            if kind == "labels":
                row = _open_labels(item, row, flow) + 1
                continue
            if (head := _framed_heading(item)) is not None:
                row += 1
                flow.append(replace(piece_of(head, Position(row=row, grid=kind)), kind="heading"))
                continue
            for cells in item.rows:
                row += 1
                if (paired := _paired(cells)) is not None:
                    for number, block in paired:
                        piece = piece_of(block, Position(row=row, grid=kind, number_left=_left(cells)))
                        flow.append(replace(piece, label=number))
                        row += 1
                    continue
                place = 0
                for cell in cells:
                    row = _open_cell(cell, kind, row, place, cells, flow)
                    place += bool(cell.blocks)
            row += 1
        elif (item.text or item.label) and not is_protective_marking(item.text):
            last = flow[-1] if flow else None
            piece = piece_of(item)
            if isinstance(last, Block) and last.position.grid is None and last.is_left_of(piece):
                if _labels(last, piece):
                    flow[-1] = _labelled(last, piece)
                    continue
                piece.position = Position(row=last.position.row, row_index=last.position.row_index + 1)
            else:
                row += 1
                piece.position = Position(row=row)
            flow.append(piece)
    mark_plain_headings(flow)
    mark_label_rows(flow)
    return flow


def _framed_heading(table: Table) -> Block | None:
    """A heading that stands in a frame of its own."""
    blocks = [block for cells in table.rows for cell in cells for block in cell.blocks if block.text]
    short = len(blocks) == 1 and blocks[0].bold and len(blocks[0].text.split()) <= _HEADING
    return blocks[0] if short and regex.search(r"^[^:]*[\w)]$", blocks[0].text) else None


def _at_head(flow: Flow) -> bool:
    """Whether nothing of a report has been read but what may stand in a title block."""
    return len(flow) <= _TITLE_BLOCK and all(
        isinstance(item, Block)
        and (
            item.field_label
            or item.value_of
            or not (is_numbered(item) or item.word_count > 40 or (known_heading(item) and is_heading(item)))
        )
        for item in flow
    )


def _open_labels(table: Table, row: int, flow: Flow) -> int:
    """Put the pieces of a title block into the flow, its labels and their values told."""
    opened: list[list[list[Block]]] = []
    for cells in (part for row in table.rows for part in _by_label(row)):
        row += 1
        full = [[b for b in cell.blocks if b.text or b.label] for cell in cells]
        filled = [blocks for blocks in full if blocks]
        if len(filled) == 2 and len(filled[0]) == 1 and _labels(piece_of(filled[0][0]), filled[1][0]):
            number, (first, *rest) = filled[0][0], filled[1]  # a numbered clause of the section in the row above
            position = Position(row=row, column=1, row_index=1, grid="labels")
            numbered = _labelled(piece_of(number, position), piece_of(first, position))
            opened.append([[numbered, *(piece_of(block, position) for block in rest)]])
            continue
        opened.append(
            [
                [piece_of(b, Position(row=row, column=column, row_index=place, grid="labels")) for b in blocks]
                for place, (column, blocks) in enumerate((c.column, b) for c, b in zip(cells, full, strict=True) if b)
            ]
        )
    mark_labels([cells for cells in opened if cells])
    flow.extend(piece for cells in opened for cell in cells for piece in cell)
    return row


def _by_label(row: list[Cell]) -> list[list[Cell]]:
    """A row for each label, where one cell has several below each other, and the other their values as high."""
    full = [cell for cell in row if cell.text]
    labels, *values = [[line for block in cell.blocks for line in block.lines] for cell in full] or [[]]
    if len(values) != 1 or len(labels) < 2 or any(label_field(line.text) is None for line in labels):
        return [row]
    beside: list[list[Line]] = [[] for _ in labels]
    for line in values[0]:
        middle = line.box.top + line.box.height / 2
        beside[max(sum(label.box.top <= middle for label in labels), 1) - 1].append(line)
    if not all(beside):
        return [row]
    return [[_of_lines(full[0], [a]), _of_lines(full[1], b)] for a, b in zip(labels, beside, strict=True)]


def _of_lines(cell: Cell, lines: list[Line]) -> Cell:
    """A cell with some of its lines alone."""
    source = next(block for block in cell.blocks if any(line is lines[0] for line in block.lines))
    return replace(cell, blocks=[_cut(source, lines)])


def _cut(block: Block, lines: list[Line]) -> Block:
    """A block with some of its lines alone."""
    return replace(block, text=join_lines([line.text for line in lines]), lines=lines)


def _open_cell(cell: Cell, kind: GridKind, row: int, place: int, cells: Sequence[Cell], flow: Flow) -> int:
    """Put the blocks of a cell into the flow; each paragraph of a cell that only has a number beside it is a row."""
    alone, labelled = len(cells) == 1, False
    for i, block in enumerate(block for block in cell.blocks if block.text or block.label):
        if (alone or labelled) and i:
            row += 1
        piece = piece_of(block, Position(row=row, column=cell.column, row_index=place, grid=kind))
        last = flow[-1] if flow else None
        if isinstance(last, Block) and last.position.row == row and kind in ("text", "layout") and _labels(last, piece):
            flow[-1] = _labelled(last, piece)
            labelled, place = cell is cells[-1], last.position.row_index
        else:
            flow.append(piece)
    return row


def _paired(cells: Sequence[Cell]) -> list[tuple[str | None, Block]] | None:
    """The paragraphs of a cell, each with the number that stands at its height in the cell before."""
    full = [cell for cell in cells if cell.text]
    if len(full) != 2 or len(full[0].blocks) < 2:
        return None
    numbers = [(block.label or block.text, block) for block in full[0].blocks if block.text or block.label]
    paragraphs = [block for block in full[1].blocks if block.text or block.label]
    if not all(_BARE_NUMBER.fullmatch(number) for number, _ in numbers):
        return None
    if len(numbers) == len(paragraphs):
        return [(number, block) for (number, _), block in zip(numbers, paragraphs, strict=True)]
    return [
        (next((number for number, at in numbers if _level(at.lines, block.lines)), block.label), block)
        for block in paragraphs
    ]


def _level(one: Sequence[Line], other: Sequence[Line]) -> bool:
    """Whether two paragraphs begin at one height."""
    if not one or not other or one[0].page != other[0].page:
        return False
    return abs(one[0].box.top - other[0].box.top) < _NEAR


def _left(cells: Sequence[Cell]) -> float | None:
    """The left edge of the numbers in a row."""
    lines = next((cell.blocks[0].lines for cell in cells if cell.text), [])
    return lines[0].box.x0 if lines else None


def _labels(last: Block, piece: Block) -> bool:
    """Whether a piece is nothing but the number or bullet of the one right of it."""
    if piece.label is not None or not piece.text:
        return False
    if not last.text:
        return last.label is not None
    return (
        last.label is None
        and last.position.grid in (None, "text", "layout")
        and _BARE_NUMBER.fullmatch(last.text) is not None
    )


def _labelled(last: Block, piece: Block) -> Block:
    """The text with the number that stands left of it."""
    position = last.position._replace(number_left=last.number_left, grid=piece.position.grid)
    return replace(piece, label=last.label or last.text, position=position, sources=piece.sources + last.sources)
