"""Find the status words, fills and icons in the rows of any table, without deciding what its columns are for."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.cell_colours import mark_colour
from agendaparse.extractors.common.printed_tables import has_content
from agendaparse.extractors.rag_tables.cells import light_in, symbol_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import IGNORED_COLUMNS
from agendaparse.grammar.tables.columns import ADDED_HEADERS, column_role, is_known_header, names_rag
from agendaparse.grammar.tables.status import STATUS_SYMBOLS, has_words, rag_grade, read_status
from agendaparse.grammar.tables.status_keys import KEY_HEADING
from agendaparse.pipeline.checks.statuses.in_text import group_status, may_have_status, statuses_in_text
from agendaparse.pipeline.checks.statuses.marks import BLANK, UNKNOWN, Form, PrintedLine, StatusMark
from agendaparse.runtime.deadline import checkpoint

MAX_LABEL_CHARS = 40  # and of a status
MAX_HEADER_ROWS = 3  # a title, periods and the headers under them
MIN_HEADERS = 3  # two cells may be a label and its value

_LABEL_WORD = re.compile(r"stat[uw]s|rag|r/a/g|rating|score|risk|light|confidence|overall|health|\?")
_DEBT_HEADER = regex.compile(r"(?i)(?:debt(?:or)?|creditor|invoice)s?(?: (?:name|type|number|no\.?))?")
_TRACKED_ROLES = ("target", "actual", "direction")
_COUNT = regex.compile(r"[\d.]+%?(?: \([\d.]+%?\))?")  # "12", "40%", "12 (40%)"
_TOTAL = regex.compile(r"(?i)(?:grand |sub[- ]?)?totals?\b|.*\b(?:sub-?)?totals?\W*$")


def lines_of_table(table: Table, group: StatusMark | None) -> Iterator[PrintedLine]:
    """Each row of a table down to any key, with its statuses. `group` is the status in the heading above it."""
    if IGNORED_COLUMNS.added and any(cell.text in IGNORED_COLUMNS for cell in table.cells):
        return
    if group and any(cell.row == 0 and _DEBT_HEADER.fullmatch(cell.text) for cell in table.cells):
        group = None  # "Overdue" is the age of a debt
    if group or any(light_in(cell) or _has_status_word(cell) for cell in table.cells) or _has_emptied_column(table):
        yield from _TableScan(table, group).lines()
    else:  # most tables
        yield from (PrintedLine(row, table=table) for row in table.rows)


class _TableScan:
    """Goes down a table, and remembers the headers and the group's heading that apply to each row."""

    def __init__(self, table: Table, group: StatusMark | None) -> None:
        self._table = table
        self._group = group
        self._headers: dict[int, str] = {}  # the status label above each column
        self._emptied: set[int] = set()  # the status columns that have nothing in them

    def lines(self) -> Iterator[PrintedLine]:
        for row, below in pairwise([*self._table.rows, []]):
            checkpoint()
            texts = [cell for cell in row if cell.text]
            if len(texts) == 1 and KEY_HEADING.match(texts[0].text):
                return
            if texts and _is_total(texts[0]):
                continue
            labels = [cell for cell in texts if _is_label(cell)]
            marks = _marks_in_row(row, labels, self._headers)
            marks = [] if _heads_counts(marks, below) else self._ratings(row, texts, labels, marks)
            is_field = bool(marks) and (bool(labels) or not _names_subject(texts, marks))
            yield PrintedLine(row, sorted(marks, key=lambda mark: mark.form.value), self._table, is_field)

    def _ratings(
        self, row: Sequence[Cell], texts: Sequence[Cell], labels: Sequence[Cell], marks: list[StatusMark]
    ) -> list[StatusMark]:
        """What rates a row: nothing if it is a header, else its own marks, its group, or what is under "Status"."""
        is_header = bool(labels) or (bool(marks) and _are_headers(texts))
        if is_header and all(mark.form is not Form.LABELLED for mark in marks):
            self._note_header(texts, labels)
            return []
        if len(texts) == 1 and (len(row) == 1 or texts[0].bold) and (banner := group_status(texts[0])):
            self._group = banner
            return marks
        if marks or not _is_body_row(row, texts):
            return marks
        return [self._group._replace(source=row[0])] if self._group else list(self._unread_marks(row))

    def _note_header(self, texts: Sequence[Cell], labels: Sequence[Cell]) -> None:
        """Record the status columns. An empty one has lost its icons only if the table reports progress."""
        tracked = (cell for cell in texts if column_role(cell.text) in _TRACKED_ROLES)
        if not self._headers and not all(_is_emptied(cell, self._table) for cell in tracked):
            self._emptied = {label.column for label in labels if _is_emptied(label, self._table)}
        self._headers |= {cell.column + n: cell.text for cell in labels for n in range(cell.colspan)}

    def _unread_marks(self, row: Sequence[Cell]) -> Iterator[StatusMark]:
        """The cells under a status label that may be ratings, although they are not understood."""
        for cell in row:
            header = self._headers.get(cell.column)
            if not header or cell.colspan > 1 or len(cell.text) > MAX_LABEL_CHARS:
                continue
            if cell.drawings or symbol_in(cell):
                yield StatusMark(UNKNOWN, Form.LABELLED, cell, header.lower())
            elif names_rag(header) or cell.column in self._emptied:
                yield StatusMark(UNKNOWN if cell.text else BLANK, Form.LABELLED, cell, header.lower())


