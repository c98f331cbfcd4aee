"""Decision notices set as tables: a form of labelled rows for each item, or one table with a row for each item."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from agendaparse.document import Block, Cell, Table
from agendaparse.document.position import HANGING
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.roles.minutes.block_roles import DECIDED, SUBJECT
from agendaparse.roles.minutes.blocks import working_copy

MAX_CAPTION_CHARS = 60

_SUBJECT = regex.compile(
    r"""
    (?: subject(?:\s+matter)? | topic | matter(?:\s+considered|\s+for\s+decision)? | issue | report
      | (?:(?:report|item|decision)\s+)?title(?:\s+of\s+(?:the\s+)?(?:report|decision))?
      | (?:agenda\s+)?item(?:\s+(?:(?:no\.?|number)\s+)?(?:and\s+|&\s+)?(?:title|subject))?
    )\s*:?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NUMBER = regex.compile(
    r"""
    (?: (?:(?:agenda\s+)?item|agenda|minute|min\.?)(?:\s+(?:no|number|ref))?
      | (?:decision\s+)?(?:no|number) | ref
    ) [.:]?""",
    regex.IGNORECASE | regex.VERBOSE,
)
_DECISION = regex.compile(
    r"""
    (?: (?:the\s+|summary\s+of\s+)?(?:decision|resolution)(?:s|\(s\))?(?:\s+(?:taken|made|reached))?
        (?: \s*/\s*resolutions? | \s+of\s+(?:the\s+)?(?:cabinet|executive|committee) )?
      | resolved
    ) \s*:?""",
    regex.IGNORECASE | regex.VERBOSE,
)
_STATUS_WORD = r"""
    (?: (?:(?:not\s+a\s+|non[\s-]?)?key|executive|urgent)(?:\s+decision)? | open | public | private | exempt
      | (?:un)?restricted | confidential | part\s+(?:[12AB]|I{1,2}) | for\s+(?:decision|information|noting) )"""
_STATUS = regex.compile(  # after the number of an item: "Key decision", "(Open)", "Non-key, Part 1"
    rf"[(\[]?{_STATUS_WORD}(?:\s*[,/–-]\s*{_STATUS_WORD})?[)\]]?", regex.IGNORECASE | regex.VERBOSE
)
_AND_STATUS = regex.compile(r"\s*(?:and|[&/(])\s*(?:decision\s+)?(?:status|type|key(?:\s+decision)?)\??\)?$", regex.I)
_ROW_LETTER = regex.compile(r"\(?\p{L}\)|\(?\d{1,2}[.)]|\d{1,2}\.?")

_Row = list[Block]


def has_forms(tables: Sequence[Table]) -> bool:
    """Whether some rows of the tables are labelled as a subject and others as a decision."""
    rows = [_row_blocks(row) for table in tables for row in table.rows]
    return any(_has_label(row, _DECISION) for row in rows) and any(_is_subject(row) for row in rows)


def read_form(table: Table, *, among_forms: bool = False) -> list[Block] | None:
    """Read a table of labelled rows: each subject as a heading, what was decided, and the other rows as text.

    Args:
        table: A table, which may hold several forms that were joined over page breaks.
        among_forms: Whether the paper has forms; the table may then be the part of one before or after a page break.

    Returns:
        Its blocks; None if it is not such a form.
    """
    rows = [blocks for row in table.rows if (blocks := _row_blocks(row))]
    decides = any(_has_label(row, _DECISION) for row in rows)
    subjects = [index for index, row in enumerate(rows) if _is_subject(row)]
    if decides and not subjects and _is_numbered_title(rows[0]) and (table.ruled or _has_decision_cell(table)):
        subjects = _numbered_titles(rows)
    if not (decides and subjects) and not (among_forms and (decides or subjects)):
        return None
    starts = [index - (index > 0 and _number_in(rows[index - 1]) is not None) for index in subjects]
    if len(starts) == 1 and all(not _has_label(row, _DECISION) for row in rows[: starts[0]]):
        starts = [0]  # the rows above the subject belong to its form
    blocks = [block for row in rows[: starts[0] if starts else None] for block in _field_blocks(row)]
    for subject, (start, end) in zip(subjects, pairwise([*starts, len(rows)]), strict=True):
        blocks += _read_one_form(rows[start:end], rows[subject])
    return blocks


