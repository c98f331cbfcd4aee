"""The fields in the headings and paragraphs of cards, including a status that is only stated there."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from agendaparse.document import Block, Cell, Item
from agendaparse.extractors.rag_tables.card_cues import may_state_ratings
from agendaparse.extractors.rag_tables.cards import split_paragraph
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.extractors.rag_tables.table_fields import Field, part_of
from agendaparse.grammar.tables.card_labels import MAX_LABEL, labels_rating, labels_status
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.stated import heading_status, rated_title, stated_status
from agendaparse.grammar.tables.status import rag_grade, read_status
from agendaparse.grammar.text import folded_words

HEADING, STATED = "<heading>", "<stated>"
"""Stand for the labels of a name and of a status in running text."""
MAX_NAME_WORDS = 14  # of the subject of a sentence, or of a title that is not emphasised

_REFERS_BACK = frozenset(
    """a action as current currently delivery indicator it its measure now objective officers overall performance
    priority programme progress project rag rating result risk scheme so status still the therefore this we""".split()
)
"""The words of a subject that stands for the heading above: "This project", "Its overall status"."""


def states_ratings(items: Sequence[Item]) -> bool:
    """Whether a heading, a line or a sentence calls something red or amber. Most papers need no reading for cards."""
    blocks = (item for item in items if isinstance(item, Block) and may_state_ratings([item]))
    return may_state_ratings(items) and any(
        rag_grade(block.text) or rated_title(block.text) or rated_title(block.lead) or stated_status(block.text)
        for block in blocks
    )


class TextReader:
    """Reads the blocks of one paper, in order."""

    def __init__(self) -> None:
        """Start before the first heading."""
        self._heading = ""
        self._label = ""  # a subheading that labels the next paragraph
        self._is_rated = False  # whether a status was stated since the heading

    def fields(self, block: Block, following: Block | None) -> list[Field]:
        """The fields of a block, given the next one unless that is a table."""
        fields = list(self._read(Cell(0, 0, [block]), following))
        for field in fields:
            if field.label == HEADING:
                self._heading, self._is_rated = field.value.text, False
            self._is_rated = self._is_rated or field.label == STATED
        self._is_rated = self._is_rated and following is not None  # a table may name the next record
        return fields

    def _read(self, cell: Cell, following: Block | None) -> Iterator[Field]:
        block = cell.blocks[0]
        label, self._label = self._label, ""
        if rag_grade(block.text) and read_status(block.text, leading=False) and (label or block.emphasised):
            yield Field(label or STATED, cell, cell)
        elif _is_label(block.text.rstrip(":")):
            self._label = block.text.rstrip(":")
        elif titled := _rated_heading(cell, following):
            yield from titled
        elif ":" in block.text[:MAX_LABEL] and (parts := list(split_paragraph(cell)))[0].label:
            yield from (Field(part.label or COMMENTARY, part.cell, cell) for part in parts)
        elif block.emphasised and not block.text.endswith("."):
            yield Field(label if column_role(label) in ("actual", "target") else HEADING, _unnumbered(cell), cell)
        else:
            yield from self._sentence(cell)
            yield Field(label or COMMENTARY, _unnumbered(cell), cell)

    def _sentence(self, cell: Cell) -> Iterator[Field]:
        """The status that a paragraph states, after the name of what it rates unless that is the heading."""
        block = cell.blocks[0]
        stated = stated_status(block.text)
        if stated is None:
            return
        subject = stated.subject.rpartition(", ")[2]
        words = {*folded_words(subject)} - _REFERS_BACK
        name = block.lead.rstrip(" :.–-")
        if name and not _is_label(name) and words.issubset(folded_words(name)):
            yield Field(HEADING, part_of(cell, name), cell)
        elif words.issubset(folded_words(self._heading)):
            if self._is_rated:
                return
        elif _opens_with_name(block.text, subject) and not labels_rating(" ".join(words)):
            yield Field(HEADING, part_of(cell, subject.removeprefix("The ")), cell)
        else:
            return
        yield Field(STATED, part_of(cell, stated.status), cell)


def _opens_with_name(text: str, subject: str) -> bool:
    """Whether a paragraph is about the subject of a statement, and does not only mention it."""
    return (
        text.startswith(subject) and subject.count(" ") < MAX_NAME_WORDS and not subject.endswith(("and", "but", "so"))
    )


def _is_label(text: str) -> bool:
    if len(text) > MAX_LABEL:
        return False
    is_usual = (
        ":" not in text
        and not text[-1:].isdecimal()
        and is_known_header(text)
        and column_role(text) not in ("title", "group")
    )
    return is_usual or labels_status(text)


def _unnumbered(cell: Cell) -> Cell:
    """A heading or paragraph without its number, which is the report's own."""
    return Cell(0, 0, [replace(cell.blocks[0], label=None)]) if cell.blocks[0].label else cell


def _rated_heading(cell: Cell, following: Block | None) -> list[Field]:
    """The name and status in a heading, in a plain line above a sentence, or in a paragraph's bold first words."""
    block = cell.blocks[0]
    is_above_text = following is not None and following.text.endswith(".") and not block.text.endswith(".")
    is_title = block.emphasised or (is_above_text and block.word_count <= MAX_NAME_WORDS)
    text = block.text if is_title else block.lead
    rated = rated_title(text)
    if rated is None or _is_label(rated.subject) or labels_rating(rated.subject):
        return []
    is_plain = is_title and not block.emphasised
    if rated.subject[:1].islower() or (is_plain and not text.startswith(rated.subject)):  # "Red - work has stopped"
        return []
    if following is None and heading_status(text):  # it rates the rows of a table
        return []
    parts = {HEADING: rated.subject, STATED: rated.status, COMMENTARY: block.text[len(text) :].lstrip(" :.–-")}
    return [Field(label, part_of(cell, words), cell) for label, words in parts.items() if words]