def _has_emptied_column(table: Table) -> bool:
    """Whether a table with targets has nothing under a header such as "Rating"."""
    top = [cell for row in table.rows[:MAX_HEADER_ROWS] for cell in row]
    is_emptied = any(_is_label(cell) and _is_emptied(cell, table) for cell in top)
    return is_emptied and any(column_role(cell.text) == "target" for cell in top)


def _is_emptied(header: Cell, table: Table) -> bool:
    """Whether a header has no text below it, except itself on later pages. An empty "Score" is for filling in."""
    below = {cell.text for cell in table.cells if cell.column == header.column and cell.row > header.row}
    return below <= {"", header.text} and "score" not in header.text.lower()


def _heads_counts(marks: Sequence[StatusMark], below: Sequence[Cell]) -> bool:
    """Whether several statuses are each above a number: "Green | Amber | Red" above "2 | 1 | 1"."""
    named = [mark.source for mark in marks if isinstance(mark.source, Cell) and mark.source.text[:1].isalpha()]
    if len(named) < 2:
        return False
    counted = {cell.column for cell in below if _COUNT.fullmatch(cell.text)}
    return len({cell.text for cell in named if cell.column in counted and read_status(cell.text)}) > 1


def _has_status_word(cell: Cell) -> bool:
    text = cell.text
    if len(text) < 2 or text[-1].isdecimal():  # a letter needs a label, and most figures end in a digit
        return text in STATUS_SYMBOLS or (" " in text and may_have_status(text))
    if may_have_status(text) or text.upper() == "R/A/G":
        return True
    word = read_status(text) if len(text) <= MAX_LABEL_CHARS and text[:1].isalpha() else None
    return bool(word and word.status) or (cell.colspan > 1 and bool(group_status(cell)))


def _is_label(cell: Cell) -> bool:
    """Whether a cell announces a status. "On target" is a status itself, unless it asks."""
    text = cell.text
    lower = text.lower()
    if len(text) > MAX_LABEL_CHARS or not lower.islower():  # a comment or a figure
        return False
    if not (_LABEL_WORD.search(lower) or ADDED_HEADERS.added):
        return False
    return column_role(text) == "status" and not read_status(text)


def _are_headers(texts: Sequence[Cell]) -> bool:
    """Whether the texts of a row name columns, so that "Target met" among them is no status."""
    if len(texts) < MIN_HEADERS or not all(cell.row == 0 or cell.bold or cell.header for cell in texts):
        return False
    is_one_style = len({(cell.fill, cell.bold) for cell in texts}) == 1
    usual = (is_known_header(cell.text) or column_role(cell.text) == "period" for cell in texts)
    return is_one_style and 2 * sum(usual) > len(texts)


