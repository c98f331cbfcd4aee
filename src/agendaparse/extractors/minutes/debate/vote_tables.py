"""Tables of votes: a column or a row for each side, with names in the cells or marks beside the names."""

from collections.abc import Mapping, Sequence
from itertools import pairwise, takewhile

from agendaparse.document import Block, Box, Cell, RoleName, Table
from agendaparse.document.rows import TextCell, group_into_rows
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.debate.roll_calls import Roll, RollCall, add_voters
from agendaparse.extractors.minutes.flatten.vote_rows import open_columns
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.counts import parse_count
from agendaparse.grammar.debates.roll_calls import SideText, parse_described_side, parse_division_column, parse_side
from agendaparse.grammar.debates.voters import find_voters, is_known, is_name_list
from agendaparse.grammar.debates.votes import parse_number
from agendaparse.grammar.names.parse import PersonText, same_person, starts_with_person
from agendaparse.grammar.numbers.pages import bare_page_number
from agendaparse.layout.page_breaks import on_later_page

MAX_HEADER_ROW = 2  # rows of title above the row that names the sides
MAX_CELL_CHARS = 60  # characters, in a table without lines
HEADER_BLOCKS = 4  # "Name", "For", "Against", "Abstain"
NAME_COLUMN_GAP = 10.0  # points between the names and the first column of marks

# Symbol fonts show their ticks as "ü", "P", "a" or a private-use character, and their crosses as "û" or "O".
_TICK = regex.compile(r"[✓✔✅☑🗸🗹√●•■◼*/1YyüþPa\p{Co}]\ufe0f?|(?i:yes|for|against|abstain\w*)")
_CAPTION = regex.compile(r"^vot(?:es?|ing):;?\s", regex.IGNORECASE)  # in the cell of the first side: "Vote: For"
_CROSS = regex.compile(r"[xX×✗✘✕✖❌☒⨯ûýO\uf0fb\uf0fd]\ufe0f?")


def read_vote_table(body: Sequence[Block], start: int, attending: Sequence[PersonText]) -> RollCall | None:
    """Read a table of votes that starts at a block: a real table, or marks aligned under "For" and "Against"."""
    table = body[start].table
    end = start + 1
    if table is None:
        table, end = _aligned_marks(body, start)
    if table is None:
        return None
    if body[start].table is not None:
        table, end = _with_last_rows(table, body, end, attending)
        table, end = _with_marks_overleaf(table, body, end)
    roll = _by_column(table, attending) or _by_row(table, attending)
    event = roll.to_event(body[start:end])
    return RollCall(event, end) if event is not None else None


def _with_last_rows(
    table: Table, body: Sequence[Block], end: int, attending: Sequence[PersonText]
) -> tuple[Table, int]:
    """Add the end of the longest column of names, which layout leaves out because its rows have only one cell."""
    columns = open_columns(table)
    cells: list[Cell] = []
    for block in body[end:] if columns else ():
        if block.table is not None or not _names_members(block, attending):
            break
        above = min(columns, key=lambda cell: abs(cell.blocks[0].left - block.left))
        cells.append(Cell(above.row + len(cells) + 1, above.column, list(sources_of([block]))))
    return (Table([*table.cells, *cells], table.method, ruled=table.ruled) if cells else table), end + len(cells)


def _with_marks_overleaf(table: Table, body: Sequence[Block], end: int) -> tuple[Table, int]:
    """Add the rows of a name and a mark that start the next page, where layout found no header and so no table."""
    if end == len(body) or not on_later_page(table.pages, body[end].pages):
        return table, end
    heads = [cell for cell in table.rows[0] if cell.blocks and cell.blocks[0].lines]
    if sum(parse_side(cell.text) is not None for cell in heads) < 2:
        return table, end
    columns = [cell.blocks[0].lines[0].box for cell in heads]
    rows = list(takewhile(_is_marked_row, _rows_of_cells(body[end:])))
    cells = [
        Cell(at, heads[_nearest_column(segment.box, columns)].column, [segment.block])
        for at, row in enumerate(rows, len(table.rows))
        for segment in row
    ]
    return Table([*table.cells, *cells], table.method, ruled=table.ruled), end + _count_blocks_in(rows, body[end:])


def _is_marked_row(row: Sequence[TextCell]) -> bool:
    return len(row) > 1 and not _is_mark(row[0].text) and _is_mark(row[-1].text)


def _names_members(block: Block, attending: Sequence[PersonText]) -> bool:
    """Return whether a block only names members. "Ash Lane" may be the next heading, although Ann Ash attends."""
    if block.label or not is_name_list(block.text):
        return False
    people = find_voters(block.text, None, attending)
    is_titled = block.has_role(RoleName.VOTE) and starts_with_person(block.text)
    attend = (any(same_person(person, member) for member in attending) for person in people)
    return bool(people) and (is_titled or all(attend))


