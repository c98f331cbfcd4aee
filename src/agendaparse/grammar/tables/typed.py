"""Find RAG tables that were typed as lines of text: with bars, tabs or spaces, or as a list with a status on each line.

The statuses show where such a table is and where it ends. Every format uses this finder on its own lines, and so it
also returns the work plans of `typed_plans`.
"""

import csv
from bisect import bisect
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import groupby, islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.card_labels import aspect_named
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role, names_rag
from agendaparse.grammar.tables.headers import may_be_header
from agendaparse.grammar.tables.rated_lists import REFERENCE, find_rated_lists
from agendaparse.grammar.tables.single_spaced import find_single_spaced_tables
from agendaparse.grammar.tables.status import (
    DISCS,
    RAG_NAMES,
    RAG_TERM,
    has_words,
    rag_grade,
    read_status,
)
from agendaparse.grammar.tables.status_keys import KEY_HEADING
from agendaparse.grammar.tables.typed_plans import find_typed_plans, mentions_plan
from agendaparse.grammar.tables.typed_rows import (
    GAP,
    RULE,
    Aligner,
    TypedRow,
    TypedTable,
    align_characters,
    filled_lines,
    join_cells,
)
from agendaparse.grammar.tables.typed_totals import find_typed_totals
from agendaparse.grammar.text import contains_any
from agendaparse.limits import check_table_size
from agendaparse.runtime.deadline import checkpoint

MAX_HEADER_CHARS = 40  # in one cell
MAX_UNRATED_LINES = 6  # between two statuses
MIN_COLUMNS = 3  # with fewer, a line may be a number and its paragraph, or a label and its value
MAX_COLUMNS = 20

_CUE = regex.compile(rf"\b(?:{RAG_TERM}|status|b?rag|rating|r/a/g)\b")
_MARKS = regex.compile(rf"[RAG{DISCS}](?<!\w\w)[ \t|,;]{{1,20}}[RAG{DISCS}](?!\w)")  # of a dashboard: "R | G"
_CUE_HINTS = (*RAG_NAMES, "track", "target", "at risk", "status", "rag", "rating", "r/a/g")
_BARS = "|│"
_COMMA = regex.compile(r"(?<!\d),|,(?!\d{3})")  # not that of "1,200"
_DELIMITERS = (*map(regex.compile, (rf"(?<!\\)[{_BARS}]", r"\t", r" [-–—] ", ";")), _COMMA)
_NOT_A_HEADER = regex.compile(r": |\p{L}{4}\.$|^\d{1,3}[.)]?$")

_Splitter = Callable[[int], list[str]]
"""Gives the cells of the line at an index."""


def mentions_status(text: str) -> bool:
    """Whether a text has a word or marks without which it has no such table. Most pages have none."""
    lower = text.lower()
    if contains_any(lower, _CUE_HINTS) and _CUE.search(lower):
        return True
    return _MARKS.search(text) is not None


def find_typed_tables(lines: Sequence[str], align: Aligner | None = None) -> list[TypedTable]:
    """The tables with a column of statuses, their totals, and the work plans, in order.

    Args:
        lines: Lines of text. A form feed must be on a line of its own.
        align: Finds the cells that are under a header's. By default, characters are counted.
    """
    text = "\n".join(lines)
    align = align or partial(align_characters, lines)
    tables = _rated_tables(lines, align) if mentions_status(text) else []
    if mentions_plan(text):
        taken = {index for table in tables for index in table.lines}
        tables += (plan for plan in find_typed_plans(lines, align) if taken.isdisjoint(plan.lines))
    return sorted(tables, key=lambda table: table.lines.start)


def _rated_tables(lines: Sequence[str], align: Aligner) -> list[TypedTable]:
    cues = [index for index, line in enumerate(lines) if mentions_status(line)]
    totals = list(find_typed_totals(lines))
    counted = {index for table in totals for index in table.lines}  # which a table that is as wide must not continue
    tables = list(_headed_tables(["" if index in counted else line for index, line in enumerate(lines)], cues, align))
    for found in (totals, find_rated_lists(lines, cues), find_single_spaced_tables(lines, cues)):
        taken = {index for table in tables for index in table.lines}
        tables += (table for table in found if taken.isdisjoint(table.lines))
    return tables


