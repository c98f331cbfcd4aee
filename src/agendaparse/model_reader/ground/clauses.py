"""Split a decision or recommendation into its clauses. An answer points only at the whole."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse import models
from agendaparse.document import Block
from agendaparse.document.clauses import outermost_clauses, without_subheadings
from agendaparse.grammar.decisions.clauses import split_clauses
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.text import Span


def clauses_in(span: Span, ground: Grounder) -> list[models.Clause]:
    """The clauses of a text: its outermost lettered or numbered items, else labels inside it, else its bullets."""
    blocks = [(fragment.entry.block if fragment.start == 0 else None) or Block() for fragment in span.fragments]
    inline = split_clauses(span.text)
    firsts = _outermost_items(blocks)
    if not firsts and not inline:
        firsts = _least_nested([block for block in blocks if block.bullet])
    if len(firsts) < 2:
        return [models.Clause(label=clause.label, text=clause.text, where=ground.where(span)) for clause in inline]
    is_first = set(map(id, firsts))
    starts = [index for index, block in enumerate(blocks) if id(block) in is_first]
    clauses = []
    for start, end in pairwise([*starts, len(blocks)]):
        first = blocks[start]
        own = blocks[start:end] if end == len(blocks) else without_subheadings(blocks[start:end])
        part = Span(span.fragments[start : start + len(own)])
        text = part.text.removeprefix(first.label or "").strip()
        label = BULLET if first.bullet else first.numeral or ""
        clauses.append(models.Clause(label=label, text=text, where=ground.where(part)))
    return clauses


def _outermost_items(blocks: Sequence[Block]) -> list[Block]:
    """The blocks that are numbered as the first numbered one is. Without geometry, only their level shows nesting."""
    outermost = outermost_clauses(blocks)
    return outermost if any(block.lines for block in outermost) else _least_nested(outermost)


def _least_nested(items: Sequence[Block]) -> list[Block]:
    level = min((item.level for item in items), default=0)
    return [item for item in items if item.level == level]
