"""Find the tables whose cells are separated by bars, with or without outer bars and a row of dashes."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.tables.status import STATUS_SYMBOLS
from agendaparse.limits import check_table_size
from agendaparse.readers.tab_tables import MIN_COLUMNS, is_header_line, may_name_columns
from agendaparse.utils.grouping import group_consecutive

MIN_ROWS = 3  # two lines with bars may be an address, or the links of a web page

_BAR = regex.compile(r"(?<!\\)[|│]")
_RULE = regex.compile(r"(?=.*[|+│┼┬┴])[ |│+:]*+[-=─][ |+:=\-─-╿]*+")  # "--- | ---", "+----+----+"
_HEADING = regex.compile(r" *#{1,6} +[^ |]")

Rows = list[list[str]]


class BarTable(NamedTuple):
    """The indices of a table's lines, its rows, which are equally long, and whether dashes underline the first."""

    lines: range
    rows: Rows
    has_header: bool


def find_bar_tables(lines: Sequence[str]) -> Iterator[BarTable]:
    """Every run of lines that bars divide into the same columns."""
    barred = (at for at, line in enumerate(lines) if _RULE.fullmatch(line) or _is_row(line))
    for group in group_consecutive(barred, lambda group, at: at == group[-1] + 1):
        filled = [at for at in group if not _RULE.fullmatch(lines[at])]
        has_outer_bars = all(_BAR.match(lines[at].lstrip()) for at in filled)
        rows = [_cells(lines[at], has_outer_bars=has_outer_bars) for at in filled]
        if len(rows) < 2 or not _have_same_columns(rows):
            continue
        width = len(rows[0])
        check_table_size(width * len(rows))
        rows = [row + [""] * (width - len(row)) for row in rows]
        is_underlined = filled[1] > filled[0] + 1
        if _is_table(rows, is_drawn=has_outer_bars or is_underlined):
            yield BarTable(range(group[0], group[-1] + 1), rows, is_underlined and may_name_columns(rows[0]))


def _is_row(line: str) -> bool:
    return _BAR.search(line) is not None and not _HEADING.match(line)


def _cells(line: str, *, has_outer_bars: bool) -> list[str]:
    cells = [cell.strip().replace("\\|", "|") for cell in _BAR.split(line)]
    if not has_outer_bars:
        return cells
    return cells[1:] if cells[-1] else cells[1:-1]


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
    values = [cell for row in body for cell in row[1:] if cell]
    has_figures = 2 * sum(read_amount(cell) is not None for cell in values) > len(values)
    if len(rows) >= MIN_ROWS:
        return has_figures or may_name_columns(first) or _has_column_of_figures(rows)
    return has_figures and is_wide


def _has_column_of_figures(rows: Rows) -> bool:
    return any(all(map(read_amount, column)) for column in zip(*(row[1:] for row in rows), strict=True))


def _heads_symbols(rows: Sequence[Sequence[str]]) -> bool:
    """Whether the last column has a usual header and ticks or the like, which make even two columns a table."""
    header, *cells = (row[-1] for row in rows)
    return is_usual_header(header) and 2 * sum(cell in STATUS_SYMBOLS for cell in cells) > len(cells)
