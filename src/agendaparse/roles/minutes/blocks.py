"""Helpers for passages: the working copies of blocks that the labelling of minutes joins and splits."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.document import Block, Table
from agendaparse.document.position import HANGING
from agendaparse.grammar.debates.decisions import Cue, find_cues, opening_cue
from agendaparse.grammar.numbers.labels import Label, parse_label
from agendaparse.grammar.vocabulary import cached

LABEL, NAMES = "attendance label", "attendance"
ACTION, VALUE, CAPTION = "action", "value", "table caption"  # roles of blocks attached to another


def working_copy(block: Block) -> Block:
    """A working copy of a block, with its label parsed."""
    passage = block.copy()
    passage.number = _read_label(block.label) if block.label else None
    return passage


def table_block(table: Table) -> Block:
    """A block that represents a table of data."""
    return Block(text=table.text, pages=table.pages, table=table).copy(HANGING)


@cached(maxsize=1024)  # the same few labels recur throughout a paper
def _read_label(label: str) -> Label | None:
    number = parse_label(f"{label} X")
    return None if number is None or number.kind == "bullet" else number


def unlabel_title(passage: Block) -> None:
    """Put a leading number back into the text of a title that gets its number from the margin: "14 Orchard Way"."""
    if passage.label is not None and passage.text and passage.label[-1].isalnum() and not passage.bullet:
        passage.text, passage.lead = passage.full_text, passage.lead and f"{passage.label} {passage.lead}"
        passage.label = passage.number = None


def pair(first: Block, second: Block) -> None:
    """Record that two blocks share a row, as a name and a job title do."""
    first.attach(VALUE, second)
    second.position = second.position._replace(row_index=1)


def cues_in(passage: Block) -> tuple[Cue, ...]:
    """The decision cues in a block."""
    return find_cues(passage.text, set_apart=passage.emphasised)


def opening_cue_of(passage: Block) -> Cue | None:
    """The decision cue that a block starts with, or None."""
    return opening_cue(passage.text, set_apart=passage.emphasised)


def is_bare_cue(passage: Block) -> bool:
    """Whether a block is only a decision cue, such as "It was APPROVED:", with the decision below it."""
    return (formula := opening_cue_of(passage)) is not None and not passage.text[formula.end :].strip()


def text_of_blocks(passages: Iterable[Block]) -> str:
    """The text of several blocks, with their printed labels."""
    return " ".join(passage.full_text for passage in passages if passage.full_text)
