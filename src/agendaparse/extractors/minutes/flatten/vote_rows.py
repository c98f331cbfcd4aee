"""Join each side of a vote to its count, where they are set in rows or columns but layout found no table.

A lone number is otherwise taken for the label of the text after it, so that "FOR 11 / AGAINST 0" gives "11 AGAINST".
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Literal, NamedTuple

from agendaparse.document import Block, Cell, Role, RoleName, Table
from agendaparse.document.texts import sources_of
from agendaparse.grammar.debates.counts import parse_count
from agendaparse.grammar.debates.roll_calls import (
    SideText,
    find_roll,
    parse_described_side,
    parse_division_column,
    parse_side,
)
from agendaparse.grammar.debates.voters import is_name_list
from agendaparse.grammar.names.parse import is_person_name, starts_with_person
from agendaparse.grammar.text import contains_any
from agendaparse.utils.grouping import join_consecutive

MAX_HEADING_CHARS = 50
MAX_VOTE_BLOCKS = 30
LEAD_IN_BLOCKS = 3  # above a list of candidates, one of which must mention the vote
COLUMN_GAP = 20.0  # points, at least, from the left edge of a heading to that of a count beside it

_Kind = Literal["heading", "count", "names", "other"]
_ROW_FORMS: tuple[tuple[_Kind, ...], ...] = (
    ("heading", "names", "count"),
    ("heading", "count", "names"),
    ("heading", "count"),
)
_LINKS = ("-", "–", "—", ":", "=")


class _Cell(NamedTuple):
    """The label or the text of the block at the index `at`."""

    kind: _Kind
    text: str
    at: int
    is_label: bool = False  # of a block that also has text


def join_vote_rows(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks with one block for each counted side, marked so that it cannot become a heading."""
    blocks = join_consecutive(blocks, _wraps_before_count, _join_wrapped)
    _mark_last_voters(blocks)
    joined: list[Block] = []
    at = 0
    while at < len(blocks):
        rows = _rows_from(blocks, at)
        if not rows:
            joined.append(blocks[at])
            at += 1
            continue
        joined += [_row_block(row, blocks) for row in rows]
        last = rows[-1][-1]
        if last.is_label:
            joined.append(replace(blocks[last.at], kind="paragraph", label=None, number=None))
        at = last.at + 1
    return joined


def open_columns(table: Table) -> list[Cell]:
    """Return the names in the last row of a table that has a column of names for each side; [] for any other table."""
    if len(table.rows) < 2:
        return []
    sides = [cell.column for cell in table.rows[0] if _side(cell.text) is not None]
    if len(sides) < 2:
        return []
    last = [cell for cell in table.rows[-1] if cell.text]
    return last if all(cell.column in sides and is_name_list(cell.text) for cell in last) else []


def _mark_last_voters(blocks: Sequence[Block]) -> None:
    """Mark the lone names below columns of voters, so that none becomes a heading."""
    in_column = False
    for at, block in enumerate(blocks):
        if block.table is not None:
            in_column = bool(open_columns(block.table))
        elif in_column and _is_members_name(blocks, at):
            block.kind = "paragraph"
            block.bold = False  # the reader of plain text may have taken it for a heading
            block.role = Role(RoleName.VOTE, "a name below a column of voters")
        else:
            in_column = False


def _is_members_name(blocks: Sequence[Block], at: int) -> bool:
    """Return whether a block is a plain name with a title, or with a surname that is printed above.

    The attendance has not been read yet, so `vote_tables` decides later whether the name is that of a voter.
    """
    block = blocks[at]
    if block.label or block.visibly_emphasised or not is_person_name(block.text):
        return False
    surname = block.text.split()[-1]
    return starts_with_person(block.text) or any(surname in above.text for above in blocks[:at])