def _is_total(cell: Cell) -> bool:
    """Whether a cell starts a row of totals. An indicator, such as "Total waste collected", is not bold."""
    return (cell.bold or cell.text.count(" ") < 2) and _TOTAL.match(cell.text) is not None


def _is_body_row(row: Sequence[Cell], texts: Sequence[Cell]) -> bool:
    """Whether a row starts a record, and is not a header or the rest of a row from the page before."""
    return len(row) > 1 and not all(cell.bold for cell in texts) and texts[0].column == 0 < texts[0].row


def _names_subject(texts: Sequence[Cell], marks: Sequence[StatusMark]) -> bool:
    """Whether a row has words besides its statuses."""
    rated = {id(mark.source) for mark in marks if mark.form not in (Form.COLOUR, Form.GROUP)}
    return any(id(cell) not in rated and has_words(cell.text) for cell in texts)


def _marks_in_row(row: Sequence[Cell], labels: Sequence[Cell], headers: dict[int, str]) -> list[StatusMark]:
    beside = {cell.column + cell.colspan: cell for cell in labels}
    label_columns = {cell.column for cell in labels}
    is_band = len({cell.fill for cell in row}) == 1
    marks: list[StatusMark] = []
    for cell in row:
        if cell.column in label_columns or not has_content(cell):
            continue
        before = beside.get(cell.column)
        label = before.text if before else headers.get(cell.column, "")
        light = light_in(cell)
        if not (label or cell.drawings or len(cell.text) < 2 or _has_status_word(cell)):
            if light:
                marks.append(StatusMark(light, Form.COLOUR, cell))
            continue
        is_shaded = cell.fill is not None and (is_band or (before is not None and before.fill == cell.fill))
        marks += _marks_in_cell(cell, light, label.lower(), is_shaded=is_shaded)
    return marks


def _marks_in_cell(cell: Cell, light: str | None, label: str, *, is_shaded: bool) -> list[StatusMark]:
    """The status that a whole cell shows. One in its sentences says more than its colour alone."""
    if label:
        mark = _labelled_mark(cell, light, label, is_shaded=is_shaded)
    else:
        mark = _unlabelled_mark(cell, light, is_shaded=is_shaded)
    if " " in cell.text and (not mark or mark.form is Form.COLOUR) and (in_text := statuses_in_text(cell)):
        return in_text
    return [mark] if mark else []


def _labelled_mark(cell: Cell, light: str | None, label: str, *, is_shaded: bool) -> StatusMark | None:
    """A label makes any status word or colour sure, but not the shading of its row."""
    word = read_status(cell.text)
    stated = word.status if word else STATUS_SYMBOLS.get(cell.text)
    if light and is_shaded and not (word or stated or _has_icon(cell)):
        return StatusMark(light, Form.COLOUR, cell)
    status = stated or light or (word.raw.lower() if word else None)
    return StatusMark(status, Form.LABELLED, cell, label) if status else None


def _unlabelled_mark(cell: Cell, light: str | None, *, is_shaded: bool) -> StatusMark | None:
    """Without a label, a status is sure only if it is a term of RAG, an icon, or a word on a colour of its own."""
    word = read_status(cell.text, leading=False) if len(cell.text) <= MAX_LABEL_CHARS else None
    stated = word.status if word else STATUS_SYMBOLS.get(cell.text)
    status = stated or light
    if status is None:
        return None
    if word and word.strength == "letter" and not light:
        return StatusMark(status, Form.COLOUR, cell)  # it may be a band of council tax
    is_on_own_colour = light and not is_shaded
    if (light and _has_icon(cell)) or (stated and (is_on_own_colour or rag_grade(cell.text))):
        return StatusMark(status, Form.TERM, cell)
    return StatusMark(status, Form.WORD if word and stated else Form.COLOUR, cell)


def _has_icon(cell: Cell) -> bool:
    """Whether a cell has a coloured symbol or drawing. A bullet before a comment, or a part of a stripe, is neither."""
    is_shading = any(shape.kind == "area" for shape in cell.drawings)
    return len(cell.text) <= MAX_LABEL_CHARS and not is_shading and mark_colour(cell) is not None
