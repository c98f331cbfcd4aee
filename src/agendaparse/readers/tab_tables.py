"""Find the tables whose cells are separated by tabs, in Markdown and in plain text.

An editor may have trimmed the tabs at the ends of lines, so that a row of one cell has none. It may also have removed
the empty lines between tables.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.tables.status import rag_grade
from agendaparse.grammar.tables.typed_plans import end_of_plan
from agendaparse.limits import check_table_size
from agendaparse.utils.grouping import group_consecutive, join_consecutive

MIN_COLUMNS = 3  # two may be a number and its paragraph, or a label and its value
MAX_GAP_LINES = 8  # between two parts of a table
MAX_GROUP_ROWS = 2  # consecutive rows without a tab or a number
MAX_GROUP_WORDS = 24  # in one of them
MAX_HEADER_CHARS = 100  # in one cell
MIN_USUAL_HEADERS = 2  # that show a row to be a header

_TAG = regex.compile(r"</?\w{1,6}>|\*\*")
_NOT_A_ROW = regex.compile(r" *(?:$|#{1,6} |```|~~~|\|)|.*\f")
_LABEL_CELL = regex.compile(r"(?:[-*+•]|\(?(?:\d{1,4}(?:\.\d{1,3})*|[A-Za-z]|[ivx]{1,5})[.)]?)?")
_REFERENCE = regex.compile(r"\p{Lu}{0,6} ?\d[\w.]{0,6}")  # of a row: "KPI 4a"
_NOT_A_HEADER = regex.compile(r"\d[.,]\d|£ ?[1-9]|:$|\p{L}{4}\.$|^(?:\p{Ll}{2}|\d{1,3}[.)]?(?:$|(?<=\D) ))")


class TabTable(NamedTuple):
    """The indices of a table's lines, and the cells of its rows, which are all equally long."""

    lines: range
    rows: list[list[str]]


def find_tab_tables(lines: Sequence[str]) -> Iterator[TabTable]:
    """Every table. Lines that only have a tab after an indent or a number are not one."""
    tabbed = (at for at, line in enumerate(lines) if "\t" in line and not _NOT_A_ROW.match(line))
    end = last_width = 0  # of the table before
    for group in group_consecutive(tabbed, lambda group, at: _continues_table(lines, group, at)):
        first = _cells(lines[group[0]])
        stop = max(group[-1] + 1, end_of_plan(lines, group[0]))
        if group[0] < end:  # the last rows of a plan
            continue
        rows = _rows(lines[group[0] : stop])
        width = max(map(len, rows))
        is_near = last_width > MIN_COLUMNS and group[0] - end <= MAX_GAP_LINES
        is_body = (width > MIN_COLUMNS and _REFERENCE.fullmatch(first[0])) or (not first[0] and first[1][:1].islower())
        if is_near and is_body:
            width = max(width, last_width)  # the same table on the next page, where its last columns are empty
        if width >= MIN_COLUMNS or (len(rows) > 1 and not all(_LABEL_CELL.fullmatch(row[0].strip()) for row in rows)):
            check_table_size(width * len(rows))
            end = stop
            last_width = width
            yield TabTable(range(group[0], end), [row + [""] * (width - len(row)) for row in rows])


def find_headed_tab_tables(lines: Sequence[str]) -> Iterator[TabTable]:
    """The tables that have a header, or continue one that has. In plain text, other tabs only align what was typed."""
    end = last_width = 0
    for table in find_tab_tables(lines):
        width = len(table.rows[0])
        continues = MIN_COLUMNS <= width == last_width and table.lines.start - end <= MAX_GAP_LINES
        if continues or _is_rated(table.rows) or _has_header([_cells(lines[at]) for at in table.lines if lines[at]]):
            end = table.lines.stop
            last_width = width
            yield table


def _is_rated(rows: Sequence[Sequence[str]]) -> bool:
    """Whether rows were copied from a RAG table without its header: one column has a grade in words in each."""
    if min(len(rows), len(rows[0])) < MIN_COLUMNS:
        return False
    return any(all(len(text) > 1 and rag_grade(text) for text in column) for column in zip(*rows, strict=True))


def is_header_line(line: str) -> bool:
    """Whether a line has the usual names of columns between its tabs."""
    return _is_header(_cells(line))


