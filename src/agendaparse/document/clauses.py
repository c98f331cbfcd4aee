"""The clauses of a decision or recommendation, and the subheadings and lead-ins between them."""

from collections.abc import Sequence

from agendaparse.document.blocks import Block
from agendaparse.grammar.decisions.kinds import introduces_clauses
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.numbers.labels import Label, parse_label
from agendaparse.grammar.sentences import is_finished

MAX_SUBHEADING_WORDS = 16
_SUB_CLAUSE_INDENT_PT = 8.0
_BETWEEN_CLAUSES = (";", "; and", "; or")


def outermost_clauses(parts: Sequence[Block]) -> list[Block]:
    """The parts that are numbered as the first numbered one is, and are not indented or numbered under one."""
    found: list[Block] = []
    last: Label | None = None
    for part in (part for part in parts if part.numeral is not None and not part.bullet):
        label = parse_label(f"{part.label} x", last) or parse_label(f"{part.label}. x", last)
        deeper = bool(found) and (part.number_left or 0.0) > (found[0].number_left or 0.0) + _SUB_CLAUSE_INDENT_PT
        if label is not None and last is not None and label.kind == "decimal":
            deeper = deeper or label.value.startswith(f"{last.value}.")
        if label is not None and not deeper and (last is None or _numbering(label) == _numbering(last)):
            found.append(part)
            last = label
    return found


def _numbering(label: Label) -> str:
    """The kind of a label, with capital letters as a kind of their own."""
    return "capital" if label.kind == "letter" and label.value.isupper() else label.kind


def may_be_subheading(block: Block) -> bool:
    """Return whether a block is a short line that does not end as a sentence or a clause does."""
    return block.table is None and block.word_count <= MAX_SUBHEADING_WORDS and not _is_complete(block)


def without_subheadings(clause: Sequence[Block]) -> list[Block]:
    """Return the blocks of a clause without the last ones, if they introduce the next: "Fees", "That these be paid:".

    Lines under an unfinished clause are its own, such as the names after "To appoint:".
    """
    end = len(clause)
    for index in reversed(range(1, len(clause))):
        above, line = clause[index - 1], clause[index]
        if line.label is not None or line.bullet or line.table is not None:
            break
        if line.text[:1].islower() and not (_is_complete(above) and introduces_clauses(line.text)):  # "and to note:"
            break
        is_lead_in = ends_with_colon(line.text)
        stands_out = line.kind == "heading" or line.emphasis > clause[0].emphasis
        if not is_lead_in and (_is_complete(line) or not stands_out):
            break
        if _is_complete(above) or (is_lead_in and index == len(clause) - 1):
            end = index
    return list(clause[:end])


def _is_complete(block: Block) -> bool:
    return is_finished(block.text) or block.text.endswith(_BETWEEN_CLAUSES)
