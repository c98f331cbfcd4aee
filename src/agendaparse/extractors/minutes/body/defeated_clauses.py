"""Find the notes which say that a clause was defeated, and take those clauses out of a decision.

    RESOLVED:
    (a) To paint the pier.
    (b) To sell the ferry.
    Part (b) was lost.

`mark_defeats` gives such a note its role before anything else reads the minute, and `passed_clauses` applies it.
To be applied, it must be inside the decision or directly below, and next to the clause that it names. Elsewhere its
number may be that of the report, whose other recommendations were then renumbered, so the clause stays and
`pipeline/checks/completeness/defeats.py` warns.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.minutes.block_roles import DECIDED, DEFEAT_NOTE
from agendaparse.extractors.minutes.body.clauses import DecisionClause
from agendaparse.grammar.decisions.defeats import Defeat, find_defeat, find_defeats
from agendaparse.grammar.sentences import ends_clause, first_sentence


class PassedClauses(NamedTuple):
    """The clauses that passed, and the passages of the decision's text that are defeated clauses or notes on them."""

    clauses: list[DecisionClause]
    omitted: list[str]


def mark_defeats(body: Sequence[Block]) -> list[Block]:
    """Return the blocks of a minute, with the role `DEFEAT_NOTE` on each that only says which clauses were defeated."""
    opening = next((block for block in body if block.role is DECIDED), None)  # its role starts the decision of a form
    return [block if block is opening else _marked(block) for block in body]


def notes_on_decisions(body: Sequence[Block], ends: Sequence[int]) -> Iterator[int]:
    """Yield the index of each note on the decisions with clauses, which already record what was passed.

    A note that names no clause counts only directly below one of them, at an index in `ends`.
    """
    if ends:
        yield from (index for index, block in enumerate(body) if block.role is DEFEAT_NOTE)
    for end in ends:
        text = body[end].text if end < len(body) else ""
        if find_defeat(text) is not None and first_sentence(text) == text:
            yield end


def passed_clauses(text: str, clauses: Sequence[DecisionClause], blocks: Sequence[Block], below: str) -> PassedClauses:
    """Sort the clauses of a decision.

    Args:
        text: The text of the decision.
        clauses: All its printed clauses.
        blocks: The blocks that continue it.
        below: The paragraph after it, which may start with a note on its last clause.
    """
    labels = [clause.label.lower() for clause in clauses]
    applied: list[str] = []
    defeated: set[int] = set()
    for note, above in _notes_among(text, clauses, blocks):
        if named := _named_beside(note, labels, above):
            applied.append(note.text)
            defeated.update(named)
    if (last := find_defeat(below)) is not None and last.start == 0:
        defeated.update(_named_beside(last, labels, len(clauses) - 1))
    if len(defeated) in (0, len(clauses)):  # they cannot all have fallen, so the numbers are of another list
        return PassedClauses(list(clauses), [])

    passed = PassedClauses([], applied.copy())
    for index, printed in enumerate(clauses):
        clause = _without_notes(printed, applied)
        if index in defeated:
            passed.omitted.append(_with_label(clause, text))
        else:
            passed.clauses.append(clause)
    return passed


def _marked(block: Block) -> Block:
    """A block with its role. The label of "(c) was lost" goes back into its text, as it starts no clause."""
    names_own_label = block.number is not None and block.text[:1].islower()
    if names_own_label and _is_only_note(block.full_text):
        return replace(block, kind="paragraph", text=block.full_text, label=None, number=None, role=DEFEAT_NOTE)
    if block.number is None and _is_only_note(block.text):
        return replace(block, role=DEFEAT_NOTE)
    return block


def _is_only_note(paragraph: str) -> bool:
    note = find_defeat(paragraph)
    return note is not None and bool(note.labels) and note.text == paragraph


def _notes_among(text: str, clauses: Sequence[DecisionClause], blocks: Sequence[Block]) -> Iterator[tuple[Defeat, int]]:
    """Yield each note in the text of a decision, with the index of the clause above it; -1 if there is none.

    A note must be a paragraph, or the last sentence of a clause that reports a vote.
    """
    paragraphs = [block.text for block in blocks if block.role is DEFEAT_NOTE]
    starts = _starts_in(text, clauses) if paragraphs else []
    offset = 0
    for paragraph in paragraphs:
        note = find_defeat(paragraph)
        if note is not None and (start := text.find(paragraph, offset)) >= 0:
            offset = start + len(paragraph)
            yield note, bisect_right(starts, start) - 1
    for index, clause in enumerate(clauses):
        for note in find_defeats(clause.text):
            if note.text not in paragraphs and _closes(note, clause.text):
                yield note, index


def _starts_in(text: str, clauses: Sequence[DecisionClause]) -> list[int]:
    """The offset of each clause in the text of its decision."""
    starts: list[int] = []
    end = 0
    for clause in clauses:
        start = max(end, text.find(clause.text, end))
        starts.append(start)
        end = start + len(clause.text)
    return starts


def _closes(note: Defeat, clause: str) -> bool:
    """Whether a note is a sentence of its own after the words of a clause, and reports a vote."""
    if note.start == 0 or not clause.endswith(note.text) or not note.mentions_vote:
        return False
    return ends_clause(clause[: note.start].rstrip()) or note.text.startswith(("(", "["))


def _named_beside(note: Defeat, labels: Sequence[str], above: int) -> range:
    """The indexes of the clauses that a note names, if they are just before or after it. It follows clause `above`."""
    if not note.is_plain:
        return range(0)
    count = len(note.labels)
    for start in (max(0, above + 1 - count), above + 1):
        if set(labels[start : start + count]) == note.labels:
            return range(start, start + count)
    return range(0)


def _with_label(clause: DecisionClause, text: str) -> str:
    """A clause as it is in the text of its decision, where its printed label is the word before it."""
    for before in text.split(f" {clause.text}")[:-1]:
        label = before.rpartition(" ")[2]
        if clause.label in label:
            return f"{label} {clause.text}"
    return clause.text


def _without_notes(clause: DecisionClause, notes: Sequence[str]) -> DecisionClause:
    text = clause.text
    for note in reversed(notes):
        text = text.removesuffix(note).rstrip()
    return replace(clause, text=text, blocks=[block for block in clause.blocks if block.text not in notes])
