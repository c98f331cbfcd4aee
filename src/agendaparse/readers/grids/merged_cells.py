"""Restore the printed rows and columns of a table that has covered cells.

pdfplumber starts a row and a column at every edge, also at those of the shading behind each line of text:

    "Dredge" | "" | "On track for" | ""
    None     |None| "due date"     | None

This is one row of two cells.
"""

from collections.abc import Collection, Sequence
from itertools import accumulate

from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.text import join_lines
from agendaparse.readers.grids.cells import Cover, Row, is_rating, own_text, shape_of, texts_in

MIN_RECORD_TEXTS = 3  # in a row that is no heading with its label


def printed_rows(rows: Sequence[Row]) -> list[Row]:
    """The rows that have any text, with the side from which each covered cell is covered, if they show it."""
    filled = _without_lines(rows, [n for n, row in enumerate(rows) if not any(row)], Cover.ABOVE)
    if not any(isinstance(cell, Cover) for row in filled for cell in row):
        return filled
    printed: list[Row] = []
    for row in _with_columns_joined(_with_lines_joined(filled)):
        printed.append(_with_sides(row, printed[-1] if printed else []))
    return printed


def empty_columns(rows: Sequence[Row]) -> list[int]:
    """The columns in which no text starts."""
    return [n for n, column in enumerate(zip(*rows, strict=True)) if not any(column)]


def without_columns(rows: Sequence[Row], empty: Collection[int]) -> list[Row]:
    """The rows without some empty columns."""
    return _transposed(_without_lines(_transposed(rows), empty, Cover.LEFT))


def _transposed(rows: Sequence[Row]) -> list[Row]:
    return list(map(list, zip(*rows, strict=True)))


def _without_lines(lines: Sequence[Row], empty: Collection[int], side: Cover) -> list[Row]:
    """Drop some empty rows or columns. What an empty cell of theirs covers from `side` is then empty itself."""
    dropped = set(empty)
    kept: list[Row] = []
    blanks: set[int] = set()
    for number, line in enumerate(lines):
        if number in dropped:
            blanks.update(n for n, cell in enumerate(line) if cell == "")
        else:
            kept.append(["" if n in blanks and cell in (side, Cover.UNKNOWN) else cell for n, cell in enumerate(line)])
            blanks = set()
    return kept


def _with_lines_joined(rows: Sequence[Row]) -> list[Row]:
    """Join each row that only has further lines of the cells above it."""
    joined: list[Row] = []
    for row in rows:
        above = joined[-1] if joined and isinstance(row[0], Cover) else []
        if above and (outer := _outer_cell(row, above)):
            above[outer] = " ".join(texts_in([above[outer], *row]))
        elif above and _has_further_lines(row, above):
            for column, cell in enumerate(map(own_text, row)):
                if cell and not _is_repeated(cell, above, column):
                    above[column] = join_lines([own_text(above[column]), cell])
        else:
            joined.append(list(row))
    return joined


def _outer_cell(row: Row, above: Row) -> int | None:
    """The column of the wide cell in a rated row, if the next row belongs to a small table inside that cell."""
    starts = list(accumulate((0 if cell is Cover.LEFT else column for column, cell in enumerate(above)), max))
    outer = {starts[column] for column, cell in enumerate(row) if cell}
    start = min(outer)
    is_wide = len(outer) == 1 and starts.count(start) > 1
    return start if is_wide and any(map(is_rating, texts_in(above))) else None


def _has_further_lines(row: Row, above: Row) -> bool:
    """Whether a row's texts are all lines of shaded cells, or its only one goes on with a sentence."""
    texts = {column: cell for column, cell in enumerate(row) if isinstance(cell, str) and cell}
    if len(texts) == 1 and "" not in row and all(text[0].islower() and above[n] for n, text in texts.items()):
        return True
    return all(_is_padded(above, column) or _is_repeated(text, above, column) for column, text in texts.items())


def _is_padded(row: Row, column: int) -> bool:
    """Whether a cell is between the empty margins that its shading leaves."""
    return column > 0 and row[column - 1] == "" and not any(row[column + 1 : column + 2])


def _is_repeated(text: str, above: Row, column: int) -> bool:
    """Whether a line is also in the outer cell on its left, which pdfplumber reads as well."""
    return column > 0 and not above[column] and text in own_text(above[column - 1])


def _with_columns_joined(rows: Sequence[Row]) -> list[Row]:
    """Join each column to the one before if a row spans both, and none has different texts in them."""
    # A heading spans real columns, and a row without a first cell is covered from above.
    needed = min(MIN_RECORD_TEXTS, max(len(texts_in(row)) for row in rows))
    records = [row for row in rows if len(texts_in(row)) >= needed and not isinstance(row[0], Cover)]
    joined: list[Row] = []
    for number, column in enumerate(_transposed(rows)):
        is_spanned = any(row[number] in (Cover.LEFT, Cover.UNKNOWN) for row in records)
        pairs = list(zip(joined[-1], column, strict=True)) if joined and is_spanned else []
        if pairs and not any(left and right and left != right for left, right in pairs):
            joined[-1] = [right or left for left, right in pairs]
        else:
            joined.append(column)
    return _transposed(joined)


def _with_sides(row: Row, above: Row) -> Row:
    """Find the cells of a row that are covered from the left, or probably from above, where that is unknown."""
    if Cover.UNKNOWN not in row:
        return row
    spans_columns = not above or _spans_columns(row, above)
    decided = list(row)
    for column, cell in enumerate(row):
        if cell is not Cover.UNKNOWN:
            continue
        if spans_columns or above[column] is Cover.LEFT or _follows_note(decided, above, column):
            decided[column] = Cover.LEFT
        elif isinstance(row[0], Cover):
            decided[column] = Cover.LIKELY_ABOVE
    return decided


def _follows_note(row: Row, above: Row, column: int) -> bool:
    """Whether a covered cell is right of words that are in a column of figures: "Reported yearly" below "30"."""
    start = column - 1
    while start > 0 and row[start] is Cover.LEFT:
        start -= 1
    if start <= 0:
        return False
    text = own_text(row[start])
    return bool(text) and not shape_of(text) and bool(shape_of(own_text(above[start])))


def _spans_columns(row: Row, above: Row) -> bool:
    """Whether a row is a heading, a comment or the first under the header, and so shares no cell with the row above."""
    first = row[0]
    if isinstance(first, Cover):
        return False
    if len(texts_in(row)) == 1 or first.endswith(":") or is_usual_header(first) or column_role(first) == "commentary":
        return True
    if sum(map(is_usual_header, texts_in(above))) > 1:
        return True
    is_next_reference = bool(shape_of(first)) and shape_of(first) == shape_of(own_text(above[0]))
    return row[-2:] == [Cover.UNKNOWN] * 2 and not is_next_reference
