"""Passages: the paragraphs of minutes in reading order, whatever grid the word processor set them in."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from agendaparse.document import Block, Table
from agendaparse.document.seat import HANGING
from agendaparse.grammar.decisions import Cue, find_cues, opening_cue
from agendaparse.grammar.numbering import Label, parse_label

LABEL, NAMES = "attendance label", "attendance"
ACTION, VALUE, CAPTION = "action", "value", "table caption"  # what may stand beside a passage


def passage_of(block: Block) -> Block:
    """A block of the page as a passage: a copy with its number read."""
    passage = block.copy()
    passage.number = _read_label(block.label) if block.label else None
    return passage


def table_passage(table: Table) -> Block:
    """The passage that stands for a table of data."""
    return Block(text=table.text, pages=table.pages, table=table).copy(HANGING)


@lru_cache(maxsize=1024)  # the same few labels stand all over a paper
def _read_label(label: str) -> Label | None:
    number = parse_label(f"{label} X")
    return None if number is None or number.kind == "bullet" else number


def unlabel_title(passage: Block) -> None:
    """Put a leading number back into the text of a title that gets its number from the margin: "14 Orchard Way"."""
    if passage.label is not None and passage.text and passage.label[-1].isalnum() and not passage.bullet:
        passage.text, passage.lead = passage.whole, passage.lead and f"{passage.label} {passage.lead}"
        passage.label = passage.number = None


def pair(first: Block, second: Block) -> None:
    """Note that two passages share a row, as a name and an office do."""
    first.hang(VALUE, second)
    second.seat = second.seat._replace(place=1)


def cues_in(passage: Block) -> tuple[Cue, ...]:
    """The words in a passage that open a decision."""
    return find_cues(passage.text, set_apart=passage.set_apart)


def opening_of(passage: Block) -> Cue | None:
    """The words of decision that a passage opens with."""
    return opening_cue(passage.text, set_apart=passage.set_apart)


def only_decides(passage: Block) -> bool:
    """Whether a passage is a formula alone, such as "It was APPROVED:": what was decided stands below."""
    return (formula := opening_of(passage)) is not None and not passage.text[formula.end :].strip()


def texts(passages: Iterable[Block]) -> str:
    """The words of passages in one text, printed labels kept."""
    return " ".join(passage.whole for passage in passages if passage.whole)
