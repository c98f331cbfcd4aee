"""Emphasised or numbered text inside a minute that must not be mistaken for the heading of an item."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.reports.labels import label_field
from agendaparse.roles.outlines import parse_heading_number
from agendaparse.roles.series import integers_in

MAX_FIELD_CHARS = 80  # of a label such as "Wards affected"

_DECISION_FIELDS = ("committee", "reference", "date", "wards", "key_decision", "contact", "portfolio_holder")
_DECISION_LABEL = regex.compile(
    r"""
      reasons?(?:\s+for\b.*)?                                   # Reasons for the decision
    | decisions?(?:\s+(?:taken|made))?                          # Decision
    | decisions?\W+s?\W*and\s+reasons?\W*s?\W*                  # Decision(s) and Reason(s)
    | record\s+of\s+(?:\w+\s+)?decisions?                       # Record of Cabinet Decision
    | decisions?\s+of\s+(?:the\s+)?(?:executive|cabinet|leader)\b.*  # Decision of the Executive Councillor
    | matters?\s+for\s+decision
    | (?:(?:further|second)\s+)?amendment(?:\s+\w)? | voting | (?:recorded\s+)?vote    # within a debate
    | conditions?\s*(?:/|and|&)\s*reasons?
    | scrutiny\s+considerations?
    | for\s+(?:the\s+)?information\b.*                          # For the information of the Council
    | (?:details\s+of\s+)?(?:any\s+)?(?:(?:alternative|other)\s+)?
      (?:options?|alternatives?)\s+(?:considered|rejected)\b.*  # Alternative options considered and rejected
    | (?:alternative|other)\s+options
    | date\s+(?:of\s+publication|published)
    | (?:any\s+)?(?:conflicts?\s+of\s+)?interests?\s+declared\b.*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_CLAUSE_START = regex.compile(r"\W*(?:$|(?i:that|to)\b)")
_THAT_CLAUSE = regex.compile(r"that\s+\w", regex.IGNORECASE)


def labels_decision(text: str) -> bool:
    """Whether a text labels a part of the record of a decision: "Decision taken by", "Reasons for the decision"."""
    text = text.rstrip(" :")
    is_field = len(text) <= MAX_FIELD_CHARS and label_field(text) in _DECISION_FIELDS
    return is_field or _DECISION_LABEL.fullmatch(text) is not None


def states_decision(text: str) -> bool:
    """Whether emphasised text is a decision or its cue: "RESOLVED:", "Agreed to defer", "That it be noted".

    A title may start with a cue too, as "Agreed Syllabus" does.
    """
    cue = opening_cue(text, emphasised=True)
    if cue is not None and (":" in text[: cue.end] or _CLAUSE_START.match(text, cue.end)):
        return True
    return _THAT_CLAUSE.match(text) is not None


def is_label_within_item(text: str) -> bool:
    """Whether emphasised text belongs to the record of a decision rather than heading an item."""
    return states_decision(text) or labels_decision(text)


def blocks_within_items(blocks: Sequence[Block]) -> set[int]:
    """The positions of the numbered blocks that the paper as a whole shows to be parts of items."""
    labels = Counter(block.text for block in blocks if block.label and block.emphasised)
    recurring = {text for text, count in labels.items() if count > 1 and labels_decision(text)}
    return _numbered_paragraphs(blocks) | {index for index, block in enumerate(blocks) if block.text in recurring}


def _numbered_paragraphs(blocks: Sequence[Block]) -> set[int]:
    """Find the blocks whose numbers, such as "6.1" and "6.2.1", count the paragraphs of an item with a heading.

    Sibling numbers are judged together. If most of them have emphasised titles they are items in their own right, as
    planning applications often are. Otherwise they are all paragraphs, including a subheading among them.
    """
    headings: set[int] = set()
    siblings: dict[tuple[int, ...], list[int]] = defaultdict(list)
    for index, block in enumerate(blocks):
        label = block.number
        if label is not None and label.kind == "decimal" and not label.value.endswith(".0"):
            parts = tuple(integers_in(label.value))
            if parts[0] in headings:
                siblings[parts[:-1]].append(index)
        elif block.emphasised and (number := parse_heading_number(block.full_text)) is not None:
            headings.update(number.parts)
    return {
        index
        for group in siblings.values()
        if 2 * sum(_is_title(blocks[index]) for index in group) <= len(group)
        for index in group
    }


def _is_title(block: Block) -> bool:
    return block.emphasised and bool(block.text) and not is_label_within_item(block.text)