def _numbered_titles(rows: Sequence[_Row]) -> list[int]:
    """The first row, and each later numbered title that has a decision of its own before the next one."""
    titles = [index for index, row in enumerate(rows) if _is_numbered_title(row)]
    return [
        start
        for start, end in pairwise([*titles, len(rows)])
        if start == 0 or any(_has_label(row, _DECISION) for row in rows[start:end])
    ]


def _split_status(blocks: Sequence[Block]) -> tuple[list[Block], list[Block]]:
    """Separate the number and title of an item from a status beside them, such as "Key decision"."""
    heading: list[Block] = []
    status: list[Block] = []
    for block in blocks:
        text = block.full_text
        number = parse_number(text)
        if number is not None and _STATUS.fullmatch(text, number.end):
            heading.append(block.excerpt(text[: number.end].strip()))
            status.append(block.excerpt(text[number.end :]))
        else:
            (status if heading and _STATUS.fullmatch(text) else heading).append(block)
    return heading, status


def _has_decision_cell(table: Table) -> bool:
    """Whether "Decision" has a cell to itself. In ordinary minutes laid out in a table it starts a cell of text."""
    return any(_DECISION.fullmatch(cell.text.strip()) for cell in table.cells)


def _is_subject(row: _Row) -> bool:
    return _has_label(row, _SUBJECT) and _number_in(row) is None and not _DECISION.fullmatch(row[-1].text)


def _field_blocks(row: _Row) -> list[Block]:
    return _value_blocks(row[1:], row[0].text.strip()) if row[1:] else _value_blocks(row, None)


def _read_one_form(rows: Sequence[_Row], subject: _Row) -> list[Block]:
    number_row = next((row for row in rows if _number_in(row) is not None), None)
    if _has_label(subject, _SUBJECT):
        blocks = [_subject_heading(subject[1:], _number_in(number_row) if number_row else None)]
    else:  # "22. Approval of Minutes", or "Item 5" beside the title
        blocks = _heading_and_status(subject)
    for row in rows:
        if row is number_row:
            blocks[0].sources += tuple(row)
            blocks += _value_blocks(_split_status(row[1:])[1], None)
        elif row is not subject:
            blocks += _field_blocks(row)
    return blocks


def _heading_and_status(blocks: Sequence[Block]) -> list[Block]:
    heading, status = _split_status(blocks)
    if all(parse_lone_number(block.full_text) for block in heading):  # "Urgent" is the title itself
        return [_subject_heading(blocks)]
    return [_subject_heading(heading), *_value_blocks(status, None)]


def _row_blocks(row: Sequence[Cell]) -> _Row:
    """The label of a row, without a letter before it, and the blocks beside or below it."""
    blocks = [block for cell in row for block in cell.blocks if block.text.strip() or block.label]
    while blocks[1:] and _ROW_LETTER.fullmatch((blocks[0].text or blocks[0].label or "").strip()):
        is_item_number = blocks[0].full_text[0].isdecimal() and len(_split_status(blocks)[0]) <= 2  # beside its title
        if is_item_number:
            break
        blocks = blocks[1:]
    return [*_split_decision_label(blocks[0]), *blocks[1:]] if blocks else []


def _split_decision_label(block: Block) -> list[Block]:
    """Split a bold "Decision taken" from the text after it. A Markdown cell cannot hold two paragraphs."""
    label = _DECISION.match(block.lead)
    rest = block.lead[label.end() :].strip() if label else ""
    if label is None or rest[:1].islower() or label.group().lower().startswith("resolved"):
        return [block]
    return [block.excerpt(label.group().strip()), block.excerpt(block.text[label.end() :].strip())]


def _has_label(row: _Row, label: regex.Pattern[str]) -> bool:
    return len(row) > 1 and label.fullmatch(row[0].text.strip()) is not None


def _number_in(row: _Row) -> Label | None:
    """The number in a row such as "Agenda item | 5"."""
    value, _ = _split_status(row[1:]) if _has_label(row, _NUMBER) else ([], [])
    return parse_lone_number(value[0].full_text) if len(value) == 1 else None


