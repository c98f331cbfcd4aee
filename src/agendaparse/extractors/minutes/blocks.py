"""Helpers for the working copies of blocks, which the labelling of minutes joins and splits."""

from agendaparse.document import Block, RoleName, Table
from agendaparse.document.position import HANGING
from agendaparse.grammar.decisions.cues import Cue, find_cues, opening_cue
from agendaparse.grammar.numbers.labels import Label, parse_label
from agendaparse.grammar.vocabulary import cached


def working_copy(block: Block) -> Block:
    """A working copy of a block, with its label parsed."""
    copy = block.copy()
    copy.number = _read_label(block.label) if block.label else None
    return copy


def table_block(table: Table) -> Block:
    """A block that represents a table of data."""
    return Block(text=table.text, pages=table.pages, table=table).copy(HANGING)


@cached(maxsize=1024)  # the same few labels recur throughout a paper
def _read_label(label: str) -> Label | None:
    number = parse_label(f"{label} X")
    return None if number is None or number.kind == "bullet" else number


def unlabel_title(block: Block) -> None:
    """Put a leading number back into the text of a title that gets its number from the margin: "14 Orchard Way"."""
    if block.label is not None and block.text and block.label[-1].isalnum() and not block.bullet:
        block.text = block.full_text
        block.lead = block.lead and f"{block.label} {block.lead}"
        block.label = block.number = None


def pair(first: Block, second: Block) -> None:
    """Record that two blocks share a row, as a name and a job title do."""
    first.attach(RoleName.VALUE, second)
    second.position = second.position._replace(row_index=1)


def cues_in(block: Block) -> tuple[Cue, ...]:
    """The decision cues in a block."""
    return find_cues(block.text, emphasised=block.emphasised)


def opening_cue_of(block: Block) -> Cue | None:
    """The decision cue that a block starts with, or None."""
    return opening_cue(block.text, emphasised=block.emphasised)


def is_standalone_cue(block: Block) -> bool:
    """Whether a block is only a decision cue, such as "It was APPROVED:", with the decision below it."""
    return (cue := opening_cue_of(block)) is not None and not block.text[cue.end :].strip()
