"""Decision notices set as tables: a form of labelled rows for each item, or tables with a row for each item."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Table
from agendaparse.document.position import HANGING
from agendaparse.extractors.minutes.block_roles import DECIDED, MAX_HEADING_CHARS, SUBJECT
from agendaparse.extractors.minutes.blocks import table_block, working_copy
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.tables import heads_actions
from agendaparse.grammar.debates.motion_lines import LinePart, is_outcome_line, parts_of
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.debates.votes import outcome_of
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.reports.nil_values import is_nil_value

MAX_CAPTION_CHARS = 60
MAX_OUTCOME_WORDS = 20  # of a decision in a column without a caption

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
    rf"""
    (?: (?:the\s+|summary\s+of\s+)?(?:decision|resolution)(?:s|\(s\))?(?:\s+(?:taken|made|reached))?
        (?: \s*/\s*resolutions? | \s+of\s+(?:the\s+)?{BODY_NOUN} )?
      | resolved | disposition
    ) \s*:?""",
    regex.IGNORECASE | regex.VERBOSE,
)
_DECISION_COLUMN = regex.compile(  # the decision is the main noun: not "Decision date" or "Discussion and decision"
    r"""
    (?: (?:summary|details?|record|notice|text)\s+of\s+ )? (?:(?!(?:key|for|of|on|by|and|or)\b)[\w'’]+\s+){0,3}
    (?: (?:decision|resolution|outcome)(?:s|\(s\))? | decided | resolved | agreed )
    (?:\s+(?:taken|made|reached))? \s* (?: (?:(?:and|with|including|of)\b|[&/(,])(?!.*action).* )? :?""",
    regex.IGNORECASE | regex.VERBOSE,
)
_COLUMN_NUMBER = regex.compile(r"^\(?\w[.)]\s+")  # "(2) Decision"
_NUMBER_OF = regex.compile(r"\S+\s+(?:no\.?|number)", regex.IGNORECASE)  # the caption of a column: "Bylaw No."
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
    return _has_decision(rows) and any(_is_subject(row) for row in rows)


def read_form(table: Table, *, among_forms: bool = False) -> list[Block] | None:
    """Read a table of labelled rows: each subject as a heading, what was decided, and the other rows as text.

    Args:
        table: A table, which may hold several forms that were joined over page breaks.
        among_forms: Whether the paper has forms; the table may then be the part of one before or after a page break.

    Returns:
        Its blocks; None if it is not such a form.
    """
    rows = [blocks for row in table.rows if (blocks := _row_blocks(row))]
    has_decision = _has_decision(rows)
    subjects = [index for index, row in enumerate(rows) if _is_subject(row)]
    if has_decision and not subjects and _is_headed_by_title(table, rows[0]):
        subjects = _numbered_titles(rows)
    is_whole_form = has_decision and subjects
    is_part_of_form = among_forms and (has_decision or subjects)
    if not (is_whole_form or is_part_of_form):
        return None
    starts = _form_starts(rows, subjects)
    blocks = [block for row in rows[: starts[0] if starts else None] for block in _field_blocks(row)]
    for subject, (start, end) in zip(subjects, pairwise([*starts, len(rows)]), strict=True):
        blocks += _read_one_form(rows[start:end], rows[subject])
    return blocks


def _has_decision(rows: Sequence[_Row]) -> bool:
    return any(_has_label(row, _DECISION) for row in rows)


def _is_headed_by_title(table: Table, first_row: _Row) -> bool:
    """Whether a form starts with "5. Pier Repairs" in place of a row for its subject.

    Ordinary minutes that are laid out in a table start so too, but have neither rules nor a cell for "Decision".
    """
    return _is_numbered_title(first_row) and (table.ruled or _has_decision_cell(table))


def _form_starts(rows: Sequence[_Row], subjects: Sequence[int]) -> list[int]:
    """The first row of each form: its subject, or the row above that if it gives the item's number."""
    starts = [index - 1 if index > 0 and _number_in(rows[index - 1]) is not None else index for index in subjects]
    # The rows above the only subject belong to its form, unless they end the form of the page before.
    if len(starts) == 1 and not _has_decision(rows[: starts[0]]):
        return [0]
    return starts


def _numbered_titles(rows: Sequence[_Row]) -> list[int]:
    """The first row, and each later numbered title that has a decision of its own before the next one."""
    titles = [index for index, row in enumerate(rows) if _is_numbered_title(row)]
    return [start for start, end in pairwise([*titles, len(rows)]) if start == 0 or _has_decision(rows[start:end])]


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
        elif heading and _STATUS.fullmatch(text):
            status.append(block)
        else:
            heading.append(block)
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
        number = working_copy(blocks[0]).number
        texts[0] = blocks[0].text
    heading = Block("heading", " ".join(texts).strip(), pages=blocks[0].pages, sources=tuple(blocks), bold=True)
    heading.style = blocks[-1].style
    heading.capitals = blocks[-1].capitals
    heading.indent = blocks[-1].indent
    heading.position = HANGING._replace(number_left=blocks[0].number_left)
    heading.label = number.raw if number else None
    heading.number = number
    heading.role = SUBJECT
    return heading


def _value_blocks(blocks: Sequence[Block], label: str | None) -> list[Block]:
    """The value of one field as plain text: marked if it is the decision, otherwise starting with its label."""
    copies = [working_copy(block) for block in blocks]
    is_decision = label is not None and _DECISION.fullmatch(label) is not None
    for copy in copies:
        copy.kind = "paragraph"
        copy.bold = False
        if is_decision and not is_nil_value(copy.text):
            copy.role = DECIDED
    if label and copies and not is_decision:
        copies[0].text = f"{label} {copies[0].full_text}"
        copies[0].label = copies[0].number = None
    return copies


@dataclass(frozen=True, slots=True)
class NoticeColumns:
    """The columns of a decision notice that has a row for each item.

    Attributes:
        captions: The caption of each column; all are empty if the table has no header.
        subject: The column of titles.
        numbered: Whether the first column holds the numbers of the items.
        decision: The column of decisions.
    """

    captions: tuple[str, ...]
    subject: int
    numbered: bool
    decision: int = -1

    @classmethod
    def of(cls, table: Table) -> NoticeColumns | None:
        """Read a header such as "Item | Topic | Decision", or else the rows; None if they are not those of a notice."""
        rows = [row for row in table.rows if not _is_banner(row)]
        if not rows or (_is_banner(table.rows[0]) and any(parse_side(cell.text) for cell in rows[0])):
            return None  # a titled table of votes refers to items that are minuted elsewhere
        if (columns := cls._of_header(rows[0], table.width)) is not None:
            return columns
        if _are_bare_decisions(rows) and 2 * sum(outcome_of(row[-1].text) is not None for row in rows) > len(rows):
            return cls(("",) * table.width, subject=1, numbered=True)
        return None

    @classmethod
    def _of_header(cls, row: Sequence[Cell], width: int) -> NoticeColumns | None:
        if len(row) != width or any(len(cell.text) > MAX_CAPTION_CHARS for cell in row):
            return None
        captions = tuple(cell.text.strip() for cell in row)
        labels = [_AND_STATUS.sub("", _COLUMN_NUMBER.sub("", caption)) for caption in captions]
        patterns = (_DECISION, _DECISION_COLUMN)
        decision = next((at for pattern in patterns for at, text in enumerate(labels) if pattern.fullmatch(text)), 0)
        subjects = [column for column, text in enumerate(labels[:decision]) if _SUBJECT.fullmatch(text)]
        if not subjects:
            return None
        if heads_actions(labels[decision]) and decision > subjects[-1] + 1:  # "Item | Discussion | Actions agreed"
            return None
        numbers = not labels[0] or _NUMBER.fullmatch(labels[0]) or _NUMBER_OF.fullmatch(labels[0])
        numbered = subjects[-1] > 0 and bool(numbers)
        return cls(captions, subjects[-1], numbered, decision) if numbered or subjects[-1] == 0 else None

    def fits(self, table: Table) -> bool:
        """Whether a table has these columns: it is the notice, or continues it."""
        return len(self.captions) == table.width and (
            any(self.captions) or _are_bare_decisions([row for row in table.rows if not _is_banner(row)])
        )

    def read(self, table: Table) -> list[Block]:
        """Read the rows of the notice, or of a later table that continues it."""
        blocks: list[Block] = []
        for row in table.rows:
            cells = {cell.column: cell for cell in row if cell.text}
            if all(cell.text.strip() == self.captions[column] for column, cell in cells.items()):
                continue
            if _is_banner(row):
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
        labels = list(self.captions)
        if not _DECISION.fullmatch(labels[self.decision]):
            labels[self.decision] = "Decision"
        for column, cell in cells.items():
            if column not in in_heading or self.subject not in cells:
                blocks += _value_blocks(cell.blocks, labels[column])
        return blocks


def _is_banner(row: Sequence[Cell]) -> bool:
    """Whether a row is one text over several columns: "Part A - Items considered in public"."""
    return sum(bool(cell.text) for cell in row) == 1 and row[0].colspan > 1


def _are_bare_decisions(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether every row is a number, a title and a few words. In ordinary minutes, most titles have text under them."""
    return all(
        len(row) == 3 and parse_lone_number(row[0].text) and 0 < len(row[2].text.split()) <= MAX_OUTCOME_WORDS
        for row in rows
    ) and 2 * sum(len(row[1].blocks) == 1 and len(row[1].text) <= MAX_HEADING_CHARS for row in rows) > len(rows)


def read_motions(table: Table) -> list[Block] | None:
    """Read a table that has a title, a header and a row for each motion, as one item; None for any other table.

    A row with a plain outcome is set out as a motion is in ordinary minutes. Any other row stays a table, because its
    wording ("Be it resolved that ...") would be taken for a decision.
    """
    if len(table.rows) < 3 or not _is_banner(table.rows[0]) or any(len(row) != table.width for row in table.rows[1:]):
        return None
    title, header, *rows = table.rows
    captions = [cell.text.strip() for cell in header]
    if not _DECISION.fullmatch(captions[-1]) or not any(map(_is_mover_caption, captions)):
        return None
    blocks = [_subject_heading([block for cell in title for block in cell.blocks])]
    for row in rows:
        if is_outcome_line(row[-1].text):
            blocks += [block for pair in zip(captions, row, strict=True) for block in _motion_blocks(*pair)]
        else:
            cells = [replace(cell, row=at, rowspan=1) for at, part in enumerate((header, row)) for cell in part]
            blocks.append(table_block(replace(table, cells=cells)))
    return blocks


def _motion_blocks(caption: str, cell: Cell) -> list[Block]:
    """The blocks of one cell of a motion. Its number and its movers start with their captions."""
    is_labelled = _is_mover_caption(caption) or parse_lone_number(cell.text) is not None
    return _value_blocks(cell.blocks, caption if is_labelled else None)


def _is_mover_caption(caption: str) -> bool:
    return not parts_of(caption).isdisjoint({LinePart.MOVER, LinePart.MOVERS, LinePart.SECONDER})
