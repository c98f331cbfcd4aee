"""Name each cell of a table as a reader would: by its row's words and its column's header, and its financial year."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache, partial
from itertools import pairwise, zip_longest
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import names_unit, unit_of
from agendaparse.grammar.numbers.years import find_periods, names_year_end
from agendaparse.grammar.tables.cell_numbers import YEAR
from agendaparse.grammar.tables.cell_years import time_in, time_of_row, year_of_table, years_of_row
from agendaparse.grammar.tables.money_columns import is_row_of_units, names_money
from agendaparse.grammar.tables.payments import is_total_label
from agendaparse.grammar.tables.row_units import MAX_LABEL_CHARS

SEPARATOR = " · "
MAX_CODE_CHARS = 2  # of a row's name that means nothing without its header: "D" under "Band"
MAX_HEADER_WORDS = 8  # of a header among the rows

_REMARK = regex.compile(r"\b(?:for|in|from|since|until) \d")  # "New for 2026/27"
_NO_WORDS = regex.compile(r"(?i)\W*|n/?a|nil|tb[ac]")
_NAMES_TOTAL = regex.compile(r"(?i)^total\b|\btotal$")  # also "Total parks and gardens"
_FLAG = regex.compile(r"(?i)[a-z]|yes|no")
_STRAY_MARK = regex.compile(r"[^\p{L}\d]+")  # such as a raised figure that was read as a row
_CLAUSE_LABEL = regex.compile(r"\(\w{1,4}\)")
_SMALL_NUMBER = regex.compile(r"\d{1,2}|[\d.]{1,6}%")
_INTRODUCES = regex.compile(r"(?i)\b(?:tables?|below|follow(?:s|ing))\b|[^.!?’”\"')]$")  # or it has no full stop


class RowLabel(NamedTuple):
    """The words of a row, the heading of its group, and the header and the financial year of each of its cells."""

    words: str
    group: str
    headers: Sequence[str]
    years: Sequence[str | None]

    def label(self, column: int) -> str:
        """Return what a cell is called: "Net budget · 2026/27 £000"."""
        return SEPARATOR.join(filter(None, (self.words, self.headers[column])))


def caption_of(title: str | None, sentence_above: str | None) -> str | None:
    """Return a table's title, or else the sentence above it if that introduces it."""
    return title or (sentence_above if sentence_above and _INTRODUCES.search(sentence_above) else None)


def label_rows(headers: Sequence[str], rows: Sequence[Sequence[str]], caption: str | None = None) -> list[RowLabel]:
    """Return the label of each row. Words that several rows share follow the heading of their group."""
    headers = [*headers, *[""] * (max(map(len, rows), default=0) - len(headers))]
    starts = [_first_figure(row) for row in rows]
    names = _names(headers, rows, starts)
    groups = list(_groups(rows, starts))
    open_groups = list(_until_totals(groups, names))
    row_headers = list(_headers(headers, rows, starts))
    times = list(map(time_of_row, names, open_groups, strict=True))
    captions = [caption or "", *(headers[:1] if 0 not in starts else ())]
    table_year = year_of_table(captions, {header for own in set(row_headers) for header in own[1:]}, times)
    years = cache(partial(years_of_row, is_at_year_end=names_year_end(caption or "")))
    counts = Counter(names)
    labels = []
    for name, group, open_group, own_headers, time in zip(names, groups, open_groups, row_headers, times, strict=True):
        needs_group = group and group != name and (counts[name] > 1 or not name)
        words = SEPARATOR.join(filter(None, (group, name))) if needs_group else name
        labels.append(RowLabel(words, open_group, own_headers, years(own_headers, time, table_year)))
    return labels


def _names(headers: Sequence[str], rows: Sequence[Sequence[str]], starts: Sequence[int | None]) -> list[str]:
    """The name of each row. If its words do not tell it from the others, its numbers do: "Bedrooms 2"."""
    names = [_name(row, start, headers) for row, start in zip(rows, starts, strict=True)]
    counts = Counter(names)
    column = _column_of_numbered_names(headers, rows, starts)
    for index, (row, name, start) in enumerate(zip(rows, names, starts, strict=True)):
        if start is not None and start == column and (counts[name] > 1 or not name):
            names[index] = SEPARATOR.join(filter(None, (name, f"{headers[start]} {row[start]}".lstrip())))
    return names


