"""Motions that are set out as a block: a caption, the movers, the wording, the voters and the outcome, in any order.

Each block of a minute is a line of labels and names, or text, or both. Consecutive
lines make the head of one motion. Its wording is the text below the head, up to the vote, or else the text above it.
The movers may also be the heading of the minute, or be named in a sentence below the caption and the wording.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from agendaparse.document import Block, RoleName, Table
from agendaparse.extractors.minutes.blocks import opening_cue_of
from agendaparse.extractors.minutes.body.continuation import Continuation, starts_list
from agendaparse.extractors.minutes.body.quotations import is_quotation, starts_quotation
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motion_lines import (
    LinePart,
    Token,
    is_outcome_line,
    kind_of_caption,
    may_be_caption,
    parse_motion_line,
    parts_of,
    person_named,
    splits_movers,
    tail_start,
)
from agendaparse.grammar.debates.motions import MotionKind, find_moves, has_move
from agendaparse.grammar.debates.movers import parse_movers_heading
from agendaparse.grammar.debates.outcome_words import PLAIN_OUTCOME_WORDS
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import find_roll, parse_side
from agendaparse.grammar.debates.voters import is_known
from agendaparse.grammar.debates.votes import Outcome, outcome_of
from agendaparse.grammar.decisions.defeats import find_defeat
from agendaparse.grammar.decisions.paragraph_kinds import (
    is_afterword,
    is_narrative,
    is_operative,
    is_recital,
    is_vote_line,
)
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.numbers.labels import follows
from agendaparse.grammar.sentences import is_finished
from agendaparse.grammar.values import has_digits
from agendaparse.layout.page_breaks import is_footnote
from agendaparse.utils.grouping import join_consecutive

IN_HEADING = -1  # the index at which a motion starts if its movers are the heading of the minute
MAX_BLOCKS_ABOVE = 40  # between a caption and the movers below its wording
MAX_FRAME_COLUMNS = 3  # a wider table with movers is a register of motions
MAX_LEAD_IN_CHARS = 100  # of a line that names the body before a list: "The Harbour Committee:"

_VOTE_CAPTION = regex.compile(  # "Recorded vote:", "The vote was"
    r"(?:\W*\w+\W+){0,2}(?:vote|voting|division|result)(?:\s+was|\s+results?)?\W*", regex.IGNORECASE
)
_CAPTIONS = frozenset({LinePart.CUE, LinePart.ADVICE, LinePart.CAPTION})
_LABELS = frozenset({LinePart.MOVER, LinePart.SECONDER, LinePart.MOVERS})
_OUTCOME_WORDS = (*map(str.capitalize, PLAIN_OUTCOME_WORDS), "Carried unanimously", "Withdrawn", "Deferred", "Tabled")
_OUTCOME_ENDINGS = (*_OUTCOME_WORDS, *map(str.upper, _OUTCOME_WORDS), "Carried Unanimously")


@dataclass(frozen=True, slots=True)
class _MotionRow:
    """A line of labels and names, or else text. One block may give several rows."""

    index: int
    block: Block
    tokens: tuple[Token, ...] = ()

    @property
    def parts(self) -> set[LinePart]:
        """The kinds of its tokens; none for a lone name or number, which is text unless a head takes it."""
        parts = {token.part for token in self.tokens}
        return set() if parts in ({LinePart.NAME}, {LinePart.SERIAL}) else parts

    @property
    def caption(self) -> tuple[Token, ...]:
        """Its tokens as the caption above a motion's wording; none if it cannot be that."""
        if parts := self.parts:
            return self.tokens if parts & _CAPTIONS and parts <= _CAPTIONS | {LinePart.SERIAL} else ()
        return (Token(LinePart.CAPTION, self.block.text),) if may_be_caption(self.block.text) else ()


def join_movers(body: Sequence[Block]) -> list[Block]:
    """Join the line of a mover to that of the seconder, which may run on into the wording or the outcome."""

    def continues(above: Block, below: Block) -> bool:
        is_text = above.table is None and below.table is None and below.label is None
        return is_text and splits_movers(above.text, below.text)

    def join(above: Block, below: Block) -> Block:
        return replace(above, text=f"{above.text} {below.text}", lead="", sources=above.sources + below.sources)

    return join_consecutive(body, continues, join)


def _rows(body: Sequence[Block], start: int, end: int, attending: Sequence[PersonText]) -> list[_MotionRow]:
    """Return the rows of the blocks between two indexes."""
    rows: list[_MotionRow] = []
    for index in range(start, end):
        rows += _rows_of(body, index, attending, below_label=bool(rows and rows[-1].tokens))
    return rows


