"""Tables of figures with nothing drawn around them, or rules at their headings and totals only.

Accounts, budgets and lists of payments are set so. A row is a line with figures, and rows are one table where their
figures stand under each other, however much white or how many headings lie between them. Prose, lists, contact blocks,
agendas and tables of contents have no such figures.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import groupby, takewhile
from statistics import median_low

from agendaparse.document import Block, Item, Line
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.layout.aligned_tables.columns import Piece, Row, find_columns, rows_of
from agendaparse.layout.aligned_tables.tables import make_table
from agendaparse.layout.labels import split_label
from agendaparse.layout.tables.cells import FoundTable

MIN_ROWS = 3
APART = 6.5  # lines from one row to the next, at most
MAX_WORDS = 14  # words in a cell; prose has more
HEADING_STEP = 4.0  # lines from one line of the column heads to the next
HEADING_LINES = 12
HEADING_WORDS = 6
RAGGED = 2  # letters by which columns of words may run into each other
WRAPPED = 1.25  # lines to the next line of the same cell

Interval = tuple[float, float]

_LEADERS = regex.compile(r"\.{4,}|…{2,}|_{4,}")
_SUM = regex.compile(r"\s(?:[£$€]\s?[\d,.]+|[\d,]+\.\d\d)$")


def find_figure_tables(lines: Sequence[Line]) -> list[FoundTable]:
    """Tables of figures among the lines of a page that no grid holds, from the top down."""
    if sum(any(map(str.isdecimal, line.text)) for line in lines) < MIN_ROWS:
        return []
    rows = rows_of(lines)
    found: list[FoundTable] = []
    free = 0
    for first, last in _stretches(rows):
        body = rows[first : last + 1]
        figures = _figure_columns(body)
        if figures:
            above = rows[first - _heading(rows[free:first], _with_sums(body[0], figures), figures) : first]
            heads = max((i for i, row in enumerate(above, 1) if any(under(p, figures) for p in row.pieces)), default=0)
            heading, body = above[:heads], [_with_sums(row, figures) for row in (*above[heads:], *body)]
            columns = find_columns(_telling(body, figures), known=figures)
            table = make_table(heading, body, columns, _rows(body))
            table.table.method, table.table.ruled = "aligned", False
            found.append(table)
            free = last + 1
    return found


def join_typed(items: Sequence[Item]) -> list[Item]:
    """The items of a page, with paragraphs of a line each that are the rows of one table put together to it."""
    joined: list[Item] = []
    for single, group in groupby(items, lambda item: isinstance(item, Block) and len(item.lines) == 1):
        stretch = list(group)
        lines = [item.lines[0] for item in stretch if isinstance(item, Block)] if single else []
        for found in reversed(find_figure_tables(lines)):
            held = set(map(id, found.runs))
            rows = [i for i, line in enumerate(lines) if any(id(run) in held for run in line.runs)]
            stretch[rows[0] : rows[-1] + 1] = [found.table]
        joined += stretch
    return joined


def prefer_whole(
    ruled: Sequence[FoundTable], figures: Sequence[FoundTable]
) -> tuple[list[FoundTable], list[FoundTable]]:
    """The ruled tables and the tables of figures that are kept where both read the same words: those that see more."""
    kept = list(figures)
    lost: set[int] = set()
    for rival in ruled:
        theirs = set(map(id, rival.runs)) if rival.open else set()
        ours = [table for table in kept if not theirs.isdisjoint(map(id, table.runs))]
        if sum(len(table.runs) for table in ours) >= len(theirs) and not _is_coloured(rival):
            lost.update(map(id, [rival] if ours else []))
        else:
            kept = [table for table in kept if table not in ours]
    return [table for table in ruled if id(table) not in lost], kept


def _is_coloured(found: FoundTable) -> bool:
    """Whether cells say something by their fill or a drawing, which lines of words alone would lose."""
    return not found.crowded and any(c.drawings or (c.fill is not None and not c.header) for c in found.table.cells)


def _stretches(rows: list[Row]) -> list[tuple[int, int]]:
    """From each first row of figures to the last whose figures stand under each other."""
    found: list[tuple[int, int]] = []
    first = last = -1
    columns: list[Interval] = []
    for i, row in enumerate(rows):
        if columns and not row.figures:
            row = rows[i] = _with_sums(row, columns)
        if first >= 0 and (row.y - rows[i - 1].y > APART or not _fits(row, columns)):
            found.append((first, last))
            first, columns = -1, []
        if row.figures and len(row.pieces) > 1 and not any(map(_is_prose, row.pieces)):
            first, last = (i if first < 0 else first), i
            columns = widened([*columns, *map(_extent, row.figures)])
    if first >= 0:
        found.append((first, last))
    return found


def _with_sums(row: Row, columns: Sequence[Interval]) -> Row:
    """The row with sums of money that stand in these columns apart from words written in one go with them."""
    pieces: list[Piece] = []
    for piece in row.pieces:
        match = _SUM.search(piece.text) if not piece.figure and under(piece, columns) else None
        pieces += piece.parted(match.start() + 1) if match else (piece,)
    return Row(row.y, pieces, row.line)


def _fits(row: Row, columns: Sequence[Interval]) -> bool:
    """Whether a line can stand in a table with these columns of figures."""
    over = [piece for piece in row.pieces if not piece.figure and under(piece, columns)]
    if any(map(_is_prose, row.pieces)) or any(len(under(piece, columns)) > 1 for piece in row.pieces):
        return False
    if row.figures or _in_brackets(row):
        return True
    # Words over several columns, or a line that begins left of the figures and runs into them, open something new.
    return len(over) < 2 and not any(piece.start < under(piece, columns)[0][0] - 4 for piece in over)


def _in_brackets(row: Row) -> bool:
    """Whether a line only adds to the row above it: "(cheque payable to the hall)"."""
    return len(row.pieces) == 1 and row.pieces[0].text[:1] == "(" and row.pieces[0].text[-1:] == ")"


def _is_prose(piece: Piece) -> bool:
    most = HEADING_WORDS if piece.text.endswith(":") else MAX_WORDS  # "The charges for the year are shown below:"
    return piece.text.count(" ") >= most or _LEADERS.search(piece.text) is not None


def _figure_columns(body: Sequence[Row]) -> list[Interval]:
    """The columns of figures; none where it is no table but a list with its numbers, or a table of contents."""
    figures = [piece for row in body for piece in row.figures if any(map(str.isdecimal, piece.text))]
    words = [piece for row in body for piece in row.pieces if not piece.figure]
    held = {column: [piece for piece in figures if under(piece, [column])] for column in widened(map(_extent, figures))}
    columns = [c for c, pieces in held.items() if len(pieces) > 1 or not any(under(word, [c]) for word in words)]
    full = [held[column] for column in columns if len(held[column]) >= MIN_ROWS]
    if len(full) == 1:
        # One column of rising whole numbers beside words is a table of contents.
        numbers = [value for piece in full[0] if (value := parse_int(piece.text)) is not None]
        if len(numbers) >= 0.8 * len(full[0]) and numbers == sorted(numbers):
            return []
    return columns if full else []


def _heading(above: Sequence[Row], first: Row, figures: Sequence[Interval]) -> int:
    """How many lines above the first row belong to the table: from the first that heads a column of figures."""
    taken = 0
    below = first
    for count, row in enumerate(reversed(above[-HEADING_LINES:]), 1):
        over = [piece for piece in row.pieces if under(piece, figures)]
        step = HEADING_STEP if len(over) > 1 or not taken else WRAPPED * 1.5
        if (not over and split_label(row.line.text)[0]) or below.y - row.y > step:
            break
        if not all(_heads(piece, first, figures) for piece in row.pieces) or (
            len(row.pieces) == 1 and over and not _is_level(over[0], [figures, list(map(_extent, below.pieces))])
        ):
            break
        if over:
            taken = count
        below = row
    return taken


def _heads(piece: Piece, first: Row, figures: Sequence[Interval]) -> bool:
    """Whether words can head columns: they are few, or stand over columns of figures alone; else they are a title."""
    over = under(piece, figures)
    # The head of one column may reach over words behind its figures; what lies over several and words is a title.
    row = first.pieces if len(over) > 1 else takewhile(lambda one: not one.figure, first.pieces)
    if over and any(under(piece, [_extent(below)]) for below in row if not below.figure):
        return False
    return len(over) > 1 or piece.text.count(" ") < HEADING_WORDS


def _is_level(piece: Piece, columns: Iterable[Sequence[Interval]]) -> bool:
    """Whether a lone piece stands as its column does or the head below it, at one of its edges or in its middle."""
    for across in filter(None, (under(piece, each) for each in columns)):
        start, end = piece.start - across[0][0], piece.end - across[-1][1]
        if min(abs(start), abs(end), abs(start + end) / 2) < 1.5:
            return True
    return False


def _telling(body: Sequence[Row], figures: Sequence[Interval]) -> list[Row]:
    """The rows that fill their columns, these as far apart as they are meant: typed with spaces they run together."""
    usual = median_low(len(row.pieces) for row in body if len(row.pieces) > 1)

    def trimmed(piece: Piece) -> Piece:
        ends = [piece.end - RAGGED, *(start - 1 for start, _ in figures if start > piece.start)]
        return piece if piece.figure else replace(piece, end=max(piece.start + 1, min(ends)))

    return [Row(row.y, list(map(trimmed, row.pieces)), row.line) for row in body if len(row.pieces) >= usual]


def _rows(body: Sequence[Row]) -> list[tuple[int, int]]:
    """Which lines are one row: most are one each; words of a row may begin on the line above, or be added below."""
    starts = [at for at, row in enumerate(body) if at == 0 or not (_in_brackets(row) or _goes_on(body[at - 1], row))]
    return list(zip(starts, [*starts[1:], len(body)], strict=True))


def _goes_on(last: Row, row: Row) -> bool:
    """Whether the words of a row began on the line above it, which has no figures."""
    if last.figures or len(last.pieces) > 1 or row.y - last.y > WRAPPED:
        return False
    label = row.pieces[0]
    return not label.figure and label.text[:1].islower() and bool(under(label, [_extent(last.pieces[0])]))


def _extent(piece: Piece) -> Interval:
    return piece.start, piece.end


def widened(pieces: Iterable[Interval]) -> list[Interval]:
    """The columns that pieces under each other make, left to right."""
    merged: list[Interval] = []
    for start, end in sorted(pieces):
        if merged and start < merged[-1][1]:
            merged[-1] = (merged[-1][0], max(merged[-1][1], end))
        else:
            merged.append((start, end))
    return merged


def under(piece: Piece, columns: Sequence[Interval]) -> list[Interval]:
    """The columns that a piece stands over or under."""
    return [(start, end) for start, end in columns if min(piece.end, end) - max(piece.start, start) > 0.1]