def _rows(lines: Sequence[str]) -> list[list[str]]:
    """The cells of each row. A cell that is broken over two lines is joined."""
    rows = [line.rstrip(" ").split("\t") for line in lines if line]
    width = max(map(len, rows))
    has_trailing_tabs = not all(row[-1] for row in rows)

    def is_rest(above: list[str], row: list[str]) -> bool:
        count = len(above) + len(row) - 1
        if count > width or (has_trailing_tabs and min(len(above), len(row)) > 1):
            return count <= width
        fills_row = count == width > MIN_COLUMNS and min(len(above), len(row)) > 1 and not _REFERENCE.match(row[0])
        return (fills_row or row[0][:1].islower()) and parse_label(row[0]) is None

    return join_consecutive(rows, is_rest, lambda above, row: [*above[:-1], f"{above[-1]} {row[0]}", *row[1:]])


def _cells(line: str) -> list[str]:
    return [cell.strip() for cell in _TAG.sub("", line).split("\t")]


def _continues_table(lines: Sequence[str], rows: Sequence[int], at: int) -> bool:
    """Whether a line with tabs is in the same table as the rows above it, with any lines between them."""
    between = lines[rows[-1] + 1 : at]
    cells = _cells(lines[at])
    width = max(lines[row].count("\t") for row in (*rows[:2], rows[-1])) + 1
    if not between:
        return not _starts_part(lines, rows, at, width)
    if not any(between):  # double-spaced text
        around = (*lines[rows[-1] - 1 : rows[-1]], *lines[at + 1 : at + 2])
        return len(cells) == width >= MIN_COLUMNS and not any(around)
    if any(map(_NOT_A_ROW.match, between)) or width < MIN_COLUMNS or not cells[0] or _is_header(cells):
        return False
    if any(lines[row].endswith("\t") for row in (*rows[:2], rows[-1], at)):  # these were not trimmed
        return False
    headings = [text for text in (_cells(line)[0] for line in between) if parse_label(text) is None]
    are_short = all(len(text.split()) <= MAX_GROUP_WORDS and not text.endswith(".") for text in headings)
    has_columns = MIN_COLUMNS < width >= len(cells) or may_name_columns(_cells(lines[rows[0]]))
    return len(headings) <= MAX_GROUP_ROWS and are_short and has_columns


def _starts_part(lines: Sequence[str], rows: Sequence[int], at: int, width: int) -> bool:
    """Whether the line directly under some rows is on the next page, or starts another table."""
    if width > MIN_COLUMNS and _is_cut_reference(_cells(lines[rows[-1]]), _cells(lines[at])):
        return True
    is_rest_of_row = "".join(_cells(lines[rows[0]]))[:1].islower()  # and so no caption above a header
    return (len(rows) > 2 or is_rest_of_row) and _starts_header(lines, at, width)


def _is_cut_reference(above: Sequence[str], row: Sequence[str]) -> bool:
    """Whether a page ended inside a row, between the letters and the number of its reference: "KPI" and "3.8"."""
    if not (above[0].isalpha() and above[0].isupper() and row[0][:1].isdecimal()) or _is_header(above):
        return False
    return sum(map(bool, row)) < sum(map(bool, above)) - 1


def _starts_header(lines: Sequence[str], at: int, width: int) -> bool:
    """Whether a line in a table starts another header, perhaps by naming the columns that the next line does not."""
    cells = _cells(lines[at])
    below = _cells("".join(lines[at + 1 : at + 2]))
    if not any(map(all, zip(cells, below, strict=False))) and not cells[0] and _is_header(below):
        return True
    return _is_header(cells) and (len(cells) != width or width > MIN_COLUMNS)


def may_name_columns(cells: Sequence[str]) -> bool:
    """Whether a row names columns, and has no number, amount, sentence or label of a field."""
    names = [cell for cell in cells if not _LABEL_CELL.fullmatch(cell)]
    return len(names) > 1 and not any(len(cell) > MAX_HEADER_CHARS or _NOT_A_HEADER.search(cell) for cell in cells)


def _is_header(cells: Sequence[str]) -> bool:
    return may_name_columns(cells) and sum(map(is_usual_header, cells)) >= MIN_USUAL_HEADERS


def _has_header(rows: Sequence[Sequence[str]]) -> bool:
    """Whether the top rows name the columns, with one tab for each. A typist repeats a tab to reach a stop."""
    width = max(map(len, rows))
    header = rows[:2] if len(rows) > 1 and _is_header(rows[1]) else rows[:1]
    if not (_is_header(header[-1]) or (len(rows) > 1 and width >= MIN_COLUMNS and may_name_columns(rows[0]))):
        return False
    named = {0, *(column for row in header for column, cell in enumerate(row) if cell)}
    return len(named) == width or (len(rows) > 2 and all(len(row) == width for row in rows))