def _rows_of(
    body: Sequence[Block], index: int, attending: Sequence[PersonText], *, below_label: bool
) -> Iterator[_MotionRow]:
    """Yield the rows of one block: labels and names before its text, the text, and an outcome or movers after it."""
    block = body[index]
    line = parse_motion_line(block.text) if block.table is None else None
    if line is None and below_label and block.table is None:
        line = parse_motion_line(block.text, below_label=True)
    if line is not None and block.text[line.end : line.end + 1].islower() and _reports_debate(block.text):
        # It is a sentence, unless it is cued.
        line = line if index and LinePart.CUE in parts_of(body[index - 1].text) else None
    if line is not None and _is_plausible(line.tokens, attending, alone=line.end == len(block.text)):
        yield _MotionRow(index, block, line.tokens)
        if line.end == len(block.text):
            return
        block = replace(block, text=block.text[line.end :], label=None, number=None)
    is_wording = block.table is None and (block.number is not None or _starts_with_that(block))
    may_have_tail = (is_wording and is_operative(block.text)) or block.text.rstrip(".!").endswith(_OUTCOME_ENDINGS)
    cut = tail_start(block.text) if may_have_tail else len(block.text)
    tail = parse_motion_line(block.text[cut:]) if cut < len(block.text) else None
    if tail is None or not _is_plausible(tail.tokens, attending, alone=True):
        yield _MotionRow(index, block)
    else:
        yield _MotionRow(index, replace(block, text=block.text[:cut].rstrip()))
        yield _MotionRow(index, block, tail.tokens)


def _reports_debate(text: str) -> bool:
    """Whether a text names a mover, or goes on to a result: "It was moved and seconded that ... This was lost."."""
    return has_move(text) or (bool(find_moves(text)) and any(result.start for result in find_results(text)))


def _is_plausible(tokens: Sequence[Token], attending: Sequence[PersonText], *, alone: bool) -> bool:
    """Whether tokens are labels and people. Without a label, capitalised words may as well be a title."""
    parts = [token.part for token in tokens]
    names = [token.text for token in tokens if token.part is LinePart.NAME]
    if not _LABELS.isdisjoint(parts):
        return len(names) <= 2 and parts[0] is not LinePart.NAME  # not the sentence "Ash seconded the motion"
    if not names:
        return LinePart.SLASH not in parts and (alone or LinePart.SERIAL not in parts)
    if parts == [LinePart.NAME]:
        return alone
    is_pair = len(names) == 2 and parts.count(LinePart.SLASH) == 1
    known = [name for name in names if starts_with_person(name) or is_known(name, attending)]
    return bool(known) and (is_pair or (len(names) == 1 and LinePart.CUE in parts))


class _MotionHead:
    """The consecutive lines that belong to one motion, and the names that its labels take."""

    def __init__(self, rows: Sequence[_MotionRow], start: int) -> None:
        """Take the lines from the row at `start` on."""
        self.start = self.end = start
        self.tokens: list[Token] = []
        self.names: dict[LinePart, str] = {}  # by label; "" until the name is found
        while self.end < len(rows) and self._belongs(rows[self.end]):
            self._add(rows[self.end].tokens)
            self.end += 1

    @property
    def is_moved(self) -> bool:
        """Whether it names a mover, or says that the motion was moved and seconded."""
        return bool(self.names.get(LinePart.MOVER)) or len(self.names) == 2

    def first(self, *parts: LinePart) -> Token | None:
        """Return its first token of one of these kinds."""
        return next((token for token in self.tokens if token.part in parts), None)

    def _belongs(self, row: _MotionRow) -> bool:
        parts = row.parts
        if row.tokens and not parts:  # a name below its label, or a number below its caption
            return "" in self.names.values() if row.tokens[0].part is LinePart.NAME else bool(self.tokens)
        if not self.tokens:
            return bool(parts - {LinePart.OUTCOME, LinePart.SERIAL})
        starts_another = LinePart.SECONDER not in parts and bool(
            parts & {LinePart.MOVER, LinePart.MOVERS, LinePart.SLASH}
        )
        if (starts_another or LinePart.MOVER in parts or LinePart.CAPTION in parts) and self.names.get(LinePart.MOVER):
            return False
        return bool(parts) and self.first(LinePart.OUTCOME) is None

    def _add(self, tokens: Sequence[Token]) -> None:
        latest: LinePart | None = None  # the last label of this line, which takes a name before those above it
        for token in tokens:
            self.tokens.append(token)
            if token.part in (LinePart.MOVER, LinePart.MOVERS):
                self.names.setdefault(latest := LinePart.MOVER, "")
            if token.part in (LinePart.SECONDER, LinePart.MOVERS):
                self.names.setdefault(LinePart.SECONDER, "")
                latest = LinePart.SECONDER if token.part is LinePart.SECONDER else latest
            if token.part is LinePart.NAME:
                order = (latest or LinePart.MOVER, LinePart.MOVER, LinePart.SECONDER)
                if (label := next((part for part in order if not self.names.get(part)), None)) is not None:
                    self.names[label] = token.text


