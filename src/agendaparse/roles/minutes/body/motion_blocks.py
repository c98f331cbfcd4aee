"""Motions that are set out as a block: a caption, the movers, the wording, the voters and the outcome, in any order.

Each block of a minute is a line of labels and names (`motion_rows`), or text, or both. Consecutive
lines make the head of one motion. Its wording is the text below the head, up to the vote, or else the text above it.
The movers may also be the heading of the minute, or be named in a sentence below the caption and the wording.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.document import Block, RoleName, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motion_lines import (
    Part,
    Token,
    is_outcome_line,
    kind_of_caption,
    parts_of,
    person_named,
)
from agendaparse.grammar.debates.motions import MotionKind, find_moves, has_move
from agendaparse.grammar.debates.movers import parse_movers_heading
from agendaparse.grammar.debates.narrative import is_afterword, is_narrative, is_operative, is_recital, is_vote_line
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import find_roll, parse_side
from agendaparse.grammar.debates.votes import Outcome, outcome_of
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.numbers.labels import follows
from agendaparse.layout.page_breaks import is_footnote
from agendaparse.roles.minutes.blocks import opening_cue_of
from agendaparse.roles.minutes.body.continuation import Continuation, starts_list
from agendaparse.roles.minutes.body.motion_rows import (
    CAPTIONS,
    LABELS,
    MotionHead,
    MotionRow,
    rows_of,
    starts_with_that,
)
from agendaparse.roles.minutes.body.quotations import starts_quotation

IN_HEADING = -1  # the index at which a motion starts if its movers are the heading of the minute
MAX_BLOCKS_ABOVE = 40  # between a caption and the movers below its wording
MAX_FRAME_COLUMNS = 3  # a wider table with movers is a register of motions
MAX_LEAD_IN_CHARS = 100  # of a line that names the body before a list: "The Harbour Committee:"

_VOTE_CAPTION = regex.compile(  # "Recorded vote:", "The vote was"
    r"(?:\W*\w+\W+){0,2}(?:vote|voting|division|result)(?:\s+was|\s+results?)?\W*", regex.IGNORECASE
)


@dataclass(slots=True)
class MotionBlock:
    """A motion that is set out as a block.

    Attributes:
        start, end: Its range of indexes in the body. A recorded vote and its outcome may follow `end`.
        head: The blocks with its caption and its movers.
        wording: The blocks of its wording, without any labels that share them.
        cue: The caption that makes it a resolution, or None.
        is_moved: Whether it names a mover or says that it was moved.
        stated: The outcome that is printed in `head` or at the end of the wording, or "".
        outcome: That outcome, or else the first that is declared below it.
        is_closed: Whether a vote or an outcome directly follows its wording.
    """

    start: int
    end: int
    head: list[Block] = field(default_factory=list)
    wording: list[Block] = field(default_factory=list)
    kind: MotionKind = "original"
    cue: Token | None = None
    proposer: PersonText | None = None
    seconder: PersonText | None = None
    is_moved: bool = False
    stated: str = ""
    outcome: Outcome | None = None
    is_closed: bool = False


def find_motion_blocks(
    heading: Block | None, body: Sequence[Block], attending: Sequence[PersonText]
) -> list[MotionBlock]:
    """Return the motions of a minute that are set out as blocks, in printed order."""
    rows = [row for index in range(len(body)) for row in rows_of(body, index, attending)]
    movers = parse_movers_heading(heading.text, attending) if heading is not None else None
    found = [_motion_under_heading(heading, movers, rows)] if heading is not None and movers is not None else []
    at = free = sum(row.index < one.end for one in found for row in rows)  # `free` is the first row not yet taken
    while at < len(rows):
        head = MotionHead(rows, at) if rows[at].tokens else None
        motion = _motion(rows, head, free, attending) if head is not None and head.end > at else None
        if motion is None:
            at += 1
            continue
        found.append(motion)
        while at < len(rows) and rows[at].index < motion.end:
            at += 1
        free = at
    return found


def motion_above(body: Sequence[Block], start: int, end: int, attending: Sequence[PersonText]) -> MotionBlock | None:
    """Return the caption and the wording between two indexes, for movers who are named in a sentence at `end`."""
    first = max(start, end - MAX_BLOCKS_ABOVE)
    rows = [row for index in range(first, end) for row in rows_of(body, index, attending)]
    for at in reversed(range(len(rows))):
        if any(token.part is Part.CAPTION for token in rows[at].caption):
            return _describe(MotionBlock(rows[at].index, end, wording=_text_in(rows[at + 1 :])), rows[at].caption, ())
    return None


def frames_motion(table: Table) -> bool:
    """Return whether a table only lays out a motion: it is narrow, and has a line with the movers or with a cue."""
    if table.width > MAX_FRAME_COLUMNS:
        return False
    found = {part for cell in table.cells for block in cell.blocks for part in parts_of(block.text)}
    return {Part.MOVER, Part.SECONDER} <= found or {Part.CUE, Part.SLASH, Part.OUTCOME} <= found


def _motion(
    rows: Sequence[MotionRow], head: MotionHead, free: int, attending: Sequence[PersonText]
) -> MotionBlock | None:
    """The motion of a head; None if it is only a caption, or is better read as a sentence."""
    motion = MotionBlock(rows[head.start].index, rows[head.end - 1].index + 1, is_moved=head.is_moved)
    motion.head = list({row.index: row.block for row in rows[head.start : head.end]}.values())
    end, closed = _wording_below(rows, head.end)
    may_be_above = motion.is_moved and (end == head.end or not head.first(*CAPTIONS))
    above = _wording_above(rows, free, head.start) if may_be_above else head.start
    tokens = list(head.tokens)
    if end > head.end and (above == head.start or (closed and not head.first(Part.OUTCOME))):
        tokens += _take_wording(motion, rows, head.end, end)
        motion.is_closed = closed
        if (agreed := head.first(Part.OUTCOME)) is not None and agreed.text.lower() == "agreed":
            tokens.append(Token(Part.CUE, agreed.text))  # above the wording, it introduces a decision
    elif above < head.start:
        caption = rows[above].caption
        motion.wording = _text_in(rows[above + bool(caption) : head.start])
        motion.start, motion.is_closed, end = rows[above].index, head.first(Part.OUTCOME) is not None, head.end
        motion.head[:0] = [rows[above].block] if caption else []
        tokens[:0] = caption
    _describe(motion, tokens, rows[end:])
    motion.proposer, motion.seconder = (
        person_named(name, attending) if (name := head.names.get(label)) else None
        for label in (Part.MOVER, Part.SECONDER)
    )
    if head.names.get(Part.MOVER) == head.names.get(Part.SECONDER):  # a misprint, which the checks report
        motion.seconder = None
    return motion if _is_set_out(motion, rows[head.start : head.end], attending) else None


def _motion_under_heading(
    heading: Block, movers: tuple[PersonText, PersonText], rows: Sequence[MotionRow]
) -> MotionBlock:
    """The motion of a minute headed only by its movers ("S. Ash, J. Elm:"): all the text down to the outcome."""
    motion = MotionBlock(IN_HEADING, 0, [heading], proposer=movers[0], seconder=movers[1], is_moved=True)
    end = next((at for at, row in enumerate(rows) if row.parts == {Part.OUTCOME}), len(rows))
    return _describe(motion, _take_wording(motion, rows, 0, end) if end else (), rows[end:])


def _take_wording(motion: MotionBlock, rows: Sequence[MotionRow], start: int, end: int) -> tuple[Token, ...]:
    """End a motion with some rows as its wording, and return the tokens after them in the same block."""
    motion.wording, motion.end = [row.block for row in rows[start:end]], rows[end - 1].index + 1
    return rows[end].tokens if end < len(rows) and rows[end].index < motion.end else ()


def _text_in(rows: Sequence[MotionRow]) -> list[Block]:
    return [row.block for row in rows if not row.parts]


def _describe(motion: MotionBlock, tokens: Sequence[Token], below: Sequence[MotionRow]) -> MotionBlock:
    """Give a motion the kind, cue and outcome that its lines state."""
    printed = {token.part: token for token in tokens}
    captions = [kind_of_caption(token.text) for token in tokens if token.part is Part.CAPTION]
    motion.kind = next((kind for kind in captions if kind != "original"), "original")
    motion.stated = printed[Part.OUTCOME].text if Part.OUTCOME in printed else ""
    motion.outcome = outcome_of(motion.stated) or _outcome_below(below)
    motion.cue = printed.get(Part.CUE) or (printed.get(Part.ADVICE) if motion.outcome == "carried" else None)
    return motion


def _is_set_out(motion: MotionBlock, head: Sequence[MotionRow], attending: Sequence[PersonText]) -> bool:
    """Whether the parts make a motion that the readers of sentences and of decisions would not read as well."""
    if motion.proposer is None:
        return motion.is_closed and motion.outcome is not None and (motion.is_moved or motion.cue is not None)
    if motion.is_closed or (motion.cue is not None and motion.wording):
        return True
    with_movers = [row for row in head if row.parts - CAPTIONS - {Part.OUTCOME, Part.SERIAL}]
    if len(with_movers) == 1 and any(move.proposer for move in find_moves(with_movers[0].block.text, attending)):
        return False
    return bool(motion.wording or motion.outcome or any(row.parts & LABELS for row in head))


def _wording_below(rows: Sequence[MotionRow], start: int) -> tuple[int, bool]:
    """Return the row after the wording that starts at a row, and whether its vote or outcome is there."""
    is_marked = start < len(rows) and _starts_wording(rows[start])
    end = start + is_marked
    while end < len(rows) and not _ends_wording(rows[end]):
        end += 1
    if start < end < len(rows) and _is_vote(rows[end]) and not _is_between_clauses(rows, end):
        return end, True
    if not is_marked:
        return start, False
    first, *rest = (row.block for row in rows[start:end])
    if any(block.text.endswith("as follows:") for block in (first, *rest[:1])):  # a schedule, whatever its wording
        return end, False
    return start + 1 + len(Continuation(first, first.full_text, frozenset(), lambda _: False).read(rest)), False


def _is_between_clauses(rows: Sequence[MotionRow], at: int) -> bool:
    """Whether a row is the vote on one clause, and the next clause is below it."""
    above, below = rows[at - 1].block.number, rows[at + 1].block.number if at + 1 < len(rows) else None
    return above is not None and below is not None and follows(above, below) and is_vote_line(rows[at].block.text)


def _wording_above(rows: Sequence[MotionRow], free: int, end: int) -> int:
    """Return the row at which the wording above a head starts, or its caption; `end` if there is none."""
    start = end
    for at in range(end - 1, max(free, end - MAX_BLOCKS_ABOVE) - 1, -1):
        row = rows[at]
        if row.caption and at + 1 < end and _starts_wording(rows[at + 1]):
            return at
        if _ends_wording(row) or (row.block.label is None and _has_decision_cue(row.block)):
            break
        if starts_with_that(row.block):
            start = at
    return start


def _starts_wording(row: MotionRow) -> bool:
    block = row.block
    if row.parts or block.table is not None or not block.text:
        return False
    if not starts_with_that(block) and has_move(block.text):
        return False
    if is_operative(block.text) or is_recital(block.text) or starts_quotation(block):
        return True
    if (cue := opening_cue_of(block)) is not None:
        return cue.verb == "recommended" and not cue.capitals
    is_lead_in = block.text.endswith(":") and len(block.text) <= MAX_LEAD_IN_CHARS
    return (is_lead_in or starts_list(block)) and not _ends_wording(row)


def _ends_wording(row: MotionRow) -> bool:
    block = row.block
    if row.parts or _is_vote(row):
        return True
    if block.table is not None or starts_with_that(block) or is_recital(block.text):
        return False
    if has_move(block.text) or block.has_role(RoleName.CLOSING) or is_footnote(block):
        return True
    is_note = is_afterword(block.text) and not block.text.lower().startswith("note")
    caption, colon, _ = block.text.partition(":")
    is_section = bool(colon) and caption.isupper() and " " in caption and not is_operative(block.text)
    starts_sentence = block.label is None and not block.text[:1].islower()
    return starts_sentence and (is_narrative(block.text) or is_note or is_section or _has_decision_cue(block))


def _has_decision_cue(block: Block) -> bool:
    cue = opening_cue_of(block)
    return cue is not None and cue.formal and not cue.present_tense and not is_recital(block.text)


def _is_vote(row: MotionRow) -> bool:
    """Whether a row is an outcome, or the start of a vote."""
    block = row.block
    if row.parts:
        return row.parts == {Part.OUTCOME}
    if block.table is not None:
        return any(parse_side(cell.text) is not None for cell in block.table.rows[0])
    if block.bullet or is_operative(block.text):
        return False
    if _VOTE_CAPTION.fullmatch(block.text) or ((roll := find_roll(block.full_text)) is not None and not roll.start):
        return True
    return block.label is None and bool(find_results(block.text)) and not has_move(block.text)


def _outcome_below(rows: Sequence[MotionRow]) -> Outcome | None:
    """The first outcome that is declared before the next motion."""
    for row in rows[:MAX_BLOCKS_ABOVE]:
        text = row.block.text
        if is_outcome_line(text):
            return outcome_of(text)
        if row.parts & {*LABELS, *CAPTIONS, Part.SLASH} or has_move(text):
            break
        if row.block.table is None and (outcome := next((one.outcome for one in find_results(text)), None)):
            return outcome
    return None
