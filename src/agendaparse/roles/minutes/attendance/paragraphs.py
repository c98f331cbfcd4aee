"""The attendance block read as running text, by the paragraphs that layout found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.grammar.names.parse import names_somebody, opens_with_person
from agendaparse.roles.minutes.attendance.statements import Statement
from agendaparse.roles.minutes.broken_lines import margins_of, split_lines
from agendaparse.roles.minutes.reading import blocks_of_table


def paragraph_lines(passages: Iterable[Block]) -> list[Statement]:
    """One statement for each paragraph. The paragraphs of a table are taken row by row."""
    lines: list[Block] = []
    for passage in _with_cells(passages):
        if passage.text == ":" and lines:  # in a column of its own
            lines[-1] = replace(lines[-1], text=f"{lines[-1].text}:")
        else:
            lines.append(_without_mark(passage))
    return [Statement(line) for line in lines]


def _with_cells(passages: Iterable[Block]) -> Iterator[Block]:
    for passage in passages:
        cells = blocks_of_table(passage.table) if passage.table is not None else []
        yield from split_lines(cells, margins_of(cells)) if cells else [passage]


def _without_mark(passage: Block) -> Block:
    name = passage.text.lstrip("*✓✔√ ")
    is_marked_name = name != passage.text and (opens_with_person(name) or names_somebody(name))
    return replace(passage, text=name) if is_marked_name else passage