def _side_heading(text: str) -> SideText | None:
    text = _CAPTION.sub("", text)
    return parse_side(text) or parse_division_column(text) if text else None


def _by_column(table: Table, attending: Sequence[PersonText]) -> Roll | None:
    """Read a table with a column for each side."""
    for at, header in enumerate(table.rows[: MAX_HEADER_ROW + 1]):
        headings = {cell.column: heading for cell in header if (heading := _side_heading(_cell_text(cell))) is not None}
        is_members_row = any(is_known(cell.text, attending) for cell in header if cell.column not in headings)
        if len(headings) < 2 or is_members_row:
            continue
        roll = Roll()
        if sum(_counts_one_question(row, headings) for row in table.rows[at + 1 :]) > 1:
            return roll  # a row for each of several votes
        for cell in header:
            if (heading := headings.get(cell.column)) is not None:
                roll.side(heading).votes.add([cell], heading.count)
                add_voters(roll.side(heading).votes, heading.names, [cell], attending)
        for row in _without_page_numbers(table.rows[at + 1 :]):
            _read_row(roll, headings, row, attending)
        return roll if len(roll.sides) > 1 else None
    return None


def _counts_one_question(row: Sequence[Cell], headings: Mapping[int, SideText]) -> bool:
    """Return whether a row has a name of its own, and counts that are more than one member's marks."""
    label = row[0].text.lower() if row else ""
    if not any(map(str.isalpha, label)) or label.startswith("total"):
        return False
    counts = [count for cell in row[1:] if cell.column in headings and (count := _count_in(cell)) is not None]
    return len(counts) > 1 and sum(counts) > 1


def _without_page_numbers(rows: Sequence[Sequence[Cell]]) -> list[Sequence[Cell]]:
    """Drop each row that is only a number, unless it may be the count above or below a list of names."""

    def is_lone_number(row: Sequence[Cell]) -> bool:
        texts = [cell.text for cell in row if cell.text]
        return len(texts) == 1 and bare_page_number(texts[0]) is not None

    marks = (_cell_text(cell) for row in rows for cell in row[1:] if not cell.text.isdecimal())
    has_marks = any(_TICK.fullmatch(text) or _CROSS.fullmatch(text) for text in marks)
    ends = () if has_marks else (0, len(rows) - 1)
    return [row for at, row in enumerate(rows) if at in ends or not is_lone_number(row)]


def _read_row(
    roll: Roll, headings: Mapping[int, SideText], row: Sequence[Cell], attending: Sequence[PersonText]
) -> None:
    """Read a row under the headings: a member with a mark, or counts, or names in the column of their side."""
    filled = [cell for cell in row if cell.column in headings and (_cell_text(cell) or cell.drawings)]
    is_total = any(cell.text.lower().startswith("total") for cell in row)
    member = None if is_total else _member_in([cell for cell in row if cell.column not in headings], attending)
    if member is not None:
        if (cell := _ticked_cell(filled)) is not None:
            roll.side(headings[cell.column]).votes.add([cell, member[1]], voters=[member[0]])
        return
    for cell in filled:
        votes = roll.side(headings[cell.column]).votes
        if (count := _count_in(cell)) is not None:
            votes.add([cell], count)
        elif not is_total:
            add_voters(votes, _cell_text(cell), [cell], attending)


def _count_in(cell: Cell) -> int | None:
    text = cell.text.lower().removeprefix("total")
    return parse_count(text) if parse_number(text) is None else parse_number(text)


def _member_in(cells: Sequence[Cell], attending: Sequence[PersonText]) -> tuple[PersonText, Cell] | None:
    """Return the member whom a row is about; a cell that names an attendee beats one with a ward or a party."""
    ordered = sorted(cells, key=lambda cell: not is_known(cell.text, attending))
    return next(((voter, cell) for cell in ordered for voter in find_voters(cell.text, 1, attending)), None)


def _ticked_cell(cells: Sequence[Cell]) -> Cell | None:
    """Return the one cell of a row that marks the vote: a tick, or a cross if the row has no tick."""
    crosses = [cell for cell in cells if _CROSS.fullmatch(_cell_text(cell))]
    ticks = [
        cell
        for cell in cells
        if not any(cell is cross for cross in crosses) and (cell.drawings or _TICK.fullmatch(_cell_text(cell)))
    ]
    marks = ticks or crosses
    return marks[0] if len(marks) == 1 else None


