"""Recognise a row of a RAG table that is only commentary on the row above."""

from collections.abc import Sequence

from agendaparse.document import Cell
from agendaparse.extractors.rag_tables.cells import light_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.card_labels import MAX_LABEL
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.periods import find_period
from agendaparse.grammar.tables.status import read_status
from agendaparse.grammar.text import fold
from agendaparse.layout.tables.header_rows import is_heading_row

_COMMENT_LABEL = regex.compile(
    r"""(?: (?:latest|performance|service|management|q[1-4]) \ )?                 # "Q2 update"
        (?: comment(?:s|ary)? | narrative | notes? | update ) \b \s* (?: : | $ )  # "Commentary: on track"
    """,
    regex.IX,
)
_NAME_OR_POST = regex.compile(r"\p{Lu}\p{Ll}+(?: (?:of |and )?\p{Lu}\p{Ll}+){1,3}")
MIN_COMMENT_WORDS = 12  # of unlabelled text under a row; less may be a group heading
MIN_SENTENCE_WORDS = 5  # the same for plain text that ends in a full stop


def has_alternate_comments(body: Sequence[Sequence[Cell]]) -> bool:
    """Whether every second row has only sentences in one cell, which in Markdown cannot span the table."""
    return len(body[1::2]) > 1 and all([c.text[-1] for c in row if c.text] == ["."] for row in body[1::2])


def announces_comment(row: Sequence[Cell], below: Sequence[Cell], width: int) -> bool:
    """Whether a row across the table only announces the commentary in the next: "Existing controls"."""
    if len(row) != 1 or len(below) != 1 or min(row[0].colspan, below[0].colspan) < width:
        return False
    return column_role(row[0].text) == "commentary" and is_known_header(row[0].text)


def comment_cell(row: Sequence[Cell], width: int, group: str | None) -> Cell | None:
    """The cell of a row that is commentary on the row above: one with a label, or a wide one with sentences."""
    filled = [cell for cell in row if cell.text]
    if not filled or len(filled) > 2 or width < 3:
        return None
    is_between_spans = len(row) == len(filled) and sum(cell.colspan for cell in row) < width
    is_wide = 2 * filled[-1].colspan > width or (is_between_spans and filled[-1].colspan > 1)
    if (is_wide or _may_be_unmerged(row, filled, width)) and _starts_with_label(filled):
        return filled[-1]
    return filled[0] if is_wide and len(filled) == 1 and _is_running_text(filled[0], row, group) else None


def _may_be_unmerged(row: Sequence[Cell], filled: Sequence[Cell], width: int) -> bool:
    """Whether a row with all its cells has no status, and is not a title and its lead: "Update | Town Clerk"."""
    text = filled[-1].text
    if len(row) != width or " " not in text or any(map(light_in, row)) or read_status(text, leading=False):
        return False
    return len(filled) == 1 or ":" in filled[0].text or not _NAME_OR_POST.fullmatch(text)


def _is_running_text(cell: Cell, row: Sequence[Cell], group: str | None) -> bool:
    """Whether text across a table is no heading. If that of the present `group` is a sentence, a short one is."""
    if cell.bold:
        return False
    words = len(cell.text.split())
    if cell.fill is None and cell.text.endswith("."):
        fewest = MIN_COMMENT_WORDS if group and group.endswith(".") else MIN_SENTENCE_WORDS
        return words >= fewest
    return words >= MIN_COMMENT_WORDS and not is_heading_row(row)


def _starts_with_label(filled: Sequence[Cell]) -> bool:
    """Whether a row starts with a label of commentary, perhaps with a period: "Q2 progress", "What we did"."""
    if _COMMENT_LABEL.match(filled[0].text):
        return True
    label, colon, _ = filled[0].text.partition(":")
    if not (colon or filled[1:]) or len(label) > MAX_LABEL:
        return False
    period = find_period(label)
    words = label.replace(period.label, "") if period else label
    return is_known_header(words) and (column_role(words) == "commentary" or fold(words).startswith("what "))


def is_detail(cell: Cell) -> bool:
    """Whether a cell labels its own value, as in the second row of a record: "Lead: Ann Ash"."""
    label, colon, _ = cell.text[:MAX_LABEL].partition(": ")
    return bool(colon) and is_known_header(label) and column_role(label) in ("lead", "due", "partners", "commentary")
