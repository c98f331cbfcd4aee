"""Group the blocks of a section into paragraphs with their numbers, bullets and indented text."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.roles.report.flow_blocks import is_numbered
from agendaparse.roles.report.structure import Paragraph

_DECIMAL = regex.compile(r"\(?\d{1,3}(?:\.\d{1,3})+[a-z]?[.):]?")
_DEEPER = 4.0  # points right of a number where its paragraph's further text stands


def paragraphs_of(blocks: Sequence[Block]) -> list[Paragraph]:
    """Paragraphs with what stands under each: bullets, lettered points, and text set in from its number."""
    found: list[Paragraph] = []
    scheme = _scheme(blocks)
    row: int | None = None
    for block in blocks:
        beside = row == block.position.row and block.position.row_index > 0 and bool(found)
        row = block.position.row
        if beside:
            _carry_on(found[-1], block)
        elif block.label is not None and scheme is not None and _kind(block) == scheme:
            found.append(Paragraph(block.numeral, [block.text], block, blocks=list(block.sources)))
        elif block.label is not None:
            if not found:
                found.append(Paragraph(None, [], block))
            found[-1].bullets.append(block.full_text)
            found[-1].blocks.extend(block.sources)
        elif found and _belongs(block, found, scheme):
            found[-1].texts.append(block.text)
            found[-1].blocks.extend(block.sources)
        else:
            found.append(Paragraph(None, [block.text], block, blocks=list(block.sources)))
    return found


def _carry_on(paragraph: Paragraph, block: Block) -> None:
    """What stands beside a paragraph in its row is read on with it."""
    if paragraph.bullets:
        paragraph.bullets[-1] = f"{paragraph.bullets[-1]} {block.full_text}"
    else:
        paragraph.texts.append(block.full_text)
    paragraph.blocks.extend(block.sources)


def _scheme(blocks: Sequence[Block]) -> str | None:
    """How paragraphs are numbered: as the first is, or as those are that count on below it ("1", "1.1")."""
    told = [(kind, block.numeral or "") for block in blocks if (kind := _kind(block)) in ("decimal", "number")]
    if not told:
        return None
    first, number = told[0]
    under = any(kind == "decimal" and other.startswith(f"{number}.") for kind, other in told)
    return "decimal" if under else first


def _kind(block: Block) -> str | None:
    label = block.label or ""
    if block.bullet:
        return None
    if _DECIMAL.fullmatch(label):
        return "decimal"
    return "number" if is_numbered(block) and not label.startswith("(") else "letter"


def _belongs(block: Block, found: Sequence[Paragraph], scheme: str | None) -> bool:
    """Whether text without a number goes on with the numbered paragraph above it.

    In a part whose every paragraph is numbered it does; where a list of numbers stands among plain paragraphs, only
    text set in from the number does.
    """
    if block.after_line_break and not found[-1].bullets:
        return True
    if found[-1].number is None:
        return False
    if scheme == "decimal" or found[0].number is not None:
        return True
    at = found[-1].first
    if block.number_left is None or at.number_left is None or block.lines[0].page != at.lines[-1].page:
        return False
    return block.number_left > at.number_left + _DEEPER


def text_of(blocks: Sequence[Block]) -> str:
    """The words of pieces in order, letters kept, paragraph numbers and bullets left out."""
    return " ".join(
        text for block in blocks if (text := block.text if _kind(block) in ("decimal", "number") else block.full_text)
    )