def _by_row(table: Table, attending: Sequence[PersonText]) -> Roll:
    """Read a table with a row for each side, or with each member's vote in words beside the name."""
    roll = Roll()
    for row in table.rows:
        cells = [cell for cell in row if cell.text]
        if cells and (heading := _row_heading(cells)) is not None:
            votes = roll.side(heading).votes
            votes.add([cells[0]], heading.count)
            add_voters(votes, heading.names, [cells[0]], attending)
            for cell in cells[1:]:
                votes.add([cell], _count_in(cell))
            for cell in cells[1:]:
                add_voters(votes, _cell_text(cell), [cell], attending)
            continue
        ends = [at for at, cell in enumerate(cells) if _is_vote_in_words(cell)]
        for previous, at in pairwise([-1, *ends]):  # a row may hold several members
            member = _member_in(cells[previous + 1 : at], attending)
            vote = _side_heading(cells[at].text)
            if member is not None and vote is not None:
                roll.side(vote).votes.add([member[1], cells[at]], voters=[member[0]])
    known = sum(is_known(voter.name, attending) for side in roll.sides for voter, _ in side.votes.voters)
    is_yes_no_table = not known and any(cell.text.lower() in ("yes", "no") for cell in table.cells)
    return Roll() if is_yes_no_table or (len(roll.sides) < 2 and not known) else roll


def _row_heading(cells: Sequence[Cell]) -> SideText | None:
    """Return the side that a row starts with. Beside a count, it may be in its own words: "For letting the pier"."""
    text = _cell_text(cells[0])
    is_counted = len(cells) == 2 and _count_in(cells[1]) is not None
    return _side_heading(text) or (parse_described_side(text) if is_counted else None)


def _is_vote_in_words(cell: Cell) -> bool:
    heading = _side_heading(cell.text)
    return heading is not None and not heading.names and heading.count is None


def _cell_text(cell: Cell) -> str:
    """Return the text of a cell with its paragraphs separated; a tick that was taken for a bullet is text too."""
    texts = [block.full_text for block in cell.blocks if block.full_text]
    if len(texts) > 1 and parse_side(texts[0]) is not None:
        return f"{texts[0].rstrip(':')}: {'; '.join(texts[1:])}"
    joined = " ".join(texts) if any(text.endswith(",") for text in texts) else "; ".join(texts)
    return joined or next((block.label for block in cell.blocks if block.label), "")


def _aligned_marks(body: Sequence[Block], start: int) -> tuple[Table | None, int]:
    """Build a table from marks that are aligned under the names of the sides, and return the index after it."""
    header = list(takewhile(_is_cell, body[start : start + HEADER_BLOCKS]))
    if len(header) < 2 or sum(parse_side(block.text) is not None for block in header) < 2:
        return None, start
    rows = _rows_of_cells(body[start:])
    while rows and len(rows[-1]) < 2:  # a member without a mark was out of the room
        rows.pop()
    sides = [cell.box for cell in (rows[0] if rows else ()) if (side := parse_side(cell.text)) and not side.names]
    marked = any(_is_mark(cell.text) for row in rows[1:] for cell in row)
    if not marked or len(sides) < max(2, len(rows[0]) - 1):
        return None, start
    columns = [Box(0.0, 0.0, max(0.0, sides[0].x0 - NAME_COLUMN_GAP), 0.0), *sides]
    cells = [
        Cell(at, _nearest_column(segment.box, columns), [segment.block], page=segment.page, box=segment.box)
        for at, row in enumerate(rows)
        for segment in row
    ]
    return Table(cells, "aligned", ruled=False), start + _count_blocks_in(rows, body[start:])


def _rows_of_cells(blocks: Sequence[Block]) -> list[list[TextCell]]:
    """Group the first blocks into rows, for as long as they may be cells."""
    cells = sources_of(takewhile(_is_cell, blocks))
    return group_into_rows(TextCell(block.text, block.lines[0].page, block.lines[0].box, block) for block in cells)


def _count_blocks_in(rows: Sequence[Sequence[TextCell]], blocks: Sequence[Block]) -> int:
    """Return how many of the first blocks are in some rows."""
    used = {id(segment.block) for row in rows for segment in row}
    return len(list(takewhile(lambda block: not used.isdisjoint(map(id, sources_of([block]))), blocks)))


def _is_mark(text: str) -> bool:
    """Return whether a cell is a count, a tick or a cross. A tick that was taken for a bullet has no text."""
    return not text or text.isdecimal() or bool(_TICK.fullmatch(text) or _CROSS.fullmatch(text))


def _is_cell(block: Block) -> bool:
    is_joined_row = len(block.sources) > 1 and block.label is None  # a label may be the count in the first column
    if is_joined_row and block.text == block.sources[0].text:  # the last cell was taken for a note in the margin
        is_joined_row = False
    return len(block.lines) == 1 and not is_joined_row and len(block.text) <= MAX_CELL_CHARS


def _nearest_column(box: Box, columns: Sequence[Box]) -> int:
    gaps = [(max(0.0, -box.overlap_x(column)), abs(box.mid_x - column.mid_x)) for column in columns]
    return gaps.index(min(gaps))
