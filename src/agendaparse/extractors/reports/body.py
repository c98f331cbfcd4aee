"""The body of a report: headed parts with their paragraphs and bullets."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.models.report import Part, ReportParagraph
from agendaparse.roles.report.anatomy import Section
from agendaparse.roles.report.pieces import is_numbered

_DECIMAL = regex.compile(r"\(?\d{1,3}(?:\.\d{1,3})+[a-z]?[.):]?")
_DEEPER = 4.0  # points right of a number where its paragraph's further text stands


@dataclass
class _Draft:
    number: str | None
    texts: list[str]
    at: Block
    bullets: list[str] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)


def part_of(section: Section, pieces: Sequence[Block], ctx: Context) -> Part:
    """A part of the body: its heading, and its paragraphs.

    Args:
        section: The section it is.
        pieces: What of its text belongs to the body (all of it, or what no other field took).
        ctx: For citing.
    """
    drafts = paragraphs_of(pieces)
    blocks = list(section.heading.sources) if section.heading is not None else []
    blocks += [block for draft in drafts for block in draft.blocks]
    return Part(
        number=section.number,
        heading=section.words,
        level=section.level,
        paragraphs=tuple(
            ReportParagraph(
                number=draft.number, text=" ".join(t for t in draft.texts if t), bullets=tuple(draft.bullets),
                where=ctx.where(draft.blocks),
            )
            for draft in drafts
        ),
        where=ctx.where(blocks),
    )  # fmt: skip


def paragraphs_of(pieces: Sequence[Block]) -> list[_Draft]:
    """Paragraphs with what stands under each: bullets, lettered points, and text set in from its number."""
    drafts: list[_Draft] = []
    scheme = _scheme(pieces)
    row: int | None = None
    for piece in pieces:
        beside = row == piece.seat.row and piece.seat.place > 0 and bool(drafts)
        row = piece.seat.row
        if beside:
            _carry_on(drafts[-1], piece)
        elif piece.label is not None and scheme is not None and _kind(piece) == scheme:
            drafts.append(_Draft(piece.numeral, [piece.text], piece, blocks=list(piece.sources)))
        elif piece.label is not None:
            if not drafts:
                drafts.append(_Draft(None, [], piece))
            drafts[-1].bullets.append(piece.whole)
            drafts[-1].blocks.extend(piece.sources)
        elif drafts and _belongs(piece, drafts, scheme):
            drafts[-1].texts.append(piece.text)
            drafts[-1].blocks.extend(piece.sources)
        else:
            drafts.append(_Draft(None, [piece.text], piece, blocks=list(piece.sources)))
    return drafts


def _carry_on(draft: _Draft, piece: Block) -> None:
    """What stands beside a paragraph in its row is read on with it."""
    if draft.bullets:
        draft.bullets[-1] = f"{draft.bullets[-1]} {piece.whole}"
    else:
        draft.texts.append(piece.whole)
    draft.blocks.extend(piece.sources)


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


def _belongs(piece: Block, drafts: Sequence[_Draft], scheme: str | None) -> bool:
    """Whether text without a number goes on with the numbered paragraph above it.

    In a part whose every paragraph is numbered it does; where a list of numbers stands among plain paragraphs, only
    text set in from the number does.
    """
    if piece.broken and not drafts[-1].bullets:
        return True
    if drafts[-1].number is None:
        return False
    if scheme == "decimal" or drafts[0].number is not None:
        return True
    at = drafts[-1].at
    if piece.edge is None or at.edge is None or piece.lines[0].page != at.lines[-1].page:
        return False
    return piece.edge > at.edge + _DEEPER


def text_of(pieces: Sequence[Block]) -> str:
    """The words of pieces in order, letters kept, paragraph numbers and bullets left out."""
    return " ".join(
        text for piece in pieces if (text := piece.text if _kind(piece) in ("decimal", "number") else piece.whole)
    )