def _is_numbered_title(row: _Row) -> bool:
    row, _ = _split_status(row)
    if len(row) == 1:
        return bool(row[0].label and row[0].text)
    return len(row) == 2 and parse_lone_number(row[0].full_text) is not None


def _subject_heading(blocks: Sequence[Block], number: Label | None = None) -> Block:
    """The heading that some blocks make; without `number`, a number that they start with is used."""
    texts = [block.full_text for block in blocks]
    if number is None and len(texts) > 1 and (number := parse_lone_number(texts[0])) is not None:
        del texts[0]
    elif number is None and (blocks[0].label or "").endswith("."):
        number, texts[0] = working_copy(blocks[0]).number, blocks[0].text
    heading = Block("heading", " ".join(texts).strip(), sources=tuple(blocks), bold=True)
    heading.style, heading.capitals, heading.indent = blocks[-1].style, blocks[-1].capitals, blocks[-1].indent
    heading.position = HANGING._replace(number_left=blocks[0].number_left)
    heading.label, heading.number = number.raw if number else None, number
    heading.set_role(SUBJECT)
    return heading


def _value_blocks(blocks: Sequence[Block], label: str | None) -> list[Block]:
    """The value of one field as plain text: marked if it is the decision, otherwise starting with its label."""
    copies = [working_copy(block) for block in blocks]
    is_decision = label is not None and _DECISION.fullmatch(label) is not None
    for copy in copies:
        copy.kind, copy.bold = "paragraph", False
        if is_decision and not is_nil_value(copy.text):
            copy.set_role(DECIDED)
    if label and copies and not is_decision:
        copies[0].text = f"{label} {copies[0].full_text}"
        copies[0].label = copies[0].number = None
    return copies


@dataclass(frozen=True, slots=True)
class NoticeColumns:
    """The columns of a decision notice that has a row for each item.

    Attributes:
        captions: The caption of each column.
        subject: The column of titles.
        numbered: Whether the first column holds the numbers of the items.
    """

    captions: tuple[str, ...]
    subject: int
    numbered: bool

    @classmethod
    def of(cls, table: Table) -> NoticeColumns | None:
        """Read a header such as "Item | Topic | Decision"; None if the table has no such header."""
        row = table.rows[0] if table.rows else []
        if len(row) != table.width or any(len(cell.text) > MAX_CAPTION_CHARS for cell in row):
            return None
        captions = tuple(cell.text.strip() for cell in row)
        labels = [_AND_STATUS.sub("", caption) for caption in captions]
        decision = next((column for column, text in enumerate(labels) if _DECISION.fullmatch(text)), 0)
        subjects = [column for column, text in enumerate(labels[:decision]) if _SUBJECT.fullmatch(text)]
        if not subjects:
            return None
        numbered = subjects[-1] > 0 and (not labels[0] or _NUMBER.fullmatch(labels[0]) is not None)
        return cls(captions, subjects[-1], numbered) if numbered or subjects[-1] == 0 else None

    def read(self, table: Table) -> list[Block]:
        """Read the rows of the notice, or of a later table that continues it."""
        blocks: list[Block] = []
        for row in table.rows:
            cells = {cell.column: cell for cell in row if cell.text}
            if all(cell.text.strip() == self.captions[column] for column, cell in cells.items()):
                continue
            if len(cells) == 1 and row[0].colspan > 1:  # "Part A - Items considered in public"
                blocks += map(working_copy, row[0].blocks)
            else:
                blocks += self._read_row(cells)
        return blocks

    def _read_row(self, cells: dict[int, Cell]) -> list[Block]:
        blocks: list[Block] = []
        in_heading = [0, self.subject] if self.numbered else [self.subject]
        if self.subject in cells:  # otherwise the row continues the one above
            heading = [block for column in in_heading if column in cells for block in cells[column].blocks]
            blocks += _heading_and_status(heading)
        for column, cell in cells.items():
            if column not in in_heading or self.subject not in cells:
                blocks += _value_blocks(cell.blocks, self.captions[column])
        return blocks