def _wraps_before_count(above: Block, below: Block) -> bool:
    """Return whether a label such as "(4)" is the count of the side that ends a paragraph of counted sides."""
    if not (below.label or "").startswith("(") or above.table is not None or not above.text[-1:].isalpha():
        return False
    count = parse_count(below.label or "")
    text = f"{above.text} {below.label}"
    roll = None if count is None else find_roll(text)
    if roll is None or roll.end < len(text) or len(roll.sides) < 2:
        return False
    return roll.sides[-2].count is not None and roll.sides[-1].count == count and not roll.sides[-1].names


def _join_wrapped(above: Block, below: Block) -> Block:
    return replace(above, text=f"{above.text} {below.full_text}", sources=tuple(sources_of([above, below])))


def mixes_votes_and_text(table: Table) -> bool:
    """Return whether layout made one table of counted sides and other lines, such as the caption of a second vote."""
    if table.method != "aligned" or table.width != 2:
        return False
    rows = [[cell.text for cell in row if cell.text] for row in table.rows]
    return any(len(row) == 1 for row in rows) and sum(_is_counted(" ".join(row)) for row in rows) > 1


def _rows_from(blocks: Sequence[Block], start: int) -> list[list[_Cell]]:
    """Return the cells of each side of a vote that starts at a block; [] unless two sides have a count."""
    first = blocks[start]
    if len(first.text) > MAX_HEADING_CHARS or first.table is not None:
        return []
    starts_with_count = first.full_text[:1].isdecimal()
    rows = _count_first_rows(blocks, start) if starts_with_count else _heading_first_rows(blocks, start)
    counted = {cell.text for row in filter(_has_count, rows) for cell in row if cell.kind == "heading"}
    return rows if len(counted) > 1 and not _continues_row(blocks, start) else []


def _has_count(row: Sequence[_Cell]) -> bool:
    return len(row) > 1 or _is_counted(row[0].text)


def _continues_row(blocks: Sequence[Block], start: int) -> bool:
    """Return whether a block is right of a side or a count, so that a vote read from it would be out of step."""
    if start == 0 or not _is_beside(blocks[start - 1], blocks[start]):
        return False
    return _kind(blocks[start - 1].full_text, is_election=False) in ("heading", "count")


def _is_beside(left: Block, right: Block) -> bool:
    return right.left > left.left + COLUMN_GAP


def _count_first_rows(blocks: Sequence[Block], at: int) -> list[list[_Cell]]:
    """Read "5 For" above "3 Against", where a count may be a block of its own."""
    rows: list[list[_Cell]] = []
    while at + 1 < len(blocks) and len(rows) < MAX_VOTE_BLOCKS:
        block, following = blocks[at : at + 2]
        text = block.full_text
        if _is_counted(text):
            rows.append([_Cell("heading", text, at)])
        elif text.isdecimal() and _is_beside(block, following) and _is_counted(f"{text} {following.full_text}"):
            rows.append([_Cell("count", text, at), _Cell("heading", following.full_text, at + 1)])
        else:
            break
        at += len(rows[-1])
    return rows


def _heading_first_rows(blocks: Sequence[Block], start: int) -> list[list[_Cell]]:
    first = blocks[start].full_text
    is_election = _follows_vote(blocks, start) and is_person_name(first)
    if not is_election:
        side = _side(first)
        if side is None or (side.description and not _follows_vote(blocks, start)):  # "For Information"
            return []
    cells = list(takewhile(lambda cell: cell.kind != "other", _cells(blocks, start, is_election=is_election)))
    if columns := _columns(cells):
        return columns
    rows = _rows(cells)
    if rows and rows[0][-1].is_label and parse_side(first) is None:
        return []  # a name or "Motion" above a numbered list
    return rows[:-1] if len(rows) > 1 and _ends_in_next_number(rows, blocks) else rows


def _side(text: str) -> SideText | None:
    if len(text) > MAX_HEADING_CHARS:
        return None
    return parse_side(text) or parse_division_column(text) or parse_described_side(text)