def _starts_with_that(block: Block) -> bool:
    """Return whether a block starts as the wording of most motions does."""
    return block.text[:5].lower() in ("that ", "that,")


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
    rows = _rows(body, 0, len(body), attending)
    movers = parse_movers_heading(heading.text, attending) if heading is not None else None
    found = [_motion_under_heading(heading, movers, rows)] if heading is not None and movers is not None else []
    at = free = sum(row.index < motion.end for motion in found for row in rows)  # `free` is the first row not yet taken
    while at < len(rows):
        head = _MotionHead(rows, at) if rows[at].tokens else None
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
    rows = _rows(body, max(start, end - MAX_BLOCKS_ABOVE), end, attending)
    for at in reversed(range(len(rows))):
        if any(token.part is LinePart.CAPTION for token in rows[at].caption):
            return _describe(MotionBlock(rows[at].index, end, wording=_text_in(rows[at + 1 :])), rows[at].caption, ())
    return None


def frames_motion(table: Table) -> bool:
    """Return whether a table only lays out a motion: it is narrow, and has a line with the movers or with a cue."""
    if table.width > MAX_FRAME_COLUMNS:
        return False
    if any(len(row) == 2 and row[0].text.upper().rstrip(" -") == "RESOLVED:" for row in table.rows[:1]):
        return True
    found = {part for cell in table.cells for block in cell.blocks for part in parts_of(block.text)}
    return {LinePart.MOVER, LinePart.SECONDER} <= found or {LinePart.CUE, LinePart.SLASH, LinePart.OUTCOME} <= found


def _motion(
    rows: Sequence[_MotionRow], head: _MotionHead, free: int, attending: Sequence[PersonText]
) -> MotionBlock | None:
    """The motion of a head; None if it is only a caption, or is better read as a sentence."""
    motion = MotionBlock(rows[head.start].index, rows[head.end - 1].index + 1, is_moved=head.is_moved)
    motion.head = list({row.index: row.block for row in rows[head.start : head.end]}.values())
    end, closed = _wording_below(rows, head.end)
    if closed and not head.is_moved and _loses_only_a_clause(rows, head, end):
        return None
    may_be_above = motion.is_moved and (end == head.end or not head.first(*_CAPTIONS))
    above = _wording_above(rows, free, head.start) if may_be_above else head.start
    limit = len(rows)  # of the rows that may have its outcome
    if _closes_business(rows, head, free):
        previous = head.start - 1
        above = min(above, previous if _starts_wording(rows[previous]) else head.start)
        if end > head.end:
            limit = head.end
        end = head.end
    tokens = list(head.tokens)
    prefers_below = (
        closed and not head.first(LinePart.OUTCOME) and (_starts_wording(rows[head.end]) or not rows[above].caption)
    )
    if end > head.end and (above == head.start or prefers_below):
        tokens += _take_wording(motion, rows, head.end, end)
        motion.is_closed = closed
        if (agreed := head.first(LinePart.OUTCOME)) is not None and agreed.text.lower() == "agreed":
            tokens.append(Token(LinePart.CUE, agreed.text))  # above the wording, it introduces a decision
    elif above < head.start:
        caption = rows[above].caption
        wording_start = above + 1 if caption else above
        motion.wording = _text_in(rows[wording_start : head.start])
        motion.start = rows[above].index
        motion.is_closed = head.first(LinePart.OUTCOME) is not None
        end = head.end
        motion.head[:0] = [rows[above].block] if caption else []
        tokens[:0] = caption
    _describe(motion, tokens, rows[end:limit])
    motion.proposer, motion.seconder = (
        person_named(name, attending) if (name := head.names.get(label)) else None
        for label in (LinePart.MOVER, LinePart.SECONDER)
    )
    if head.names.get(LinePart.MOVER) == head.names.get(LinePart.SECONDER):  # a misprint, which the checks report
        motion.seconder = None
    return motion if _is_set_out(motion, rows[head.start : head.end], attending) else None