def _headed_tables(lines: Sequence[str], cues: Sequence[int], align: Aligner) -> Iterator[TypedTable]:
    """The tables whose header or first row is one of the lines with a cue."""
    above = (next(filled_lines(lines, range(index - 1, -1, -1)), index) for index in cues)
    end = 0
    for start in sorted({*cues, *above}):
        if start < end:
            continue
        found = []
        for reading in _readings(lines, start, align):
            found.append(reading.read())
            end = max(end, reading.end)  # the rows of any other table are not tried as headers either
        # The first rows may be under their headers only by chance, so the reading that gets furthest is taken.
        if rows := max(filter(None, found), key=lambda rows: max(rows[-1]), default=None):
            table = TypedTable(_with_borders(lines, start, max(rows[-1])), rows, has_header=True)
            yield from _split_at_pages(table, lines)


def _split_at_pages(table: TypedTable, lines: Sequence[str]) -> Iterator[TypedTable]:
    """A table for each page, each with the header."""
    header, *body = table.rows
    breaks = [index for index in table.lines if lines[index] == "\f"]
    starts = [table.lines.start, *(index + 1 for index in breaks)]
    stops = [*breaks, table.lines.stop]
    for page, rows in groupby(body, lambda row: bisect(breaks, min(row))):
        yield TypedTable(range(starts[page], stops[page]), [header, *rows], has_header=True)


def _readings(lines: Sequence[str], start: int, align: Aligner) -> Iterator[_Rows]:
    """A reader for each way of splitting lines that makes one line a header."""
    header = lines[start].strip()
    has_gaps = GAP.search(header) is not None and not any(bar in header for bar in _BARS)
    splitters: list[_Splitter] = [partial(_split, lines, found, start) for found in _DELIMITERS if found.search(header)]
    if has_gaps:
        splitters += [partial(align, start), lambda index: GAP.split(lines[index].strip())]
    return (_Rows(lines, start, split, is_spaced=has_gaps) for split in splitters if _is_header(split(start)))


def _with_borders(lines: Sequence[str], first: int, last: int) -> range:
    """The lines of a table, with any border such as "+---+---+" above and below it."""

    def is_border(index: int) -> bool:
        line = lines[index] if 0 <= index < len(lines) else ""
        return bool(RULE.fullmatch(line) and line.strip(" \t=_-"))

    is_under_row = first > 1 and contains_any(lines[first - 2], _BARS)  # then it ends the table above
    has_top = is_border(first - 1) and not is_under_row
    return range(first - 1 if has_top else first, last + 2 if is_border(last + 1) else last + 1)


def _split(lines: Sequence[str], delimiter: regex.Pattern[str], header: int, index: int) -> list[str]:
    """The cells between the delimiters of a line, without outer bars if the header has them."""
    line = lines[index].strip(" ")
    if delimiter is _COMMA and len(cells := _csv_cells(line)) == len(_csv_cells(lines[header])):
        return cells
    if lines[header].lstrip()[0] in _BARS:
        bar = lines[header].lstrip()[0]
        line = line.removeprefix(bar).removesuffix(bar)
    return [cell.strip().replace("\\|", "|") for cell in delimiter.split(line)]


def _csv_cells(line: str) -> list[str]:
    """The cells of a line as a spreadsheet saves it, with quotes around any that has a comma."""
    try:
        return [cell.strip() for cell in next(csv.reader([line], skipinitialspace=True))]
    except csv.Error:  # an overlong field
        return []


def _is_header(cells: Sequence[str]) -> bool:
    """Whether cells are short names, one of them usual and none a rating: "Ref", "Job", "Status"."""
    names = [cell.strip("*") for cell in cells]
    if not 1 < len(names) <= MAX_COLUMNS or not all(names[1:]):
        return False
    if any(len(name) > MAX_HEADER_CHARS or _NOT_A_HEADER.search(name) for name in names):
        return False
    is_usual = any(map(may_be_header, names)) or _names_aspects(names)
    return is_usual and not any(rag_grade(name) and not names_rag(name) for name in names)


def _names_aspects(header: Sequence[str]) -> bool:
    """Whether a header is that of a dashboard: "Project", "Cost", "Time"."""
    return len({*map(aspect_named, header[1:])} - {None}) > 1


