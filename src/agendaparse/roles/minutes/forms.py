"""Decision notices: a form for each item, with its subject, the decision taken and the reasons in labelled rows."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.nothing import says_nothing
from agendaparse.roles.minutes.lines import DECIDED, SUBJECT
from agendaparse.roles.minutes.passages import passage_of

_SUBJECT = regex.compile(r"(?:subject|(?:report\s+|item\s+|decision\s+)?title|item|matter)\s*:?", regex.IGNORECASE)
_ITEM = regex.compile(r"(?:agenda\s+|report\s+)?(?:items?|title|subject|matter|no\b)", regex.IGNORECASE)
_DECISION = regex.compile(
    r"(?:the\s+)?(?:decisions?|resolutions?)(?:\s+(?:taken|made|reached))?\s*:?|resolved\s*:?", regex.IGNORECASE
)
_ROW_LETTER = regex.compile(r"\(?\p{L}\)|\(?\d{1,2}[.)]|\d{1,2}\.?")


def read_form(table: Table) -> list[Block] | None:
    """Read a form: the subject as a heading, what was decided, and the other rows as text.

    Args:
        table: A table of a paper.

    Returns:
        Its passages; None where it is no such form.
    """
    rows = [blocks for row in table.rows if (blocks := _blocks_of(row))]
    named = (blocks[1:] for blocks in rows if _SUBJECT.fullmatch(blocks[0].text.strip()) and blocks[1:])
    titled = rows[:1] if rows and len(rows[0]) == 1 and rows[0][0].label else []  # "22. Approval of Minutes"
    subject = next(iter([*named, *titled]), None)
    if subject is None or not any(_DECISION.fullmatch(blocks[0].text.strip()) and blocks[1:] for blocks in rows):
        return None
    title = " ".join(block.text for block in subject)
    found = [Block("heading", title, sources=tuple(subject), bold=True)]
    if subject in titled:
        found[0].label, found[0].number = subject[0].label, passage_of(subject[0]).number
    found[0].take(SUBJECT)
    for blocks in rows:
        if blocks is subject or blocks[1:] == subject:
            continue
        label = blocks[0].text.strip()
        passages = [passage_of(block) for block in blocks[1:] or blocks]
        decided = _DECISION.fullmatch(label) is not None
        for passage in passages:
            passage.kind, passage.bold = "paragraph", False
            if decided and not says_nothing(passage.text):
                passage.take(DECIDED)
        if blocks[1:] and not decided:
            passages[0].text = f"{label} {passages[0].whole}"
            passages[0].label = passages[0].number = None
        found.extend(passages)
    return found


def decisions_column(row: Sequence[Cell]) -> int | None:
    """The column headed "Decision", in a notice that has a row for each item."""
    heads = len(row) > 1 and _ITEM.match(row[0].text.strip()) is not None
    return next((cell.column for cell in row[1:] if _DECISION.fullmatch(cell.text.strip())), None) if heads else None


def _blocks_of(row: Sequence[Cell]) -> list[Block]:
    """The label of a row, its letter left out, and what stands behind or below it."""
    blocks = [block for cell in row for block in cell.blocks if block.text.strip() or block.label]
    while blocks[1:] and _ROW_LETTER.fullmatch((blocks[0].text or blocks[0].label or "").strip()):
        blocks = blocks[1:]
    return blocks
