"""Name each cell of a table as a reader would: by its row's words and its column's header, and its financial year."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise, zip_longest
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.sum_clauses import names_other_time
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.numbers.years import find_periods, year_of
from agendaparse.grammar.tables.money_columns import is_row_of_units
from agendaparse.grammar.tables.row_units import MAX_LABEL_CHARS

SEPARATOR = " · "
MAX_CODE_CHARS = 2  # of a row's name that means nothing without its header: "D" under "Band"

_NO_WORDS = regex.compile(r"(?i)\W*|n/?a|nil|tb[ac]")
_FLAG = regex.compile(r"(?i)[a-z]|yes|no")
_CALENDAR_YEAR = regex.compile(r"(?:19|20)\d\d")


class RowLabel(NamedTuple):
    """The words of a row, and the headers that it is under."""

    words: str
    headers: Sequence[str]

    def header(self, column: int) -> str:
        """Return the header of a column, which may be empty."""
        return self.headers[column] if column < len(self.headers) else ""

    def label(self, column: int) -> str:
        """Return what a cell is called: "Net budget · 2026/27 £000"."""
        return SEPARATOR.join(filter(None, (self.words, self.header(column))))

    def year(self, column: int) -> str | None:
        """Return the financial year that a cell's column names or, if that names no time, its row."""
        names_time, year = _time_in(self.header(column))
        return year if names_time else _time_in(self.words)[1]


def label_rows(headers: Sequence[str], rows: Sequence[Sequence[str]]) -> list[RowLabel]:
    """Return the label of each row. Words that several rows share follow the heading of their group."""
    starts = [_first_figure(row) for row in rows]
    names = [_name(row, start, headers) for row, start in zip(rows, starts, strict=True)]
    counts = Counter(names)
    labels = []
    for name, group, current in zip(names, _groups(rows, starts), _headers(headers, rows, starts), strict=True):
        needs_group = group and group != name and (counts[name] > 1 or not name)
        labels.append(RowLabel(SEPARATOR.join(filter(None, (group, name))) if needs_group else name, current))
    return labels


def _first_figure(row: Sequence[str]) -> int | None:
    """The first column with an amount. A plain number before the row's words is a reference, and so is a year."""
    numbers = [column for column, text in enumerate(row) if read_amount(text)]
    if not numbers or names_unit(row[numbers[0]]):  # "£000"
        return None
    if len(numbers) > 1 and numbers[0] == 0 and (any(row[1 : numbers[1]]) or _CALENDAR_YEAR.fullmatch(row[0])):
        return numbers[1]
    return numbers[0]


def _name(row: Sequence[str], start: int | None, headers: Sequence[str]) -> str:
    """The words before a row's figures, or else after them. A row without figures is named by its first words."""
    worded = [(column, text) for column, text in enumerate(row) if not _NO_WORDS.fullmatch(text)]
    if start is None:
        cells = worded[:1]
    else:
        before = [(column, text) for column, text in worded if column < start]
        words = [(column, text) for column, text in worded if not read_amount(text)]
        cells = [(column, text) for column, text in before if not _is_formatted_amount(text)] or words
    names = [text for _, text in cells if MAX_CODE_CHARS < len(text) <= MAX_LABEL_CHARS]
    starts_with_code = bool(cells) and cells[0][0] == 0 and len(row[0]) <= MAX_CODE_CHARS
    if starts_with_code and not any(map(str.isalpha, "".join(names))):
        names.insert(0, _with_header(*cells[0], headers))  # "Band A", before its share "6/9"
    if names or not cells:
        return SEPARATOR.join(names)
    return _with_header(*cells[0], headers)


def _with_header(column: int, text: str, headers: Sequence[str]) -> str:
    """A text, after its header if it is only a code."""
    return f"{headers[column]} {text}".lstrip() if len(text) <= MAX_CODE_CHARS and column < len(headers) else text


def _is_formatted_amount(text: str) -> bool:
    """Whether a number is no reference. Accounts may put last year's figure before a row's words."""
    return any(mark in text for mark in "£,(") and read_amount(text) is not None


def _groups(rows: Sequence[Sequence[str]], starts: Sequence[int | None]) -> Iterator[str]:
    """The heading that each row is under: a row with only that text, or a first cell that spans several rows.

    Such a row may also have a flag, such as "Y" under "VAT?". A long text straight after a heading is a note on it.
    """
    heading = ""
    spanning = ""
    follows_heading = False
    for row, start in zip(rows, starts, strict=True):
        texts = [text for column, text in enumerate(row) if text and not (column and _FLAG.fullmatch(text))]
        has_second_name = len(row) > 1 and any(map(str.isalpha, row[1]))
        is_heading = start is None and len(texts) == 1
        if is_heading:
            heading = heading if follows_heading and len(texts[0]) > MAX_LABEL_CHARS else texts[0]
            spanning = ""
        elif row and row[0]:
            spanning = row[0] if has_second_name else ""
        follows_heading = is_heading
        yield spanning if spanning and has_second_name and not row[0] else heading


def _headers(
    headers: Sequence[str], rows: Sequence[Sequence[str]], starts: Sequence[int | None]
) -> Iterator[Sequence[str]]:
    """The headers of each row. A row of years or units adds to them, or replaces them once figures have been given."""
    has_figures = False
    figure_columns = {start for start in starts if start}
    for row, start in zip(rows, starts, strict=True):
        if start is not None:
            has_figures = True
        elif _is_row_of_years(row, figure_columns):
            headers = row if has_figures else _stacked(headers, row)
            has_figures = False
        elif not has_figures and is_row_of_units(row):
            headers = _stacked(headers, row)
        yield _with_spanning_years(tuple(headers))


@lru_cache(maxsize=16)  # each row of a table asks
def _with_spanning_years(headers: tuple[str, ...]) -> tuple[str, ...]:
    """Repeat a year that spans some columns but was read into the first: "2025/26 Net", "VAT", "2026/27 Net", "VAT".

    That shows only where the same headers follow each year.
    """
    years = {column: year for column, header in enumerate(headers) if (year := _time_in(header)[1])}
    followers = [headers[first + 1 : end] for first, end in pairwise([*years, len(headers)])]
    if len(followers) < 2 or any(names_time for names_time, _ in map(_time_in, followers[0])):
        return headers
    width = len(followers[0])
    if set(followers[:-1]) != {followers[-1][:width]}:
        return headers
    spanned = {at: year for column, year in years.items() for at in range(column + 1, column + 1 + width)}
    return tuple(f"{spanned[at]} {header}".rstrip() if at in spanned else header for at, header in enumerate(headers))


def _is_row_of_years(row: Sequence[str], figure_columns: set[int]) -> bool:
    over_figures = [text for column, text in enumerate(row) if column in figure_columns]
    return any(len(text) <= MAX_LABEL_CHARS and find_periods(text) for text in over_figures)


def _stacked(upper: Sequence[str], lower: Sequence[str]) -> list[str]:
    return [" ".join(dict.fromkeys(filter(None, texts))) for texts in zip_longest(upper, lower)]


@lru_cache(maxsize=1024)  # each cell of a row or a column asks
def _time_in(text: str) -> tuple[bool, str | None]:
    """Whether a header or a label names any time, and its financial year."""
    periods = find_periods(text)
    return bool(periods or names_other_time(text) or _CALENDAR_YEAR.search(text)), year_of(periods)