def _loses_only_a_clause(rows: Sequence[_MotionRow], head: _MotionHead, end: int) -> bool:
    """Whether the vote at `end` is on a part of a resolution: "Recommendation 2 was lost" under "RESOLVED: (1) ..."."""
    has_clauses = any(starts_list(row.block) for row in rows[head.end : end + 2])  # or directly below the vote
    has_own_number = any(has_digits(row.block.text) for row in rows[head.start : head.end])  # "Resolution 12"
    if not has_clauses or has_own_number or head.first(LinePart.CUE) is None:
        return False
    defeat = find_defeat(rows[end].block.text)
    return defeat is not None and defeat.is_partial


def _closes_business(rows: Sequence[_MotionRow], head: _MotionHead, free: int) -> bool:
    """Whether a head decides the text above it, as a complete sentence: "Resolved, proposed Ash, seconded Elm."."""
    if not (head.is_moved and head.start > free and is_finished(rows[head.end - 1].block.text)):
        return False
    above = rows[head.start - 1]
    has_outcome = head.first(LinePart.OUTCOME) is not None
    if any(_starts_with_that(row.block) for row in rows[head.end : head.end + 1]):
        return has_outcome and _starts_with_that(above.block)
    is_resolved = LinePart.CUE in rows[head.end - 1].parts
    is_before_business = has_outcome and any(map(_starts_wording, rows[head.end : head.end + 1]))
    return (is_resolved or is_before_business) if _starts_wording(above) else (is_resolved and is_before_business)


def _motion_under_heading(
    heading: Block, movers: tuple[PersonText, PersonText], rows: Sequence[_MotionRow]
) -> MotionBlock:
    """The motion of a minute headed only by its movers ("S. Ash, J. Elm:"): all the text down to the outcome."""
    motion = MotionBlock(IN_HEADING, 0, [heading], proposer=movers[0], seconder=movers[1], is_moved=True)
    end = next((at for at, row in enumerate(rows) if row.parts == {LinePart.OUTCOME}), len(rows))
    return _describe(motion, _take_wording(motion, rows, 0, end) if end else (), rows[end:])


def _take_wording(motion: MotionBlock, rows: Sequence[_MotionRow], start: int, end: int) -> tuple[Token, ...]:
    """End a motion with some rows as its wording, and return the tokens after them in the same block."""
    motion.wording = [row.block for row in rows[start:end]]
    motion.end = rows[end - 1].index + 1
    return rows[end].tokens if end < len(rows) and rows[end].index < motion.end else ()


def _text_in(rows: Sequence[_MotionRow]) -> list[Block]:
    return [row.block for row in rows if not row.parts]


def _describe(motion: MotionBlock, tokens: Sequence[Token], below: Sequence[_MotionRow]) -> MotionBlock:
    """Give a motion the kind, cue and outcome that its lines state."""
    printed = {token.part: token for token in tokens}
    captions = [kind_of_caption(token.text) for token in tokens if token.part is LinePart.CAPTION]
    motion.kind = next((kind for kind in captions if kind != "original"), "original")
    motion.stated = printed[LinePart.OUTCOME].text if LinePart.OUTCOME in printed else ""
    motion.outcome = outcome_of(motion.stated) or _outcome_below(below)
    motion.cue = printed.get(LinePart.CUE) or (printed.get(LinePart.ADVICE) if motion.outcome == "carried" else None)
    return motion


def _is_set_out(motion: MotionBlock, head: Sequence[_MotionRow], attending: Sequence[PersonText]) -> bool:
    """Whether the parts make a motion that the readers of sentences and of decisions would not read as well."""
    if motion.proposer is None:
        return motion.is_closed and motion.outcome is not None and (motion.is_moved or motion.cue is not None)
    if motion.is_closed or (motion.cue is not None and motion.wording):
        return True
    if motion.wording and motion.start < head[0].index and may_be_caption(motion.head[0].text):
        return True
    with_movers = [row for row in head if row.parts - _CAPTIONS - {LinePart.OUTCOME, LinePart.SERIAL}]
    if len(with_movers) == 1 and any(move.proposer for move in find_moves(with_movers[0].block.text, attending)):
        return False
    return bool(motion.wording or motion.outcome or any(row.parts & _LABELS for row in head))


