"""Helpers for the blocks of a report's flow. A piece is a working copy of a block, with its row and column."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache

from agendaparse.document import Block, Position, Table
from agendaparse.document.position import STANDALONE
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import (
    HeadingText,
    PartKind,
    heading_kind,
    read_heading,
    split_number,
    split_run_in,
    tidy_heading,
)
from agendaparse.grammar.values import has_digits

_LEADER = regex.compile(r"\s*(?:\.\s?){4,}\s*|\s*(?:…\s?){2,}")
_LETTER = regex.compile(r"\p{L}{2}")
_BRACKETED = regex.compile(r"\s*\([^()]{2,40}\)")
_ADDRESS = regex.compile(r"(?:mailto:|https?:|www\.)|\S@\S")
_OF_AGENDA = regex.compile(r"(?:agenda\s+)?(?:item|eitem)\b", regex.IGNORECASE)
_RAISED = regex.compile(r"[¹²³⁴-⁹⁰]+\s?\p{Lu}")
_PARAGRAPH_NUMBER = regex.compile(r"\(?\d{1,3}(?:\.\d{1,3}){0,4}[a-z]?[.):]?")


Flow = list[Block | Table]


def piece_of(block: Block, position: Position = STANDALONE) -> Block:
    """A block of the page as a piece: a copy without the dots that lead to a page number."""
    piece = block.copy(position)
    if "...." in piece.text or ". . ." in piece.text or "……" in piece.text:
        piece.text = _LEADER.sub(" ", piece.text).strip()
    if piece.label and _OF_AGENDA.match(piece.label):  # "Agenda item 7: Skate park" counts no paragraph
        piece.text, piece.label = f"{piece.label} {piece.text}".strip(), None
        piece.kind = "heading" if block.kind == "heading" else "paragraph"
    return piece


def is_entire(piece: Block) -> bool:
    """Whether a piece has all the words of its block, so that its lines are theirs."""
    return piece.text == piece.sources[0].text


def is_numbered(piece: Block) -> bool:
    """Whether the label of a piece is a number that a paragraph or heading of a report may have."""
    return piece.label is not None and _PARAGRAPH_NUMBER.fullmatch(piece.label) is not None


def is_footnote(piece: Block) -> bool:
    """Whether a piece opens with a raised figure, as footnotes do."""
    if not piece.lines and _RAISED.match(piece.text):
        return True
    start = piece.label or piece.sources[0].text[:2]
    if not has_digits(start[:1]) or not piece.lines:
        return False
    runs = [run for run in piece.lines[0].runs if run.text.strip()][:2]
    if len(runs) < 2 or not has_digits(runs[0].text.strip()[:1]):
        return False
    return runs[0].superscript or runs[0].style.size <= 0.75 * runs[1].style.size


def known_heading(piece: Block) -> HeadingText | None:
    """What stands under a piece, where its words are those of a known heading."""
    return _known_heading(piece.text)


@lru_cache(maxsize=512)  # each step of the walk through a report asks
def _known_heading(text: str) -> HeadingText | None:
    return read_heading(split_number(text)[1])


def kind_headed(piece: Block) -> PartKind | None:
    """The kind of part that the words of a piece head."""
    return says.kind if (says := known_heading(piece)) is not None else None


def run_in_heading(piece: Block) -> tuple[str, str] | None:
    """The heading of a known part that a piece opens with, and what is said behind it."""
    told = piece.lead != "" and read_heading(piece.lead) is not None
    bold = (piece.lead, piece.text.removeprefix(piece.lead).strip(" :-–")) if told else None
    return split_run_in(piece.text) or bold


def run_in_kind(piece: Block) -> PartKind | None:
    """The kind of section whose heading runs on into a block."""
    split = run_in_heading(piece)
    return heading_kind(split[0]) if split is not None else None


def rows_of(pieces: Sequence[Block]) -> Iterator[list[Block]]:
    """The pieces by visual row."""
    group: list[Block] = []
    for piece in pieces:
        if group and piece.position.row != group[0].position.row:
            yield group
            group = []
        group.append(piece)
    if group:
        yield group


def stem(number: str | None) -> str:
    """What the numbers under that of a heading begin with: 4 for both 4 and 4.00."""
    return regex.sub(r"\.0+$", "", number or "")


def same_text(piece: Block, text: str, label: str | None = None) -> Block:
    """The piece with other words: what is left when its heading was taken off."""
    return replace(piece, text=text, label=label)


def is_heading(piece: Block) -> bool:
    """Whether a piece is a heading, by tag, style or words."""
    text = piece.text
    if not text or piece.position.grid == "form" or piece.bullet or not _LETTER.search(text):
        return False
    if piece.kind == "heading":
        return not _ADDRESS.search(text) and piece.word_count <= 32
    if piece.word_count > 14:
        return False
    if piece.lead and _BRACKETED.fullmatch(text.removeprefix(piece.lead)):
        return True  # a reference behind it is not bold
    strong = piece.bold or piece.underlined
    if strong and (
        (piece.position.grid == "text" and text[-1] not in ".:;,?")
        or (piece.position.grid == "layout" and is_numbered(piece))
    ):
        return True
    if strong and text[-1] in ".:" and not piece.links:
        return known_heading(piece) is not None or (piece.bold and text[-1] == ":")
    if kind_headed(piece) not in (None, "topic"):
        return strong or piece.italic or (len(piece.lines) < 2 and (not piece.lines or text[-1] not in ".,;-–"))
    return False


def heading_words(piece: Block) -> tuple[str | None, str]:
    """Number and words of a heading."""
    number, text = split_number(piece.text)
    return piece.numeral or number, tidy_heading(text)


def run_in_topic(piece: Block) -> tuple[str, str] | None:
    """The kind that a paragraph opens with, before a colon or dash, or in bold, and what is said of it."""
    rest = piece.text.removeprefix(piece.lead).strip(" :-–")
    bold = (piece.lead.strip(" :-–"), rest) if piece.lead and rest and piece.lead != piece.text else None
    return split_run_in(piece.text) or bold
