"""The attendance block read by the paragraphs that layout found, with tables and columns put one person to a line."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from agendaparse.document import Block, Box, Table
from agendaparse.document.printed import Piece, pieces_of, rows_of
from agendaparse.document.texts import sources_of
from agendaparse.grammar.attendance_words import is_label
from agendaparse.grammar.people import names_somebody, opens_with_person
from agendaparse.grammar.people_listed import people_listed
from agendaparse.roles.minutes.attendance.statements import Statement
from agendaparse.roles.minutes.broken_lines import margins_of, split_lines
from agendaparse.roles.minutes.reading import passages_in
from agendaparse.roles.name_lists import (
    RUNNING,
    STEP,
    by_rows,
    labels_in,
    lists_in,
    runs_on,
)

MIN_JUSTIFIED_PARTS = 4  # passages into which the wide gaps of justified lines split a list


def paragraph_lines(passages: Iterable[Block]) -> list[Statement]:
    """One statement for each paragraph, and for each person in a table or in columns."""
    return [Statement(_without_star(line)) for line in _line_by_line(passages)]


def _line_by_line(passages: Iterable[Block]) -> list[Block]:
    """Put tables and columns line by line, and split the paragraphs of cells at manual line breaks."""
    found: list[Block] = []
    run: list[Block] = []  # consecutive passages, which may be side by side
    for passage in passages:
        if passage.text == ":" and run:  # in a column of its own
            run[-1] = replace(run[-1], text=f"{run[-1].text}:")
            continue
        lines = _by_cells(passage.table) if passage.table is not None else []
        inner = passages_in(passage.table) if passage.table is not None and not lines else []
        run.extend(split_lines(inner, margins_of(inner)) if inner else [] if lines else [passage])
        if lines:
            found.extend([*by_rows(_rejoined(run)), *lines])
            run = []
    return [*found, *by_rows(_rejoined(run))]


def _rejoined(passages: Sequence[Block]) -> list[Block]:
    """Rejoin a running list that the wide gaps of justified lines split into columns."""
    found: list[Block] = []
    start = 0
    while start < len(passages):
        end = start
        while end < len(passages) - 1 and passages[end].text.endswith(","):
            end += 1
        run = passages[start : end + 1]
        blocks = sources_of(run)
        rows = (
            rows_of(piece for block in blocks for piece in pieces_of(block)) if len(run) >= MIN_JUSTIFIED_PARTS else []
        )
        if any(len({id(piece.block) for piece in row}) > 1 for row in rows):
            text = " ".join(piece.text for row in rows for piece in row)
            run = [replace(run[0], text=text, sources=blocks)]
        found.extend(run)
        start = end + 1
    return found


def _by_cells(table: Table) -> list[Block]:
    """Read a table by rows and columns; nothing if its cells hold more than labels, names and posts."""
    pieces: list[Piece] = []
    top = 0.0
    for row in table.rows:
        cells = [cell for cell in row if cell.text]
        if not pieces and not any(people_listed(cell.text) or is_label(cell.text) for cell in cells):
            continue  # "Name", "Organisation"
        for cell in cells:
            left = STEP * cell.column
            own: list[Piece] = []
            for at, block in enumerate(cell.blocks):
                if own and runs_on(own[-1].text, block.text):
                    own[-1] = replace(own[-1], text=f"{own[-1].text} {block.text}")
                else:
                    box = Box(left, top + at, left + STEP / 2, top + at + 1)
                    own.append(Piece(block.text, 1, box, block))
            pieces.extend(own)
        top += max((len(cell.blocks) for cell in cells), default=0)
    rows = rows_of(pieces)
    headed = any(len(labels_in(row)) > 1 for row in rows)
    return lists_in(rows) if headed or all(len(piece.text) <= RUNNING for piece in pieces) else []


def _without_star(passage: Block) -> Block:
    bare = passage.text.lstrip("*✓✔√ ")
    return (
        replace(passage, text=bare)
        if bare != passage.text and (opens_with_person(bare) or names_somebody(bare))
        else passage
    )
