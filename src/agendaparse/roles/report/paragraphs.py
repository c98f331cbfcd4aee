"""Group the blocks of a section into paragraphs with their numbers, bullets and indented text."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.roles.report.pieces import is_numbered
from agendaparse.roles.report.structure import Paragraph

_DECIMAL = regex.compile(r"\(?\d{1,3}(?:\.\d{1,3})+[a-z]?[.):]?")
_DEEPER = 4.0  # points right of a number where its paragraph's further text stands


def paragraphs_of(pieces: Sequence[Block]) -> list[Paragraph]:
    """Paragraphs with what stands under each: bullets, lettered points, and text set in from its number."""
    found: list[Paragraph] = []
    scheme = _scheme(pieces)
    row: int | None = None
    for piece in pieces:
        beside = row == piece.position.row and piece.position.row_index > 0 and bool(found)
        row = piece.position.row
        if beside:
            _carry_on(found[-1], piece)
        elif piece.label is not None and scheme is not None and _kind(piece) == scheme:
            found.append(Paragraph(piece.numeral, [piece.text], piece, blocks=list(piece.sources)))
        elif piece.label is not None:
            if not found:
                found.append(Paragraph(None, [], piece))
            found[-1].bullets.append(piece.full_text)
            found[-1].blocks.extend(piece.sources)
        elif found and _belongs(piece, found, scheme):
            found[-1].texts.append(piece.text)
            found[-1].blocks.extend(piece.sources)
        else:
            found.append(Paragraph(None, [piece.text], piece, blocks=list(piece.sources)))
    return found


def _carry_on(paragraph: Paragraph, piece: Block) -> None:
    """What stands beside a paragraph in its row is read on with it."""
    if paragraph.bullets:
        paragraph.bullets[-1] = f"{paragraph.bullets[-1]} {piece.full_text}"
    else:
        paragraph.texts.append(piece.full_text)
    paragraph.blocks.extend(piece.sources)


def _scheme(pieces: Sequence[Block]) -> str | None:
    """How paragraphs are numbered: as the first is, or as those are that count on below it ("1", "1.1")."""
    told = [(kind, piece.numeral or "") for piece in pieces if (kind := _kind(piece)) in ("decimal", "number")]
    if not told:
        return None
    first, number = told[0]
    under = any(kind == "decimal" and other.startswith(f"{number}.") for kind, other in told)
    return "decimal" if under else first


def _kind(piece: Block) -> str | None:
    label = piece.label or ""
    if piece.bullet:
        return None
    if _DECIMAL.fullmatch(label):
        return "decimal"
    return "number" if is_numbered(piece) and not label.startswith("(") else "letter"


def _belongs(piece: Block, found: Sequence[Paragraph], scheme: str | None) -> bool:
    """Whether text without a number goes on with the numbered paragraph above it.

    In a part whose every paragraph is numbered it does; where a list of numbers stands among plain paragraphs, only
    text set in from the number does.
    """
    if piece.after_line_break and not found[-1].bullets:
        return True
    if found[-1].number is None:
        return False
    if scheme == "decimal" or found[0].number is not None:
        return True
    at = found[-1].first
    if piece.number_left is None or at.number_left is None or piece.lines[0].page != at.lines[-1].page:
        return False
    return piece.number_left > at.number_left + _DEEPER


def text_of(pieces: Sequence[Block]) -> str:
    """The words of pieces in order, letters kept, paragraph numbers and bullets left out."""
    return " ".join(
        text for piece in pieces if (text := piece.text if _kind(piece) in ("decimal", "number") else piece.full_text)
    )
