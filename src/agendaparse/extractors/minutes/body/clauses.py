"""The clauses of a decision, whether each has a block of its own or they run on in one paragraph."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.document.clauses import may_be_subheading, without_subheadings
from agendaparse.document.texts import text_of_blocks
from agendaparse.extractors.common.bullets import bullet_points
from agendaparse.extractors.minutes.body.continuation import starts_list
from agendaparse.extractors.minutes.body.rows import with_rows_separated
from agendaparse.grammar.decisions.clauses import is_first_label, split_clauses
from agendaparse.grammar.decisions.kinds import introduces_clauses, is_lead_in, without_next_lead_in
from agendaparse.grammar.numbers.labels import BULLET, Label
from agendaparse.grammar.sentences import is_finished


@dataclass(frozen=True, slots=True)
class DecisionClause:
    """A lettered, numbered or bulleted clause. If `inline`, its text is only a part of its blocks."""

    label: str
    text: str
    blocks: Sequence[Block]
    inline: bool = False


def find_clauses(text: str, first: Block, continuation: Sequence[Block]) -> list[DecisionClause]:
    """Return the top-level clauses of a decision.

    Args:
        text: The text of the decision.
        first: The block with its cue.
        continuation: The blocks that continue it.
    """
    opening = next((block for block in continuation if block.number is not None and block.label is not None), None)
    if opening is None or opening.number is None or not is_first_label(opening.number):
        # The first clause may be in the block of the cue.
        inline = [
            DecisionClause(clause.label, clause.text, [first, *continuation], inline=True)
            for clause in split_clauses(text)
        ]
        if inline:
            return _without_lead_ins(inline)
    if opening is None or opening.number is None:
        return []
    groups = _group_by_clause(with_rows_separated(continuation), opening.number)
    if len(groups) < 2 and not starts_list(opening):
        return []
    return _without_lead_ins(
        [DecisionClause(label.value, text_of_blocks(blocks[1:], blocks[0].text), blocks) for label, blocks in groups]
    )


def find_bulleted_clauses(text: str, blocks: Sequence[Block]) -> list[DecisionClause]:
    """Return the outermost bullets in the text of a decision. Its `blocks` may also have its cue, movers and vote."""
    if len(blocks) == 1:
        points = bullet_points([blocks[0].excerpt(text)]) if BULLET in text else []
        return [DecisionClause(BULLET, point.text, blocks, inline=True) for point in points]
    is_first_point = BULLET in text and text.startswith(blocks[0].text) and not blocks[0].text.endswith((":", ":-"))
    if not is_first_point:
        blocks = blocks[1:]  # a bullet before the cue or the lead-in is one of the minute's own
    clauses = []
    last_words = text.rpartition(f"{BULLET} ")[2]
    for point in bullet_points(with_rows_separated(blocks)):
        if point.text in text:
            clauses.append(DecisionClause(BULLET, point.text, point.blocks))
        elif (start := point.text.rfind(last_words)) >= 0:  # the vote runs on after the last one
            clauses.append(DecisionClause(BULLET, point.text[: start + len(last_words)], point.blocks))
    return _without_lead_ins(clauses)


def _without_lead_ins(clauses: list[DecisionClause]) -> list[DecisionClause]:
    """Cut off each lead-in that runs on after the clause above it. It stays in the text of the decision."""
    return [replace(clause, text=without_next_lead_in(clause.text)) for clause in clauses[:-1]] + clauses[-1:]


def _group_by_clause(blocks: Sequence[Block], first: Label) -> list[tuple[Label, list[Block]]]:
    """Return the label and blocks of each clause. A subheading between two clauses is only in the decision's text."""
    groups: list[tuple[Label, list[Block]]] = []
    clause: list[Block] = []
    sub_clauses = _roman_sub_clauses(blocks) if first.kind == "letter" else set()
    for block in blocks:
        label = block.number if block.label is not None else None
        last = groups[-1][0] if groups else None
        if label is not None and _is_same_level(first, label, last) and id(block) not in sub_clauses:
            clause[:] = _without_introduction(clause, block)
            clause = [block]
            groups.append((label, clause))
        else:
            clause.append(block)
    return groups


def _roman_sub_clauses(blocks: Sequence[Block]) -> set[int]:
    """Return the ids of the blocks whose label may be a letter, but is in a run of numerals: "(i)" above "(ii)"."""
    labelled = [(block, block.number.value.lower()) for block in blocks if block.number is not None]
    found = set()
    for (upper, above), (lower, below) in pairwise(labelled):
        if (above, below) == ("i", "ii"):
            found.add(id(upper))
        elif (above, below) in (("iv", "v"), ("ix", "x")):
            found.add(id(lower))
    return found


def _without_introduction(clause: Sequence[Block], next_clause: Block) -> list[Block]:
    """Return the blocks of a clause without the lines that introduce the next."""
    return without_subheadings(clause[:-1] if _ends_with_lead_in(clause, next_clause) else clause)


def _ends_with_lead_in(clause: Sequence[Block], next_clause: Block) -> bool:
    """Return whether the last block of a clause introduces the next ones, by its words or as they start a new list."""
    if len(clause) < 2:
        return False
    above, last = clause[-2:]
    if last.label is not None or last.table is not None or is_finished(last.text):
        return False
    if introduces_clauses(last.text) and (last.text[0].isupper() or above.text.endswith((".", ";", " and"))):
        return True
    return is_finished(above.text) and (starts_list(next_clause) or _is_short_lead_in(last))


def _is_short_lead_in(block: Block) -> bool:
    """Return whether a line is a lead-in without a colon: "That Cabinet recommends to Council"."""
    return may_be_subheading(block) and is_lead_in(block.text) and " be " not in block.text


def _is_same_level(first: Label, label: Label, last: Label | None) -> bool:
    """Return whether a label is in the series of the first clause: "(b)" after "(a)", but not "i." or "1.1" below.

    "(i)" and "(v)" may be letters or numerals. They are letters only after `last`, the letter before them.
    """
    if first.style != label.style:
        return False
    if first.kind == label.kind:
        return first.kind != "decimal" or first.depth == label.depth
    if (first.kind, label.kind) == ("roman", "letter"):  # "(v)" after "(iv)"
        return label.value.lower() in ("v", "x")
    if (first.kind, label.kind) != ("letter", "roman") or last is None:
        return False
    return len(label.value) == len(last.value) == 1 and ord(label.value) == ord(last.value) + 1
