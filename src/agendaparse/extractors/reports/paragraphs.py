"""Group the blocks of a section into paragraphs with their numbers, bullets and indented text."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.document.texts import text_of_blocks
from agendaparse.extractors.reports.flow_blocks import is_heading, is_numbered, share_typed_line
from agendaparse.extractors.reports.structure import BodyParagraph
from agendaparse.grammar import lazy_regex as regex

_DECIMAL = regex.compile(r"\(?\d{1,3}(?:\.\d{1,3})+[a-z]?[.):]?")
_INDENT_PT = 4.0  # from a number to the later paragraphs under it, at least


def paragraphs_of(blocks: Sequence[Block]) -> list[BodyParagraph]:
    """Group blocks into paragraphs, each with its bullets, lettered points and indented text."""
    found: list[BodyParagraph] = []
    numbering = _numbering(blocks)
    row: int | None = None
    for block in blocks:
        beside = row == block.position.row and block.position.row_index > 0 and bool(found)
        row = block.position.row
        if beside:
            _append_beside(found[-1], block)
        elif block.label is not None and numbering is not None and _label_kind(block) == numbering:
            found.append(BodyParagraph(block.numeral, [block.text], block, blocks=list(block.sources)))
        elif block.label is not None:
            if not found:
                found.append(BodyParagraph(None, [], block))
            found[-1].bullets.append(block.full_text)
            found[-1].blocks.extend(block.sources)
        elif found and _continues_paragraph(block, found, numbering):
            found[-1].texts.append(block.text)
            found[-1].blocks.extend(block.sources)
        else:
            found.append(BodyParagraph(None, [block.text], block, blocks=list(block.sources)))
    return found


def _append_beside(paragraph: BodyParagraph, block: Block) -> None:
    """Append a block to the paragraph that is to its left in the same row."""
    if paragraph.bullets:
        paragraph.bullets[-1] = f"{paragraph.bullets[-1]} {block.full_text}"
    else:
        paragraph.texts.append(block.full_text)
    paragraph.blocks.extend(block.sources)


def _numbering(blocks: Sequence[Block]) -> str | None:
    """The kind of label that numbers the paragraphs: that of the first, or "decimal" if "1.1" follows "1"."""
    numbered = [
        (kind, block.numeral or "") for block in blocks if (kind := _label_kind(block)) in ("decimal", "number")
    ]
    if not numbered:
        return None
    first, number = numbered[0]
    under = any(kind == "decimal" and other.startswith(f"{number}.") for kind, other in numbered)
    return "decimal" if under else first


def _label_kind(block: Block) -> str | None:
    label = block.label or ""
    if block.bullet:
        return None
    if _DECIMAL.fullmatch(label):
        return "decimal"
    return "number" if is_numbered(block) and not label.startswith("(") else "letter"


def _continues_paragraph(block: Block, found: Sequence[BodyParagraph], numbering: str | None) -> bool:
    """Whether text without a number continues the numbered paragraph above it.

    In a section whose every paragraph is numbered it does; where a list of numbers is among plain paragraphs, only
    text indented from the number does.
    """
    if block.after_line_break and not found[-1].bullets:
        return True
    if found[-1].number is None:
        return False
    if numbering == "decimal" or found[0].number is not None:
        return True
    first = found[-1].first
    if block.number_left is None or first.number_left is None or block.lines[0].page != first.lines[-1].page:
        return False
    return block.number_left > first.number_left + _INDENT_PT


def running_text_of(blocks: Sequence[Block]) -> str:
    """The text of blocks with the marks of their lists, without paragraph numbers."""
    printed: list[Block] = []
    entries = 0  # of the numbered list that is open
    for at, block in enumerate(blocks):
        if _label_kind(block) not in ("decimal", "number"):
            printed.append(block)
            continue
        if block.numeral == "1" and printed and _may_introduce_list(printed[-1]):
            entries = 1
        elif entries and block.numeral == str(entries + 1):
            entries += 1
        else:
            entries = 0
        keeps_number = entries > 0 or _is_in_typed_row(blocks, at)
        printed.append(block if keeps_number else replace(block, kind="paragraph", label=None))
    return text_of_blocks(printed)


def _is_in_typed_row(blocks: Sequence[Block], at: int) -> bool:
    """Whether the number of a block is rather a figure in a row: it follows another cell, or a figure follows it."""
    block = blocks[at]
    if block.text[:1].isdecimal() and not any(map(str.isalpha, block.text)):
        return True
    if at == 0 or block.text.endswith("."):  # a numbered sentence may have its heading at the side
        return False
    before = blocks[at - 1]
    is_next_cell = block.position.follows_in_row and before.position.row == block.position.row
    return is_next_cell or share_typed_line(before, block)


def _may_introduce_list(block: Block) -> bool:
    """Whether a block is an unfinished sentence, such as "There are two costs:"."""
    return not block.text.endswith(".") and not is_heading(block)