class _Rows:
    """Collects the rows under one header.

    Spaces are weaker evidence than a delimiter. So a table with spaces is left to the finders of aligned tables unless
    every line of it is understood.
    """

    def __init__(self, lines: Sequence[str], start: int, split: _Splitter, *, is_spaced: bool) -> None:
        self._lines = lines
        self._start = start
        self._split = split
        self._is_spaced = is_spaced
        self._header = split(start)
        self._width = len(self._header)
        self._rows: list[TypedRow] = [{start: self._header}]

    @property
    def end(self) -> int:
        """The index after the last line that was read."""
        return max(self._rows[-1]) + 1

    def read(self) -> list[TypedRow]:
        """The header and its rows; empty if they are not a RAG table."""
        for index in filled_lines(self._lines, range(self._start + 1, len(self._lines))):
            if self._lines[index] == "\f" and not self._is_spaced:
                continue
            if not self._add(index):
                break
            check_table_size(self._width * len(self._rows))
            checkpoint()
        if self._is_spaced and self._width >= MIN_COLUMNS and not self._is_whole():
            return []
        body = [join_cells(row, self._width) for row in self._rows[1:]]
        return self._rows if any(self._has_statuses(body, column) for column in range(self._width)) else []

    def _add(self, index: int) -> bool:
        """Add a line as a row, as the rest of the row above or as a group's heading. False if it is none of them."""
        cells = self._split(index)
        if not any(cells) or self._is_new_header(cells) or self._is_key_entry(cells):
            return False
        if rest := self._rest_of_row(index, cells):
            self._rows[-1][index] = rest
        elif self._is_row(index, cells) or self._is_group_heading(index, cells):
            self._rows.append({index: cells})
        elif fitted := self._fitted(index, cells):
            self._rows.append({index: fitted})
        else:
            return False
        return True

    def _is_key_entry(self, cells: Sequence[str]) -> bool:
        """Whether a line is only a colour and its meaning, under a wider table that does not start with its status."""
        if self._width < MIN_COLUMNS or any(cells[2:]) or len(cells) < 2:
            return False
        return cells[0].lower() in GRADES and column_role(self._header[0]) != "status"

    def _is_new_header(self, cells: Sequence[str]) -> bool:
        if cells == self._header:
            return True
        return (
            not _is_rated(cells)
            and _is_header(cells)
            and ("status" in map(column_role, cells) or all(map(may_be_header, cells)))
        )

    def _rest_of_row(self, index: int, cells: list[str]) -> list[str]:
        """The cells that a wrapped line adds to the row directly above it; empty if it adds none."""
        above = self._rows[-1].get(index - 1)
        if above is None or (len(self._rows) == 1 and self._is_spaced):
            return []
        if len(cells) == self._width:  # each cell wraps in its own column
            starts_row = _is_rated(cells) or (cells[0] and not cells[0][0].islower())
            are_under_text = all(upper or not cell for upper, cell in zip(above, cells, strict=False))
            return cells if are_under_text and not starts_row and not all(cells) else []
        if self._is_spaced or len(above) + len(cells) - 1 != self._width:
            return []
        is_wrapped = len(cells) > 1 or cells[0][:1].islower() or (not above[-1] and _is_rated(cells))
        return [""] * (len(above) - 1) + cells if is_wrapped else []

    def _is_row(self, index: int, cells: list[str]) -> bool:
        """Whether a line has the table's columns, and a status or most other values."""
        if len(cells) == self._width:
            filled = sum(map(bool, cells))
            if _is_rated(cells):
                return filled > 1 and not (self._is_spaced and self._starts_above(index, cells))
            is_full = filled >= max(MIN_COLUMNS, self._width - 1) and bool(cells[0])
            is_numbered = filled > 1 and REFERENCE.fullmatch(cells[0]) is not None
            return not self._is_spaced or is_full or (is_numbered and _is_rated(self._below(index)))
        if not 1 < len(cells) < self._width:
            return False
        if _is_rated(cells[-1:]) and column_role(self._header[len(cells) - 1]) == "status":  # no comment follows
            return True
        return not self._is_spaced and len(cells) + len(self._below(index)) - 1 == self._width

    def _fitted(self, index: int, cells: list[str]) -> list[str]:
        """A row with too many or too few delimiters, put in columns by its status; empty if that leaves a choice.

        Under "Ref - Action - Status", the title of "A3 - Trees - phase 2 - Amber" is "Trees - phase 2".
        """
        roles = list(map(column_role, self._header))
        graded = [at for at, cell in enumerate(cells) if rag_grade(cell)]
        if self._is_spaced or len(graded) != 1 or "status" not in roles or "title" not in roles:
            return []
        title = roles.index("title")
        status = roles.index("status")
        surplus = len(cells) - self._width
        if graded[0] == status and surplus > 0 and roles[-1] == "commentary":
            return _rejoined(self._lines[index], cells, self._width - 1, surplus)
        if graded[0] != status + surplus or graded[0] <= title or not self._starts_like_row(index, cells):
            return []
        if surplus > 0 and status == title + 1:
            return _rejoined(self._lines[index], cells, title, surplus)
        if surplus < 0 and graded[0] == title + 1:
            return cells[: title + 1] + [""] * -surplus + cells[title + 1 :]
        return []

    def _starts_like_row(self, index: int, cells: Sequence[str]) -> bool:
        return index == self.end or REFERENCE.fullmatch(cells[0]) is not None

    def _starts_above(self, index: int, cells: Sequence[str]) -> bool:
        """Whether the line above may belong to this row, as it does when cells are centred vertically."""
        wrapped = self._rows[-1].get(index - 1, ()) if len(self._rows[-1]) > 1 else ()
        return any(upper and (not cell or cell[0].islower()) for upper, cell in zip(wrapped, cells, strict=False))

    def _is_group_heading(self, index: int, cells: Sequence[str]) -> bool:
        """Whether a line without delimiters is directly above another row: "Housing"."""
        below = self._below(index)
        return not self._is_spaced and len(cells) == 1 and len(below) == self._width and _is_rated(below)

    def _below(self, index: int) -> list[str]:
        return self._split(index + 1) if index + 1 < len(self._lines) else []

    def _is_whole(self) -> bool:
        """Whether no header line is above the rows that were read, and no more rows or wrapped text follow them."""
        margin = _indent(self._lines[self._start]) + len(self._header[0])
        end = self.end
        for line in (*self._lines[self._start - 1 : self._start], *self._lines[end : end + 1]):
            if not RULE.fullmatch(line) and (_indent(line) > margin or len(GAP.split(line.strip())) >= MIN_COLUMNS):
                return False
        following = (self._lines[index].strip() for index in range(end, len(self._lines)))
        for line in islice(filter(None, following), MAX_UNRATED_LINES):
            cells = GAP.split(line)
            starts_key = KEY_HEADING.match(line) or self._is_key_entry(cells)
            if starts_key or (len(cells) >= MIN_COLUMNS and _is_header(cells)):
                break
            if _is_rated(cells[1:]) or (len(cells) >= MIN_COLUMNS and _is_rated(cells)):
                return False
        return True

    def _has_statuses(self, rows: Sequence[list[str]], column: int) -> bool:
        """Whether most cells of a column are statuses. Under another header than a status's, the grades must differ."""
        if not any(has_words(text) for row in rows for at, text in enumerate(row) if at != column):
            return False  # totals
        texts = [row[column].strip("*") for row in rows if any(row[1:])]
        is_aspect = aspect_named(self._header[column]) is not None and _names_aspects(self._header)
        is_headed = is_aspect or column_role(self._header[column]) == "status"
        grades = {rag_grade(text) for text in texts} - {None}
        if is_headed and not self._is_spaced:  # "Behind schedule"
            grades |= {found.status for found in map(read_status, texts) if found and found.status in GRADES}
        if not grades or 2 * sum(_is_rated([text]) for text in texts) < len(texts):
            return False
        may_be_form = len(texts) == 1 and self._width < MIN_COLUMNS and column_role(self._header[0]) != "title"
        return len(grades) > 1 or (is_headed and not may_be_form)


def _rejoined(line: str, cells: Sequence[str], first: int, count: int) -> list[str]:
    """The cells of a line, with the `count` after the `first` joined to it again as they were typed."""
    stop = first + count + 1
    starts = []
    end = 0
    for cell in cells[:stop]:
        starts.append(max(line.find(cell, end), end))
        end = starts[-1] + len(cell)
    return [*cells[:first], line[starts[first] : end], *cells[stop:]]


def _is_rated(cells: Sequence[str]) -> bool:
    return any(read_status(cell.strip("*")) or rag_grade(cell) for cell in cells)


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
