"""Tables of votes: a column or a row for each side, names in the cells or marks beside the names."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, Box, Cell, Table
from agendaparse.document.printed import Piece, rows_of
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.voters import find_voters
from agendaparse.extractors.minutes.votes import VoteDraft
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.people import PersonText, parse_people
from agendaparse.grammar.votes import Side, parse_number, parse_side

_TICK = regex.compile(r"[xX✓✔√●•*1Yy]|yes|for|against|abstain\w*|ü|P", regex.IGNORECASE)
MARGIN = 10.0  # points between the names and the first column of marks
LONGEST_CELL = 60


def read_vote_table(table: Table, names: Sequence[PersonText]) -> VoteDraft | None:
    """Read a table with a column for each side: names in the columns, marks beside the names, or counts alone.

    Args:
        table: The table.
        names: People who attend: a bare surname in a roll call is one of them.

    Returns:
        The vote; None where the table is about something else.
    """
    draft = VoteDraft(sources=[table])
    columns: dict[int, Side] = {}
    for cell in table.rows[0] if table.rows else []:
        if (side := parse_side(cell.text)) is not None:
            columns[cell.column] = side.side
            draft.add(side.side, [cell], side.count, parse_people(side.rest))
    if len(columns) < 2:
        return _from_rows(table, names)
    for row in table.rows[1:]:
        voters = ((p, cell) for cell in row if cell.column not in columns for p in find_voters(cell.text, None, names))
        name, named = next(voters, (None, None))
        total = any(cell.text.lower().startswith("total") for cell in row)
        for cell in row:
            if cell.column not in columns or not (cell.text.strip() or cell.drawings):
                continue
            marked = cell.drawings or _TICK.fullmatch(cell.text.strip())
            count = parse_number(cell.text) if total or name is None else None
            if count is not None or total:
                draft.add(columns[cell.column], [cell], count)
            elif name is None:
                draft.add(columns[cell.column], [cell], voters=find_voters(cell.text, None, names))
            elif named is not None:
                side_draft = draft.add(columns[cell.column], [cell])
                side_draft.voters += [(name, [cell, named])] if marked else []
    return draft if any(d.count is not None or d.voters for d in draft.sides.values()) else None


def _from_rows(table: Table, names: Sequence[PersonText]) -> VoteDraft | None:
    """A table with a row for each side, or one row for each member with the side in words."""
    draft = VoteDraft(sources=[table])
    for row in table.rows:
        cells = [cell for cell in row if cell.text]
        if len(cells) < 2:
            continue
        if (side := parse_side(cells[0].text)) is not None:
            for cell in cells[1:]:
                count = parse_number(cell.text)
                voters = find_voters(cell.text, side.count, names) if count is None else []
                draft.add(side.side, [cell], side.count if count is None else count, voters)
        elif (side := parse_side(cells[-1].text)) is not None and not side.rest and side.count is None:
            voters = find_voters(cells[0].text, None, names)
            if len(voters) == 1:
                draft.add(side.side, [cells[0], cells[-1]], voters=voters)
    return draft if len(draft.sides) >= 2 else None


def placed_table(body: Sequence[Block], start: int) -> tuple[Table, int] | None:
    """Make a table of a roll call without lines: marks that stand under "For" and "Against", beside the names.

    Args:
        body: The passages of a minute.
        start: Where the row above the names may begin.

    Returns:
        The table and the index after its last passage; None where none begins here.
    """
    short = takewhile(lambda one: len(one.lines) == 1 and len(one.text) <= LONGEST_CELL, body[start:])
    blocks = sources_of(short)
    rows = rows_of(Piece(block.text, block.lines[0].page, block.lines[0].box, block) for block in blocks)
    while rows and len(rows[-1]) < 2:  # a Member without a mark was out of the room
        rows.pop()
    sides = [one.box for one in (rows[0] if rows else ()) if (side := parse_side(one.text)) and not side.rest]
    if len(rows) < 2 or len(sides) < max(2, len(rows[0]) - 1):
        return None
    columns = [Box(0.0, 0.0, max(0.0, sides[0].x0 - MARGIN), 0.0), *sides]
    cells = [
        Cell(at, _column(piece.box, columns), [piece.block], page=piece.page, box=piece.box)
        for at, row in enumerate(rows)
        for piece in row
    ]
    return Table(cells, "aligned", ruled=False), start + len(cells)


def _column(box: Box, columns: Sequence[Box]) -> int:
    """The column that a text stands in or next to."""
    gaps = [(max(0.0, -box.overlap_x(column)), abs(box.mid_x - column.mid_x)) for column in columns]
    return gaps.index(min(gaps))
