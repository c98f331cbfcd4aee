"""Tables that nothing draws: under words that name columns stand lines whose words keep these columns."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Block, Box, Cell, Line, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.periods import is_period, year_of
from agendaparse.grammar.tables.plan_columns import plan_role
from agendaparse.layout.aligned_tables.columns import (
    HEIGHT,
    Columns,
    Piece,
    Row,
    find_columns,
    name_each,
    parted,
    rows_of,
    spanned,
)
from agendaparse.layout.aligned_tables.rows import OPEN, TextLine, is_status, part_rows
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import blocks_from_lines
from agendaparse.layout.labels import is_label, split_label
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tables.cells import FoundTable, figure_block
from agendaparse.layout.tables.columns import is_figure

MIN_COLUMNS, MIN_ROWS = 3, 2
MAX_HEADING = 4  # lines of a heading
NAMED = 0.7  # share of the pieces of a line of plain print that name columns, where it heads a table
NARROW = 12  # letters of a column of references
MAX_HOLE = 9  # lines that a turned stamp beside the table, or the white of a tall cell, leaves empty
AHEAD = 6  # lines below one that tell how wide the table is
GROUP_WORDS = 14  # words of a heading across the table
HEADER_WORDS = 6  # words over a column

_HEADER = regex.compile(  # over tables that report no performance
    r"question|answer|explanation(?:\s*/\s*evidence)?|evidence|response|option|criteri(?:on|a)|cost|amount.*|sum|fee"
    r"|organisation|applicant|application|project(?:\s+summary)?|recommendation|item(?:\s+no\.?)?|pages?|report|subject|minute"
    r"|name|councillor|member|party|ward|telephone|tel|e-?mail|contact.*|position|present|apolog(?:y|ies)|date|time"
    r"|venue|action|discussion|decision|year|total|budget|forecast|outturn|variance|actual|type|location|no\.?"
    r"|for|against|abstain(?:ed)?|(?:nature\s+of\s+)?interests?|site(?:\s+address)?|address|proposal|premises|licence|school"
    r"|road|street|representative|substitute|attendance|payee|net|vat|gross|band|(?:current\s+|proposed\s+)?charges?|increase"
    r"|grant(?:\s+\w+)?|works|conditions?|objections?|options|impact|likelihood",
    regex.IGNORECASE,
)
_NO_HEADER = regex.compile(r"^[\d£(•]|(?<!\bNo)[.;:]$|[@]|\d{4}$|:\s")
_AGENDA = regex.compile(r"pages?(?:\s+no\.?)?|contacts?(?:\s+officers?)?", regex.IGNORECASE)
_SENTENCE = regex.compile(r"(?:To|The|This|These|A|An|For|In|It|As|At|With)\s\p{Ll}")
_ENDS = regex.compile(r"[.,;:]$")


def find_headed_tables(lines: Sequence[Line]) -> list[FoundTable]:
    """Tables of a drawn page whose headings are bold or name columns: words alone would make tables of lists too."""
    side_by_side = any(len(line.segments) >= MIN_COLUMNS for line in lines)
    return _find(lines, 0, _heads_print)[0] if side_by_side else []


def find_word_tables(lines: Sequence[Line], before: int = 0) -> tuple[list[FoundTable], int]:
    """Tables among the lines of a page of which only the words are known.

    Args:
        lines: From the top down.
        before: Columns of the table that reached the foot of the page before: it may go on without a heading.

    Returns:
        The tables, and the columns of the one that reaches the foot of the page; 0 where none does.
    """
    return _find(lines, before, _heading)


def _find(
    lines: Sequence[Line], before: int, heading_at: Callable[[Sequence[Row], int], int]
) -> tuple[list[FoundTable], int]:
    rows = rows_of(lines)
    found: list[FoundTable] = []
    last = 0
    at = 0
    while at < len(rows):
        headed = heading_at(rows, at)
        heading = rows[at : at + headed]
        carried = before if not heading and not found and at < 3 else 0
        body = _body(rows[at + headed :], heading, heading_at) if heading or carried else []
        if not body:  # most lines
            at += 1
            continue
        several = [row for row in body if len(row.pieces) > 1]
        columns = find_columns(several, heading)
        body = _within(body, columns)
        least = 1 if heading and _stands_alone(heading[0].pieces[-1].text) else MIN_ROWS
        if not body or columns.count < MIN_COLUMNS or (carried and columns.count != carried) or len(several) < least:
            at += 1
            continue
        found.append(make_table(heading, body, columns))
        at += headed + len(body)
        last = columns.count if at >= len(rows) - 1 else 0
    return found, last


def _heads_print(rows: Sequence[Row], at: int) -> int:
    """Whether a line of print heads a table: bold words side by side over plain ones, or names of columns."""
    row, below = rows[at], rows[at + 1 : at + 2]
    if len(row.pieces) < MIN_COLUMNS or is_label(row.pieces[0].text):  # an item, its title and pages
        return False
    named = sum(names_column(piece.text) for piece in row.pieces)
    if _is_bold(row):  # parties stand over lists of their members so
        return named > 0 and not any(map(_is_bold, below))
    return named >= max(MIN_COLUMNS, NAMED * len(row.pieces)) and all(map(_may_name, row.pieces))


def _is_bold(row: Row) -> bool:
    return all(run.style.bold for run in row.line.runs)


def _heading(rows: Sequence[Row], at: int) -> int:
    """How many lines from this one on are the heading of a table; 0 where none is."""
    texts = [piece.text for piece in rows[at].pieces]
    if any(map(_stands_alone, texts)):
        return int(len(texts) >= MIN_COLUMNS and (all(map(_is_date, texts)) or None not in map(label_field, texts)))
    main = rows[at]  # the line that names most columns
    named = 0
    end = at
    while end < min(at + MAX_HEADING, len(rows)) and all(map(_may_name, rows[end].pieces)):
        row = rows[end]
        known = sum(names_column(piece.text) for piece in row.pieces)
        told = known + sum(is_period(piece.text) for piece in row.pieces)
        above = rows[end - 1] if end > at else None
        parts = above is not None and any(len(spanned(piece, [row])) == len(row.pieces) for piece in above.pieces)
        if 5 * told < 3 * len(row.pieces) and not parts:
            break
        if above is not None and (row.y - above.y > 1.5 or (len(main.pieces) >= MIN_COLUMNS and _is_record(row, main))):
            break
        named = max(named, known)
        main = max(main, row, key=lambda row: len(row.pieces))
        end += 1
    if named < 2 or all(_AGENDA.fullmatch(piece.text) for piece in main.pieces):
        return 0
    return end - at if rows[at] is main or rows[at].start > main.pieces[0].end else 0  # else a title stands over it


def _is_record(row: Row, heading: Row) -> bool:
    """Whether a row under a line that names all columns is no more of the heading."""
    if not any(one.start < other.end and other.start < one.end for one in row.pieces for other in heading.pieces):
        return False  # names over other columns, with more or fewer lines
    return len(row.pieces) > 0.6 * len(heading.pieces) or row.start <= heading.pieces[0].end


def _may_name(piece: Piece) -> bool:
    """Whether words may stand over a column: a few, no value and no label with its value beside it."""
    if is_period(piece.text) and (year_of(piece.text) is not None or any(map(str.isalpha, piece.text))):
        return True
    if len(piece.text.split()) > HEADER_WORDS or _NO_HEADER.search(piece.text):
        return False
    return not is_status(piece.text) or column_role(piece.text) is not None


def names_column(text: str) -> bool:
    """Whether words are what councils print over a column."""
    if column_role(text) not in (None, "period") or plan_role(text) is not None:
        return True
    return _HEADER.fullmatch(text) is not None or label_field(text) not in (None, "other")


def _is_date(text: str) -> bool:
    return starts_with_date(text) and text.count(" ") < 4


def _stands_alone(text: str) -> bool:
    """Whether words head what stands below without naming a column: a date of a programme, a label ("Date:")."""
    return _is_date(text) or _is_label(text)


def _is_label(text: str) -> bool:
    return text.endswith(":") and label_field(text) is not None


def _body(rows: Sequence[Row], heading: Sequence[Row], heading_at: Callable[[Sequence[Row], int], int]) -> list[Row]:
    """Rows down to a hole, another heading or prose."""
    body: list[Row] = []
    for at, row in enumerate(rows):
        table = [*heading, *body]
        if table and row.y - table[-1].y > MAX_HOLE:
            break
        if len(row.pieces) >= MIN_COLUMNS and heading_at(rows, at):
            break
        if len(row.pieces) == 2 and _is_label(row.pieces[0].text):
            break  # a label and its value
        if body and _opens_section(row, body[0]):
            break
        prose = len(row.pieces) == 1 and table and _is_prose(row, table, rows[at + 1 :], bool(heading))
        if prose and not _in_column(row, heading):
            break
        body.append(row)
    return body


def _opens_section(row: Row, first: Row) -> bool:
    """Whether a line of print follows a table: an item, a heading in the middle of the page, a label with its value."""
    if row.pieces[0].typed or len(row.pieces) >= MIN_COLUMNS:
        return False
    if split_label(row.line.text)[0] is not None:
        return split_label(first.line.text)[0] is None
    return (_is_bold(row) and row.start > first.start + NARROW) or (len(row.pieces) == 1 and ": " in row.line.text)


def _is_prose(row: Row, table: Sequence[Row], below: Sequence[Row], headed: bool) -> bool:
    """Whether a line of one piece stands left of the table or runs across it, and heads no group of rows."""
    several = [other for other in (*table, *below[:AHEAD]) if len(other.pieces) > 1]
    left, right = min(r.start for r in several or table), max(r.end for r in several or table)
    if (headed and row.start < left - 2) or row.end > right + 2:
        return True
    return row.end - row.start > 0.6 * (right - left) and not _may_group(row, below)


def _in_column(row: Row, heading: Sequence[Row]) -> bool:
    """Whether a row begins under a later word of the heading and ends before the next."""
    over = heading[-1].pieces[1:] if heading else []
    return any(abs(row.start - head.start) <= 1 and row.end < after.start for head, after in pairwise(over))


def _may_group(row: Row, below: Sequence[Row]) -> bool:
    """Whether a row of one piece can head a group of rows, and is no sentence."""
    text = row.line.text
    if len(row.pieces) > 1 or not below or len(below[0].pieces) == 1 or _ENDS.search(text):
        return False
    return len(text.split()) <= GROUP_WORDS


def is_group(row: Row, columns: Columns, below: Sequence[Row]) -> bool:
    """Whether a row is the heading of a group of rows: across the columns, or alone in a narrow first one."""
    if not _may_group(row, below) or columns.at(row.start) > 0 or not row.line.text[0].isupper():
        return False
    narrow = columns.white[0][1] - columns.starts[0] <= NARROW and not any(map(str.isdecimal, row.line.text))
    return columns.crossed(row.pieces[0]) or (narrow and len(row.line.text) > 3 and not row.line.text.isupper())


def _within(body: list[Row], columns: Columns) -> list[Row]:
    """The rows down to the first that lies across the columns, without the title of what follows."""
    end = len(body)
    for at, row in enumerate(body):
        across = len(row.pieces) == 1 and columns.crossed(row.pieces[0]) and len(columns.place(row)) == 1
        if across and not is_group(row, columns, body[at + 1 :]):
            end = at
            break
    last = max((at for at, row in enumerate(body[:end]) if columns.at(row.pieces[-1].start + 1) > 0), default=0)
    for at in range(last + 1, end):
        if body[at].y - body[at - 1].y > 1.5:
            return body[:at]
    return body[:end]


def make_table(
    heading: Sequence[Row], body: Sequence[Row], columns: Columns, known: Sequence[tuple[int, int]] = ()
) -> FoundTable:
    """The table that lines make.

    Args:
        heading: Those over the columns, which make one row.
        body: The others.
        columns: Where they stand.
        known: Which lines of the body are one row, from one to the one before the next; else it is found out.
    """
    page = body[0].line.page
    cells: list[Cell] = []
    if heading:
        over: list[list[Line]] = [[] for _ in range(columns.count)]
        headed = columns.below(heading)
        for row in heading:
            for column, piece in _over(row, columns, headed, heading):
                over[column].append(Line(page, [piece.segment]))
        cells += [Cell(0, i, [make_block(held)] if held else [], header=True, page=page) for i, held in enumerate(over)]
    height = int(bool(heading))
    dated = bool(heading) and all(_is_date(piece.text) for piece in heading[0].pieces)
    groups = [not known and is_group(row, columns, body[i + 1 :]) for i, row in enumerate(body)]
    placed = [columns.place(row) if not group else {0: row.pieces} for row, group in zip(body, groups, strict=True)]
    reaches = [
        [Line(page, [piece.segment for piece in held[i]]) for held in placed if i in held] for i in range(columns.count)
    ]
    around = Box.around(row.line.box for row in (*heading, *body))
    typed = body[0].pieces[0].typed  # then one box tells where on the page the table stands; columns have none
    sides = [Box.around(line.box for line in reach) if reach and not typed else None for reach in reaches]

    def place(column: int, rows: Sequence[Row]) -> Box | None:
        side, tall = sides[column], Box.around(row.line.box for row in rows)
        return side and side._replace(top=tall.top, bottom=tall.bottom)

    for cell in cells:
        cell.box = place(cell.column, heading)
    start = 0
    for at, group in enumerate([*groups, True]):
        if not group:
            continue
        lines = [
            TextLine(row.y, tuple(" ".join(p.text for p in held.get(i, ())) for i in range(columns.count)))
            for row, held in zip(body[start:at], placed[start:at], strict=True)
        ]
        parts = known or ([(0, len(lines))] if dated else part_rows(lines))  # under each date what is planned for it
        for low, high in parts:
            for i, reach in enumerate(reaches):
                held = [(body[n].y, placed[n][i]) for n in range(start + low, start + high) if i in placed[n]]
                box = place(i, body[start + low : start + high])
                cells.append(Cell(height, i, _blocks(held, reach, page), page=page, box=box))
            height += 1
        if at < len(body):
            title = [make_block([Line(page, [body[at].pieces[0].segment])])]
            cells.append(Cell(height, 0, title, colspan=columns.count, page=page))
            height += 1
        start = at + 1
    cells[0].box = around if typed else cells[0].box
    runs = [run for row in (*heading, *body) for run in row.line.runs]
    return FoundTable(Table(cells, "source", True, (page,), around), runs)


def _over(row: Row, columns: Columns, headed: Columns, heading: Sequence[Row]) -> Iterator[tuple[int, Piece]]:
    """The pieces of a line of the heading, each with a column it stands over; `headed` has the white of the heads."""
    if row.pieces[0].typed and len(row.pieces) == columns.count:
        yield from enumerate(row.pieces)
        return
    for piece in row.pieces:
        parts = parted(piece, headed)
        under = [] if name_each(parts, columns) or name_each(parts, headed) else spanned(piece, heading)
        if under:
            yield from ((headed.under(other), piece) for other in under)
        else:
            yield from ((headed.under(part), part) for part in parts)


def _blocks(held: Sequence[tuple[float, Sequence[Piece]]], column: Sequence[Line], page: int) -> list[Block]:
    """The paragraphs of a cell; lines of plain text that other cells' lines part are put under each other."""
    lines: list[Line] = []
    top = last = 0.0
    for y, pieces in held:
        segments = [piece.segment for piece in pieces]
        if is_on_grid(segments[0]):
            white = y - last > 1 and not pieces[0].text[0].islower()
            apart = lines and (white or _begins_sentence(pieces[0].text, lines[-1].text))
            top += HEIGHT * (2 if apart else 1)
            segments = [piece.moved(top) for piece in pieces]
        lines.append(Line(page, segments))
        last = y
    if len(lines) == 1 and is_figure(lines[0].text):  # a dash is one too
        return [figure_block(lines[0])]
    return blocks_from_lines(lines, page, column) if lines else []


def _begins_sentence(text: str, above: str) -> bool:
    """Whether a line begins a sentence behind words that no stop ends, such as a title."""
    return _SENTENCE.match(text) is not None and above[-1:].isalnum() and OPEN.search(above) is None
