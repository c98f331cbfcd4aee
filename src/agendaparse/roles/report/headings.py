"""Detect headings that have no emphasis, from their numbers and the text around them."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Table
from agendaparse.grammar.names.posts import named
from agendaparse.grammar.numbers.labels import counts_on
from agendaparse.roles.report.pieces import Flow, is_heading, is_numbered, kind_headed, known_heading, rows_of, stem
from agendaparse.roles.series import figures_of

_MOST = 14  # words of a heading
_PARAGRAPH = 15  # words of a paragraph, at least


def mark_plain_headings(flow: Flow) -> None:
    """Take short lines for headings where paragraphs count on below them, or where they part the paragraphs of a text.

    The latter only where most headings that their words tell are as plain.
    """
    rows = list(rows_of([item for item in flow if isinstance(item, Block)]))
    near = zip(rows, rows[1:], rows[2:], strict=False)
    short = [(above[-1], row[0], below[0]) for above, row, below in near if len(row) == 1 and _is_short(row[0])]
    found = _counted([(piece, below) for _, piece, below in short if is_numbered(piece)], flow)
    known = [
        row[0] for row in rows if is_heading(row[0]) and known_heading(row[0]) is not None and not is_numbered(row[0])
    ]
    if 2 * sum(map(_is_plain, known)) > len(known):
        found += [piece for above, piece, below in short if _parts(above, piece, below)]
    found += [
        piece for above, piece, _ in short if (kind_headed(above), kind_headed(piece)) == ("implications", "topic")
    ]
    edges = {row[0].number_left or 0.0 for row in rows if is_heading(row[0])}
    found += [piece for _, piece, below in short if _slopes(piece, below) and any(_near(piece, x0) for x0 in edges)]
    for piece in found:
        piece.kind = "heading"


def _counted(short: Sequence[tuple[Block, Block]], flow: Flow) -> list[Block]:
    """Lines whose numbers count up as those of headings do: paragraphs count on below one, or its words are known."""
    over_table = {id(one) for one, below in pairwise(flow) if isinstance(below, Table)}
    first = {id(piece) for piece, below in short if _counts_under(below, piece)}
    plain = all(_is_plain(piece) for piece, _ in short if is_heading(piece))
    told = [piece for piece, _ in short if id(piece) in first or (plain and is_heading(piece))]
    found: list[Block] = []
    for piece, below in short:
        listed = counts_on(piece.label, below.label) and below.word_count < _PARAGRAPH
        text_under = id(piece) in first or id(piece) in over_table or not listed
        turn, *last = (figures_of(stem(one.numeral)) for one in (piece, *found[-1:]))
        again = id(piece) not in first and bool(last) and turn <= last[0]  # in a list of its own
        if text_under and not again and any(_counts_with(piece, one) for one in told):
            found.append(piece)
    return found


def _is_short(piece: Block) -> bool:
    """Whether a line has the words of a heading: few, and no sentence."""
    text = piece.text
    if (
        piece.word_count > _MOST
        or len(piece.lines) > 2
        or piece.bullet
        or piece.position.grid not in (None, "layout", "text")
    ):
        return False
    return text[:1].isupper() and (text[-1].isalnum() or text[-1] in ")?")


def _near(piece: Block, x0: float) -> bool:
    """Whether a piece begins at an edge."""
    return abs((piece.number_left or 0.0) - x0) <= 3


def _is_plain(piece: Block) -> bool:
    """Whether nothing but its words tells a heading."""
    return piece.kind != "heading" and not any(piece.emphasis[1:]) and not piece.italic


def _slopes(piece: Block, below: Block) -> bool:
    """Whether a line is set apart by nothing but its slope from the text under it."""
    return piece.italic and not piece.label and len(piece.lines) == 1 and not (below.italic or is_heading(below))


def _counts_under(piece: Block, heading: Block) -> bool:
    """Whether a paragraph is the first under the number of a heading, as 4.1 is below 4."""
    return piece.numeral in (f"{stem(heading.numeral)}.1", f"{stem(heading.numeral)}.01")


def _counts_with(piece: Block, heading: Block) -> bool:
    """Whether a number stands where that of a heading does, and counts at its level."""
    same = stem(piece.numeral).count(".") == stem(heading.numeral).count(".")
    return same and _near(piece, heading.number_left or 0.0) and piece.emphasis == heading.emphasis


def _parts(above: Block, piece: Block, below: Block) -> bool:
    """Whether a line without a number stands between two paragraphs, the first of which has ended."""
    if (
        piece.label
        or ":" in piece.text
        or above.text[-1:] not in (".", "!", "?")
        or (known_heading(piece) is None and named(piece.text)[0])
    ):
        return False
    return is_numbered(below) or below.word_count >= _PARAGRAPH or below.text[-1:] == "."
