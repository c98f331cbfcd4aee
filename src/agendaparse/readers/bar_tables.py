"""Find the tables whose cells are separated by bars, with or without outer bars and a row of dashes."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.numbers.pages import page_stamp
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.tables.status import STATUS_SYMBOLS
from agendaparse.grammar.values import has_digits
from agendaparse.limits import check_table_size
from agendaparse.readers.tab_tables import MIN_COLUMNS, is_header_line, may_name_columns
from agendaparse.utils.grouping import group_consecutive

MIN_ROWS = 3  # two lines with bars may be an address, or the links of a web page
MIN_ROWS_OF_WORDS = 5  # without a usual header; a signature or a menu has fewer

_BAR = regex.compile(r"(?<!\\)[|│]")
_RULE = regex.compile(r"(?=.*[|+│┼┬┴])[ |│+:]*+[-=─][ |+:=\-─-╿]*+")  # "--- | ---", "+----+----+"
_UNDERLINE = regex.compile(r" *[-=─]{3,} *")
_MARKER = regex.compile(r" *[-*+•>] ")  # of a list or a quotation
_HEADING = regex.compile(r" *#{1,6} +[^ |]")

Rows = list[list[str]]


class BarTable(NamedTuple):
    """The indices of a table's lines, its rows, which are equally long, and whether dashes underline the first."""

    lines: range
    rows: Rows
    has_header: bool


def find_bar_tables(lines: Sequence[str]) -> Iterator[BarTable]:
    """Every run of lines that bars divide into the same columns."""
    barred = (at for at, line in enumerate(lines) if _is_rule(lines, at) or _is_row(line))
    for run in group_consecutive(barred, lambda run, at: at == run[-1] + 1):
        group = _without_page_numbers(run, lines)
        filled = [at for at in group if not _is_rule(lines, at)]
        if len(filled) < 2 or all(_MARKER.match(lines[at]) for at in filled):
            continue
        has_outer_bars = all(_BAR.match(lines[at].lstrip()) for at in filled)
        rows = [_cells(lines[at])[1 if has_outer_bars else 0 :] for at in filled]
        if has_outer_bars or not any(row[-1] for row in rows):
            rows = [row if row[-1] else row[:-1] for row in rows]
        if not _have_same_columns(rows):
            continue
        width = len(rows[0])
        check_table_size(width * len(rows))
        rows = [row + [""] * (width - len(row)) for row in rows]
        is_underlined = filled[1] > filled[0] + 1
        if _is_table(rows, is_drawn=has_outer_bars or _RULE.fullmatch(lines[filled[0] + 1]) is not None):
            yield BarTable(range(group[0], group[-1] + 1), rows, is_underlined and may_name_columns(rows[0]))


def _is_row(line: str) -> bool:
    return _BAR.search(line) is not None and not _HEADING.match(line)


def _is_rule(lines: Sequence[str], at: int) -> bool:
    """Whether a line is drawn between rows. One that is only dashes must be between rows of the same length."""
    if 0 < at < len(lines) - 1 and _UNDERLINE.fullmatch(lines[at]):
        return len(_cells(lines[at - 1])) == len(_cells(lines[at + 1])) > 1
    return _RULE.fullmatch(lines[at]) is not None


def _without_page_numbers(run: list[int], lines: Sequence[str]) -> list[int]:
    """Leave out a running head or foot, "Page 3 | Cabinet", that touches a table with other columns."""

    def is_furniture(at: int, beside: int) -> bool:
        cells = _cells(lines[at])
        return len(cells) != len(_cells(lines[beside])) and any(map(page_stamp, cells))

    edges = [(run[0], run[1]), (run[-1], run[-2])] if len(run) > 1 else []
    furniture = {at for at, beside in edges if is_furniture(at, beside)}
    return [at for at in run if at not in furniture]


def _cells(line: str) -> list[str]:
    return [cell.strip().replace("\\|", "|") for cell in _BAR.split(line)]


def _have_same_columns(rows: Rows) -> bool:
    """Whether most rows are as long as the first, and none is longer. A typist may omit the last, empty cells."""
    width = len(rows[0])
    lengths = list(map(len, rows))
    return max(lengths) == width > 1 and 2 * lengths.count(width) > len(rows)


def _is_table(rows: Rows, *, is_drawn: bool) -> bool:
    """Whether rows are a table, unlike a letterhead, numbered paragraphs, or prose that a converter cut up."""
    first, *body = rows
    is_wide = len(first) >= MIN_COLUMNS
    if (is_wide and is_header_line("\t".join(first))) or _heads_symbols(rows):
        return True
    if not all(first[1:]) or (not is_wide and all(parse_label(row[0]) for row in rows)):
        return False
    if is_drawn:
        return True
    if sum(len(set(column)) > 1 for column in zip(*rows, strict=True)) < 2:
        return False  # the feet of several pages
    values = [cell for row in body for cell in row[1:] if cell]
    has_figures = 2 * sum(read_amount(cell) is not None for cell in values) > len(values)
    if len(rows) >= MIN_ROWS:
        return has_figures or _has_column_of_figures(rows) or _is_table_of_words(rows)
    return has_figures and is_wide


def _has_column_of_figures(rows: Rows) -> bool:
    return any(all(map(read_amount, column)) for column in zip(*(row[1:] for row in rows), strict=True))


def _is_table_of_words(rows: Rows) -> bool:
    """Whether rows have a usual header, or else are many or have a column of dates or codes, and are no address."""
    first, *body = rows
    if not may_name_columns(first):
        return False
    if any(map(is_usual_header, first)):
        return True
    if any(find_emails(cell) or find_telephones(cell) for row in rows for cell in row):
        return False
    return len(rows) >= MIN_ROWS_OF_WORDS or any(all(map(has_digits, column)) for column in zip(*body, strict=True))


def _heads_symbols(rows: Sequence[Sequence[str]]) -> bool:
    """Whether the last column has a usual header and ticks or the like, which make even two columns a table."""
    header, *cells = (row[-1] for row in rows)
    return is_usual_header(header) and 2 * sum(cell in STATUS_SYMBOLS for cell in cells) > len(cells)
