"""Group the blocks of a minute into paragraphs. Lists and lettered clauses belong to the paragraph above them."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from statistics import median_high

from agendaparse.document import Block
from agendaparse.document.texts import text_of_blocks
from agendaparse.extractors.minutes.block_roles import SIGNING
from agendaparse.extractors.minutes.blocks import is_standalone_cue, opening_cue_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.cues import announces_decision
from agendaparse.grammar.numbers.labels import Label, follows
from agendaparse.layout.page_breaks import is_footnote

FIRST_NUMBER_WINDOW = 4  # blocks at the start of a minute in which numbered paragraphs must begin

_LEAD_IN = regex.compile(r"(?:[:;,]|\b(?:that|to|as\s+follows))[\s\"“]*[-–—]?$", regex.IGNORECASE)


@dataclass(slots=True)
class ItemParagraph:
    """A top-level paragraph: its number and its blocks."""

    label: str | None
    blocks: list[Block] = field(default_factory=list)

    @property
    def text(self) -> str:
        """Its text without its own number."""
        first, *rest = self.blocks
        first_text = first.text if self.label is not None else first.full_text
        return text_of_blocks(rest, first_text)


def group_paragraphs(body: Sequence[Block], number: str | None) -> list[ItemParagraph]:
    """Return the top-level paragraphs of a minute.

    Args:
        body: The blocks under its heading. Tables and signatures are skipped.
        number: The minute's own number: "12.1" is a paragraph of minute 12.
    """
    paragraphs: list[ItemParagraph] = []
    numbered = _has_numbered_paragraphs(body, number)
    last: Label | None = None
    above: Block | None = None
    for block in body:
        if block.table is not None or block.role is SIGNING:
            above = None
            continue
        label = block.number
        if numbered and label is not None and _is_paragraph_number(label, last, above, number):
            paragraphs.append(ItemParagraph(label.value, [block]))
            last = label
        elif not paragraphs or _starts_unnumbered_paragraph(block, last, above):
            paragraphs.append(ItemParagraph(None, [block]))
        else:
            paragraphs[-1].blocks.append(block)
        above = block
    return paragraphs


def footnotes_last(body: Sequence[Block]) -> list[Block]:
    """Return the blocks of a minute with its footnotes at the end, so that they interrupt no list."""
    size = median_high([block.size for block in body] or [0])
    return sorted(body, key=lambda block: is_footnote(block, size))


def paragraph_starts(paragraphs: Sequence[ItemParagraph]) -> set[int]:
    """Return the ids of the blocks that start a numbered paragraph."""
    return {id(paragraph.blocks[0]) for paragraph in paragraphs if paragraph.label is not None}


def _has_numbered_paragraphs(body: Sequence[Block], number: str | None) -> bool:
    first = [block for block in body if block.table is None][:FIRST_NUMBER_WINDOW]
    return any(
        block.number is not None and _is_paragraph_number(block.number, None, above, number)
        for above, block in zip([None, *first], first, strict=False)
    )


def _is_paragraph_number(label: Label, last: Label | None, above: Block | None, number: str | None) -> bool:
    """Whether a label numbers a paragraph rather than a clause, given the last such number and the block above."""
    if label.kind not in ("number", "decimal"):
        return False
    if label.kind == "decimal" and number is not None and label.value.startswith(f"{number}."):
        return True
    if last is not None:
        if above is not None and is_standalone_cue(above):
            return False
        return label.kind == last.kind and label.style == last.style and follows(last, label)
    if label.style == "(" or (above is not None and _introduces_list(above)):
        return False
    return label.value == "1" or label.kind == "decimal"


def _introduces_list(block: Block) -> bool:
    return _LEAD_IN.search(block.text) is not None or announces_decision(block.text) or is_standalone_cue(block)


def _starts_unnumbered_paragraph(block: Block, last: Label | None, above: Block | None) -> bool:
    if block.bullet or block.label is not None:
        return False
    if last is None and not block.after_line_break:
        return True
    return opening_cue_of(block) is not None and not (above and _LEAD_IN.search(above.text))
