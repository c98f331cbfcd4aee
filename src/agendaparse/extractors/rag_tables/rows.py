"""The header and the logical rows of a table that may be a RAG table.

A logical row is one measure, action or risk. It may be printed as several rows of the grid, with cells that span them
or with its commentary in a row underneath.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import reduce
from itertools import pairwise, takewhile

from agendaparse.document import Cell, Table, TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow, cells_by_column, has_content, visible_text
from agendaparse.extractors.rag_tables.cells import fill_status, light_in
from agendaparse.extractors.rag_tables.comment_rows import (
    MIN_COMMENT_WORDS,
    announces_comment,
    comment_cell,
    has_alternate_comments,
    is_detail,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.continued import CONTINUED
from agendaparse.grammar.tables.card_labels import aspect_named
from agendaparse.grammar.tables.cell_numbers import is_numeric_data
from agendaparse.grammar.tables.colours import GRADES, is_pale, name_colour
from agendaparse.grammar.tables.columns import ADDED_HEADERS, ColumnRole, column_role, is_known_header
from agendaparse.grammar.tables.periods import find_period
from agendaparse.grammar.tables.status import has_words, rag_grade, read_status
from agendaparse.grammar.text import fold
from agendaparse.layout.tables.cut_rows import join_cells
from agendaparse.layout.tables.header_rows import header_of, is_heading_row, is_labelled_heading_row

HeadedRows = tuple[TableHeader, list[BodyRow]]
COMMENTARY = "Commentary"
"""The name given to the column that holds commentary printed under each row."""

_REFERENCE_PART = regex.compile(r"\d+|\p{L}+")
MAX_HEADER = 60  # characters
MAX_TITLE_ROWS = 8  # above the header of a spreadsheet export: titles, a key, blank rows
MIN_GROUPED_COLUMNS = 4  # in a narrower table, a title alone may be a row that has no rating yet


def names_columns(row: Sequence[Cell]) -> bool:
    """Whether a row consists mostly of the usual column headers. "Project Officer | In progress" is a body row."""
    texts = [cell.text for cell in row if cell.text]
    if ADDED_HEADERS.added and any(ADDED_HEADERS.get(text.strip(" :.?")) == "status" for text in texts):
        return True
    if len(texts) < 2 or not any(map(is_known_header, texts)):
        return False
    known = [text for text in texts if len(text) <= MAX_HEADER and column_role(text) and not is_numeric_data(text)]
    if len(known) < 2 or 2 * len(known) < len(texts):
        return False
    return not any(_is_status_value(cell, row) for cell in row)


def _is_status_value(cell: Cell, row: Sequence[Cell]) -> bool:
    """Whether a cell holds a status that is not also a header, as "On track?" and "Completed" can be."""
    word = read_status(cell.text, leading=False)
    if word is None or word.strength == "letter":
        return False
    if fill_status(cell) in GRADES and sum(other.fill == cell.fill for other in row) == 1:
        return True
    if not cell.bold and sum(bool(read_status(other.text)) for other in row) > 1 and not is_known_header(row[0].text):
        return True  # a row of a dashboard: "Pier | On track | On track"
    return not cell.bold and cell.fill is None and fold(cell.text) in ("in progress", "not started", "no update")


def rag_header(table: Table) -> TableHeader:
    """The header that layout decided, moved below title rows or extended by a plain second level.

    A RAG table needs more than layout's rules because it may have no figures, so only its words show where rows start.
    """
    header = header_of(table)
    if _has_banner(table):
        banner = " ".join(cell.text for cell in table.rows[0])
        header = TableHeader((banner,), _joined_headers([""] * table.width, table.rows[1]), 2)
    elif (top := _later_header_row(table, header)) is not None:
        titles = (cell.text for row in table.rows[:top] if is_heading_row(row) for cell in row if cell.text)
        header = TableHeader(tuple(titles), _joined_headers([""] * table.width, table.rows[top]), top + 1)
    spanned = max((cell.row + cell.rowspan for row in table.rows[: header.rows] for cell in row), default=0)
    while 0 < header.rows < len(table.rows) - 1 and _continues_header(table, header, spanned):
        columns = _joined_headers(header.columns, table.rows[header.rows])
        header = TableHeader(header.captions, columns, header.rows + 1)
    return header


def _later_header_row(table: Table, header: TableHeader) -> int | None:
    """The row of usual headers below some titles. No plain row replaces a header that names every column."""
    if any(map(names_columns, table.rows[: header.rows])):
        return None
    is_complete = len({*header.columns} - {""}) == table.width
    for number, row in enumerate(table.rows[:MAX_TITLE_ROWS]):
        if len(row) >= min(table.width, 3) and (row[-1].bold or not is_complete) and names_columns(row):
            return number
    return None


def _has_banner(table: Table) -> bool:
    """Whether the row above the headers is a label and a name, and not their upper level: "Aim 2 | Safer streets"."""
    if len(table.rows) < 2 or len(table.rows[0]) != 2 or not 2 < len(table.rows[1]) == table.width:
        return False
    label = table.rows[0][0].text
    is_numbered = label[-1:].isdecimal() and find_period(label) is None
    return (is_numbered or label.endswith(":")) and names_columns(table.rows[1])


def plain_header(table: Table, header: TableHeader) -> TableHeader:
    """A first row that is neither emphasised nor usual is the header if the colours of a column start below it."""
    first, *below = table.rows[header.rows :]
    if any(light_in(cell) or is_numeric_data(cell.text) or len(cell.text) > MAX_HEADER for cell in first):
        return header
    # Under a usual header, the names of colours are evidence too.
    has_usual = any(is_known_header(cell.text) or aspect_named(cell.text) for cell in first)
    coloured = {cell.column for row in below for cell in row if light_in(cell) or (has_usual and rag_grade(cell.text))}
    above = [cell for cell in first if cell.column in coloured]
    if not any(has_words(cell.text) and not read_status(cell.text) for cell in above):
        return header
    return TableHeader(header.captions, _joined_headers([""] * table.width, first), header.rows + 1)


def _continues_header(table: Table, header: TableHeader, spanned: int) -> bool:
    """Whether the row after the header is its lower level: "Actual | Target | RAG" under each period."""
    texts = [cell.text for cell in table.rows[header.rows] if cell.text]
    if len(texts) < 2 or any(map(is_numeric_data, texts)):
        return False
    return header.rows < spanned or all(is_known_header(text) or column_role(text) == "period" for text in texts)


def _joined_headers(above: Sequence[str], row: Sequence[Cell]) -> tuple[str, ...]:
    levels = list(above)
    for cell in row:
        for column in range(cell.column, cell.column + cell.colspan):
            levels[column] = f"{levels[column]} {cell.text}".strip()
    return tuple(levels)


def read_body(table: Table, header: TableHeader) -> HeadedRows:
    """The rows under a header, and the header with a column added if commentary is printed under the rows."""
    body = table.rows[header.rows :]
    reader = _BodyReader(header, table.width, alternates=has_alternate_comments(body))
    for own, cells, below in zip(body, cells_by_column(table)[header.rows :], [*body[1:], []], strict=False):
        reader.read(own, cells, below)
    rows = reader.rows
    if any(table.width in row.cells for row in rows):
        header = header._replace(columns=(*header.columns, COMMENTARY))
    _remove_banding(rows)
    return _take_first_group(header, rows), rows


@dataclass
class _BodyReader:
    """Sorts the printed rows into logical rows, group headings, commentary and the details under a single row."""

    header: TableHeader
    width: int
    alternates: bool  # every second row is commentary
    rows: list[BodyRow] = field(default_factory=list)
    _group: str | None = None
    _rows_since_header: int = 0
    _row_length: int = 0  # the number of cells that start in the last logical row
    _after_comment_label: bool = False
    _in_details: bool = False

    def read(self, own: list[Cell], cells: dict[int, Cell], below: Sequence[Cell]) -> None:
        """Read one row, given the cells that start in it, the cell in each column, and the next row."""
        if not any(map(has_content, own)):
            return
        is_header = resembles_header(cells, self.header)
        if is_header or (self._in_details and len(own) == self._row_length):
            self._rows_since_header = 0
            self._in_details = False
        if is_header:
            return
        is_labelled, self._after_comment_label = self._after_comment_label, announces_comment(own, below, self.width)
        self._in_details = self._in_details or self._starts_details(own)
        if self.rows and (comment := own[0] if is_labelled else self._comment_in(own)) is not None:
            _extend(self.rows[-1], {self.width: comment}, own)
        elif self.rows and (self._in_details or self._after_comment_label):
            _extend(self.rows[-1], {}, own)
        elif self.rows and len(own) < len(cells) and (columns := self._columns_around(own)):
            self._add_inner_row(own, columns)
        elif len(own) == len(cells) and _heads_group(own, below):
            self._group = CONTINUED.sub("", " ".join(cell.text for cell in own if cell.text))
        elif not _is_subheader(own, below):
            self.rows.append(BodyRow(dict(cells), own, self._group))
            self._rows_since_header += 1
            self._row_length = len(own)

    def _comment_in(self, row: Sequence[Cell]) -> Cell | None:
        """The commentary in a row. It may be the rest of one that a page break cut."""
        filled = [cell for cell in row if cell.text]
        if len(filled) == 1 and not filled[0].bold:
            cell = filled[0]
            above = self.rows[-1].cells.get(self.width)
            is_rest = (
                above is not None and above.page != cell.page and (above.column, above.fill) == (cell.column, cell.fill)
            )
            if (is_rest or self.alternates) and (cell.colspan > 1 or not any(map(light_in, row))):
                return cell
        if len(filled) > 1 and all(map(is_detail, filled)):
            return reduce(join_cells, filled)
        return comment_cell(row, self.width, self._group)

    def _columns_around(self, own: Sequence[Cell]) -> range | None:
        """The columns of one cell of the last row, if these cells are a row of a small table inside it.

        The small table's rules divide the cell into several columns, which all have the same header.
        """
        names = self.header.columns
        first = own[0].column
        last = own[-1].column
        if not first < last < len(names) or len(set(names[first : last + 1])) > 1:
            return None
        while first and names[first - 1] == names[first]:
            first -= 1
        above = self.rows[-1].cells.get(first)
        if above is None:
            return None
        is_under_text = bool(names[first]) and last < first + above.colspan and not any(map(fill_status, own))
        return range(first, last + 1) if is_under_text or column_role(names[first]) == "commentary" else None

    def _add_inner_row(self, own: Sequence[Cell], columns: range) -> None:
        """Join a row of a small table to its cell. At the top of the cell, its first row was read as more columns."""
        row = self.rows[-1]
        beside = [row.cells.pop(column) for column in columns[1:] if column in row.cells]
        _extend(row, {columns[0]: reduce(join_cells, [*beside, *own])}, own)

    def _starts_details(self, row: Sequence[Cell]) -> bool:
        """Whether a row heads a small table under the only row since the header, such as the actions on one risk."""
        if self._rows_since_header != 1 or len(row) >= self._row_length:
            return False
        return all(cell.bold or cell.header for cell in row if cell.text) and names_columns(row)


def _take_first_group(header: TableHeader, rows: Sequence[BodyRow]) -> TableHeader:
    """If only the first rows have no group, theirs is printed above the header. Return the header without it."""
    if not header.captions or not any(row.group for row in rows) or rows[0].group is not None:
        return header
    for row in takewhile(lambda row: row.group is None, rows):
        row.group = header.captions[-1]
    return header._replace(captions=header.captions[:-1])


def resembles_header(cells: dict[int, Cell], header: TableHeader) -> bool:
    """Whether a row is the header, or one level of it, printed again.

    Most names are enough here, because a RAG table may put each theme's name or period into its repeated header.
    """
    texts = {column: cell.text for column, cell in cells.items() if cell.text}
    repeated = sum(f" {text} " in f" {header.columns[column]} " for column, text in texts.items())
    return 2 * repeated > max(2, len(texts))


def _is_group_heading(row: Sequence[Cell]) -> bool:
    """Whether a row heads the rows below: one text that spans the table, is bold, or is in a shaded band."""
    filled = [cell for cell in row if cell.text]
    if len(filled) != 1:
        return False
    others = [cell for cell in row if cell is not filled[0]]
    if any(cell.drawings or (fill_status(cell) and cell.fill != filled[0].fill) for cell in others):
        return False  # a bold title beside a blank coloured cell is a row with a status
    banded = len(row) > 2 and filled[0].fill is not None and all(cell.fill == filled[0].fill for cell in row)
    is_banner = len(row) == 1 and row[0].bold and row[0].colspan > 2  # however long
    return is_heading_row(row) or banded or is_banner


def _heads_group(row: Sequence[Cell], below: Sequence[Cell]) -> bool:
    """Whether a row is a heading, perhaps after a label. Among bold titles, that may be an action without a rating."""
    if not is_labelled_heading_row(row) or not _is_group_heading(row[1:]):
        return _is_group_heading(row)
    if len(row) == 2:
        return row[1].colspan > 1
    return len(below) > 1 and not below[1].bold


def _is_subheader(row: Sequence[Cell], below: Sequence[Cell]) -> bool:
    """Whether a row has a grey title and no reference, unlike the next, and at most names for the other columns."""
    if min(len(row), len(below)) < MIN_GROUPED_COLUMNS or row[0].text or not below[0].text:
        return False
    title, *others = row[1:]
    if not title.text or name_colour(title.fill) != "grey" or below[1].fill is not None:
        return False
    if any(cell.text and cell.fill == title.fill for cell in others):  # a band
        return False
    return not any(light_in(cell) or is_numeric_data(cell.text) or read_status(cell.text) for cell in others)


def _remove_banding(rows: Sequence[BodyRow]) -> None:
    """Clear the tints that shade whole rows, so that they are not read as a status."""
    banded: dict[int, list[BodyRow]] = {}
    for row in rows:
        fills = [cell.fill for cell in row.cells.values()]
        first = fills[0] if len(fills) > 2 else None
        if first is not None and is_pale(first) and 2 * fills.count(first) > len(fills):
            banded.setdefault(first, []).append(row)
    if len(GRADES.intersection(map(name_colour, banded))) > 1:  # the rows are coloured by their status
        return
    for tint, shaded in banded.items():
        for row in shaded:
            row.cells = {n: cell.without_fill() if cell.fill == tint else cell for n, cell in row.cells.items()}


def merge_spanned_rows(rows: Sequence[BodyRow], title: int, status: int) -> list[BodyRow]:
    """Join consecutive grid rows that share their title cell, unless each has a status of its own."""
    merged: list[BodyRow] = []
    for row in rows:
        shares_title = merged and title in row.cells and _same_cell(row.cells[title], merged[-1].cells.get(title))
        if shares_title and not _both_have_status(merged[-1], row, status):
            _extend(merged[-1], row.cells, row.own)
        else:
            merged.append(row)
    return merged


def resolve_partial_rows(rows: Sequence[BodyRow], title: int, fields: Mapping[ColumnRole, int]) -> list[BodyRow]:
    """Interpret rows without a status at the top of a page, or in a converted table, which has no rules or fills.

    One that starts in lower case or has no title is the rest of the row above. One with only a name heads a group.
    In other formats, it does so only in a table that is divided by such rows.
    """
    values = [fields[role] for role in ("status", "actual", "target") if role in fields]
    resolved: list[BodyRow] = []
    group: str | None = None
    names = [_name_in(row, below, title) for row, below in pairwise(rows)]
    headings = _plain_headings(rows, names)
    for row, name in zip(rows, [*names, ""], strict=False):
        filled = {column: cell for column, cell in row.cells.items() if has_content(cell)}
        is_partial = filled.keys().isdisjoint(values) and all(cell.box is None for cell in row.own)
        is_unnamed = bool(resolved) and not row.text(fields.get("ref")) and _is_remainder(row.text(title))
        if (is_unnamed and is_partial) or (resolved and _overflows(row, resolved[-1], fields)):
            _extend(resolved[-1], filled, row.own)
        elif id(row) in headings or (is_partial and name):
            group = name
        else:
            resolved.append(replace(row, group=row.group or group))
    return resolved


def _overflows(row: BodyRow, above: BodyRow, fields: Mapping[ColumnRole, int]) -> bool:
    """Whether a row starts a page, and has no name, result or status of its own. The fill of a cut cell runs on."""
    if row.own[0].page == above.own[-1].page:
        return False
    columns = [fields.get(role) for role in ("status", "actual")]
    if any(row.text(column) and above.text(column) for column in columns) or row.text(fields.get("ref")):
        return False
    filled_above = [n for role in ("ref", "status", "lead", "due", "target") if above.text(n := fields.get(role))]
    has_only_text = len(filled_above) > 1 and not any(map(row.text, filled_above))
    if row.group != above.group or not (has_only_text or _is_remainder(row.text(fields["title"]))):
        return False
    upper = above.cells.get(fields["status"])
    lower = row.cells.get(fields["status"])
    if upper is None or lower is None:
        return True
    return lower.fill in (None, upper.fill) and not (upper.drawings and lower.drawings)


def _is_remainder(title: str) -> bool:
    return not title or title[0].islower() or title[0] == "("


def _plain_headings(rows: Sequence[BodyRow], names: Sequence[str]) -> set[int]:
    """The identities of the rows that head groups in a table that has no style for them.

    A name alone may also be an action that has no lead or rating yet. So the table must start with such a row and
    have another, and a heading in capitals shows that the others are in capitals too.
    """
    first = names[0] if names else ""
    if not first or any(row.group for row in rows):
        return set()
    named = zip(rows, names, strict=False)
    headings = {id(row) for row, name in named if name and (name.isupper() or not first.isupper())}
    return headings if len(headings) > 1 else set()


def _name_in(row: BodyRow, below: BodyRow, title: int) -> str:
    """A row's only content but a section's mark, if that is a few words in the title column or left of it."""
    filled = [(column, cell) for column, cell in row.cells.items() if has_content(cell)]
    if len(filled) == 2 and _marks_section(visible_text(filled[0][1]), below.text(filled[0][0])):
        del filled[0]
    if len(filled) != 1 or len(row.cells) < MIN_GROUPED_COLUMNS:
        return ""
    column, cell = filled[0]
    is_short = has_words(cell.text) and len(cell.text.split()) < MIN_COMMENT_WORDS
    return cell.text if is_short and column <= title and not cell.text[-1].isdecimal() else ""


def _marks_section(text: str, reference_below: str) -> bool:
    """Whether a row's reference is only a sign, or heads the next: "#", "A" above "1", "2" above "2.1"."""
    if len(text.rstrip(".")) == 1 and text[0].isupper() and reference_below[:1].isdecimal():
        return True
    parts, parts_below = (_REFERENCE_PART.findall(reference) for reference in (text, reference_below))
    return bool(text) and len(parts) < len(parts_below) and parts == parts_below[: len(parts)]


def _extend(above: BodyRow, cells: Mapping[int, Cell], own: Sequence[Cell]) -> None:
    for column, lower in cells.items():
        upper = above.cells.get(column)
        if not _same_cell(lower, upper):
            above.cells[column] = lower if upper is None else join_cells(upper, lower)
    above.own = [*above.own, *own]


def _same_cell(cell: Cell, other: Cell | None) -> bool:
    return other is not None and (cell.row, cell.column) == (other.row, other.column)


def _both_have_status(above: BodyRow, row: BodyRow, status: int) -> bool:
    """Whether two rows each have their own status cell. A number above a colour's name is one status."""
    upper, lower = above.cells.get(status), row.cells.get(status)
    if upper is None or lower is None or _same_cell(lower, upper) or not (has_content(upper) and has_content(lower)):
        return False
    return any(not _same_cell(cell, above.cells.get(n)) and cell.text for n, cell in row.cells.items() if n != status)