def _wording_below(rows: Sequence[_MotionRow], start: int) -> tuple[int, bool]:
    """Return the row after the wording that starts at a row, and whether its vote or outcome is there."""
    is_marked = start < len(rows) and _starts_wording(rows[start])
    end = start + 1 if is_marked else start
    if is_marked and end < len(rows) and _follows_whole_quotation(rows[start].block, rows[end].block):
        return end, _is_vote(rows[end])
    while end < len(rows) and not _ends_wording(rows[end]):
        end += 1
    if start < end < len(rows) and _is_vote(rows[end]) and not _is_vote_on_other_text(rows, end):
        return end, True
    if not is_marked:
        return start, False
    first, *rest = (row.block for row in rows[start:end])
    if any(block.text.endswith("as follows:") for block in (first, *rest[:1])):  # a schedule, whatever its wording
        return end, False
    continued = Continuation(first, first.full_text, frozenset(), lambda _: False).read(rest)
    return start + 1 + max(len(continued), _count_next_clauses(first, rest)), False


def _count_next_clauses(first: Block, rest: Sequence[Block]) -> int:
    """Count the clauses that directly follow a wording's first one: "B) That ..." below "A) That ..."."""
    for count, (above, below) in enumerate(pairwise([first, *rest])):
        is_next = above.number is not None and below.number is not None and follows(above.number, below.number)
        if not (is_next and is_operative(below.text)):
            return count
    return len(rest)


def _follows_whole_quotation(first: Block, below: Block) -> bool:
    """Whether a wording is complete in its quotation marks, and the block below is no further clause."""
    is_clause = below.label is not None or starts_quotation(below) or is_operative(below.text)
    return is_quotation(first) and below.table is None and not is_clause


def _is_vote_on_other_text(rows: Sequence[_MotionRow], at: int) -> bool:
    """Whether a row is the result of the text that it introduces, or the vote on one clause above the next one."""
    introduces = rows[at].block.text.startswith("The following ")
    if introduces and any(is_operative(row.block.text) for row in rows[at + 1 : at + 2]):
        return True
    above = rows[at - 1].block.number
    below = rows[at + 1].block.number if at + 1 < len(rows) else None
    return above is not None and below is not None and follows(above, below) and is_vote_line(rows[at].block.text)


def _wording_above(rows: Sequence[_MotionRow], free: int, end: int) -> int:
    """Return the row at which the wording above a head starts, or its caption; `end` if there is none."""
    start = end
    for at in range(end - 1, max(free, end - MAX_BLOCKS_ABOVE) - 1, -1):
        row = rows[at]
        if row.caption and at + 1 < end and _starts_wording(rows[at + 1]):
            return at
        if _ends_wording(row) or (row.block.label is None and _has_decision_cue(row.block)):
            break
        if _starts_with_that(row.block):
            start = at
    return start


def _starts_wording(row: _MotionRow) -> bool:
    block = row.block
    if row.parts or block.table is not None or not block.text:
        return False
    if not _starts_with_that(block) and has_move(block.text):
        return False
    if is_operative(block.text) or is_recital(block.text) or starts_quotation(block):
        return True
    if (cue := opening_cue_of(block)) is not None:
        return cue.verb == "recommended" and not cue.capitals
    is_lead_in = block.text.endswith(":") and len(block.text) <= MAX_LEAD_IN_CHARS
    return (is_lead_in or starts_list(block)) and not _ends_wording(row)


def _ends_wording(row: _MotionRow) -> bool:
    block = row.block
    if row.parts or _is_vote(row):
        return True
    if block.table is not None or _starts_with_that(block) or is_recital(block.text):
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


def _is_vote(row: _MotionRow) -> bool:
    """Whether a row is an outcome, or the start of a vote."""
    block = row.block
    if row.parts:
        return row.parts == {LinePart.OUTCOME}
    if block.table is not None:
        return any(parse_side(cell.text) is not None for cell in block.table.rows[0])
    if block.bullet or is_operative(block.text):
        return False
    if _VOTE_CAPTION.fullmatch(block.text) or ((roll := find_roll(block.full_text)) is not None and not roll.start):
        return True
    return block.label is None and bool(find_results(block.text)) and not has_move(block.text)


def _is_note(text: str) -> bool:
    """Whether a block is the clerk's note under a decision, which may tell of an earlier motion that was lost."""
    return text.lstrip("([").lower().startswith(("note", "n.b", "nb")) and is_afterword(text)


def _outcome_below(rows: Sequence[_MotionRow]) -> Outcome | None:
    """The first outcome that is declared before the next motion."""
    for row in rows[:MAX_BLOCKS_ABOVE]:
        text = row.block.text
        if is_outcome_line(text):
            return outcome_of(text)
        if row.parts & {*_LABELS, *_CAPTIONS, LinePart.SLASH} or has_move(text) or _is_note(text):
            break
        if row.block.table is None and (outcome := next((result.outcome for result in find_results(text)), None)):
            return outcome
    return None
