"""Attendance as it was set, in tables, in rows, with marks that a key explains, put as plain statements."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from agendaparse.document import Block, Box, Table
from agendaparse.document.printed import Piece, pieces_of, rows_of
from agendaparse.document.texts import sources_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import attendance_label, split_at_labels
from agendaparse.grammar.people import names_somebody, opens_with_person
from agendaparse.grammar.people_listed import people_listed
from agendaparse.roles.minutes.broken_lines import margins_of, split_lines
from agendaparse.roles.minutes.reading import passages_in
from agendaparse.roles.name_lists import (
    RUNNING,
    STEP,
    by_rows,
    is_label,
    labels_in,
    lists_in,
    runs_on,
)

LEAST_CUT = 3  # passages that end with a comma where the lines of a list were cut
_TICKS = ("✓", "✔", "√")
_MARKS = "*✓✔√"
OFFICE_LABEL = regex.compile(
    r"councillors|cllrs\.?|(?:county|district|borough|city|unitary)\s+(?:councillors?|cllrs?\.?)(?=\s*:)",
    regex.IGNORECASE,
)
_KEY = regex.compile(  # "P = Present, A = Apologies", "* Denotes Member present"
    r"(?:^|(?<=[\s,;(]))(?P<mark>(?:\p{Lu}{1,2}|[✓✔/])(?=\s*[:=–-])|\*)\s*[:=–-]?\s*(?:denotes\s+)?(?:the\s+|an?\s+)?(?:members?\s+)?(?:in\s+)?"
    r"(?P<told>present|apologies|absent|attend(?:ed|ance))(?:\s+(?:at\s+(?:the|this)\s+meeting|for\s+absence|submitted))*\s*(?=$|[,;.)])",
    regex.IGNORECASE,
)


def roll_of(passages: Iterable[Block]) -> list[Block]:
    """The statements of an attendance block, one passage for each label."""
    marked = (
        replace(one, text=f"{one.label} {one.text}", label=None) if one.label and one.label in _MARKS else one
        for one in passages
    )
    return by_label(_marked(_line_by_line(marked)))


def _line_by_line(passages: Iterable[Block]) -> list[Block]:
    """Passages with tables and columns put line by line, and cut where their author broke the lines."""
    found: list[Block] = []
    run: list[Block] = []  # that may stand beside each other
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
    """Passages with a list in prose made whole that the wide gaps of justified lines cut into columns."""
    found: list[Block] = []
    start = 0
    while start < len(passages):
        end = start
        while end < len(passages) - 1 and passages[end].text.endswith(","):
            end += 1
        run = passages[start : end + 1]
        blocks = sources_of(run)
        rows = rows_of(piece for block in blocks for piece in pieces_of(block)) if len(run) > LEAST_CUT else []
        if any(len({id(piece.block) for piece in row}) > 1 for row in rows):
            text = " ".join(piece.text for row in rows for piece in row)
            run = [replace(run[0], text=text, sources=blocks)]
        found.extend(run)
        start = end + 1
    return found


def _by_cells(table: Table) -> list[Block]:
    """The lists of a table by its rows and columns; nothing where its cells hold other than labels, names and posts."""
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


def by_label(passages: Iterable[Block]) -> list[Block]:
    """Passages cut where another label begins inside them."""
    found: list[Block] = []
    for passage in passages:
        parts = split_at_labels(passage.text) if ":" in passage.text else [passage.text]
        found.extend([passage] if len(parts) == 1 else [replace(passage, text=part) for part in parts])
    return found


def _marked(passages: Sequence[Block]) -> list[Block]:
    """A roll of all Members with what the mark of each says; who has none was not there, or had no other to have."""
    key = {match["mark"]: match["told"] for passage in passages for match in _KEY.finditer(passage.text)}
    if sum(passage.text[:1] in _TICKS for passage in passages) > 1:  # which need no key
        key = {**dict.fromkeys(_TICKS, "present"), **key}
    told = {at: key[mark] for at, mark in _marks(passages, key) if mark in key}
    if not told:
        return [_without_star(passage) for passage in passages]
    labels = [at for at, passage in enumerate(passages) if attendance_label(passage.text) is not None]
    start = max((at for at in labels if at < min(told)), default=-1)
    end = min((at for at in labels if at > max(told)), default=len(passages))
    all_marked = any(meaning.lower() in ("present", "attended", "attendance") for meaning in key.values())
    office = "Councillor " if start >= 0 and OFFICE_LABEL.match(passages[start].text) else ""
    found: list[Block] = []
    for at, passage in enumerate(passages):
        who = passage.text.partition("(")[0]
        named = at in told or (start < at < end and (opens_with_person(who) or names_somebody(who)))
        if passage.text in key or _KEY.match(passage.text) or (named and all_marked and at not in told):
            continue
        one = _without_star(passage)
        found.append(replace(one, text=f"{told.get(at, 'Present')}: {office}{one.text}", beside=()) if named else one)
    return found


def _marks(passages: Sequence[Block], key: Iterable[str]) -> Iterator[tuple[int, str]]:
    """The passages that bear a mark, before the name or in a cell beside it."""
    for at, passage in enumerate(passages):
        if passage.text in key:
            yield (at - 1 if passage.seat.aside else at + 1), passage.text
        elif passage.text[:1] in _MARKS and not _KEY.match(passage.text):
            yield at, passage.text[:1]


def _without_star(passage: Block) -> Block:
    bare = passage.text.lstrip(f"{_MARKS} ")
    return (
        replace(passage, text=bare)
        if bare != passage.text and (opens_with_person(bare) or names_somebody(bare))
        else passage
    )