def _follows_vote(blocks: Sequence[Block], start: int) -> bool:
    above = blocks[max(0, start - LEAD_IN_BLOCKS) : start]
    return any(contains_any(block.text, ("vot", "Vot", "ballot", "Ballot")) for block in above)


def _is_counted(text: str) -> bool:
    side = parse_side(text) if len(text) <= MAX_HEADING_CHARS else None
    return side is not None and side.count is not None and not side.names


def _cells(blocks: Sequence[Block], start: int, *, is_election: bool) -> Iterator[_Cell]:
    for at, block in enumerate(blocks[start : start + MAX_VOTE_BLOCKS], start):
        if block.table is not None:
            return
        if parse_count(block.full_text) is not None:
            yield _Cell("count", block.full_text, at)
            continue
        if block.label and block.label not in _LINKS:
            yield _Cell("other" if parse_count(block.label) is None else "count", block.label, at, is_label=True)
        if block.text and block.text not in _LINKS:
            yield _Cell(_kind(block.text, is_election=is_election), block.text, at)


def _kind(text: str, *, is_election: bool) -> _Kind:
    if parse_count(text) is not None:
        return "count"
    if side := _side(text):
        return "other" if side.names else "heading"
    if _is_total(text) or (is_election and is_person_name(text)):
        return "heading"
    return "names" if not is_election and "," in text.replace(" and ", ",") and is_name_list(text) else "other"


def _is_total(text: str) -> bool:
    return text.lower().rstrip(": 0123456789") == "total"


def _columns(cells: Sequence[_Cell]) -> list[list[_Cell]]:
    """Pair a row of headings with a row of as many counts."""
    headings = list(takewhile(lambda cell: cell.kind == "heading" and not _is_counted(cell.text), cells))
    counts = list(takewhile(lambda cell: cell.kind == "count", cells[len(headings) : 2 * len(headings)]))
    if len(headings) < 2 or len(counts) != len(headings):
        return []
    return [list(pair) for pair in zip(headings, counts, strict=True)]


def _rows(cells: Sequence[_Cell]) -> list[list[_Cell]]:
    """Group cells into rows, for as long as they have the form of one."""
    rows: list[list[_Cell]] = []
    while cells:
        kinds = tuple(cell.kind for cell in cells)
        size = next((len(form) for form in _ROW_FORMS if kinds[: len(form)] == form), 0)
        is_empty_side = bool(rows) and kinds[:3] == ("heading", "heading", "count")
        if is_empty_side or _is_counted(cells[0].text) or (not size and _is_total(cells[0].text)):
            size = 1
        if not size:
            break
        rows.append(list(cells[:size]))
        cells = cells[size:]
    return rows


def _ends_in_next_number(rows: Sequence[Sequence[_Cell]], blocks: Sequence[Block]) -> bool:
    """Return whether the last side is empty, and its supposed count is the number of the next paragraph or minute.

    Such a number is not placed like the first count: it labels some text, or it is not beside its side.
    """
    first, last = rows[0], rows[-1]
    if first[-1].is_label or not last[-1].text.isdecimal():
        return False
    is_first_beside = len(first) == 1 or _is_beside(blocks[first[0].at], blocks[first[-1].at])
    return last[-1].is_label or (is_first_beside and not _is_beside(blocks[last[0].at], blocks[last[-1].at]))


def _row_block(row: Sequence[_Cell], blocks: Sequence[Block]) -> Block:
    heading, *rest = (cell.text for cell in row)
    if len(rest) > 1 or (rest and parse_division_column(heading)):  # "Amendment 3" would be a title
        heading = f"{heading.rstrip(':')}:"  # names, too, need a mark after their side
    block = replace(
        blocks[row[0].at],
        kind="paragraph",
        text=" ".join([heading, *rest]),
        label=None,
        number=None,
        sources=tuple(sources_of(blocks[at] for at in sorted({cell.at for cell in row}))),
    )
    block.role = Role(RoleName.VOTE, "a side of a vote with its count")
    return block
