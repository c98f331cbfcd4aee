"""Divide the blocks of a minute into lines of labels and names, and text. `motion_blocks` makes motions of them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from agendaparse.consecutive import join_consecutive
from agendaparse.document import Block
from agendaparse.grammar.debates.motion_lines import (
    Part,
    Token,
    splits_movers,
    may_be_caption,
    parse_motion_line,
    parts_of,
    tail_start,
)
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.narrative import is_operative
from agendaparse.grammar.debates.voters import is_known
from agendaparse.grammar.names.parse import PersonText, starts_with_person

CAPTIONS: frozenset[Part] = frozenset({Part.CUE, Part.ADVICE, Part.CAPTION})
LABELS: frozenset[Part] = frozenset({Part.MOVER, Part.SECONDER, Part.MOVERS})
_OUTCOME_WORDS = ("Carried", "Carried unanimously", "Lost", "Defeated", "Withdrawn", "Deferred", "Tabled")
_OUTCOME_ENDINGS = (*_OUTCOME_WORDS, *map(str.upper, _OUTCOME_WORDS), "Carried Unanimously")


@dataclass(frozen=True, slots=True)
class MotionRow:
    """A line of labels and names, or else text. One block may give several rows."""

    index: int
    block: Block
    tokens: tuple[Token, ...] = ()

    @property
    def parts(self) -> set[Part]:
        """The kinds of its tokens; none for a lone name or number, which is text unless a head takes it."""
        parts = {token.part for token in self.tokens}
        return set() if parts in ({Part.NAME}, {Part.SERIAL}) else parts

    @property
    def caption(self) -> tuple[Token, ...]:
        """Its tokens as the caption above a motion's wording; none if it cannot be that."""
        if parts := self.parts:
            return self.tokens if parts & CAPTIONS and parts <= CAPTIONS | {Part.SERIAL} else ()
        return (Token(Part.CAPTION, self.block.text),) if may_be_caption(self.block.text) else ()


def join_movers(body: Sequence[Block]) -> list[Block]:
    """Join the line of a mover to that of the seconder, which may run on into the wording or the outcome."""

    def continues(above: Block, below: Block) -> bool:
        is_text = above.table is None and below.table is None and below.label is None
        return is_text and splits_movers(above.text, below.text)

    def join(above: Block, below: Block) -> Block:
        return replace(above, text=f"{above.text} {below.text}", lead="", sources=above.sources + below.sources)

    return join_consecutive(body, continues, join)


def rows_of(body: Sequence[Block], index: int, attending: Sequence[PersonText]) -> Iterator[MotionRow]:
    """Yield the rows of one block: labels and names before its text, the text, and an outcome or movers after it."""
    block = body[index]
    line = parse_motion_line(block.text) if block.table is None else None
    if line is not None and block.text[line.end : line.end + 1].islower() and has_move(block.text):
        line = line if index and Part.CUE in parts_of(body[index - 1].text) else None  # a sentence, unless it is cued
    if line is not None and _is_plausible(line.tokens, attending, alone=line.end == len(block.text)):
        yield MotionRow(index, block, line.tokens)
        if line.end == len(block.text):
            return
        block = replace(block, text=block.text[line.end :], label=None, number=None)
    is_wording = block.table is None and (block.number is not None or starts_with_that(block))
    may_have_tail = (is_wording and is_operative(block.text)) or block.text.rstrip(".!").endswith(_OUTCOME_ENDINGS)
    cut = tail_start(block.text) if may_have_tail else len(block.text)
    tail = parse_motion_line(block.text[cut:]) if cut < len(block.text) else None
    if tail is None or not _is_plausible(tail.tokens, attending, alone=True):
        yield MotionRow(index, block)
    else:
        yield MotionRow(index, replace(block, text=block.text[:cut].rstrip()))
        yield MotionRow(index, block, tail.tokens)


def _is_plausible(tokens: Sequence[Token], attending: Sequence[PersonText], *, alone: bool) -> bool:
    """Whether tokens are labels and people. Without a label, capitalised words may as well be a title."""
    parts = [token.part for token in tokens]
    names = [token.text for token in tokens if token.part is Part.NAME]
    if not LABELS.isdisjoint(parts):
        return len(names) <= 2 and parts[0] is not Part.NAME  # not the sentence "Ash seconded the motion"
    if not names:
        return Part.SLASH not in parts and (alone or Part.SERIAL not in parts)
    if parts == [Part.NAME]:
        return alone
    is_pair = len(names) == 2 and parts.count(Part.SLASH) == 1
    known = [name for name in names if starts_with_person(name) or is_known(name, attending)]
    return bool(known) and (is_pair or (len(names) == 1 and Part.CUE in parts))


class MotionHead:
    """The consecutive lines that belong to one motion, and the names that its labels take."""

    def __init__(self, rows: Sequence[MotionRow], start: int) -> None:
        """Take the lines from the row at `start` on."""
        self.start = self.end = start
        self.tokens: list[Token] = []
        self.names: dict[Part, str] = {}  # by label; "" until the name is found
        while self.end < len(rows) and self._belongs(rows[self.end]):
            self._add(rows[self.end].tokens)
            self.end += 1

    @property
    def is_moved(self) -> bool:
        """Whether it names a mover, or says that the motion was moved and seconded."""
        return bool(self.names.get(Part.MOVER)) or len(self.names) == 2

    def first(self, *parts: Part) -> Token | None:
        """Return its first token of one of these kinds."""
        return next((token for token in self.tokens if token.part in parts), None)

    def _belongs(self, row: MotionRow) -> bool:
        parts = row.parts
        if row.tokens and not parts:  # a name below its label, or a number below its caption
            return "" in self.names.values() if row.tokens[0].part is Part.NAME else bool(self.tokens)
        if not self.tokens:
            return bool(parts - {Part.OUTCOME, Part.SERIAL})
        starts_another = Part.SECONDER not in parts and bool(parts & {Part.MOVER, Part.MOVERS, Part.SLASH})
        if (starts_another or Part.MOVER in parts or Part.CAPTION in parts) and self.names.get(Part.MOVER):
            return False
        return bool(parts) and self.first(Part.OUTCOME) is None

    def _add(self, tokens: Sequence[Token]) -> None:
        latest: Part | None = None  # the last label of this line, which takes a name before those above it
        for token in tokens:
            self.tokens.append(token)
            if token.part in (Part.MOVER, Part.MOVERS):
                self.names.setdefault(latest := Part.MOVER, "")
            if token.part in (Part.SECONDER, Part.MOVERS):
                self.names.setdefault(Part.SECONDER, "")
                latest = Part.SECONDER if token.part is Part.SECONDER else latest
            if token.part is Part.NAME:
                order = (latest or Part.MOVER, Part.MOVER, Part.SECONDER)
                if (label := next((one for one in order if not self.names.get(one)), None)) is not None:
                    self.names[label] = token.text


def starts_with_that(block: Block) -> bool:
    """Return whether a block starts as the wording of most motions does."""
    return block.text[:5].lower() in ("that ", "that,")
