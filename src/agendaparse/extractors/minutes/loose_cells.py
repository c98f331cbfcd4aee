"""A table of interests that layout did not find, so that each of its cells is a paragraph.

A table without rules is found only if it has several rows, and a meeting often has one declaration.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.grammar.attendance.interests import INTEREST_HEADER, MEMBER_HEADER
from agendaparse.grammar.meetings.minutes_words import DECLARATIONS_TITLE
from agendaparse.grammar.names.entries import read_as_members
from agendaparse.grammar.names.parse import parse_people, starts_with_person
from agendaparse.grammar.tables.headers import may_be_header

MAX_COLUMNS = 6
MAX_HEADER_CHARS = 40
MAX_TITLE_CHARS = 80
MAX_LEAD_IN_BLOCKS = 2  # between the heading and the table


def loose_rows(blocks: Sequence[Block], start: int) -> list[Sequence[Block]]:
    """The header and the rows that start at a position; empty if there are none.

    "Member" / "Item" / "Interest" / "Ann Ash" / "5" / "Owns a boat" is a header and one row.
    """
    header = list(takewhile(lambda block: _is_header(block.text), blocks[start : start + MAX_COLUMNS]))
    member = member_position(header)
    if member is None or not any(INTEREST_HEADER.search(block.text) for block in header):
        return []
    rows: list[Sequence[Block]] = []
    width = len(header)
    for first in range(start + width, len(blocks) - width + 1, width):
        row = blocks[first : first + width]
        if not _names_members(row[member].full_text) or any(block.table for block in row):
            break
        others = [block for at, block in enumerate(row) if at != member]
        if any(map(_heads_minute, others)) or _is_numbered(row[member]):
            break
        if any(starts_with_person(block.text) for block in others):
            return []  # a cell is empty, so the next member has moved up
        rows.append(row)
    return [header, *rows] if rows else []


def loose_cells(blocks: Sequence[Block]) -> Iterator[int]:
    """The positions of the cells of each such table that is close below a heading about interests."""
    for index, block in enumerate(blocks):
        if block.number is not None and DECLARATIONS_TITLE.search(block.text[:MAX_TITLE_CHARS]):
            for start in range(index + 1, index + 2 + MAX_LEAD_IN_BLOCKS):
                yield from range(start, start + sum(map(len, loose_rows(blocks, start))))


def member_position(header: Sequence[Block]) -> int | None:
    """Which of some headers is that of the declarers."""
    return next((at for at, block in enumerate(header) if MEMBER_HEADER.fullmatch(block.text)), None)


def _is_header(text: str) -> bool:
    return len(text) <= MAX_HEADER_CHARS and (MEMBER_HEADER.fullmatch(text) is not None or may_be_header(text))


def _heads_minute(block: Block) -> bool:
    """Whether a block is like "33. Fees". A cell has "33 - Fees"."""
    return _is_numbered(block) and (block.bold or (block.label or "").endswith("."))


def _is_numbered(block: Block) -> bool:
    """Whether a block has a number. Layout may take a member's initial for a label."""
    return any(map(str.isdecimal, block.label or ""))


def _names_members(text: str) -> bool:
    return bool(parse_people(text) or read_as_members(text))