def _column_of_numbered_names(
    headers: Sequence[str], rows: Sequence[Sequence[str]], starts: Sequence[int | None]
) -> int | None:
    """The first column of numbers, if they are small and plain, more follow, and its header is not that of money."""
    column = min((start for start in starts if start is not None), default=None)
    if column is None or time_in(headers[column]).is_named:
        return None
    if names_money(headers[column]) and unit_of(headers[column]) != "%":
        return None
    numbered = [row for row, start in zip(rows, starts, strict=True) if start == column]
    if not all(_SMALL_NUMBER.fullmatch(row[column]) for row in numbered):
        return None
    return column if any(read_amount(text) for row in numbered for text in row[column + 1 :]) else None


def _first_figure(row: Sequence[str]) -> int | None:
    """The first column with an amount. A plain number before the row's words is a reference, and so is a year."""
    numbers = [column for column, text in enumerate(row) if read_amount(text)]
    if not numbers or names_unit(row[numbers[0]]):  # "£000"
        return None
    if len(numbers) > 1 and numbers[0] == 0:
        is_year = YEAR.fullmatch(row[0]) or time_in(row[0]).year
        if is_year or any(row[1 : numbers[1]]):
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
        cells = [(column, text) for column, text in before if not _is_formatted_amount(text)]
        if all(_CLAUSE_LABEL.fullmatch(text) for _, text in cells):  # "(a) | £900 | being the amount that ..."
            cells += [cell for cell in words if cell not in cells]
    names = [text for _, text in cells if len(text) > MAX_CODE_CHARS]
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
        is_heading = start is None and len(texts) == 1 and not _STRAY_MARK.fullmatch(texts[0])
        if is_heading:
            heading = heading if follows_heading and len(texts[0]) > MAX_LABEL_CHARS else texts[0]
            spanning = ""
        elif row and row[0]:
            spanning = row[0] if has_second_name else ""
        follows_heading = is_heading
        yield spanning if spanning and has_second_name and not row[0] else heading


def _until_totals(groups: Sequence[str], names: Sequence[str]) -> Iterator[str]:
    """The same headings, but none for a total and the rows after it, which may be about the whole table."""
    closed = None
    for group, name in zip(groups, names, strict=True):
        if group and len(name) <= MAX_LABEL_CHARS and (is_total_label(name) or _NAMES_TOTAL.search(name)):
            closed = group
        elif group != closed:
            closed = None
        yield "" if group in (closed, name) else group


def _headers(
    headers: Sequence[str], rows: Sequence[Sequence[str]], starts: Sequence[int | None]
) -> Iterator[tuple[str, ...]]:
    """The headers of each row. A row of years or units adds to them, or replaces them once figures have been given."""
    has_figures = False
    figure_columns = {start for start in starts if start}
    for row, start in zip(rows, starts, strict=True):
        if start is not None:
            has_figures = True
        elif _is_row_of_years(row, figure_columns):
            headers = _stacked([""] * len(headers) if has_figures else headers, row)
            has_figures = False
        elif not has_figures and is_row_of_units(row):
            headers = _stacked(headers, row)
        yield _with_spanning_years(tuple(headers))


@lru_cache(maxsize=16)  # each row of a table asks
def _with_spanning_years(headers: tuple[str, ...]) -> tuple[str, ...]:
    """Repeat a year that spans some columns but was read into the first: "2025/26 Net", "VAT", "2026/27 Net", "VAT".

    That shows only where the same headers follow each year.
    """
    years = {column: year for column, header in enumerate(headers) if (year := time_in(header).year)}
    followers = [headers[first + 1 : end] for first, end in pairwise([*years, len(headers)])]
    if len(followers) < 2 or any(time_in(header).is_named for header in followers[0]):
        return headers
    width = len(followers[0])
    if set(followers[:-1]) != {followers[-1][:width]}:
        return headers
    spanned = {at: year for column, year in years.items() for at in range(column + 1, column + 1 + width)}
    return tuple(f"{spanned[at]} {header}".rstrip() if at in spanned else header for at, header in enumerate(headers))


def _is_row_of_years(row: Sequence[str], figure_columns: set[int]) -> bool:
    """Whether a row heads the figures below it, and does not just have a remark in place of its own."""
    over_figures = [text for column, text in enumerate(row) if column in figure_columns]
    headers = (text for text in over_figures if len(text.split()) <= MAX_HEADER_WORDS and not _REMARK.search(text))
    return any(map(find_periods, headers))


def _stacked(upper: Sequence[str], lower: Sequence[str]) -> list[str]:
    return [" ".join(dict.fromkeys(filter(None, texts))) for texts in zip_longest(upper, lower)]
